package org.orrery.sql.exec.write;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.SequenceDraws;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.function.FunctionDef;

/**
 * The triggers of one statement. Its writes in WITH and the actions of its foreign keys share them,
 * so that AFTER triggers fire when all rows are written, and statement triggers fire once.
 */
public interface StatementTriggers extends AutoCloseable {

  /** A session's triggers; found by {@link org.orrery.sql.function.EvaluationContext#session}. */
  interface Source {

    /** The triggers of the statement that an execution belongs to. */
    StatementTriggers open(ExecutionContext execution);

    /**
     * What a quiet function of users does: one that sends no notice and changes nothing, unless it
     * inserts. Nobody can tell in which order it is called and other tables are written. Empty for
     * other functions.
     */
    Optional<Quiet> quiet(int routineOid);

    /** Whether a node itself calls a volatile function of users that may change something. */
    default boolean mayWrite(Expr node) {
      FunctionDef function = Exprs.called(node);
      return function != null
          && function.isVolatile()
          && (function.runsStatements() || !Oids.isBuiltIn(function.oid()))
          && quiet(function.oid()).map(Quiet::inserts).orElse(true);
    }

    /** Returns what makes the innermost statement forget all that it does for triggers from now. */
    Runnable mark();

    /** Whether a statement that has called the running routine writes a relation. */
    boolean isWritten(int relationOid);
  }

  /**
   * What a quiet function does.
   *
   * @param tables OIDs of the tables that it may read or insert into
   * @param inserts whether it may insert rows
   * @param draws the sequences that it may draw from
   * @param catches whether it may handle errors
   */
  record Quiet(Set<Integer> tables, boolean inserts, SequenceDraws draws, boolean catches) {}

  /** The statement writes a relation, whose definition must stay until it ends. */
  void writes(int relationOid);

  /** The triggers of a table or view that are enabled; null when there are none. */
  @Nullable OfRelation of(TableTarget.Triggered relation);

  /**
   * Keeps the foreign keys true and fires the AFTER triggers, unless the statement has more to
   * write.
   *
   * @param keyActions the writes that it runs belong to this statement
   */
  void finish(Runnable keyActions);

  /** Ends what {@link Source#open} has begun. */
  @Override
  void close();

  /**
   * The triggers of one table or view. Batches begin with its columns. Former rows and new rows
   * correspond by their index among the selected rows.
   */
  interface OfRelation {

    /** Whether a BEFORE or INSTEAD OF trigger for rows fires. */
    boolean hasBefore(Kind kind);

    /** OIDs of the functions of such triggers, and of volatile ones in any row trigger's WHEN. */
    List<Integer> routinesBetweenRows(Kind kind);

    /** The position in its batch of the row for which such a trigger was called last. */
    int lastPosition();

    /** Whether an AFTER trigger for rows fires. */
    boolean hasAfter(Kind kind);

    /** Whether a trigger has a transition table. */
    boolean hasTransitions(Kind kind);

    /** Fires the BEFORE triggers for the statement. */
    void beforeStatement(Kind kind);

    /**
     * Fires the BEFORE or INSTEAD OF triggers for rows.
     *
     * @param former the rows that an UPDATE replaces; null for other writes
     * @param isInPartition tests a row that a partitioned table's trigger has changed; null when
     *     the row may leave its partition
     * @return the rows that the triggers let pass, as they have changed them, at their positions
     */
    Batch before(
        Kind kind, @Nullable Batch former, Batch rows, @Nullable Predicate<Batch> isInPartition);

    /** Queues the AFTER triggers for rows; {@code former} or {@code now} is null where none is. */
    void after(Kind kind, @Nullable Batch former, @Nullable Batch now);

    /** Adds rows to the transition tables. */
    void capture(Kind kind, @Nullable Batch former, @Nullable Batch now);

    /** Queues the AFTER triggers for the statement. */
    void afterStatement(Kind kind);
  }
}
