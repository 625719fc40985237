package org.orrery.sql.function.scalar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.int8;
import static org.orrery.sql.function.TypedCalls.assertRefused;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.operate;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Addresses behave as numbers, and networks as the intervals of their addresses. */
class NetworkFunctionsTest {
  private record Address(int bits, BigInteger number, int prefix) {
    /** Drawn from few bytes, so that networks often contain each other. */
    static Address draw(Draws draws, int bits) {
      BigInteger number = BigInteger.ZERO;
      for (int i = 0; i < bits; i += 8) {
        number =
            number.shiftLeft(8).add(BigInteger.valueOf(draws.oneOf(0, 0, 0, 0, 1, 128, 255, 255)));
      }
      return new Address(
          bits, number, draws.oneIn(2) ? draws.between(0, 12) : draws.between(0, bits));
    }

    BigInteger size() {
      return BigInteger.ONE.shiftLeft(bits - prefix);
    }

    BigInteger first() {
      return number.subtract(number.mod(size()));
    }

    BigInteger last() {
      return first().add(size()).subtract(BigInteger.ONE);
    }

    boolean covers(Address other) {
      return first().compareTo(other.first()) <= 0 && last().compareTo(other.last()) >= 0;
    }

    Address at(BigInteger other) {
      return new Address(bits, other, prefix);
    }

    Operand inet() {
      boolean isOld = bits == 32;
      int width = isOld ? 8 : 16;
      var literal = new StringJoiner(isOld ? "." : ":", "", "/" + prefix);
      for (int shift = bits - width; shift >= 0; shift -= width) {
        literal.add(
            number.shiftRight(shift).mod(BigInteger.TWO.pow(width)).toString(isOld ? 10 : 16));
      }
      return Operand.of("inet", literal);
    }
  }

  private static void assertIs(Operand actual, Address expected) {
    assertThat(Operand.of("inet", actual)).hasToString(expected.inet().toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 128})
  void networksContainAsIntervalsDo(int bits) {
    Draws.repeat(
        300,
        draws -> {
          Address a = Address.draw(draws, bits);
          Address b = Address.draw(draws, bits);
          Address merged = a;
          while (!merged.covers(b)) {
            merged = new Address(bits, a.number, merged.prefix - 1);
          }

          assertThat(operate(a.inet(), ">>=", b.inet()).isTrue()).isEqualTo(a.covers(b));
          assertThat(operate(a.inet(), "<<", b.inet()).isTrue())
              .isEqualTo(b.covers(a) && !a.covers(b));
          assertThat(operate(a.inet(), "&&", b.inet()).isTrue())
              .isEqualTo(a.covers(b) || b.covers(a));
          assertIs(call("network", a.inet()), a.at(a.first()));
          assertIs(call("broadcast", a.inet()), a.at(a.last()));
          assertIs(call("inet_merge", a.inet(), b.inet()), merged.at(merged.first()));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 128})
  void addressesAreOrderedByNetworkThenPrefixThenHost(int bits) {
    Draws.repeat(
        300,
        draws -> {
          Address a = Address.draw(draws, bits);
          Address b = Address.draw(draws, bits);
          int order =
              Comparator.comparing(Address::first)
                  .thenComparingInt(Address::prefix)
                  .thenComparing(Address::number)
                  .compare(a, b);

          assertThat(operate(a.inet(), "<", b.inet()).isTrue())
              .as("%s < %s", a, b)
              .isEqualTo(order < 0);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 128})
  void sumsOutsideTheFamilyAreRefused(int bits) {
    Draws.repeat(
        300,
        draws -> {
          Address a = Address.draw(draws, bits);
          long step = draws.anyLong();
          BigInteger sum = a.number.add(BigInteger.valueOf(step));

          if (sum.signum() < 0 || sum.bitLength() > bits) {
            assertRefused("22003", () -> operate(a.inet(), "+", int8(step)));
          } else {
            assertIs(operate(a.inet(), "+", int8(step)), a.at(sum));
            assertThat(operate(a.at(sum).inet(), "-", a.inet()).asLong()).isEqualTo(step);
          }
        });
  }
}
