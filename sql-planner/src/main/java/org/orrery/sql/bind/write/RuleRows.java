package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TableExpressionBinder;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TargetItem;

/**
 * The rows that a statement would write, which rules know as OLD and NEW.
 *
 * @param oldAt the place of the former row's first column; -1 for INSERT
 * @param newAt the place of the new row's first column; -1 for DELETE
 * @param others the items of the statement's FROM or USING; their values come before the new row
 */
public record RuleRows(Relation relation, RelNode rel, int oldAt, int newAt, List<Item> others) {

  /** What an action calls the values that it passes on for the items in {@link #others}. */
  private static final String PASSED = "*FROM*";

  public static final String OLD = "old";
  public static final String NEW = "new";

  /** Stands between the rows of a statement and its write. */
  public interface Filter {

    /** The rows that are to be written. They have the same columns. */
    RelNode apply(WriteTarget target, RuleRows rows);

    /** Whether the rows are only taken for a rule; a row then counts as often as it is joined. */
    boolean isForAction();
  }

  public RuleRows(Relation relation, RelNode rel, int oldAt, int newAt) {
    this(relation, rel, oldAt, newAt, List.of());
  }

  private RuleRows over(RelNode newRel) {
    return new RuleRows(relation, newRel, oldAt, newAt, others);
  }

  /** What an action adds to its RETURNING, so that the statement's can name {@link #others}. */
  List<TargetItem> passedOn() {
    int width = others.isEmpty() ? 0 : newAt < 0 ? rel.getRowType().getFieldCount() : newAt;
    int nowhere = OrreryException.NO_POSITION;
    return IntStream.range(0, width)
        .mapToObj(
            i -> new Expression.ColumnRef(List.of(PASSED, Integer.toString(i)), false, nowhere))
        .map(column -> new TargetItem(column, null, nowhere))
        .toList();
  }

  /** No rows, to check a rule with. */
  public static RuleRows none(Analysis analysis, Relation relation, TriggerEntry.Event event) {
    boolean isStored = event != TriggerEntry.Event.INSERT && relation instanceof TableEntry;
    RelNode scan = new RelationBinder(analysis).scan(relation, isStored);
    return new RuleRows(
        relation,
        Relations.noRows(analysis, scan.getRowType()),
        event == TriggerEntry.Event.INSERT ? -1 : 0,
        event == TriggerEntry.Event.DELETE ? -1 : 0);
  }

  /**
   * These rows without the volatile values of NEW that a rule does not read. Computing a serial
   * column's default for each action would skip numbers.
   *
   * @param read names of columns; any other name may read the whole row
   */
  RuleRows narrowed(Analysis analysis, Set<String> read) {
    List<ColumnEntry> columns = relation.columns();
    long known =
        columns.stream().filter(each -> read.contains(each.name()) && !each.isGenerated()).count();
    if (newAt < 0
        || known < read.size()
        || read.contains(NEW)
        || !(rel instanceof Project project)) {
      return this;
    }
    var values = new ArrayList<>(project.getProjects());
    for (int i = 0; i < columns.size(); i++) {
      if (!read.contains(columns.get(i).name())
          && !RexUtil.isDeterministic(values.get(newAt + i))) {
        values.set(newAt + i, analysis.constant(columns.get(i).type(), null));
      }
    }
    return over(
        Relations.project(
            project.getInput(),
            values,
            rel.getRowType().getFieldNames(),
            project.getVariablesSet()));
  }

  /**
   * These rows, with the values of NEW that a rule reads held to their columns' domains. A value
   * that an UPDATE leaves alone is not checked.
   */
  RuleRows withDomains(Analysis analysis, Set<String> read) {
    var values = new ArrayList<RexNode>(analysis.rex.identityProjects(rel.getRowType()));
    boolean hasDomains = false;
    for (int i = 0; newAt >= 0 && i < relation.columns().size(); i++) {
      ColumnEntry column = relation.columns().get(i);
      SqlType declared = analysis.catalog.type(column.declaredOid());
      boolean isRead = read.contains(column.name()) || read.contains(NEW);
      if (declared != null && declared.isDefined() && isRead && isAssigned(i)) {
        var value =
            new Bound.Value(
                values.get(newAt + i), column.type(), column.typmod(), OrreryException.NO_POSITION);
        values.set(newAt + i, DomainRules.constrained(analysis, value, declared).rex());
        hasDomains = true;
      }
    }
    return hasDomains
        ? over(Relations.project(rel, values, rel.getRowType().getFieldNames()))
        : this;
  }

