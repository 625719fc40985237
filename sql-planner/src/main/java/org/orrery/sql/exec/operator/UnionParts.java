package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.top.JoinedParts;

/**
 * Filters, projections and joins over a UNION ALL or over partitions, cut into plans that give the
 * same rows one after the other. Each large table gets a plan of its own, since threads and nodes
 * share only one scan at a time.
 */
final class UnionParts {

  /** Each part reads the joined tables anew. No more rows are read again than this. */
  private static final int JOINED_ROWS_MAX = 1 << 14;

  private final PhysicalPlan plan;
  private final PhysicalPlan.Append union;
  private final OperatorFactory factory;

  /** Large inputs of the union, and unions of the others between them. */
  private final List<PhysicalPlan> parts = new ArrayList<>();

  private int given;

  /** For EXPLAIN: the union's earlier loops, and the earlier rows and the start of this part. */
  private int loopsBefore;

  private long rowsBefore;
  private long startNanos;

  private UnionParts(PhysicalPlan plan, PhysicalPlan.Append union, OperatorFactory factory) {
    this.plan = plan;
    this.union = union;
    this.factory = factory;
  }

  /** Null unless a plan is of that kind and has a large part. */
  static @Nullable UnionParts of(PhysicalPlan plan, OperatorFactory factory) {
    // A subquery would make the plans anew for each outer row.
    PhysicalPlan.Append union = factory.context().isParallelSafe() ? unionBelow(plan) : null;
    if (union == null) {
      return null;
    }
    var cut = new UnionParts(plan, union, factory);
    return cut.findParts() && cut.joinedRows() * (cut.parts.size() - 1) <= JOINED_ROWS_MAX
        ? cut
        : null;
  }

  /** Null where the operators above the union must not be made several times. */
  private static PhysicalPlan.@Nullable Append unionBelow(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Append union -> union;
      case PhysicalPlan.Filter filter -> {
        PhysicalPlan.Append union = unionBelow(filter.input());
        yield union != null && Pipelines.isParallelSafe(filter.condition()) ? union : null;
      }
      case PhysicalPlan.Project project -> {
        PhysicalPlan.Append union = unionBelow(project.input());
        yield union != null && project.expressions().stream().allMatch(Pipelines::isParallelSafe)
            ? union
            : null;
      }
      case PhysicalPlan.HashJoin join when !join.kind().keepsRight() && !looksLeftUp(join) -> {
        PhysicalPlan.Append union = unionBelow(join.left());
        // The keys of a join leave partitions out, which only the whole union can do.
        yield union != null
                && union.choice() == null
                && Pipelines.parallelScan(join.right()) != null
                && (join.residual() == null || Pipelines.isParallelSafe(join.residual()))
            ? union
            : null;
      }
      default -> null;
    };
  }

  /** The join of a part has no such other way. It needs none to a small right input. */
  private static boolean looksLeftUp(PhysicalPlan.HashJoin join) {
    return join.ifFew() != null
        && !(join.ifFew() instanceof FewOuterRows.Paired paired && paired.isOfLeft());
  }

  /** Whether any of them is large. */
  private boolean findParts() {
    var small = new ArrayList<PhysicalPlan>();
    for (int chosen : new AppendOperator(union, factory, List.of()).chosen()) {
      PhysicalPlan input = union.inputs().get(chosen);
      if (isLarge(input) && input.types().equals(union.types())) {
        addAsOne(small);
        parts.add(input);
      } else {
        small.add(input);
      }
    }
    if (parts.isEmpty()) {
      return false;
    }
    addAsOne(small);
    return true;
  }

  private void addAsOne(List<PhysicalPlan> inputs) {
    if (!inputs.isEmpty()) {
      parts.add(new PhysicalPlan.Append(inputs, union.types(), null));
      inputs.clear();
    }
  }

  private boolean isLarge(PhysicalPlan input) {
    PhysicalPlan.Append inner = unionBelow(input);
    return inner == null
        ? SharedInput.isOverLargeScan(input, factory)
        : inner.inputs().stream().anyMatch(this::isLarge);
  }

  private List<PhysicalPlan> above() {
    return Stream.iterate(
            plan,
            link -> !(link instanceof PhysicalPlan.Append),
            link -> Plans.inputs(link).getFirst())
        .toList();
  }

  private double joinedRows() {
    double rows = 0;
    for (PhysicalPlan link : above()) {
      if (link instanceof PhysicalPlan.HashJoin join) {
        rows += JoinedParts.rowCount(join.right(), factory);
      }
    }
    return rows;
  }

  /** The next plan, once the one before it has run to its end; null after the last. */
  @Nullable PhysicalPlan next() {
    PlanMeasures measures = factory.context().measures();
    if (measures != null) {
      measure(measures);
    }
    return given < parts.size() ? JoinedParts.over(plan, parts.get(given++), factory) : null;
  }

  /** Counts the part that has run as rows of the union. */
  private void measure(PlanMeasures measures) {
    PlanMeasures.Measure ofUnion = measures.of(union);
    long now = factory.context().clock().nanos();
    if (given == 0) {
      loopsBefore = ofUnion.loops();
      ofUnion.begin(null);
    } else {
      ofUnion.gave(measures.of(parts.get(given - 1)).rows() - rowsBefore, now - startNanos, false);
    }
    startNanos = now;
    if (given < parts.size()) {
      rowsBefore = measures.of(parts.get(given)).rows();
    } else {
      above().forEach(link -> measures.of(link).joinLoops(loopsBefore));
    }
  }

  /** The rows of the operators that {@code start} makes of the plans, one after the other. */
  Operator rows(Function<PhysicalPlan, Operator> start) {
    return new Operator() {
      private @Nullable Operator current;
      private boolean isOver;

      @Override
      public @Nullable Batch next() {
        Batch batch = current == null ? null : current.next();
        while (batch == null && !isOver) {
          close();
          PhysicalPlan part = UnionParts.this.next();
          isOver = part == null;
          current = part == null ? null : start.apply(part);
          batch = current == null ? null : current.next();
        }
        return batch;
      }

      @Override
      public void close() {
        isOver = true;
        if (current != null) {
          current.close();
          current = null;
        }
      }
    };
  }
}
