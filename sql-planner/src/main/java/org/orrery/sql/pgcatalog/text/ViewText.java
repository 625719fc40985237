package org.orrery.sql.pgcatalog.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.StoredFields;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.SessionInfo;

/** The queries of views under the names that their relations have now. */
public final class ViewText implements NamesInQuery {

  /** The classes of errors that say that a query's names, constants or targets are not valid. */
  private static final Set<String> INVALID_QUERY = Set.of("0A", "22", "42", "55");

  private final Catalog catalog;
  private final SearchPath path;

  /** Names that a column which is newer than the query must not have in it; null for any name. */
  private final @Nullable Set<String> taken;

  ViewText(Catalog catalog, SearchPath path) {
    this(catalog, path, null);
  }

  private ViewText(Catalog catalog, SearchPath path, @Nullable Set<String> taken) {
    this.taken = taken;
    this.catalog = catalog;
    this.path = path;
  }

  /** The definition of a view or materialized view as a session sees it; null for others. */
  public static @Nullable String definition(EvaluationContext context, int oid) {
    return definition(context, oid, Layout.LINES);
  }

  /** The definition of a view or materialized view in a layout; null for other relations. */
  public static @Nullable String definition(EvaluationContext context, int oid, Layout layout) {
    SessionInfo session = SessionInfo.of(context);
    Relation relation = session.catalog().relation(oid);
    String sql = stored(session.catalog(), oid);
    if (relation == null || sql == null) {
      return null;
    }
    List<String> columns = relation.columns().stream().map(ColumnEntry::name).toList();
    var names = new ViewText(session.catalog(), session.searchPath());
    return names.withTypes(
            boundOrKept(
                () -> session.shownQueries().query(parse(sql), columns, names, layout),
                () -> Deparser.query(parse(sql), names, layout)))
        + ";";
  }

  /**
   * A text with its conversions written out, or else as it is kept. An object that can no longer be
   * used must not keep the others from being listed or dumped.
   */
  static String boundOrKept(Supplier<String> bound, Supplier<String> kept) {
    try {
      return bound.get();
    } catch (OrreryException e) {
      if (e.state() == SqlState.LOCK_NOT_AVAILABLE
          || !INVALID_QUERY.contains(e.code().substring(0, 2))) {
        throw e;
      }
      return kept.get();
    }
  }

  /** The query of a view or materialized view as the catalog keeps it; null for others. */
  public static @Nullable String stored(Catalog catalog, int oid) {
    MaterializedViewEntry materialized = catalog.materializedView(oid);
    return catalog.relation(oid) instanceof ViewEntry view
        ? view.sql()
        : materialized == null ? null : materialized.sql();
  }

  /**
   * A stored query as SQL that means the same now.
   *
   * @param path relations that it does not lead to are named with their schemas
   */
  public static String shown(Catalog catalog, SearchPath path, String sql) {
    SelectStatement query = parse(sql);
    var names = new ViewText(catalog, path, namesIn(query));
    return names.withTypes(Deparser.query(query, names));
  }

  /** As {@link #shown}, but bound, so that each entry of FROM gets a name of its own. */
  public static String withUniqueNames(SessionInfo session, SearchPath path, String sql) {
    var names = new ViewText(session.catalog(), path);
    return names.withTypes(
        session.shownQueries().query(parse(sql), List.of(), names, Layout.LINES));
  }

  /** The names that a stored query uses for columns, or that its relations had for theirs. */
  private static Set<String> namesIn(SelectStatement query) {
    var names = new HashSet<String>();
    var collector =
        new NamesInQuery() {
          @Override
          public Expression.ColumnRef column(Expression.ColumnRef written) {
            names.addAll(written.names());
            return written;
          }

          @Override
          public TableRef.Relation relation(TableRef.Relation written) {
            TableRef.Alias alias = written.alias();
            names.addAll(alias == null ? List.of() : alias.columns());
            return written;
          }
        };
    String _ = Deparser.query(query, collector);
    return names;
  }

  /** The WHERE of a stored query of one table, which needs no name where it is alone. */
  public static String condition(EvaluationContext context, String sql) {
    SessionInfo session = SessionInfo.of(context);
    var names = new ViewText(session.catalog(), session.searchPath());
    return names.withTypes(session.shownQueries().condition(parse(sql), names));
  }

  String withTypes(String sql) {
    return StoredText.withTypes(catalog, path, sql);
  }

  /** The body of a routine in SQL's own syntax. */
  public static String body(EvaluationContext context, RoutineEntry routine) {
    String stored = Objects.requireNonNull(routine.body(SessionInfo.of(context).catalog()));
    return boundOrKept(
        () -> body(context, routine, stored), () -> StoredText.shown(context, stored));
  }

