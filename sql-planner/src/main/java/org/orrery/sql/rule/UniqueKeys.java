package org.orrery.sql.rule;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.storage.api.schema.TableSchema;

/** What the unique keys of tables tell of a plan's rows. */
public record UniqueKeys(Catalog catalog) {

  /** Whether no two rows are equal in these columns, NULL being equal to nothing. */
  public boolean isKey(RelNode rows, Set<Integer> columns) {
    return switch (rows) {
      case LogicalFilter _, BarrierRel _ -> isKey(rows.getInput(0), columns);
      case LogicalProject project -> {
        var below = new HashSet<Integer>();
        for (int column : columns) {
          if (project.getProjects().get(column) instanceof RexInputRef input) {
            below.add(input.getIndex());
          }
        }
        yield isKey(project.getInput(), below);
      }
      case LogicalAggregate groups ->
          groups.getGroupSets().size() == 1
              && columns.containsAll(ImmutableBitSet.range(groups.getGroupCount()).asList());
      case ScanRel scan when scan.relation() instanceof TableEntry table ->
          catalog
              .storageSchema(table)
              .hasKeyAmong(column -> column < table.columns().size() && columns.contains(column));
      default -> false;
    };
  }

  /**
   * Whether some columns of a join's other input find at most one row of an input.
   *
   * @param input 0 for the left one, 1 for the right
   * @param given columns of the joined row
   */
  public boolean findOneRow(LogicalJoin join, int input, ImmutableBitSet given) {
    ImmutableBitSet own = columnsOf(join, input);
    ImmutableBitSet others = given.except(own);
    return isKey(join.getInput(input), fixed(join.getCondition(), own, others));
  }

  /** Whether a filter gives each column of a key one value. */
  boolean findsOneRow(LogicalFilter filter) {
    var all = ImmutableBitSet.range(width(filter));
    return RexUtil.isDeterministic(filter.getCondition())
        && isKey(filter.getInput(), fixed(filter.getCondition(), all, ImmutableBitSet.of()));
  }

  /** The places among some columns of those that a condition equates with a value of others. */
  private static Set<Integer> fixed(
      RexNode condition, ImmutableBitSet own, ImmutableBitSet others) {
    var fixed = new HashSet<Integer>();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (conjunct instanceof RexCall call && call.getKind() == SqlKind.EQUALS) {
        for (List<RexNode> sides : List.of(call.getOperands(), call.getOperands().reversed())) {
          RexInputRef column = PgForm.column(sides.getFirst());
          if (column != null
              && own.get(column.getIndex())
              && others.contains(RelOptUtil.InputFinder.bits(sides.getLast()))
              && comparesAsKey(sides.getFirst(), sides.getLast())) {
            fixed.add(own.indexOf(column.getIndex()));
          }
        }
      }
    }
    return fixed;
  }

  private static boolean comparesAsKey(RexNode column, RexNode value) {
    SqlType type = PgRelType.typeOf(column.getType());
    return (ScanOrder.isKept(type) || type == BuiltinTypes.BPCHAR)
        && ScanOrder.isSame(type, PgRelType.typeOf(value.getType()));
  }

  /**
   * The columns that are the same in all rows which are the same in some, as the name is that is
   * joined to a reading by its device. These are among them.
   */
  ImmutableBitSet determined(RelNode rows, ImmutableBitSet known) {
    if (known.isEmpty()) {
      return known;
    }
    return known.union(
        switch (rows) {
          case LogicalFilter _, LogicalSort _, BarrierRel _, WindowRel _ ->
              determined(rows.getInput(0), known.get(0, width(rows.getInput(0))));
          case LogicalProject project -> determined(project, known);
          case LogicalJoin join when join.getJoinType().projectsRight() -> determined(join, known);
          case ScanRel scan when scan.relation() instanceof TableEntry table -> {
            TableSchema schema = catalog.storageSchema(table);
            ImmutableBitSet own = known.get(0, table.columns().size());
            yield where(table.columns().size(), column -> schema.isDetermined(column, own::get));
          }
          default -> known;
        });
  }

  private ImmutableBitSet determined(LogicalProject project, ImmutableBitSet known) {
    List<RexNode> outputs = project.getProjects();
    ImmutableBitSet.Builder passed = ImmutableBitSet.builder();
    for (int column : known) {
      if (outputs.get(column) instanceof RexInputRef input) {
        passed.set(input.getIndex());
      }
    }
    ImmutableBitSet below = determined(project.getInput(), passed.build());
    return where(outputs.size(), column -> isOf(outputs.get(column), below));
  }

  private ImmutableBitSet determined(LogicalJoin join, ImmutableBitSet known) {
    int width = width(join.getLeft());
    ImmutableBitSet ofRight = known.except(columnsOf(join, 0)).shift(-width);
    ImmutableBitSet found =
        determined(join.getLeft(), known.get(0, width))
            .union(determined(join.getRight(), ofRight).shift(width));
    for (int input = 0; input < 2; input++) {
      ImmutableBitSet more = found.union(columnsOf(join, input));
      boolean isPadded = join.getJoinType() == (input == 0 ? JoinRelType.RIGHT : JoinRelType.LEFT);
      // Of an outer join, it must be determined too whether a row has its partner.
      boolean isSure =
          isPadded
              ? isOf(join.getCondition(), more)
              : join.getJoinType() == JoinRelType.INNER
                  && RexUtil.isDeterministic(join.getCondition());
      if (isSure
          && findOneRow(join, input, found)
          && OuterValues.isRepeatable(join.getInput(input))) {
        found = more;
      }
    }
    return found;
  }

  private static boolean isOf(RexNode value, ImmutableBitSet columns) {
    return Reevaluation.isRepeatable(value) && columns.contains(RelOptUtil.InputFinder.bits(value));
  }

  private static ImmutableBitSet columnsOf(LogicalJoin join, int input) {
    int width = width(join.getLeft());
    return input == 0
        ? ImmutableBitSet.range(width)
        : ImmutableBitSet.range(width, width + width(join.getRight()));
  }

  private static ImmutableBitSet where(int width, IntPredicate test) {
    return ImmutableBitSet.of(IntStream.range(0, width).filter(test).toArray());
  }

  private static int width(RelNode rows) {
    return rows.getRowType().getFieldCount();
  }
}
