package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry.Command;
import org.orrery.sql.catalog.RowSecurityEntry.Policy;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.policy.RowPolicies;

/** Makes the policies of a table conditions on the rows that a statement reads and writes. */
public final class RowSecurity {

  private final Analysis analysis;
  private final TableEntry table;
  private final RowPolicies policies;

  private RowSecurity(Analysis analysis, TableEntry table, RowPolicies policies) {
    this.analysis = analysis;
    this.table = table;
    this.policies = policies;
  }

  /** What holds for a relation; null for one whose rows are all open to the statement's role. */
  public static @Nullable RowSecurity of(Analysis analysis, Relation relation) {
    TableEntry table =
        switch (relation) {
          case TableEntry self -> self;
          case ChunkRelation chunk -> chunk.table();
          default -> null;
        };
    RowPolicies policies =
        table == null ? null : RowPolicies.of(analysis.catalog, table, analysis.reader());
    return table == null || policies == null ? null : new RowSecurity(analysis, table, policies);
  }

  /** The rows of a relation on which the statement may run all these commands. */
  static RelNode filtered(Analysis analysis, Relation relation, RelNode rows, Command... commands) {
    RowSecurity security = of(analysis, relation);
    return security == null ? rows : security.filtered(rows, commands);
  }

  /**
   * The table's rows on which all these commands are allowed, before any other condition sees them.
   */
  public RelNode filtered(RelNode rows, Command... commands) {
    if (commands.length == 0) {
      return new BarrierRel(rows);
    }
    Set<CorrelationId> correlations = new HashSet<>();
    var conditions = new ArrayList<RexNode>();
    for (List<String> queries : demands(List.of(commands), false).keySet()) {
      conditions.add(any(queries, rows, UnaryOperator.identity(), correlations));
    }
    RexNode all =
        conditions.size() == 1
            ? conditions.getFirst()
            : analysis.logic(SqlStdOperatorTable.AND, conditions);
    return new BarrierRel(Relations.filter(rows, all, correlations));
  }

  /**
   * What commands demand of a row: for each, one of its permissive policies and all others. A
   * demand that several make, as a policy for ALL does, is there once.
   *
   * @param isWritten whether the first command writes the row
   * @return by the queries of which one must hold, how a message names the policy
   */
  private Map<List<String>, String> demands(List<Command> commands, boolean isWritten) {
    var demands = new LinkedHashMap<List<String>, String>();
    for (int i = 0; i < commands.size(); i++) {
      Function<Policy, @Nullable String> query =
          isWritten && i == 0 ? RowSecurity::written : Policy::usingQuery;
      // A policy that lacks the condition neither opens a row nor closes one.
      demands.putIfAbsent(
          policies.of(commands.get(i), true).stream().map(query).filter(Objects::nonNull).toList(),
          "");
      for (Policy policy : policies.of(commands.get(i), false)) {
        String restriction = query.apply(policy);
        if (restriction != null) {
          demands.putIfAbsent(List.of(restriction), "\"" + policy.name() + "\" ");
        }
      }
    }
    return demands;
  }

  private RexNode any(
      List<String> queries,
      RelNode rows,
      UnaryOperator<Item> placed,
      Set<CorrelationId> correlations) {
    List<RexNode> conditions =
        queries.stream().map(query -> condition(query, rows, placed, correlations)).toList();
    return switch (conditions.size()) {
      case 0 -> analysis.bool(false);
      case 1 -> conditions.getFirst();
      default -> analysis.logic(SqlStdOperatorTable.OR, conditions);
    };
  }

  /**
   * What written rows must meet.
   *
   * @param written INSERT or UPDATE
   * @param isRead whether the statement reads the table too, so that it must see what it writes
   */
  public List<TableTarget.Check> checks(Command written, boolean isRead) {
    Rows sort = written == Command.INSERT ? Rows.INSERTED : Rows.UPDATED;
    return checks(isRead ? List.of(written, Command.SELECT) : List.of(written), sort);
  }

  /** What rows must meet that a statement has found and is about to change or delete. */
  public List<TableTarget.Check> checksOfPresent(Rows sort, Command... commands) {
    return checks(List.of(commands), sort);
  }

  private static @Nullable String written(Policy policy) {
    return policy.checkQuery() == null ? policy.usingQuery() : policy.checkQuery();
  }

  private List<TableTarget.Check> checks(List<Command> commands, Rows sort) {
    boolean isOfPresent = sort == Rows.TO_UPDATE || sort == Rows.TO_DELETE;
    CheckedRows checked = CheckedRows.of(analysis, table);
    RelNode rows = checked.rows();
    var checks = new ArrayList<TableTarget.Check>();
    for (var demand : demands(commands, !isOfPresent).entrySet()) {
      Set<CorrelationId> correlations = new HashSet<>();
      RexNode condition = any(demand.getKey(), rows, checked::placed, correlations);
      checks.add(
          TableTarget.Check.ofPolicy(
              shown(demand.getValue(), isOfPresent), lowered(rows, condition, correlations), sort));
    }
    return checks;
  }

  private String shown(String policy, boolean isOfPresent) {
    return policy
        + (isOfPresent ? "(USING expression) " : "")
        + "for table \""
        + table.name()
        + "\"";
  }

  private Expr lowered(RelNode rows, RexNode condition, Set<CorrelationId> correlations) {
    RexNode isTrue = analysis.rex.makeCall(SqlStdOperatorTable.IS_TRUE, condition);
    return RowExpressions.lower(rows, isTrue, correlations, i -> i, analysis.catalog);
  }

  /** The condition of a policy over rows that begin with the table's columns. */
  private RexNode condition(
      String query, RelNode rows, UnaryOperator<Item> placed, Set<CorrelationId> correlations) {
    return analysis.policies.inPolicy(
        table,
        () ->
            CatalogExpressions.ofCatalog(analysis, () -> bind(query, rows, placed, correlations)));
  }

  private RexNode bind(
      String query, RelNode rows, UnaryOperator<Item> placed, Set<CorrelationId> correlations) {
    var body = (QueryBody.Select) ViewText.parse(query).body();
    var from = (TableRef.Relation) body.from().getFirst();
    var relations = new RelationBinder(analysis);
    Item item =
        relations.named(
            from, table, name -> placed.apply(relations.item(table, rows, name, null, null)));
    Scope scope = Scope.inside(analysis, null);
    // One need not be allowed to read the columns that a policy looks at.
    scope.setItems(List.of(item.withoutOrigin()), rows.getRowType());
    RexNode condition =
        ExpressionBinder.plain(scope, Clause.WHERE)
            .condition(Objects.requireNonNull(body.where()), "POLICY");
    correlations.addAll(scope.takeCorrelations());
    return condition;
  }
}
