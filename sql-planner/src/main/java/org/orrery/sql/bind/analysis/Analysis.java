package org.orrery.sql.bind.analysis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRexBuilder;
import org.orrery.sql.algebra.PgTypeFactory;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.PlanSettings;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlannedStatement.Dependency;
import org.orrery.sql.session.PlannedStatement.Locked;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.Variables;
import org.orrery.storage.api.lock.LockMode;

/**
 * The state that all binders of one statement share: Calcite's cluster, the parameters, and the
 * building of Rex nodes.
 */
public final class Analysis {

  /**
   * Calls of SQL functions that a statement replaces by the functions' expressions. Functions that
   * call each other twice would otherwise double a statement with each of them.
   */
  private static final int INLINED_MAX = 4_096;

  public final PlanningContext context;
  public final Binders binders;
  public final FormatSettings format;
  public final Catalog catalog;
  public final FunctionRegistry functions;
  public final PgTypeFactory types = new PgTypeFactory();
  public final RexBuilder rex = new PgRexBuilder(types);
  public final RelOptCluster cluster;
  private final RulePlanner planner;
  public final ParameterTypes parameters;

  /** Relations by OID as they were first bound, and the strongest lock that is needed on each. */
  public final Map<Integer, Dependency> dependencies = new LinkedHashMap<>();

  /** What it takes to be allowed to run the statement. */
  public final Accesses accesses = new Accesses();

  public final Coercion coercion;
  public final FunctionResolver resolver;
  public final Collations collations = new Collations(this);

  /** Times each shared result is referred to. */
  public final Map<Integer, Integer> spoolReferences = new HashMap<>();

  /** Outer references made, by identity: their names and places, for errors. */
  public final IdentityHashMap<RexNode, OuterReference> outerReferences = new IdentityHashMap<>();

  /**
   * Operands of ANY and ALL that the subquery's plan computes, by identity, with the rows of the
   * query that they were written in. They may be keys of its groups.
   */
  public final IdentityHashMap<RexNode, CorrelationId> movedOperands = new IdentityHashMap<>(1);

  /** For the test of each field that IS NULL of a row has become: the test of the whole row. */
  public final IdentityHashMap<RexNode, RexCall> rowTests = new IdentityHashMap<>(1);

  /**
   * Whether the SELECT that is being bound has grouping sets. There the call of a short SQL
   * function is another key than its body, so the body takes its place only after keys are matched.
   */
  public boolean isInGroupingSets;

  /** For the calls that grouping sets have kept: their bodies. */
  public final IdentityHashMap<RexNode, RexNode> keptCalls = new IdentityHashMap<>(1);

  /** For columns of a written view that have subqueries: what these call the table's row. */
  public final IdentityHashMap<RexNode, Set<CorrelationId>> rowVariables = new IdentityHashMap<>();

  /** What the column of each scalar subquery is called. */
  public final IdentityHashMap<Expression.ScalarSubquery, String> subqueryNames =
      new IdentityHashMap<>(4);

  /** What the fields are called in the rows that SEARCH and CYCLE add to a query. */
  public final IdentityHashMap<Expression.Row, List<String>> fieldNames = new IdentityHashMap<>(4);

  /** How the computed entries of select lists were written. */
  public final IdentityHashMap<Bound, Expression> writtenTargets = new IdentityHashMap<>(4);

  /** Whether a function in FROM, or one of its arguments, is volatile. */
  public boolean hasVolatileInFrom;

  /** Shared results that stay shared however often they are referred to. */
  public final Set<Integer> materialized = new HashSet<>();

  /** Writes that WITH names, by the numbers under which what they return is kept. */
  public final Map<Integer, RelNode> writes = new LinkedHashMap<>();

  /** The parts of queries around the place that is being bound, outermost first. */
  final List<Recursion.Enclosure> enclosures = new ArrayList<>();

  /** Views that many places read. */
  public final SharedViews sharedViews = new SharedViews(this);

