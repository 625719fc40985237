package org.orrery.data.regex;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.data.regex.Node.Neighbour;

/**
 * Sorts characters into symbols: characters that an expression cannot tell apart share one, so that
 * automata have few transitions. ASCII is sorted at once, other characters when a text has them.
 *
 * <p>Thread: any. Tables are read without the lock; a thread that finds no entry takes it.
 */
final class Alphabet {

  /** The symbol beyond both ends of a text. */
  static final int OUTSIDE = 0;

  private static final int PAGE_BITS = 9;
  private static final int PAGE_SIZE = 1 << PAGE_BITS;

  /** What the characters of a symbol have in common: the sets that contain them, by index. */
  record Symbol(BitSet sets, Neighbour neighbour) {}

  private final List<CharSet> sets;
  private final boolean hasInnerEdges;
  private final boolean isAsciiOnly;
  private final AtomicLong grownBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Symbol> symbols = new ArrayList<>();
  private final Map<Symbol, Integer> numbers = new HashMap<>();
  private final int[] ascii = new int[0x80];
  private final int asciiSymbolCount;
  private int @Nullable [] @Nullable [] pages;

  /** {@code grownBytes} counts the memory that this alphabet and its automata take. */
  Alphabet(ParsedRegex regex, boolean isAsciiOnly, AtomicLong grownBytes) {
    this.sets = regex.sets();
    this.hasInnerEdges = regex.hasInnerEdges();
    this.isAsciiOnly = isAsciiOnly;
    this.grownBytes = grownBytes;
    symbols.add(new Symbol(new BitSet(), Neighbour.NONE));
    var borders = new BitSet();
    borders.set(0, hasInnerEdges ? ascii.length : 1);
    sets.forEach(set -> set.addAsciiBorders(borders));
    for (int c = 0; c < ascii.length; c++) {
      ascii[c] = borders.get(c) ? classify(c) : ascii[c - 1];
    }
    asciiSymbolCount = symbols.size();
  }

  /** The symbols of the ASCII characters; not to be changed. */
  int[] ascii() {
    return ascii;
  }

  /** Symbols from this number on have no ASCII character. */
  int asciiSymbolCount() {
    return asciiSymbolCount;
  }

  void grow(long bytes) {
    grownBytes.addAndGet(bytes);
  }

  int symbolOf(int c) {
    if (c < 0x80) {
      return ascii[c];
    }
    int @Nullable [] @Nullable [] known = pages;
    int[] page = known == null ? null : known[c >> PAGE_BITS];
    int symbol = page == null ? OUTSIDE : page[c % PAGE_SIZE];
    return symbol == OUTSIDE ? enter(c) : symbol;
  }

  Symbol symbol(int number) {
    lock.lock();
    try {
      return symbols.get(number);
    } finally {
      lock.unlock();
    }
  }

  private int enter(int c) {
    lock.lock();
    try {
      if (pages == null) {
        pages = new int[(Character.MAX_CODE_POINT >> PAGE_BITS) + 1][];
        grow(4L * pages.length);
      }
      int[] page = pages[c >> PAGE_BITS];
      if (page == null) {
        page = new int[PAGE_SIZE];
        pages[c >> PAGE_BITS] = page;
        grow(4L * PAGE_SIZE);
      }
      page[c % PAGE_SIZE] = classify(c);
      return page[c % PAGE_SIZE];
    } finally {
      lock.unlock();
    }
  }

  private int classify(int c) {
    var containing = new BitSet();
    for (int i = 0; i < sets.size(); i++) {
      if (sets.get(i).contains(c, isAsciiOnly)) {
        containing.set(i);
      }
    }
    Neighbour neighbour = Neighbour.OTHER;
    if (hasInnerEdges && c == '\n') {
      neighbour = Neighbour.NEWLINE;
    } else if (hasInnerEdges && CharClass.WORD.contains(c, isAsciiOnly)) {
      neighbour = Neighbour.WORD;
    }
    return numbers.computeIfAbsent(
        new Symbol(containing, neighbour),
        symbol -> {
          symbols.add(symbol);
          return symbols.size() - 1;
        });
  }
}
