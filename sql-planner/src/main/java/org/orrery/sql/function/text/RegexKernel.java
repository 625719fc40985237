package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.regex.Regex;
import org.orrery.data.regex.RegexMatcher;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;

/**
 * A function whose first two arguments are a text and a regular expression. The expression is
 * looked up again only when it or the flags differ from the row before.
 *
 * @param name the function's name where it refuses the flag {@code g}, else null
 * @param flagsAt the index of the flags among the arguments, if there are so many
 */
public record RegexKernel(@Nullable String name, int flagsAt, Letters letters, Row function)
    implements ScalarKernel {

  /** For functions that never have flags. */
  static final int NO_FLAGS = Integer.MAX_VALUE;

  /**
   * How a function treats letters.
   *
   * @param ignoresCase whether case is ignored unless the flags say otherwise
   * @param isAsciiOnly whether only ASCII characters have a class and a case
   */
  public record Letters(boolean ignoresCase, boolean isAsciiOnly) {

    static final Letters PLAIN = new Letters(false, false);

    /** As {@code ~*} and {@code citext} have them. */
    public static final Letters CASELESS = new Letters(true, false);

    Letters inAscii() {
      return new Letters(ignoresCase, true);
    }

    RegexMatcher matcher(EvaluationContext context, String expression, String flags) {
      return regex(expression, flags).matcher(context::checkCancelled);
    }

    private Regex regex(String expression, String flags) {
      return Regex.of(expression, ignoresCase ? "i" + flags : flags, isAsciiOnly);
    }
  }

  /** Computes one row with a matcher that stands at the start of the row's text. */
  @FunctionalInterface
  public interface Row {
    void evaluate(RegexMatcher matcher, Vector[] arguments, int row, Vector result);
  }

  /** Tests whether the expression occurs; true where that is as {@code expected}. */
  record Occurs(boolean expected) implements Row {
    @Override
    public void evaluate(RegexMatcher matcher, Vector[] arguments, int row, Vector result) {
      ((LongVector) result).values()[row] = matcher.occurs() == expected ? 1 : 0;
    }
  }

  /** The same function without regard to case. */
  public RegexKernel ignoringCase() {
    return with(Letters.CASELESS);
  }

  RegexKernel with(Letters others) {
    return new RegexKernel(name, flagsAt, others, function);
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    ScalarKernel kernel =
        function instanceof Occurs(boolean expected)
            ? WordSieve.before(this::match, this::neededWords, !expected)
            : this::match;
    kernel.evaluate(context, arguments, selection, count, result);
  }

  private WordSieve.Words neededWords(Vector[] arguments, int row) {
    String flags = flagsAt < arguments.length ? textAt(arguments, flagsAt, row) : "";
    refuseGlobal(name, flags);
    List<byte[]> words =
        Each.mapped(
            letters.regex(textAt(arguments, 1, row), flags).neededWords(),
            word -> word.getBytes(StandardCharsets.US_ASCII));
    return new WordSieve.Words(
        Each.all(words, word -> word.length >= WordSieve.WORD_BYTES_MIN) ? words : List.of(),
        false);
  }

  private void match(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    var texts = (BytesVector) arguments[0];
    boolean hasFlags = flagsAt < arguments.length;
    RegexMatcher matcher = null;
    int last = -1;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (matcher == null
          || !isSame(arguments[1], last, row)
          || (hasFlags && !isSame(arguments[flagsAt], last, row))) {
        String flags = hasFlags ? textAt(arguments, flagsAt, row) : "";
        refuseGlobal(name, flags);
        if (flagsAt == arguments.length - 1 && function.equals(RegexFunctions.REPLACE.function)) {
          refuseStart(flags);
        }
        matcher = letters.matcher(context, textAt(arguments, 1, row), flags);
      }
      last = row;
      matcher.reset(texts.data(), texts.offsets()[row], texts.lengths()[row]);
      function.evaluate(matcher, arguments, row, result);
    }
  }

  /** Refuses the flag {@code g} for a function that has a name here. */
  static void refuseGlobal(@Nullable String name, String flags) {
    if (name != null && flags.indexOf('g') >= 0) {
      var error = Errors.invalidParameter(name + "() does not support the \"global\" option");
      throw name.equals("regexp_match")
          ? error.withHint("Use the regexp_matches function instead.")
          : error;
    }
  }

  /** The start of {@code regexp_replace}, written as a string, is taken for flags. */
  private static void refuseStart(String flags) {
    if (!flags.isEmpty() && flags.charAt(0) >= '0' && flags.charAt(0) <= '9') {
      throw Errors.invalidParameter(
              "invalid regular expression option: \"" + flags.charAt(0) + "\"")
          .withHint(
              "If you meant to use regexp_replace() with a start parameter, cast the fourth"
                  + " argument to integer explicitly.");
    }
  }

  private static boolean isSame(Vector values, int a, int b) {
    var vector = (BytesVector) values;
    return vector.lengths()[a] == vector.lengths()[b]
        && (vector.offsets()[a] == vector.offsets()[b]
            || BytesVector.compare(vector, a, vector, b) == 0);
  }
}
