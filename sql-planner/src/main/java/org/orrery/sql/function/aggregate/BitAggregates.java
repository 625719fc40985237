package org.orrery.sql.function.aggregate;

import java.util.Locale;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.aggregate.StateAccumulator.State;
import org.orrery.sql.function.text.BitFunctions;

/** {@code bit_and}, {@code bit_or} and {@code bit_xor} of bit strings. */
final class BitAggregates {

  private BitAggregates() {}

  static void bind(Bindings to) {
    bind(to, "and", (a, b) -> a & b);
    bind(to, "or", (a, b) -> a | b);
    bind(to, "xor", (a, b) -> a ^ b);
  }

  private static void bind(Bindings to, String name, IntBinaryOperator operator) {
    String verb = name.toUpperCase(Locale.ROOT);
    to.aggregate(
        (_, _, _) -> new StateAccumulator(() -> new Fold(operator, verb)), "bit_" + name + "(bit)");
  }

  private static final class Fold implements State {

    private final IntBinaryOperator operator;
    private final String verb;
    private @Nullable String bits;

    Fold(IntBinaryOperator operator, String verb) {
      this.operator = operator;
      this.verb = verb;
    }

    private void take(String more) {
      bits = bits == null ? more : BitFunctions.combined(bits, more, operator, verb);
    }

    @Override
    public void add(Vector[] arguments, int row) {
      if (!arguments[0].isNull(row)) {
        take(((BytesVector) arguments[0]).getString(row));
      }
    }

    @Override
    public void merge(State other) {
      String more = ((Fold) other).bits;
      if (more != null) {
        take(more);
      }
    }

    @Override
    public void result(Vector target, int row) {
      if (bits == null) {
        target.setNull(row);
      } else {
        ((BytesVector) target).setString(row, bits);
      }
    }

    @Override
    public long retainedBytes() {
      return bits == null ? 0 : 64 + bits.length();
    }
  }
}
