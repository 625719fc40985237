package org.orrery.sql.bind;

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
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgTypeFactory;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.Variables;
import org.orrery.storage.api.lock.LockMode;

/**
 * The state that all binders of one statement share: Calcite's cluster, the parameters, and the
 * building of Rex nodes.
 */
final class Analysis {

  /**
   * Calls of SQL functions that a statement replaces by the functions' expressions. Functions that
   * call each other twice would otherwise double a statement with each of them.
   */
  private static final int INLINED_MAX = 4_096;

  final BindContext context;
  final Catalog catalog;
  final FunctionRegistry functions;
  final PgTypeFactory types = new PgTypeFactory();
  final RexBuilder rex = new RexBuilder(types);
  final RelOptCluster cluster;
  private final RulePlanner planner;
  final ParameterTypes parameters;

  /** Relations and the strongest lock that the statement needs on each. */
  final Map<Integer, LockMode> dependencies = new LinkedHashMap<>();

  /** What it takes to be allowed to run the statement. */
  final Accesses accesses = new Accesses();

  final Coercion coercion;
  final FunctionResolver resolver;
  final Collations collations = new Collations(this);

  /** Times each shared result is referred to. */
  final Map<Integer, Integer> spoolReferences = new HashMap<>();

  /** Outer references made, by identity: their names and places, for errors. */
  final IdentityHashMap<RexNode, OuterReference> outerReferences = new IdentityHashMap<>();

  /** For the test of each field that IS NULL of a row has become: the test of the whole row. */
  final IdentityHashMap<RexNode, RexCall> rowTests = new IdentityHashMap<>(1);

  /** For columns of a written view that have subqueries: what these call the table's row. */
  final IdentityHashMap<RexNode, Set<CorrelationId>> rowVariables = new IdentityHashMap<>();

  /** What the column of each scalar subquery is called. */
  final IdentityHashMap<Expression.ScalarSubquery, String> subqueryNames = new IdentityHashMap<>(4);

  /** What the fields are called in the rows that SEARCH and CYCLE add to a query. */
  final IdentityHashMap<Expression.Row, List<String>> fieldNames = new IdentityHashMap<>(4);

  /** How the computed entries of select lists were written. */
  final IdentityHashMap<Bound, Expression> writtenTargets = new IdentityHashMap<>(4);

  /** Shared results that stay shared however often they are referred to. */
  final Set<Integer> materialized = new HashSet<>();

  /** Writes that WITH names, by the numbers under which what they return is kept. */
  final Map<Integer, RelNode> writes = new LinkedHashMap<>();

  /** The parts of queries around the place that is being bound, outermost first. */
  final List<Recursion.Enclosure> enclosures = new ArrayList<>();

  /** Views that many places read. */
  final SharedViews sharedViews = new SharedViews(this);

  /** The policies that are being bound. */
  final NestedPolicies policies = new NestedPolicies();

  /** Takes down what names mean when the query is to be stored; else null. */
  @Nullable StoredNames storedNames;

  /** The query of a cursor, whose result names the rows that it was made of; else null. */
  @Nullable QueryBody cursorQuery;

  /** Whether a literal such as {@code 'now'} was read. */
  boolean namesPresent;

  private SearchPath searchPath;
  private @Nullable Variables variables;
  private @Nullable Arguments arguments;

  /** OLD and NEW of the rules that fire, by the references that actions read them with. */
  final IdentityHashMap<TableRef, FromBinder.Source> ruleRows = new IdentityHashMap<>();

  /** The OID of a view at which a write ends because a rule takes its rows; else 0. */
  int viewWrittenByRules;

  /** Whether each of the {@link #writes} sees what those before it have written. */
  boolean areWritesInTurn;

  /** The last SELECT among the actions of the rules that the statement fires. */
  PlannedStatement.@Nullable RuleQuery ruleQuery;

  private int numbers;
  private int inlined;

  /** How a message names an outer reference, where it stands, and its fields if it is a record. */
  record OuterReference(String display, int position, List<OutputColumn> fields) {}

  Analysis(BindContext context) {
    this.context = context;
    this.planner = new RulePlanner(context.cancellation());
    this.cluster = RelOptCluster.create(planner, rex);
    this.catalog = context.catalog();
    this.functions = catalog.functions();
    this.searchPath = context.searchPath();
    this.variables = context.variables();
    this.parameters = new ParameterTypes(context, types);
    this.coercion = new Coercion(this);
    this.resolver = new FunctionResolver(this);
  }

  /** Whether one more call may be replaced by its function's expression. */
  boolean mayInline() {
    return ++inlined <= INLINED_MAX;
  }

  /** Ends the binding of a statement that was cancelled or is too large. */
  void checkCancelled() {
    planner.checkCancel();
  }

  /** Checks for a cancel before a list of columns is made. */
  void checkCancelled(int columnCount) {
    planner.checkCancel(1 + columnCount / RulePlanner.COLUMNS_A_STEP);
  }

  /** In whose name rows are read where the binding is now. */
  RowReader reader() {
    RowReader statement = context.reader();
    return accesses.roleOid() == 0 || statement.equals(RowReader.SERVER)
        ? statement
        : new RowReader(accesses.roleOid(), statement.isRefusing());
  }

  /** Where unqualified names are looked up in the text that is being bound. */
  SearchPath searchPath() {
    return searchPath;
  }

  /**
   * Notes that the text looks a name up in the schema that stands before it, which takes USAGE of
   * the schema. Text of the catalog was checked when it was written.
   */
  void names(List<String> name, int position) {
    SchemaEntry schema =
        name.size() < 2 || searchPath.isOfCatalog()
            ? null
            : searchPath.schema(catalog, name.get(name.size() - 2));
    if (schema != null) {
      accesses.names(schema.oid(), position);
    }
  }

