package org.orrery.sql.bind.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.expression.OuterAggregate;
import org.orrery.sql.catalog.SystemIndexes;
import org.orrery.sql.catalog.SystemRelation;

/**
 * Moves expressions from the rows that are grouped to the groups. In the checking mode it only
 * finds what is neither grouped nor determined by the keys.
 */
final class GroupRewriter extends RexShuttle {

  private final Analysis analysis;
  private final GroupBinder groups;
  private final Set<CorrelationId> outerIds;
  private final Map<CorrelationId, CorrelationId> renamed = new HashMap<>();
  private final @Nullable PrimaryKeys determined;

  /**
   * A rewriter.
   *
   * @param outerIds correlation variables of the grouped rows
   * @param determined for the checking mode: columns that primary keys determine; else null
   */
  GroupRewriter(
      Analysis analysis,
      GroupBinder groups,
      Set<CorrelationId> outerIds,
      @Nullable PrimaryKeys determined) {
    this.analysis = analysis;
    this.groups = groups;
    this.outerIds = outerIds;
    this.determined = determined;
  }

  /** The variables that the host of the rewritten expressions has to set. */
  Set<CorrelationId> correlations() {
    return Set.copyOf(renamed.values());
  }

  private @Nullable RexNode key(RexNode expression) {
    // A constant stays one although a key equals it: the list of IN may hold nothing else.
    int key = Folding.isConstant(expression) ? -1 : groups.find(expression);
    if (key < 0) {
      return null;
    }
    return determined == null ? groups.column(key) : expression;
  }

  @Override
  public RexNode visitInputRef(RexInputRef reference) {
    RexNode key = key(reference);
    if (key != null) {
      return key;
    }
    if (determined != null && determined.determines(groups, reference)) {
      groups.addDetermined(reference);
      return reference;
    }
    String name = "column";
    int position = OrreryException.NO_POSITION;
    if (reference instanceof Namespace.ColumnRef column) {
      name = column.display();
      position = column.position();
    }
    throw OrreryException.of(
            SqlState.GROUPING_ERROR,
            "column \"%s\" must appear in the GROUP BY clause or be used in an aggregate function",
            name)
        .at(position);
  }

  @Override
  public RexNode visitCall(RexCall call) {
    RexNode key = key(call);
    if (key != null) {
      return key;
    }
    if (determined != null && isRowWithLeftOutKey(call, determined)) {
      groups.addDetermined(call);
      return call;
    }
    RexCall ofRow = analysis.rowTests.get(call);
    if (ofRow != null && key(ofRow.getOperands().getFirst()) != null) {
      return determined == null ? super.visitCall(ofRow) : call;
    }
    RexNode body = analysis.keptCalls.get(call);
    return body == null ? super.visitCall(call) : body.accept(this);
  }

  /** A whole row that its primary key determines stays whole where a set leaves a column out. */
  private boolean isRowWithLeftOutKey(RexCall call, PrimaryKeys primaryKeys) {
    List<RexNode> fields = call.getOperands();
    return fields.stream().anyMatch(each -> key(each) != null && !groups.isInAllSets(each))
        && fields.stream()
            .allMatch(
                each ->
                    each instanceof Namespace.ColumnRef column
                        && column.display().endsWith(".*")
                        && primaryKeys.determines(groups, each));
  }

  @Override
  public RexNode visitDynamicParam(RexDynamicParam parameter) {
    if (parameter instanceof Placeholder placeholder) {
      return !placeholder.isAggregate() || determined != null
          ? placeholder
          : groups.output(placeholder);
    }
    RexNode key = key(parameter);
    return key == null ? parameter : key;
  }

  @Override
  public RexNode visitFieldAccess(RexFieldAccess access) {
    RexNode key = key(access);
    return key == null ? access : key;
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    RexNode key = key(subquery);
    if (key != null) {
      return key;
    }
    RexSubQuery rewritten = (RexSubQuery) super.visitSubQuery(subquery);
    return outerIds.isEmpty() ? rewritten : rewritten.clone(inner(rewritten.rel));
  }

