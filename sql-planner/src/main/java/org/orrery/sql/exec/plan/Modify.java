package org.orrery.sql.exec.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * Writes a table.
 *
 * <p>Input columns: INSERT: the new row in the schema's order. UPDATE: the new row, then chunk id
 * and row id, then what RETURNING needs besides. DELETE: chunk id and row id, preceded by the old
 * row in the schema's order. MERGE: the new row (the old one to be deleted), chunk id and row id of
 * the old one, NULL for a row to insert, and as the last column int4 0 to insert, 1 to update, 2 to
 * delete.
 *
 * @param onConflict ON CONFLICT of an INSERT, or null
 * @param returning expressions over the new row (the old one for DELETE) in the schema's order,
 *     then any further input columns; null without RETURNING. Without it the operator outputs one
 *     row with the number of rows written as int8.
 */
public record Modify(
    Kind kind,
    TableTarget target,
    PhysicalPlan input,
    @Nullable OnConflict onConflict,
    @Nullable List<Expr> returning,
    WriteTraits traits)
    implements PhysicalPlan {

  /** Behind the columns of a row: its chunk. */
  public static final int CHUNK_AT = 0;

  /** Behind the columns of a row: its name in the chunk. */
  public static final int ROW_AT = 1;

  /** Behind the columns of a row of a partitioned table or a parent: the OID of its table. */
  public static final int TABLE_AT = 2;

  /** A write with the traits that its parts have. */
  public Modify(
      Kind kind,
      TableTarget target,
      PhysicalPlan input,
      @Nullable OnConflict onConflict,
      @Nullable List<Expr> returning) {
    this(
        kind,
        target,
        input,
        onConflict,
        returning,
        WriteTraits.of(kind, target, input, onConflict, returning));
  }

  /** A write without ON CONFLICT. */
  public Modify(Kind kind, TableTarget target, PhysicalPlan input, @Nullable List<Expr> returning) {
    this(kind, target, input, null, returning);
  }

  @Override
  public List<SqlType> types() {
    return returning == null ? List.of(BuiltinTypes.INT8) : Exprs.types(returning);
  }

  /** The sort of write. */
  public enum Kind {
    INSERT,
    UPDATE,
    DELETE,
    MERGE
  }

  /**
   * Where RETURNING of an INSERT finds the transaction that ON CONFLICT has updated a row by, or 0
   * for a new one, behind the table's columns.
   */
  public static final int UPDATER_AT = 3;

  /**
   * Behind the columns of an INSERT's row: where further columns begin that RETURNING reads. ON
   * CONFLICT finds them as far behind its two rows, if it has no further values of its own.
   */
  public static final int FURTHER_AT = 4;

  /**
   * What becomes of a row of INSERT whose key another has.
   *
   * @param arbiters the keys that decide
   * @param assignments the row instead of the other, by the table's columns, over these of the
   *     other and then of the row refused; empty for DO NOTHING. Further values are computed first;
   *     the others find them behind both rows and the place of the other.
   * @param where condition over the same, without which the other row stays as it is; null for none
   * @param exclusions OIDs of the indexes of the exclusion constraints that decide too
   */
  public record OnConflict(
      List<UniqueKey> arbiters,
      List<Expr> assignments,
      @Nullable Expr where,
      List<Integer> exclusions) {
    public OnConflict {
      arbiters = List.copyOf(arbiters);
      assignments = List.copyOf(assignments);
    }

    /** The same rule with the keys of a partition. */
    public OnConflict in(TreeTarget.Part part) {
      return new OnConflict(part.arbiters(), assignments, where, part.exclusions());
    }

    /**
     * Whether a column gets its own value, or the value of {@code excluded} where the two are
     * equal.
     *
     * @param column its place among the {@code width} columns of the named table
     */
    public boolean keeps(int columnId, int column, int width) {
      return assignments.get(column) instanceof Expr.Input(int index, var _)
          && (index == column
              || (index == column + width
                  && Each.all(arbiters, each -> each.columnIds().contains(columnId))));
    }
  }
}
