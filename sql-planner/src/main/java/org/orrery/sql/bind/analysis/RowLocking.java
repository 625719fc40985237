package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SelectStatement.LockStrength;
import org.orrery.sql.parser.ast.SelectStatement.LockWait;
import org.orrery.sql.parser.ast.SelectStatement.LockingClause;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.lock.LockMode;

/**
 * FOR UPDATE and its relatives of one SELECT: which tables of FROM are locked, and how. A locked
 * table is scanned with the names of its rows, which are an item of FROM that no query can name.
 */
public final class RowLocking {

  private static final String OID_COLUMN = "$oid";

  /** With a place in {@link #inner}, the first column of an item of {@link #name}. */
  private static final String INNER_COLUMN = "$inner";

  /** How the rows of a table of FROM are locked. */
  private record Locked(List<Integer> tableOids, boolean isTree, RowLock lock, RowWait policy) {}

  private final Analysis analysis;
  private final List<LockingClause> clauses;
  private final List<Locked> tables = new ArrayList<>();
  private final Set<String> names = new HashSet<>();
  private final List<RowIdColumns> inner = new ArrayList<>();
  private final boolean isOfCursor;

  /** The locks of a SELECT; for a cursor's query also those that queries in its FROM take. */
  public RowLocking(Analysis analysis, List<LockingClause> clauses, boolean isOfCursor) {
    this.analysis = analysis;
    this.clauses = clauses;
    this.isOfCursor = isOfCursor;
  }

  /** Whether the names of rows are wanted that a query in FROM locks itself. */
  public boolean isOfCursor() {
    return isOfCursor;
  }

  /** Whether the SELECT has a clause. */
  public boolean hasClauses() {
    return !clauses.isEmpty();
  }

  /** {@code FOR UPDATE} or the like, as the first clause has it. */
  private static String shown(LockingClause clause) {
    return RowLock.valueOf(clause.strength().name()).sql();
  }

  /** Refuses the clauses beside something that has no rows of a table. */
  public static void refuse(List<LockingClause> clauses, String beside) {
    if (!clauses.isEmpty()) {
      throw OrreryException.notSupported(
          "%s is not allowed with %s", shown(clauses.getFirst()), beside);
    }
  }

  /** The clause that holds for an item of FROM: the strictest of all; null for none. */
  public @Nullable LockingClause of(@Nullable String name) {
    LockingClause strictest = null;
    if (name != null) {
      names.add(name);
    }
    for (LockingClause clause : clauses) {
      if (!clause.of().isEmpty() && clause.of().stream().noneMatch(of -> of.name().equals(name))) {
        continue;
      }
      strictest =
          strictest == null
              ? new LockingClause(
                  clause.strength(), List.of(), clause.lockWait(), clause.position())
              : new LockingClause(
                  stronger(strictest.strength(), clause.strength()),
                  List.of(),
                  stricter(strictest.lockWait(), clause.lockWait()),
                  clause.position());
    }
    return strictest;
  }

