package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.ProjectOperator;

/**
 * The rows of a hash join with few outer rows, found by look-ups. All are read before the first is
 * given, so that the hash join can still take over: it is faster where the partners are many.
 */
final class LookedUpPairs implements AutoCloseable {
  private final RowStore rows;
  private final QueryMemory.Share memory;
  private final FewOuterRows.Paired few;
  private final OperatorFactory factory;

  LookedUpPairs(FewOuterRows.Paired few, OperatorFactory factory) {
    this.few = few;
    this.factory = factory;
    this.rows = new RowStore(few.loop().types());
    this.memory = factory.context().memory().share("A hash join");
  }

  /**
   * Whether to read a join's left rows first, to see if they are few. If they are not, a scan is
   * started anew, which must cost less than to read the right table. Any other input goes on in one
   * thread, since a chain of joins would be read twice as often for each join above it.
   */
  static boolean isWorthForLeft(
      PhysicalPlan.HashJoin join, List<KeyFilter> filters, OperatorFactory factory) {
    if (!(join.right() instanceof PhysicalPlan.TableScan right) || !factory.context().hasTables()) {
      return false;
    }
    long rowsMax =
        Pipelines.scan(join.left()) == null
            ? KeyFilter.LISTED_MAX
            : (long) factory.context().rowsOf(right);
    return FewRows.counted(factory)
        .or(plan -> factory.findsAtMost(plan, rowsMax))
        .of(join.left(), filters);
  }

  /** Looks up the partners of the outer rows; false when the hash join has to find them. */
  boolean read(RowStore outer) {
    var asking = new OuterRows(outer);
    try (var loop = new NestedLoopOperator(few.loop(), factory, asking)) {
      asking.rejected = loop::rejectedByRuns;
      for (Batch batch = loop.next(); batch != null; batch = loop.next()) {
        rows.append(batch);
        if (rows.rowCount() > few.pairsMax() || memory.isLarge(rows.retainedBytes())) {
          return false;
        }
      }
    } catch (OrreryException e) {
      // The hash join fails too if it gets as far as that value.
      if (ValueErrors.isOfValue(e)) {
        return false;
      }
      throw e;
    }
    memory.set(rows.retainedBytes());
    return !asking.isCut;
  }

  /** The outer rows one by one, until their look-ups have read too many rows in vain. */
  private final class OuterRows implements Operator {
    private final RowStore.Reader reader;
    private LongSupplier rejected = () -> 0;
    private @Nullable Batch page;
    private int index;
    private boolean isCut;

    OuterRows(RowStore outer) {
      this.reader = outer.reader();
    }

    @Override
    public @Nullable Batch next() {
      if (page == null || index == page.size()) {
        page = reader.next();
        index = 0;
      }
      isCut = page != null && rejected.getAsLong() > few.rejectedMax();
      if (page == null || isCut) {
        return null;
      }
      index++;
      return page.range(index - 1, index);
    }

    @Override
    public void close() {}
  }

  /** The pairs that were read, with the columns of the hash join. */
  Operator start() {
    PhysicalPlan.NestedLoop loop = few.loop();
    List<Expr> columns = new ArrayList<>();
    loop.types().forEach(type -> columns.add(new Expr.Input(columns.size(), type)));
    Collections.rotate(columns, few.isOfLeft() ? 0 : loop.right().types().size());
    return new ProjectOperator(new StoredRowsOperator(rows), columns, factory.expressions());
  }

  @Override
  public void close() {
    memory.close();
  }
}
