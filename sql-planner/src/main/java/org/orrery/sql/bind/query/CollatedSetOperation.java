package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.ProjectSetRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.RecordKeys;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * INTERSECT and EXCEPT under a nondeterministic collation, where equal rows may have different
 * bytes. The rows of both sides are grouped, and each group is counted on either side.
 */
final class CollatedSetOperation {
  private static final int NOWHERE = OrreryException.NO_POSITION;

  private final Analysis analysis;

  CollatedSetOperation(Analysis analysis) {
    this.analysis = analysis;
  }

  /** The result's rows; they begin with the columns of the operands. */
  RelNode of(QueryBinder.SetOperands operands, boolean isExcept, boolean isAll) {
    int width = operands.columns().size();
    RelNode both =
        LogicalUnion.create(
            List.of(marked(operands.left(), true), marked(operands.right(), false)), true);
    var keys = new ArrayList<RexNode>();
    for (Target column : operands.columns()) {
      keys.add(
          RecordKeys.shaped(
              analysis, analysis.rex.makeInputRef(both, keys.size()), column.fields()));
      analysis.collations.column(keys.getLast(), column.collation(), NOWHERE);
    }
    RexNode isLeft = analysis.rex.makeInputRef(both, width);
    var calls = new AggregateCalls(analysis);
    Placeholder left = count(calls, isLeft);
    Placeholder right = count(calls, analysis.logic(SqlStdOperatorTable.NOT, List.of(isLeft)));
    List<List<Integer>> sets = List.of(IntStream.range(0, width).boxed().toList());
    var groups = new GroupBinder(analysis, calls, keys, sets);
    RelNode counted = groups.build(both, Set.of());

    // The left side's copies of a row are numbered from 1. The right side has the first of them.
    RelNode copies = numbered(counted, groups.output(left));
    RexNode number = analysis.rex.makeInputRef(copies, counted.getRowType().getFieldCount());
    RexNode stays = compare(number, isExcept ? ">" : "<=", groups.output(right));
    if (!isAll) {
      stays = analysis.logic(SqlStdOperatorTable.AND, List.of(stays, compare(number, "=", one())));
    }
    return Relations.filter(copies, stays, Set.of());
  }

  private RelNode marked(RelNode side, boolean isLeft) {
    var columns = new ArrayList<RexNode>(analysis.rex.identityProjects(side.getRowType()));
    var names = new ArrayList<>(side.getRowType().getFieldNames());
    columns.add(analysis.bool(isLeft));
    names.add("$left");
    return Relations.project(side, columns, names);
  }

  private Placeholder count(AggregateCalls calls, RexNode filter) {
    return calls.add(
        new AggregateCalls.Call(
            function("count", List.of()), BuiltinTypes.INT8, List.of(), filter, false, List.of()),
        NOWHERE);
  }

  /** Each row as often as its count says, with the number of the copy behind it. */
  private RelNode numbered(RelNode rows, RexNode count) {
    RexNode series =
        analysis.call(
            function("generate_series", List.of(BuiltinTypes.INT8, BuiltinTypes.INT8)),
            BuiltinTypes.INT8,
            List.of(one(), count));
    var names = new ArrayList<>(rows.getRowType().getFieldNames());
    var types = new ArrayList<>(RelOptUtil.getFieldTypeList(rows.getRowType()));
    names.add("$copy");
    types.add(series.getType());
    return new ProjectSetRel(
        rows, List.of(series), Set.of(), Rels.rowType(analysis.types, names, types));
  }

  private RexNode one() {
    return analysis.constant(BuiltinTypes.INT8, 1L);
  }

  private RexNode compare(RexNode left, String symbol, RexNode right) {
    return new OperatorResolver(analysis)
        .call(OperatorName.of(symbol), Bound.Value.of(left), Bound.Value.of(right), NOWHERE)
        .rex();
  }

  private FunctionDef function(String name, List<SqlType> types) {
    return analysis.functions.functions(name).stream()
        .filter(each -> each.schema().equals("pg_catalog") && each.argumentTypes().equals(types))
        .findFirst()
        .orElseThrow();
  }
}
