package org.orrery.sql.timeseries.bucket;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Steps;

/**
 * The functions of gap filling. The binder replaces the calls that fill a grouped query's gaps.
 * Anywhere else, {@code time_bucket_gapfill} computes {@code time_bucket}, and {@code locf} and
 * {@code interpolate} give their first argument.
 */
public final class GapFillFunctions {

  public static final String BUCKET = "time_bucket_gapfill";
  public static final String LOCF = "locf";
  public static final String INTERPOLATE = "interpolate";

  /** A kernel that reads the first {@code readCount} arguments, and is strict in these. */
  private record Unfilled(ScalarKernel kernel, int readCount) implements Steps.Stepped {

    @Override
    public int argument() {
      return 1;
    }

    @Override
    public Steps.Finder finder() {
      return (context, a, row) ->
          kernel instanceof Steps.Stepped stepped && !hasNull(a, row)
              ? stepped.finder().of(context, Arrays.copyOf(a, readCount), row)
              : null;
    }

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      var present = new int[count];
      int presentCount = 0;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (hasNull(arguments, row)) {
          result.setNull(row);
        } else {
          present[presentCount++] = row;
        }
      }
      kernel.evaluate(context, Arrays.copyOf(arguments, readCount), present, presentCount, result);
    }

    private boolean hasNull(Vector[] arguments, int row) {
      for (int i = 0; i < readCount; i++) {
        if (arguments[i].isNull(row)) {
          return true;
        }
      }
      return false;
    }
  }

  private GapFillFunctions() {}

  /** Whether a function is one of these, not a user's function of the same name. */
  public static boolean isOne(FunctionDef function) {
    return function.implementation() instanceof FunctionDef.Implementation.Scalar(Unfilled _);
  }

  /** Their order gives their OIDs. */
  public static void bind(OwnFunctions to) {
    SqlType interval = BuiltinTypes.INTERVAL;
    bucket(to, List.of(interval, BuiltinTypes.TIMESTAMPTZ), TimeBucketKernels.plain());
    bucket(to, List.of(interval, BuiltinTypes.TIMESTAMP), TimeBucketKernels.plain());
    bucket(to, List.of(interval, BuiltinTypes.DATE), TimeBucketKernels.ofDates());
    bucket(
        to,
        List.of(interval, BuiltinTypes.TIMESTAMPTZ, BuiltinTypes.TEXT),
        TimeBucketKernels.inZone());
    bucket(to, List.of(BuiltinTypes.INT2, BuiltinTypes.INT2), TimeBucketKernels.ofIntegers(16));
    bucket(to, List.of(BuiltinTypes.INT4, BuiltinTypes.INT4), TimeBucketKernels.ofIntegers(32));
    bucket(to, List.of(BuiltinTypes.INT8, BuiltinTypes.INT8), TimeBucketKernels.ofIntegers(64));

    var value = new Unfilled(Kernels.identity(), 1);
    to.unfolded(
        LOCF,
        List.of(BuiltinTypes.ANYELEMENT, BuiltinTypes.ANYELEMENT, BuiltinTypes.BOOL),
        List.of("value", "prev", "treat_null_as_missing"),
        List.of("NULL", "false"),
        BuiltinTypes.ANYELEMENT,
        value);
    for (SqlType type :
        List.of(
            BuiltinTypes.INT2,
            BuiltinTypes.INT4,
            BuiltinTypes.INT8,
            BuiltinTypes.FLOAT4,
            BuiltinTypes.FLOAT8)) {
      to.unfolded(
          INTERPOLATE,
          List.of(type, BuiltinTypes.RECORD, BuiltinTypes.RECORD),
          List.of("value", "prev", "next"),
          List.of("NULL::record", "NULL::record"),
          type,
          value);
    }
  }

  /** Declares the overload that begins with a width, a time and perhaps a zone. */
  private static void bucket(OwnFunctions to, List<SqlType> leading, ScalarKernel kernel) {
    SqlType time = leading.get(1);
    var types = new ArrayList<>(leading);
    var names =
        new ArrayList<>(List.of("bucket_width", "ts", "timezone").subList(0, leading.size()));
    types.addAll(List.of(time, time));
    names.addAll(List.of("start", "finish"));
    String missing = "NULL::" + TypeNames.format(time, Typmods.NONE);
    to.unfolded(
        BUCKET,
        types,
        names,
        List.of(missing, missing),
        time,
        new Unfilled(kernel, leading.size()));
  }
}
