package org.orrery.sql.session;

import java.util.List;
import org.orrery.base.seam.MachineFiles;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.statistics.SessionProgress;

/**
 * Everything that commands and functions may do with their session. A class that needs only one
 * part asks for {@link TransactionAccess}, {@link PlanningAccess} or {@link SessionInfo}. Thread:
 * the session's.
 */
public interface SessionAccess extends TransactionAccess, PlanningAccess {

  /** The session in which a function runs. */
  static SessionAccess of(EvaluationContext context) {
    return context.session(SessionAccess.class);
  }

  /**
   * An execution that sees all committed rows, whatever the isolation. A command that moves or
   * checks a table's rows must not miss those that are newer than the transaction's snapshot.
   */
  default ExecutionContext executionOnNewest() {
    return execution(List.of(), transaction().newest());
  }

  /** The files of the server's machine, by absolute paths. */
  MachineFiles machineFiles();

  /** Where long commands say how far they have come. */
  SessionProgress progress();

  /** The session's temporary tables. */
  TemporaryTables temporaryTables();

  /**
   * State that a higher floor keeps for the session. The state's class has a method {@code of} that
   * asks for it.
   */
  <T> T part(Class<T> type);

  /** The server's runs of background jobs. */
  JobControl jobs();

  /** Runs statements of routines. */
  StatementRunner runner();

  @Override
  default void settingsChanged() {
    runner().refresh();
  }

  /** Runs a utility statement inside the running statement, in the same transaction. */
  void run(Statement command);

  /** Turns the tables of a loaded dump into hypertables, unless the dump is still being loaded. */
  void finishLoading();
}
