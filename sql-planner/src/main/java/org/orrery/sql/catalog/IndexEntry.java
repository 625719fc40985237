package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;

/**
 * An index. A table's first usable index gives the order of sealed rows. For each other index,
 * storage keeps a file beside each segment.
 *
 * @param tableOid the table it is on
 * @param method its access method as it was asked for; storage has one structure for all
 * @param keys its columns, in order
 * @param included attribute numbers of the columns that INCLUDE names
 * @param predicateSql the condition of the rows that are in it; null for all rows
 * @param isUnique whether it enforces uniqueness
 * @param nullsNotDistinct whether NULLs are equal to each other in a unique index
 * @param isPrimary whether it is the primary key's
 * @param constraintOid OID of the PRIMARY KEY, UNIQUE or EXCLUDE constraint it belongs to, 0 for
 *     none
 * @param exclusion how that is checked when storage does not enforce it; null when it does
 * @param parameters {@code name=value}, as {@code pg_class.reloptions} shows them
 * @param columnNames of its own columns, once they differ from what the keys suggest; else empty
 * @param isInvalid whether its concurrent creation failed: it holds and refuses no rows until
 *     REINDEX
 * @param conditionStoredAs the storage column that is true in the rows of a partial index, and NULL
 *     in others; 0 for none
 */
