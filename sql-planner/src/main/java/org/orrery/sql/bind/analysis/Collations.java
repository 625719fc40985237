package org.orrery.sql.bind.analysis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.function.collation.CollatedFunctions;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.ast.Expression;

/**
 * Derives the collations of a statement's expressions, and gives them their effect while calls are
 * made: comparisons get sort keys as operands, other functions a variant. The algebra knows nothing
 * of collations. A statement that meets only the default collation pays nothing.
 */
public final class Collations {

  /** {@code lower(text)}. */
  private static final int LOWER_OID = 870;

  private final Analysis analysis;

  /** By the identity of a {@link RexNode}, or of a {@link Bound} that has no type yet. */
  private final IdentityHashMap<Object, @Nullable DerivedCollation> known =
      new IdentityHashMap<>(4);

  Collations(Analysis analysis) {
    this.analysis = analysis;
  }

  /** The collation of a column or domain that is declared with an OID; 0 stands for the default. */
  public @Nullable DerivedCollation declared(int oid) {
    CollationEntry entry = oid == 0 ? null : TextObjects.COLLATIONS.find(analysis.catalog, oid);
    return entry == null
        ? null
        : new DerivedCollation(entry, false, OrreryException.NO_POSITION, null);
  }

  /** Says that an expression just made reads a column, or the result of a subquery. */
  public void column(RexNode value, @Nullable DerivedCollation collation, int position) {
    if (collation != null) {
      known.put(value, collation.asColumn(position));
    }
  }

  /** Gives an expression just made the collation of the value that it stands for. */
  RexNode standingFor(RexNode value, RexNode made) {
    if (!known.isEmpty()) {
      known.put(made, of(value));
    }
    return made;
  }

  /** What stands for the result of an aggregate, window function or set-returning function. */
  public RexNode result(RexNode value, ResolvedCall call) {
    DerivedCollation collation = of(call.arguments());
    if (collation != null && isCollatable(value)) {
      known.put(value, collation);
    }
    return Composites.isAnonymous(call.type())
        ? RecordKeys.shaped(
            analysis, value, Composites.passedOn(call.function(), call.arguments(), this))
        : value;
  }

  /** {@code operand COLLATE name}. */
  public Bound collate(Bound operand, Expression.Collate clause) {
    int position = clause.position();
    if (!operand.isUnknown() && !SortKeys.isCollatable(operand.type())) {
      throw CollatedFunctions.notCollatable(operand.type()).at(position);
    }
    analysis.names(clause.collation(), position);
    CollationEntry entry;
    try {
      entry =
          TextObjects.COLLATIONS.require(
              analysis.catalog, analysis.searchPath(), clause.collation());
    } catch (OrreryException e) {
      throw e.at(position);
    }
    return with(operand, new DerivedCollation(entry, true, position, null));
  }

  /**
   * A value that has become one of a domain, whose collation it takes unless that is the default.
   */
  Bound.Value ofDomain(Bound.Value value, SqlType domain) {
    DerivedCollation own = declared(ColumnCollations.ofType(analysis.catalog, domain));
    return own == null ? value : (Bound.Value) with(value, own.asColumn(value.position()));
  }

  /** A literal or parameter that has got its type keeps its COLLATE clause. */
  Bound.Value typed(Bound written, Bound.Value value) {
    DerivedCollation collation = known.isEmpty() ? null : known.get(written);
    return collation == null || !isCollatable(value.rex())
        ? value
        : (Bound.Value) with(value, collation);
  }

  /** The operand of CASE for the value of a WHEN, whose COLLATE clause overrides the operand's. */
  public Bound yielding(Bound operand, Bound when) {
    DerivedCollation other = of(when);
    return other != null && other.isExplicit() && of(operand) != null
        ? with(operand, null)
        : operand;
  }

  private Bound with(Bound operand, @Nullable DerivedCollation collation) {
    if (!(operand instanceof Bound.Value value)) {
      known.put(operand, collation);
      return operand;
    }
    RexNode copy = copy(value.rex());
    known.put(copy, collation);
    return new Bound.Value(copy, value.type(), value.typmod(), value.position());
  }

  /** A value with a collation in the place of its own, if its type has collations. */
  RexNode under(RexNode value, @Nullable DerivedCollation collation) {
    DerivedCollation own = of(value);
    boolean isSame =
        DerivedCollation.oid(own) == DerivedCollation.oid(collation)
            && (own != null && own.isExplicit()) == (collation != null && collation.isExplicit());
    if (isSame || !isCollatable(value)) {
      return value;
    }
    RexNode copy = copy(value);
    known.put(copy, collation);
    return copy;
  }

