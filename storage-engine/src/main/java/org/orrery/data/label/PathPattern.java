package org.orrery.data.label;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** A value of {@code lquery}: items that each stand for a number of successive labels of a path. */
public final class PathPattern {

  private static final int ANY = LabelPath.LEVELS_MAX;

  /**
   * An item.
   *
   * @param choices empty for a star
   * @param isCounted whether a quantifier is written
   */
  private record Item(
      List<LabelPattern> choices, boolean isNegated, boolean isCounted, int low, int high) {

    boolean matches(String label) {
      for (int i = 0; i < choices.size(); i++) {
        if (choices.get(i).matches(label)) {
          return !isNegated;
        }
      }
      return isNegated || choices.isEmpty();
    }

    @Override
    public String toString() {
      String labels =
          choices.isEmpty()
              ? "*"
              : choices.stream().map(LabelPattern::toString).collect(Collectors.joining("|"));
      String count =
          low == high
              ? "{" + low + "}"
              : "{" + (low == 0 ? "" : low) + "," + (high == ANY ? "" : high) + "}";
      boolean isShown = choices.isEmpty() ? low != 0 || high != ANY : isCounted;
      return (isNegated ? "!" : "") + labels + (isShown ? count : "");
    }
  }

  private final List<Item> items;

  private PathPattern(List<Item> items) {
    this.items = items;
  }

  /**
   * The pattern of a text.
   *
   * @throws OrreryException {@code 42601} when the text is none
   */
  public static PathPattern parse(String text) {
    var reader = new LabelReader(text, "lquery");
    var items = new ArrayList<Item>();
    do {
      items.add(item(reader));
    } while (reader.takes('.'));
    reader.requireEnd();
    return new PathPattern(items);
  }

  private static Item item(LabelReader reader) {
    var choices = new ArrayList<LabelPattern>();
    boolean isStar = reader.takes('*');
    boolean isNegated = !isStar && reader.takes('!');
    while (!isStar && (choices.isEmpty() || reader.takes('|'))) {
      choices.add(reader.pattern());
    }
    if (!reader.takes('{')) {
      return new Item(choices, isNegated, false, isStar ? 0 : 1, isStar ? ANY : 1);
    }
    String first = reader.digits();
    boolean isRange = reader.takes(',');
    int low = limit(first, 0, "Low");
    int high = isRange ? limit(reader.digits(), ANY, "High") : low;
    if ((first.isEmpty() && !isRange) || !reader.takes('}')) {
      throw reader.error();
    } else if (low > high) {
      throw reader.error("Low limit (%d) is greater than high limit (%d).".formatted(low, high));
    }
    return new Item(choices, isNegated, true, low, high);
  }

  private static int limit(String digits, int absent, String which) {
    if (!digits.isEmpty() && Double.parseDouble(digits) > ANY) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "lquery syntax error")
          .withDetail(
              "%s limit (%s) exceeds the maximum allowed (%d).".formatted(which, digits, ANY));
    }
    return digits.isEmpty() ? absent : Integer.parseInt(digits);
  }

  /** Whether the items stand for all labels of a path. It never backtracks. */
  public boolean matches(List<String> labels) {
    var starts = new BitSet();
    starts.set(0);
    for (int i = 0; i < items.size() && !starts.isEmpty(); i++) {
      Item item = items.get(i);
      var ends = new BitSet();
      int fitting = 0;
      for (int start = starts.nextSetBit(0); start >= 0; start = starts.nextSetBit(start + 1)) {
        fitting = Math.max(fitting, start);
        while (fitting < labels.size()
            && fitting - start < item.high()
            && item.matches(labels.get(fitting))) {
          fitting++;
        }
        if (start + item.low() <= fitting) {
          ends.set(start + item.low(), fitting + 1);
        }
      }
      starts = ends;
    }
    return starts.get(labels.size());
  }

  @Override
  public String toString() {
    return items.stream().map(Item::toString).collect(Collectors.joining("."));
  }
}