  /** The policies that are being bound. */
  public final NestedPolicies policies = new NestedPolicies();

  /** Takes down what names mean when the query is to be stored; else null. */
  public @Nullable StoredNames storedNames;

  /** Whether the text at hand is one that a query to be stored names, such as a view's. */
  private boolean isBelowStored;

  /** The query of a cursor, whose result names the rows that it was made of; else null. */
  public @Nullable QueryBody cursorQuery;

  /** Whether a literal such as {@code 'now'} was read. */
  public boolean namesPresent;

  private SearchPath searchPath;
  private @Nullable Variables variables;
  private @Nullable Arguments arguments;

  /** OLD and NEW of the rules that fire, by the references that actions read them with. */
  public final IdentityHashMap<TableRef, Namespace.Source> ruleRows = new IdentityHashMap<>();

  /** The query that stands for a row of VALUES in the action of a new rule; null for none. */
  public @Nullable QueryBody ruleValues;

  /** The OID of a view at which a write ends because a rule takes its rows; else 0. */
  public int viewWrittenByRules;

  /** Whether each of the {@link #writes} sees what those before it have written. */
  public boolean areWritesInTurn;

  /** The last SELECT among the actions of the rules that the statement fires. */
  public PlannedStatement.@Nullable RuleQuery ruleQuery;

  private int numbers;
  private int inlined;

  /** How a message names an outer reference, and where it stands. */
  public record OuterReference(String display, int position) {}

  /**
   * Begins the analysis of a statement or of a text of the catalog.
   *
   * @param parameterTypes the types given for {@code $1} on; null where one is to be inferred
   * @param infersParameters whether there may be parameters without given types; else an unknown
   *     {@code $n} is {@code 42P02}
   */
  public Analysis(
      PlanningContext context,
      List<@Nullable SqlType> parameterTypes,
      boolean infersParameters,
      Binders binders) {
    this.binders = binders;
    this.format = context.evaluation().format();
    this.context = context;
    this.planner = new RulePlanner(context.evaluation()::checkCancelled);
    this.cluster = RelOptCluster.create(planner, rex);
    this.catalog = context.catalog();
    this.functions = catalog.functions();
    this.searchPath = context.searchPath();
    this.variables = context.variables();
    this.parameters = new ParameterTypes(parameterTypes, infersParameters, types);
    this.coercion = new Coercion(this);
    this.resolver = new FunctionResolver(this);
  }

  /**
   * Whether the statement will run. A definition does not: it names a tree's root alone, and
   * neither reads nor locks the other tables.
   */
  public boolean isRun() {
    return storedNames == null && !isBelowStored && context.use() != PlanningContext.Use.DEFINITION;
  }

  /** Whether one more call may be replaced by its function's expression. */
  boolean mayInline() {
    return ++inlined <= INLINED_MAX;
  }

  /** Ends the binding of a statement that was cancelled or is too large. */
  public void checkCancelled() {
    planner.checkCancel();
  }

  /** Checks for a cancel before a list of columns is made. */
  public void checkCancelled(int columnCount) {
    planner.checkCancel(1 + columnCount / RulePlanner.COLUMNS_A_STEP);
  }

  /** In whose name rows are read where the binding is now. */
  public RowReader reader() {
    RowReader statement = context.reader();
    return accesses.roleOid() == 0 || statement.equals(RowReader.SERVER)
        ? statement
        : statement.inViewOf(accesses.roleOid());
  }

  /** Where unqualified names are looked up in the text that is being bound. */
  public SearchPath searchPath() {
    return searchPath;
  }

  /**
   * Notes that the text looks a name up in the schema that stands before it, which takes USAGE of
   * the schema. Text of the catalog was checked when it was written.
   */
  public void names(List<String> name, int position) {
    SchemaEntry schema =
        name.size() < 2 || searchPath.isOfCatalog()
            ? null
            : searchPath.schema(catalog, name.get(name.size() - 2));
    if (schema != null) {
      accesses.names(schema.oid(), position);
    }
  }

