package org.orrery.sql.function.aggregate;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.FoldedText;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.aggregate.ExtremeAccumulator.RowOrder;
import org.orrery.sql.function.kernel.SmallNumerics;
import org.orrery.sql.function.math.MoneyFunctions;
import org.orrery.sql.function.time.TimetzFunctions;

/** Binds the aggregates. */
public final class Aggregates {

  private Aggregates() {}

  /** Binds all families. */
  public static void bindAll(Bindings to) {
    TransitionFunctions.bind(to);
    to.aggregate((_, _, _) -> new CountAccumulator(true), "count()");
    to.aggregate((_, _, _) -> new CountAccumulator(false), "count(any)");
    bindSums(to);
    bindExtremes(to, true);
    bindExtremes(to, false);
    bindVariances(to);
    bindRegressions(to);
    bindOrderedSets(to);
    bindFolds(to);
    bindCollections(to);
    BitAggregates.bind(to);
    RangeAggregates.bind(to);
    OpaqueStates.bind(to);
  }

  /** A statistic of doubles, by PostgreSQL's steps or exact. */
  private record OfMoments(CentralSums.Statistic statistic, Supplier<Accumulator> bySteps)
      implements AggregateFunction {

    @Override
    public Accumulator accumulator(
        EvaluationContext context, List<SqlType> argumentTypes, SqlType resultType) {
      return bySteps.get();
    }

    @Override
    public AggregateFunction exact() {
      return (_, _, _) -> new ExactMomentsAccumulator(statistic);
    }
  }

  private static void bindVariances(Bindings to) {
    for (String name :
        new String[] {"variance", "var_samp", "var_pop", "stddev", "stddev_samp", "stddev_pop"}) {
      boolean isSample = !name.endsWith("_pop");
      boolean isDeviation = name.startsWith("std");
      var result = new VarianceAccumulator.Result(isSample, isDeviation);
      to.aggregate(
          new OfMoments(result, () -> new VarianceAccumulator(result)),
          name + "(float4)",
          name + "(float8)");
      to.aggregate(
          (_, _, _) -> new NumericVarianceAccumulator(isSample, isDeviation),
          name + "(int2)",
          name + "(int4)",
          name + "(int8)",
          name + "(numeric)");
    }
  }

  /** {@code min} or {@code max} of texts whose case does not count. */
  public static AggregateFunction ofFolded(boolean isMax) {
    return (_, _, _) ->
        new ExtremeAccumulator.OfRows(
            isMax,
            PhysicalKind.BYTES,
            RowOrder.preferringLast(
                isMax,
                (a, rowA, b, rowB) ->
                    FoldedText.compare((BytesVector) a, rowA, (BytesVector) b, rowB)));
  }

  /** Makes the order of a type's values, for one thread. */
  @FunctionalInterface
  public interface Ordering {
    RowOrder of(SqlType type);
  }

  /** {@code min} or {@code max} by an order of their own. */
  public static AggregateFunction ofOrder(boolean isMax, Ordering ordering) {
    return (_, types, _) ->
        new ExtremeAccumulator.OfRows(
            isMax, types.getFirst().kind(), ordering.of(types.getFirst().base()));
  }

  private static void bindRegressions(Bindings to) {
    for (RegressionAccumulator.Result result : RegressionAccumulator.Result.values()) {
      String name = result.name().toLowerCase(Locale.ROOT);
      boolean isPlain = name.startsWith("c") && result != RegressionAccumulator.Result.COUNT;
      to.aggregate(
          new OfMoments(result, () -> new RegressionAccumulator(result)),
          (isPlain ? name : "regr_" + name) + "(float8,float8)");
    }
  }

  private static void bindOrderedSets(Bindings to) {
    to.aggregate(
        new Percentile(true),
        "percentile_cont(float8,float8)",
        "percentile_cont(float8,interval)",
        "percentile_cont(_float8,float8)",
        "percentile_cont(_float8,interval)");
    to.aggregate(
        new Percentile(false),
        "percentile_disc(float8,anyelement)",
        "percentile_disc(_float8,anyelement)");
    to.aggregate(
        AggregateFunction.ordered((_, types, _) -> new ModeAccumulator(types.getFirst())),
        "mode(anyelement)");
  }

  private record Percentile(boolean isContinuous) implements AggregateFunction {
    @Override
    public Accumulator accumulator(
        EvaluationContext context, List<SqlType> types, SqlType resultType) {
      return new OrderedSetAccumulator(new Percentiles(isContinuous, types.getLast()));
    }

    @Override
    public boolean keepsOrder() {
      return true;
    }

    @Override
    public @Nullable AggregateFunction unsorted(SqlType valueType, boolean isDescending) {
      var percentiles = new Percentiles(isContinuous, valueType);
      return PercentileAccumulator.suits(valueType)
          ? (_, _, _) -> new PercentileAccumulator(percentiles, isDescending)
          : null;
    }
  }

