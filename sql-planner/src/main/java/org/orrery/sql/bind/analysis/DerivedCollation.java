package org.orrery.sql.bind.analysis;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.function.collation.Collation;

/**
 * The collation of an expression (PostgreSQL 15, section 24.2.1). Null stands for the implicit
 * default, which gives way to every other.
 *
 * @param isExplicit whether a COLLATE clause says so
 * @param rival another implicit collation that conflicts with this one, so that there is none
 */
public record DerivedCollation(
    CollationEntry entry, boolean isExplicit, int position, @Nullable DerivedCollation rival) {

  /** The collation of an expression with two operands; {@code 42P21} for two explicit ones. */
  public static @Nullable DerivedCollation merge(
      @Nullable DerivedCollation a, @Nullable DerivedCollation b) {
    if (a == null || b == null) {
      return a == null ? b : a;
    }
    if (a.strength() != b.strength()) {
      return a.strength() > b.strength() ? a : b;
    }
    if (a.rival != null || a.entry.oid() == b.entry.oid()) {
      return a;
    }
    if (a.isExplicit) {
      throw a.mismatch("explicit", b);
    }
    return new DerivedCollation(a.entry, false, a.position, b);
  }

  private int strength() {
    return isExplicit ? 2 : rival == null ? 0 : 1;
  }

  private OrreryException mismatch(String how, DerivedCollation other) {
    return OrreryException.of(
            SqlState.COLLATION_MISMATCH,
            "collation mismatch between %s collations \"%s\" and \"%s\"",
            how,
            entry.name(),
            other.entry.name())
        .at(other.position);
  }

  /** What it does; null for a conflict. */
  @Nullable Collation collation() {
    return rival == null ? entry.collation() : null;
  }

  /** Refuses a conflict where rows are sorted or grouped. */
  public void requireOne() {
    if (rival != null && rival.entry.oid() != entry.oid()) {
      throw mismatch("implicit", rival)
          .withHint(
              "You can choose the collation by applying the COLLATE clause to one or both"
                  + " expressions.");
    }
  }

  /**
   * This collation for a reader of the expression as a column, which cannot name rivals any more.
   */
  public @Nullable DerivedCollation asColumn(int place) {
    var implicit = new DerivedCollation(entry, false, place, null);
    if (rival != null) {
      return new DerivedCollation(entry, false, place, implicit);
    }
    return entry.oid() == CollationEntry.DEFAULT_OID ? null : implicit;
  }

  /** The collation of a column made of an expression, as {@link ColumnCollations} has it. */
  public static int oid(@Nullable DerivedCollation derived) {
    if (derived == null || derived.entry.oid() == CollationEntry.DEFAULT_OID) {
      return 0;
    }
    return derived.rival == null ? derived.entry.oid() : ColumnCollations.INDETERMINATE;
  }
}
