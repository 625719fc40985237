package org.orrery.data.regex;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.orrery.base.limit.HeapGuard;

/** A compiled regular expression. Thread: any. */
public final class Regex {

  /** A group of three characters gets automata of its own. */
  private static final long OBJECTS_A_CHARACTER = 4;

  /** Compiled expressions that are kept; the cache is emptied when it is full. */
  private static final int CACHE_MAX = 4096;

  /** The cache is emptied, too, when its automata have grown by so much. */
  private static final long CACHE_BYTES_MAX = 16 << 20;

  /** Longer expressions are compiled each time. */
  private static final int CACHED_LENGTH_MAX = 4096;

  private record Key(String expression, String flags, boolean isAsciiOnly) {}

  private static final ConcurrentHashMap<Key, Regex> CACHE = new ConcurrentHashMap<>();
  private static final AtomicLong CACHE_BYTES = new AtomicLong();

  private final ParsedRegex parsed;
  private final boolean ignoresCase;
  private final boolean isAsciiOnly;
  private final boolean isTiedToStart;
  private final Piece root;
  private final Dfa test;
  private final Dfa starts;
  private final List<Dfa> lookarounds;

  private Regex(Key key) {
    HeapGuard.requireObjects(OBJECTS_A_CHARACTER * key.expression.length());
    var options = new RegexOptions(key.flags, key.isAsciiOnly);
    parsed = RegexParser.parse(key.expression, options);
    ignoresCase = options.ignoresCase;
    isAsciiOnly = key.isAsciiOnly;
    var alphabet = new Alphabet(parsed, isAsciiOnly, CACHE_BYTES);
    alphabet.grow(256L * key.expression.length());
    Node node = parsed.root();
    isTiedToStart = Dfa.isTiedToEnd(node, false);
    root = Piece.of(node, alphabet);
    starts = Dfa.searching(node, alphabet, true);
    test =
        !isTiedToStart && Dfa.isTiedToEnd(node, true)
            ? starts
            : Dfa.searching(node, alphabet, false);
    // A match of what lies ahead begins where a backward search finds one.
    lookarounds =
        parsed.lookarounds().stream()
            .map(look -> Dfa.searching(look.body(), alphabet, look.isAhead()))
            .toList();
    // An expression that is too large fails whatever the text.
    test.nfa();
  }

  /**
   * Compiles an expression, or finds it compiled.
   *
   * @param flags letters as in {@code regexp_matches}; {@code g} is the caller's business
   * @param isAsciiOnly whether only ASCII characters have a class and a case, as in collation "C"
   * @throws org.orrery.base.error.OrreryException {@code 2201B} when the expression is wrong,
   *     {@code 22023} for a flag
   */
  public static Regex of(String expression, String flags, boolean isAsciiOnly) {
    if (CACHE.size() >= CACHE_MAX || CACHE_BYTES.get() > CACHE_BYTES_MAX) {
      CACHE.clear();
      CACHE_BYTES.set(0);
    }
    var key = new Key(expression, flags, isAsciiOnly);
    Regex regex = CACHE.get(key);
    if (regex == null) {
      regex = new Regex(key);
      if (expression.length() <= CACHED_LENGTH_MAX) {
        CACHE.put(key, regex);
      }
    }
    return regex;
  }

  /** A matcher for one thread; it calls {@code checkCancelled} now and then while it works. */
  public RegexMatcher matcher(Runnable checkCancelled) {
    return new RegexMatcher(this, checkCancelled);
  }

  /**
   * ASCII words of which each match contains one, in some case; none if an end of a text decides.
   */
  public List<String> neededWords() {
    return isTiedToStart || test.isBackward()
        ? List.of()
        : NeededWords.of(parsed.root(), parsed.sets());
  }

  int groupCount() {
    return parsed.groupCount();
  }

  Piece root() {
    return root;
  }

  boolean hasReferences() {
    return root.traits().hasReferences();
  }

  boolean isTiedToStart() {
    return isTiedToStart;
  }

  /** The search that finds out soonest whether there is a match. */
  Dfa test() {
    return test;
  }

  /** The backward search, which finds where matches begin. */
  Dfa starts() {
    return starts;
  }

  int lookaroundCount() {
    return lookarounds.size();
  }

  Dfa lookaround(int index) {
    return lookarounds.get(index);
  }

  boolean isNegated(int lookaround) {
    return parsed.lookarounds().get(lookaround).isNegated();
  }

  /** Whether a back reference takes one character for the other. */
  boolean isSame(int a, int b) {
    boolean hasCase = ignoresCase && (!isAsciiOnly || (a | b) < 0x80);
    return a == b || (hasCase && Character.toLowerCase(a) == Character.toLowerCase(b));
  }
}
