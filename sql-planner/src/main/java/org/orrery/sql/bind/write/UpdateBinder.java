package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.FromBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.WithBinder;
import org.orrery.sql.bind.query.XminColumn;
import org.orrery.sql.catalog.RowSecurityEntry.Command;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.plan.CursorScan;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.session.Variables;

/**
 * Binds UPDATE and DELETE. Both read the table with row ids, then what FROM or USING adds, so the
 * input of the write is the row, its name, and the other tables' columns for RETURNING.
 */
final class UpdateBinder {

  private final Analysis analysis;
  private final RelationBinder relations;
  private final RuleRows.@Nullable Filter rules;

  UpdateBinder(Analysis analysis, RuleRows.@Nullable Filter rules) {
    this.rules = rules;
    this.analysis = analysis;
    this.relations = new RelationBinder(analysis);
  }

  /** The rows to write and the names over them. */
  private record Rows(WriteTarget target, RelNode scan, RelNode rel, Scope scope) {
    /** The items of FROM or USING. */
    List<Namespace.Item> others() {
      return scope.items().subList(1, scope.items().size());
    }
  }

  private Rows rows(
      TableRef.Relation table,
      @Nullable Scope around,
      @Nullable WithClause with,
      List<TableRef> others,
      @Nullable Expression where,
      Privilege privilege) {
    WriteTarget target =
        TargetLookup.find(
            analysis,
            table.name(),
            privilege,
            privilege == Privilege.DELETE ? "delete from" : "update");
    Scope outer = Scope.inside(analysis, around);
    if (with != null) {
      new WithBinder(analysis, outer).bind(with);
    }
    Scope scope = Scope.inside(analysis, outer);
    TableRef.Alias alias = table.alias();
    String name = alias == null ? target.name() : alias.name();
    RelNode all = scan(target, table);
    RelNode scan =
        target
            .policies()
            .writable(
                where instanceof Expression.CurrentOf current
                    ? currentOf(current, target, all)
                    : all,
                commands(privilege));
    ViewTarget view = target.view();
    var first =
        new Source(
            view == null ? scan : view.filtered(scan), List.of(target.item(scan, name, alias)));
    target.beginNaming();
    Source joined = new FromBinder(scope).after(first, others);
    scope.setItems(joined.items(), joined.rel().getRowType());
    return new Rows(target, scan, joined.rel(), scope);
  }

  /**
   * Whose policies the rows must pass. A rule's action reads them, even if the statement doesn't.
   */
  private Command[] commands(Privilege privilege) {
    Command own = privilege == Privilege.DELETE ? Command.DELETE : Command.UPDATE;
    return rules != null && rules.isForAction()
        ? new Command[] {own, Command.SELECT}
        : new Command[] {own};
  }

  /**
   * The row of a table that a cursor stands at; a routine's variable may hold the cursor's name.
   */
  private RelNode currentOf(Expression.CurrentOf current, WriteTarget target, RelNode rows) {
    if (target.view() != null || target.isWrittenByTriggers()) {
      throw OrreryException.notSupported("WHERE CURRENT OF on a view is not implemented");
    }
    Variables variables = analysis.variables();
    Variables.Variable variable =
        variables == null ? null : variables.find(List.of(current.cursor()));
    if (variable instanceof Variables.Variable.Value value
        && value.type() == BuiltinTypes.REFCURSOR) {
      Bound.Value _ = analysis.parameters.variable(value, current.position());
      return CursorScan.in(rows, current.cursor(), value.parameter());
    }
    return CursorScan.in(rows, current.cursor(), -1);
  }

  /** The rows that may be written, with their names; a view's with what triggers are told. */
  private RelNode scan(WriteTarget target, TableRef.Relation table) {
    if (!(target.relation() instanceof ViewEntry view)) {
      // ONLY before a view says nothing; its query says which rows it has.
      return target.read(target.view() == null ? table.only() : target.view().isOnly());
    }
    Supplier<RelNode> rows = () -> twice(relations.view(view, null, view.name(), null, null));
    ViewTarget above = target.view();
    return above == null ? rows.get() : analysis.accesses.inside(above.lowest(), rows);
  }

  /** A view's rows, then the same again. */
  private RelNode twice(Source view) {
    var expressions = new ArrayList<RexNode>();
    var names = new ArrayList<String>();
    for (int i = 0; i < 2; i++) {
      for (Namespace.Column column : view.items().getFirst().columns()) {
        expressions.add(column.rex());
        names.add(column.name() + (i == 0 ? "" : "$"));
      }
    }
    return Relations.project(view.rel(), expressions, names);
  }

