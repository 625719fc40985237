package org.orrery.sql.function.geometry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.Shape;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Subscripts of shapes, from 0: the coordinates of a point, the coefficients of a line, the ends of
 * a segment and the corners of a box. These functions have no rows in {@code pg_proc}.
 */
public final class ShapeSubscripts {
  private static final Map<SqlType, ShapeSubscripts> BY_TYPE =
      Map.of(
          GeometricTypes.POINT, new ShapeSubscripts(GeometricTypes.POINT, Shape.Kind.POINT, 1),
          GeometricTypes.LINE, new ShapeSubscripts(GeometricTypes.LINE, Shape.Kind.LINE, 1),
          GeometricTypes.LSEG, new ShapeSubscripts(GeometricTypes.LSEG, Shape.Kind.LSEG, 2),
          GeometricTypes.BOX, new ShapeSubscripts(GeometricTypes.BOX, Shape.Kind.BOX, 2));

  /** The functions' numbers count down from here, beyond the numbers of field selectors. */
  private static final int FIRST_OID = -10_000;

  private final SqlType type;
  private final Shape.Kind kind;

  /** How many numbers a part has. */
  private final int width;

  private ShapeSubscripts(SqlType type, Shape.Kind kind, int width) {
    this.type = type;
    this.kind = kind;
    this.width = width;
  }

  /** The parts of a type; null when it is no shape with subscripts. */
  public static @Nullable ShapeSubscripts of(SqlType type) {
    return BY_TYPE.get(type);
  }

  /** The type of a part. */
  public SqlType partType() {
    return width == 1 ? BuiltinTypes.FLOAT8 : GeometricTypes.POINT;
  }

  /** Takes a shape and an index; gives the part, or NULL when there is none. */
  public FunctionDef getter() {
    return function(
        true,
        List.of(type, BuiltinTypes.INT4),
        partType(),
        (_, a, row, result) -> get(a, row, result));
  }

  /** Takes a shape, a new part and its index; a shape or part that is NULL changes nothing. */
  public FunctionDef setter() {
    return function(
        false,
        List.of(type, partType(), BuiltinTypes.INT4),
        type,
        (_, a, row, result) -> set(a, row, result));
  }

  private boolean has(Shape shape, int index) {
    return index >= 0 && index < shape.numbers().size() / width;
  }

  private void get(Vector[] arguments, int row, Vector result) {
    Shape shape = Shape.read(kind, arguments[0], row);
    int index = Kernels.intAt(arguments, 1, row);
    if (!has(shape, index)) {
      result.setNull(row);
    } else if (width == 1) {
      result.set(row, shape.at(index));
    } else {
      Point.of(shape, index).shape().store(result, row);
    }
  }

  private void set(Vector[] arguments, int row, Vector result) {
    if (arguments[2].isNull(row)) {
      throw Errors.nullSubscript();
    }
    if (arguments[0].isNull(row) || arguments[1].isNull(row)) {
      result.copyFrom(arguments[0], row, row);
      return;
    }
    Shape shape = Shape.read(kind, arguments[0], row);
    int index = Kernels.intAt(arguments, 2, row);
    if (!has(shape, index)) {
      throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "array subscript out of range");
    }
    List<Double> part =
        width == 1
            ? List.of(Kernels.doubleAt(arguments, 1, row))
            : Shape.read(Shape.Kind.POINT, arguments[1], row).numbers();
    var numbers = new ArrayList<>(shape.numbers());
    Collections.copy(numbers.subList(index * width, numbers.size()), part);
    (kind == Shape.Kind.BOX
            ? Shape.box(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3))
            : new Shape(kind, numbers, true))
        .store(result, row);
  }

  private FunctionDef function(
      boolean isGetter, List<SqlType> arguments, SqlType result, Kernels.RowFunction code) {
    return new FunctionDef(
        FIRST_OID - 2 * type.oid() - (isGetter ? 0 : 1),
        "pg_catalog",
        type.name() + (isGetter ? "_subscript" : "_assign"),
        arguments,
        Collections.nCopies(arguments.size(), ""),
        List.of(),
        false,
        result,
        List.of(),
        isGetter,
        FunctionDef.Volatility.IMMUTABLE,
        false,
        new FunctionDef.Implementation.Scalar(Kernels.rows(code)));
  }
}
