package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.function.FunctionDef.OutputColumn;

/** What names in a FROM clause mean. */
public final class Namespace {

  private Namespace() {}

  /**
   * A column that may be named.
   *
   * @param rex its value over the row of the FROM clause: a column, or what USING makes of two
   * @param tableOid table it comes from unchanged, or 0
   * @param number its attribute number there, or 0
   * @param fields fields of a record whose shape is known; empty for others
   * @param collation null for the default one, and for types without any
   * @param declared its domain, or else its type
   */
  public record Column(
      String name,
      RexNode rex,
      SqlType type,
      int typmod,
      int tableOid,
      int number,
      List<OutputColumn> fields,
      @Nullable DerivedCollation collation,
      SqlType declared) {
    public Column(String name, RexNode rex, SqlType type, int typmod, int tableOid, int number) {
      this(name, rex, type, typmod, tableOid, number, List.of(), null, type);
    }

    public Column withCollation(@Nullable DerivedCollation newCollation) {
      return new Column(name, rex, type, typmod, tableOid, number, fields, newCollation, declared);
    }

    /** This column with a domain; the column itself for null. */
    public Column withDomain(@Nullable SqlType domain) {
      return domain == null
          ? this
          : new Column(name, rex, type, typmod, tableOid, number, fields, collation, domain);
    }

    Column withRex(RexNode newRex) {
      return new Column(name, newRex, type, typmod, tableOid, number, fields, collation, declared);
    }

    /** This column as if it came from no table: reading it needs no privilege. */
    public Column withoutOrigin() {
      return new Column(name, rex, type, typmod, 0, 0, fields, collation, declared);
    }

    public Column withName(String newName) {
      return new Column(newName, rex, type, typmod, tableOid, number, fields, collation, declared);
    }
  }

  /**
   * A table, subquery, function or join of FROM.
   *
   * @param name alias or table name; null for a join without alias
   * @param schema schema of a table without alias, else null
   * @param relation the table or view, else null
   * @param isNameVisible whether {@code t.c} may be written
   * @param areColumnsVisible whether its columns may be written
   * @param isScalar whether its row is the value of its first column, as for a function that gives
   *     one value
   * @param rowType type of the row as one value, of a function that gives rows of a type; null for
   *     the relation's row type, or none
   * @param facts what is known of a row beside its columns
   */
  public record Item(
      @Nullable String name,
      @Nullable String schema,
      @Nullable Relation relation,
      List<Column> columns,
      boolean isNameVisible,
      boolean areColumnsVisible,
      boolean isScalar,
      @Nullable SqlType rowType,
      RowFacts facts) {
    public Item {
      columns = List.copyOf(columns);
    }

    public Item(
        @Nullable String name,
        @Nullable String schema,
        @Nullable Relation relation,
        List<Column> columns,
        boolean isNameVisible,
        boolean areColumnsVisible) {
      this(
          name,
          schema,
          relation,
          columns,
          isNameVisible,
          areColumnsVisible,
          false,
          null,
          new RowFacts(null, null, null, null, List.of(), List.of(), List.of()));
    }

    public @Nullable RexNode chunk() {
      return facts.chunk;
    }

    public @Nullable RexNode rowName() {
      return facts.rowName;
    }

    /** The id of each row's chunk, which comes right before the row's own id. */
    public @Nullable RexNode chunkId() {
      return facts.rowName instanceof RexInputRef row
          ? new RexInputRef(row.getIndex() - 1, row.getType())
          : facts.rowName;
    }

    public @Nullable RexNode writer() {
      return facts.writer;
    }

    public @Nullable RexNode presence() {
      return facts.presence;
    }

    public Item asScalar() {
      return new Item(
          name, schema, relation, columns, isNameVisible, areColumnsVisible, true, rowType, facts);
    }

    /** This item with a type for its whole row. */
    public Item withRowType(SqlType type) {
      return new Item(
          name, schema, relation, columns, isNameVisible, areColumnsVisible, isScalar, type, facts);
    }

    private Item with(List<Column> newColumns, RowFacts newFacts) {
      return new Item(
          name,
          schema,
          relation,
          newColumns,
          isNameVisible,
          areColumnsVisible,
          isScalar,
          rowType,
          newFacts);
    }

    /** A copy with storage's names of its rows, as far as they may be known. */
    public Item withNames(@Nullable RexNode newChunk, @Nullable RexNode newRowId) {
      return with(
          columns,
          new RowFacts(
              newChunk,
              newRowId,
              writer(),
              presence(),
              facts.unlisted,
              facts.later,
              facts.dropped));
    }

    /** A copy with the expression that gives each row's writer. */
    public Item withWriter(@Nullable RexNode newWriter) {
      return with(
          columns,
          new RowFacts(
              chunk(),
              rowName(),
              newWriter,
              presence(),
              facts.unlisted,
              facts.later,
              facts.dropped));
    }

    /** This item on the side of an outer join that may have no row. */
    public Item withPresence(RexNode newPresence) {
      return with(
          columns,
          new RowFacts(
              chunk(),
              rowName(),
              writer(),
              newPresence,
              facts.unlisted,
              facts.later,
              facts.dropped));
    }

    /** A copy with columns that only their names reach. */
    public Item withUnlisted(List<Column> unlisted) {
      return with(
          columns,
          new RowFacts(
              chunk(), rowName(), writer(), presence(), unlisted, facts.later, facts.dropped));
    }

    /**
     * The columns of its whole row, also those that the relation got after the query was stored.
     */
    public List<Column> allColumns() {
      var all = new ArrayList<>(columns);
      all.addAll(facts.later);
      return all;
    }

    /** A copy with columns that only its whole row has. */
    public Item withLater(List<Column> later) {
      return with(
          columns,
          new RowFacts(
              chunk(), rowName(), writer(), presence(), facts.unlisted, later, facts.dropped));
    }

    /** The columns that it had when the query was stored; empty where one has been dropped. */
    public List<Optional<Column>> formerColumns() {
      var all = new ArrayList<>(columns.stream().map(Optional::of).toList());
      facts.dropped.forEach(place -> all.add(place, Optional.empty()));
      return all;
    }

    /** A copy that has lost columns at these places of its {@link #formerColumns}. */
    public Item withDropped(List<Integer> places) {
      return with(
          columns,
          new RowFacts(
              chunk(), rowName(), writer(), presence(), facts.unlisted, facts.later, places));
    }

    /** This item as if it came from no table: reading it needs no privilege. */
    public Item withoutOrigin() {
      return with(columns.stream().map(Column::withoutOrigin).toList(), facts);
    }

    /** This item as part of a wider row that starts {@code offset} columns earlier. */
    public Item shifted(int offset) {
      return with(RowFacts.shift(columns, offset), facts.shifted(offset));
    }

    public Item withoutColumns() {
      return new Item(
          name, schema, relation, columns, isNameVisible, false, isScalar, rowType, facts);
    }

    /** How messages name a column. */
    String display(Column column) {
      return name == null ? column.name() : name + "." + column.name();
    }
  }

