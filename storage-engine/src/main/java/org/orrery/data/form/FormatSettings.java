package org.orrery.data.form;

import org.orrery.base.error.OrreryException;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.base.zone.ZoneOffsets;

/**
 * The session settings that change how values are read and written.
 *
 * @param timeZone the {@code TimeZone} setting
 * @param zoneAbbreviations the {@code timezone_abbreviations} setting
 * @param dateStyle output style of dates and timestamps
 * @param dateOrder how ambiguous input such as 01/02/03 is read
 * @param intervalStyle output style of intervals
 * @param extraFloatDigits the setting of that name; &gt; 0 means shortest exact form
 * @param byteaHex whether {@code bytea_output} is hex
 * @param arrayNulls whether the word NULL in an array's text is a null
 * @param currentMicros wall time of the transaction, for inputs such as 'now' and 'today'
 * @param names names of catalog objects
 * @param isStored whether texts are of stored values, which an earlier build may have written
 */
public record FormatSettings(
    ZoneOffsets timeZone,
    ZoneAbbreviations zoneAbbreviations,
    DateStyle dateStyle,
    DateOrder dateOrder,
    IntervalStyle intervalStyle,
    int extraFloatDigits,
    boolean byteaHex,
    boolean arrayNulls,
    long currentMicros,
    ObjectNames names,
    Xml xml,
    boolean isStored) {

  /**
   * The settings of XML.
   *
   * @param isDocument whether {@code xmloption} asks for documents
   * @param isHex whether {@code xmlbinary} is hex
   */
  public record Xml(boolean isDocument, boolean isHex) {}

  /** Creates settings with the defaults for XML. */
  public FormatSettings(
      ZoneOffsets timeZone,
      ZoneAbbreviations zoneAbbreviations,
      DateStyle dateStyle,
      DateOrder dateOrder,
      IntervalStyle intervalStyle,
      int extraFloatDigits,
      boolean byteaHex,
      boolean arrayNulls,
      long currentMicros,
      ObjectNames names) {
    this(
        timeZone,
        zoneAbbreviations,
        dateStyle,
        dateOrder,
        intervalStyle,
        extraFloatDigits,
        byteaHex,
        arrayNulls,
        currentMicros,
        names,
        new Xml(false, false),
        false);
  }

  /** PostgreSQL's defaults in UTC, knowing no names. */
  public static final FormatSettings DEFAULT =
      new FormatSettings(
          ZoneOffsets.UTC,
          ZoneAbbreviations.DEFAULT,
          DateStyle.ISO,
          DateOrder.MDY,
          IntervalStyle.POSTGRES,
          1,
          true,
          true,
          0,
          ObjectNames.NONE);

  /** For reading the text of a stored value outside any session. */
  public static final FormatSettings STORED = DEFAULT.forStoredText();

  /** These settings in a transaction that began at another time. */
  public FormatSettings at(long micros) {
    if (micros == currentMicros) {
      return this;
    }
    return new FormatSettings(
        timeZone,
        zoneAbbreviations,
        dateStyle,
        dateOrder,
        intervalStyle,
        extraFloatDigits,
        byteaHex,
        arrayNulls,
        micros,
        names,
        xml,
        isStored);
  }

  /**
   * These settings without a transaction's time and a session's names, to be compared with others.
   */
  public FormatSettings ofNoSession() {
    return new FormatSettings(
        timeZone,
        zoneAbbreviations,
        dateStyle,
        dateOrder,
        intervalStyle,
        extraFloatDigits,
        byteaHex,
        arrayNulls,
        0,
        ObjectNames.NONE,
        xml,
        isStored);
  }

  /** These settings with another source of names. */
  public FormatSettings with(ObjectNames other) {
    return new FormatSettings(
        timeZone,
        zoneAbbreviations,
        dateStyle,
        dateOrder,
        intervalStyle,
        extraFloatDigits,
        byteaHex,
        arrayNulls,
        currentMicros,
        other,
        xml,
        isStored);
  }

  /** These settings for reading what was written as {@link #DEFAULT} writes it. */
  public FormatSettings forStoredText() {
    return new FormatSettings(
        timeZone,
        zoneAbbreviations,
        dateStyle,
        dateOrder,
        intervalStyle,
        extraFloatDigits,
        byteaHex,
        true,
        currentMicros,
        names,
        new Xml(false, xml.isHex()),
        true);
  }

  /** These settings with dates and times in the style of ISO 8601. */
  public FormatSettings inIso() {
    return new FormatSettings(
        timeZone,
        zoneAbbreviations,
        DateStyle.ISO,
        dateOrder,
        intervalStyle,
        extraFloatDigits,
        byteaHex,
        arrayNulls,
        currentMicros,
        names,
        xml,
        isStored);
  }

  /**
   * The zone that a text means to {@code AT TIME ZONE}: an abbreviation, a name or a POSIX rule.
   *
   * @throws OrreryException {@code 22023} when it means none
   */
  public ZoneOffsets zone(String text) {
    ZoneOffsets zone = TimeZones.find(text, zoneAbbreviations);
    if (zone == null) {
      throw TypeErrors.unknownZone(text);
    }
    return zone;
  }

  /** Output style half of {@code DateStyle}. */
  public enum DateStyle {
    ISO,
    SQL,
    POSTGRES,
    GERMAN
  }

  /** Field order half of {@code DateStyle}. */
  public enum DateOrder {
    MDY,
    DMY,
    YMD
  }

  /** The {@code IntervalStyle} setting. */
  public enum IntervalStyle {
    POSTGRES,
    POSTGRES_VERBOSE,
    SQL_STANDARD,
    ISO_8601
  }
}
