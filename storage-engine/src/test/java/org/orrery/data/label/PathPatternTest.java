package org.orrery.data.label;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An {@code lquery} matches what a regular expression of the same meaning matches. */
class PathPatternTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private final Random random = new Random(SEED);

  /** The forms of an item, each with the expression for one label of one letter. */
  private static final String[][] ITEMS = {
    {"*", "."}, {"a", "a"}, {"!a", "[^a]"}, {"a|b", "[ab]"}, {"!b|c", "[^bc]"}
  };

  @Test
  void randomPatternsMatchAsRegularExpressionsDoAndSurviveTheirText() {
    for (int round = 0; round < 200; round++) {
      var items = new ArrayList<String>();
      var regex = new StringBuilder();
      for (int count = 1 + random.nextInt(4); count > 0; count--) {
        String[] item = ITEMS[random.nextInt(ITEMS.length)];
        int low = random.nextInt(3);
        String times =
            List.of("", "{" + low + "}", "{" + low + ",}", "{" + low + ",3}")
                .get(random.nextInt(4));
        items.add(item[0] + times);
        regex.append(item[1]).append(times.isEmpty() && item[0].equals("*") ? "*" : times);
      }
      String text = String.join(".", items);
      PathPattern pattern = PathPattern.parse(text);
      PathPattern again = PathPattern.parse(pattern.toString());
      Pattern model = Pattern.compile(regex.toString());

      for (int path = 0; path < 10; path++) {
        List<String> labels =
            random.ints(random.nextInt(7), 'a', 'd').mapToObj(Character::toString).toList();
        assertThat(pattern.matches(labels))
            .as("%s ~ %s", labels, text)
            .isEqualTo(model.matcher(String.join("", labels)).matches())
            .isEqualTo(again.matches(labels));
      }
    }
  }
}
