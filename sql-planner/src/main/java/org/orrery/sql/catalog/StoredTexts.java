package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;

/**
 * Changes the expressions, queries and bodies that an entry keeps as text. A text in which nothing
 * is replaced stays as it is.
 */
public final class StoredTexts {

  /** Says what to write for the parts of one text. */
  public interface Editor {

    /**
     * The replacements in a text.
     *
     * @param meanings what the names in the text mean
     */
    NamesInQuery of(TextReferences meanings);
  }

  private final Catalog catalog;
  private final Editor editor;

  /** For texts whose names have their meanings in a catalog. */
  public StoredTexts(Catalog catalog, Editor editor) {
    this.catalog = catalog;
    this.editor = editor;
  }

  /** An entry with its texts edited; an equal entry when nothing is replaced. */
  public CatalogEntry edited(CatalogEntry entry) {
    return switch (entry) {
      case TableEntry table ->
          table.with(
              columns(table),
              table.lastColumnNumber(),
              checks(table.checks(), () -> over(table.oid())));
      case ViewEntry view -> view.with(columns(view), query(view.sql()));
      case MaterializedViewEntry view ->
          new MaterializedViewEntry(view.oid(), query(view.sql()), view.isPopulated());
      case IndexEntry index when !index.isPlain() ->
          index.withExpressions(expressions(index.tableOid()));
      case InheritanceEntry inheritance ->
          inheritance.withExpressions(expressions(inheritance.oid()));
      case TriggerEntry trigger when trigger.whenSql() != null ->
          trigger.withCondition(expression(trigger.whenSql(), over(trigger.tableOid())));
      case StorageSettingsEntry settings ->
          settings.withStatistics(
              settings.statistics().stream()
                  .map(each -> each.withExpressions(expressions(settings.oid())))
                  .toList());
      case RowSecurityEntry security -> policies(security);
      case PublishedTableEntry(int oid, int publication, int table, var columns, String filter)
          when filter != null ->
          new PublishedTableEntry(oid, publication, table, columns, query(filter));
      case RuleEntry rule -> rule(rule);
      case RoutineEntry routine -> routine(routine);
      case TypeEntry type when type.definition() instanceof TypeEntry.Domain domain ->
          type.with(
              domain
                  .withDefault(orNull(domain.defaultSql(), expressions(0)))
                  .withChecks(
                      checks(
                          domain.checks(), () -> over(0).ofValue(catalog.type(domain.overOid())))));
      default -> entry;
    };
  }

  private List<ColumnEntry> columns(Relation relation) {
    var columns = new ArrayList<ColumnEntry>();
    for (ColumnEntry column : relation.columns()) {
      String sql = orNull(column.defaultSql(), expressions(relation.oid()));
      columns.add(column.isGenerated() ? column.asGenerated(sql) : column.withDefault(sql));
    }
    return columns;
  }

  private List<TableEntry.CheckEntry> checks(
      List<TableEntry.CheckEntry> checks, Supplier<TextReferences> meanings) {
    return checks.stream()
        .map(each -> each.withCondition(expression(each.conditionSql(), meanings.get())))
        .toList();
  }

  private RowSecurityEntry policies(RowSecurityEntry security) {
    RowSecurityEntry edited = security;
    for (RowSecurityEntry.Policy each : security.policies()) {
      edited =
          edited.with(
              new RowSecurityEntry.Policy(
                  each.oid(),
                  each.name(),
                  each.isPermissive(),
                  each.command(),
                  each.roles(),
                  orNull(each.usingQuery(), this::query),
                  orNull(each.checkQuery(), this::query)));
    }
    return edited;
  }

  private RuleEntry rule(RuleEntry rule) {
    var actions = new ArrayList<String>();
    for (String sql : rule.actions()) {
      Statement action = PgParser.parseStored(sql).getFirst().statement();
      actions.add(
          text(
              sql,
              over(0).statement(action),
              names -> Deparser.statement(action, names, Layout.ONE_LINE)));
    }
    return new RuleEntry(
        rule.oid(),
        rule.name(),
        rule.tableOid(),
        rule.event(),
        rule.isInstead(),
        rule.enabled(),
        orNull(rule.condition(), expressions(0)),
        actions);
  }

  private RoutineEntry routine(RoutineEntry routine) {
    RoutineEntry edited = routine.withDefaults((sql, _) -> expression(sql, over(0)));
    String sql = routine.body();
    DdlStatement.FunctionBody body = sql == null ? null : PgParser.routineBody(sql);
    if (sql == null || body == null) {
      return edited;
    }
    return edited.withBody(
        text(
            sql,
            over(0).body(routine, body),
            names -> Deparser.body(statements(body, names), sql.startsWith("RETURN"))));
  }

  private static List<String> statements(DdlStatement.FunctionBody body, NamesInQuery names) {
    return Stream.concat(
            body.statements().stream()
                .map(each -> Deparser.statement(each, names, Layout.ONE_LINE)),
            Stream.ofNullable(body.returned())
                .map(each -> "RETURN " + Deparser.expression(each, names)))
        .toList();
  }

  private TextReferences over(int relationOid) {
    return new TextReferences(catalog, catalog.relation(relationOid));
  }

  private UnaryOperator<String> expressions(int relationOid) {
    return sql -> expression(sql, over(relationOid));
  }

  private String expression(String sql, TextReferences meanings) {
    Expression expression = ExpressionSql.parse(sql);
    return text(
        sql,
        meanings.statement(SelectStatement.of(expression)),
        names -> Deparser.expression(expression, names));
  }

  private String query(String sql) {
    var query = (SelectStatement) PgParser.parseStored(sql).getFirst().statement();
    return text(sql, over(0).statement(query), names -> Deparser.query(query, names));
  }

  private String text(String sql, TextReferences meanings, Function<NamesInQuery, String> writer) {
    String edited = writer.apply(editor.of(meanings));
    return edited.equals(writer.apply(NamesInQuery.AS_WRITTEN)) ? sql : edited;
  }

  private static @Nullable String orNull(@Nullable String sql, UnaryOperator<String> edit) {
    return sql == null ? null : edit.apply(sql);
  }
}