  private boolean isAssigned(int column) {
    boolean isFormer =
        oldAt >= 0
            && rel instanceof Project project
            && project.getProjects().get(newAt + column) instanceof RexInputRef value
            && value.getIndex() == oldAt + column;
    return !isFormer && !relation.columns().get(column).isGenerated();
  }

  /** These rows, with the generated columns of NEW computed. */
  RuleRows withGenerated(Analysis analysis) {
    if (newAt < 0
        || !(relation instanceof TableEntry table)
        || table.columns().stream().noneMatch(ColumnEntry::isGenerated)) {
      return this;
    }
    var values = new ArrayList<RexNode>(analysis.rex.identityProjects(rel.getRowType()));
    for (TableExpressionBinder.Computed each : TableExpressionBinder.computed(analysis, table)) {
      if (each.column() < table.columns().size()) {
        values.set(newAt + each.column(), RexUtil.shift(each.value(), newAt));
      }
    }
    return over(Relations.project(rel, values, rel.getRowType().getFieldNames()));
  }

  /** OLD and NEW as items of FROM; in actions their columns are found only by qualified names. */
  public Source source(Analysis analysis, boolean areColumnsVisible) {
    var items = new ArrayList<Item>();
    for (String name : List.of(OLD, NEW)) {
      int at = name.equals(OLD) ? oldAt : newAt;
      var columns = new ArrayList<Namespace.Column>();
      for (ColumnEntry column : at < 0 ? List.<ColumnEntry>of() : relation.columns()) {
        columns.add(
            new Namespace.Column(
                    column.name(),
                    analysis.rex.makeInputRef(rel, at + columns.size()),
                    column.type(),
                    column.typmod(),
                    0,
                    0)
                .withCollation(analysis.collations.declared(column.collationOid())));
      }
      if (at >= 0) {
        var item = new Item(name, null, relation, columns, true, areColumnsVisible);
        items.add(name.equals(OLD) ? withSystemColumns(analysis, item) : item);
      }
    }
    if (!others.isEmpty()) {
      List<Namespace.Column> passed =
          IntStream.range(0, passedOn().size())
              .mapToObj(i -> analysis.rex.makeInputRef(rel, i))
              .map(
                  value ->
                      new Namespace.Column(
                          Integer.toString(value.getIndex()),
                          value,
                          PgRelType.typeOf(value.getType()),
                          -1,
                          0,
                          0))
              .toList();
      items.add(new Item(PASSED, null, null, passed, true, false));
    }
    return new Source(rel, items);
  }

  /** OLD with the system columns of the stored rows, whose names follow their values. */
  private Item withSystemColumns(Analysis analysis, Item old) {
    if (rel.getRowType().getFieldNames().indexOf(Rels.CHUNK_COLUMN) != old.columns().size()) {
      return old;
    }
    Item stored = new RelationBinder(analysis).item(relation, rel, OLD, null, null);
    return old.withNames(stored.chunk(), stored.rowName()).withWriter(stored.writer());
  }

  /** The rows for which a rule's condition holds, or else those for which it does not. */
  public RuleRows where(Analysis analysis, Expression condition, boolean holds) {
    Scope scope = Scope.inside(analysis, null);
    scope.setItems(source(analysis, true).items(), rel.getRowType());
    if (oldAt < 0 || newAt < 0) {
      scope.hide(() -> new RuleRows(relation, rel, 0, 0).source(analysis, false).items());
    }
    RexNode test = ExpressionBinder.plain(scope, Clause.WHERE).condition(condition, "WHERE");
    RexNode kept = holds ? test : analysis.rex.makeCall(SqlStdOperatorTable.IS_NOT_TRUE, test);
    return over(Relations.filter(rel, kept, scope.takeCorrelations()));
  }
}
