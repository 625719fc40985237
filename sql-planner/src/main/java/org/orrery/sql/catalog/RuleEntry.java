package org.orrery.sql.catalog;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * A rule ON INSERT, UPDATE or DELETE. Its texts are stored like a view's text, except for OLD, NEW
 * and the tables that actions write. These relations cannot have lists of column aliases, so the
 * texts hold placeholders for their column names, and {@link #withNames} puts in the current names.
 *
 * @param enabled as {@code pg_rewrite.ev_enabled}
 * @param actions the statements; none for NOTHING
 */
public record RuleEntry(
    int oid,
    String name,
    int tableOid,
    Event event,
    boolean isInstead,
    char enabled,
    @Nullable String condition,
    List<String> actions)
    implements ObjectEntry {

  /** The name of the rule that PostgreSQL keeps a view's query in. */
  public static final String OF_VIEW = "_RETURN";

  /** The placeholder number for a relation's name with its schema. */
  public static final int QUALIFIED_NAME = 0;

  /** The placeholder number for a relation's name alone. */
  public static final int BARE_NAME = -1;

  private static final Pattern QUOTED =
      Pattern.compile("'[^']*'|\"#(\\d{1,10})\\.(?:(-?\\d{1,4})|key(\\d{1,10}))\"|\"[^\"]*\"");

  private static final Pattern COLUMN = Pattern.compile("#(\\d{1,10})\\.([1-9]\\d{0,3})");

  public RuleEntry {
    actions = List.copyOf(actions);
  }

  /** The identifier that stands for a column of a relation, or for the relation's name. */
  public static String placeholder(Relation relation, int number) {
    return "#" + Integer.toUnsignedString(relation.oid()) + "." + number;
  }

  /** The identifier that stands for the name of an index's constraint. */
  public static String placeholder(IndexEntry index) {
    return "#%s.key%s"
        .formatted(
            Integer.toUnsignedString(index.tableOid()),
            Integer.toUnsignedString(index.constraintOid()));
  }

  /** The index of the constraint that ON CONFLICT names; null for none. */
  public static @Nullable IndexEntry arbiter(Catalog catalog, int table, @Nullable String name) {
    return catalog.indexes(table).stream()
        .filter(each -> each.constraintOid() != 0 && each.name().equals(name))
        .findAny()
        .orElse(null);
  }

  /** The column that an identifier stands for; null unless it is a column's placeholder. */
  static @Nullable ObjectAddress columnOf(String identifier) {
    Matcher match = COLUMN.matcher(identifier);
    return match.matches()
        ? ObjectAddress.column(
            (int) Long.parseLong(match.group(1)), Integer.parseInt(match.group(2)))
        : null;
  }

  /** A stored text with names in the places of placeholders. */
  static String withNames(Catalog catalog, String sql) {
    return QUOTED
        .matcher(sql)
        .replaceAll(
            match -> {
              Relation relation =
                  match.group(1) == null
                      ? null
                      : catalog.relation((int) Long.parseLong(match.group(1)));
              if (relation == null) {
                return Matcher.quoteReplacement(match.group());
              }
              return Matcher.quoteReplacement(
                  match.group(2) == null
                      ? keyName(catalog, relation, match.group(3)).orElse(match.group())
                      : name(catalog, relation, Integer.parseInt(match.group(2))));
            });
  }

  private static Optional<String> keyName(Catalog catalog, Relation table, String constraint) {
    return catalog.indexes(table.oid()).stream()
        .filter(each -> each.constraintOid() == (int) Long.parseLong(constraint))
        .map(each -> Deparser.identifier(each.name()))
        .findAny();
  }

  private static String name(Catalog catalog, Relation relation, int number) {
    if (number == QUALIFIED_NAME) {
      return Deparser.qualifiedName(
          List.of(
              Objects.requireNonNull(catalog.schema(relation.schemaOid())).name(),
              relation.name()));
    }
    return Deparser.identifier(
        relation.columns().stream()
            .filter(each -> each.number() == number)
            .map(ColumnEntry::name)
            .findAny()
            .orElse(relation.name()));
  }

  /** The condition, parsed; null without one. */
  public @Nullable Expression parsedCondition(Catalog catalog) {
    return condition == null
        ? null
        : ((QueryBody.Select) ((SelectStatement) parse(catalog, "SELECT " + condition)).body())
            .targets()
            .getFirst()
            .expression();
  }

  /** The actions, parsed. */
  public List<Statement> parsedActions(Catalog catalog) {
    return actions.stream().map(action -> parse(catalog, action)).toList();
  }

  private static Statement parse(Catalog catalog, String sql) {
    return PgParser.parseStored(withNames(catalog, sql)).getFirst().statement();
  }

  /** Whether the rule replaces the statement for all rows. */
  public boolean isReplacing() {
    return isInstead && condition == null;
  }

  /** The same rule under another name, or enabled otherwise. */
  public RuleEntry with(String newName, char newEnabled) {
    return new RuleEntry(oid, newName, tableOid, event, isInstead, newEnabled, condition, actions);
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_REWRITE;
  }

  @Override
  public int namespace() {
    return tableOid;
  }

  @Override
  public void declare(Edges edges) {
    Catalog catalog = edges.catalog();
    TextReferences references =
        edges
            .references(catalog.relation(tableOid))
            .expression(condition == null ? null : withNames(catalog, condition));
    actions.forEach(action -> references.statements(withNames(catalog, action)));
    edges.on(references.found(), Dependency.Kind.NORMAL);
  }

  @Override
  public String describe(ObjectAddress object, ObjectNaming naming) {
    return "rule " + name + " on " + naming.of(ObjectAddress.relation(tableOid));
  }
}
