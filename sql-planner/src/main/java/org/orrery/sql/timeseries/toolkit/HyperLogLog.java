package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;

import java.nio.ByteBuffer;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.term.Hashes;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionList;

/**
 * {@code hyperloglog} and {@code approx_count_distinct}: about how many different values there
 * were.
 *
 * @see <a href="https://research.google/pubs/pub40671/">Heule et al., HyperLogLog in practice</a>
 */
final class HyperLogLog implements Summary<HyperLogLog> {

  private static final int PRECISION_MIN = 4;
  private static final int PRECISION_MAX = 18;
  private static final int DEFAULT_PRECISION = 15;
  private static final int HEAD_BYTES = 48;

  private final int precision;

  /** For each group of hashes the longest run of zeros that one of them began with, and one. */
  private final byte[] registers;

  private HyperLogLog(int precision) {
    this.precision = precision;
    this.registers = new byte[1 << precision];
  }

  static void declare(FunctionList list) {
    var functions = new SummaryFunctions<>(list, SummaryTypes.HYPERLOGLOG, HyperLogLog::decode);
    functions.aggregate(
        "hyperloglog",
        List.of(INT4, ANYELEMENT),
        (a, row) -> new HyperLogLog(precision(((LongVector) a[0]).getLong(row))),
        (sketch, a, row) -> sketch.add(hash(a[1], row)));
    functions.aggregate(
        "approx_count_distinct",
        List.of(ANYELEMENT),
        (_, _) -> new HyperLogLog(DEFAULT_PRECISION),
        (sketch, a, row) -> sketch.add(hash(a[0], row)));
    functions.rollup();
    functions.reader("distinct_count", INT8, HyperLogLog::estimate);
    functions.reader("stderror", FLOAT8, sketch -> 1.04 / Math.sqrt(sketch.registers.length));
  }

  /** The end of a pipeline that counts the different values of a series. */
  static void declareOfSeries(FunctionList list) {
    TimeVector.functions(list)
        .reader(
            "hyperloglog",
            SummaryTypes.HYPERLOGLOG,
            List.of(FunctionList.required("size", INT4)),
            (series, _, a) -> {
              var sketch = new HyperLogLog(precision((Long) a[1]));
              for (int i = 0; i < series.points().count(); i++) {
                sketch.add(mixed(bits(series.points().value(i))));
              }
              return sketch.encode();
            });
  }

  private static int precision(long size) {
    int precision = size <= 1 ? 0 : 64 - Long.numberOfLeadingZeros(size - 1);
    if (precision < PRECISION_MIN || precision > PRECISION_MAX) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "Invalid value for size %d. Size must be between 16 and 262144, though less than 1024"
              + " not recommended",
          size);
    }
    return precision;
  }

  private static long hash(Vector values, int row) {
    long hash =
        switch (values) {
          case LongVector longs -> longs.getLong(row);
          case DoubleVector doubles -> bits(doubles.getDouble(row));
          case BytesVector bytes -> hash(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
          default -> String.valueOf(values.get(row)).hashCode();
        };
    return mixed(hash);
  }

  private static long bits(double value) {
    return Double.doubleToLongBits(value + 0.0);
  }

  private static long mixed(long hash) {
    return Hashes.mixed(hash + 0x9E37_79B9_7F4A_7C15L);
  }

  private static long hash(byte[] bytes, int offset, int length) {
    long hash = length;
    for (int i = offset; i < offset + length; i++) {
      hash = (hash ^ (bytes[i] & 0xff)) * 0x9E37_79B9_7F4A_7C15L;
      hash ^= hash >>> 32;
    }
    return hash;
  }

  private void add(long hash) {
    int register = (int) (hash >>> (64 - precision));
    int zeros = Math.min(64 - precision, Long.numberOfLeadingZeros(hash << precision)) + 1;
    registers[register] = (byte) Math.max(registers[register], zeros);
  }

  @Override
  public void merge(HyperLogLog other) {
    if (other.precision != precision) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "cannot combine hyperloglogs of different sizes");
    }
    for (int i = 0; i < registers.length; i++) {
      registers[i] = (byte) Math.max(registers[i], other.registers[i]);
    }
  }

  /** Counts empty registers where many are; else goes by the runs of zeros. */
  private long estimate() {
    double sum = 0;
    int empty = 0;
    for (byte register : registers) {
      sum += 1.0 / (1L << register);
      empty += register == 0 ? 1 : 0;
    }
    double size = registers.length;
    double raw = 0.7213 / (1 + 1.079 / size) * size * size / sum;
    return Math.round(empty > 0 && raw <= 2.5 * size ? size * Math.log(size / empty) : raw);
  }

  private static HyperLogLog decode(ByteBuffer bytes) {
    long precision = bytes.getLong();
    if (precision < PRECISION_MIN || precision > PRECISION_MAX) {
      throw invalid();
    }
    var sketch = new HyperLogLog((int) precision);
    while (bytes.hasRemaining()) {
      long entry = bytes.getLong();
      if (entry < 0 || entry >>> 8 >= sketch.registers.length || (entry & 0xff) > 64) {
        throw invalid();
      }
      sketch.registers[(int) (entry >>> 8)] = (byte) entry;
    }
    return sketch;
  }

  private static OrreryException invalid() {
    return OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid hyperloglog");
  }

  /** Registers that are not empty, each with its number above the lowest byte. */
  @Override
  public byte[] encode() {
    int used = 0;
    for (byte register : registers) {
      used += register == 0 ? 0 : 1;
    }
    ByteBuffer bytes = ByteBuffer.allocate((1 + used) * Long.BYTES).putLong(precision);
    for (int i = 0; i < registers.length; i++) {
      if (registers[i] != 0) {
        bytes.putLong((long) i << 8 | registers[i]);
      }
    }
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return HEAD_BYTES + (long) registers.length;
  }
}
