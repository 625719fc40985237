package org.orrery.data.label;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The text of a formula needs all of its parentheses to keep its meaning. */
class BooleanFormulaTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private final Random random = new Random(SEED);

  private static final int TERMS = 4;

  /** A formula with all parentheses, and its value for each set of terms as a bit. */
  private record Sample(String text, int truths) {}

  private Sample sample(int depth) {
    if (depth == 0) {
      int term = random.nextInt(TERMS);
      int truths = IntStream.range(0, 1 << TERMS).map(terms -> (terms >> term & 1) << terms).sum();
      return new Sample(Integer.toString(term), truths);
    }
    Sample left = sample(depth - 1);
    Sample right = sample(random.nextInt(depth));
    return switch (random.nextInt(3)) {
      case 0 -> new Sample("!(" + left.text() + ")", ~left.truths());
      case 1 ->
          new Sample(
              "(" + left.text() + ")&(" + right.text() + ")", left.truths() & right.truths());
      default ->
          new Sample(
              "(" + left.text() + ")|(" + right.text() + ")", left.truths() | right.truths());
    };
  }

  @Test
  void aFormulaThatIsPrintedAndReadAgainHasTheSameTruthTable() {
    for (int round = 0; round < 100; round++) {
      Sample sample = sample(4);

      var formula = BooleanFormula.ofIntegers(BooleanFormula.ofIntegers(sample.text()).toString());

      for (int terms = 0; terms < 1 << TERMS; terms++) {
        int present = terms;
        assertThat(formula.holds(term -> (present >> term & 1) != 0))
            .as(sample.text())
            .isEqualTo((sample.truths() >> terms & 1) != 0);
      }
    }
  }
}