  /** The type that a name in the text means. */
  public TypeResolver.TypeReference type(TypeName name) {
    names(name.names(), name.position());
    return new TypeResolver(this).resolve(name);
  }

  /** A type as messages name it: with its schema where the search path does not lead to it. */
  String typeName(SqlType type) {
    return SqlNames.type(catalog, context.searchPath(), type);
  }

  /** Variables of the routine that the text being bound is in, or null. */
  public @Nullable Variables variables() {
    return variables;
  }

  /**
   * Whether the text being bound comes from the catalog, from a routine's body that is kept as it
   * was written, or from a dump, which switches the checks of bodies off. There two entries of FROM
   * may have one name, which then means the first: earlier versions stored and dumped such texts.
   */
  public boolean isOfStoredText() {
    return isOfCatalogOrDump() || (variables != null && storedNames == null);
  }

  /** The same without routines' bodies that are kept as they were written. */
  public boolean isOfCatalogOrDump() {
    return searchPath.isOfCatalog()
        || !context.evaluation().session(PlanSettings.class).checksBodies();
  }

  /** Arguments of a function whose expression is bound in the place of its call. */
  public static final class Arguments {
    private final Variables names;
    private final List<RexNode> values;
    private final int[] uses;

    Arguments(Variables names, List<RexNode> values) {
      this.names = names;
      this.values = values;
      this.uses = new int[values.size()];
    }

    public RexNode use(int index) {
      uses[index]++;
      return values.get(index);
    }

    /** The arguments that are computed more often, or less, than for a call. */
    List<RexNode> notUsedOnce() {
      return IntStream.range(0, uses.length)
          .filter(i -> uses[i] != 1)
          .mapToObj(values::get)
          .toList();
    }
  }

  /** The arguments that variables stand for, or null when they are parameters. */
  public @Nullable Arguments arguments() {
    return arguments;
  }

  /**
   * Binds the expression of a function over the arguments of its call.
   *
   * @param path where the function looks up names
   */
  <T> T with(Arguments given, SearchPath path, Supplier<T> binding) {
    Arguments around = arguments;
    arguments = given;
    try {
      return otherText(path, given.names, binding);
    } finally {
      arguments = around;
    }
  }

  /**
   * Binds a text that the catalog keeps, in which a routine's variables are unknown and names mean
   * the same for everybody.
   */
  public <T> T ofCatalog(Supplier<T> binding) {
    return otherText(searchPath.ofCatalog(), null, binding);
  }

  /** Binds a text from outside of the statement, with its own names and positions. */
  private <T> T otherText(SearchPath path, @Nullable Variables names, Supplier<T> binding) {
    SearchPath aroundPath = searchPath;
    Variables aroundVariables = variables;
    StoredNames aroundStored = storedNames;
    boolean wasBelowStored = isBelowStored;
    isBelowStored |= storedNames != null;
    searchPath = path;
    variables = names;
    storedNames = null;
    try {
      return binding.get();
    } finally {
      searchPath = aroundPath;
      variables = aroundVariables;
      storedNames = aroundStored;
      isBelowStored = wasBelowStored;
    }
  }

  /**
   * Binds a part of a query; {@code enclosure} is null where recursive queries may read themselves.
   */
  public <T> T within(Recursion.@Nullable Enclosure enclosure, Supplier<T> binding) {
    if (enclosure == null) {
      return binding.get();
    }
    enclosures.add(enclosure);
    try {
      return binding.get();
    } finally {
      enclosures.removeLast();
    }
  }

  /** A number for a shared result or a recursion, unique in the statement. */
  public int nextNumber() {
    return numbers++;
  }

  public RelDataType relType(SqlType type) {
    return types.of(type);
  }

  /** A constant as of {@link Vector#get}. */
  public RexNode constant(SqlType type, @Nullable Object value) {
    return Folding.constant(rex, type, value);
  }

  public RexNode int4(int value) {
    return constant(BuiltinTypes.INT4, (long) value);
  }