  private RelNode filtered(RelNode rel, @Nullable Expression where, Scope scope) {
    if (where == null || where instanceof Expression.CurrentOf) {
      return rel;
    }
    RexNode condition = ExpressionBinder.plain(scope, Clause.WHERE).condition(where, "WHERE");
    return Relations.filter(rel, condition, scope.takeCorrelations());
  }

  /** A row that several others match is written once. */
  private RelNode once(RelNode rel, WriteTarget target, List<TableRef> others) {
    if (others.isEmpty()
        || (rules != null && rules.isForAction())
        || target.isWrittenByTriggers()) {
      return rel;
    }
    int chunk = target.columns().size();
    RelNode sorted =
        LogicalSort.create(
            rel,
            RelCollations.of(new RelFieldCollation(chunk), new RelFieldCollation(chunk + 1)),
            null,
            null);
    return new DistinctOnRel(sorted, List.of(chunk, chunk + 1));
  }

  /**
   * Binds a DELETE.
   *
   * @param outer what the common tables around it are known by; null for none
   */
  BoundQuery bind(DeleteStatement delete, @Nullable Scope outer) {
    Rows rows =
        rows(
            delete.table(), outer, delete.with(), delete.using(), delete.where(), Privilege.DELETE);
    RelNode rel = filtered(rows.rel(), delete.where(), rows.scope());
    if (rules != null) {
      rel =
          rules.apply(
              rows.target(), new RuleRows(rows.target().relation(), rel, 0, -1, rows.others()));
    }
    return write(
        rows, once(rel, rows.target(), delete.using()), Modify.Kind.DELETE, delete.returning());
  }

  /**
   * Binds an UPDATE.
   *
   * @param outer what the common tables around it are known by; null for none
   */
  BoundQuery bind(UpdateStatement update, @Nullable Scope outer) {
    Rows rows =
        rows(update.table(), outer, update.with(), update.from(), update.where(), Privilege.UPDATE);
    // As in PostgreSQL, a parameter that both use takes its type from WHERE, not from SET.
    RelNode rel = filtered(rows.rel(), update.where(), rows.scope());
    var assignments =
        new Assignments(
            analysis, rows.target(), rows.scope(), rows.rel().getRowType().getFieldCount());
    List<RexNode> row = assignments.bind(update.assignments(), rows.rel().getRowType());
    var correlations = rows.scope().takeCorrelations();
    rel = once(rel, rows.target(), update.from());
    int width = rel.getRowType().getFieldCount();
    List<String> names = rel.getRowType().getFieldNames();
    if (!assignments.shared().isEmpty()) {
      rel = withColumns(analysis, rel, assignments.shared(), correlations);
    }
    if (rules != null) {
      int newAt = rel.getRowType().getFieldCount();
      RelNode both =
          rules.apply(
              rows.target(),
              new RuleRows(
                  rows.target().relation(),
                  withColumns(analysis, rel, row, correlations),
                  0,
                  newAt,
                  rows.others()));
      row =
          IntStream.range(0, row.size())
              .<RexNode>mapToObj(i -> analysis.rex.makeInputRef(both, newAt + i))
              .toList();
      rel = both;
    }
    var expressions = new ArrayList<RexNode>();
    for (int i = 0; i < width; i++) {
      expressions.add(i < row.size() ? row.get(i) : analysis.rex.makeInputRef(rel, i));
    }
    RelNode input = Relations.project(rel, expressions, names, correlations);
    // The write puts the names of the new rows in the places of the former ones.
    var items = new ArrayList<>(rows.scope().items());
    items.set(0, asUpdated(rows, update.table().alias()));
    rows.scope().setItems(items, rows.rel().getRowType());
    return write(rows, input, Modify.Kind.UPDATE, update.returning());
  }

  /** The target's names over its new rows, whose writer is this transaction. */
  private Namespace.Item asUpdated(Rows rows, TableRef.@Nullable Alias alias) {
    WriteTarget target = rows.target();
    return target.item(
        rows.scan(),
        alias == null ? target.name() : alias.name(),
        alias,
        table -> table.writer() == null ? table : table.withWriter(XminColumn.current(analysis)));
  }

  /** Rows with further columns behind their own. */
  static RelNode withColumns(
      Analysis analysis, RelNode rel, List<RexNode> more, Set<CorrelationId> correlations) {
    var expressions = new ArrayList<RexNode>();
    var names = new ArrayList<>(rel.getRowType().getFieldNames());
    for (int i = 0; i < names.size(); i++) {
      expressions.add(analysis.rex.makeInputRef(rel, i));
    }
    for (RexNode each : more) {
      expressions.add(each);
      names.add("$row" + names.size());
    }
    return Relations.project(rel, expressions, names, correlations);
  }

  private BoundQuery write(Rows rows, RelNode input, Modify.Kind kind, List<TargetItem> returning) {
    return rows.target().modify(input, kind, returning, rows.scope());
  }
}
