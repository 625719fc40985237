package org.orrery.sql.bind.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.write.RuleActions;
import org.orrery.sql.bind.write.RuleBinder;
import org.orrery.sql.bind.write.RuleRows;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.RuleWording;
import org.orrery.sql.role.Permissions;

/** Checks the condition and the actions of a rule, and makes their stored and their shown texts. */
final class RuleTexts implements RuleWording {

  private final Analysis analysis;
  private final StoredNames noted;
  private final Relation relation;
  private final Event event;

  /** Creates the texts of one condition or action of a rule. */
  RuleTexts(Analysis analysis, Relation relation, Event event) {
    this.analysis = analysis;
    this.noted = new StoredNames(analysis);
    this.relation = relation;
    this.event = event;
    analysis.storedNames = noted;
  }

  private void bind(Expression condition) {
    RuleRows _ = RuleRows.none(analysis, relation, event).where(analysis, condition, true);
  }

  /**
   * Binds an action, and returns the columns of its result.
   *
   * @param isNew false for a stored action, in whose VALUES former versions took aggregates
   */
  private List<Target> bind(Statement action, boolean isNew) {
    TableRef.Relation rows = RuleActions.newRowsReference();
    analysis.ruleRows.put(
        rows,
        new RuleRows(relation, RuleRows.none(analysis, relation, event).rel(), 0, 0)
            .source(analysis, false));
    Relation target = target(action);
    // Whether a view can be written is asked when the rule fires.
    analysis.viewWrittenByRules = target == null ? 0 : target.oid();
    List<Target> columns = List.of();
    for (PreparableStatement each :
        RuleActions.joined(
            action,
            rows,
            () ->
                Objects.requireNonNull(target).columns().stream()
                    .map(ColumnEntry::name)
                    .toList())) {
      if (isNew && isOfValues(action)) {
        analysis.ruleValues = Objects.requireNonNull(((InsertStatement) each).source()).body();
      }
      columns = RuleBinder.plain(analysis, each, null, null).columns();
    }
    return columns;
  }

  private static boolean isOfValues(Statement action) {
    SelectStatement source = action instanceof InsertStatement insert ? insert.source() : null;
    return source != null && source.isBare() && source.body() instanceof QueryBody.Values;
  }

  /**
   * Schemas are checked when a rule is made. Without USAGE a role does not learn what is in one.
   */
  private void withSchemas(Runnable binding) {
    Permissions permissions =
        Permissions.of(analysis.catalog, analysis.context.searchPath(), analysis.context.reader());
    try {
      binding.run();
    } finally {
      if (permissions != null) {
        permissions.check(analysis.accesses.ofSchemas());
      }
    }
  }

  private @Nullable Relation target(Statement action) {
    TableRef.Relation written = RuleActions.target(action);
    return written == null ? null : new RelationBinder(analysis).find(written.name());
  }

  @Override
  public String stored(Expression condition) {
    withSchemas(() -> bind(condition));
    return Deparser.expression(condition, new RulePlaceholders(noted, relation));
  }

  @Override
  public String stored(Statement action) {
    WithClause with = RuleActions.with(action);
    for (WithClause.CommonTableExpression each :
        with == null ? List.<WithClause.CommonTableExpression>of() : with.ctes()) {
      Set<String> named = RuleActions.rowsNamed(each.statement());
      if (!named.isEmpty()) {
        throw OrreryException.notSupported(
            "cannot refer to %s within WITH query", named.contains(RuleRows.OLD) ? "OLD" : "NEW");
      }
    }
    var columns = new ArrayList<Target>();
    withSchemas(() -> columns.addAll(bind(action, true)));
    String missing =
        event == Event.INSERT ? RuleRows.OLD : event == Event.DELETE ? RuleRows.NEW : "";
    if (RuleActions.rowsNamed(action).contains(missing)) {
      throw invalid("ON " + event + " rule cannot use " + missing.toUpperCase(Locale.ROOT));
    }
    if (!RuleActions.returning(action).isEmpty()) {
      checkReturned(columns);
    }
    var names = new RulePlaceholders(noted, relation);
    Relation target = target(action);
    Statement stored =
        target != null
            ? names.writing(action, target)
            : action instanceof SelectStatement query ? names.withoutStars(query) : action;
    return Deparser.statement(stored, names, Layout.ONE_LINE);
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }

  /** RETURNING must give a row of the rule's relation. */
  private void checkReturned(List<Target> returned) {
    List<ColumnEntry> columns = relation.columns();
    for (int i = 0; i < returned.size(); i++) {
      if (i == columns.size()) {
        throw invalid("RETURNING list has too many entries");
      }
      Bound.Value value = analysis.coercion.value(returned.get(i).value());
      ColumnEntry column = columns.get(i);
      boolean isOfType = value.type().oid() == column.type().oid();
      if (!isOfType
          || (value.typmod() != column.typmod() && value.typmod() >= 0 && column.typmod() >= 0)) {
        throw invalid(
                "RETURNING list's entry %d has different %s from column \"%s\""
                    .formatted(i + 1, isOfType ? "size" : "type", column.name()))
            .withDetail(
                "RETURNING list entry has type %s, but column has type %s."
                    .formatted(
                        TypeNames.format(value.type(), isOfType ? value.typmod() : -1),
                        TypeNames.format(column.type(), isOfType ? column.typmod() : -1)));
      }
    }
    if (returned.size() < columns.size()) {
      throw invalid("RETURNING list has too few entries");
    }
  }

  @Override
  public String shown(Expression condition, NamesInQuery present, Layout layout) {
    bind(condition);
    return Deparser.clause(condition, new ShownQuery(analysis, noted, present), layout);
  }

  @Override
  public String shown(Statement action, NamesInQuery present, Layout layout) {
    List<Target> _ = bind(action, false);
    var names = new ShownQuery(analysis, noted, present);
    Statement shown =
        action instanceof SelectStatement query ? names.named(query) : names.write(action);
    return Deparser.statement(shown, names, layout);
  }
}