  public RexNode bool(boolean value) {
    return rex.makeLiteral(value);
  }

  /** Reads a literal; errors point at it. */
  public RexNode parse(String text, SqlType type, int typmod, int position) {
    Vector target = Vector.allocate(type.kind(), 1);
    try {
      parse(text, type, typmod, target, 0);
    } catch (OrreryException e) {
      throw e.at(position);
    }
    return constant(type, target.get(0));
  }

  /** Reads a literal into a vector. */
  public void parse(String text, SqlType type, int typmod, Vector target, int row) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    type.codec().parseText(bytes, 0, bytes.length, typmod, literalFormat(), target, row);
    namesPresent = namesPresent || ConstantColumn.mayNamePresent(text, type);
  }

  /** How the literals of the text that is being bound are read. */
  public FormatSettings literalFormat() {
    return searchPath.isOfCatalog() ? format.forStoredText() : format;
  }

  public RexNode form(PgForm.Form form, SqlType type, List<RexNode> operands) {
    RexNode collated = collations.form(form, operands);
    return collated != null
        ? collated
        : rex.makeCall(relType(type), new PgForm(form, relType(type)), operands);
  }

  public RexNode relabel(RexNode operand, SqlType type) {
    return form(new PgForm.Relabel(), type, List.of(operand));
  }

  /** A call of a function. */
  public RexNode call(FunctionDef function, SqlType type, List<RexNode> operands) {
    return call(function, SqlKind.OTHER_FUNCTION, type, operands);
  }

  public RexNode call(FunctionDef function, SqlKind kind, SqlType type, List<RexNode> operands) {
    accesses.calls(function.oid());
    ComparedElements.require(this, function, operands);
    RexNode collated = collations.call(function, kind, type, operands);
    return collated != null
        ? collated
        : rex.makeCall(
            relType(type), new PgOperator(function, kind, relType(type)), List.copyOf(operands));
  }

  /** A call of one of Calcite's own operators, boolean. */
  public RexNode logic(SqlOperator operator, List<RexNode> operands) {
    var flat = new ArrayList<RexNode>();
    for (RexNode operand : operands) {
      // Calcite wants chains of AND and of OR flat.
      if (operand instanceof RexCall call
          && call.getOperator().equals(operator)
          && (operator.getKind() == SqlKind.AND || operator.getKind() == SqlKind.OR)) {
        flat.addAll(call.getOperands());
      } else {
        flat.add(operand);
      }
    }
    return rex.makeCall(relType(BuiltinTypes.BOOL), operator, flat);
  }

  /** Notes that the statement reads or writes a relation, and how it must be locked for that. */
  void depend(int relationOid, LockMode mode) {
    depend(relationOid, mode, Locked.ALWAYS);
  }

  /** Notes a table below a named one. One that is used in different ways is always locked. */
  public void depend(int relationOid, LockMode mode, Locked when) {
    Relation relation = catalog.relation(relationOid);
    if (relation != null) {
      depend(new Dependency(relation, mode, when));
    }
  }

  private void depend(Dependency added) {
    dependencies.merge(
        added.relation().oid(),
        added,
        (a, b) ->
            new Dependency(
                a.relation(),
                a.mode().compareTo(b.mode()) < 0 ? b.mode() : a.mode(),
                a.locked() == b.locked() ? a.locked() : Locked.ALWAYS));
  }

  /** Notes that the statement depends on a relation; a chunk's table is locked before it. */
  public void depend(Relation relation, LockMode mode) {
    if (relation instanceof ChunkRelation chunk) {
      depend(chunk.table().oid(), mode);
      // Not looked up again: a chunk can grow or go while the catalog stays the same.
      depend(new Dependency(chunk, mode));
    } else {
      depend(relation.oid(), mode);
    }
  }

  /** The value of a call of an immutable function of constants; else the expression itself. */
  public RexNode fold(RexNode expression) {
    return Folding.fold(rex, expression);
  }
}
