package org.orrery.sql.routine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.collation.CollatedFunctions;
import org.orrery.sql.function.collation.InheritsCollation;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.session.SessionAccess;

/**
 * A user's aggregate. Its functions are looked up when it runs, as they are then.
 *
 * @param builtIn the built-in aggregate that runs in their place; null for none
 * @param collationOid the collation of its arguments, under which its functions run; 0 for the
 *     default
 */
public record RoutineAggregate(
    RoutineEntry routine,
    AggregateParts parts,
    @Nullable AggregateFunction builtIn,
    int collationOid)
    implements AggregateFunction, InheritsCollation {

  /**
   * A function of the aggregate with the types that it works on.
   *
   * @param arguments types of its arguments
   */
  record Step(
      int oid, ScalarKernel kernel, boolean isStrict, List<SqlType> arguments, SqlType result) {}

  @Override
  public FunctionDef.Implementation under(int oid) {
    return new FunctionDef.Implementation.Aggregate(
        new RoutineAggregate(routine, parts, builtIn, oid));
  }

  @Override
  public Accumulator accumulator(
      EvaluationContext context, List<SqlType> argumentTypes, SqlType resultType) {
    if (builtIn != null) {
      return builtIn.accumulator(context, argumentTypes, resultType);
    }
    AggregateParts.Moving plain =
        new AggregateParts.Moving(
            parts.transitionOid(),
            0,
            parts.stateType().oid(),
            0,
            parts.initialValue(),
            parts.finalOid(),
            parts.isFinalExtra(),
            parts.finalModify());
    return accumulator(plain, context, argumentTypes, resultType);
  }

  /**
   * The part of an ordered-set aggregate that reads rows. It takes the arguments of WITHIN GROUP,
   * and its result is the last state.
   */
  public AggregateFunction states() {
    return AggregateFunction.ordered(
        (context, argumentTypes, state) -> {
          var given = new ArrayList<>(List.of(state));
          given.addAll(argumentTypes);
          String initial = parts.initialValue();
          return new RoutineAccumulator(
              context,
              step(context, parts.transitionOid(), given, state),
              null,
              null,
              initial == null ? null : value(initial, state, context.format()));
        });
  }

  @Override
  public AggregateFunction moving() {
    AggregateParts.Moving moving = parts.moving();
    // An opaque moving state is that of the built-in aggregate which runs anyway.
    return moving == null || moving.stateTypeOid() == BuiltinTypes.INTERNAL.oid()
        ? this
        : (context, types, result) -> accumulator(moving, context, types, result);
  }

  private Accumulator accumulator(
      AggregateParts.Moving mode,
      EvaluationContext context,
      List<SqlType> argumentTypes,
      SqlType resultType) {
    SqlType declared = SessionAccess.of(context).catalog().type(mode.stateTypeOid());
    SqlType state = routine.actual(Objects.requireNonNull(declared), argumentTypes).base();
    var given = new ArrayList<SqlType>();
    given.add(state);
    given.addAll(argumentTypes);
    String initial = mode.initialValue();
    return new RoutineAccumulator(
        context,
        step(context, mode.transitionOid(), given, state),
        mode.finalOid() == 0
            ? null
            : step(
                context, mode.finalOid(), mode.isFinalExtra() ? given : List.of(state), resultType),
        mode.inverseOid() == 0 ? null : step(context, mode.inverseOid(), given, state),
        initial == null ? null : value(initial, state, context.format()));
  }

  /** The value that a text means, as given by {@link Vector#get}. */
  public static @Nullable Object value(String text, SqlType type, FormatSettings format) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    SqlType plain = type.base();
    Vector value = Vector.allocate(plain.kind(), 1);
    plain.codec().parseText(bytes, 0, bytes.length, -1, format, value, 0);
    return value.get(0);
  }

  private Step step(EvaluationContext context, int oid, List<SqlType> arguments, SqlType result) {
    Catalog catalog = SessionAccess.of(context).catalog();
    FunctionDef function = catalog.functions().function(oid);
    if (function == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "function with OID %s does not exist",
          Integer.toUnsignedString(oid));
    }
    if (collationOid != 0 && arguments.stream().anyMatch(SortKeys::isCollatable)) {
      function =
          CollatedFunctions.under(
              function, ColumnCollations.of(catalog, collationOid), collationOid);
    }
    if (!(function.implementation() instanceof FunctionDef.Implementation.Scalar(var kernel))) {
      throw Invariant.broken(function.name() + " is not a scalar function");
    }
    return new Step(
        oid, kernel.forTypes(arguments, result), function.isStrict(), arguments, result);
  }

  /** Functions of users run on the session's thread, and may look at the order of rows. */
  @Override
  public boolean keepsOrder() {
    return true;
  }
}
