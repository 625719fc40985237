package org.orrery.sql.function.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.regex.Pattern;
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
        texts.setString(
            row,
            String.join("", Stream.generate(this::character).limit(random.nextInt(7)).toList()));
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
}
