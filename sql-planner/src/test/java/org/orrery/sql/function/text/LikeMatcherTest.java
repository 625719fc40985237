package org.orrery.sql.function.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.StatelessContext;

/** LIKE against the JDK's regular expressions. */
class LikeMatcherTest {

  private static final String[] CHARACTERS = {"a", "b", "é", "😀", "%", "_", "\n"};

  private final SplittableRandom random = new SplittableRandom(13);

  private String character() {
    return CHARACTERS[random.nextInt(random.nextBoolean() ? 2 : CHARACTERS.length)];
  }

  @Test
  void patternsMatchWhatTheirRegularExpressionsMatch() {
    int count = 50;
    int matches = 0;
    for (int round = 0; round < 400; round++) {
      var like = new StringBuilder();
      var regex = new StringBuilder();
      for (int i = random.nextInt(6); i > 0; i--) {
        String next = random.nextInt(3) == 0 ? "%" : character();
        boolean isEscaped = random.nextInt(6) == 0;
        like.append(isEscaped ? "\\" : "").append(next);
        regex.append(isEscaped ? Pattern.quote(next) : next.replace("%", ".*").replace("_", "."));
      }
      var texts = new BytesVector(count);
      var patterns = new BytesVector(count);
      for (int row = 0; row < count; row++) {
        texts.setString(row, text(random.nextInt(7)));
        patterns.setString(row, like.toString());
      }
      var result = new LongVector(count);

      LikeMatcher.kernel(true)
          .evaluate(StatelessContext.INSTANCE, new Vector[] {texts, patterns}, null, count, result);

      Pattern model = Pattern.compile(regex.toString(), Pattern.DOTALL);
      for (int row = 0; row < count; row++) {
        assertThat(result.getLong(row) != 0)
            .as("%s LIKE %s", texts.getString(row), like)
            .isEqualTo(model.matcher(texts.getString(row)).matches());
        matches += (int) result.getLong(row);
      }
    }
    assertThat(matches).isGreaterThan(1000);
  }

  @Test
  void manyPatternsMatchWhatOneOfThemMatches() {
    var matcher = new LikeMatcher(StatelessContext.INSTANCE, false);
    int matches = 0;
    for (int round = 0; round < 300; round++) {
      int count = LikePatterns.COUNT_MIN + random.nextInt(20);
      var patterns = new BytesVector(count);
      for (int i = 0; i < count; i++) {
        String end = List.of("", "%", "\\%", "%a").get(random.nextInt(4));
        patterns.setString(i, text(2 + random.nextInt(4)) + end);
      }
      LikePatterns all =
          requireNonNull(LikePatterns.of(StatelessContext.INSTANCE, patterns, count));
      for (int row = 0; row < 50; row++) {
        byte[] text = text(random.nextInt(7)).getBytes(UTF_8);
        boolean isMatch =
            IntStream.range(0, count)
                .mapToObj(patterns::getBytes)
                .anyMatch(each -> matcher.matches(text, 0, text.length, each, 0, each.length));
        assertThat(all.matchesAny(text, 0, text.length)).as("round %d", round).isEqualTo(isMatch);
        matches += isMatch ? 1 : 0;
      }
    }
    assertThat(matches).isBetween(3000, 12_000);
  }

  private String text(int length) {
    return String.join("", Stream.generate(this::character).limit(length).toList());
  }
}