  private static void bindFolds(Bindings to) {
    to.aggregate((_, _, _) -> new TruthAccumulator(true), "bool_and(bool)", "every(bool)");
    to.aggregate((_, _, _) -> new TruthAccumulator(false), "bool_or(bool)");
    for (String type : new String[] {"int2", "int4", "int8"}) {
      String argument = "(" + type + ")";
      to.aggregate((_, _, _) -> new FoldAccumulator((a, b) -> a & b, -1), "bit_and" + argument);
      to.aggregate((_, _, _) -> new FoldAccumulator((a, b) -> a | b, 0), "bit_or" + argument);
      to.aggregate((_, _, _) -> new FoldAccumulator((a, b) -> a ^ b, 0), "bit_xor" + argument);
    }
  }

  private static void bindCollections(Bindings to) {
    to.aggregate(
        AggregateFunction.ordered((_, _, _) -> new StringAccumulator()),
        "string_agg(text,text)",
        "string_agg(bytea,bytea)");
    to.aggregate(
        AggregateFunction.ordered((_, types, _) -> new ArrayAccumulator(types.get(0))),
        "array_agg(anynonarray)");
    to.aggregate(
        AggregateFunction.ordered(
            (_, types, _) -> new StateAccumulator(() -> new ArraysState(types.getFirst()))),
        "array_agg(anyarray)");
    to.aggregate(
        AggregateFunction.ordered((_, _, _) -> new StateAccumulator(XmlState::new)), "xmlagg(xml)");
    to.aggregate((_, _, _) -> new IntervalSumAccumulator(false), "sum(interval)");
    to.aggregate((_, _, _) -> new IntervalSumAccumulator(true), "avg(interval)");
  }

  private static void bindSums(Bindings to) {
    to.aggregate(
        (_, _, _) -> new IntegerSumAccumulator(IntegerSumAccumulator.Result.BIGINT_SUM),
        "sum(int2)",
        "sum(int4)");
    to.aggregate(
        (_, _, _) -> new IntegerSumAccumulator(IntegerSumAccumulator.Result.NUMERIC_SUM),
        "sum(int8)");
    to.aggregate(
        (_, _, _) -> new IntegerSumAccumulator(IntegerSumAccumulator.Result.AVERAGE),
        "avg(int2)",
        "avg(int4)",
        "avg(int8)");
    to.aggregate((_, _, _) -> new FoldAccumulator(MoneyFunctions::sum, 0), "sum(money)");
    to.aggregate((_, _, _) -> new DoubleSumAccumulator(false, true), "sum(float4)");
    to.aggregate((_, _, _) -> new DoubleSumAccumulator(false, false), "sum(float8)");
    to.aggregate((_, _, _) -> new DoubleSumAccumulator(true, true), "avg(float4)");
    to.aggregate((_, _, _) -> new DoubleSumAccumulator(true, false), "avg(float8)");
    to.aggregate(MovingNumericSum.function(false), "sum(numeric)");
    to.aggregate(MovingNumericSum.function(true), "avg(numeric)");
  }

  private static Accumulator unsignedExtreme(boolean isMax) {
    return new FoldAccumulator(
        (a, b) -> isMax == (Long.compareUnsigned(a, b) > 0) ? a : b, isMax ? 0 : -1);
  }

  private static void bindExtremes(Bindings to, boolean isMax) {
    String name = isMax ? "max" : "min";
    for (String type :
        new String[] {
          "int2",
          "int4",
          "int8",
          "oid",
          "date",
          "time",
          "timestamp",
          "timestamptz",
          "anyenum",
          "tid",
          "money"
        }) {
      to.aggregate((_, _, _) -> new ExtremeAccumulator.OfLongs(isMax), name + "(" + type + ")");
    }
    to.aggregate((_, _, _) -> unsignedExtreme(isMax), name + "(xid8)", name + "(pg_lsn)");
    to.aggregate(
        (_, _, _) -> new ExtremeAccumulator.OfDoubles(isMax), name + "(float4)", name + "(float8)");
    to.aggregate(
        (_, _, _) ->
            new ExtremeAccumulator.OfRows(
                isMax,
                PhysicalKind.BYTES,
                (a, rowA, b, rowB) ->
                    BytesVector.compare((BytesVector) a, rowA, (BytesVector) b, rowB)),
        name + "(text)",
        name + "(inet)");
    to.aggregate(ofOrder(isMax, _ -> TimetzFunctions::compare), name + "(timetz)");
    to.aggregate(
        ofOrder(isMax, type -> (a, rowA, b, rowB) -> TypeOrder.compare(type, a, rowA, b, rowB)),
        name + "(anyarray)");
    to.aggregate(
        (_, _, _) ->
            new ExtremeAccumulator.OfRows(
                isMax,
                PhysicalKind.BYTES,
                (a, rowA, b, rowB) ->
                    CharacterTypes.comparePadded((BytesVector) a, rowA, (BytesVector) b, rowB)),
        name + "(bpchar)");
    to.aggregate(
        (_, _, _) ->
            new ExtremeAccumulator.OfRows(
                isMax,
                PhysicalKind.NUMERIC,
                RowOrder.preferringLast(isMax, SmallNumerics::compare)),
        name + "(numeric)");
    to.aggregate(
        (_, _, _) ->
            new ExtremeAccumulator.OfRows(
                isMax,
                PhysicalKind.INTERVAL,
                RowOrder.preferringLast(
                    isMax,
                    (a, rowA, b, rowB) ->
                        ((IntervalVector) a)
                            .getInterval(rowA)
                            .compareTo(((IntervalVector) b).getInterval(rowB)))),
        name + "(interval)");
  }
}
