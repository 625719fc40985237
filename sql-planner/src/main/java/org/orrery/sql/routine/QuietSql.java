package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.IdentifierList;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.SequenceDraws;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.WithClause;

/**
 * Tells statements that change nothing or only insert, and notes the tables they use. They cannot
 * notice which rows of other tables have been written so far, so that triggers and functions that
 * are made of them let such a write go on in batches.
 */
public final class QuietSql {
  /** Volatile functions that read no table. */
  private static final Set<String> BLIND =
      Set.of("clock_timestamp", "gen_random_uuid", "nextval", "random", "uuid_generate_v4");

  /** The operators that IN, BETWEEN, CASE, USING, LIKE and their relatives stand for. */
  private static final List<String> IMPLIED_OPERATORS =
      List.of("=", "<>", "<", "<=", ">", ">=", "~~", "!~~", "~~*", "!~~*", "~", "!~");

  private final Catalog catalog;
  private final Set<Integer> read = new HashSet<>();
  private final Set<Integer> sequences = new HashSet<>();

  /** OIDs of the routines that have been judged or are being judged. */
  private final Set<Integer> judged = new HashSet<>();

  /** The names that WITH has given around the query that is being judged. */
  private final List<String> withNames = new ArrayList<>();

  private final BiPredicate<RoutineEntry, QuietSql> isQuietProgram;
  private boolean inserts;
  private boolean catches;

  /**
   * Judges the statements of one routine.
   *
   * @param isQuietProgram judges a body in PL/pgSQL
   */
  public QuietSql(Catalog catalog, BiPredicate<RoutineEntry, QuietSql> isQuietProgram) {
    this.isQuietProgram = isQuietProgram;
    this.catalog = catalog;
  }

  /** What the statements judged so far may do. */
  public StatementTriggers.Quiet found() {
    return new StatementTriggers.Quiet(
        Set.copyOf(read), inserts, new SequenceDraws(sequences), catches);
  }

  /** Notes that a body may handle errors. */
  public void catches() {
    catches = true;
  }

  /** Whether all routines are quiet that a body may call without naming them. */
  public boolean areImpliedCallsQuiet() {
    return areCastsQuiet()
        && areDomainsQuiet()
        && IMPLIED_OPERATORS.stream()
            .flatMap(symbol -> usersOperators(symbol).stream())
            .allMatch(this::isQuiet);
  }

  private boolean areDomainsQuiet() {
    return catalog.definedTypes().stream()
        .flatMap(type -> catalog.dependencies().dependents(ObjectAddress.of(type)).stream())
        .filter(edge -> edge.kind() != Dependency.Kind.NORMAL)
        .map(Dependency::dependent)
        .filter(part -> part.classOid() == SystemClasses.PG_CONSTRAINT)
        .allMatch(this::needsQuietRoutines);
  }

  private boolean needsQuietRoutines(ObjectAddress object) {
    return catalog.dependencies().needs(object).stream()
        .filter(QuietSql::isOnRoutine)
        .flatMap(edge -> Stream.ofNullable(catalog.routine(edge.referenced().oid())))
        .flatMap(routine -> catalog.functions().functions(routine.name()).stream())
        .allMatch(this::isQuiet);
  }

  /** Whether a statement adds quiet values to a plain table, and sets off no user's routine. */
  private boolean isQuietInsert(InsertStatement insert) {
    inserts = true;
    SelectStatement source = insert.source();
    String name = insert.table().name();
    return insert.with() == null
        && (insert.onConflict() == null || !insert.onConflict().update())
        && insert.returning().stream().allMatch(each -> isQuiet(each.expression()))
        && insert.columns().stream().allMatch(each -> each.indirection().isEmpty())
        && (source == null || isQuiet(source))
        && isPlain(name)
        && named(name).stream().allMatch(this::takesRowsQuietly);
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
    for (ColumnEntry column : table.columns()) {
      SequenceEntry identity = catalog.identity(table.oid(), column.number());
      if (identity != null) {
        sequences.add(identity.oid());
      }
      for (Dependency edge :
          graph.needs(ObjectAddress.columnDefault(table.oid(), column.number()))) {
        if (catalog.relation(edge.referenced().oid()) instanceof SequenceEntry sequence) {
          sequences.add(sequence.oid());
        }
      }
    }
    return table.columns().stream().allMatch(each -> each.declaredOid() == each.type().oid());
  }

