package org.orrery.sql.function.math;

import java.util.List;

/** An amount of dollars in English words, as on a cheque. */
final class MoneyWords {
  private static final List<String> SMALL =
      List.of(
          ("zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen"
                  + " fifteen sixteen seventeen eighteen nineteen")
              .split(" ", -1));
  private static final List<String> TENS =
      List.of("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety");
  private static final List<String> THOUSANDS =
      List.of("", " thousand ", " million ", " billion ", " trillion ", " quadrillion ");

  private MoneyWords() {}

  static String of(long cents) {
    long dollars = Math.abs(cents / 100);
    int rest = (int) Math.abs(cents % 100);
    var words = new StringBuilder(dollars == 0 ? "zero" : "");
    int power = 0;
    for (long left = dollars; left > 0; left /= 1000, power++) {
      if (left % 1000 > 0) {
        words.insert(0, belowThousand((int) (left % 1000)) + THOUSANDS.get(power));
      }
    }
    words
        .insert(0, cents < 0 ? "minus " : "")
        .append(dollars == 1 ? " dollar and " : " dollars and ")
        .append(belowThousand(rest))
        .append(rest == 1 ? " cent" : " cents");
    words.setCharAt(0, Character.toUpperCase(words.charAt(0)));
    return words.toString();
  }

  private static String belowThousand(int number) {
    int rest = number % 100;
    if (number >= 100) {
      String hundreds = SMALL.get(number / 100) + " hundred";
      return rest == 0 ? hundreds : hundreds + (rest < 20 ? " and " : " ") + belowThousand(rest);
    }
    return rest < 20
        ? SMALL.get(rest)
        : TENS.get(rest / 10 - 2) + (rest % 10 == 0 ? "" : " " + SMALL.get(rest % 10));
  }
}
