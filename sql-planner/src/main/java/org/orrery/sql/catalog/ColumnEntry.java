package org.orrery.sql.catalog;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;

/**
 * A column. A column of a domain has the domain's base type, and the domain's rules.
 *
 * @param number {@code attnum}, from 1, never reused
 * @param name its name
 * @param type its type
 * @param typmod its type modifier, -1 for none
 * @param isNotNull whether NULL is refused
 * @param defaultSql its DEFAULT as SQL text, or the expression of a generated column; null for none
 * @param isGenerated whether {@code defaultSql} computes its value from the row's other columns
 * @param missingText what rows older than the column hold, in the type's text form; null for NULL
 * @param domainOid the domain that it was declared with; 0 for none
 * @param collationOid its collation, which may be its domain's; 0 for the default one and for none
 * @param dimensions the pairs of brackets behind its type, which limit nothing; 0 when not known,
 *     or {@link #DERIVED}
 */
public record ColumnEntry(
    int number,
    String name,
    SqlType type,
    int typmod,
    boolean isNotNull,
    @Nullable String defaultSql,
    boolean isGenerated,
    @Nullable String missingText,
    int domainOid,
    int collationOid,
    int dimensions) {

  /** The dimensions of a column whose type comes from a parent, LIKE or a query. */
  public static final int DERIVED = -1;

  /** A column as it is declared; its type may be a domain. */
  public ColumnEntry(
      int number,
      String name,
      SqlType type,
      int typmod,
      boolean isNotNull,
      @Nullable String defaultSql,
      boolean isGenerated,
      @Nullable String missingText) {
    this(
        number,
        name,
        type.base(),
        isDomain(type) ? type.baseTypmod() : typmod,
        isNotNull,
        defaultSql,
        isGenerated,
        missingText,
        isDomain(type) ? type.oid() : 0,
        0,
        0);
  }

  private static boolean isDomain(SqlType type) {
    return type.isConstrained();
  }

  /** {@code atttypid}: the OID of its domain or, without one, of its type. */
  public int declaredOid() {
    return domainOid == 0 ? type.oid() : domainOid;
  }

  /** {@code atttypmod}, which a column of a domain does not have. */
  public int declaredTypmod() {
    return domainOid == 0 ? typmod : -1;
  }

  /** A column that is not generated. */
  public ColumnEntry(
      int number,
      String name,
      SqlType type,
      int typmod,
      boolean isNotNull,
      @Nullable String defaultSql,
      @Nullable String missingText) {
    this(number, name, type, typmod, isNotNull, defaultSql, false, missingText);
  }

  /** A copy under another name. */
  public ColumnEntry withName(String newName) {
    var copy = new Copy();
    copy.name = newName;
    return copy.build();
  }

  /** A copy with the number that the column has in another table. */
  public ColumnEntry withNumber(int newNumber) {
    var copy = new Copy();
    copy.number = newNumber;
    return copy.build();
  }

  /** This column with another type, which may be a domain. */
  public ColumnEntry withType(SqlType newType, int newTypmod) {
    return new ColumnEntry(
        number, name, newType, newTypmod, isNotNull, defaultSql, isGenerated, missingText);
  }

  /** A copy with another version of its type. */
  ColumnEntry relinked(SqlType newVersion) {
    var copy = new Copy();
    copy.type = newVersion;
    return copy.build();
  }

  /** A copy that refuses NULL, or takes it. */
  public ColumnEntry withNotNull(boolean refusesNull) {
    var copy = new Copy();
    copy.isNotNull = refusesNull;
    return copy.build();
  }

  /** A copy with another DEFAULT, null for none. */
  public ColumnEntry withDefault(@Nullable String sql) {
    var copy = new Copy();
    copy.defaultSql = sql;
    return copy.build();
  }

  /** A copy with another value in older rows, null for NULL. */
  public ColumnEntry withMissing(@Nullable String text) {
    var copy = new Copy();
    copy.missingText = text;
    return copy.build();
  }

  /**
   * A copy that its expression computes; for null, a copy that is not generated and has no DEFAULT.
   */
  public ColumnEntry asGenerated(@Nullable String sql) {
    var copy = new Copy();
    copy.defaultSql = sql;
    copy.isGenerated = sql != null;
    return copy.build();
  }

  /** A copy whose type was written with so many pairs of brackets. */
  public ColumnEntry withDimensions(int count) {
    var copy = new Copy();
    copy.dimensions = count;
    return copy.build();
  }

  /** A copy with another collation. */
  public ColumnEntry withCollation(int oid) {
    var copy = new Copy();
    copy.collationOid = oid;
    return copy.build();
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int number = ColumnEntry.this.number;
    String name = ColumnEntry.this.name;
    SqlType type = ColumnEntry.this.type;
    int typmod = ColumnEntry.this.typmod;
    boolean isNotNull = ColumnEntry.this.isNotNull;
    @Nullable String defaultSql = ColumnEntry.this.defaultSql;
    boolean isGenerated = ColumnEntry.this.isGenerated;
    @Nullable String missingText = ColumnEntry.this.missingText;
    int domainOid = ColumnEntry.this.domainOid;
    int collationOid = ColumnEntry.this.collationOid;
    int dimensions = ColumnEntry.this.dimensions;

    ColumnEntry build() {
      return new ColumnEntry(
          number,
          name,
          type,
          typmod,
          isNotNull,
          defaultSql,
          isGenerated,
          missingText,
          domainOid,
          collationOid,
          dimensions);
    }
  }
}