  private static boolean isOnRoutine(Dependency edge) {
    return edge.referenced().classOid() == SystemClasses.PG_PROC
        && !Oids.isBuiltIn(edge.referenced().oid());
  }

  /** Whether a routine's body is quiet, with all routines that it may call. */
  public boolean isQuiet(RoutineEntry routine) {
    if (!judged.add(routine.oid())) {
      return true;
    }
    // A polymorphic function is compiled for the types of each call.
    if (routine.inputTypes().stream().anyMatch(type -> type.category() == 'P')
        || !hasQuietDefaults(routine)) {
      return false;
    }
    return switch (routine.language()) {
      case RoutineEntry.PLPGSQL -> isQuietProgram.test(routine, this);
      case RoutineEntry.SQL ->
          SqlStatements.of(routine).stream().allMatch(part -> isQuiet(part.statement()));
      default -> false;
    };
  }

  /** Whether a statement only reads or inserts into plain tables, and calls quiet functions. */
  public boolean isQuiet(Statement statement) {
    if (statement instanceof InsertStatement insert) {
      return isQuietInsert(insert);
    }
    if (!(statement instanceof SelectStatement select) || !select.locking().isEmpty()) {
      return false;
    }
    int namesBefore = withNames.size();
    boolean isQuiet =
        (select.with() == null || isQuiet(select.with()))
            && select.orderBy().stream().allMatch(each -> isQuiet(each.expression()))
            && isQuiet(select.limit())
            && isQuiet(select.offset())
            && isQuiet(select.body());
    withNames.subList(namesBefore, withNames.size()).clear();
    return isQuiet;
  }

  private boolean isQuiet(WithClause with) {
    with.ctes().forEach(each -> withNames.add(each.name()));
    return with.ctes().stream().allMatch(each -> isQuiet(each.statement()));
  }

  private boolean isQuiet(QueryBody body) {
    return switch (body) {
      case QueryBody.Select select ->
          select.into() == null
              && areQuiet(select.distinct().on())
              && select.targets().stream().allMatch(each -> isQuiet(each.expression()))
              && select.from().stream().allMatch(this::isQuiet)
              && isQuiet(select.where())
              && (select.groupBy() == null
                  || select.groupBy().elements().stream()
                      .allMatch(each -> areQuiet(Operands.of(each))))
              && isQuiet(select.having())
              && select.windows().stream().allMatch(each -> areQuiet(Operands.of(each)));
      case QueryBody.Values values -> values.rows().stream().allMatch(this::areQuiet);
      case QueryBody.SetOperation both -> isQuiet(both.left()) && isQuiet(both.right());
      case QueryBody.Nested nested -> isQuiet(nested.query());
    };
  }

