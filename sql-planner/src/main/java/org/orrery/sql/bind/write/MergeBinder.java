package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.FromBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TreeBinder;
import org.orrery.sql.bind.query.WithBinder;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.MergeStatement.MergeAction;
import org.orrery.sql.parser.ast.MergeStatement.MergeWhen;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.privilege.Privilege;

/**
 * Binds MERGE: the table joined to the source, then for each row the number of the WHEN clause that
 * applies, then the row that the clause makes.
 */
public final class MergeBinder {

  private static final int INSERT = 0;
  private static final int UPDATE = 1;
  private static final int DELETE = 2;

  private final Analysis analysis;
  private final OperatorResolver operators;

  public MergeBinder(Analysis analysis) {
    this.analysis = analysis;
    this.operators = new OperatorResolver(analysis);
  }

  /**
   * The table beside the source.
   *
   * @param matched names for clauses of rows that match: the table's and the source's
   * @param unmatched names for the other clauses: the source's alone
   */
  private record Joined(RelNode rel, Scope matched, Scope unmatched) {}

  public BoundQuery bind(MergeStatement merge) {
    WriteTarget target = TargetLookup.find(analysis, merge.table().name(), null, "merge into");

    Scope outer = Scope.inside(analysis, null);
    if (merge.with() != null) {
      if (merge.with().recursive()) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR, "WITH RECURSIVE is not supported for MERGE statement");
      }
      new WithBinder(analysis, outer).bind(merge.with());
    }
    checkReachable(merge.whens());
    Joined joined = join(merge, target, outer);
    RelNode chosen = choose(merge.whens(), target, joined);
    List<RexNode> tests = tests(chosen, merge.whens(), target);
    var shared = new ArrayList<RexNode>();
    List<List<RexNode>> rows = rows(merge.whens(), target, joined, tests, shared);
    Set<CorrelationId> correlations = new HashSet<>(joined.matched().takeCorrelations());
    correlations.addAll(joined.unmatched().takeCorrelations());
    if (!shared.isEmpty()) {
      chosen = UpdateBinder.withColumns(analysis, chosen, shared, correlations);
    }
    var expressions = new ArrayList<RexNode>();
    var names = new ArrayList<String>();
    int width = target.columns().size();
    int named = width + (TreeBinder.isTree(chosen, width) ? 3 : 2);
    boolean onlyInserts = merge.whens().stream().noneMatch(when -> when.matched() && writes(when));
    for (int i = 0; i < named; i++) {
      RexNode old =
          onlyInserts && i < width
              ? analysis.constant(target.columns().get(i).type(), null)
              : analysis.rex.makeInputRef(chosen, i);
      int column = i;
      expressions.add(
          i < width
              ? byClause(
                  merge.whens(),
                  tests,
                  Each.mapped(rows, row -> row.isEmpty() ? old : row.get(column)),
                  old)
              : old);
      names.add(chosen.getRowType().getFieldNames().get(i));
    }
    expressions.add(action(tests, merge.whens()));
    names.add("action");
    RelNode input = Relations.project(chosen, expressions, names, correlations);
    return target.modify(input, Modify.Kind.MERGE, List.of(), joined.matched());
  }

  private static void checkReachable(List<MergeWhen> whens) {
    for (int i = 0; i < whens.size(); i++) {
      for (int j = 0; j < i; j++) {
        if (whens.get(j).condition() == null && whens.get(j).matched() == whens.get(i).matched()) {
          throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "unreachable WHEN clause specified after unconditional WHEN clause");
        }
      }
    }
  }

  private Joined join(MergeStatement merge, WriteTarget target, Scope outer) {
    var relations = new RelationBinder(analysis);
    Scope matched = Scope.inside(analysis, outer);
    RelNode scan = target.policies().writable(target.read(merge.table().only()));
    TableRef.Alias alias = merge.table().alias();
    String name = alias == null ? target.relation().name() : alias.name();
    Item table = relations.item(target.relation(), scan, name, target.schema(name, alias), alias);
    matched.hide(() -> List.of(table));
    Source source = new FromBinder(matched).bind(merge.source(), matched);
    matched.hide(List::of);
    if (source.items().stream()
        .anyMatch(item -> item.isNameVisible() && name.equals(item.name()))) {
      throw OrreryException.of(
              SqlState.DUPLICATE_ALIAS, "name \"%s\" specified more than once", name)
          .withDetail("The name is used both as MERGE target table and data source.");
    }
    int width = scan.getRowType().getFieldCount();
    var ofSource = source.items().stream().map(item -> item.shifted(width)).toList();
    var all = new ArrayList<Item>(List.of(table));
    all.addAll(ofSource);
    RelDataType rowType = FromBinder.joined(analysis, scan, source.rel());
    matched.setItems(all, rowType);
    target.beginNaming();
    RexNode condition =
        ExpressionBinder.plain(matched, Clause.JOIN_ON).condition(merge.condition(), "JOIN/ON");
    boolean hasUnmatched = merge.whens().stream().anyMatch(when -> !when.matched());
    RelNode rel =
        LogicalJoin.create(
            scan,
            source.rel(),
            List.of(),
            condition,
            matched.takeCorrelations(),
            hasUnmatched ? JoinRelType.RIGHT : JoinRelType.INNER);
    Scope unmatched = Scope.inside(analysis, outer);
    unmatched.setItems(ofSource, rowType);
    unmatched.hide(() -> List.of(table));
    if (analysis.storedNames != null) {
      analysis.storedNames.sources.noteNarrowed(unmatched, matched);
    }
    return new Joined(rel, matched, unmatched);
  }

  /** The joined rows that some clause writes, with the number of the clause behind them. */
  private RelNode choose(List<MergeWhen> whens, WriteTarget target, Joined joined) {
    var branches = new ArrayList<RexNode>();
    for (int i = 0; i < whens.size(); i++) {
      MergeWhen when = whens.get(i);
      RexNode applies = isOfSide(joined.rel(), when, target);
      Expression condition = when.condition();
      if (condition != null) {
        Scope scope = when.matched() ? joined.matched() : joined.unmatched();
        refuseSystemColumns(condition);
        RexNode also =
            ExpressionBinder.plain(scope, Clause.MERGE_WHEN).condition(condition, "WHEN");
        applies = analysis.logic(SqlStdOperatorTable.AND, List.of(applies, also));
      }
      branches.add(applies);
      branches.add(writes(when) ? analysis.int4(i) : analysis.constant(BuiltinTypes.INT4, null));
    }
    branches.add(analysis.constant(BuiltinTypes.INT4, null));
    var expressions = new ArrayList<RexNode>();
    var names = new ArrayList<>(joined.rel().getRowType().getFieldNames());
    for (int i = 0; i < names.size(); i++) {
      expressions.add(analysis.rex.makeInputRef(joined.rel(), i));
    }
    expressions.add(choice(BuiltinTypes.INT4, branches));
    names.add("merge clause");
    Set<CorrelationId> correlations = new HashSet<>(joined.matched().takeCorrelations());
    correlations.addAll(joined.unmatched().takeCorrelations());
    RelNode numbered = Relations.project(joined.rel(), expressions, names, correlations);
    RexNode isWritten =
        analysis.rex.makeCall(
            SqlStdOperatorTable.IS_NOT_NULL, analysis.rex.makeInputRef(numbered, names.size() - 1));
    return writesAll(whens) ? numbered : Relations.filter(numbered, isWritten, Set.of());
  }

  /** Whether each joined row has a clause that writes it. Only matched rows are always joined. */
  private static boolean writesAll(List<MergeWhen> whens) {
    return whens.stream().allMatch(MergeBinder::writes)
        && endsWithoutCondition(whens, true)
        && (whens.stream().allMatch(MergeWhen::matched) || endsWithoutCondition(whens, false));
  }

  private static boolean endsWithoutCondition(List<MergeWhen> whens, boolean matched) {
    return whens.stream().anyMatch(when -> when.matched() == matched && when.condition() == null);
  }

  private static boolean writes(MergeWhen when) {
    return !(when.action() instanceof MergeAction.DoNothing);
  }

  /** Whether a joined row is matched or not, as a clause wants it. */
  private RexNode isOfSide(RelNode input, MergeWhen when, WriteTarget target) {
    return analysis.rex.makeCall(
        when.matched() ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL,
        analysis.rex.makeInputRef(input, target.columns().size()));
  }

  /**
   * For each clause, whether it is the one of a chosen row. Every column asks, so the number is
   * left aside where one clause alone writes the rows of its side.
   */
  private List<RexNode> tests(RelNode chosen, List<MergeWhen> whens, WriteTarget target) {
    var tests = new ArrayList<RexNode>();
    for (MergeWhen when : whens) {
      long writers =
          whens.stream().filter(each -> each.matched() == when.matched() && writes(each)).count();
      tests.add(writers == 1 ? isOfSide(chosen, when, target) : isClause(chosen, tests.size()));
    }
    return tests;
  }

  private static void refuseSystemColumns(Expression condition) {
    ColumnReferences.visit(
        condition,
        column -> {
          String name = column.names().getLast();
          if (Scope.SYSTEM_COLUMNS.contains(name) && !name.equals("tableoid")) {
            throw OrreryException.of(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "cannot use system column \"%s\" in MERGE WHEN condition",
                    name)
                .at(column.position());
          }
        });
  }

  private RexNode choice(SqlType type, List<RexNode> branches) {
    return analysis.rex.makeCall(analysis.relType(type), SqlStdOperatorTable.CASE, branches);
  }

  /**
   * The new row of each clause; none for one that makes no row.
   *
   * @param shared gets the columns that they read behind the number of the clause
   */
  private List<List<RexNode>> rows(
      List<MergeWhen> whens,
      WriteTarget target,
      Joined joined,
      List<RexNode> tests,
      List<RexNode> shared) {
    var rows = new ArrayList<List<RexNode>>();
    for (MergeWhen when : whens) {
      switch (when.action()) {
        case MergeAction.Update _ -> target.merges(Modify.Kind.UPDATE);
        case MergeAction.Insert _ -> target.merges(Modify.Kind.INSERT);
        case MergeAction.Delete _ -> target.merges(Modify.Kind.DELETE);
        case MergeAction.DoNothing _ -> target.reads();
      }
      rows.add(
          switch (when.action()) {
            case MergeAction.Update update ->
                updated(update, target, joined, tests.get(rows.size()), shared);
            case MergeAction.Insert insert ->
                new InsertBinder(analysis).bind(insert, target, joined.unmatched());
            case MergeAction.Delete _ -> {
              analysis.accesses.needs(target.relation(), Privilege.DELETE);
              yield List.of();
            }
            case MergeAction.DoNothing _ -> List.of();
          });
    }
    return rows;
  }

  private List<RexNode> updated(
      MergeAction.Update update,
      WriteTarget target,
      Joined joined,
      RexNode applies,
      List<RexNode> shared) {
    RelDataType rowType = joined.rel().getRowType();
    var assignments =
        new Assignments(
            analysis, target, joined.matched(), rowType.getFieldCount() + 1 + shared.size());
    List<RexNode> row = assignments.bind(update.assignments(), rowType);
    for (RexNode each : assignments.shared()) {
      RexNode none = analysis.constant(BuiltinTypes.RECORD, null);
      shared.add(choice(BuiltinTypes.RECORD, List.of(applies, each, none)));
    }
    return row;
  }

  /**
   * What the clause of a chosen row says. The last clause that writes needs no test.
   *
   * @param values one for each clause
   * @param otherwise for a statement that writes nothing
   */
  private RexNode byClause(
      List<MergeWhen> whens, List<RexNode> tests, List<RexNode> values, RexNode otherwise) {
    var branches = new ArrayList<RexNode>();
    for (int i = 0; i < whens.size(); i++) {
      if (writes(whens.get(i))) {
        branches.add(tests.get(i));
        branches.add(values.get(i));
      }
    }
    if (branches.isEmpty()) {
      return otherwise;
    }
    branches.remove(branches.size() - 2);
    return branches.size() == 1
        ? branches.getFirst()
        : choice(PgRelType.typeOf(otherwise.getType()), branches);
  }

  private RexNode isClause(RelNode input, int number) {
    int clause = input.getRowType().getFieldCount() - 1;
    var actual =
        new Bound.Value(analysis.rex.makeInputRef(input, clause), BuiltinTypes.INT4, -1, -1);
    var wanted = new Bound.Value(analysis.int4(number), BuiltinTypes.INT4, -1, -1);
    return operators.call(OperatorName.of("="), actual, wanted, -1).rex();
  }

  private RexNode action(List<RexNode> tests, List<MergeWhen> whens) {
    RexNode none = analysis.constant(BuiltinTypes.INT4, null);
    List<RexNode> actions =
        Each.mapped(
            whens,
            when ->
                switch (when.action()) {
                  case MergeAction.Insert _ -> analysis.int4(INSERT);
                  case MergeAction.Update _ -> analysis.int4(UPDATE);
                  case MergeAction.Delete _ -> analysis.int4(DELETE);
                  case MergeAction.DoNothing _ -> none;
                });
    return byClause(whens, tests, actions, none);
  }
}
