package org.orrery.pgwire.spi;

import org.orrery.data.type.SqlType;

/**
 * A column of a result, from the binder to RowDescription.
 *
 * @param name its label
 * @param tableOid the table it comes from, or 0
 * @param attributeNumber its number in that table from 1, or 0
 * @param type its type
 * @param typmod its type modifier, or -1
 * @param format 0 for text, 1 for binary
 * @param collationOid its collation; 0 for its type's own
 * @param declared its domain, which tables and views that are made of it keep; else its type
 */
public record ResultColumn(
    String name,
    int tableOid,
    int attributeNumber,
    SqlType type,
    int typmod,
    short format,
    int collationOid,
    SqlType declared) {

  /** A column of no domain, with its type's own collation. */
  public ResultColumn(
      String name, int tableOid, int attributeNumber, SqlType type, int typmod, short format) {
    this(name, tableOid, attributeNumber, type, typmod, format, 0);
  }

  /** A column of no domain. */
  public ResultColumn(
      String name,
      int tableOid,
      int attributeNumber,
      SqlType type,
      int typmod,
      short format,
      int collationOid) {
    this(name, tableOid, attributeNumber, type, typmod, format, collationOid, type);
  }

  /** A computed column in text format. */
  public static ResultColumn of(String name, SqlType type) {
    return new ResultColumn(name, 0, 0, type, -1, (short) 0, 0);
  }

  /** The type that clients are told: a domain's base type, but an array of a domain as it is. */
  public SqlType described() {
    return declared.variety() != SqlType.Variety.DOMAIN && declared.isConstrained()
        ? declared
        : type;
  }

  /** The same column in another format. */
  public ResultColumn in(short newFormat) {
    return new ResultColumn(
        name, tableOid, attributeNumber, type, typmod, newFormat, collationOid, declared);
  }
}
