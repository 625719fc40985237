package org.orrery.sql.routine.trigger;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.routine.QuietSql;
import org.orrery.sql.routine.plpgsql.QuietProgram;
import org.orrery.sql.session.SessionAccess;

/** Keeps track of the statements of a session that are writing. Thread: the session's. */
public final class SessionTriggers implements StatementTriggers.Source {

  private final SessionAccess session;

  /** The innermost statement last; each of the others has called a routine. */
  private final Deque<Open> statements = new ArrayDeque<>();

  /** What the routines that are quiet in a version of the catalog do, by OID. */
  private final Map<Integer, Optional<StatementTriggers.Quiet>> quiet = new HashMap<>();

  private @Nullable Catalog judgedIn;

  public SessionTriggers(SessionAccess session) {
    this.session = session;
  }

  @Override
  public StatementTriggers open(ExecutionContext execution) {
    Open statement = statements.peekLast();
    if (statement == null || !statement.isJoinedBy(execution)) {
      statement = new Open(execution);
      statements.addLast(statement);
    }
    statement.writes++;
    return statement;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Each version of the catalog is one object.
  public Optional<StatementTriggers.Quiet> quiet(int routineOid) {
    if (judgedIn != session.catalog()) {
      judgedIn = session.catalog();
      quiet.clear();
    }
    return quiet.computeIfAbsent(routineOid, this::judge);
  }

  @Override
  public Runnable mark() {
    Open statement = statements.peekLast();
    return statement == null ? () -> {} : statement.queue.mark();
  }

  @Override
  public boolean isWritten(int relationOid) {
    return statements.stream().anyMatch(each -> each.written.contains(relationOid));
  }

  private Optional<StatementTriggers.Quiet> judge(int routineOid) {
    RoutineEntry routine = session.catalog().routine(routineOid);
    if (routine == null) {
      return Optional.empty();
    }
    var sql =
        new QuietSql(
            session.catalog(), (program, judge) -> QuietProgram.isQuiet(session, program, judge));
    return isQuiet(routine, sql) ? Optional.of(sql.found()) : Optional.empty();
  }

  private static boolean isQuiet(RoutineEntry routine, QuietSql sql) {
    try {
      return sql.isQuiet(routine) && sql.areImpliedCallsQuiet();
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // A body that does not compile fails at its first call, if there is one.
      return false;
    }
  }

  /** A statement, with its writes in WITH and the actions of its foreign keys. */
  private final class Open implements StatementTriggers {
    private final ExecutionContext execution;
    private final TriggerQueue queue;
    private final Map<TableTarget.Triggered, Optional<FiringTriggers>> relations = new HashMap<>();
    private final Set<Integer> written = new HashSet<>();
    private int writes;

    /** How many writes were open when actions of keys began; a write on top of these is one. */
    private int writesAtActions;

    Open(ExecutionContext execution) {
      this.execution = execution;
      this.queue = new TriggerQueue(execution.memory());
    }

    boolean isJoinedBy(ExecutionContext other) {
      return execution.equals(other) || writesAtActions == writes;
    }

    @Override
    public void writes(int relationOid) {
      written.add(relationOid);
    }

    @Override
    public @Nullable OfRelation of(TableTarget.Triggered relation) {
      return relations
          .computeIfAbsent(
              relation,
              _ -> Optional.ofNullable(FiringTriggers.of(session, queue, execution, relation)))
          .orElse(null);
    }

    @Override
    public void finish(Runnable keyActions) {
      if (writes == 1) {
        queue.fireBeforeKeys();
      }
      int before = writesAtActions;
      writesAtActions = writes;
      try {
        keyActions.run();
      } finally {
        writesAtActions = before;
      }
      if (writes == 1) {
        queue.fire();
      }
    }

    @Override
    public void close() {
      writes--;
      if (writes == 0) {
        statements.removeLast();
        queue.close();
      }
    }
  }
}
