package org.orrery.sql.function.scalar;

import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.numericAt;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.orrery.base.error.OrreryException;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;

/** Comparisons and arithmetic of places in the log, transactions' numbers and rows' addresses. */
final class SystemNumbers {

  private SystemNumbers() {}

  static void bind(Bindings to) {
    for (Comparison comparison : Comparison.values()) {
      String suffix = comparison.suffix();
      to.scalar(
          comparison.by(SystemNumbers::compareUnsigned),
          "pg_lsn_" + suffix + "(pg_lsn,pg_lsn)",
          "xid8" + suffix + "(xid8,xid8)");
    }
    for (String type : new String[] {"pg_lsn_", "xid8_", "tid"}) {
      String name = type.replace("_", "").equals("pglsn") ? "pg_lsn" : type.replace("_", "");
      String arguments = "(" + name + "," + name + ")";
      to.scalar(Kernels.longs(SystemNumbers::larger), type + "larger" + arguments);
      to.scalar(Kernels.longs((a, b) -> larger(a, b) == a ? b : a), type + "smaller" + arguments);
    }
    to.scalar(Kernels.longs(a -> a & 0xffff_ffffL), "xid(xid8)");
    to.scalar(
        Kernels.toNumeric((_, a, row) -> difference(longAt(a, 0, row), longAt(a, 1, row))),
        "pg_lsn_mi(pg_lsn,pg_lsn)",
        "pg_wal_lsn_diff(pg_lsn,pg_lsn)");
    to.scalar(
        Kernels.toLong((_, a, row) -> moved(longAt(a, 0, row), numericAt(a, 1, row), false)),
        "pg_lsn_pli(pg_lsn,numeric)");
    to.scalar(
        Kernels.toLong((_, a, row) -> moved(longAt(a, 1, row), numericAt(a, 0, row), false)),
        "numeric_pl_pg_lsn(numeric,pg_lsn)");
    to.scalar(
        Kernels.toLong((_, a, row) -> moved(longAt(a, 0, row), numericAt(a, 1, row), true)),
        "pg_lsn_mii(pg_lsn,numeric)");
    to.scalar(Kernels.toLong((_, a, row) -> place(numericAt(a, 0, row))), "pg_lsn(numeric)");
  }

  static int compareUnsigned(EvaluationContext unused, Vector a, Vector b, int row) {
    return Long.compareUnsigned(((LongVector) a).getLong(row), ((LongVector) b).getLong(row));
  }

  private static long larger(long a, long b) {
    return Long.compareUnsigned(a, b) >= 0 ? a : b;
  }

  private static BigInteger unsigned(long value) {
    return new BigInteger(Long.toUnsignedString(value));
  }

  private static Numeric difference(long a, long b) {
    return Numeric.of(new BigDecimal(unsigned(a).subtract(unsigned(b))));
  }

  private static long moved(long place, Numeric bytes, boolean isBack) {
    if (bytes.kind() == Numeric.Kind.NAN) {
      throw OrreryException.notSupported(
          "%s", isBack ? "cannot subtract NaN from pg_lsn" : "cannot add NaN to pg_lsn");
    }
    if (!bytes.isFinite()) {
      return place(bytes);
    }
    var start = new BigDecimal(unsigned(place));
    return place(Numeric.of(isBack ? start.subtract(bytes.value()) : start.add(bytes.value())));
  }

  private static long place(Numeric bytes) {
    if (!bytes.isFinite()) {
      throw OrreryException.notSupported(
          "cannot convert %s to pg_lsn", bytes.kind() == Numeric.Kind.NAN ? "NaN" : "infinity");
    }
    BigInteger result = Numerics.round(bytes, 0).value().toBigInteger();
    if (result.signum() < 0 || result.bitLength() > Long.SIZE) {
      throw Errors.invalidParameter("pg_lsn out of range");
    }
    return result.longValue();
  }
}
