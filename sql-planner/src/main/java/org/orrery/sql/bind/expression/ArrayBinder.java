package org.orrery.sql.bind.expression;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.array.ArraySlices;
import org.orrery.sql.function.geometry.ShapeSubscripts;
import org.orrery.sql.function.scalar.HstoreSubscripts;
import org.orrery.sql.function.text.NameBytes;
import org.orrery.sql.parser.ast.Expression;

/** ARRAY[…] and subscripts. */
public final class ArrayBinder {

  private final ExpressionBinder binder;
  private final Analysis analysis;

  ArrayBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.analysis = binder.analysis;
  }

  /**
   * {@code ARRAY[…]}.
   *
   * @param target the array type of a cast around it, or null
   * @param targetTypmod that cast's modifier, or -1
   */
  Bound.Value constructor(
      Expression.ArrayConstructor array, @Nullable SqlType target, int targetTypmod) {
    boolean isNested = false;
    var elements = new ArrayList<Bound>();
    for (Expression element : array.elements()) {
      Bound bound =
          element instanceof Expression.ArrayConstructor inner
              ? constructor(inner, target, targetTypmod)
              : binder.bind(element);
      elements.add(bound);
      // A domain over an array is an element like any other, and so is an oidvector.
      isNested |=
          isPlainArray(bound.type()) && bound.declared().variety() != SqlType.Variety.DOMAIN;
    }
    SqlType domain = Bound.Value.sharedDomain(elements);
    SqlType ofDomain = domain == null || isNested ? domain : domain.array();
    if (target == null
        && ofDomain != null
        && ofDomain.isDefined()
        && !ofDomain.isConstrained()
        && !isNested) {
      return new Bound.Value(
          analysis.form(
              new PgForm.ArrayOf(false),
              ofDomain,
              elements.stream().map(each -> analysis.coercion.value(each).rex()).toList()),
          ofDomain,
          -1,
          array.position());
    }
    isNested |=
        elements.stream().anyMatch(each -> isPlainArray(each.type()))
            && (target == null || target.element() == null || !target.element().base().isArray());
    SqlType elementType;
    SqlType arrayType;
    int typmod = -1;
    if (target != null) {
      arrayType = target;
      SqlType element = target.element();
      elementType = isNested || element == null ? target : element;
    } else if (elements.isEmpty()) {
      throw OrreryException.of(
              SqlState.INDETERMINATE_DATATYPE, "cannot determine type of empty array")
          .withHint("Explicitly cast to the desired type, for example ARRAY[]::integer[].")
          .at(array.position());
    } else {
      UnionTypes.Common common = UnionTypes.of(analysis.coercion, elements, "ARRAY");
      elementType = common.type();
      typmod = common.typmod();
      arrayType =
          isPlainArray(elementType)
              ? elementType
              : Polymorphism.arrayOf(elementType, array.position());
    }
    var operands = new ArrayList<RexNode>();
    for (Bound element : elements) {
      operands.add(
          target == null
              ? UnionTypes.convert(analysis.coercion, element, elementType, "ARRAY")
              : cast(element, elementType, targetTypmod, array.position()));
    }
    return new Bound.Value(
            array(arrayType, operands, isNested), arrayType, typmod, array.position())
        .as(target == null ? ofDomain : null);
  }

  private RexNode array(SqlType type, List<RexNode> elements, boolean isNested) {
    SqlType element = type.element();
    RexNode constant =
        isNested || element == null || BuiltinTypes.arrayOf(element) != type
            ? null
            : LiteralLists.ofConstants(analysis, element, elements, binder.clause == Clause.VALUES);
    return constant == null
        ? analysis.form(new PgForm.ArrayOf(isNested), type, elements)
        : constant;
  }

  private RexNode cast(Bound element, SqlType type, int typmod, int position) {
    // An interval's modifier says how to read a text, and a bit string's which bits of a number to
    // take. Others are applied to the whole array.
    boolean isNeeded =
        type == BuiltinTypes.INTERVAL
            || type == BuiltinTypes.BIT
            || type.element() == BuiltinTypes.BIT;
    return analysis
        .coercion
        .convertOrFail(element, type, isNeeded ? typmod : -1, Context.EXPLICIT, position)
        .rex();
  }

  /** Whether a type is an array of which there are no arrays, only more dimensions. */
  private static boolean isPlainArray(SqlType type) {
    return type.isArray() && type.array() == null;
  }

  Bound subscript(Expression.Subscript subscript) {
    Bound operand = binder.bind(subscript.operand());
    Bound.Value array = analysis.coercion.value(operand);
    SqlType element = array.type().element();
    if (element == null) {
      if (array.type() == BuiltinTypes.JSONB) {
        return jsonbSubscript(array, subscript);
      }
      if (array.type() == BuiltinTypes.HSTORE) {
        List<RexNode> operands = List.of(array.rex(), hstoreKey(subscript.indexes()));
        return new Bound.Value(
            analysis.call(HstoreSubscripts.GET, BuiltinTypes.TEXT, operands),
            BuiltinTypes.TEXT,
            -1,
            array.position());
      }
      ShapeSubscripts parts = ShapeSubscripts.of(array.type());
      if (parts != null || array.type() == BuiltinTypes.NAME) {
        FunctionDef part = parts == null ? NameBytes.SUBSCRIPT : parts.getter();
        List<RexNode> numbers = numbersOfParts(subscript.indexes());
        SqlType type = part.returnType();
        RexNode value =
            numbers.size() == 1
                ? analysis.call(part, type, List.of(array.rex(), numbers.getFirst()))
                : analysis.constant(type, null);
        return new Bound.Value(value, type, -1, array.position());
      }
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "cannot subscript type %s because it does not support subscripting",
              TypeNames.format(operand.type(), -1))
          .at(array.position());
    }
    checkCount(subscript.indexes());
    if (subscript.indexes().stream().anyMatch(Expression.Index::slice)) {
      return slice(array, subscript);
    }
    var operands = new ArrayList<RexNode>();
    operands.add(array.rex());
    for (Expression.Index index : subscript.indexes()) {
      operands.add(number(index.upper()));
    }
    return new Bound.Value(
            analysis.form(new PgForm.Subscript(), element.base(), List.copyOf(operands)),
            element.base(),
            array.typmod(),
            array.position())
        .as(array.declared().underlying().element());
  }

  /** An index, or NULL for a limit that was left out. */
  private RexNode number(@Nullable Expression index) {
    if (index == null) {
      return analysis.constant(BuiltinTypes.INT4, null);
    }
    Bound bound = binder.bind(index);
    Bound.Value number =
        analysis.coercion.tryConvert(bound, BuiltinTypes.INT4, -1, Context.ASSIGNMENT);
    if (number == null) {
      throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "array subscript must have type integer")
          .at(bound.position());
    }
    return number.rex();
  }

  /** {@code array[1:2][3]}: with one slice, an index alone is a slice from 1 to it. */
  private Bound slice(Bound.Value array, Expression.Subscript subscript) {
    var operands = new ArrayList<RexNode>();
    operands.add(array.rex());
    List<Boolean> given = limits(subscript.indexes(), operands);
    // The slice of an oidvector or int2vector is an ordinary array.
    boolean isVector =
        array.type() == BuiltinTypes.OIDVECTOR || array.type() == BuiltinTypes.INT2VECTOR;
    SqlType type =
        isVector
            ? Polymorphism.arrayOf(requireNonNull(array.type().element()), array.position())
            : array.type();
    return new Bound.Value(
            analysis.call(ArraySlices.function(array.type(), given), type, operands),
            type,
            array.typmod(),
            array.position())
        .as(array.declared().underlying());
  }

  /**
   * Adds low and high of each subscript.
   *
   * @return for each of them whether it is written
   */
  public List<Boolean> limits(List<Expression.Index> indexes, List<RexNode> operands) {
    var given = new ArrayList<Boolean>();
    for (Expression.Index index : indexes) {
      Expression upper = index.upper();
      if (index.slice()) {
        Expression lower = index.lower();
        operands.add(number(lower));
        given.add(lower != null);
      } else {
        operands.add(analysis.constant(BuiltinTypes.INT4, 1L));
        given.add(true);
      }
      operands.add(number(upper));
      given.add(upper != null);
    }
    return given;
  }

  /** {@code jsonb['a'][1]}: the value that the path of its subscripts leads to. */
  private Bound jsonbSubscript(Bound.Value value, Expression.Subscript subscript) {
    var arguments = new ArrayList<Bound>();
    arguments.add(value);
    jsonbKeys(subscript.indexes()).forEach(key -> arguments.add(asText(key)));
    return binder.calls().invoke("jsonb_extract_path", arguments, subscript.position());
  }

  /** Whether the first subscript of a jsonb is an integer, then all of them as text. */
  public List<RexNode> assignedKeys(List<Expression.Index> indexes) {
    List<Bound> keys = jsonbKeys(indexes);
    var operands = new ArrayList<RexNode>();
    operands.add(analysis.constant(BuiltinTypes.BOOL, isInteger(keys.getFirst()) ? 1L : 0L));
    keys.forEach(key -> operands.add(asText(key).rex()));
    return operands;
  }

  /** The one subscript of an hstore, as text. */
  public RexNode hstoreKey(List<Expression.Index> indexes) {
    Expression.Index first = indexes.getFirst();
    Expression key = first.upper();
    if (indexes.size() > 1 || first.slice() || key == null) {
      throw HstoreSubscripts.notOneSubscript();
    }
    Bound bound = binder.bind(key);
    Bound.Value text =
        analysis.coercion.tryConvert(bound, BuiltinTypes.TEXT, -1, Context.ASSIGNMENT);
    if (text == null) {
      throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "hstore subscript must have type text")
          .at(bound.position());
    }
    return text.rex();
  }

  /** Subscripts of an array as numbers. */
  public List<RexNode> numbers(List<Expression.Index> indexes) {
    return indexes.stream().map(index -> number(index.upper())).toList();
  }

  /** Subscripts of a value with a fixed number of parts, such as a point. */
  public List<RexNode> numbersOfParts(List<Expression.Index> indexes) {
    if (indexes.stream().anyMatch(Expression.Index::slice)) {
      throw OrreryException.notSupported("slices of fixed-length arrays not implemented");
    }
    return numbers(indexes);
  }

  /** Refuses more subscripts than an array can have dimensions. */
  public static void checkCount(List<Expression.Index> indexes) {
    if (indexes.size() > ArrayValue.DIMENSIONS_MAX) {
      throw ArrayValue.tooManyDimensions(indexes.size());
    }
  }

  private boolean isInteger(Bound key) {
    return !key.isUnknown()
        && analysis.coercion.tryConvert(key, BuiltinTypes.INT4, -1, Context.IMPLICIT) != null;
  }

  private Bound.Value asText(Bound key) {
    return analysis.coercion.convertOrFail(
        key, BuiltinTypes.TEXT, -1, Context.EXPLICIT, key.position());
  }

  private List<Bound> jsonbKeys(List<Expression.Index> indexes) {
    var arguments = new ArrayList<Bound>();
    for (Expression.Index index : indexes) {
      Expression key = index.upper();
      if (index.slice() || key == null) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH, "jsonb subscript does not support slices")
            .at(
                key != null
                    ? key.position()
                    : index.lower() != null
                        ? index.lower().position()
                        : OrreryException.NO_POSITION);
      }
      Bound bound = binder.bind(key);
      if (!bound.isUnknown()
          && !isInteger(bound)
          && analysis.coercion.tryConvert(bound, BuiltinTypes.TEXT, -1, Context.IMPLICIT) == null) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "subscript type %s is not supported",
                TypeNames.format(bound.type(), -1))
            .withHint("jsonb subscript must be coercible to either integer or text.")
            .at(bound.position());
      }
      arguments.add(bound);
    }
    return arguments;
  }
}
