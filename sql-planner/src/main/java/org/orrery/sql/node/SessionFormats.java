package org.orrery.sql.node;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.FormatSettings.DateOrder;
import org.orrery.data.form.FormatSettings.DateStyle;
import org.orrery.data.form.FormatSettings.IntervalStyle;
import org.orrery.data.form.ObjectNames;

/** The format settings that a session's settings make. Thread: the session's. */
final class SessionFormats {

  private final SessionSettings settings;
  private final ObjectNames names;
  private FormatSettings known = FormatSettings.DEFAULT;
  private FormatSettings ofNoSession = known.ofNoSession();

  /** What {@link #known} was read from. */
  private @Nullable Object knownVersion;

  private @Nullable Object knownServerVersion;

  SessionFormats(SessionSettings settings, ObjectNames names) {
    this.settings = settings;
    this.names = names;
  }

  /** The settings as they are now, in a transaction that began at a time. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  FormatSettings at(long transactionMicros) {
    Object version = settings.version();
    Object serverVersion = settings.server().version();
    if (version != knownVersion || serverVersion != knownServerVersion) {
      known = read();
      ofNoSession = known.ofNoSession();
      knownVersion = version;
      knownServerVersion = serverVersion;
    }
    known = known.at(transactionMicros);
    return known;
  }

  /** What {@link #at} gave last, without the session's time and names. */
  FormatSettings ofNoSession() {
    return ofNoSession;
  }

  private FormatSettings read() {
    ZoneOffsets zone = TimeZones.named(settings.text("TimeZone"));
    var abbreviations = ZoneAbbreviations.named(settings.text("timezone_abbreviations"));
    String dateStyle = settings.text("DateStyle").toUpperCase(Locale.ROOT);
    return new FormatSettings(
        zone == null ? ZoneOffsets.UTC : zone,
        abbreviations == null ? ZoneAbbreviations.DEFAULT : abbreviations,
        style(dateStyle),
        order(dateStyle),
        intervalStyle(settings.text("IntervalStyle")),
        (int) settings.number("extra_float_digits"),
        settings.text("bytea_output").equals("hex"),
        settings.isOn("array_nulls"),
        0,
        names,
        new FormatSettings.Xml(
            settings.text("xmloption").equals("document"),
            settings.text("xmlbinary").equals("hex")),
        false);
  }

  private static DateStyle style(String dateStyle) {
    for (DateStyle style : DateStyle.values()) {
      if (dateStyle.startsWith(style.name())) {
        return style;
      }
    }
    return DateStyle.ISO;
  }

  private static DateOrder order(String dateStyle) {
    for (DateOrder order : DateOrder.values()) {
      if (dateStyle.endsWith(order.name())) {
        return order;
      }
    }
    return DateOrder.MDY;
  }

  private static IntervalStyle intervalStyle(String text) {
    return switch (text) {
      case "postgres_verbose" -> IntervalStyle.POSTGRES_VERBOSE;
      case "sql_standard" -> IntervalStyle.SQL_STANDARD;
      case "iso_8601" -> IntervalStyle.ISO_8601;
      default -> IntervalStyle.POSTGRES;
    };
  }
}
