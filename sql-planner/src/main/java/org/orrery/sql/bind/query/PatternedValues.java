package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.write.Write;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.Expression;

/**
 * Binds a column of long VALUES once, if it has a {@link ColumnPattern}. Its gaps become further
 * columns of constants: literals by their values, parameters by their places. A projection computes
 * the pattern of these, so that no later step of planning meets an expression for each row.
 */
public final class PatternedValues {

  /** Shorter lists are written row by row where that spares numbers of sequences. */
  private static final int ROWS_MIN = Write.FEW_ROWS + 1;

  private final Analysis analysis;
  private final ExpressionBinder binder;
  private final List<List<Expression>> rows;

  /** How many columns the result has. The gaps stand behind them. */
  private final int width;

  private final List<SqlType> gapTypes = new ArrayList<>();
  private final List<Vector> gapValues = new ArrayList<>();
  private final Bound.@Nullable Value[] columns;
  private final boolean isReadWhole;
  private @Nullable Boolean isSuited;

  /**
   * No patterns yet, for a result of {@code width} columns.
   *
   * @param isReadWhole whether all values will be read. Otherwise a projection could lose their
   *     errors
   */
  public PatternedValues(
      ExpressionBinder binder, List<List<Expression>> rows, int width, boolean isReadWhole) {
    this.isReadWhole = isReadWhole;
    this.analysis = binder.scope.analysis;
    this.binder = binder;
    this.rows = rows;
    this.width = width;
    this.columns = new Bound.Value[width];
  }

  /**
   * Whether columns may be bound out of turn. The first use of a parameter gives it its type, so
   * one without a type must occur only once.
   */
  private boolean isSuited() {
    if (isSuited == null) {
      var seen = new BitSet();
      IntPredicate isSettled =
          number -> {
            if (!analysis.parameters.exists(number)
                || (seen.get(number) && analysis.parameters.typeOf(number) == null)) {
              return false;
            }
            seen.set(number);
            return true;
          };
      isSuited =
          rows.size() >= ROWS_MIN
              && analysis.storedNames == null
              && analysis.variables() == null
              && Each.all(
                  rows,
                  row ->
                      row.size() == rows.getFirst().size()
                          && Each.all(row, each -> ColumnPattern.allParameters(each, isSettled)));
    }
    return isSuited;
  }

  /** What a column of the result computes; null if its values are to be bound one by one. */
  public Bound.@Nullable Value of(int column) {
    return columns[column];
  }

  /**
   * Tries to bind the values at one place of all rows.
   *
   * @param column of the result
   * @param conversion gives them its type
   */
  public void bind(int place, int column, Function<Bound, Bound.Value> conversion) {
    List<Expression> first = rows.getFirst();
    // Plain literals are read faster as they are.
    boolean isLiteral = place >= first.size() || ColumnPattern.literal(first.get(place)) != null;
    ColumnPattern pattern =
        !isLiteral && isSuited()
            ? ColumnPattern.of(Each.mapped(rows, row -> row.get(place)))
            : null;
    try {
      columns[column] = pattern == null ? null : bind(pattern, conversion);
    } catch (OrreryException e) {
      // One by one, the values either fit or tell where the first mistake is.
      if (!e.state().isOfStatement()) {
        throw e;
      }
    }
  }

  private Bound.@Nullable Value bind(
      ColumnPattern pattern, Function<Bound, Bound.Value> conversion) {
    var types = new ArrayList<@Nullable SqlType>();
    pattern.gaps().forEach(gap -> types.add(typeOf(gap.getFirst())));
    Bound.Value bound =
        analysis.parameters.apart(types, () -> conversion.apply(binder.bind(pattern.expression())));
    if (!isPlain(bound)
        || (!isReadWhole && !Failures.isTotal(bound.rex()))
        || types.contains(null)) {
      return null;
    }
    var values = new ArrayList<Vector>();
    for (List<Expression> gap : pattern.gaps()) {
      Vector read =
          gap.getFirst() instanceof Expression.Parameter
              ? places(gap)
              : constants(gap, Objects.requireNonNull(types.get(values.size())));
      if (read == null) {
        return null;
      }
      values.add(read);
    }
    var readers = new ArrayList<RexNode>();
    for (int i = 0; i < values.size(); i++) {
      readers.add(
          addGap(pattern.gaps().get(i), Objects.requireNonNull(types.get(i)), values.get(i)));
    }
    RexNode computed =
        bound
            .rex()
            .accept(
                new RexShuttle() {
                  @Override
                  public RexNode visitDynamicParam(RexDynamicParam gap) {
                    return readers.get(gap.getIndex());
                  }
                });
    return new Bound.Value(computed, bound.type(), bound.typmod(), bound.position());
  }

