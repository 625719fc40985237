package org.orrery.data.type;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.time.Dates;

/**
 * The elements of arrays that are numbers of one width. Without NULLs they lie at equal distances,
 * so plain loops move them between an array and a vector. See {@link ArrayValue} for the form in
 * memory.
 */
public enum NumberElements {
  INT2(2, PhysicalKind.LONG),
  INT4(4, PhysicalKind.LONG),
  INT8(8, PhysicalKind.LONG),
  FLOAT4(4, PhysicalKind.DOUBLE),
  FLOAT8(8, PhysicalKind.DOUBLE),
  /** Counted from 2000 in an array, and from 1970 in a vector. */
  TIMESTAMP(8, PhysicalKind.LONG);

  private static final VarHandle SHORTS = viewOf(short[].class);
  private static final VarHandle INTS = viewOf(int[].class);
  private static final VarHandle LONGS = viewOf(long[].class);

  private final int width;
  private final PhysicalKind kind;

  NumberElements(int width, PhysicalKind kind) {
    this.width = width;
    this.kind = kind;
  }

  private static VarHandle viewOf(Class<?> arrayClass) {
    return MethodHandles.byteArrayViewVarHandle(arrayClass, ByteOrder.BIG_ENDIAN);
  }

  /** The elements of the type with an OID; null when they are no such numbers. */
  public static @Nullable NumberElements of(int oid) {
    if (oid == BuiltinTypes.INT4.oid()) {
      return INT4;
    } else if (oid == BuiltinTypes.INT8.oid()) {
      return INT8;
    } else if (oid == BuiltinTypes.INT2.oid()) {
      return INT2;
    } else if (oid == BuiltinTypes.FLOAT8.oid()) {
      return FLOAT8;
    } else if (oid == BuiltinTypes.FLOAT4.oid()) {
      return FLOAT4;
    }
    boolean isTime = oid == BuiltinTypes.TIMESTAMPTZ.oid() || oid == BuiltinTypes.TIMESTAMP.oid();
    return isTime ? TIMESTAMP : null;
  }

  /** The elements of the array in memory that begins at {@code start}, if none is NULL. */
  public static @Nullable NumberElements in(byte[] array, int start) {
    return Ascii.readInt(array, start + ArrayValue.FLAGS_AT) == 0
        ? of(Ascii.readInt(array, start + ArrayValue.TYPE_AT))
        : null;
  }

  /** The kind of the vectors that hold such numbers. */
  public PhysicalKind kind() {
    return kind;
  }

  /** The bytes of an element with its length. */
  public int stride() {
    return Integer.BYTES + width;
  }

  /** Whether the bytes {@code [at, end)} are just so many of these elements. */
  public boolean fill(byte[] bytes, int at, int end, int count) {
    int stride = stride();
    if ((long) count * stride != end - at) {
      return false;
    }
    int others = 0;
    for (int i = 0; i < count; i++) {
      others |= (int) INTS.get(bytes, at + i * stride) ^ width;
    }
    return others == 0;
  }

  /** Whether an element in {@code [at, end)} has the bytes that begin at {@code from}. */
  boolean has(byte[] bytes, int at, int end, byte[] value, int from) {
    long wanted = bitsAt(value, from);
    for (int place = at + Integer.BYTES, stride = stride(); place < end; place += stride) {
      if (bitsAt(bytes, place) == wanted) {
        return true;
      }
    }
    return false;
  }

  private long bitsAt(byte[] bytes, int at) {
    return switch (width) {
      case Short.BYTES -> (short) SHORTS.get(bytes, at);
      case Integer.BYTES -> (int) INTS.get(bytes, at);
      default -> (long) LONGS.get(bytes, at);
    };
  }

  /**
   * Reads elements into rows that are not NULL.
   *
   * @param at where the first element begins, with its length
   * @param step the bytes from one element to the next
   */
  public void read(byte[] bytes, int at, int step, Vector target, int firstRow, int count) {
    if (target instanceof DoubleVector doubles) {
      read(bytes, at + Integer.BYTES, step, doubles.values(), firstRow, firstRow + count);
    } else {
      long[] values = ((LongVector) target).values();
      read(bytes, at + Integer.BYTES, step, values, firstRow, firstRow + count);
    }
  }

  private void read(byte[] bytes, int first, int step, double[] target, int from, int to) {
    if (this == FLOAT4) {
      for (int row = from, at = first; row < to; row++, at += step) {
        target[row] = Float.intBitsToFloat((int) INTS.get(bytes, at));
      }
    } else {
      for (int row = from, at = first; row < to; row++, at += step) {
        target[row] = Double.longBitsToDouble((long) LONGS.get(bytes, at));
      }
    }
  }

  private void read(byte[] bytes, int first, int step, long[] target, int from, int to) {
    if (this == INT2) {
      for (int row = from, at = first; row < to; row++, at += step) {
        target[row] = (short) SHORTS.get(bytes, at);
      }
    } else if (this == INT4) {
      for (int row = from, at = first; row < to; row++, at += step) {
        target[row] = (int) INTS.get(bytes, at);
      }
    } else {
      long epoch = epoch();
      for (int row = from, at = first; row < to; row++, at += step) {
        long value = (long) LONGS.get(bytes, at);
        target[row] = Dates.isFinite(value) ? value + epoch : value;
      }
    }
  }

  /** Writes rows that are not NULL as elements, to the places that {@link #read} reads. */
  public void write(Vector source, int firstRow, int count, byte[] bytes, int at, int step) {
    for (int i = 0; i < count; i++) {
      INTS.set(bytes, at + i * step, width);
    }
    if (source instanceof DoubleVector doubles) {
      write(doubles.valuesToRead(), firstRow, firstRow + count, bytes, at + Integer.BYTES, step);
    } else {
      long[] values = ((LongVector) source).values();
      write(values, firstRow, firstRow + count, bytes, at + Integer.BYTES, step);
    }
  }

  private void write(double[] source, int from, int to, byte[] bytes, int first, int step) {
    if (this == FLOAT4) {
      for (int row = from, at = first; row < to; row++, at += step) {
        INTS.set(bytes, at, Float.floatToRawIntBits((float) source[row]));
      }
    } else {
      for (int row = from, at = first; row < to; row++, at += step) {
        LONGS.set(bytes, at, Double.doubleToRawLongBits(source[row]));
      }
    }
  }

  private void write(long[] source, int from, int to, byte[] bytes, int first, int step) {
    if (this == INT2) {
      for (int row = from, at = first; row < to; row++, at += step) {
        SHORTS.set(bytes, at, (short) source[row]);
      }
    } else if (this == INT4) {
      for (int row = from, at = first; row < to; row++, at += step) {
        INTS.set(bytes, at, (int) source[row]);
      }
    } else {
      long epoch = epoch();
      for (int row = from, at = first; row < to; row++, at += step) {
        long value = source[row];
        LONGS.set(bytes, at, Dates.isFinite(value) ? value - epoch : value);
      }
    }
  }

  private long epoch() {
    return this == TIMESTAMP ? Dates.POSTGRES_EPOCH_MICROS : 0;
  }
}
