package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;
import org.orrery.sql.exec.top.KeptScan;
import org.orrery.sql.exec.top.OuterBounds;

/**
 * Makes the operators that run the plan of one list for a whole {@link OuterSlice}. Their batches
 * have the owner, the columns of the plan's node, and perhaps further columns that mean nothing.
 */
final class ListOperators {
  private final OuterSlice slice;
  private final IdentityHashMap<PhysicalPlan, KeptScan> kept;
  private final Operators factory;
  private boolean onlySplit = true;

  ListOperators(OuterSlice slice, IdentityHashMap<PhysicalPlan, KeptScan> kept, Operators factory) {
    this.kept = kept;
    this.slice = slice;
    this.factory = factory;
  }

  /** Whether all functions of the operators so far only take their argument apart. */
  boolean onlySplit() {
    return onlySplit;
  }

  Operator of(PhysicalPlan plan) {
    PhysicalPlan list = PlainSteps.listOf(plan);
    if (list != null) {
      onlySplit = false;
      return new PlainSteps(slice, factory).of(plan, of(list), list.types().size());
    }
    return switch (plan) {
      case PhysicalPlan.KeyedRows keyed -> of(keyed.each());
      case PhysicalPlan.TableScan scan -> {
        KeptScan rows = kept.get(scan);
        yield rows == null ? lookedUp(scan) : ofKept(scan, rows);
      }
      case PhysicalPlan.Sort sort when isKeptInOrder(sort) -> of(sort.input());
      case PhysicalPlan.Append union ->
          new UnitedLists(
              ListedTables.inputs(union, factory).stream().map(this::of).toList(),
              union.types(),
              slice);
      default -> step(plan);
    };
  }

  private boolean isKeptInOrder(PhysicalPlan.Sort sort) {
    KeptScan rows = kept.get(Pipelines.scan(sort.input()));
    return rows != null && rows.isFirst();
  }

  private Operator lookedUp(PhysicalPlan.TableScan scan) {
    var bounds = new OuterBounds(scan);
    List<Expr> keys = bounds.keyBounds().stream().map(PhysicalPlan.TableScan.Bound::value).toList();
    var rows =
        new LookedUpLists(
            bounds.alone().withIndexes(scan.indexes().unasked()),
            bounds.keyColumns(),
            new Below(slice.rows(), 0, keys).project(keys),
            slice,
            factory);
    List<Expr> conditions = bounds.conditionsOnAround();
    return new Below(rows, scan.types().size(), conditions).filter(new Expr.And(conditions));
  }

  private Operator ofKept(PhysicalPlan.TableScan scan, KeptScan rows) {
    List<Expr> asked = rows.groups().asked();
    var lists = new KeptLists(rows, new Below(slice.rows(), 0, asked).project(asked), slice);
    List<Expr> conditions = new OuterBounds(scan).conditionsOnAround();
    return lists.checked(
        new Below(lists, scan.types().size(), conditions).filter(new Expr.And(conditions)));
  }

  /** A node with one input or none. */
  private Operator step(PhysicalPlan plan) {
    List<PhysicalPlan> inputs = Plans.inputs(plan);
    Below below =
        inputs.isEmpty()
            ? new Below(slice.rows(), 0, Plans.expressions(plan))
            : new Below(
                of(inputs.getFirst()), inputs.getFirst().types().size(), Plans.expressions(plan));
    Operator rows = below.rows;
    return switch (plan) {
      case PhysicalPlan.Filter filter -> below.filter(filter.condition());
      case PhysicalPlan.Project project -> below.project(project.expressions());
      case PhysicalPlan.ProjectSet sets ->
          counted(new ProjectSetOperator(below.moved(sets.calls()), factory, rows, below.width));
      case PhysicalPlan.FunctionScan(var calls, boolean withOrdinality, var types) -> {
        var scan = new PhysicalPlan.FunctionScan(below.moved(calls), withOrdinality, types);
        yield counted(new ProjectSetOperator(scan, factory, rows, below.width));
      }
      case PhysicalPlan.Values values -> {
        int rowCount = values.rows().size();
        var cells = new ArrayList<Expr>();
        for (int row = 0; row < rowCount; row++) {
          cells.addAll(values.rows().row(row, Expr.Constant::new));
        }
        Operator wide = below.project(cells);
        yield rowCount == 1
            ? wide
            : new ChangedBatches(
                new UnpivotOperator(wide, values.types(), rowCount),
                batch -> slice.isGivenUp() ? null : batch);
      }
      case PhysicalPlan.Limit limit -> new ListLimit(rows, limit, factory.expressions());
      case PhysicalPlan.Sort _, PhysicalPlan.HashAggregate _ ->
          new WholeLists(rows, plan, slice, factory.context());
      default -> throw Invariant.broken("not a list");
    };
  }

  private Operator counted(ProjectSetOperator calls) {
    onlySplit &= calls.onlySplits();
    return new ChangedBatches(calls, batch -> slice.admits(batch.size()) ? batch : null);
  }

  /** The input of a node, followed by the outer columns that the node's expressions read. */
  private final class Below {
    private final List<Expr.Outer> outerColumns = new ArrayList<>();
    private final int width;
    private final Operator rows;

    Below(Operator input, int columnCount, List<Expr> expressions) {
      expressions.forEach(each -> Exprs.visit(each, this::note));
      this.width = 1 + columnCount;
      this.rows =
          outerColumns.isEmpty()
              ? input
              : new ChangedBatches(input, batch -> slice.withOuter(batch, width, outerColumns));
    }

    private void note(Expr node) {
      if (node instanceof Expr.Outer outer && !outerColumns.contains(outer)) {
        outerColumns.add(outer);
      }
    }

    Operator filter(Expr condition) {
      return new FilterOperator(rows, moved(condition), factory.expressions());
    }

    Operator project(List<Expr> columns) {
      var all = new ArrayList<Expr>();
      all.add(new Expr.Input(0, BuiltinTypes.INT8));
      columns.forEach(each -> all.add(moved(each)));
      return new ProjectOperator(rows, all, factory.expressions());
    }

    List<Expr.Call> moved(List<Expr.Call> calls) {
      return calls.stream().map(call -> (Expr.Call) moved(call)).toList();
    }

    Expr moved(Expr expression) {
      return Exprs.withLeaves(
          expression,
          leaf ->
              switch (leaf) {
                case Expr.Input input -> new Expr.Input(1 + input.index(), input.type());
                case Expr.Outer outer ->
                    new Expr.Input(width + outerColumns.indexOf(outer), outer.type());
                default -> leaf;
              });
    }
  }
}
