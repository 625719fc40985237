package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.WorkTableRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.QueryBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TargetList;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.PlannedStatement;

/**
 * Binds INSERT, UPDATE and DELETE together with the actions of the rules that they fire.
 *
 * <p>As in PostgreSQL, an action is a statement of its own that is joined with the rows which the
 * firing statement would write. Those rows are computed anew for each action, and each statement
 * sees what the earlier ones have written. An INSERT runs before its actions; UPDATE and DELETE run
 * after theirs. Actions fire rules in turn.
 */
public final class RuleBinder {

  /**
   * A statement to run.
   *
   * @param firing why it runs; null for the user's statement
   */
  private record Query(PreparableStatement statement, @Nullable Firing firing) {}

  /**
   * A rule that a statement fires on a relation.
   *
   * @param rows stands for OLD and NEW in the action; null when the action does without them
   * @param isQuery whether the action is a SELECT
   */
  private record Firing(
      Query cause,
      Relation relation,
      RuleEntry rule,
      TableRef.@Nullable Relation rows,
      boolean isQuery) {}

  /** A bound statement, whose result is kept under a number. */
  private record Step(Query query, int number, RelNode rel) {}

  /**
   * What a statement has become.
   *
   * @param returned the rows of its RETURNING; null without
   */
  private record Outcome(List<Step> steps, @Nullable BoundQuery returned) {}

  private final Analysis analysis;
  private final @Nullable Scope outer;
  private final Set<Integer> earlierWrites;
  private final Set<List<Object>> open = new HashSet<>();

  private RuleBinder(Analysis analysis, @Nullable Scope outer) {
    this.analysis = analysis;
    this.outer = outer;
    this.earlierWrites = Set.copyOf(analysis.writes.keySet());
  }

  /**
   * Binds a write.
   *
   * @param outer the scope of the WITH that names the write; null for a whole statement
   */
  public static BoundQuery bind(
      Analysis analysis, PreparableStatement write, @Nullable Scope outer) {
    if (analysis.storedNames != null || analysis.catalog.all(RuleEntry.class).isEmpty()) {
      return plain(analysis, write, outer, null);
    }
    var binder = new RuleBinder(analysis, outer);
    var query = new Query(write, null);
    return binder.meetsRules(query)
        ? binder.finish(query, binder.rewrite(query))
        : plain(analysis, write, outer, null);
  }

  /** Refuses MERGE into a relation with rules. */
  public static void refuse(Analysis analysis, MergeStatement merge) {
    if (!analysis.catalog.all(RuleEntry.class).isEmpty()
        && new RelationBinder(analysis).find(merge.table().name()) instanceof TableEntry table
        && !analysis.catalog.all(RuleEntry.class, table.oid()).isEmpty()) {
      throw OrreryException.notSupported("cannot execute MERGE on relation \"%s\"", table.name())
          .withDetail("MERGE is not supported for relations with rules.");
    }
  }

  /** Binds a statement without looking at rules. */
  public static BoundQuery plain(
      Analysis analysis,
      PreparableStatement statement,
      @Nullable Scope outer,
      RuleRows.@Nullable Filter filter) {
    return switch (statement) {
      case InsertStatement insert -> new InsertBinder(analysis).bind(insert, outer, filter);
      case UpdateStatement update -> new UpdateBinder(analysis, filter).bind(update, outer);
      case DeleteStatement delete -> new UpdateBinder(analysis, filter).bind(delete, outer);
      case SelectStatement query -> new QueryBinder(analysis).bind(query, outer).finish();
      case MergeStatement _ -> throw Invariant.broken("MERGE in a rule");
    };
  }

  // ---- which rules fire

  private static Event event(Query query) {
    return Objects.requireNonNull(RuleActions.event(query.statement()));
  }

  private Relation target(Query query) {
    QualifiedName name = Objects.requireNonNull(RuleActions.target(query.statement())).name();
    return inContext(query.firing(), () -> new RelationBinder(analysis).find(name));
  }

  private List<RuleEntry> rules(Relation relation, Event event) {
    char mode = analysis.context.reader().isReplica() ? 'R' : 'O';
    return analysis.catalog.all(RuleEntry.class, relation.oid()).stream()
        .filter(rule -> rule.event() == event && (rule.enabled() == 'A' || rule.enabled() == mode))
        .toList();
  }