  /** An equal expression of another identity, so that rules still recognise it. */
  private RexNode copy(RexNode value) {
    return switch (value) {
      case Namespace.ColumnRef column ->
          new Namespace.ColumnRef(column.column(), column, column.display(), column.position());
      case RexInputRef input -> new RexInputRef(input.getIndex(), input.getType());
      case RexCall call when !(call instanceof RexSubQuery) ->
          call.clone(call.getType(), call.getOperands());
      case RexDynamicParam parameter when parameter.getClass() == RexDynamicParam.class ->
          new RexDynamicParam(parameter.getType(), parameter.getIndex());
      default -> analysis.relabel(value, typeOf(value));
    };
  }

  private static SqlType typeOf(RexNode value) {
    return PgRelType.typeOf(value.getType());
  }

  private static boolean isCollatable(RexNode value) {
    return value.getType() instanceof PgRelType type && SortKeys.isCollatable(type.type());
  }

  @Nullable DerivedCollation of(Bound value) {
    return value instanceof Bound.Value typed ? of(typed.rex()) : known.get(value);
  }

  public @Nullable DerivedCollation of(RexNode value) {
    if (known.isEmpty() || known.containsKey(value)) {
      return known.get(value);
    }
    DerivedCollation collation =
        value instanceof RexCall call && isCollatable(call) ? of(call.getOperands()) : null;
    known.put(value, collation);
    return collation;
  }

  @Nullable DerivedCollation of(List<RexNode> operands) {
    DerivedCollation merged = null;
    for (int i = 0; i < operands.size() && !known.isEmpty(); i++) {
      merged = DerivedCollation.merge(merged, of(operands.get(i)));
    }
    return merged;
  }

  /** An entry of a select list with its collation, which outlasts rewritings of its value. */
  public Target noted(Target target) {
    return known.isEmpty()
        ? target
        : target.withCollation(of(target.value())).withFields(collatedFields(target));
  }

  /** The fields of a row that a select list makes, with their collations. */
  private List<OutputColumn> collatedFields(Target target) {
    List<OutputColumn> fields = Composites.shape(target.value(), this);
    return fields.isEmpty() ? target.fields() : fields;
  }

  /** Says that an expression just made stands for a field of an anonymous record. */
  RexNode field(RexNode value, OutputColumn field, int position) {
    column(value, declared(field.collationOid()), position);
    return RecordKeys.shaped(analysis, value, field.fields());
  }

  /** A function, aggregate or set-returning function for the collation of its arguments. */
  public FunctionDef function(FunctionDef function, List<RexNode> arguments) {
    return variant(function, of(arguments));
  }

  private static FunctionDef variant(FunctionDef function, @Nullable DerivedCollation derived) {
    return derived == null
        ? function
        : CollatedFunctions.under(
            function, derived.collation(), derived.rival() == null ? derived.entry().oid() : 0);
  }

  /** A call whose collation changes what is called, or its operands; else null. */
  @Nullable RexNode call(FunctionDef function, SqlKind kind, SqlType type, List<RexNode> operands) {
    boolean isByBounds = function.oid() == SortKeys.OF_FIELDS.oid();
    if (isByBounds || function.oid() == SortKeys.OF_FIELD_TEXTS.oid()) {
      RexNode value = operands.getFirst();
      RexNode keyed = RecordKeys.stored(analysis, value, isByBounds);
      return keyed.equals(value) ? null : analysis.call(function, type, List.of(keyed));
    }
    DerivedCollation derived = of(operands);
    if (derived == null) {
      boolean isOrder = isBuckets(function);
      List<RexNode> keys =
          isOrder || kind.belongsTo(SqlKind.BINARY_COMPARISON)
              ? ofRecords(function, isOrder ? SqlKind.LESS_THAN : kind, operands)
              : null;
      return keys == null ? null : analysis.call(function, kind, type, keys);
    }
    if (isBuckets(function) && needsKeys(derived, SqlKind.LESS_THAN, operands.getFirst())) {
      return analysis.call(
          function,
          type,
          List.of(key(operands.get(0), derived), keysOfElements(operands.get(1), derived)));
    }
    if (function.name().equals("pg_collation_for")) {
      String name =
          derived.rival() == null
              ? TextObjects.COLLATIONS.sqlName(
                  analysis.catalog, analysis.context.searchPath(), derived.entry().oid())
              : null;
      return analysis.constant(type, name == null ? null : name.getBytes(StandardCharsets.UTF_8));
    }
    // An operator's function may be called by its name.
    boolean isByName =
        kind == SqlKind.OTHER_FUNCTION && type == BuiltinTypes.BOOL && operands.size() == 2;
    SqlKind comparison = isByName ? kindOf(function) : kind;
    if (comparison != SqlKind.OTHER_FUNCTION
        && needsKeys(derived, comparison, operands.getFirst())) {
      return analysis.call(ofKeys(comparison), comparison, type, keys(operands, derived));
    }
    FunctionDef variant = variant(function, derived);
    return variant.name().equals(function.name()) ? null : analysis.call(variant, type, operands);
  }

