package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgTypeFactory;
import org.orrery.sql.session.Variables.Variable;

/** Types of {@code $n}: given by the client, or taken from the first place that needs one. */
public final class ParameterTypes {

  private static final int NUMBER_MAX = 65535;

  private List<@Nullable SqlType> types;
  private final boolean infers;
  private final PgTypeFactory factory;

  ParameterTypes(List<@Nullable SqlType> given, boolean infers, PgTypeFactory factory) {
    this.types = new ArrayList<>(given);
    this.infers = infers;
    this.factory = factory;
  }

  /** {@code $number} where it stands. */
  public Bound reference(int number, int position) {
    if (!exists(number)) {
      throw OrreryException.of(SqlState.UNDEFINED_PARAMETER, "there is no parameter $%d", number)
          .at(position);
    }
    SqlType declared = typeOf(number);
    set(number, declared);
    if (declared == null) {
      return new Bound.Parameter(number - 1, position);
    }
    // Values of a domain are used as what it is over.
    SqlType type = declared.base();
    return new Bound.Value(rex(number - 1, type), type, -1, position).as(declared);
  }

  /** Whether the statement may name {@code $number}. */
  public boolean exists(int number) {
    return number >= 1 && number <= NUMBER_MAX && (infers || number <= types.size());
  }

  /** The type of {@code $number}; null while it has none. */
  public @Nullable SqlType typeOf(int number) {
    return number <= types.size() ? types.get(number - 1) : null;
  }

  /** Notes that {@code $number} is used, and its type if that is known. */
  public void set(int number, @Nullable SqlType type) {
    while (types.size() < number) {
      types.add(null);
    }
    types.set(number - 1, type);
  }

  /**
   * Binds an expression whose parameters are not the statement's; their types go to {@code own}.
   */
  public Bound.Value apart(List<@Nullable SqlType> own, Supplier<Bound.Value> binding) {
    List<@Nullable SqlType> ofStatement = types;
    types = own;
    try {
      return binding.get();
    } finally {
      types = ofStatement;
    }
  }

  /** An operand that is used once more: a parameter has the type that its first use gave it. */
  public Bound again(Bound operand) {
    return operand instanceof Bound.Parameter(int index, int position) && types.get(index) != null
        ? reference(index + 1, position)
        : operand;
  }

  /** Whether a parameter was said to be {@code void}, as JDBC does where results go. */
  public boolean isVoid(int number) {
    return number >= 1 && number <= types.size() && types.get(number - 1) == BuiltinTypes.VOID;
  }

  /** A variable of a routine, whose parameter is known by now. */
  public Bound.Value variable(Variable.Value variable, int position) {

    SqlType type = variable.type().base();
    set(variable.parameter() + 1, type);
    return new Bound.Value(rex(variable.parameter(), type), type, variable.typmod(), position)
        .as(variable.type());
  }

  /** Gives a parameter its type. */
  RexNode resolve(Bound.Parameter parameter, SqlType type) {
    SqlType known = types.get(parameter.index());
    if (known == null) {
      types.set(parameter.index(), type);
    } else if (known != type) {
      throw OrreryException.of(
              SqlState.AMBIGUOUS_PARAMETER,
              "inconsistent types deduced for parameter $%d",
              parameter.index() + 1)
          .withDetail(TypeNames.format(known, -1) + " versus " + TypeNames.format(type, -1))
          .at(parameter.position());
    }
    return rex(parameter.index(), type);
  }

  private RexNode rex(int index, SqlType type) {
    return new RexDynamicParam(factory.of(type), index);
  }

  /** The error of a parameter that nothing gives a type. */
  public static OrreryException undetermined(Bound.Parameter parameter) {
    return OrreryException.of(
            SqlState.INDETERMINATE_DATATYPE,
            "could not determine data type of parameter $%d",
            parameter.index() + 1)
        .at(parameter.position());
  }

  /** All types, when the statement is bound. */
  public List<SqlType> finish() {
    var all = new ArrayList<SqlType>();
    for (int i = 0; i < types.size(); i++) {
      SqlType type = types.get(i);
      if (type == null) {
        throw undetermined(new Bound.Parameter(i, OrreryException.NO_POSITION));
      }
      all.add(type);
    }
    return all;
  }
}