  /** The relation that a write to a view goes on to; null when it ends at the given relation. */
  private @Nullable Relation below(Relation relation, Event event) {
    if (!(relation instanceof ViewEntry view)
        || UpdatableViews.isWrittenByTriggers(analysis.catalog, view, event)) {
      return null;
    }
    SelectStatement query = ViewText.parse(view.sql());
    StoredRelation base =
        UpdatableViews.flaw(analysis.catalog, query) == null
                && ((QueryBody.Select) query.body()).from().getFirst()
                    instanceof TableRef.Relation from
            ? StoredRelation.of(from.name())
            : null;
    return base == null ? null : analysis.catalog.relation(base.oid());
  }

  private boolean meetsRules(Query query) {
    var seen = new HashSet<Integer>();
    for (Relation each = target(query);
        each != null && seen.add(each.oid());
        each = below(each, event(query))) {
      if (!analysis.catalog.all(RuleEntry.class, each.oid()).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  // ---- rewriting

  private Outcome rewrite(Query query) {
    return query.statement() instanceof SelectStatement
        ? itself(query, null)
        : at(query, target(query));
  }

  /** What a statement becomes from a relation on, which is its target or lies below that. */
  private Outcome at(Query query, Relation relation) {
    Event event = event(query);
    List<RuleEntry> rules = rules(relation, event);
    List<RuleEntry> instead = rules.stream().filter(RuleEntry::isInstead).toList();
    boolean isReplaced = instead.stream().anyMatch(RuleEntry::isReplacing);
    check(query, relation, rules, isReplaced);
    // The statement's own mistakes count, even if it does not run.
    Taken taken =
        rules.isEmpty() ? new Taken() : analysis.accesses.quietly(() -> rows(query, relation));
    Relation below = below(relation, event);
    if (!open.add(List.of(relation.oid(), event)) && (!rules.isEmpty() || below != null)) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "infinite recursion detected in rules for relation \"%s\"",
          relation.name());
    }
    var actions = new ArrayList<Outcome>();
    rules.forEach(rule -> fire(query, relation, rule, Objects.requireNonNull(taken.rows), actions));
    Outcome own =
        isReplaced
            ? new Outcome(List.of(), null)
            : below != null
                ? at(query, below)
                : itself(query, instead.isEmpty() ? null : new Remaining(relation, instead));
    open.remove(List.of(relation.oid(), event));
    var steps = new ArrayList<Step>();
    actions.forEach(action -> steps.addAll(action.steps()));
    steps.addAll(event == Event.INSERT ? 0 : steps.size(), own.steps());
    boolean isReturnedByRule =
        !instead.isEmpty() && !RuleActions.returning(query.statement()).isEmpty();
    return new Outcome(
        steps, isReturnedByRule ? returned(query, taken, relation, actions) : own.returned());
  }

  private void check(Query query, Relation relation, List<RuleEntry> rules, boolean isReplaced) {
    Event event = event(query);
    if (!isReplaced
        && rules.stream().anyMatch(RuleEntry::isInstead)
        && relation instanceof ViewEntry view
        && !UpdatableViews.isWrittenByTriggers(analysis.catalog, view, event)) {
      throw ViewTarget.refused(
          view,
          event == Event.INSERT ? "insert into" : event == Event.UPDATE ? "update" : "delete from",
          "Views with conditional DO INSTEAD rules are not automatically updatable.");
    }
    if (query.statement() instanceof InsertStatement insert
        && insert.onConflict() != null
        && (isReplaced || below(relation, event) == null)
        && (rules.stream().anyMatch(rule -> !rule.actions().isEmpty())
            || analysis.catalog.all(RuleEntry.class, relation.oid()).stream()
                .anyMatch(rule -> rule.event() == Event.UPDATE))) {
      throw OrreryException.notSupported(
          "INSERT with ON CONFLICT clause cannot be used with table that has INSERT or UPDATE"
              + " rules");
    }
    if (outer != null && query.firing() == null) {
      rules.forEach(RuleBinder::checkInWith);
    }
    if (!rules.isEmpty()) {
      refuseWritesInWith(query);
    }
  }

  /** An action may write in its WITH only if it is bound once, and runs alone. */
  private static void refuseWritesInWith(Query query) {
    WithClause with = RuleActions.with(query.statement());
    if (query.firing() != null && with != null && with.isWriting()) {
      throw OrreryException.notSupported(
          "data-modifying statements in WITH are supported only in a rule's action that runs"
              + " alone");
    }
  }

  private static void checkInWith(RuleEntry rule) {
    int actions = rule.actions().size();
    if (rule.isReplacing() && actions != 1) {
      throw notInWith(actions == 0 ? "DO INSTEAD NOTHING" : "multi-statement DO INSTEAD");
    }
    if (!rule.isReplacing() && actions > 0) {
      throw notInWith(rule.isInstead() ? "conditional DO INSTEAD" : "DO ALSO");
    }
  }

  private static OrreryException notInWith(String sort) {
    return OrreryException.notSupported(
        "%s rules are not supported for data-modifying statements in WITH", sort);
  }

  private void fire(
      Query cause, Relation relation, RuleEntry rule, RuleRows rows, List<Outcome> outcomes) {
    for (Statement action : rule.parsedActions(analysis.catalog)) {
      if (outer != null && RuleActions.event(action) == null) {
        throw notInWith(
            action instanceof SelectStatement ? "DO INSTEAD SELECT" : "DO INSTEAD NOTIFY");
      }
      boolean isJoined =
          !(action instanceof UtilityStatement.Notify)
              && (rule.condition() != null
                  || !RuleActions.isUnconditional(cause.statement())
                  || !RuleActions.rowsNamed(action).isEmpty());
      var firing =
          new Firing(
              cause,
              relation,
              rule,
              isJoined ? RuleActions.newRowsReference() : null,
              action instanceof SelectStatement);
      // Stored actions list the columns that they insert into.
      for (PreparableStatement each : RuleActions.joined(action, firing.rows(), List::of)) {
        var returning = new ArrayList<TargetItem>();
        if (!RuleActions.returning(cause.statement()).isEmpty()) {
          returning.addAll(RuleActions.returning(each));
        }
        if (!returning.isEmpty() && passesOn(rule)) {
          returning.addAll(rows.passedOn());
        }
        outcomes.add(rewrite(new Query(RuleActions.withReturning(each, returning), firing)));
      }
    }
  }

  /**
   * Whether a rule's RETURNING can see the rows that its action is joined with: not an INSERT's.
   */
  private boolean passesOn(RuleEntry rule) {
    return rule.parsedActions(analysis.catalog).stream()
        .anyMatch(
            each -> !(each instanceof InsertStatement) && !RuleActions.returning(each).isEmpty());
  }

  private Outcome itself(Query query, RuleRows.@Nullable Filter filter) {
    BoundQuery bound = bound(query, query.statement(), filter);
    var step = new Step(query, analysis.nextNumber(), bound.rel());
    if (query.firing() != null && query.firing().isQuery()) {
      analysis.ruleQuery =
          new PlannedStatement.RuleQuery(
              step.number(), bound.columns().stream().map(Target::described).toList());
    }
    if (RuleActions.returning(query.statement()).isEmpty()) {
      return new Outcome(List.of(step), null);
    }
    RelNode kept = kept(step);
    return new Outcome(
        List.of(step), new BoundQuery(kept, Relations.references(analysis, kept, bound.columns())));
  }

  private RelNode kept(Step step) {
    return new WorkTableRel(analysis.cluster, step.number(), step.rel().getRowType());
  }

  /** A statement's RETURNING, computed from the rows that an action returns in its place. */
  private BoundQuery returned(Query query, Taken taken, Relation relation, List<Outcome> actions) {
    List<BoundQuery> given =
        actions.stream().flatMap(each -> Stream.ofNullable(each.returned())).toList();
    if (given.isEmpty()) {
      throw OrreryException.notSupported(
              "cannot perform %s RETURNING on relation \"%s\"", event(query), relation.name())
          .withHint(
              "You need an unconditional ON "
                  + event(query)
                  + " DO INSTEAD rule with a RETURNING clause.");
    }
    if (given.size() > 1) {
      throw OrreryException.notSupported("cannot have RETURNING lists in multiple rules");
    }
    WriteTarget target = Objects.requireNonNull(taken.target);
    RuleRows fired = Objects.requireNonNull(taken.rows);
    boolean hasOthers = rules(relation, event(query)).stream().anyMatch(this::passesOn);
    RelNode rows =
        returnedRows(given.getFirst(), relation, hasOthers ? fired.passedOn().size() : 0);
    return inContext(
        query.firing(),
        () -> {
          TableRef.Alias alias =
              Objects.requireNonNull(RuleActions.target(query.statement())).alias();
          Scope scope = Scope.inside(analysis, query.firing() == null ? outer : null);
          var items =
              new ArrayList<>(
                  List.of(target.item(rows, alias == null ? target.name() : alias.name(), alias)));
          if (hasOthers) {
            fired.others().forEach(each -> items.add(each.shifted(relation.columns().size())));
          } else if (fired.others().stream().anyMatch(Namespace.Item::areColumnsVisible)
              && RuleActions.returnsAll(query.statement())) {
            throw OrreryException.notSupported(
                "RETURNING * with FROM or USING is not supported for a statement that a rule"
                    + " replaces by an INSERT");
          }
          scope.setItems(items, rows.getRowType());
          List<Target> columns =
              TargetList.bind(
                      ExpressionBinder.plain(scope, Clause.RETURNING),
                      RuleActions.returning(query.statement()))
                  .stream()
                  .map(each -> each.withValue(analysis.coercion.value(each.value())))
                  .toList();
          List<String> names = Relations.rowType(analysis, columns).getFieldNames();
          RelNode rel =
              Relations.project(
                  rows, TargetList.expressions(analysis, columns), names, scope.takeCorrelations());
          return new BoundQuery(rel, Relations.references(analysis, rel, columns));
        });
  }

  /** What an action returns as rows of the relation, followed by the values that it passes on. */
  private RelNode returnedRows(BoundQuery action, Relation relation, int passedCount) {
    var values = new ArrayList<>(TargetList.expressions(analysis, action.columns()));
    var names = new ArrayList<>(relation.columns().stream().map(ColumnEntry::name).toList());
    // Columns that the relation has got since the rule was made are NULL.
    for (int i = values.size() - passedCount; i < names.size(); i++) {
      values.add(i, analysis.constant(relation.columns().get(i).type(), null));
    }
    while (names.size() < values.size()) {
      names.add("$" + names.size());
    }
    return Relations.project(action.rel(), values, names);
  }

  /** Puts the steps among the statement's writes. The result is its RETURNING or its count. */
  private BoundQuery finish(Query query, Outcome outcome) {
    List<Step> steps = outcome.steps();
    if (steps.size() > 1) {
      if (outer != null) {
        throw notInWith("multi-statement DO INSTEAD");
      }
      if (RuleActions.with(query.statement()) != null) {
        throw OrreryException.notSupported(
            "WITH cannot be used in a query that is rewritten by rules into multiple queries");
      }
      steps.forEach(step -> refuseWritesInWith(step.query()));
      analysis.areWritesInTurn = true;
    }
    List<Step> counting = counting(steps, event(query));
    if (counting.isEmpty() && analysis.context.reader().equals(RowReader.SERVER)) {
      // The action of a foreign key must not leave referencing rows behind.
      throw OrreryException.uncoded(
              "referential integrity query on \"%s\" gave unexpected result", target(query).name())
          .withHint("This is most likely due to a rule having rewritten the query.");
    }
    if (steps.size() == 1 && counting.size() == 1 && outcome.returned() == null) {
      return new BoundQuery(steps.getFirst().rel(), List.of());
    }
    steps.forEach(step -> analysis.writes.put(step.number(), step.rel()));
    if (outcome.returned() != null) {
      return outcome.returned();
    }
    List<RelNode> counts = counting.stream().map(this::kept).toList();
    RelDataType count =
        Rels.rowType(analysis.types, List.of("rows"), List.of(analysis.relType(BuiltinTypes.INT8)));
    return new BoundQuery(
        counts.isEmpty()
            ? Relations.noRows(analysis, count)
            : counts.size() == 1 ? counts.getFirst() : LogicalUnion.create(counts, true),
        List.of());
  }

  /**
   * The command tag counts the statement itself, else the last action of its sort that ran instead.
   */
  @SuppressWarnings("ReferenceEquality") // The rows of one VALUES share the firing.
  private static List<Step> counting(List<Step> steps, Event event) {
    Firing last = null;
    for (Step step : steps) {
      Firing firing = step.query().firing();
      if (firing == null) {
        return List.of(step);
      }
      last =
          firing.rule().isInstead() && RuleActions.event(step.query().statement()) == event
              ? firing
              : last;
    }
    Firing counted = last;
    return steps.stream().filter(step -> step.query().firing() == counted).toList();
  }

  // ---- binding

  /** Binds text of a rule: with its own names, and with the rights of the relation's owner. */
  private <T> T ofRule(Relation relation, Supplier<T> binding) {
    return OrreryException.withoutPosition(
        () ->
            analysis.accesses.as(
                SecuredObject.of(analysis.catalog, relation).owner(),
                () -> analysis.ofCatalog(binding)));
  }

  private <T> T inContext(@Nullable Firing firing, Supplier<T> binding) {
    return firing == null ? binding.get() : ofRule(firing.relation(), binding);
  }

  private BoundQuery bound(
      Query query, PreparableStatement statement, RuleRows.@Nullable Filter filter) {
    Firing firing = query.firing();
    if (firing == null) {
      // Writes in the statement's own WITH run once, however often the statement is bound.
      analysis.writes.keySet().retainAll(earlierWrites);
      return plain(analysis, statement, outer, filter);
    }
    if (firing.rows() != null) {
      int ruledView = analysis.viewWrittenByRules;
      Expression condition = firing.rule().parsedCondition(analysis.catalog);
      Set<String> read = RuleActions.readFromNew(statement, condition);
      RuleRows all =
          Objects.requireNonNull(rows(firing.cause(), firing.relation()).rows)
              .narrowed(analysis, read)
              .withDomains(analysis, read)
              .withGenerated(analysis);
      analysis.viewWrittenByRules = ruledView;
      RuleRows rows =
          condition == null
              ? all
              : ofRule(firing.relation(), () -> all.where(analysis, condition, true));
      analysis.ruleRows.put(firing.rows(), rows.source(analysis, false));
    }
    return ofRule(firing.relation(), () -> plain(analysis, statement, null, filter));
  }

  /** Binds a statement for the rows that it would write to a relation. */
  private Taken rows(Query query, Relation relation) {
    var taken = new Taken();
    analysis.viewWrittenByRules = relation.oid();
    PreparableStatement statement =
        query.statement() instanceof InsertStatement i
            ? new InsertStatement(
                i.with(),
                i.table(),
                i.alias(),
                i.columns(),
                i.overriding(),
                i.source(),
                null,
                List.of(),
                i.position())
            : RuleActions.withReturning(query.statement(), List.of());
    BoundQuery _ = bound(query, statement, taken);
    analysis.viewWrittenByRules = 0;
    return taken;
  }

  /** Takes a statement's rows. */
  private static final class Taken implements RuleRows.Filter {
    private @Nullable WriteTarget target;
    private @Nullable RuleRows rows;

    @Override
    public RelNode apply(WriteTarget written, RuleRows all) {
      target = written;
      rows = all;
      return all.rel();
    }

    @Override
    public boolean isForAction() {
      return true;
    }
  }

  /** Leaves a statement the rows that no conditional INSTEAD rule takes. */
  private final class Remaining implements RuleRows.Filter {
    private final Relation relation;
    private final List<RuleEntry> rules;

    Remaining(Relation relation, List<RuleEntry> rules) {
      this.relation = relation;
      this.rules = rules;
    }

    @Override
    public RelNode apply(WriteTarget written, RuleRows all) {
      RuleRows rest = all.withGenerated(analysis);
      for (RuleEntry rule : rules) {
        RuleRows before = rest;
        Expression condition = Objects.requireNonNull(rule.parsedCondition(analysis.catalog));
        Set<String> read = RuleActions.readFromNew(condition);
        rest =
            ofRule(
                relation,
                () -> before.withDomains(analysis, read).where(analysis, condition, false));
      }
      return rest.rel();
    }

    @Override
    public boolean isForAction() {
      return false;
    }
  }
}
