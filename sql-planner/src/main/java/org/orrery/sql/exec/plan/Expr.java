package org.orrery.sql.exec.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Numeric;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;

/** An expression over an input row. Boolean forms follow SQL's three-valued logic. */
public sealed interface Expr {

  /** Type of the value. */
  SqlType type();

  /** Column {@code index} of the input. */
  record Input(int index, SqlType type) implements Expr {}

  /** A value as given by {@link org.orrery.data.Vector#get}. */
  record Constant(@Nullable Object value, SqlType type) implements Expr {
    /**
     * Bytes are compared too, so expressions that were equal stay so on another node. 1.0 and 1.00
     * differ, for one cannot stand for the other.
     */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Constant that
          && Objects.deepEquals(withScale(value), withScale(that.value))
          && type.equals(that.type);
    }

    @Override
    public int hashCode() {
      return value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value);
    }

    private static @Nullable Object withScale(@Nullable Object value) {
      return value instanceof Numeric number && number.isFinite() ? number.value() : value;
    }
  }

  /**
   * The statement's parameter {@code $index+1}; with a negative index a value of {@link
   * PhysicalPlan.WithInits}.
   */
  record Parameter(int index, SqlType type) implements Expr {
    /** The value at a place among the plan's inits. */
    public static Parameter ofInit(int place, SqlType type) {
      return new Parameter(~place, type);
    }

    /** Whether the value is known only once the plan runs. */
    public boolean isInit() {
      return index < 0;
    }
  }

  /**
   * A column of the row that an enclosing {@link PhysicalPlan.NestedLoop} or subquery binds.
   *
   * @param correlation number of the binding, unique in the plan
   * @param index column of the bound row
   */
  record Outer(int correlation, int index, SqlType type) implements Expr {}

  /** A call of a scalar function, or of the function behind an operator or cast. */
  record Call(FunctionDef function, List<Expr> arguments, SqlType type) implements Expr {
    public Call {
      arguments = List.copyOf(arguments);
    }

    /** A call of a function of one argument. */
    public static Call of(FunctionDef function, Expr argument) {
      return new Call(function, List.of(argument), function.returnType());
    }
  }

  /** Conversion through the text form, applying {@code typmod} (-1 for none). */
  record TextCast(Expr operand, SqlType type, int typmod) implements Expr {}

  /**
   * Conversion of an array, element by element.
   *
   * @param element over one column with the elements
   */
  record ArrayCast(Expr operand, Expr element, SqlType type) implements Expr {}

  /** The same value seen as another type of the same physical kind. */
  record Relabel(Expr operand, SqlType type) implements Expr {}

  /** AND of at least two. Later operands are not evaluated for rows already false. */
  record And(List<Expr> operands) implements Expr {
    public And {
      operands = List.copyOf(operands);
    }

    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /** OR of at least two. Later operands are not evaluated for rows already true. */
  record Or(List<Expr> operands) implements Expr {
    public Or {
      operands = List.copyOf(operands);
    }

    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /** NOT. */
  record Not(Expr operand) implements Expr {
    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /** IS NULL, or IS NOT NULL when {@code isNegated}. */
  record IsNull(Expr operand, boolean isNegated) implements Expr {
    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /** IS TRUE or IS FALSE (by {@code value}), or their negations. */
  record IsBoolean(Expr operand, boolean value, boolean isNegated) implements Expr {
    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /**
   * IS DISTINCT FROM, or IS NOT DISTINCT FROM when {@code isNegated}.
   *
   * @param equality the function of {@code =} on these types
   */
  record IsDistinct(Expr left, Expr right, FunctionDef equality, boolean isNegated)
      implements Expr {
    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /** Searched CASE. Only the branch taken is evaluated for a row. */
  record Case(List<When> whens, Expr otherwise, SqlType type) implements Expr {
    public Case {
      whens = List.copyOf(whens);
    }

    /** A branch. */
    public record When(Expr condition, Expr result) {}
  }

  /** An expression that reads some values several times, which are computed once for each row. */
  record Let(List<Expr> values, Expr body) implements Expr {
    public Let {
      values = List.copyOf(values);
    }

    @Override
    public SqlType type() {
      return body.type();
    }
  }

  /** A value of the innermost {@link Let} whose body this is in. */
  record Held(int index, SqlType type) implements Expr {}

  /** The first operand that is not NULL; later ones are evaluated only where needed. */
  record Coalesce(List<Expr> operands, SqlType type) implements Expr {
    public Coalesce {
      operands = List.copyOf(operands);
    }
  }

  /**
   * {@code operand = ANY (constants)}, from IN lists and constant arrays; NOT is around it.
   *
   * @param values distinct constants of the operand's type, not NULL
   * @param hasNull whether NULL was among them
   */
  record In(Expr operand, List<Object> values, boolean hasNull) implements Expr {
    public In {
      values = List.copyOf(values);
    }

    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }
  }

  /**
   * {@code operand op ANY (array)} or {@code op ALL (array)}.
   *
   * @param isMembership whether it is {@code = ANY} or {@code <> ALL}, and a hash table of the
   *     elements answers it
   */
  record Quantified(
      Expr operand, Expr array, FunctionDef operator, boolean isAll, boolean isMembership)
      implements Expr {
    @Override
    public SqlType type() {
      return BuiltinTypes.BOOL;
    }

    /** The same comparison of other values of the same types. */
    public Quantified of(Expr otherOperand, Expr otherArray) {
      return new Quantified(otherOperand, otherArray, operator, isAll, isMembership);
    }
  }

  /** ARRAY[…]; elements are of the element type, or arrays when {@code isNested}. */
  record ArrayOf(List<Expr> elements, boolean isNested, SqlType type) implements Expr {
    public ArrayOf {
      elements = List.copyOf(elements);
    }
  }

  /** {@code array[i][j]…}; NULL when out of bounds. */
  record Subscript(Expr array, List<Expr> indexes, SqlType type) implements Expr {
    public Subscript {
      indexes = List.copyOf(indexes);
    }
  }

  /** The operand, which must keep a domain's rules; each is over a row of the one value. */
  record Constrained(Expr operand, List<TableTarget.Check> rules, SqlType type) implements Expr {
    public Constrained {
      rules = List.copyOf(rules);
    }
  }

  /** ROW(…), as a record value; {@code names} of the fields, or none. */
  record RowOf(List<Expr> fields, List<String> names, SqlType type) implements Expr {
    public RowOf {
      names = List.copyOf(names);
      fields = List.copyOf(fields);
    }
  }

  /**
   * A subquery run for each row (or once, when it binds nothing).
   *
   * @param kind what becomes of its rows
   * @param plan the subquery
   * @param correlation number under which {@link Outer} finds the captured values in the plan; -1
   *     when it captures none
   * @param captures expressions over the input row whose values the plan reads as columns of the
   *     bound row
   * @param operands left side of a quantified comparison, for each column of the plan; none for
   *     other kinds
   * @param operators comparison function of ANY and ALL for each column; several are equalities
   * @param isByKey whether the comparison holds exactly where the operands and the plan's columns
   *     are equal as keys of a hash table
   * @param membership another way to answer EXISTS; null when there is none
   */
  record Subquery(
      Kind kind,
      PhysicalPlan plan,
      int correlation,
      List<Expr> captures,
      List<Expr> operands,
      List<FunctionDef> operators,
      boolean isByKey,
      @Nullable Membership membership,
      SqlType type)
      implements Expr {

    public Subquery {
      captures = List.copyOf(captures);
      operands = List.copyOf(operands);
      operators = List.copyOf(operators);
    }

    /** Whether it gives all rows the same value. It may read rows further out. */
    public boolean isOneValue() {
      return correlation < 0 && operands.isEmpty() && membership == null;
    }

    /** The same subquery for other values of its row. */
    public Subquery with(
        List<Expr> newCaptures, List<Expr> newOperands, @Nullable Membership newMembership) {
      return new Subquery(
          kind,
          plan,
          correlation,
          newCaptures,
          newOperands,
          operators,
          isByKey,
          newMembership,
          type);
    }

    /**
     * EXISTS over the rows for all outer rows at once: it holds where the operands are equal to a
     * row of the plan, as keys of a hash table.
     *
     * @param rows how many rows the plan reads, roughly
     * @param rowsPassing how many of them it gives; fewer where a costly condition tests them all
     */
    public record Membership(
        PhysicalPlan plan, List<Expr> operands, double rows, double rowsPassing) {
      public Membership {
        operands = List.copyOf(operands);
      }

      Membership with(List<Expr> newOperands) {
        return new Membership(plan, newOperands, rows, rowsPassing);
      }
    }

    /** What becomes of a subquery's rows. */
    public enum Kind {
      /** The one value; NULL for no row, {@code 21000} for more than one. */
      SCALAR,
      /** Whether there is a row. */
      EXISTS,
      /** {@code operand op ANY (rows)}. */
      ANY,
      /** {@code operand op ALL (rows)}. */
      ALL,
      /** All values as an array. */
      ARRAY
    }
  }
}
