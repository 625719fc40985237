package org.orrery.sql.rule;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgTypeFactory;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.plan.estimate.TableStatistics;

/** The state that the planning of one statement shares. Used by one thread. */
public final class PlanContext {

  /** Above the numbers Calcite gives to correlation variables of one statement. */
  private static final int CORRELATIONS_FIRST = 1 << 20;

  private static final Map<String, Comparison> SYMBOLS =
      Map.of(
          "=", Comparison.EQUAL,
          "<", Comparison.LESS,
          "<=", Comparison.LESS_OR_EQUAL,
          ">", Comparison.GREATER,
          ">=", Comparison.GREATER_OR_EQUAL);

  private final Catalog catalog;
  private final PgTypeFactory types;
  private final RexBuilder rexBuilder;
  private final RowEstimates estimates;
  private final AtomicInteger nextCorrelation;
  private UnaryOperator<RexNode> given = UnaryOperator.identity();
  private @Nullable Function<RexNode, Expr> lowering;
  private @Nullable RelNode outermostLimit;
  private Map<Expr, Expr.Constant> values = Map.of();

  public PlanContext(Catalog catalog, RexBuilder rexBuilder, TableStatistics statistics) {
    this(catalog, rexBuilder, statistics, CORRELATIONS_FIRST);
  }

  /**
   * For plans inside of another, whose numbers for bindings are below {@code correlationsFirst}.
   */
  public PlanContext(
      Catalog catalog, RexBuilder rexBuilder, TableStatistics statistics, int correlationsFirst) {
    this.nextCorrelation = new AtomicInteger(correlationsFirst);
    this.catalog = catalog;
    this.types = (PgTypeFactory) rexBuilder.getTypeFactory();
    this.rexBuilder = rexBuilder;
    this.estimates = new RowEstimates(catalog, statistics);
  }

  /**
   * Has a statement's {@link Switches} and {@link GivenLimits} replaced by what a function gives.
   */
  public void decideBy(RelNode statement, UnaryOperator<RexNode> decision) {
    outermostLimit = GivenLimits.outermost(statement);
    given = decision;
  }

  /** A switch or a count as a constant; the value itself if the plan must serve any. */
  RexNode decided(RexNode value) {
    return given.apply(value);
  }

  /** Lets rules compare expressions with those of indexes, which are lowered already. */
  public void lowerBy(Function<RexNode, Expr> function) {
    lowering = function;
  }

  /** An expression without subqueries as it would run; null without {@link #lowerBy}. */
  @Nullable Expr lowered(RexNode value) {
    return lowering == null ? null : lowering.apply(value);
  }

  /** Whether a node of the bound statement limits the statement's own rows. */
  boolean isOutermostLimit(RelNode node) {
    return node.equals(outermostLimit);
  }

  /** Says what some expressions of parameters come to in all runs of the plan. */
  public void assume(Map<Expr, Expr.Constant> known) {
    values = known;
  }

  /** See {@link #assume}. */
  public Map<Expr, Expr.Constant> values() {
    return values;
  }

  public Catalog catalog() {
    return catalog;
  }

  public PgTypeFactory types() {
    return types;
  }

  public RexBuilder rexBuilder() {
    return rexBuilder;
  }

  /** Rows of a table, roughly. */
  public double rowsOf(int tableOid) {
    return estimates.rowsOf(tableOid);
  }

  /** Sizes of the statement's results. */
  public RowEstimates estimates() {
    return estimates;
  }

  /** A number for a binding of outer values, unique in the statement. */
  public int nextCorrelation() {
    return nextCorrelation.getAndIncrement();
  }

  /** The function of a comparison between two types. */
  public FunctionDef comparison(SqlKind kind, SqlType left, SqlType right) {
    return comparison(kind.sql, left, right);
  }

  /** The function of a comparison operator by its symbol. */
  public FunctionDef comparison(String symbol, SqlType left, SqlType right) {
    FunctionDef exact = find(OperatorDef.comparing(symbol, left), left, right);
    if (exact != null) {
      return exact;
    }
    FunctionDef asText = find(symbol, textual(left), textual(right));
    if (asText != null) {
      return asText;
    }
    String polymorphic = left == right ? polymorphic(left) : null;
    FunctionDef ofAny = polymorphic == null ? null : byName(symbol, polymorphic);
    if (ofAny != null) {
      return ofAny;
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "operator does not exist: %s %s %s",
        left.name(),
        symbol,
        right.name());
  }