  /** Rewrites what a subquery says about the grouped rows. */
  private RelNode inner(RelNode rel) {
    return rel.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return super.visit(node).accept(new Inside(null));
          }
        });
  }

  /** Rewrites an expression of a subquery. */
  private final class Inside extends RexShuttle {

    /** The grouped rows, if it was written beside them: then any key matches, not only columns. */
    private final @Nullable CorrelationId movedFrom;

    Inside(@Nullable CorrelationId movedFrom) {
      this.movedFrom = movedFrom;
    }

    @Override
    public RexNode visitFieldAccess(RexFieldAccess access) {
      return access.getReferenceExpr() instanceof RexCorrelVariable variable
              && outerIds.contains(variable.id)
          ? outer(access, variable)
          : access;
    }

    @Override
    public RexNode visitDynamicParam(RexDynamicParam parameter) {
      return determined == null
              && parameter instanceof OuterAggregate aggregate
              && groups.isOf(aggregate.owner())
          ? ofGroup(aggregate)
          : parameter;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      if (movedFrom == null) {
        CorrelationId rows = analysis.movedOperands.get(call);
        return rows != null && outerIds.contains(rows)
            ? call.accept(new Inside(rows))
            : super.visitCall(call);
      }
      RexNode written = asWritten(call, movedFrom);
      int key = RexUtil.containsInputRef(written) ? groups.find(written) : -1;
      if (key < 0) {
        return super.visitCall(call);
      }
      return determined == null ? ofGroup(movedFrom, key) : call;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery nested) {
      RexSubQuery rewritten = (RexSubQuery) super.visitSubQuery(nested);
      return rewritten.clone(inner(rewritten.rel));
    }
  }

  /** An expression of a subquery as one over the {@code rows} around it. */
  private RexNode asWritten(RexNode moved, CorrelationId rows) {
    return moved.accept(
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable variable
                    && variable.id.equals(rows)
                ? analysis.rex.makeInputRef(access.getType(), access.getField().getIndex())
                : access;
          }
        });
  }

  /** What an aggregate or GROUPING is over the group's columns, as a subquery sees them. */
  private RexNode ofGroup(OuterAggregate aggregate) {
    return groups
        .output(aggregate.call())
        .accept(
            new RexShuttle() {
              @Override
              public RexNode visitInputRef(RexInputRef reference) {
                return ofGroup(aggregate.rows(), reference.getIndex());
              }
            });
  }

  /** A column of the group as a subquery sees it. */
  private RexNode ofGroup(CorrelationId rows, int column) {
    CorrelationId id = renamed.computeIfAbsent(rows, _ -> analysis.cluster.createCorrel());
    return analysis.rex.makeFieldAccess(analysis.rex.makeCorrel(groups.rowType(), id), column);
  }

  private RexNode outer(RexFieldAccess access, RexCorrelVariable variable) {
    RexNode column = analysis.rex.makeInputRef(access.getType(), access.getField().getIndex());
    int key = groups.find(column);
    if (key >= 0) {
      if (determined != null) {
        return access;
      }
      return ofGroup(variable.id, key);
    }
    if (determined != null && determined.determines(groups, column)) {
      groups.addDetermined(column);
      return access;
    }
    Analysis.OuterReference reference = analysis.outerReferences.get(access);
    throw OrreryException.of(
            SqlState.GROUPING_ERROR,
            "subquery uses ungrouped column \"%s\" from outer query",
            reference == null ? access.getField().getName() : reference.display())
        .at(reference == null ? OrreryException.NO_POSITION : reference.position());
  }

  /** Which columns of FROM the primary keys among the grouping keys determine. */
  static final class PrimaryKeys {

    private final Analysis analysis;
    private final List<Namespace.Item> items;

    PrimaryKeys(Analysis analysis, List<Namespace.Item> items) {
      this.analysis = analysis;
      this.items = items;
    }

    boolean determines(GroupBinder groups, RexNode column) {

      for (Namespace.Item item : items) {
        if (item.relation() != null && isOf(item, column) && isKeyGrouped(groups, item)) {
          return true;
        }
      }
      return false;
    }

    /** Whether a column is one of a table's, or gives one of its system columns. */
    private static boolean isOf(Namespace.Item item, RexNode column) {
      return item.allColumns().stream().anyMatch(each -> each.rex().equals(column))
          || (column instanceof RexInputRef input
              && Stream.of(
                      item.presence(), item.rowName(), item.chunkId(), item.chunk(), item.writer())
                  .anyMatch(
                      each ->
                          each != null && RelOptUtil.InputFinder.bits(each).get(input.getIndex())));
    }

    private boolean isKeyGrouped(GroupBinder groups, Namespace.Item item) {
      if (item.relation() == null) {
        return false;
      }
      int oid = item.relation().oid();
      for (var index :
          item.relation() instanceof SystemRelation
              ? SystemIndexes.listed(analysis.catalog, oid)
              : analysis.catalog.indexes(oid)) {
        if (index.isPrimary()
            && index.keys().stream()
                .allMatch(
                    key ->
                        item.columns().stream()
                            .anyMatch(
                                column ->
                                    column.number() == key.column()
                                        && groups.isInAllSets(column.rex())))) {
          return true;
        }
      }
      return false;
    }
  }
}
