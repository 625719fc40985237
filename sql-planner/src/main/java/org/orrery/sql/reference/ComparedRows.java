package org.orrery.sql.reference;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEquality;
import org.orrery.sql.exec.rows.KeyHash;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.sql.pgcatalog.text.IndexText;

/**
 * The rows that a {@link RowExclusion} compares, and the SQL that compares them. In it {@code a} is
 * a row to check and {@code b} a row that may be in its way. Immutable.
 */
final class ComparedRows {

  /** Operators by which a value that meets another also meets itself. */
  private static final Set<String> REFLEXIVE = Set.of(RowExclusion.EQUALITY, "&&");

  final CatalogValue catalog;
  final TableEntry table;
  final IndexEntry index;
  final RowExclusion exclusion;

  /** See {@link #columns(TableEntry, IndexEntry)}. Written rows are given as their values. */
  final List<Integer> columns;

  /** Whether the columns' values are enough to compute keys from: no whole row is asked for. */
  final boolean isByValues;

  /** Whether a written row that meets any row also meets itself. */
  final boolean isReflexive;

  /** For each key what {@link #equal} says, or -1 if its equality is not that of a hash join. */
  final int[] hashedColumns;

  /**
   * Whether writers compare their rows with each other's. Where hashes tell, they need not, and
   * where the values cannot be given in arrays, they cannot.
   */
  final boolean isAnnounced;

  /** Finds the ctids of the stored rows that meet a row whose values are parameters. */
  final String obstaclesSql;

  /** The same without a join, for keys that are columns and values without NULL; else null. */
  final @Nullable String meetingSql;

  ComparedRows(CatalogValue catalog, TableEntry table, IndexEntry index, RowExclusion exclusion) {
    this.catalog = catalog;
    this.table = table;
    this.index = index;
    this.exclusion = exclusion;
    this.columns = columns(table, index);
    this.isByValues = !named(table, index).contains(0);
    this.isReflexive = REFLEXIVE.containsAll(exclusion.operators());
    this.hashedColumns =
        IntStream.range(0, index.keys().size())
            .map(this::equal)
            .map(at -> at >= 0 && isHashed(table.column(columns.get(at)).type().base()) ? at : -1)
            .toArray();
    this.isAnnounced =
        isByValues
            && Arrays.stream(hashedColumns).anyMatch(column -> column < 0)
            && columns.stream().noneMatch(number -> table.column(number).type().base().isArray());
    this.meetingSql = index.columns().contains(0) ? null : meetingSql();
    this.obstaclesSql =
        meetingSql != null && index.isPlain() && !index.nullsNotDistinct()
            ? meetingSql
            : "SELECT b.id FROM " + givenRow(0, "0") + " AS a, " + looked();
  }

  /** Numbers of the columns that decide whether a row is in the way of others. */
  static List<Integer> columns(TableEntry table, IndexEntry index) {
    Set<Integer> columns = named(table, index);
    // Under keys that are constants any column will do to find a written row again.
    return columns.isEmpty() || columns.contains(0)
        ? table.columns().stream().map(ColumnEntry::number).toList()
        : List.copyOf(columns);
  }

  /** The columns that an index names, with 0 for the whole row. */
  private static Set<Integer> named(TableEntry table, IndexEntry index) {
    Set<Integer> columns = new LinkedHashSet<>();
    for (IndexEntry.Key key : index.keys()) {
      String sql = key.expressionSql();
      columns.addAll(
          sql == null ? List.of(key.column()) : ExpressionText.columnsAndRow(sql, table));
    }
    if (index.predicateSql() != null) {
      columns.addAll(ExpressionText.columnsAndRow(index.predicateSql(), table));
    }
    return columns;
  }

  static String list(int count, String separator, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
  }

  /** Its rows alone: rows of tables that inherit from it are not compared with them. */
  String ownRows() {
    return (table.hypertable() == null ? "ONLY " : "")
        + Deparser.qualifiedName(List.of(catalog.storageSchema(table).schemaName(), table.name()));
  }

  /** The rows it is about as a relation: {@code id}, keys {@code k…}, columns {@code w…}. */
  String rows() {
    return rows("ctid", ownRows());
  }

  private String rows(String id, String from) {
    String predicate = index.predicateSql();
    return "(SELECT "
        + id
        + " AS id, "
        + list(index.keys().size(), ", ", i -> key(i) + " AS k" + i)
        + ", "
        + list(columns.size(), ", ", i -> name(i) + " AS w" + i)
        + " FROM "
        + from
        + (predicate == null ? "" : " WHERE " + predicate)
        + ")";
  }

  /** The same relation for one row, whose values are the parameters behind some others. */
  String givenRow(int before, String id) {
    return rows(id, given(i -> "$" + (before + i + 1), ""));
  }

