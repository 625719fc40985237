package org.orrery.sql.parser.ast;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * The expressions of a list that may be very long: the rows of VALUES, the list after IN. A
 * constant takes a few bytes here and becomes an expression each time that it is read. The parser
 * appends; afterwards nothing changes.
 */
public final class ExpressionList extends AbstractList<Expression> implements RandomAccess {

  private static final int CAPACITY_MIN = 8;

  /** What an element takes: its form, place, number, and the reference to its text. */
  private static final long ELEMENT_BYTES = 1 + 3 * Integer.BYTES;

  /** How an element is kept. */
  private enum Form {
    EXPRESSION,
    INTEGER,
    NEGATIVE_INTEGER,
    NUMBER,
    NEGATIVE_NUMBER,
    STRING,
    TRUE,
    FALSE,
    NULL,
    DEFAULT;

    private static final Form[] ALL = values();
  }

  private byte[] forms = new byte[CAPACITY_MIN];
  private int[] positions = new int[CAPACITY_MIN];
  private int[] numbers = new int[CAPACITY_MIN];

  /** Texts of numbers and strings, and expressions that are not constants. */
  private @Nullable Object[] objects = new Object[CAPACITY_MIN];

  private int size;

  /** Adds an expression at the end. */
  public void append(Expression expression) {
    int position = expression.position();
    switch (expression) {
      case Expression.IntegerLiteral(int value, int _) -> put(Form.INTEGER, position, value, null);
      case Expression.NumericLiteral(String text, int _) -> put(Form.NUMBER, position, 0, text);
      case Expression.StringLiteral(String text, int _) -> put(Form.STRING, position, 0, text);
      case Expression.BooleanLiteral(boolean value, int _) ->
          put(value ? Form.TRUE : Form.FALSE, position, 0, null);
      case Expression.NullLiteral _ -> put(Form.NULL, position, 0, null);
      case Expression.SetToDefault _ -> put(Form.DEFAULT, position, 0, null);
      case Expression.OperatorCall call
          when call.isNegativeNumber() && call.right().position() == position + 1 -> {
        if (call.right() instanceof Expression.IntegerLiteral(int value, int _)) {
          put(Form.NEGATIVE_INTEGER, position, value, null);
        } else {
          put(Form.NEGATIVE_NUMBER, position, 0, ((Expression.NumericLiteral) call.right()).text());
        }
      }
      default -> put(Form.EXPRESSION, position, 0, expression);
    }
  }

  @SuppressWarnings("EnumOrdinal") // The list's own; nobody stores it.
  private void put(Form form, int position, int number, @Nullable Object object) {
    if (size == forms.length) {
      grow();
    }
    forms[size] = (byte) form.ordinal();
    positions[size] = position;
    numbers[size] = number;
    objects[size] = object;
    size++;
  }

  private void grow() {
    int capacity = Math.addExact(size, size);
    if (capacity * ELEMENT_BYTES > HeapGuard.REQUEST_BYTES_MIN) {
      HeapGuard.require(capacity * ELEMENT_BYTES);
    }
    forms = Arrays.copyOf(forms, capacity);
    positions = Arrays.copyOf(positions, capacity);
    numbers = Arrays.copyOf(numbers, capacity);
    objects = Arrays.copyOf(objects, capacity);
  }

  @Override
  public Expression get(int index) {
    int position = positions[Objects.checkIndex(index, size)];
    return switch (Form.ALL[forms[index]]) {
      case EXPRESSION -> (Expression) object(index);
      case INTEGER -> new Expression.IntegerLiteral(numbers[index], position);
      case NEGATIVE_INTEGER ->
          negative(new Expression.IntegerLiteral(numbers[index], position + 1), position);
      case NUMBER -> new Expression.NumericLiteral((String) object(index), position);
      case NEGATIVE_NUMBER ->
          negative(new Expression.NumericLiteral((String) object(index), position + 1), position);
      case STRING -> new Expression.StringLiteral((String) object(index), position);
      case TRUE -> new Expression.BooleanLiteral(true, position);
      case FALSE -> new Expression.BooleanLiteral(false, position);
      case NULL -> new Expression.NullLiteral(position);
      case DEFAULT -> new Expression.SetToDefault(position);
    };
  }

  private static Expression negative(Expression number, int position) {
    return new Expression.OperatorCall(OperatorName.MINUS, null, number, position);
  }

  private Object object(int index) {
    return Objects.requireNonNull(objects[index]);
  }

  @Override
  public int size() {
    return size;
  }

  /** The elements as the rows of VALUES. */
  public final class Rows extends AbstractList<List<Expression>> implements RandomAccess {

    private final int[] ends;
    private final int firstEnd;
    private final int lastEnd;

    /** Rows that end after so many elements each. */
    public Rows(int[] ends, int firstEnd, int lastEnd) {
      this.ends = ends;
      this.firstEnd = firstEnd;
      this.lastEnd = lastEnd;
    }

    /** The offset in the text behind the first row. */
    public int firstEnd() {
      return firstEnd;
    }

    /** The offset in the text behind the last row. */
    public int lastEnd() {
      return lastEnd;
    }

    @Override
    public List<Expression> get(int row) {
      return ExpressionList.this.subList(row == 0 ? 0 : ends[row - 1], ends[row]);
    }

    @Override
    public int size() {
      return ends.length;
    }
  }
}
