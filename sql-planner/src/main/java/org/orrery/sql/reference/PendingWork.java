package org.orrery.sql.reference;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.CursorPositions;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.session.SessionAccess;

/** A transaction's pending work on a table, which forbids changing the table's definition. */
public final class PendingWork {

  private PendingWork() {}

  /**
   * Refuses a command while a statement around it uses the table, a cursor reads it, or checks of
   * its rows are put off.
   *
   * @throws OrreryException {@code 55006}
   */
  public static void requireNone(SessionAccess session, Relation table, String command) {
    EvaluationContext context = session.planning().evaluation();
    List<Integer> ancestors =
        table instanceof TableEntry child
            ? TableTree.ancestors(session.catalog(), child).stream().map(TableEntry::oid).toList()
            : List.of();
    if (context.session(CursorPositions.class).isRead(table.oid(), ancestors)) {
      throw inUse(table, command);
    }
    requireOnlyReads(session, table, command);
  }

  /**
   * Like {@link #requireNone} for a command that only adds or detaches partitions. A query goes on
   * with the partitions that it began with.
   */
  public static void requireOnlyReads(SessionAccess session, Relation table, String command) {
    requireUnwritten(session, table, command);
    if (ReferentialIntegrity.of(session).isPending(table.oid())) {
      throw OrreryException.of(
          SqlState.OBJECT_IN_USE,
          "cannot %s \"%s\" because it has pending trigger events",
          command,
          table.name());
    }
  }

  /**
   * Refuses to move a table's rows while a statement around the command writes the table: that
   * statement would go on to change the rows where they were.
   *
   * @throws OrreryException {@code 55006}
   */
  public static void requireUnwritten(SessionAccess session, Relation table, String command) {
    if (isWritten(session, table)) {
      throw inUse(table, command);
    }
  }

  /** Whether a statement around the running command writes a table. */
  public static boolean isWritten(SessionAccess session, Relation table) {
    EvaluationContext context = session.planning().evaluation();
    return context.session(StatementTriggers.Source.class).isWritten(table.oid());
  }

  private static OrreryException inUse(Relation table, String command) {
    return OrreryException.of(
        SqlState.OBJECT_IN_USE,
        "cannot %s \"%s\" because it is being used by active queries in this session",
        command,
        table.name());
  }
}