  /** Whether the rows of a table of FROM are locked; it is scanned with their names then. */
  public boolean covers(String name, TableEntry table) {
    LockingClause clause = of(name);
    if (clause == null) {
      return false;
    }
    if (analysis.catalog.materializedView(table.oid()) != null) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "cannot lock rows in materialized view \"%s\"", table.name());
    }
    analysis.depend(table.oid(), LockMode.ROW_SHARE);
    analysis.accesses.needs(table, Privilege.UPDATE);
    RowLock lock = RowLock.valueOf(clause.strength().name());
    tables.add(
        new Locked(List.of(table.oid()), false, lock, RowWait.valueOf(clause.lockWait().name())));
    return true;
  }

  /**
   * Takes over the locks of a query in FROM, so that only rows are locked which this query finds.
   *
   * @param rel the query
   * @param locks the tables, and where the names of their rows are among the query's columns
   * @return items with these names
   */
  public List<Item> take(RelNode rel, List<LockRowsRel.Table> locks) {
    var items = new ArrayList<Item>();
    for (LockRowsRel.Table each : locks) {
      RowIdColumns at = each.names();
      if (analysis.catalog.relation(at.tableOids().getFirst()) instanceof TableEntry table) {
        tables.add(new Locked(at.tableOids(), at.isTree(), each.lock(), each.policy()));
        items.add(rowIds(analysis, table, rel, at.column(), at.isTree()));
      }
    }
    return items;
  }

  /** Items with the names of the rows that a query in FROM locks itself. */
  public List<Item> name(RelNode rel, List<RowIdColumns> locked) {
    var items = new ArrayList<Item>();
    for (RowIdColumns at : locked) {
      if (analysis.catalog.relation(at.tableOids().getFirst()) instanceof TableEntry table) {
        String name = INNER_COLUMN + inner.size();
        items.add(rowIds(analysis, table, rel, at.column(), at.isTree(), name));
        inner.add(at);
      }
    }
    return items;
  }

  /** Adds the items of {@link #name} to the columns of the query. */
  public List<RowIdColumns> addInnerRowIds(List<Item> items, List<Target> targets) {
    var added = new ArrayList<RowIdColumns>();
    for (int i = 0; i < inner.size(); i++) {
      for (Item item : items) {
        if (isHidden(item, INNER_COLUMN + i)) {
          added.add(inner.get(i).at(targets.size()));
          addColumns(item, targets);
        }
      }
    }
    return added;
  }

  /** Adds the columns of an item with the names of rows to those of a query. */
  public static void addColumns(Item item, List<Target> targets) {
    for (Column column : item.columns()) {
      var value = new Bound.Value(column.rex(), column.type(), -1, OrreryException.NO_POSITION);
      targets.add(Target.of(column.name(), value));
    }
  }

  /**
   * Whether the clause covers a table that stands for several, whose rows lie in {@code tables}.
   */
  public boolean covers(String name, TableEntry root, List<TableEntry> all) {
    if (!covers(name, root)) {
      return false;
    }
    Locked locked = tables.removeLast();
    for (TableEntry each : all) {
      analysis.depend(each.oid(), LockMode.ROW_SHARE, PlannedStatement.Locked.IF_CHOSEN);
    }
    if (!all.isEmpty()) {
      List<Integer> oids = all.stream().map(TableEntry::oid).toList();
      tables.add(new Locked(oids, true, locked.lock(), locked.policy()));
    }
    return true;
  }

  private static LockStrength stronger(LockStrength a, LockStrength b) {
    return a.compareTo(b) < 0 ? b : a;
  }

  /** When several clauses name a table, NOWAIT wins, then SKIP LOCKED. */
  private static LockWait stricter(LockWait a, LockWait b) {
    if (a == LockWait.NOWAIT || b == LockWait.NOWAIT) {
      return LockWait.NOWAIT;
    }
    return a == LockWait.SKIP_LOCKED ? a : b;
  }

  /** Refuses a clause that names an item of FROM which has no rows to lock. */
  public void refuseNamed(@Nullable String name, String kind) {
    if (name == null) {
      return;
    }
    names.add(name);
    for (LockingClause clause : clauses) {
      for (QualifiedName of : clause.of()) {
        if (of.name().equals(name)) {
          throw OrreryException.notSupported("%s cannot be applied to %s", shown(clause), kind)
              .at(of.position());
        }
      }
    }
  }

  /** Whether an item holds the names of locked rows. */
  public static boolean isRowIds(Item item) {
    return isHidden(item, Rels.CHUNK_COLUMN);
  }

  private static boolean isHidden(Item item, String firstColumn) {
    return !item.isNameVisible()
        && !item.columns().isEmpty()
        && item.columns().getFirst().name().equals(firstColumn);
  }

  /** The item of FROM that holds the names of a scanned table's rows. */
  public static Item rowIds(Analysis analysis, TableEntry table, RelNode scan) {
    return rowIds(analysis, table, scan, table.columns().size(), false);
  }

  /** An item of FROM that holds the {@link RowIdColumns} which begin at a column. */
  public static Item rowIds(
      Analysis analysis, TableEntry table, RelNode rows, int first, boolean isTree) {
    return rowIds(analysis, table, rows, first, isTree, Rels.CHUNK_COLUMN);
  }

  private static Item rowIds(
      Analysis analysis, TableEntry table, RelNode rows, int first, boolean isTree, String name) {
    IntFunction<RexNode> at = i -> analysis.rex.makeInputRef(rows, first + i);
    var columns = new ArrayList<Column>();
    columns.add(new Column(name, at.apply(0), BuiltinTypes.INT8, -1, 0, 0));
    columns.add(new Column(Rels.ROW_COLUMN, at.apply(1), BuiltinTypes.INT8, -1, 0, 0));
    if (isTree) {
      columns.add(new Column(OID_COLUMN, at.apply(2), BuiltinTypes.OID, -1, 0, 0));
    }
    return new Item(null, null, table, columns, false, false);
  }

  /** Refuses to lock rows that an outer join may lack. */
  public void requireNone(List<Item> nullable) {
    if (nullable.stream().anyMatch(RowLocking::isRowIds)) {
      throw OrreryException.notSupported(
          "%s cannot be applied to the nullable side of an outer join", shown(clauses.getFirst()));
    }
  }

  /**
   * Adds the names of locked rows to the columns of the query.
   *
   * @param items what FROM has
   * @param targets the query's columns, to which those of each locked table are added
   */
  public List<LockRowsRel.Table> addRowIds(List<Item> items, List<Target> targets) {
    requireKnownNames();
    List<Item> found = items.stream().filter(RowLocking::isRowIds).toList();

    var locks = new ArrayList<LockRowsRel.Table>();
    for (int i = 0; i < found.size(); i++) {
      Locked locked = tables.get(i);
      locks.add(
          new LockRowsRel.Table(
              new RowIdColumns(locked.tableOids(), targets.size(), locked.isTree()),
              locked.lock(),
              locked.policy()));
      addColumns(found.get(i), targets);
    }
    return locks;
  }

  private void requireKnownNames() {
    for (LockingClause clause : clauses) {
      for (QualifiedName of : clause.of()) {
        if (of.parts().size() > 1) {
          throw OrreryException.of(
                  SqlState.SYNTAX_ERROR,
                  "%s must specify unqualified relation names",
                  shown(clause))
              .at(of.position());
        }
        if (!names.contains(of.name())) {
          throw unknown(clause, of);
        }
      }
    }
  }

  private static OrreryException unknown(LockingClause clause, @Nullable QualifiedName of) {
    String name = of == null ? "" : of.name();
    return OrreryException.of(
            SqlState.UNDEFINED_TABLE,
            "relation \"%s\" in %s clause not found in FROM clause",
            name,
            shown(clause))
        .at(of == null ? clause.position() : of.position());
  }
}
