package org.orrery.sql.catalog;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A FOREIGN KEY constraint. Its name is unique among the constraints of its table.
 *
 * @param oid the OID of the constraint
 * @param tableOid the table that references
 * @param columns attribute numbers of its columns
 * @param referencedOid the table referenced, which may be the same
 * @param referencedColumns attribute numbers there, one for each of {@code columns}
 * @param indexOid the unique index over {@code referencedColumns}, in whatever order
 * @param isFull MATCH FULL: all columns or none are NULL
 * @param onUpdate what happens when a referenced key changes
 * @param onDelete what happens when a referenced row goes
 * @param setColumns the columns among {@code columns} that SET NULL and SET DEFAULT of a DELETE
 *     set; empty for all
 * @param isDeferrable whether checks may wait for the transaction's end
 * @param isDeferred whether they do unless SET CONSTRAINTS says otherwise
 * @param isValidated whether rows from before the constraint were checked
 * @param disabledSides a bit ({@link #side}) for each table whose writes DISABLE TRIGGER ALL has
 *     freed from checks and actions
 */
public record ForeignKeyEntry(
    int oid,
    String name,
    int tableOid,
    List<Integer> columns,
    int referencedOid,
    List<Integer> referencedColumns,
    int indexOid,
    boolean isFull,
    Action onUpdate,
    Action onDelete,
    List<Integer> setColumns,
    boolean isDeferrable,
    boolean isDeferred,
    boolean isValidated,
    int disabledSides)
    implements CatalogEntry {

  public ForeignKeyEntry {
    columns = List.copyOf(columns);
    referencedColumns = List.copyOf(referencedColumns);
    setColumns = List.copyOf(setColumns);
  }

  /** What happens to rows whose referenced key changes or goes. */
  public enum Action {
    NO_ACTION('a', "NO ACTION"),
    RESTRICT('r', "RESTRICT"),
    CASCADE('c', "CASCADE"),
    SET_NULL('n', "SET NULL"),
    SET_DEFAULT('d', "SET DEFAULT");

    private final char code;
    private final String sql;

    Action(char code, String sql) {
      this.code = code;
      this.sql = sql;
    }

    /** The letter in {@code pg_constraint}. */
    public char code() {
      return code;
    }

    /** The action as SQL writes it. */
    public String sql() {
      return sql;
    }
  }

  /** The columns that a DELETE's SET NULL or SET DEFAULT sets. */
  public List<Integer> columnsSetOnDelete() {
    return setColumns.isEmpty() ? columns : setColumns;
  }

  /** A copy under another name. */
  public ForeignKeyEntry withName(String newName) {
    return with(newName, isDeferrable, isDeferred, isValidated, disabledSides);
  }

  /** A copy that says whether all rows were checked. */
  public ForeignKeyEntry withValidated(boolean validated) {
    return with(name, isDeferrable, isDeferred, validated, disabledSides);
  }

  /** A copy with other times of checking. */
  public ForeignKeyEntry withTimes(boolean deferrable, boolean deferred) {
    return with(name, deferrable, deferred, isValidated, disabledSides);
  }

  /** The bit of the referenced or of the referencing table in {@link #disabledSides}. */
  public static int side(boolean isReferenced) {
    return isReferenced ? 2 : 1;
  }

  /** A copy with the triggers of one of its tables disabled, or enabled. */
  public ForeignKeyEntry withDisabled(boolean isReferenced, boolean isDisabled) {
    int sides =
        isDisabled ? disabledSides | side(isReferenced) : disabledSides & ~side(isReferenced);
    return with(name, isDeferrable, isDeferred, isValidated, sides);
  }

  private ForeignKeyEntry with(
      String newName, boolean deferrable, boolean deferred, boolean validated, int sides) {
    return new ForeignKeyEntry(
        oid,
        newName,
        tableOid,
        columns,
        referencedOid,
        referencedColumns,
        indexOid,
        isFull,
        onUpdate,
        onDelete,
        setColumns,
        deferrable,
        deferred,
        validated,
        sides);
  }

  /**
   * This key under another OID, on a relation with the same columns.
   *
   * @param numbers gives the number that each column has there
   */
  ForeignKeyEntry on(int newOid, int relationOid, UnaryOperator<List<Integer>> numbers) {
    return new ForeignKeyEntry(
        newOid,
        name,
        relationOid,
        numbers.apply(columns),
        referencedOid,
        referencedColumns,
        indexOid,
        isFull,
        onUpdate,
        onDelete,
        numbers.apply(setColumns),
        isDeferrable,
        isDeferred,
        isValidated,
        disabledSides);
  }
}
