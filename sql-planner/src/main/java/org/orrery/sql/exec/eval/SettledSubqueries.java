package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Plans;

/**
 * Lets other threads and nodes test rows by subqueries that read no outer row. The first reader of
 * a scan runs them as ever, when a row reaches them. Then they are <i>settled</i>: later readers
 * get their results as constants. Safe for all threads.
 */
public final class SettledSubqueries {
  /** Each reader makes a table of its own of a subquery's values, so they must be few. */
  static final long BYTES_MAX = 1L << 20;

  private final List<Awaited> open = new ArrayList<>(0);

  /** Whether a subquery has one result in an execution, for which an expression can stand. */
  public static boolean maySettle(Expr.Subquery subquery) {
    boolean hasForm =
        switch (subquery.kind()) {
          case SCALAR, ARRAY, EXISTS -> subquery.isOneValue();
          case ANY ->
              subquery.isByKey()
                  && subquery.operands().size() == 1
                  && areAlike(
                      subquery.operands().getFirst().type(), subquery.plan().types().getFirst());
          case ALL -> false;
        };
    return hasForm && subquery.correlation() < 0 && Plans.isClosed(subquery.plan());
  }

  private static boolean areAlike(SqlType a, SqlType b) {
    return a.equals(b) || (a.isInteger() && b.isInteger());
  }

  /** Begins to wait for the subqueries of one scan's readers. */
  public synchronized Awaited await() {
    open.add(new Awaited());
    return open.getLast();
  }

  /** A subquery was compiled, and is not settled. */
  synchronized void note(Expr.Subquery subquery, SubqueryEvaluator evaluator) {
    for (Awaited each : open) {
      List<SubqueryEvaluator> evaluators = each.unsettled.get(subquery);
      if (evaluators != null) {
        evaluators.add(evaluator);
      }
    }
  }

  /** What stands for a subquery; null unless it is settled. */
  public synchronized @Nullable Expr of(Expr.Subquery subquery) {
    for (Awaited each : open) {
      for (Result result : each.results) {
        if (result.isOf(subquery)) {
          return result.form();
        }
      }
    }
    return null;
  }

  /** What stands for a subquery, and for its copies, as in the bounds of a scan. */
  private record Result(Expr.Subquery subquery, Expr form) {
    @SuppressWarnings("ReferenceEquality") // equal plans with volatile calls have other rows
    boolean isOf(Expr.Subquery other) {
      return other.plan() == subquery.plan() && other.equals(subquery);
    }
  }

  /** Subqueries that the first reader of a scan must have run before others join it. */
  public final class Awaited implements AutoCloseable {
    private final IdentityHashMap<Expr.Subquery, List<SubqueryEvaluator>> unsettled =
        new IdentityHashMap<>(1);
    private final List<Result> results = new ArrayList<>();
    private boolean isTooLarge;

    private Awaited() {}

    /** Takes the subqueries of an expression, before it is compiled. All {@link #maySettle}. */
    public void addAllOf(Expr expression) {
      synchronized (SettledSubqueries.this) {
        Exprs.visit(
            expression,
            node -> {
              if (node instanceof Expr.Subquery subquery && of(subquery) == null) {
                unsettled.putIfAbsent(subquery, new ArrayList<>(1));
              }
            });
      }
    }

    /** Settles the subqueries if all have run; whether they are settled. The reader's thread. */
    public boolean settle() {
      synchronized (SettledSubqueries.this) {
        if (isTooLarge || !unsettled.values().stream().allMatch(Awaited::haveRun)) {
          return false;
        }
        unsettled.forEach(
            (subquery, evaluators) -> {
              Expr form = evaluators.getFirst().settled();
              if (form == null) {
                isTooLarge = true;
              } else {
                results.add(new Result(subquery, form));
              }
            });
        unsettled.clear();
        return !isTooLarge;
      }
    }

    private static boolean haveRun(List<SubqueryEvaluator> evaluators) {
      return !evaluators.isEmpty() && evaluators.stream().allMatch(SubqueryEvaluator::hasRun);
    }

    /** The readers have ended: the subqueries are compiled as ever. */
    @Override
    public void close() {
      synchronized (SettledSubqueries.this) {
        open.remove(this);
      }
    }
  }
}
