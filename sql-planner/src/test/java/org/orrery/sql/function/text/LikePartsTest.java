package org.orrery.sql.function.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LikePartsTest {

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));

  @Test
  void partsMatchWhatARegularExpressionMatches() {
    for (int round = 0; round < 20_000; round++) {
      String pattern = word("ab%%ä", 4) + "%" + word("ab%`", 4);
      String before = word("ab", 3);
      String text = word("aaabb`ä", 30);
      byte[] all = (before + text + word("ab", 12)).getBytes(UTF_8);
      byte[] bytes = pattern.getBytes(UTF_8);

      LikeParts parts = LikeParts.of(bytes, 0, bytes.length);

      assertThat(parts != null && parts.matches(all, before.length(), text.getBytes(UTF_8).length))
          .as("%s LIKE %s", text, pattern)
          .isEqualTo(text.matches(pattern.replaceAll("%+", ".*")));
    }
  }

  private String word(String letters, int lengthMax) {
    var word = new StringBuilder();
    for (int left = random.nextInt(lengthMax + 1); left > 0; left--) {
      word.append(letters.charAt(random.nextInt(letters.length())));
    }
    return word.toString();
  }
}
