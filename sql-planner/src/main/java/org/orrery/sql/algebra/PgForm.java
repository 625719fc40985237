package org.orrery.sql.algebra;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Numeric;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.function.FunctionDef;

/**
 * The operator of a Rex call that is not a function: constants, conversions and SQL's special
 * syntax. The call has the operands; the fixed parts are in {@link #form()}.
 */
public final class PgForm extends SqlFunction {

  /** What a call with a {@link PgForm} means; each lowers to the executor's form of its name. */
  public sealed interface Form {}

  /** A constant as given by {@link org.orrery.data.Vector#get}, of the call's type; no operands. */
  public record Constant(@Nullable Object value) implements Form {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Constant(var that)
          && (value instanceof byte[] bytes
              ? that instanceof byte[] thatBytes && Arrays.equals(bytes, thatBytes)
              : Objects.equals(value, that) && isSameScale(value, that));
    }

    /** Numerics compare by value; 1.0 and 1.00 are still different constants. */
    private static boolean isSameScale(@Nullable Object a, @Nullable Object b) {
      return !(a instanceof Numeric) || a.toString().equals(String.valueOf(b));
    }

    @Override
    public int hashCode() {
      return value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value);
    }

    @Override
    public String toString() {
      return value instanceof byte[] bytes
          ? "'" + new String(bytes, StandardCharsets.UTF_8) + "'"
          : String.valueOf(value);
    }
  }

  /** Conversion of the one operand through text. */
  public record TextCast(int typmod) implements Form {}

  /**
   * Conversion of the one operand, an array.
   *
   * @param element conversion of one element, which is column 0
   */
  public record ArrayCast(RexNode element) implements Form {}

  /** The one operand seen as the call's type. */
  public record Relabel() implements Form {}

  /** The one operand, a record or an array of records, whose fields only the binder knows. */
  public record Shaped(List<FunctionDef.OutputColumn> fields) implements Form {}

  /** The one operand, a direct argument of an ordered-set aggregate. Only the binder has it. */
  public record Direct() implements Form {}

  /** IS [NOT] DISTINCT FROM of two operands. */
  public record IsDistinct(FunctionDef equality, boolean isNegated) implements Form {
    @Override
    public String toString() {
      return (isNegated ? "IsNotDistinct:" : "IsDistinct:") + equality.name();
    }
  }

  /** The first operand = ANY of the others, all constants. */
  public record In(FunctionDef equality) implements Form {
    @Override
    public String toString() {
      return "In:" + equality.name();
    }
  }

  /** First operand, operator, ANY or ALL of the second, an array. */
  public record Quantified(FunctionDef operator, boolean isAll) implements Form {
    @Override
    public String toString() {
      return (isAll ? "All:" : "Any:") + operator.name();
    }
  }

  /** ARRAY[operands]. */
  public record ArrayOf(boolean isNested) implements Form {}

  /**
   * The one operand, for which a domain's rules must hold. Two forms for one type are equal, though
   * their rules may hold kernels that only equal themselves.
   *
   * @param typeOid the domain, or the type whose parts have domains
   */
  public record Constrained(int typeOid, List<TableTarget.Check> rules) implements Form {
    public Constrained {
      rules = List.copyOf(rules);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Constrained that && typeOid == that.typeOid;
    }

    @Override
    public int hashCode() {
      return typeOid;
    }
  }

  /** First operand, an array, subscripted by the others. */
  public record Subscript() implements Form {}

  /** The last operand, which reads the others as {@link Held}; they are computed once. */
  public record Let() implements Form {}

  /** An operand of the innermost {@link Let} around it. */
  public record Held(int index) implements Form {}

  /** ROW(operands), whose fields have names or not. */
  public record RowOf(List<String> names) implements Form {}

  /**
   * A subquery whose captured values are the call's operands, after the left side of a quantified
   * comparison if there is one, a value for each column. Made of {@code RexSubQuery} before any
   * rewriting, so that rules see (and shift) what it reads of its row.
   *
   * @param kind what becomes of its rows
   * @param plan its query, where {@link Outer} reads the captured values
   * @param correlation the number in those
   * @param operators comparisons of ANY and ALL, one for each column; none for other kinds
   */
  public record Subquery(
      Expr.Subquery.Kind kind, RelNode plan, int correlation, List<FunctionDef> operators)
      implements Form {

    public Subquery {
      operators = List.copyOf(operators);
    }

    /** Whether it is a value that reads nothing of the row. It may read rows further out. */
    public boolean isOneValue() {
      return (kind == Expr.Subquery.Kind.SCALAR || kind == Expr.Subquery.Kind.ARRAY)
          && correlation < 0;
    }

    /** Where the captured values begin among the call's operands. */
    public int firstCaptured() {
      return operators.size();
    }

    @Override
    public String toString() {
      return kind + "#" + correlation;
    }
  }

  /** Captured value {@code index} of the subquery of that number; no operands. */
  public record Outer(int correlation, int index) implements Form {}

  /**
   * Shared by all forms: a statement may have millions of constants, so none has what it can do
   * without.
   */
  private static final SqlIdentifier NAME = new SqlIdentifier("form", SqlParserPos.ZERO);

  private final Form form;
  private final RelDataType resultType;

  /** An operator for calls of a form with a type. */
  public PgForm(Form form, RelDataType resultType) {
    super(NAME, null, null, null, null, SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.form = form;
    this.resultType = resultType;
  }

  /** The column that an operand is, also a {@code varchar} one that is read as text; else null. */
  public static @Nullable RexInputRef column(RexNode operand) {
    if (operand instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof Relabel
        && PgRelType.typeOf(call.getType()) == BuiltinTypes.TEXT
        && call.getOperands().getFirst() instanceof RexInputRef text
        && PgRelType.typeOf(text.getType()) == BuiltinTypes.VARCHAR) {
      return text;
    }
    return operand instanceof RexInputRef column ? column : null;
  }

  /** What tells calls apart in a plan's text. */
  @Override
  public String getName() {
    return form.toString();
  }

  @Override
  public String toString() {
    return getName();
  }

  @Override
  public RelDataType inferReturnType(SqlOperatorBinding call) {
    return resultType;
  }

  @Override
  public boolean isDeterministic() {
    return switch (form) {
      case Quantified quantified -> !quantified.operator().isVolatile();
      case IsDistinct distinct -> !distinct.equality().isVolatile();
      default -> true;
    };
  }

  /** What a call means. */
  public Form form() {
    return form;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PgForm that
        && form.equals(that.form)
        && resultType.equals(that.resultType);
  }

  @Override
  public int hashCode() {
    return Objects.hash(form, resultType);
  }
}