public record IndexEntry(
    int oid,
    int schemaOid,
    String name,
    int tableOid,
    String method,
    List<Key> keys,
    List<Integer> included,
    @Nullable String predicateSql,
    boolean isUnique,
    boolean nullsNotDistinct,
    boolean isPrimary,
    int constraintOid,
    @Nullable RowExclusion exclusion,
    List<String> parameters,
    List<String> columnNames,
    boolean isInvalid,
    int conditionStoredAs)
    implements CatalogEntry {

  /** The access method when none is asked for. */
  public static final String BTREE = "btree";

  public IndexEntry {
    keys = List.copyOf(keys);
    included = List.copyOf(included);
    parameters = List.copyOf(parameters);
    columnNames = List.copyOf(columnNames);
  }

  /** A valid index whose columns are named after its keys. */
  public IndexEntry(
      int oid,
      int schemaOid,
      String name,
      int tableOid,
      String method,
      List<Key> keys,
      List<Integer> included,
      @Nullable String predicateSql,
      boolean isUnique,
      boolean nullsNotDistinct,
      boolean isPrimary,
      int constraintOid,
      @Nullable RowExclusion exclusion,
      List<String> parameters) {
    this(
        oid,
        schemaOid,
        name,
        tableOid,
        method,
        keys,
        included,
        predicateSql,
        isUnique,
        nullsNotDistinct,
        isPrimary,
        constraintOid,
        exclusion,
        parameters,
        List.of(),
        false,
        0);
  }

  /** A B-tree index over all rows. */
  public IndexEntry(
      int oid,
      int schemaOid,
      String name,
      int tableOid,
      List<Key> keys,
      boolean isUnique,
      boolean isPrimary,
      int constraintOid) {
    this(
        oid,
        schemaOid,
        name,
        tableOid,
        BTREE,
        keys,
        List.of(),
        null,
        isUnique,
        false,
        isPrimary,
        constraintOid,
        null,
        List.of());
  }

  /** Attribute numbers of the keys, 0 for expressions. */
  public List<Integer> columns() {
    return Each.mapped(keys, Key::column);
  }

  /** What storage calls the columns of the keys, 0 for an expression that it does not keep. */
  public List<Integer> storedColumns() {
    return Each.mapped(keys, key -> key.storedAs() == 0 ? key.column() : key.storedAs());
  }

  /** Some of storage's columns, with the sort keys that the index keeps in place of texts. */
  public List<Integer> inOrder(List<Integer> columnIds) {
    var ordered = new ArrayList<>(columnIds);
    for (Key key : keys) {
      if (key.orderedAs() != 0) {
        Collections.replaceAll(ordered, key.column(), key.orderedAs());
      }
    }
    return List.copyOf(ordered);
  }

  /**
   * A condition that computes the expressions that storage does not keep, so that a row fails as it
   * would in PostgreSQL. It is never false. Null when there are no such expressions.
   */
  public @Nullable String trialSql() {
    List<String> expressions =
        keys.stream()
            .filter(key -> key.storedAs() == 0)
            .map(Key::expressionSql)
            .filter(Objects::nonNull)
            .toList();
    if (expressions.isEmpty()) {
      return null;
    }
    String trial = "pg_catalog.num_nulls(" + String.join(", ", expressions) + ") >= 0";
    return predicateSql == null ? trial : "CASE WHEN " + predicateSql + " THEN " + trial + " END";
  }

  /** Whether storage keeps values of keys, or of the condition, beside the rows. */
  public boolean hasStoredValues() {
    return conditionStoredAs != 0 || hasStoredKeys() || Each.any(keys, key -> key.orderedAs() != 0);
  }

  /** Whether storage keeps values of keys beside the rows. */
  public boolean hasStoredKeys() {
    return Each.any(keys, key -> key.storedAs() != 0);
  }

  /**
   * Whether storage keeps each key as a row of one field: NULL stands for the rows outside a
   * partial index, so it cannot also be a value that is equal to itself.
   */
  public boolean hasRowKeys() {
    return isEnforced() && nullsNotDistinct && predicateSql != null;
  }

  /** Whether it holds all rows of the table, by columns alone. */
  public boolean isPlain() {
    return predicateSql == null && !columns().contains(0);
  }

  /** A copy under another name or in another schema. */
  public IndexEntry withPlace(int newSchemaOid, String newName) {
    var copy = new Copy();
    copy.schemaOid = newSchemaOid;
    copy.name = newName;
    return copy.build();
  }

  /** A copy that backs a PRIMARY KEY or UNIQUE constraint and takes the constraint's name. */
  public IndexEntry withConstraint(String newName, boolean isOfPrimary, int newConstraintOid) {
    var copy = new Copy();
    copy.name = newName;
    copy.isPrimary = isOfPrimary;
    copy.constraintOid = newConstraintOid;
    return copy.build();
  }

  /** A copy with a constraint that is checked in another way. */
  public IndexEntry withExclusion(@Nullable RowExclusion newExclusion) {
    var copy = new Copy();
    copy.exclusion = newExclusion;
    return copy.build();
  }

  /** A copy with other parameters. */
  public IndexEntry withParameters(List<String> newParameters) {
    var copy = new Copy();
    copy.parameters = newParameters;
    return copy.build();
  }

  /** A copy with other names of its own columns. */
  public IndexEntry withColumnNames(List<String> names) {
    var copy = new Copy();
    copy.columnNames = names;
    return copy.build();
  }

  /** A copy that is invalid, or valid. */
  public IndexEntry asInvalid(boolean isSo) {
    var copy = new Copy();
    copy.isInvalid = isSo;
    return copy.build();
  }

  /** A copy that finds the same rows, but lets them have equal keys. */
  public IndexEntry withoutUniqueness() {
    var copy = new Copy();
    copy.isUnique = false;
    return copy.build();
  }

  /** A copy whose condition is kept under the number of a storage column. */
  public IndexEntry withConditionStoredAs(int number) {
    var copy = new Copy();
    copy.conditionStoredAs = number;
    return copy.build();
  }

  /** Whether the index backs an EXCLUDE constraint. */
  public boolean isOfExclude() {
    return exclusion != null && !isUnique;
  }

  /** Whether storage refuses rows with the same keys. */
  public boolean isEnforced() {
    return isUnique && exclusion == null;
  }

  /** A copy with columns that INCLUDE names. */
  public IndexEntry withIncluded(List<Integer> numbers) {
    var copy = new Copy();
    copy.included = numbers;
    return copy.build();
  }

  /** A copy with NULLs equal to each other or not. */
  public IndexEntry withNullsNotDistinct(boolean newNullsNotDistinct) {
    var copy = new Copy();
    copy.nullsNotDistinct = newNullsNotDistinct;
    return copy.build();
  }

  /** A copy with other keys and another condition. */
  public IndexEntry withKeys(List<Key> newKeys, @Nullable String newPredicateSql) {
    var copy = new Copy();
    copy.keys = newKeys;
    copy.predicateSql = newPredicateSql;
    return copy.build();
  }

  /** A copy with its expressions and condition changed. */
  public IndexEntry withExpressions(UnaryOperator<String> changed) {
    var changedKeys = new ArrayList<Key>();
    for (Key key : keys) {
      String sql = key.expressionSql();
      changedKeys.add(sql == null ? key : key.withExpression(changed.apply(sql), key.type()));
    }
    return withKeys(changedKeys, predicateSql == null ? null : changed.apply(predicateSql));
  }

  /**
   * A key column.
   *
   * @param column attribute number, 0 for an expression
   * @param expressionSql the expression; null for a column
   * @param type of the expression; null for a column, and where the catalog is older than types
   * @param operatorClass the operator class asked for; null for the type's own
   * @param storedAs of a unique index the storage column that keeps the key's values beside the
   *     row, NULL outside the index; 0 for none
   * @param collation the collation asked for: the name of a built-in collation, or {@code #} and an
   *     OID; null for the collation of the column or expression
   * @param isBySortKey whether storage keeps the sort keys of the values, as a nondeterministic
   *     collation or a type with several forms of one value needs
   * @param isByFields whether that sort key is of composite values and follows their fields'
   *     collations; the keys of earlier builds do not
   * @param isByBounds whether it has the bounds of users' ranges in these fields; the keys of
   *     earlier builds have their texts
   * @param isByOrderKey whether storage keeps the order keys of the values, as for arrays
   * @param orderedAs of a unique or partial index, the storage column that keeps the sort keys of
   *     all rows' texts under a language's collation; 0 for none
   * @param classOid the operator class if it is a user's or an extension's, else 0
   * @param classOptions {@code name=value} for the operator class
   */
  public record Key(
      int column,
      @Nullable String expressionSql,
      @Nullable SqlType type,
      @Nullable String operatorClass,
      boolean isDescending,
      boolean nullsFirst,
      int storedAs,
      @Nullable String collation,
      boolean isBySortKey,
      boolean isByFields,
      boolean isByBounds,
      boolean isByOrderKey,
      int orderedAs,
      int classOid,
      List<String> classOptions) {

    public Key {
      classOptions = List.copyOf(classOptions);
    }

    /** A key of the type's own operator class. */
    public Key(
        int column, @Nullable String expressionSql, boolean isDescending, boolean nullsFirst) {
      this(
          column,
          expressionSql,
          null,
          null,
          isDescending,
          nullsFirst,
          0,
          null,
          false,
          false,
          false,
          false,
          0,
          0,
          List.of());
    }

    /** The name of the collation that was asked for, in text that the catalog keeps. */
    public @Nullable List<String> collationName() {
      if (collation == null) {
        return null;
      }
      return collation.startsWith(OidNames.PREFIX)
          ? List.of(collation, "collation")
          : List.of(collation);
    }

    /** The OID of the collation that was asked for, else of the column's; 0 for neither. */
    public int collationOid(Catalog catalog, Relation table) {
      List<String> name = collationName();
      if (name != null) {
        CollationEntry asked =
            TextObjects.COLLATIONS.find(
                catalog, new SearchPath(List.of(SystemSchemas.PG_CATALOG)), name);
        return asked == null ? 0 : asked.oid();
      }
      return table.columns().stream()
          .filter(each -> each.number() == column)
          .mapToInt(ColumnEntry::collationOid)
          .sum();
    }

    /** A copy for which storage keeps either the values or their sort keys. */
    public Key bySortKey(boolean isSo, boolean byFields) {
      var copy = new KeyCopy();
      copy.isBySortKey = isSo;
      copy.isByFields = byFields;
      copy.isByBounds = byFields;
      copy.isByOrderKey = false;
      return copy.build();
    }

    /** A copy for which a storage column keeps the order keys of the values. */
    public Key byOrderKey(int number) {
      var copy = new KeyCopy();
      copy.storedAs = number;
      copy.isByOrderKey = true;
      return copy.build();
    }

    /** A copy in the default direction, with NULLs last. */
    public Key ascending() {
      var copy = new KeyCopy();
      copy.isDescending = false;
      copy.nullsFirst = false;
      return copy.build();
    }

    /** A copy for a column with another number. */
    public Key withColumn(int number) {
      var copy = new KeyCopy();
      copy.column = number;
      return copy.build();
    }

    /** This key, kept under the number of a storage column; 0 for none. */
    public Key withStoredAs(int number) {
      var copy = new KeyCopy();
      copy.storedAs = number;
      copy.isByOrderKey &= number != 0;
      return copy.build();
    }

    /** This key, with its sort keys under the number of a storage column; 0 for none. */
    public Key withOrderedAs(int number) {
      var copy = new KeyCopy();
      copy.orderedAs = number;
      return copy.build();
    }

    /** This key without the storage columns of its table. */
    public Key unstored() {
      return withStoredAs(0).withOrderedAs(0);
    }

    /** A copy with another class of a user's; 0 for the type's built-in class. */
    public Key withClass(int oid) {
      var copy = new KeyCopy();
      copy.classOid = oid;
      return copy.build();
    }

    /** A copy that asks for no collation. */
    public Key withoutCollation() {
      var copy = new KeyCopy();
      copy.collation = null;
      return copy.build();
    }

    /** A copy with another expression or type. */
    public Key withExpression(String sql, @Nullable SqlType newType) {
      var copy = new KeyCopy();
      copy.expressionSql = sql;
      copy.type = newType;
      return copy.build();
    }

    /** The components, of which a method changes some before it builds the copy. */
    private final class KeyCopy {
      int column = Key.this.column;
      @Nullable String expressionSql = Key.this.expressionSql;
      @Nullable SqlType type = Key.this.type;
      @Nullable String operatorClass = Key.this.operatorClass;
      boolean isDescending = Key.this.isDescending;
      boolean nullsFirst = Key.this.nullsFirst;
      int storedAs = Key.this.storedAs;
      @Nullable String collation = Key.this.collation;
      boolean isBySortKey = Key.this.isBySortKey;
      boolean isByFields = Key.this.isByFields;
      boolean isByBounds = Key.this.isByBounds;
      boolean isByOrderKey = Key.this.isByOrderKey;
      int orderedAs = Key.this.orderedAs;
      int classOid = Key.this.classOid;
      List<String> classOptions = Key.this.classOptions;

      Key build() {
        return new Key(
            column,
            expressionSql,
            type,
            operatorClass,
            isDescending,
            nullsFirst,
            storedAs,
            collation,
            isBySortKey,
            isByFields,
            isByBounds,
            isByOrderKey,
            orderedAs,
            classOid,
            classOptions);
      }
    }
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int oid = IndexEntry.this.oid;
    int schemaOid = IndexEntry.this.schemaOid;
    String name = IndexEntry.this.name;
    int tableOid = IndexEntry.this.tableOid;
    String method = IndexEntry.this.method;
    List<Key> keys = IndexEntry.this.keys;
    List<Integer> included = IndexEntry.this.included;
    @Nullable String predicateSql = IndexEntry.this.predicateSql;
    boolean isUnique = IndexEntry.this.isUnique;
    boolean nullsNotDistinct = IndexEntry.this.nullsNotDistinct;
    boolean isPrimary = IndexEntry.this.isPrimary;
    int constraintOid = IndexEntry.this.constraintOid;
    @Nullable RowExclusion exclusion = IndexEntry.this.exclusion;
    List<String> parameters = IndexEntry.this.parameters;
    List<String> columnNames = IndexEntry.this.columnNames;
    boolean isInvalid = IndexEntry.this.isInvalid;
    int conditionStoredAs = IndexEntry.this.conditionStoredAs;

    IndexEntry build() {
      return new IndexEntry(
          oid,
          schemaOid,
          name,
          tableOid,
          method,
          keys,
          included,
          predicateSql,
          isUnique,
          nullsNotDistinct,
          isPrimary,
          constraintOid,
          exclusion,
          parameters,
          columnNames,
          isInvalid,
          conditionStoredAs);
    }
  }
}
