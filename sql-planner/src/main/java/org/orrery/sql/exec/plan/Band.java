package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.data.type.TypeOrder;

/**
 * The limits that a join's condition puts on a row's partners, as in {@code time >= valid_from AND
 * time < valid_to} or {@code a.during && b.during}. The values are {@link Ranks}. At least one of
 * the two limits is given.
 *
 * @param below a value of the right row that is at most a value of the left row
 * @param above a value of the right row that is at least a value of the left row
 */
public record Band(@Nullable Limit below, @Nullable Limit above) implements Clue {
  /** Built-in comparisons whose order ranks keep; the group is "l" or "g". */
  private static final Pattern COMPARISON =
      Pattern.compile(
          "(?:int[248]+|float[48]+|bytea|(?:date|time|timestamp|timestamptz|interval|numeric|text"
              + "|text_pattern|uuid|network)_)([lg])[te](?:_date|_timestamp|_timestamptz)?");

  /** Built-in operators of ranges and networks. */
  private static final Pattern OF_SPANS =
      Pattern.compile("(?:range|multirange|elem|network)_(overlap|contains|contained|sub|sup).*");

  /** Two expressions over the columns of a pair, each of which reads one side only. */
  public record Limit(Expr ofLeft, Expr ofRight) {}

  /**
   * What a condition says of two ranks.
   *
   * @param family of the ranked values; limits of one family are likely to enclose a value
   */
  private record Ordered(Expr lesser, Expr greater, char family) {}

