package org.orrery.sql.function.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.StatelessContext;

/** Patterns say of a whole batch what they say of single rows, which no sieve sees. */
class WordSieveTest {
  /** Lower case makes ASCII letters of the Kelvin sign and of the dotted I. */
  private static final List<String> LETTERS =
      List.of("a", "k", "i", "K", "_", "@", "`", "é", "\u212a", "İ");

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));

  @Test
  void likeLosesNoRow() {
    compare(LikeMatcher::kernel, this::like);
  }

  @Test
  void ilikeLosesNoRow() {
    compare(LikeMatcher::ignoringCase, this::like);
  }

  @Test
  void regularExpressionsLoseNoRow() {
    compare(
        expected ->
            new RegexKernel(
                null,
                2,
                new RegexKernel.Letters(random.nextBoolean(), false),
                new RegexKernel.Occurs(expected)),
        () -> regex(2));
  }

  @Test
  void onlyRowsWithTheWordAreTested() {
    var texts = new BytesVector(Batch.ROWS_MAX);
    for (int row = 0; row < Batch.ROWS_MAX; row++) {
      texts.setString(row, row % 341 == 0 ? "Timeout" : "all is well " + row);
    }
    var tested = new ArrayList<Integer>();
    ScalarKernel test =
        (_, _, rows, count, _) ->
            Arrays.stream(Objects.requireNonNull(rows), 0, count).forEach(tested::add);

    WordSieve.before(
            test, (_, _) -> new WordSieve.Words(List.of("timeout".getBytes(UTF_8)), false), false)
        .evaluate(
            StatelessContext.INSTANCE,
            new Vector[] {texts},
            null,
            Batch.ROWS_MAX,
            new LongVector(Batch.ROWS_MAX));

    assertThat(tested).containsExactly(0, 341, 682, 1_023);
  }

  private void compare(Function<Boolean, ScalarKernel> kernels, Supplier<String> patterns) {
    long matches = 0;
    for (int round = 0; round < 400; round++) {
      int count = random.nextInt(100, 400);
      String pattern = patterns.get();
      Vector[] arguments = {texts(count), constant(pattern, count)};
      int[] rows = IntStream.range(0, count).filter(_ -> random.nextInt(8) > 0).toArray();
      boolean expected = random.nextBoolean();
      ScalarKernel kernel = kernels.apply(expected);
      var together = new LongVector(count);
      var alone = new LongVector(count);

      kernel.evaluate(StatelessContext.INSTANCE, arguments, rows, rows.length, together);
      for (int row : rows) {
        kernel.evaluate(StatelessContext.INSTANCE, arguments, new int[] {row}, 1, alone);
      }

      assertThat(together.values()).as(pattern).isEqualTo(alone.values());
      matches += expected ? Arrays.stream(alone.values()).sum() : 0;
    }
    assertThat(matches).isGreaterThan(500);
  }

  private BytesVector texts(int count) {
    var texts = new BytesVector(count);
    int lengthMax = random.nextInt(4, 60);
    for (int row = 0; row < count; row++) {
      texts.setString(row, word(random.nextInt(lengthMax)));
    }
    return texts;
  }

  private static BytesVector constant(String pattern, int count) {
    byte[] bytes = pattern.getBytes(UTF_8);
    var all = new BytesVector(count);
    all.setConstant(new Dictionary(bytes, new int[] {0, bytes.length}), count);
    return all;
  }

  private String like() {
    return "%" + word(random.nextInt(3, 6)) + oneOf("", "%", "%", "\\_%", "\\aki%", "%kia%");
  }

  private String regex(int depth) {
    return depth == 0
        ? word(random.nextInt(2, 5))
        : oneOf(
                "%s|%s",
                "(%s)?%s", "(%s)+(%s)*", "(?!%s)%s", "%s[kK]%s", "%s[^a]%s", "(%s|)%s", "%s{0}%s")
            .formatted(regex(0), regex(random.nextInt(depth)));
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String word(int length) {
    return Stream.generate(
            () -> LETTERS.get(random.nextInt(random.nextInt(12) == 0 ? LETTERS.size() : 4)))
        .limit(length)
        .collect(Collectors.joining());
  }
}