  /** The type that a name in the text means. */
  TypeResolver.TypeReference type(TypeName name) {
    names(name.names(), name.position());
    return new TypeResolver(this).resolve(name);
  }

  /** A type as messages name it: with its schema where the search path does not lead to it. */
  String typeName(SqlType type) {
    return SqlNames.type(catalog, context.searchPath(), type);
  }

  /** Variables of the routine that the text being bound is in, or null. */
  @Nullable Variables variables() {
    return variables;
  }

  /**
   * Whether the text being bound comes from the catalog, or from a routine's body that is kept as
   * it was written. There two entries of FROM may have one name, which then means the first:
   * earlier versions stored such texts.
   */
  boolean isOfStoredText() {
    return searchPath.isOfCatalog() || (variables != null && storedNames == null);
  }

  /** Arguments of a function whose expression is bound in the place of its call. */
  static final class Arguments {
    private final Variables names;
    private final List<RexNode> values;
    private final int[] uses;

    Arguments(Variables names, List<RexNode> values) {
      this.names = names;
      this.values = values;
      this.uses = new int[values.size()];
    }

    RexNode use(int index) {
      uses[index]++;
      return values.get(index);
    }

    /** Whether no argument is computed more often, or less, than for a call. */
    boolean areCheap() {
      for (int i = 0; i < uses.length; i++) {
        boolean isCall = values.get(i) instanceof RexCall;
        if (isCall && uses[i] != 1) {
          return false;
        }
      }
      return true;
    }
  }

  /** The arguments that variables stand for, or null when they are parameters. */
  @Nullable Arguments arguments() {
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
  <T> T ofCatalog(Supplier<T> binding) {
    return otherText(searchPath.ofCatalog(), null, binding);
  }

  /** Binds a text from outside of the statement, with its own names and positions. */
  private <T> T otherText(SearchPath path, @Nullable Variables names, Supplier<T> binding) {
    SearchPath aroundPath = searchPath;
    Variables aroundVariables = variables;
    StoredNames aroundStored = storedNames;
    searchPath = path;
    variables = names;
    storedNames = null;
    try {
      return binding.get();
    } finally {
      searchPath = aroundPath;
      variables = aroundVariables;
      storedNames = aroundStored;
    }
  }

  /**
   * Binds a part of a query; {@code enclosure} is null where recursive queries may read themselves.
   */
  <T> T within(Recursion.@Nullable Enclosure enclosure, Supplier<T> binding) {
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
  int nextNumber() {
    return numbers++;
  }

  RelDataType relType(SqlType type) {
    return types.of(type);
  }

  /** A constant as of {@link Vector#get}. */
  RexNode constant(SqlType type, @Nullable Object value) {
    if (type == BuiltinTypes.BOOL && value instanceof Long number) {
      return rex.makeLiteral(number != 0);
    }
    return form(new PgForm.Constant(value), type, List.of());
  }

  RexNode int4(int value) {
    return constant(BuiltinTypes.INT4, (long) value);
  }

  RexNode bool(boolean value) {
    return rex.makeLiteral(value);
  }

  /** Reads a literal; errors point at it. */
  RexNode parse(String text, SqlType type, int typmod, int position) {
    Vector target = Vector.allocate(type.kind(), 1);
    try {
      parse(text, type, typmod, target, 0);
    } catch (OrreryException e) {
      throw e.at(position);
    }
    return constant(type, target.get(0));
  }

  /** Reads a literal into a vector. */
  void parse(String text, SqlType type, int typmod, Vector target, int row) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    type.codec().parseText(bytes, 0, bytes.length, typmod, context.format(), target, row);
    namesPresent = namesPresent || ConstantColumn.mayNamePresent(text, type);
  }

  RexNode form(PgForm.Form form, SqlType type, List<RexNode> operands) {
    RexNode collated = collations.form(form, operands);
    return collated != null
        ? collated
        : rex.makeCall(relType(type), new PgForm(form, relType(type)), operands);
  }

  RexNode relabel(RexNode operand, SqlType type) {
    return form(new PgForm.Relabel(), type, List.of(operand));
  }

  /** A call of a function. */
  RexNode call(FunctionDef function, SqlType type, List<RexNode> operands) {
    return call(function, SqlKind.OTHER_FUNCTION, type, operands);
  }

  RexNode call(FunctionDef function, SqlKind kind, SqlType type, List<RexNode> operands) {
    accesses.calls(function.oid());
    ComparedElements.require(this, function, operands);
    RexNode collated = collations.call(function, kind, type, operands);
    return collated != null
        ? collated
        : rex.makeCall(
            relType(type), new PgOperator(function, kind, relType(type)), List.copyOf(operands));
  }

  /** A call of one of Calcite's own operators, boolean. */
  RexNode logic(SqlOperator operator, List<RexNode> operands) {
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
    dependencies.merge(relationOid, mode, (a, b) -> a.compareTo(b) < 0 ? b : a);
  }

  /** Notes that the statement depends on a relation; a chunk needs its table too. */
  void depend(Relation relation, LockMode mode) {
    depend(relation.oid(), mode);
    if (relation instanceof ChunkRelation chunk) {
      depend(chunk.table().oid(), mode);
    }
  }

  /** The value of a call of an immutable function of constants; else the expression itself. */
  RexNode fold(RexNode expression) {
    return Folding.fold(this, expression);
  }
}
