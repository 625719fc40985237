package org.orrery.sql.function.scalar;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.IntBinaryOperator;
import java.util.function.UnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.network.InetText;
import org.orrery.data.network.InetValue;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Functions of inet, cidr and macaddr. */
final class NetworkFunctions {

  private static final int MACADDR_BITS = 48;

  private NetworkFunctions() {}

  static void bind(Bindings to) {
    bindLongAddresses(to);
    for (Comparison comparison : Comparison.values()) {
      to.scalar(comparison.bytes(), "network_" + comparison.suffix() + "(inet,inet)");
      to.scalar(comparison.longs(), "macaddr_" + comparison.suffix() + "(macaddr,macaddr)");
    }
    containment(to, 1, 1, "network_sub");
    containment(to, 1, 0, "network_subeq");
    containment(to, 0, 1, "network_sup");
    containment(to, 0, 0, "network_supeq");
    containment(to, 0, InetValue.APART + 1, "network_overlap");
    to.scalar(
        Kernels.test(
            (_, a, row) ->
                InetValue.read(a[0], row).family() == InetValue.read(a[1], row).family()),
        "inet_same_family(inet,inet)");
    bindParts(to);
    bindArithmetic(to);
  }

  /** Binds whether the other argument lies so deep within the argument at {@code outer}. */
  private static void containment(Bindings to, int outer, int depthMin, String name) {
    to.scalar(
        Kernels.test(
            (_, a, row) ->
                InetValue.depthWithin((BytesVector) a[outer], (BytesVector) a[1 - outer], row)
                    >= depthMin),
        name + "(inet,inet)");
  }

  private static ScalarKernel map(UnaryOperator<InetValue> function) {
    return Kernels.rows(
        (_, a, row, result) -> function.apply(InetValue.read(a[0], row)).store(result, row));
  }