  private static boolean isBuckets(FunctionDef function) {
    return function.name().equals("width_bucket") && function.schema().equals("pg_catalog");
  }

  /** The keys of two compared rows with like fields, or arrays of them; null if they need none. */
  private @Nullable List<RexNode> ofRecords(
      FunctionDef function, SqlKind kind, List<RexNode> operands) {
    if (!Oids.isBuiltIn(function.oid())) {
      return null;
    }
    RexNode model = RecordKeys.model(analysis, operands.getFirst(), operands.getLast());
    if (model == null) {
      return RecordKeys.ofTwoTypes(analysis, operands.getFirst(), operands.getLast(), kind);
    }
    List<RexNode> keys =
        operands.stream().map(each -> RecordKeys.of(analysis, each, model, kind)).toList();
    return keys.equals(operands) ? null : keys;
  }

  /** A value without its collation, for an order by bytes. */
  public RexNode plain(RexNode value) {
    if (of(value) == null) {
      return value;
    }
    RexNode copy = copy(value);
    known.put(copy, null);
    return copy;
  }

  /** Applies the operands' collation to a form that compares. */
  @Nullable RexNode form(PgForm.Form form, List<RexNode> operands) {
    FunctionDef function =
        switch (form) {
          case PgForm.In in -> in.equality();
          case PgForm.IsDistinct test -> test.equality();
          case PgForm.Quantified quantified -> quantified.operator();
          default -> null;
        };
    if (function != null
        && operands.size() == 2
        && RecordKeys.holdsRows(typeOf(operands.getFirst()))) {
      SqlKind comparison = kindOf(function);
      List<RexNode> keys =
          comparison == SqlKind.OTHER_FUNCTION ? null : ofRecords(function, comparison, operands);
      return keys == null ? null : analysis.form(form, BuiltinTypes.BOOL, keys);
    }
    DerivedCollation derived = function == null ? null : of(operands);
    if (function == null || derived == null) {
      return null;
    }
    SqlKind kind = kindOf(function);
    boolean hasKeys =
        kind != SqlKind.OTHER_FUNCTION && needsKeys(derived, kind, operands.getFirst());
    FunctionDef other = hasKeys ? ofKeys(kind) : variant(function, derived);
    if (other.name().equals(function.name())) {
      return null;
    }
    if (form instanceof PgForm.Quantified(_, boolean isAll)) {
      List<RexNode> compared =
          hasKeys
              ? List.of(key(operands.get(0), derived), keysOfElements(operands.get(1), derived))
              : operands;
      return analysis.form(new PgForm.Quantified(other, isAll), BuiltinTypes.BOOL, compared);
    }
    List<RexNode> keys = keys(operands, derived);
    if (form instanceof PgForm.IsDistinct(_, boolean isNegated)) {
      return analysis.form(new PgForm.IsDistinct(other, isNegated), BuiltinTypes.BOOL, keys);
    }
    RexNode listed =
        analysis.form(
            new PgForm.ArrayOf(false), BuiltinTypes.BYTEA_ARRAY, keys.subList(1, keys.size()));
    return analysis.form(
        new PgForm.Quantified(other, false), BuiltinTypes.BOOL, List.of(keys.getFirst(), listed));
  }

  private RexNode keysOfElements(RexNode array, DerivedCollation derived) {
    SqlType element = Objects.requireNonNull(typeOf(array).element());
    RexNode key = key(analysis.rex.makeInputRef(analysis.relType(element), 0), derived);
    return analysis.form(new PgForm.ArrayCast(key), BuiltinTypes.BYTEA_ARRAY, List.of(array));
  }

  /** Which comparison a function is, as an operator; OTHER_FUNCTION for none. */
  public SqlKind kindOf(FunctionDef function) {
    for (String symbol : List.of("=", "<>", "<", "<=", ">", ">=")) {
      for (OperatorDef operator : analysis.functions.operators(symbol)) {
        if (operator.function().oid() == function.oid()) {
          return OperatorResolver.kind(operator);
        }
      }
    }
    return SqlKind.OTHER_FUNCTION;
  }