  /**
   * The same for rows whose values are in arrays. Two more parameters are their first and last id.
   */
  String givenRows(int before) {
    int count = before + columns.size();
    // No table has a column of that name. In FROM, unnest would take composite values apart.
    String id = ", pg_catalog.generate_series($" + (count + 1) + ", $" + (count + 2) + ") AS ctid";
    return rows("ctid", given(i -> "pg_catalog.unnest($" + (before + i + 1) + ")", id));
  }

  private String given(IntFunction<String> values, String further) {
    return "(SELECT "
        + list(columns.size(), ", ", i -> values.apply(i) + collate(i) + " AS " + name(i))
        + further
        + ") AS "
        + Deparser.identifier(table.name());
  }

  private String collate(int column) {
    ColumnEntry entry = table.column(columns.get(column));
    return SortKeys.isCollatable(entry.type())
        ? ColumnCollations.clause(catalog, entry.collationOid())
        : "";
  }

  private String name(int column) {
    return Deparser.identifier(table.column(columns.get(column)).name());
  }

  private String key(int key) {
    return IndexText.compared(catalog, index, index.keys().get(key));
  }

  /** The condition that {@code a} and {@code b} meet. */
  String comparisons() {
    return list(index.keys().size(), " AND ", i -> "a.k" + i + operator(i) + "b.k" + i);
  }

  private String operator(int key) {
    return index.nullsNotDistinct()
        ? " IS NOT DISTINCT FROM "
        : " " + exclusion.operators().get(key) + " ";
  }

  /** The rows that meet each row, to be looked up by an index instead of comparing all. */
  String looked() {
    return "LATERAL (SELECT * FROM " + rows() + " AS b WHERE " + comparisons() + ") AS b";
  }

  private String meetingSql() {
    String predicate = index.predicateSql();
    return "SELECT ctid FROM "
        + ownRows()
        + " WHERE "
        + list(
            index.keys().size(),
            " AND ",
            i -> key(i) + " " + exclusion.operators().get(i) + " $" + (column(i) + 1))
        + (predicate == null ? "" : " AND (" + predicate + ")");
  }

  Collation collation(int key) {
    return ColumnCollations.of(catalog, index.keys().get(key).collationOid(catalog, table));
  }

  /**
   * Whether only a look-up for each row uses the index. A join finds equal columns by it too, and
   * computes a key that storage does not keep just once.
   */
  boolean isLookedUp() {
    return IntStream.range(0, index.keys().size()).allMatch(key -> equal(key) < 0) && isIndexed();
  }

  /** Whether storage finds rows by some key. */
  boolean isIndexed() {
    return !IndexLookups.of(table, index).stream().allMatch(each -> each.contains(0));
  }

  /** The position of a key among {@link #columns}; -1 for an expression. */
  int column(int key) {
    return columns.indexOf(index.keys().get(key).column());
  }

  /** The same for a key that must be equal; -1 for any other. */
  int equal(int key) {
    return exclusion.operators().get(key).equals(RowExclusion.EQUALITY) ? column(key) : -1;
  }

  /** Whether a row is compared at all: a NULL is equal to nothing. */
  boolean mayConflict(RowStore written, int row) {
    for (int key = 0; key < index.keys().size() && !index.nullsNotDistinct(); key++) {
      int column = column(key);
      if (column >= 0 && written.columnOf(row, column).isNull(RowStore.positionOf(row))) {
        return false;
      }
    }
    return true;
  }

  /** A hash of the values in which another row would have to be equal to be in the way. */
  int hash(RowStore rows, int row) {
    int hash = 1;
    for (int key = 0; key < hashedColumns.length; key++) {
      int column = hashedColumns[key];
      hash = 31 * hash + (column < 0 ? 0 : hash(collation(key), rows, row, column));
    }
    return hash;
  }

  private static int hash(Collation collation, RowStore rows, int row, int column) {
    Vector[] values = {rows.columnOf(row, column)};
    int position = RowStore.positionOf(row);
    SqlType type = rows.types().get(column).base();
    if (values[0].isNull(position)) {
      return 0;
    }
    if (values[0] instanceof LongVector longs) {
      // Serial numbers never share a lock.
      return Long.hashCode(longs.getLong(position));
    }
    if (collation.isDeterministic()
        || !SortKeys.isCollatable(type)
        || element(type) == BuiltinTypes.CITEXT) {
      return Long.hashCode(new KeyHash(List.of(type), 0).of(values, position));
    }
    byte[] key =
        SortKeys.of(collation, type, (byte[]) Objects.requireNonNull(values[0].get(position)));
    return Arrays.hashCode(key);
  }

  /** Whether equal values of a type are known to have equal hashes. */
  static boolean isHashed(SqlType type) {
    return TypeEquality.exists(type) && !element(type).isRow();
  }

  /** The type of an array's elements; any other type itself. */
  private static SqlType element(SqlType type) {
    return Objects.requireNonNullElse(type.isArray() ? type.element() : null, type).base();
  }
}