  /** The band of a condition over a pair with so many left columns; null when it has none. */
  static @Nullable Band of(Expr condition, int leftWidth) {
    var all = new ArrayList<Ordered>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      List<Ordered> said = ordered(conjunct);
      // Two limits from one operator belong together.
      all.addAll(said.size() > 1 ? 0 : all.size(), said);
    }
    Band band = among(all, leftWidth);
    if (band != null && band.isSharp()) {
      return band;
    }
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      List<Ordered> said = differences(conjunct, leftWidth);
      all.addAll(said.size() > 1 ? 0 : all.size(), said);
    }
    return among(all, leftWidth);
  }

  /**
   * The band of {@code starts_with(a, b)} or {@code a LIKE b || '%'}; null for other conditions.
   * Only the first bytes count.
   */
  static @Nullable Band ofPrefix(Expr condition, int leftWidth) {
    if (!(condition instanceof Expr.Call call) || !isPlain(call)) {
      return null;
    }
    boolean isPattern = call.function().name().equals("textlike");
    if (!isPattern && !call.function().name().equals("starts_with")) {
      return null;
    }
    Expr prefix = call.arguments().getLast();
    Expr start = prefix;
    while (start instanceof Expr.Call joined && joined.function().name().equals("textcat")) {
      start = joined.arguments().getFirst();
    }
    Expr text = Ranks.of(call.arguments().getFirst(), prefix.type());
    // A pattern that begins with a constant most likely begins with a wildcard.
    return Exprs.inputs(start).isEmpty()
        ? null
        : among(
            List.of(
                new Ordered(Ranks.ofPrefix(prefix, isPattern, false), text, 'S'),
                new Ordered(text, Ranks.ofPrefix(prefix, isPattern, true), 'S')),
            leftWidth);
  }

  /** What a comparison of a difference says. Left values stay bare, so that they narrow a scan. */
  private static List<Ordered> differences(Expr condition, int leftWidth) {
    Matcher comparison =
        condition instanceof Expr.Call call && isPlain(call)
            ? COMPARISON.matcher(call.function().name())
            : null;
    if (comparison == null || !comparison.matches()) {
      return List.of();
    }
    List<Expr> sides = Exprs.children(condition);
    List<Expr> ascending = comparison.group(1).equals("l") ? sides : sides.reversed();
    var said = new ArrayList<Ordered>();
    for (Difference each : Difference.of(ascending.getFirst(), ascending.getLast())) {
      char family = each.first().type().category();
      boolean movesSecond =
          arePair(each.first(), each.greatestFirst(), leftWidth)
              || !(arePair(each.second(), each.leastSecond(), leftWidth)
                  || arePair(each.leastSecond(), each.second(), leftWidth));
      said.add(
          movesSecond
              ? new Ordered(each.first(), each.greatestFirst(), family)
              : new Ordered(each.leastSecond(), each.second(), family));
    }
    return said;
  }

  private static boolean isPlain(Expr.Call call) {
    return Oids.isBuiltIn(call.function().oid())
        && Exprs.isRepeatable(call)
        && !Exprs.hasEffects(call);
  }

  private static @Nullable Band among(List<Ordered> all, int leftWidth) {
    List<Ordered> lows =
        all.stream().filter(each -> arePair(each.greater(), each.lesser(), leftWidth)).toList();
    List<Ordered> highs =
        all.stream().filter(each -> arePair(each.lesser(), each.greater(), leftWidth)).toList();
    for (Ordered low : lows) {
      for (Ordered high : highs) {
        if (low.family() == high.family()) {
          return between(low, high);
        }
      }
    }
    return lows.isEmpty() && highs.isEmpty()
        ? null
        : between(
            lows.isEmpty() ? null : lows.getFirst(), highs.isEmpty() ? null : highs.getFirst());
  }

  /** The same limits with the names of the sides exchanged; columns keep their places. */
  public Band mirrored() {
    return new Band(
        above == null
            ? null
            : new Limit(/* ofLeft= */ above.ofRight(), /* ofRight= */ above.ofLeft()),
        below == null
            ? null
            : new Limit(/* ofLeft= */ below.ofRight(), /* ofRight= */ below.ofLeft()));
  }

  /** One limit alone leaves half of all pairs. */
  @Override
  public boolean isSharp() {
    return below != null && above != null;
  }

  /** Whether a condition is an OR that gives a band one of its limits. */
  static boolean isOpenEnded(Expr condition) {
    return condition instanceof Expr.Or && !ordered(condition).isEmpty();
  }

  private static Band between(@Nullable Ordered low, @Nullable Ordered high) {
    return new Band(
        low == null ? null : new Limit(low.greater(), low.lesser()),
        high == null ? null : new Limit(high.lesser(), high.greater()));
  }

  /** What holds of ranks when a condition is true. */
  private static List<Ordered> ordered(Expr condition) {
    return switch (condition) {
      case Expr.Call call when isPlain(call) -> ordered(call.function().name(), call.arguments());
      case Expr.Or(List<Expr> both) when both.size() == 2 ->
          openEnded(both.getFirst() instanceof Expr.IsNull ? both.reversed() : both);
      default -> List.of();
    };
  }

  /** What {@code at < valid_to OR valid_to IS NULL} says: NULL stands for no end. */
  private static List<Ordered> openEnded(List<Expr> branches) {
    List<Ordered> said = ordered(branches.getFirst());
    if (said.size() != 1
        || !(branches.getLast() instanceof Expr.IsNull(Expr end, boolean isNegated))
        || isNegated
        || !Exprs.children(branches.getFirst()).contains(end)) {
      return List.of();
    }
    // The condition also holds when both values are NULL.
    Ordered given = said.getFirst();
    return List.of(
        new Ordered(
            Ranks.orElse(given.lesser(), Long.MIN_VALUE),
            Ranks.orElse(given.greater(), Long.MAX_VALUE),
            given.family()));
  }

  /** What holds of ranks when a built-in function is true. */
  private static List<Ordered> ordered(String function, List<Expr> arguments) {
    Matcher comparison = COMPARISON.matcher(function);
    if (comparison.matches()) {
      List<Expr> ascending = comparison.group(1).equals("l") ? arguments : arguments.reversed();
      Expr a = ascending.getFirst();
      Expr b = ascending.getLast();
      return List.of(
          new Ordered(Ranks.of(a, b.type()), Ranks.of(b, a.type()), a.type().category()));
    }
    if (function.equals("overlaps")
        && Exprs.types(arguments).stream().allMatch(TypeOrder::isOfLongs)) {
      return overlapping(
          Span.ofPeriod(arguments.subList(0, 2)), Span.ofPeriod(arguments.subList(2, 4)));
    }
    Matcher operator = OF_SPANS.matcher(function);
    if (!operator.matches()) {
      return List.of();
    }
    Span a = Span.of(arguments.getFirst(), function.startsWith("elem_"));
    Span b = Span.of(arguments.getLast(), function.endsWith("_elem"));
    if (a == null || b == null) {
      return List.of();
    }
    return switch (operator.group(1)) {
      case "overlap" -> overlapping(a, b);
      case "contains", "sup" -> within(b, a);
      default -> within(a, b);
    };
  }

  /** The ranks of where a value begins and ends. */
  private record Span(Expr first, Expr last) {
    static Span ofPeriod(List<Expr> times) {
      return new Span(Ranks.ofPeriod(times, false), Ranks.ofPeriod(times, true));
    }

    static @Nullable Span of(Expr value, boolean isElement) {
      if (isElement) {
        Expr rank = Ranks.ofElement(value);
        return new Span(rank, rank);
      }
      Expr first = Ranks.ofEnd(value, false);
      Expr last = Ranks.ofEnd(value, true);
      return first == null || last == null ? null : new Span(first, last);
    }
  }

  private static List<Ordered> overlapping(Span a, Span b) {
    return List.of(new Ordered(a.first(), b.last(), 'R'), new Ordered(b.first(), a.last(), 'R'));
  }

  private static List<Ordered> within(Span inner, Span outer) {
    return List.of(
        new Ordered(outer.first(), inner.first(), 'R'),
        new Ordered(inner.last(), outer.last(), 'R'));
  }

  private static boolean arePair(Expr ofLeft, Expr ofRight, int leftWidth) {
    Set<Integer> left = Exprs.inputs(ofLeft);
    Set<Integer> right = Exprs.inputs(ofRight);
    return !left.isEmpty()
        && !right.isEmpty()
        && left.stream().allMatch(column -> column < leftWidth)
        && right.stream().allMatch(column -> column >= leftWidth);
  }
}