  private FunctionDef ofKeys(SqlKind comparison) {
    return Objects.requireNonNull(
            new OperatorResolver(analysis).onType(comparison.sql, BuiltinTypes.BYTEA))
        .function();
  }

  /** Whether bytes cannot answer a comparison. No collation changes which citexts are equal. */
  private static boolean needsKeys(DerivedCollation derived, SqlKind comparison, RexNode value) {
    Collation collation = derived.collation();
    boolean isEquality = comparison == SqlKind.EQUALS || comparison == SqlKind.NOT_EQUALS;
    return isCollatable(value)
        && !(isEquality && typeOf(value).base() == BuiltinTypes.CITEXT)
        && (collation == null
            || !(isEquality ? collation.isDeterministic() : collation.isBytewise()));
  }

  private List<RexNode> keys(List<RexNode> values, DerivedCollation derived) {
    return values.stream().map(value -> key(value, derived)).toList();
  }

  private RexNode key(RexNode value, DerivedCollation derived) {
    RexNode text = typeOf(value) == BuiltinTypes.CITEXT ? inLowerCase(value) : value;
    return analysis.fold(
        analysis.call(variant(SortKeys.FUNCTION, derived), BuiltinTypes.BYTEA, List.of(text)));
  }

  /** As {@link #sortedBy}, if the value is volatile. */
  public static @Nullable RexNode volatileUnder(RexNode key) {
    RexNode value = sortedBy(key);
    return value != null && Volatility.isVolatile(value) ? value : null;
  }

  /** The value of which an expression is the sort key; else null. */
  public static @Nullable RexNode sortedBy(RexNode key) {
    return key instanceof RexCall call
            && call.getOperator() instanceof PgOperator operator
            && operator.function().oid() == SortKeys.FUNCTION.oid()
        ? call.getOperands().getFirst()
        : null;
  }

  /** A citext is folded under the default collation, whatever collation orders it. */
  private RexNode inLowerCase(RexNode value) {
    FunctionDef lower = Objects.requireNonNull(analysis.functions.function(LOWER_OID));
    return analysis.call(
        lower, BuiltinTypes.TEXT, List.of(plain(analysis.relabel(value, BuiltinTypes.TEXT))));
  }

  /** What stands for a value in a comparison: the value itself, or its sort key. */
  public RexNode compared(RexNode value, @Nullable DerivedCollation derived, SqlKind comparison) {
    return derived != null
            && comparison != SqlKind.OTHER_FUNCTION
            && needsKeys(derived, comparison, value)
        ? key(value, derived)
        : value;
  }

  /** Whether values of a type may compare by keys although they have no collation. */
  public boolean mayHaveKeys(SqlType type) {
    return RecordKeys.holdsRows(type) || UsersOrder.of(analysis, type, SqlKind.EQUALS) != null;
  }

  /** What rows are sorted by in the place of a value. */
  public RexNode ordered(RexNode value) {
    return keyOfRows(value, value, of(value), SqlKind.LESS_THAN);
  }

  /** What rows are grouped by in the place of a value. */
  public RexNode grouped(RexNode value) {
    return grouped(value, value);
  }

  /** As above, for a column that holds the values of an expression. */
  public RexNode grouped(RexNode column, RexNode written) {
    return keyOfRows(column, written, of(written), SqlKind.EQUALS);
  }

  private RexNode keyOfRows(
      RexNode value, RexNode written, @Nullable DerivedCollation derived, SqlKind comparison) {
    UsersOrder users = UsersOrder.of(analysis, typeOf(value), comparison);
    if (users != null) {
      return users.key(analysis, value);
    }
    if (derived == null) {
      return RecordKeys.of(analysis, value, written, comparison);
    }
    derived.requireOne();
    return compared(value, derived, comparison);
  }

  /**
   * Rows with sort keys behind their columns.
   *
   * @param columns what stands for each column that was asked for: the column itself or its key
   */
  public record Keyed(RelNode rel, List<Integer> columns) {}

  /** Adds the keys that some columns need for a comparison; the rows begin with the targets. */
  public Keyed keyed(RelNode rel, List<Target> targets, List<Integer> columns, SqlKind comparison) {
    return keyed(rel, targets, columns, comparison, Map.of());
  }

