package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockMode;

/**
 * A statement ready to run any number of times. Immutable.
 *
 * @param kind what it does
 * @param plan what runs; without {@code columns} it gives one row with the number of rows written
 * @param columns the result's columns in text format; null when the statement returns no rows
 * @param parameterTypes types of $1, $2, …
 * @param dependencies relations as the plan knows them, in the order to lock them
 * @param choices how parameters choose among those that are locked {@link Locked#IF_CHOSEN}
 * @param privileges what one needs to run it
 * @param rowIds for a cursor's query, the row ids of its tables, which follow {@code columns}
 * @param namesPresent whether it has the value of a literal such as {@code 'now'}
 * @param callsWriter whether it calls a user's function that may write
 * @param ruleQuery the last SELECT that a rule runs for a write without RETURNING; else null
 * @param grounds what tells whether it serves another version of the catalog
 * @param variants the plans that its parameters choose among; null if this one serves all runs
 */
public record PlannedStatement(
    Kind kind,
    PhysicalPlan plan,
    @Nullable List<ResultColumn> columns,
    List<SqlType> parameterTypes,
    List<Dependency> dependencies,
    List<ChosenDependencies> choices,
    RequiredPrivileges privileges,
    List<RowIdColumns> rowIds,
    boolean namesPresent,
    boolean callsWriter,
    @Nullable RuleQuery ruleQuery,
    PlanGrounds grounds,
    @Nullable PlanVariants variants) {

  public PlannedStatement {
    columns = columns == null ? null : List.copyOf(columns);
    parameterTypes = List.copyOf(parameterTypes);
    dependencies = List.copyOf(dependencies);
    choices = List.copyOf(choices);
    rowIds = List.copyOf(rowIds);
  }

  /**
   * Whether all that it writes or locks is temporary, so that a read-only transaction may run it.
   */
  public boolean changesOnlyTemporary(Catalog catalog) {
    return dependencies.stream()
        .allMatch(
            each ->
                each.mode() == LockMode.ACCESS_SHARE
                    || TemporaryObjects.isTemporary(catalog, each.relation().schemaOid()));
  }

  /** The same statement with another write of its table, which has RETURNING and no parameters. */
  public PlannedStatement returning(Modify write) {
    return new PlannedStatement(
        kind,
        write,
        Each.mapped(write.types(), type -> ResultColumn.of("", type)),
        List.of(),
        dependencies,
        choices,
        privileges,
        rowIds,
        namesPresent,
        callsWriter,
        null,
        grounds,
        null);
  }

  /** Whether it appends one listed row, and neither it nor anything that it sets off reads rows. */
  public boolean onlyAppends() {
    return plan instanceof Modify modify
        && modify.kind() == Modify.Kind.INSERT
        && modify.traits().listsOneRow()
        && !modify.traits().readsLate()
        && !modify.traits().hasSubquery()
        && modify.onConflict() == null
        && modify.target().triggered() == null
        && modify.target().tree() == null
        && modify.target().watched().isEmpty();
  }

  /**
   * What it reads in a routine that is not volatile: the caller's snapshot, or a new one if one of
   * its tables has been rewritten since. The caller did not lock that table, and its former rows
   * may not answer. From REPEATABLE READ on, the new snapshot is as old as the caller's.
   */
  public Snapshot snapshotUnder(Snapshot callers, Transaction transaction) {
    Snapshot read = callers;
    for (int i = 0; i < dependencies.size(); i++) {
      if (dependencies.get(i).relation() instanceof TableEntry table) {
        if (transaction.isYoungerThan(table.storageId(), read)) {
          read = transaction.snapshot().before(read.firstUnseen());
        }
        read = transaction.withMovedRows(table.storageId(), read);
      }
    }
    return read;
  }

  /** Whether a query has FOR UPDATE or one of its relatives. */
  public boolean locksRows() {
    for (int i = 0; i < dependencies.size(); i++) {
      if (dependencies.get(i).mode() == LockMode.ROW_SHARE) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a cursor locks only the rows that are fetched, also while its transaction writes. That
   * takes SKIP LOCKED, which may pass over a changed row instead of running again.
   */
  public boolean locksAsFetched() {
    return locksRows()
        && !callsWriter()
        && Plans.skipsLockedRows(plan)
        && !Plans.has(plan, PhysicalPlan.SystemScan.class::isInstance);
  }

  /** How it or one of its subqueries locks rows; null if none does. */
  public @Nullable RowLock rowLock() {
    var found = new ArrayList<RowLock>(0);
    boolean isLocking =
        locksRows()
            && Plans.has(
                plan,
                node ->
                    node instanceof PhysicalPlan.LockRows lock
                        && found.add(lock.tables().getFirst().lock()));
    return isLocking ? found.getFirst() : null;
  }

  /** Refuses with {@code 0A000} a statement that writes or locks rows. */
  public void requireOnlyReading() {
    if (isWriting()) {
      throw needsVolatile(kind.command());
    }
    RowLock lock = rowLock();
    if (lock != null) {
      throw needsVolatile("SELECT " + lock.sql());
    }
  }

  /** The error for a command in a function that may only read. */
  public static OrreryException needsVolatile(String command) {
    return OrreryException.notSupported("%s is not allowed in a non-volatile function", command);
  }

  /** Whether it reads or writes a relation. */
  public boolean uses(int relationOid) {
    return dependencies.stream().anyMatch(each -> each.relation().oid() == relationOid);
  }

  /** Whether it writes tables by itself, not only by the functions that it calls. */
  public boolean isWriting() {
    return kind != Kind.SELECT || plan instanceof PhysicalPlan.WithWrites;
  }

  /**
   * A relation that a statement reads or writes.
   *
   * @param mode how it is locked while the transaction lasts
   * @param locked when it is
   */
  public record Dependency(Relation relation, LockMode mode, Locked locked) {

    /** A relation that is locked before the statement runs. */
    public Dependency(Relation relation, LockMode mode) {
      this(relation, mode, Locked.ALWAYS);
    }

    /** Whether a catalog has the relation as the plan knows it. */
    public boolean isSameIn(Catalog catalog) {
      return Objects.equals(catalog.relation(relation.oid()), relation);
    }
  }

  /** When a relation is locked. All but {@link #ALWAYS} are for tables below a named one. */
  public enum Locked {
    /** Before the statement runs. */
    ALWAYS,
    /** Before the statement runs, unless its constants or parameters leave the table out. */
    IF_CHOSEN,
    /** When a new row goes to it. */
    LATE
  }

  /**
   * A rule's SELECT action, whose rows the client of a simple query gets.
   *
   * @param number under which the execution keeps the rows
   */
  public record RuleQuery(int number, List<ResultColumn> columns) {}

  /** What a statement does. */
  public enum Kind {
    SELECT("SELECT"),
    INSERT("INSERT"),
    UPDATE("UPDATE"),
    DELETE("DELETE"),
    MERGE("MERGE");

    private final String command;

    Kind(String command) {
      this.command = command;
    }

    /** The command's name. */
    public String command() {
      return command;
    }

    /** The command tag for that many rows. */
    public String tag(long rows) {
      return this == INSERT ? "INSERT 0 " + rows : command + " " + rows;
    }
  }

  /**
   * Whether it may be used in place of a new plan, given the same role, settings and variables.
   *
   * @param known a catalog in which it could
   */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  public boolean serves(PlanningContext context, Catalog known) {
    return context.catalog() == known ? isValidIn(known, known) : grounds.holdIn(context);
  }

  /**
   * Whether the relations it was planned for are the same in {@code catalog}, and have not been
   * found to have outgrown it.
   *
   * @param known a catalog in which they were; null for none
   */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  public boolean isValidIn(Catalog catalog, @Nullable Catalog known) {
    boolean isSame = catalog == known;
    for (Dependency each : dependencies) {
      // A chunk is not held by the catalog and may have gone nevertheless.
      if (isSame && !(each.relation() instanceof ChunkRelation)) {
        continue;
      }
      if (!each.isSameIn(catalog)) {
        return false;
      }
    }
    return !grounds.sizes().isOutgrown();
  }
}
