package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Rows as VALUES gives them. Constants lie in column vectors, so that a statement may bring
 * hundreds of thousands of rows; other expressions stand beside them. Immutable.
 *
 * @param <E> what an expression is on the plan's level
 */
public final class ValueRows<E> {

  /** Rows that are written out in a plan's text. */
  private static final int SHOWN_ROWS_MAX = 1_000;

  private final int rowCount;
  private final List<SqlType> types;
  private final Vector[] constants;
  private final int[] @Nullable [] places;
  private final List<E> expressions;

  /** For columns of constants that came encoded: a block for every {@link Batch#ROWS_MAX} rows. */
  private final Map<Integer, List<Vector.Block>> blocks;

  private ValueRows(
      int rowCount,
      List<SqlType> types,
      Vector[] constants,
      int[] @Nullable [] places,
      List<E> expressions,
      Map<Integer, List<Vector.Block>> blocks) {
    this.blocks = Map.copyOf(blocks);
    this.rowCount = rowCount;
    this.types = types;
    this.constants = constants;
    this.places = places;
    this.expressions = List.copyOf(expressions);
  }

  /** Takes the values of rows whose number is known. */
  public static final class Builder<E> {
    private final int rowCount;
    private final List<SqlType> types;
    private final Vector[] constants;
    private final int[] @Nullable [] places;
    private final List<E> expressions = new ArrayList<>();
    private final Map<Integer, List<Vector.Block>> blocks = new HashMap<>();

    /** Rows with columns of these types; every value must be set. */
    public Builder(List<SqlType> types, int rowCount) {
      this.rowCount = rowCount;
      this.types = List.copyOf(types);
      this.constants = new Vector[types.size()];
      this.places = new int[types.size()][];
      for (int i = 0; i < constants.length; i++) {
        constants[i] = Vector.allocate(types.get(i).kind(), rowCount);
      }
    }

    /** The vector that takes the constants of a column, with a row of it for each row. */
    public Vector constants(int column) {
      return constants[column];
    }

    /** Notes the blocks from which all rows of a column were decoded. */
    public void keep(int column, List<Vector.Block> sources) {
      blocks.put(column, sources);
    }

    /** Sets a value that is computed when the rows are read. */
    @SuppressWarnings("ReferenceEquality") // One expression may stand in many rows, as a default.
    public void set(int row, int column, E expression) {
      int[] places = this.places[column];
      if (places == null) {
        places = new int[rowCount];
        this.places[column] = places;
      }
      int last = row == 0 ? 0 : places[row - 1];
      if (last == 0 || expressions.get(last - 1) != expression) {
        expressions.add(expression);
        last = expressions.size();
      }
      places[row] = last;
    }

    /** The rows; the builder is of no use afterwards. */
    public ValueRows<E> build() {
      return new ValueRows<>(rowCount, types, constants, places, expressions, blocks);
    }
  }

  /** No rows. */
  public static <E> ValueRows<E> none(List<SqlType> types) {
    return new Builder<E>(types, 0).build();
  }

  /** One row without columns. */
  public static <E> ValueRows<E> oneEmptyRow() {
    return new Builder<E>(List.of(), 1).build();
  }

  /** The number of rows. */
  public int size() {
    return rowCount;
  }

  /** Types of the columns. */
  public List<SqlType> types() {
    return types;
  }

  /** The constants of a column; a row of it means nothing where there is an {@link #expression}. */
  public Vector constants(int column) {
    return constants[column];
  }

  /** The block that holds just these rows of a column; null when there is none. */
  public Vector.@Nullable Block block(int column, int firstRow, int count) {
    List<Vector.Block> known = firstRow % Batch.ROWS_MAX == 0 ? blocks.get(column) : null;
    Vector.Block block = known == null ? null : known.get(firstRow / Batch.ROWS_MAX);
    return block != null && block.rowCount() == count ? block : null;
  }

  /** Whether a column has no expressions. */
  public boolean isConstant(int column) {
    return places[column] == null;
  }

  /** The expression that gives a value; null where the value is a constant. */
  public @Nullable E expression(int row, int column) {
    int[] rows = places[column];
    return rows == null || rows[row] == 0 ? null : expressions.get(rows[row] - 1);
  }

  /** The expressions of all rows. */
  public List<E> expressions() {
    return expressions;
  }

  /** A row with expressions in the place of constants, too. */
  public List<E> row(int row, BiFunction<@Nullable Object, SqlType, E> constant) {
    var values = new ArrayList<E>();
    for (int column = 0; column < constants.length; column++) {
      E expression = expression(row, column);
      values.add(
          expression == null
              ? constant.apply(constants[column].get(row), types.get(column))
              : expression);
    }
    return values;
  }

  /** The same rows with further columns of constants; {@code allTypes} has their types last. */
  public ValueRows<E> with(List<SqlType> allTypes, List<Vector> further) {
    Vector[] all = Stream.concat(Arrays.stream(constants), further.stream()).toArray(Vector[]::new);
    return new ValueRows<>(
        rowCount, allTypes, all, Arrays.copyOf(places, all.length), expressions, blocks);
  }

  /** The same rows with other expressions. */
  public <F> ValueRows<F> map(Function<E, F> change) {
    return new ValueRows<>(
        rowCount, types, constants, places, Each.mapped(expressions, change), blocks);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof ValueRows<?> that
            && rowCount == that.rowCount
            && types.equals(that.types)
            && expressions.equals(that.expressions)
            && Arrays.deepEquals(places, that.places)
            && hasConstantsOf(that));
  }

  private boolean hasConstantsOf(ValueRows<?> that) {
    for (int column = 0; column < constants.length; column++) {
      for (int row = 0; row < rowCount; row++) {
        if (expression(row, column) == null
            && !text(constants[column], row).equals(text(that.constants[column], row))) {
          return false;
        }
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    return Objects.hash(rowCount, types, expressions);
  }

  /** Tells rows apart in a plan's text; long ones by their identity. */
  @Override
  public String toString() {
    if (rowCount > SHOWN_ROWS_MAX) {
      return rowCount + " rows@" + System.identityHashCode(this);
    }
    var text = new StringBuilder("[");
    for (int row = 0; row < rowCount; row++) {
      text.append('(');
      for (int column = 0; column < constants.length; column++) {
        E expression = expression(row, column);
        text.append(expression == null ? text(constants[column], row) : expression).append(',');
      }
      text.append(')');
    }
    return text.append(']').toString();
  }

  private static String text(Vector constants, int row) {
    Object value = constants.get(row);
    return value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
  }
}