  /**
   * The hidden values of an item's row.
   *
   * @param chunk number of the chunk that a hypertable's row is in, or OID of the table that a row
   *     is in; null for rows of one table
   * @param rowName storage's name of a table's row; null for other rows
   * @param writer the transaction that has written a row; null when that is not kept
   * @param presence a value that is NULL exactly where an outer join has found no row; null where
   *     there is always one
   * @param unlisted the {@link org.orrery.sql.catalog.SystemRelation#unlisted} columns
   * @param later the columns that the relation has got since the query was stored
   * @param dropped the places of those that it has lost since, among those that it had; ascending
   */
  record RowFacts(
      @Nullable RexNode chunk,
      @Nullable RexNode rowName,
      @Nullable RexNode writer,
      @Nullable RexNode presence,
      List<Column> unlisted,
      List<Column> later,
      List<Integer> dropped) {
    private RowFacts shifted(int offset) {
      return new RowFacts(
          shift(chunk, offset),
          shift(rowName, offset),
          shift(writer, offset),
          shift(presence, offset),
          shift(unlisted, offset),
          shift(later, offset),
          dropped);
    }

    private static List<Column> shift(List<Column> columns, int offset) {
      return Each.mapped(columns, each -> each.withRex(RexUtil.shift(each.rex(), offset)));
    }

    private static @Nullable RexNode shift(@Nullable RexNode value, int offset) {
      return value == null ? null : RexUtil.shift(value, offset);
    }
  }

  /** A reference to a column that remembers where it stands and what it is called. */
  public static final class ColumnRef extends RexInputRef {
    private final Column column;
    private final String display;
    private final int position;

    ColumnRef(Column column, RexInputRef rex, String display, int position) {
      super(rex.getIndex(), rex.getType());
      this.column = column;
      this.display = display;
      this.position = position;
    }

    Column column() {
      return column;
    }

    public String display() {
      return display;
    }

    public int position() {
      return position;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return super.equals(other);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }

  /**
   * A bound item of FROM: a node and what its columns are called.
   *
   * @param conditions the conjuncts of its inner joins that all its rows satisfy
   */
  public record Source(RelNode rel, List<Item> items, List<RexNode> conditions) {

    public Source(RelNode rel, List<Item> items) {
      this(rel, items, List.of());
    }
  }
}
