package org.orrery.sql.exec.spread;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.fragment.Fragment;
import org.orrery.sql.exec.fragment.FragmentRun;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.ScanRequest;

/**
 * Writes what another node needs to read a part of an operator's input; {@code FragmentRunner}
 * reads it.
 */
final class FragmentWriter {
  /** Rows travel to a node up to a part of the heap, within these limits. */
  private static final int ROW_HEAP_DIVISOR = 64;

  private static final long ROW_BYTES_MIN = 8L << 20;
  private static final long ROW_BYTES_MAX = 64L << 20;

  /** A plan travels if it is no longer than this with its constants and parameters. */
  private static final long PLAN_BYTES_MAX = 8L << 20;

  /** No answer is longer, whatever the memory allows. */
  private static final long ANSWER_BYTES_MAX = 128L << 20;

  private final ExpressionCompiler expressions;
  private final FunctionRegistry builtins;
  private final List<@Nullable Object> parameters = new ArrayList<>();
  private final Map<Expr, Expr> parameterOf = new HashMap<>();

  /** By the results of subqueries: equal subqueries with volatile calls have each their own. */
  private final IdentityHashMap<Expr, Expr> parameterOfResult = new IdentityHashMap<>();

  private final ByteSink head = new ByteSink(4096);
  private final int planHash;

  /**
   * Writes what is the same for all nodes.
   *
   * @param nodeCount how many nodes share the memory for answers
   * @throws NotPortable when no other node can do the work
   * @throws OrreryException {@code 53200} when the heap has no room for the requests
   */
  FragmentWriter(
      SpreadInput input,
      PartReader<?> reader,
      ScanRequest request,
      FunctionRegistry builtins,
      int nodeCount) {
    ExecutionContext context = input.factory().context();
    this.expressions = input.factory().expressions();
    this.builtins = builtins;
    List<RowStore> tables = input.tables();
    if (bytesOf(tables) > rowBytesMax()) {
      throw new NotPortable("a joined table is too large");
    }
    var fragment = new ByteSink(4096);
    new PortableWriter(fragment, builtins, this::known, PLAN_BYTES_MAX)
        .write(
            new Fragment(
                reader.over(withWorkTables(input.links().getFirst(), 0)),
                tables.stream().map(RowStore::types).toList(),
                context.format()));
    var writer = new PortableWriter(head, builtins, UnaryOperator.identity(), PLAN_BYTES_MAX);
    byte[] plan = fragment.toByteArray();
    this.planHash = Arrays.hashCode(plan);
    writer.write(plan);
    writer.write(
        new FragmentRun(
            parameters,
            request.ranges(),
            context.transactionMicros(),
            context.statementMicros(),
            answerBytesMax(context, nodeCount),
            context.measures() != null));
    head.ensure((int) bytesOf(tables));
    tables.forEach(rows -> BatchBytes.writeAll(rows, head));
    if (head.length() >= HeapGuard.REQUEST_BYTES_MIN) {
      // For each node a request and its copy.
      HeapGuard.require(2L * nodeCount * head.length());
    }
  }

  /** What the joined tables may hold together, and again the unsealed rows of a node's portions. */
  static long rowBytesMax() {
    return Math.clamp(HeapGuard.divisibleBytes() / ROW_HEAP_DIVISOR, ROW_BYTES_MIN, ROW_BYTES_MAX);
  }

  /** The longest answer of each of so many nodes. */
  static long answerBytesMax(ExecutionContext context, int nodeCount) {
    return Math.min(ANSWER_BYTES_MAX, context.memory().hashBytes() / nodeCount);
  }

  static long bytesOf(List<RowStore> tables) {
    return tables.stream().mapToLong(RowStore::retainedBytes).sum();
  }

  private static PhysicalPlan withWorkTables(PhysicalPlan plan, int nextTable) {
    return switch (plan) {
      case PhysicalPlan.HashJoin join ->
          join.with(
              withWorkTables(join.left(), nextTable + 1),
              new PhysicalPlan.WorkTable(nextTable, join.right().types()));
      case PhysicalPlan.ProjectSet sets ->
          new PhysicalPlan.ProjectSet(withWorkTables(sets.input(), nextTable), sets.calls());
      case PhysicalPlan.NestedLoop join when join.correlation() >= 0 ->
          new PhysicalPlan.NestedLoop(
              join.kind(),
              withWorkTables(join.left(), nextTable),
              join.right(),
              join.correlation(),
              join.condition());
      case PhysicalPlan.NestedLoop join ->
          new PhysicalPlan.NestedLoop(
              join.kind(),
              withWorkTables(join.left(), nextTable + 1),
              new PhysicalPlan.WorkTable(nextTable, join.right().types()),
              join.correlation(),
              join.condition());
      case PhysicalPlan.TableScan _ -> plan;
      default -> Plans.withInput(plan, withWorkTables(Plans.inputs(plan).getFirst(), nextTable));
    };
  }

  /** The same for all runs of a plan. */
  int planHash() {
    return planHash;
  }

  /** The request for one node; see {@link Division.Share#parts}. */
  byte[] with(Object parts) {
    var sink = new ByteSink(4096);
    new PortableWriter(sink, builtins, UnaryOperator.identity()).write(parts);
    if (sink.length() >= HeapGuard.REQUEST_BYTES_MIN) {
      // The request and its copy.
      HeapGuard.require(2L * (head.length() + sink.length()));
    }
    byte[] request = Arrays.copyOf(head.array(), head.length() + sink.length());
    System.arraycopy(sink.array(), 0, request, head.length(), sink.length());
    return request;
  }

  /**
   * Puts a parameter of the fragment in the place of what the session says for all rows, such as
   * {@code current_user}. So each run of a plan sends the same fragment. Equal expressions get one
   * parameter, for a scan must still see that a bound says what a condition says.
   */
  private Expr known(Expr expression) {
    Expr settled = expression instanceof Expr.Subquery each ? expressions.settled().of(each) : null;
    if (settled != null) {
      return settled instanceof Expr.Constant
          ? parameterOfResult.computeIfAbsent(settled, this::parameter)
          : settled;
    }
    if (expression instanceof Expr.Subquery) {
      // Only in what a bound says is one not settled. Nobody computes that again: the range
      // travels.
      return new Expr.Parameter(-1, expression.type());
    }
    boolean isOfSession =
        expression instanceof Expr.Parameter
            || (expression instanceof Expr.Call call
                && call.function().volatility() == FunctionDef.Volatility.STABLE
                && isOfConstants(call));
    return isOfSession ? parameterOf.computeIfAbsent(expression, this::parameter) : expression;
  }

  private Expr parameter(Expr expression) {
    try {
      parameters.add(expressions.valueOf(expression));
      return new Expr.Parameter(parameters.size() - 1, expression.type());
    } catch (OrreryException _) {
      if (expression instanceof Expr.Parameter) {
        // Its number means another value in the fragment.
        throw new NotPortable("a variable has no value");
      }
      // The query fails only if a row needs the value; then it does so on this node.
      return expression;
    }
  }

  private static boolean isOfConstants(Expr.Call call) {
    return Pipelines.isParallelSafe(call)
        && call.arguments().stream()
            .allMatch(each -> each instanceof Expr.Constant || each instanceof Expr.Parameter);
  }
}