  private boolean isQuiet(TableRef source) {
    return switch (source) {
      case TableRef.Relation relation -> {
        String name = relation.name().name();
        yield relation.sample() == null
            && (isPlain(name) || (withNames.contains(name) && named(name).isEmpty()));
      }
      case TableRef.Subquery subquery -> isQuiet(subquery.query());
      case TableRef.Join join ->
          isQuiet(join.left()) && isQuiet(join.right()) && isQuiet(join.condition());
      case TableRef.Function item ->
          item.functions().stream().allMatch(each -> isQuiet(each.call()));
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

  private boolean areQuiet(List<Expression> expressions) {
    return expressions.stream().allMatch(this::isQuiet);
  }

  private boolean isQuiet(@Nullable Expression expression) {
    if (expression == null) {
      return true;
    }
    if (expression instanceof Expression.FunctionCall call
        && call.name().getLast().equals("nextval")) {
      call.arguments().forEach(each -> noteSequence(each.value()));
    }
    SelectStatement subquery = Operands.subquery(expression);
    return candidates(expression).stream().allMatch(this::isQuiet)
        && (subquery == null || isQuiet(subquery))
        && areQuiet(Operands.of(expression));
  }

  /** Notes the sequences that an argument may name, whatever the search path is. */
  private void noteSequence(Expression argument) {
    Expression value = argument instanceof Expression.TypeCast cast ? cast.operand() : argument;
    List<String> parts =
        value instanceof Expression.StringLiteral text
            ? IdentifierList.splitQualified(text.value())
            : null;
    List<Relation> found = parts == null || parts.isEmpty() ? List.of() : named(parts.getLast());
    found.forEach(each -> sequences.add(each.oid()));
    if (found.isEmpty()) {
      sequences.add(SequenceDraws.ANY);
    }
  }

  /** The functions that a node may call, whatever the search path and its operands' types are. */
  private List<FunctionDef> candidates(Expression node) {
    return switch (node) {
      case Expression.FunctionCall call -> catalog.functions().functions(call.name().getLast());
      case Expression.OperatorCall call -> usersOperators(call.operator().symbol());
      case Expression.QuantifiedArray test -> usersOperators(test.operator().symbol());
      case Expression.QuantifiedSubquery test -> usersOperators(test.operator().symbol());
      case Expression.ColumnRef column when column.names().size() > 1 ->
          calledAsField(column.names().getLast());
      case Expression.FieldSelection selection when selection.field() != null ->
          calledAsField(selection.field());
      default -> List.of();
    };
  }

  /** The users' functions that {@code value.name} may call. */
  private List<FunctionDef> calledAsField(String name) {
    return catalog.functions().functions(name).stream()
        .filter(each -> !Oids.isBuiltIn(each.oid()) && !each.argumentTypes().isEmpty())
        .toList();
  }

  /** A cast may be implied, or be a part of the cast to a domain or an array. */
  private boolean areCastsQuiet() {
    return catalog.functions().allCasts().stream()
        .filter(cast -> !Oids.isBuiltIn(cast.oid()))
        .flatMap(cast -> Stream.ofNullable(cast.function()))
        .allMatch(this::isQuiet);
  }

  private List<FunctionDef> usersOperators(String symbol) {
    return catalog.functions().usersOperators(symbol).stream().map(OperatorDef::function).toList();
  }

  private boolean isQuiet(FunctionDef function) {
    if (function.implementation() instanceof FunctionDef.Implementation.Aggregate
        && !Oids.isBuiltIn(function.oid())) {
      // An aggregate is listed as immutable, whatever its functions are.
      return !judged.add(function.oid())
          || needsQuietRoutines(ObjectAddress.function(function.oid()));
    }
    if (function.volatility() == FunctionDef.Volatility.IMMUTABLE) {
      return true;
    }
    if (!function.runsStatements() && !function.isSetOfUser()) {
      return function.isVolatile() ? BLIND.contains(function.name()) : !mayRunQuery(function);
    }
    RoutineEntry routine = catalog.routine(function.oid());
    return routine != null && isQuiet(routine);
  }

  /** Whether it is an extension's function that returns a set, as {@code crosstab} is. */
  private static boolean mayRunQuery(FunctionDef function) {
    return function.implementation() instanceof FunctionDef.Implementation.SetReturning
        && !function.schema().equals("pg_catalog");
  }

  private boolean hasQuietDefaults(RoutineEntry routine) {
    return routine.parameters().stream()
        .flatMap(each -> Stream.ofNullable(each.defaultSql()))
        .allMatch(sql -> isQuiet(PgParser.parseStored("SELECT " + sql).getFirst().statement()));
  }
}