  /** As above; {@code usings} has the orders that replace the types' own, by places in columns. */
  public Keyed keyed(
      RelNode rel,
      List<Target> targets,
      List<Integer> columns,
      SqlKind comparison,
      Map<Integer, UsersOrder> usings) {
    if (usings.isEmpty()
        && Each.all(
            Each.mapped(columns, targets::get),
            target -> target.collation() == null && !mayHaveKeys(target.value().type()))) {
      return new Keyed(rel, columns);
    }
    var values = new ArrayList<RexNode>(analysis.rex.identityProjects(rel.getRowType()));
    var names = new ArrayList<>(rel.getRowType().getFieldNames());
    var places = new ArrayList<Integer>();
    for (int column : columns) {
      Target target = targets.get(column);
      RexNode written =
          target.value() instanceof Bound.Value value ? value.rex() : values.get(column);
      if (Composites.shape(written, this).isEmpty() && !target.fields().isEmpty()) {
        written = RecordKeys.ofShape(analysis, target.fields());
      }
      UsersOrder using = usings.get(places.size());
      RexNode key =
          using == null
              ? keyOfRows(values.get(column), written, target.collation(), comparison)
              : using.key(analysis, values.get(column));
      if (!values.contains(key)) {
        names.add("$key" + values.size());
        values.add(key);
      }
      places.add(values.indexOf(key));
    }
    return new Keyed(places.equals(columns) ? rel : Relations.project(rel, values, names), places);
  }

  /** The aggregate call that gives one of the equal values in a group. */
  public AggregateCalls.Call representative(RexNode value) {
    FunctionDef first = CollatedFunctions.first(analysis.functions.functions("max").getFirst());
    return new AggregateCalls.Call(first, typeOf(value), List.of(value), null, false, List.of());
  }

  /** The arguments of a call; for {@code first} and {@code last} the second one is a key. */
  public List<RexNode> keyedArguments(FunctionDef function, List<RexNode> arguments) {
    boolean isChoice =
        Oids.isBuiltIn(function.oid())
            && arguments.size() == 2
            && (function.name().equals("first") || function.name().equals("last"));
    return isChoice ? List.of(arguments.getFirst(), ordered(arguments.getLast())) : arguments;
  }

  /**
   * A call of {@code first} or {@code last} with the key of its second argument, or of {@code mode}
   * with a key before its value. For arrays of records that need keys, {@code min} and {@code max}
   * become the first value in their order.
   */
  private AggregateCalls.Call chosenByKeys(AggregateCalls.Call call) {
    List<RexNode> arguments = call.arguments();
    String name = Oids.isBuiltIn(call.function().oid()) ? call.function().name() : "";
    List<RexNode> choosing = keyedArguments(call.function(), arguments);
    if (!choosing.equals(arguments)) {
      return new AggregateCalls.Call(
          call.function(), call.type(), choosing, call.filter(), call.isDistinct(), call.order());
    }
    if (name.equals("mode") && !grouped(arguments.getFirst()).equals(arguments.getFirst())) {
      List<RexNode> keyed = List.of(grouped(arguments.getFirst()), arguments.getFirst());
      return new AggregateCalls.Call(
          call.function(), call.type(), keyed, call.filter(), false, call.order());
    }
    if ((!name.equals("min") && !name.equals("max")) || !RecordKeys.holdsRows(call.type())) {
      return call;
    }
    RexNode value = arguments.getFirst();
    var order = List.of(new AggregateCalls.Order(value, name.equals("max"), false));
    return ordered(value).equals(value)
        ? call
        : new AggregateCalls.Call(
            CollatedFunctions.first(call.function()),
            call.type(),
            arguments,
            call.filter(),
            false,
            order);
  }

  /** An aggregate call that compares, sorts and tells its arguments apart by their collations. */
  public AggregateCalls.Call aggregate(AggregateCalls.Call written) {
    AggregateCalls.Call call = chosenByKeys(written);
    List<RexNode> arguments =
        call.isDistinct()
            ? call.arguments().stream().map(this::grouped).toList()
            : call.arguments();
    FunctionDef function = function(call.function(), call.arguments());
    var order = new ArrayList<AggregateCalls.Order>();
    for (AggregateCalls.Order by : call.order()) {
      order.add(new AggregateCalls.Order(ordered(by.rex()), by.isDescending(), by.nullsFirst()));
    }
    if (arguments.equals(call.arguments()) || function.name().equals("count")) {
      return new AggregateCalls.Call(
          function, call.type(), arguments, call.filter(), call.isDistinct(), order);
    }
    arguments.forEach(key -> order.add(new AggregateCalls.Order(key, false, false)));
    var keyed = new ArrayList<>(call.arguments());
    keyed.add(analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, arguments));
    return new AggregateCalls.Call(
        CollatedFunctions.distinctByKeys(function),
        call.type(),
        keyed,
        call.filter(),
        false,
        order);
  }
}