  private static void bindParts(Bindings to) {
    to.scalar(Kernels.toLong((_, a, row) -> InetValue.read(a[0], row).family()), "family(inet)");
    to.scalar(Kernels.toLong((_, a, row) -> InetValue.read(a[0], row).bits()), "masklen(inet)");
    to.scalar(
        Kernels.toText((_, a, row) -> InetText.address(InetValue.read(a[0], row).address())),
        "host(inet)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              InetValue value = InetValue.read(a[0], row);
              return InetText.address(value.address()) + "/" + value.bits();
            }),
        "text(inet)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              InetValue value = InetValue.read(a[0], row);
              String address = InetText.address(value.address());
              return value.bits() == value.bitsMax() ? address : address + "/" + value.bits();
            }),
        "abbrev(inet)");
    to.scalar(
        Kernels.toText((_, a, row) -> abbreviated(InetValue.read(a[0], row))), "abbrev(cidr)");
    to.scalar(
        map(value -> new InetValue(value.bits(), value.network())), "network(inet)", "cidr(inet)");
    to.scalar(map(value -> whole(value, mask(value))), "netmask(inet)");
    to.scalar(map(value -> whole(value, inverted(mask(value)))), "hostmask(inet)");
    to.scalar(
        map(
            value ->
                new InetValue(
                    value.bits(),
                    combined(value.network(), inverted(mask(value)), (x, y) -> x | y))),
        "broadcast(inet)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                withLength(InetValue.read(a[0], row), intAt(a, 1, row), false).store(result, row)),
        "set_masklen(inet,int4)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                withLength(InetValue.read(a[0], row), intAt(a, 1, row), true).store(result, row)),
        "set_masklen(cidr,int4)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                merged(InetValue.read(a[0], row), InetValue.read(a[1], row)).store(result, row)),
        "inet_merge(inet,inet)");
    to.scalar(Kernels.longs(value -> value & 0xffff_ff00_0000L), "trunc(macaddr)");
  }

  /** A network without the octets that are not part of it. */
  private static String abbreviated(InetValue value) {
    if (value.family() == 6) {
      return InetText.address(value.address()) + "/" + value.bits();
    }
    int octets = Math.max(1, (value.bits() + 7) / 8);
    String[] parts = InetText.address(value.address()).split("\\.");
    return String.join(".", Arrays.copyOf(parts, octets)) + "/" + value.bits();
  }

  private static InetValue whole(InetValue like, byte[] address) {
    return new InetValue(like.bitsMax(), address);
  }

  private static byte[] mask(InetValue value) {
    byte[] ones = new byte[value.address().length];
    Arrays.fill(ones, (byte) 0xff);
    return new InetValue(value.bits(), ones).network();
  }

  private static byte[] inverted(byte[] bytes) {
    return combined(bytes, bytes, (x, _) -> ~x);
  }

  private static byte[] combined(byte[] a, byte[] b, IntBinaryOperator operation) {
    byte[] result = new byte[a.length];
    for (int i = 0; i < a.length; i++) {
      result[i] = (byte) operation.applyAsInt(a[i], b[i]);
    }
    return result;
  }

  private static InetValue withLength(InetValue value, int bits, boolean isNetwork) {
    int length = bits == -1 ? value.bitsMax() : bits;
    if (length < 0 || length > value.bitsMax()) {
      throw Errors.invalidParameter("invalid mask length: " + bits);
    }
    var changed = new InetValue(length, value.address());
    return isNetwork ? new InetValue(length, changed.network()) : changed;
  }

  private static InetValue merged(InetValue a, InetValue b) {
    if (a.family() != b.family()) {
      throw Errors.invalidParameter("cannot merge addresses from different families");
    }
    return a.merged(b);
  }

  private static void bindArithmetic(Bindings to) {
    to.scalar(
        map(value -> new InetValue(value.bits(), inverted(value.address()))), "inetnot(inet)");
    combination(to, (x, y) -> x & y, "inetand", "AND");
    combination(to, (x, y) -> x | y, "inetor", "OR");
    to.scalar(moved(0, 1, 1), "inetpl(inet,int8)");
    to.scalar(moved(1, 0, 1), "int8pl_inet(int8,inet)");
    to.scalar(moved(0, 1, -1), "inetmi_int8(inet,int8)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              InetValue left = InetValue.read(a[0], row);
              InetValue right = InetValue.read(a[1], row);
              requireSameFamily(left, right, "subtract inet values");
              BigInteger difference = number(left).subtract(number(right));
              if (difference.bitLength() > 63) {
                throw OrreryException.of(
                    SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "result is out of range");
              }
              return difference.longValueExact();
            }),
        "inetmi(inet,inet)");
    long all = (1L << MACADDR_BITS) - 1;
    to.scalar(Kernels.longs(value -> ~value & all), "macaddr_not(macaddr)");
    to.scalar(Kernels.longs((x, y) -> x & y), "macaddr_and(macaddr,macaddr)");
    to.scalar(Kernels.longs((x, y) -> x | y), "macaddr_or(macaddr,macaddr)");
  }

  private static void requireSameFamily(InetValue a, InetValue b, String action) {
    if (a.family() != b.family()) {
      throw Errors.invalidParameter("cannot " + action + " of different sizes");
    }
  }

  private static void combination(
      Bindings to, IntBinaryOperator operation, String name, String word) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              InetValue left = InetValue.read(a[0], row);
              InetValue right = InetValue.read(a[1], row);
              requireSameFamily(left, right, word + " inet values");
              new InetValue(
                      Math.max(left.bits(), right.bits()),
                      combined(left.address(), right.address(), operation))
                  .store(result, row);
            }),
        name + "(inet,inet)");
  }

  private static BigInteger number(InetValue value) {
    return new BigInteger(1, value.address());
  }

  private static ScalarKernel moved(int address, int distance, int sign) {
    return Kernels.rows(
        (_, a, row, result) -> {
          InetValue value = InetValue.read(a[address], row);
          BigInteger by = BigInteger.valueOf(longAt(a, distance, row));
          BigInteger sum = number(value).add(sign < 0 ? by.negate() : by);
          if (sum.signum() < 0 || sum.bitLength() > value.bitsMax()) {
            throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "result is out of range");
          }
          byte[] digits = sum.toByteArray();
          byte[] target = new byte[value.address().length];
          int count = Math.min(digits.length, target.length);
          System.arraycopy(digits, digits.length - count, target, target.length - count, count);
          new InetValue(value.bits(), target).store(result, row);
        });
  }

  /** {@code macaddr8}. */
  private static void bindLongAddresses(Bindings to) {
    for (Comparison comparison : Comparison.values()) {
      to.scalar(
          comparison.by(SystemNumbers::compareUnsigned),
          "macaddr8_" + comparison.suffix() + "(macaddr8,macaddr8)");
    }
    to.scalar(Kernels.longs((a, b) -> a & b), "macaddr8_and(macaddr8,macaddr8)");
    to.scalar(Kernels.longs((a, b) -> a | b), "macaddr8_or(macaddr8,macaddr8)");
    to.scalar(Kernels.longs(a -> ~a), "macaddr8_not(macaddr8)");
    to.scalar(Kernels.longs(a -> a & 0xffff_ff00_0000_0000L), "trunc(macaddr8)");
    to.scalar(Kernels.longs(a -> a | 1L << 57), "macaddr8_set7bit(macaddr8)");
    to.scalar(
        Kernels.longs(a -> (a & 0xffff_ff00_0000L) << 16 | 0xff_fe00_0000L | (a & 0xff_ffff)),
        "macaddr8(macaddr)");
    to.scalar(
        Kernels.longs(
            a -> {
              if ((a >>> 24 & 0xffff) != 0xfffe) {
                throw OrreryException.of(
                        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
                        "macaddr8 data out of range to convert to macaddr")
                    .withHint(
                        "Only addresses that have FF and FE as values in the 4th and 5th bytes"
                            + " from the left, for example xx:xx:xx:ff:fe:xx:xx:xx, are eligible"
                            + " to be converted from macaddr8 to macaddr.");
              }
              return (a >>> 16 & 0xffff_ff00_0000L) | (a & 0xff_ffff);
            }),
        "macaddr(macaddr8)");
  }
}