  /** What a value compares by, and an index keeps: of a {@code citext} its lower case. */
  public Expr compared(Expr value) {
    if (value.type() != BuiltinTypes.CITEXT) {
      return value;
    }
    FunctionDef lower = catalog.functions().functions("lower").getFirst();
    return new Expr.Call(
        lower, List.of(new Expr.Relabel(value, BuiltinTypes.TEXT)), BuiltinTypes.TEXT);
  }

  /** The ordering comparison a function stands behind, or null. */
  public @Nullable Comparison ordering(FunctionDef function) {
    String symbol = catalog.functions().symbol(function);
    if (symbol == null) {
      return null;
    }
    // ~<~ and its siblings compare bytes, as < does in a plan.
    boolean isOfBytes =
        Oids.isBuiltIn(function.oid()) && function.name().startsWith("text_pattern_");
    return SYMBOLS.get(isOfBytes ? symbol.replace("~", "") : symbol);
  }

  /** Whether a function stands behind a built-in {@code =}. */
  public boolean isEquality(FunctionDef function) {
    return Oids.isBuiltIn(function.oid()) && ordering(function) == Comparison.EQUAL;
  }

  /** Whether a function stands behind a built-in {@code <>}. */
  public boolean isInequality(FunctionDef function) {
    return Oids.isBuiltIn(function.oid()) && "<>".equals(catalog.functions().symbol(function));
  }

  /**
   * The built-in comparison of the same types as another, by its symbol; null unless both go by one
   * total order.
   */
  @Nullable FunctionDef sibling(FunctionDef comparison, String symbol) {
    List<SqlType> compared = comparison.argumentTypes();
    if (!Oids.isBuiltIn(comparison.oid())
        || (ordering(comparison) == null && !isInequality(comparison))
        || !compared.stream().allMatch(ScanOrder::isRanged)) {
      return null;
    }
    FunctionDef found = find(symbol, compared.getFirst(), compared.getLast());
    return found != null && Oids.isBuiltIn(found.oid()) ? found : null;
  }

  /** {@code operand op ANY (array)} or {@code op ALL (array)}. */
  public Expr quantified(Expr operand, Expr array, FunctionDef operator, boolean isAll) {
    SqlType element = Objects.requireNonNull(array.type().element());
    boolean isMembership =
        (isAll ? isInequality(operator) : isEquality(operator))
            // A hash table would not see the error of anonymous records with fields of other types.
            && element != BuiltinTypes.RECORD
            && !HashKeys.isGeometric(element)
            && ScanOrder.isSame(operand.type(), element);
    return new Expr.Quantified(operand, array, operator, isAll, isMembership);
  }

  private @Nullable FunctionDef find(String symbol, SqlType left, SqlType right) {
    for (OperatorDef operator : catalog.functions().operators(symbol)) {
      if (operator.left() == left && operator.right() == right) {
        return operator.function();
      }
    }
    return null;
  }

  private @Nullable FunctionDef byName(String symbol, String typeName) {
    for (OperatorDef operator : catalog.functions().operators(symbol)) {
      if (operator.right().name().equals(typeName)) {
        return operator.function();
      }
    }
    return null;
  }

  /** The pseudo-type whose comparisons a type uses; null for types with their own. */
  private static @Nullable String polymorphic(SqlType type) {
    return switch (type.variety()) {
      case ENUM -> "anyenum";
      case RANGE -> "anyrange";
      case MULTIRANGE -> "anymultirange";
      case COMPOSITE -> "record";
      default -> type.isArray() ? "anyarray" : null;
    };
  }

  /** varchar has no operators of its own: it compares as text; the reg types compare as oid. */
  private static SqlType textual(SqlType type) {
    if (type == BuiltinTypes.VARCHAR || type == BuiltinTypes.PG_NODE_TREE) {
      return BuiltinTypes.TEXT;
    }
    if (type == BuiltinTypes.CIDR) {
      return BuiltinTypes.INET;
    }
    if (type.name().startsWith("reg")) {
      return BuiltinTypes.OID;
    }
    return type;
  }
}
