package org.orrery.sql.command.table;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * One ALTER TABLE at work, or the constraints of one CREATE TABLE. Its steps run in passes, as
 * PostgreSQL's do, so that their order in the statement hardly matters. A step may add further
 * ones.
 */
final class Alteration {

  /** When a step runs; steps of one pass run as they were added. */
  enum Pass {
    DROPS,
    TYPES,
    COLUMNS,
    CONSTRAINTS,
    NOT_NULL,
    KEYS,
    OTHER_CONSTRAINTS,
    OTHERS,
    ROWS
  }

  private final SessionAccess session;
  private final int tableOid;
  private final boolean isOnly;
  private final LockMode mode;
  private final CatalogValue before;
  private final TreeMap<Pass, Deque<Runnable>> steps = new TreeMap<>();

  /** For a table and all that inherit from it, locked against everybody. */
  Alteration(SessionAccess session, int tableOid) {
    this(session, tableOid, false, LockMode.ACCESS_EXCLUSIVE);
  }

  /**
   * @param isOnly whether the tables that inherit from the table are left alone
   * @param mode how the table and its children are locked
   */
  Alteration(SessionAccess session, int tableOid, boolean isOnly, LockMode mode) {
    this.mode = mode;
    this.session = session;
    this.tableOid = tableOid;
    this.isOnly = isOnly;
    this.before = session.catalog();
  }

  SessionAccess session() {
    return session;
  }

  boolean isOnly() {
    return isOnly;
  }

  /** The catalog from before the first step. */
  CatalogValue before() {
    return before;
  }

  /** The table that the statement names, as it is now. */
  TableEntry table() {
    return TableTree.table(session.catalog(), tableOid);
  }

  /** A table as it is now. */
  TableEntry current(TableEntry table) {
    return TableTree.table(session.catalog(), table.oid());
  }

  /** The tables that inherit from a table directly, locked. */
  List<TableEntry> children(TableEntry table) {
    return locked(catalog -> TableTree.children(catalog, table));
  }

  /** The table and, without ONLY, all tables below it, locked. */
  List<TableEntry> tree() {
    return isOnly ? List.of(table()) : locked(catalog -> TableTree.all(catalog, tableOid));
  }

  private List<TableEntry> locked(Function<CatalogValue, List<TableEntry>> listing) {
    return session.lockAll(listing.andThen(this::alterable), mode);
  }

  /** The role must own the tables below the named one too. */
  private List<TableEntry> alterable(List<TableEntry> tables) {
    for (TableEntry each : tables) {
      if (each.oid() != tableOid) {
        session.permissions().requireOwner(each);
        PendingWork.requireNone(session, each, "ALTER TABLE");
      }
    }
    return tables;
  }

  /** Whether ONLY leaves out partitions of the table. */
  boolean skipsPartitions() {
    return skipsChildren() && TableTree.isPartitioned(session.catalog(), table());
  }

  /** Whether ONLY leaves out tables that inherit from the table. */
  boolean skipsChildren() {
    return isOnly && !session.catalog().children(tableOid).isEmpty();
  }

  /** {@code 42P16} for what ONLY forbids. */
  static OrreryException notOnly(String message) {
    return invalid(message).withHint("Do not specify the ONLY keyword.");
  }

  /** {@code 42P16}. */
  static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_TABLE_DEFINITION, "%s", message);
  }

  void notice(String message) {
    session.notice(Notice.notice(message));
  }

  /** Writes a table's next version. */
  void put(TableEntry table) {
    session.put(table.nextVersion());
  }

  /** Notes that a table has a column or CHECK constraint of its own, whatever its parents have. */
  void declare(TableEntry table, int part) {
    InheritanceEntry entry = session.catalog().inheritance(table.oid());
    if (entry != null && entry.bound() == null && !entry.declared().contains(part)) {
      var declared = new ArrayList<>(entry.declared());
      declared.add(part);
      session.put(new InheritanceEntry(entry.oid(), entry.parents(), entry.key(), null, declared));
    }
  }

  void add(Pass pass, Runnable step) {
    steps.computeIfAbsent(pass, _ -> new ArrayDeque<>()).add(step);
  }

  /** Adds the steps that give the table the constraints of a definition. */
  void addConstraints(TableDefinition definition) {
    for (TableDefinition.Key key : definition.keys()) {
      if (key.isPrimary()) {
        key.columns()
            .forEach(n -> add(Pass.NOT_NULL, () -> new ColumnCommands(this).setNotNull(n)));
      }
      add(Pass.KEYS, () -> new KeyConstraints(this).add(key));
    }
    for (Constraint check : definition.checks()) {
      add(Pass.OTHER_CONSTRAINTS, () -> new CheckConstraints(this).add(check, false));
    }
    for (TableDefinition.Reference reference : definition.references()) {
      add(
          Pass.OTHER_CONSTRAINTS,
          () -> new ForeignKeyCommands(session).add(this, reference, false));
    }
  }

  /** Runs all steps. */
  void run() {
    while (!steps.isEmpty()) {
      Deque<Runnable> first = steps.firstEntry().getValue();
      if (first.isEmpty()) {
        steps.pollFirstEntry();
      } else {
        first.remove().run();
      }
    }
  }
}
