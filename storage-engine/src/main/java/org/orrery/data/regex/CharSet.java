package org.orrery.data.regex;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The characters that one position of an expression takes.
 *
 * @param isNegated whether these are the characters that no range or class names
 * @param complements classes whose non-members are named, as by {@code \W}
 */
record CharSet(
    boolean isNegated, List<Range> ranges, List<CharClass> classes, List<CharClass> complements) {

  /** The code points from {@code first} to {@code last}. */
  record Range(int first, int last) {}

  boolean contains(int c, boolean isAsciiOnly) {
    for (Range range : ranges) {
      if (c >= range.first && c <= range.last) {
        return !isNegated;
      }
    }
    for (CharClass named : classes) {
      if (named.contains(c, isAsciiOnly)) {
        return !isNegated;
      }
    }
    for (CharClass named : complements) {
      if (!named.contains(c, isAsciiOnly)) {
        return !isNegated;
      }
    }
    return isNegated;
  }

  /** Adds each ASCII character that the set may tell from the one before it. */
  void addAsciiBorders(BitSet borders) {
    for (Range range : ranges) {
      borders.set(Math.min(range.first, 0x80));
      borders.set(Math.min(range.last + 1, 0x80));
    }
    if (classes.isEmpty() && complements.isEmpty()) {
      return;
    }
    for (int c = 1; c < 0x80; c++) {
      if (contains(c, true) != contains(c - 1, true)) {
        borders.set(c);
      }
    }
  }

  /** Collects the members of a set, in both cases where the options ignore case. */
  static final class Builder {

    /** No character above this one has another case. */
    private static final int CASED_LAST = 0x1e943;

    private final RegexOptions options;
    private final List<Range> ranges = new ArrayList<>();
    private final List<CharClass> classes = new ArrayList<>();
    private final List<CharClass> complements = new ArrayList<>();

    Builder(RegexOptions options) {
      this.options = options;
    }

    Builder add(int first, int last) {
      ranges.add(new Range(first, last));
      int casedLast = Math.min(last, options.isAsciiOnly ? 'z' : CASED_LAST);
      for (int c = first; options.ignoresCase && c <= casedLast; c++) {
        addOutside(Character.toLowerCase(c), first, last);
        addOutside(Character.toUpperCase(c), first, last);
      }
      return this;
    }

    private void addOutside(int c, int first, int last) {
      if (c >= first && c <= last) {
        return;
      }
      Range previous = ranges.getLast();
      if (previous.last == c - 1) {
        ranges.set(ranges.size() - 1, new Range(previous.first, c));
      } else {
        ranges.add(new Range(c, c));
      }
    }

    Builder add(CharClass named, boolean isComplement) {
      boolean isCase = named == CharClass.LOWER || named == CharClass.UPPER;
      (isComplement ? complements : classes)
          .add(isCase && options.ignoresCase ? CharClass.ALPHA : named);
      return this;
    }

    CharSet build(boolean isNegated) {
      if (isNegated && options.stopsAtNewline) {
        add('\n', '\n');
      }
      return new CharSet(
          isNegated, List.copyOf(ranges), List.copyOf(classes), List.copyOf(complements));
    }
  }
}