  private static String body(EvaluationContext context, RoutineEntry routine, String stored) {
    DdlStatement.FunctionBody body = PgParser.routineBody(stored);
    SessionInfo session = SessionInfo.of(context);
    var names = new ViewText(session.catalog(), session.searchPath());
    var parts = new ArrayList<String>();
    body.statements()
        .forEach(each -> parts.add(session.shownQueries().statement(each, routine, names)));
    if (body.returned() != null) {
      parts.add(
          " RETURN "
              + session
                  .shownQueries()
                  .returned(
                      body.returned(),
                      routine,
                      names,
                      stored.startsWith("RETURN") ? Layout.ONE_LINE : Layout.RETURNED));
    }
    return names.withTypes(
        stored.startsWith("RETURN")
            ? parts.getFirst().stripLeading()
            : parts.stream()
                .map(each -> each + ";\n")
                .collect(Collectors.joining("", "BEGIN ATOMIC\n", "END")));
  }

  /** A query that was stored as text. */
  public static SelectStatement parse(String sql) {
    if (PgParser.parseStored(sql).getFirst().statement() instanceof SelectStatement query) {
      return query;
    }
    throw Invariant.broken("a view that is not a query: " + sql);
  }

  @Override
  public OperatorName operator(OperatorName written) {
    return StoredText.operator(catalog, path, written);
  }

  @Override
  public List<String> collation(List<String> written) {
    CollationEntry collation = TextObjects.COLLATIONS.find(catalog, path.ofCatalog(), written);
    return collation == null ? written : TextObjects.COLLATIONS.shownName(catalog, path, collation);
  }

  /**
   * Constants that name relations, collations or objects of text search are stored as numbers and
   * shown as names.
   */
  @Override
  public Expression expression(Expression written) {
    if (written
            instanceof
            Expression.TypeCast(Expression.StringLiteral(String oid, int at), TypeName type, int _)
        && type.name().startsWith("reg")) {
      String name = StoredText.objectNames(catalog, path, type.name(), oid);
      return name == null
          ? written
          : new Expression.TypeCast(new Expression.StringLiteral(name, at), type, at);
    }
    return written;
  }

  @Override
  public TableRef.Relation relation(TableRef.Relation written) {
    StoredRelation stored = StoredRelation.of(written.name());
    TableRef.Alias alias = written.alias();
    Relation relation = stored == null ? system(written.name()) : catalog.relation(stored.oid());
    if (relation == null) {
      return written;
    }
    if (stored != null && alias != null) {
      List<String> names = names(relation, stored, alias.columns());
      boolean isNamed =
          stored.schema() != null && alias.name().equals(relation.name()) && names.isEmpty();
      alias = isNamed ? null : new TableRef.Alias(alias.name(), names, alias.position());
    }
    return new TableRef.Relation(
        name(relation, written.position()),
        written.only(),
        alias,
        written.sample(),
        written.position());
  }

  @Override
  public TableRef.@Nullable Alias alias(TableRef.Function written) {
    // A text that is bound again keeps the numbers of its fields.
    return taken == null ? StoredFields.shown(written.alias()) : written.alias();
  }

  @Override
  public List<String> function(Expression.FunctionCall written) {
    List<String> name = written.name();
    FunctionDef function = catalog.functions().function(StoredFunction.oid(name));
    return function != null
        ? SqlNames.function(catalog, path, function)
        : SqlNames.builtIn(catalog, path, name);
  }

  private @Nullable Relation system(QualifiedName name) {
    SchemaEntry schema = name.schema() == null ? null : catalog.schema(name.schema());
    return schema == null ? null : catalog.relation(schema.oid(), name.name());
  }

  private QualifiedName name(Relation relation, int position) {
    Relation visible = path.relation(catalog, relation.name());
    return new QualifiedName(
        visible != null && visible.oid() == relation.oid()
            ? List.of(relation.name())
            : List.of(SqlNames.schema(catalog, relation.schemaOid()), relation.name()),
        position);
  }

  /** Names for the first columns of a relation, as many as do not have the names they had. */
  private List<String> names(Relation relation, StoredRelation stored, List<String> formerNames) {
    var names = new ArrayList<String>();
    int renamed = 0;
    for (ColumnEntry column : relation.columns()) {
      int index = stored.columns().indexOf(column.number());
      String name = index < 0 ? nameOfNewer(column) : formerNames.get(index);
      names.add(name);
      renamed = name.equals(column.name()) ? renamed : names.size();
    }
    return names.subList(0, renamed);
  }

  /** A name that neither makes one of the query's ambiguous nor widens a NATURAL JOIN. */
  private String nameOfNewer(ColumnEntry column) {
    String name = column.name();
    for (int i = 1; taken != null && !taken.add(name); i++) {
      name = "column_" + i;
    }
    return name;
  }
}