  /** Whether nobody can tell when a value is computed, and its type says all about it. */
  private static boolean isPlain(Bound.Value value) {
    return value.declared() == value.type()
        && !Composites.isAnonymous(value.type())
        && !SubqueryFinder.hasSubquery(value.rex())
        && !Volatility.isVolatile(value.rex())
        && !Failures.callsRoutine(value.rex());
  }

  /** Null for a string, and for a parameter without a type. */
  private @Nullable SqlType typeOf(Expression value) {
    return switch (value) {
      case Expression.Parameter(int number, int _) -> analysis.parameters.typeOf(number);
      case Expression.StringLiteral _ -> null;
      default -> binder.bind(value).type();
    };
  }

  /** Null if the client has declared different types. */
  private @Nullable Vector places(List<Expression> parameters) {
    SqlType declared = typeOf(parameters.getFirst());
    var places = new LongVector(rows.size());
    for (int row = 0; row < rows.size(); row++) {
      int number = ((Expression.Parameter) parameters.get(row)).number();
      if (analysis.parameters.typeOf(number) != declared) {
        return null;
      }
      places.setLong(row, number - 1);
    }
    return places;
  }

  /** Null for numbers of several types, and for strings that their type alone cannot read. */
  private @Nullable Vector constants(List<Expression> literals, SqlType type) {
    if (type == BuiltinTypes.INTERVAL
        || type.element() == BuiltinTypes.INTERVAL
        || (type.isDefined() && type.variety() != SqlType.Variety.ENUM)) {
      return null;
    }
    Vector values = Vector.allocate(type.kind(), rows.size());
    for (int row = 0; row < rows.size(); row++) {
      if (literals.get(row) instanceof Expression.StringLiteral(String text, int _)) {
        analysis.checkCancelled();
        analysis.parse(text, type, -1, values, row);
      } else if (binder.bind(literals.get(row)) instanceof Bound.Value number
          && number.type() == type
          && Folding.isConstant(number.rex())) {
        values.set(row, Folding.value(number.rex()));
      } else {
        return null;
      }
    }
    return values;
  }

  /** Returns what reads the gap's values. */
  private RexNode addGap(List<Expression> gap, SqlType type, Vector values) {
    boolean areParameters = gap.getFirst() instanceof Expression.Parameter;
    SqlType listed = areParameters ? BuiltinTypes.INT4 : type;
    var column = new RexInputRef(width + gapTypes.size(), analysis.relType(listed));
    gapTypes.add(listed);
    gapValues.add(values);
    if (!areParameters) {
      return column;
    }
    gap.forEach(each -> analysis.parameters.set(((Expression.Parameter) each).number(), type));
    FunctionDef reader =
        InternalFunction.PARAMETER.stable(
            List.of(listed), type.base(), PatternedValues::parameters);
    return analysis.call(reader, type.base(), List.of(column));
  }

  private static void parameters(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    ExecutionContext execution = context.session(ExecutionContext.class);
    var places = (LongVector) arguments[0];
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      result.set(row, execution.parameter((int) places.getLong(row)));
    }
  }

  /**
   * The whole VALUES.
   *
   * @param others has the values of the columns without a pattern
   */
  public RelNode build(ValuesBinder.Rows others, List<Target> targets) {
    if (Arrays.stream(columns).allMatch(Objects::isNull)) {
      return others.build(targets);
    }
    for (int column = 0; column < width; column++) {
      if (columns[column] != null) {
        others.setNull(column);
      }
    }
    var all = new ArrayList<>(targets);
    gapTypes.forEach(
        type -> all.add(Target.of("gap", Bound.Value.of(analysis.constant(type, null)))));
    RelNode below = others.build(all, gapValues);
    var computed = new ArrayList<RexNode>();
    for (Bound.Value each : columns) {
      computed.add(each == null ? analysis.rex.makeInputRef(below, computed.size()) : each.rex());
    }
    return Relations.project(below, computed, below.getRowType().getFieldNames().subList(0, width));
  }
}
