package org.orrery.data.regex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;

/** Compares matches with a search by brute force, for which the JDK says what a stretch matches. */
class RegexTest {

  private static final long SEED = Long.getLong("orrery.seed", 20261225L);

  private final Random random = new Random(SEED);

  private static RegexMatcher matcher(String expression, String text) {
    return Regex.of(expression, "", false).matcher(() -> {}).reset(text);
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String expression(int depth) {
    var text = new StringBuilder();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      int kind = random.nextInt(12);
      if (kind == 0) {
        text.append(pick("^", "$", "(?=a)", "(?!b.)", "(?<=é)", "(?<!ab)"));
      } else {
        text.append(
            kind < 4 && depth < 2
                ? "(" + expression(depth + 1) + pick("", "|" + expression(depth + 1)) + ")"
                : pick("a", "b", "é", ".", "[ab]", "[^a]"));
        text.append(pick("", "", "", "*", "+", "?", "{1,2}", "*?", "+?"));
      }
    }
    return text.toString();
  }

  private String text(int lengthMax, String... characters) {
    var text = new StringBuilder();
    for (int count = random.nextInt(lengthMax + 1); count > 0; count--) {
      text.append(pick(characters));
    }
    return text.toString();
  }

  /** The longest or shortest of the stretches that match and begin first. */
  private static @Nullable String bruteForce(String expression, String text, boolean isShortest) {
    var matcher =
        Pattern.compile(expression)
            .matcher(text)
            .useTransparentBounds(true)
            .useAnchoringBounds(false);
    String found = null;
    for (int start = 0; start <= text.length() && found == null; start++) {
      for (int end = start; end <= text.length() && (found == null || !isShortest); end++) {
        found = matcher.region(start, end).matches() ? text.substring(start, end) : found;
      }
    }
    return found;
  }

  @Test
  void aMatchBeginsFirstAndIsAsLongOrShortAsTheExpressionPrefers() {
    for (int i = 0; i < 3_000; i++) {
      boolean isShortest = random.nextBoolean();
      String expression = "(?:" + expression(0) + (isShortest ? "){1,1}?" : "){1,1}");
      String text = text(7, "a", "a", "b", "é");

      RegexMatcher matcher = matcher(expression, text);

      String expected = bruteForce(expression, text, isShortest);
      String what = "seed " + SEED + ": " + text + " ~ " + expression;
      assertThat(matcher.occurs()).as(what).isEqualTo(expected != null);
      assertThat(matcher.find() ? matcher.group(0) : null).as(what).isEqualTo(expected);
    }
  }

  @Test
  void groupsSideBySideDivideTheMatchBetweenThem() {
    for (int i = 0; i < 2_000; i++) {
      String expression = "(" + expression(2) + ")(" + expression(0) + ")";
      String text = text(7, "a", "a", "b", "é");

      RegexMatcher matcher = matcher(expression, text);

      if (matcher.find()) {
        assertThat(matcher.group(1) + matcher.group(2))
            .as("seed " + SEED + ": " + text + " ~ " + expression)
            .isEqualTo(matcher.group(0));
      }
    }
  }

  @Test
  void anyTextIsAnExpressionOrIsRefusedAsOne() {
    String[] tokens = "a ( ) [ ] { } * + ? | ^ $ \\ - , 1 : = . (? (?b) (?e) (?x) *** x".split(" ");
    for (int i = 0; i < 20_000; i++) {
      String expression = text(7, tokens);
      try {
        RegexMatcher matcher = matcher(expression, "aa-1");
        if (matcher.find()) {
          matcher.group(matcher.groupCount());
        }
      } catch (OrreryException e) {
        assertThat(e)
            .as("seed " + SEED + ": " + expression)
            .hasMessageStartingWith("invalid regular");
      }
    }
  }

  @Test
  void nestedRepetitionsTakeNoExponentialTime() {
    String text = "a".repeat(2_000);

    RegexMatcher captured = matcher("^(a|aa)*(a*)*$", text);

    assertThat(matcher("(a*)*b", text).occurs()).isFalse();
    assertThat(matcher("^(a|aa)+(?=b)", text).find()).isFalse();
    assertThat(captured.find()).isTrue();
    assertThat(captured.group(1)).isEqualTo("aa");
  }

  @Test
  void anAutomatonThatForgetsItsStatesStillAnswers() {
    String noise =
        random.ints(60_000, 'a', 'c').mapToObj(Character::toString).collect(Collectors.joining());

    assertThat(matcher("a[ab]{18}c", noise + "a" + "b".repeat(18) + "c").occurs()).isTrue();
    assertThat(matcher("a[ab]{18}c", noise + "b".repeat(19) + "c").occurs()).isFalse();
  }

  @Test
  void aLongSearchForBackReferencesCanBeCancelled() {
    RegexMatcher matcher =
        Regex.of("(.*)(.*)(.*)\\3\\2\\1x", "", false)
            .matcher(
                () -> {
                  throw new CancellationException();
                })
            .reset("ab".repeat(500) + "cx");

    assertThatThrownBy(matcher::occurs).isInstanceOf(CancellationException.class);
  }

  @Test
  void anExpressionThatIsTooLargeOrTooDeepIsRefused() {
    assertThat(matcher("(".repeat(400) + "a" + ")".repeat(400), "a").occurs()).isTrue();
    assertThatThrownBy(() -> matcher("(".repeat(401) + ")".repeat(401), ""))
        .hasMessageEndingWith("too complex");
    assertThatThrownBy(() -> matcher("((a{255}){255}){255}", ""))
        .hasMessageEndingWith("too complex");
  }
}
