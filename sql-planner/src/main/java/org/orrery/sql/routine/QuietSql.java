package org.orrery.sql.routine;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;

/**
 * Tells statements that change nothing or only insert, and notes the tables they use. They cannot
 * notice which rows of other tables have been written so far, so that triggers and functions that
 * are made of them let such a write go on in batches.
 */
public final class QuietSql {
  /** Volatile functions that read no table. */
  private static final Set<String> BLIND =
      Set.of("clock_timestamp", "gen_random_uuid", "nextval", "random", "uuid_generate_v4");

  private final Catalog catalog;
  private final Set<Integer> read = new HashSet<>();

  private final boolean mayInsert;
  private boolean inserts;

  /**
   * Judges the statements of one routine.
   *
   * @param mayInsert whether its calls keep their order in a batch, as a trigger's calls do
   */
  public QuietSql(Catalog catalog, boolean mayInsert) {
    this.mayInsert = mayInsert;
    this.catalog = catalog;
  }

  /** OIDs of the tables that the statements judged so far may read or insert into. */
  public Set<Integer> read() {
    return Set.copyOf(read);
  }

  /** Whether one of the statements judged so far inserts. */
  public boolean inserts() {
    return inserts;
  }

  /** Whether a statement adds quiet values to a plain table, and sets off no user's routine. */
  public boolean isQuietInsert(InsertStatement insert) {
    inserts = true;
    SelectStatement source = insert.source();
    String name = insert.table().name();
    return mayInsert
        && insert.with() == null
        && insert.onConflict() == null
        && insert.returning().isEmpty()
        && insert.columns().stream().allMatch(each -> each.indirection().isEmpty())
        && (source == null || isQuietList(source) || isQuiet(source))
        && isPlain(name)
        && named(name).stream().allMatch(this::takesRowsQuietly);
  }

  private boolean isQuietList(SelectStatement source) {
    return source.isBare()
        && source.body() instanceof QueryBody.Values values
        && values.rows().stream().flatMap(List::stream).allMatch(this::isQuiet);
  }

  /**
   * Whether a table has no trigger or rule, and no default or check that calls a user's routine.
   */
  private boolean takesRowsQuietly(Relation table) {
    catalog.foreignKeys(table.oid()).forEach(key -> read.add(key.referencedOid()));
    Dependencies graph = catalog.dependencies();
    for (Dependency part : graph.dependents(ObjectAddress.relation(table.oid()))) {
      int kind = part.dependent().classOid();
      if (part.kind() != Dependency.Kind.NORMAL
          && (kind == SystemClasses.PG_TRIGGER
              || kind == SystemClasses.PG_REWRITE
              || graph.needs(part.dependent()).stream().anyMatch(QuietSql::isOnRoutine))) {
        return false;
      }
    }
    return table.columns().stream().allMatch(each -> each.declaredOid() == each.type().oid());
  }

  private static boolean isOnRoutine(Dependency edge) {
    return edge.referenced().classOid() == SystemClasses.PG_PROC
        && !Oids.isBuiltIn(edge.referenced().oid());
  }

  /** Whether all statements of a function in SQL are quiet. */
  public boolean isQuiet(RoutineEntry routine) {
    return SqlStatements.of(routine).stream().allMatch(part -> isQuiet(part.statement()));
  }

  /** Whether a statement is a simple SELECT of plain tables, whose functions read no others. */
  public boolean isQuiet(Statement statement) {
    return statement instanceof SelectStatement select
        && select.with() == null
        && select.locking().isEmpty()
        && select.orderBy().stream().allMatch(each -> isQuiet(each.expression()))
        && isQuiet(select.limit())
        && isQuiet(select.offset())
        && select.body() instanceof QueryBody.Select body
        && body.into() == null
        && body.groupBy() == null
        && body.windows().isEmpty()
        && body.distinct().on().isEmpty()
        && body.targets().stream().allMatch(each -> isQuiet(each.expression()))
        && body.from().stream().allMatch(this::isQuiet)
        && isQuiet(body.where())
        && isQuiet(body.having());
  }

  private boolean isQuiet(TableRef source) {
    return switch (source) {
      case TableRef.Relation named -> named.sample() == null && isPlain(named.name().name());
      case TableRef.Subquery subquery -> isQuiet(subquery.query());
      case TableRef.Join join ->
          isQuiet(join.left()) && isQuiet(join.right()) && isQuiet(join.condition());
      case TableRef.Function _ -> false;
    };
  }

  /** Whether a name, whatever the search path is, means a table that stands for no others. */
  private boolean isPlain(String name) {
    List<Relation> found = named(name);
    found.forEach(relation -> read.add(relation.oid()));
    return !found.isEmpty()
        && found.stream()
            .allMatch(
                relation ->
                    relation instanceof TableEntry table
                        && !TableTree.isRoot(catalog, table)
                        && catalog.rowSecurity(table.oid()) == null);
  }

  private List<Relation> named(String name) {
    return catalog.schemas().stream()
        .flatMap(schema -> Stream.ofNullable(catalog.relation(schema.oid(), name)))
        .toList();
  }

  private boolean isQuiet(@Nullable Expression expression) {
    if (expression == null) {
      return true;
    }
    if (expression instanceof Expression.FunctionCall call
        && !catalog.functions().functions(call.name().getLast()).stream()
            .allMatch(QuietSql::isBlind)) {
      return false;
    }
    SelectStatement subquery = Operands.subquery(expression);
    return (subquery == null || isQuiet(subquery))
        && Operands.of(expression).stream().allMatch(this::isQuiet);
  }

  private static boolean isBlind(FunctionDef function) {
    return (function.runsStatements() || function.isSetOfUser())
        ? function.volatility() == FunctionDef.Volatility.IMMUTABLE
        : function.volatility() != FunctionDef.Volatility.VOLATILE
            || BLIND.contains(function.name());
  }
}
