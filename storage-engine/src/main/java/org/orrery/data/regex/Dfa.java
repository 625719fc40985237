package org.orrery.data.regex;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.regex.Node.Neighbour;

/**
 * A deterministic automaton whose states are made when a text first leads to them. A state is a set
 * of {@link Nfa} steps. Constraints look at the character after a position, so a match is known one
 * character late: the state after that character says that a match ended before it.
 *
 * <p>Thread: any, without locks. States are immutable but for their transitions; a thread that does
 * not see a transition computes it again. Cost: one table look-up for each character, or one pass
 * over the steps where the transition is new.
 */
final class Dfa {

  /** What {@link #scan} returns without a match. */
  static final int NO_MATCH = -1;

  /** Takes every position. */
  static final IntPredicate ANYWHERE = _ -> true;

  /** When its states take more, an automaton forgets them all. */
  private static final long STATES_BYTES_MAX = 2 << 20;

  private static final int NO_QUESTION = -1;
  private static final @Nullable State[] NO_STATES = new State[0];

  /**
   * What tells states apart.
   *
   * @param answers bit {@code 2i} when look-around {@code i} fails here, {@code 2i + 1} when it
   *     holds
   */
  private record Key(BitSet steps, Neighbour behind, boolean followsMatch, BitSet answers) {}

  private static final class State {
    final Key key;
    final boolean followsMatch;
    final boolean isDead;

    /** The look-around that must be decided first; {@link #next} then has the two outcomes. */
    final int question;

    /** Whether a scan goes on from here with the next character. */
    final boolean isPlain;

    /** By symbol. */
    final @Nullable State[] next;

    /** By symbol, for symbols that have no ASCII character. */
    @Nullable State[] nextWide = NO_STATES;

    State(Key key, int question, int symbolCount) {
      this.key = key;
      this.followsMatch = key.followsMatch;
      this.isDead = key.steps.isEmpty();
      this.question = question;
      this.isPlain = !isDead && question == NO_QUESTION;
      this.next = new State[symbolCount];
    }
  }

  private final Node node;
  private final Alphabet alphabet;
  private final boolean isBackward;
  private final boolean isSearch;
  private final Map<Key, State> states = new ConcurrentHashMap<>();
  private final AtomicLong statesBytes = new AtomicLong();

  /** Its transitions are the first states, by the symbol behind the first position. */
  private volatile @Nullable State origin;

  private volatile @Nullable Nfa nfa;

  private Dfa(Node node, Alphabet alphabet, boolean isBackward, boolean isSearch) {
    this.node = node;
    this.alphabet = alphabet;
    this.isBackward = isBackward;
    this.isSearch = isSearch;
  }

  /** An automaton for matches that begin where its scan begins. */
  static Dfa anchored(Node node, Alphabet alphabet, boolean isBackward) {
    return new Dfa(node, alphabet, isBackward, false);
  }

  /** An automaton for matches that begin anywhere; its scans begin at an end of the text. */
  static Dfa searching(Node node, Alphabet alphabet, boolean isBackward) {
    return new Dfa(node, alphabet, isBackward, !isTiedToEnd(node, isBackward));
  }

  /** Whether every match touches the start of the text, or its end. */
  static boolean isTiedToEnd(Node node, boolean isLast) {
    return switch (node) {
      case Node.Edge edge -> edge == (isLast ? Node.Edge.TEXT_END : Node.Edge.TEXT_START);
      case Node.Group group -> isTiedToEnd(group.body(), isLast);
      case Node.Sequence(var items) ->
          !items.isEmpty() && isTiedToEnd(isLast ? items.getLast() : items.getFirst(), isLast);
      case Node.Choice(var branches) -> branches.stream().allMatch(b -> isTiedToEnd(b, isLast));
      case Node.Chars _, Node.Look _, Node.Repeat _, Node.BackReference _ -> false;
    };
  }

  boolean isBackward() {
    return isBackward;
  }

  /** Its steps; throws {@code 2201B} when they are too many. */
  Nfa nfa() {
    Nfa known = nfa;
    if (known == null) {
      known = new Nfa(node, isBackward);
      alphabet.grow(32L * known.size());
      nfa = known;
    }
    return known;
  }

  /**
   * Reads a text from one position towards another.
   *
   * @param isWanted is asked about each position at which a match ends, in the order of reading
   * @return the first or the last position that was wanted, or {@link #NO_MATCH}
   */
  @SuppressWarnings("ReferenceEquality") // States and ANYWHERE are known by identity.
  int scan(MatchedText text, int from, int limit, boolean stopsAtFirst, IntPredicate isWanted) {
    byte[] data = text.data();
    int[] ascii = alphabet.ascii();
    int stride = isBackward ? -1 : 1;
    int ahead = isBackward ? -1 : 0;
    State state = first(symbolBeside(text, from, !isBackward));
    int found = NO_MATCH;
    int at = from;
    while (true) {
      while (state.question != NO_QUESTION) {
        state = answered(state, text.holds(state.question, at));
      }
      for (; at != limit; at += stride) {
        byte c = data[at + ahead];
        State next = c < 0 ? null : state.next[ascii[c]];
        if (next == null || !next.isPlain) {
          break;
        }
        if (next == state && (!state.followsMatch || (isWanted == ANYWHERE && !stopsAtFirst))) {
          at =
              isBackward
                  ? stayingBack(state, data, at, limit) + 1
                  : staying(state, data, at, limit) - 1;
        }
        state = next;
        if (state.followsMatch && (isWanted == ANYWHERE || isWanted.test(at))) {
          found = at;
          if (stopsAtFirst) {
            text.spend(Math.abs(at - from));
            return at;
          }
        }
      }
      state = after(state, symbolBeside(text, at, isBackward), text);
      if (state.followsMatch && isWanted.test(at)) {
        found = at;
        if (stopsAtFirst) {
          break;
        }
      }
      if (at == limit || state.isDead) {
        break;
      }
      at = isBackward ? text.before(at) : text.after(at);
    }
    text.spend(Math.abs(at - from));
    return found;
  }

  /** Skips the characters that lead back to a state. No look-up waits for the one before. */
  @SuppressWarnings("ReferenceEquality")
  private int staying(State state, byte[] data, int from, int limit) {
    int[] ascii = alphabet.ascii();
    int at = from + 1;
    while (at < limit && data[at] >= 0 && state.next[ascii[data[at]]] == state) {
      at++;
    }
    return at;
  }

  @SuppressWarnings("ReferenceEquality")
  private int stayingBack(State state, byte[] data, int from, int limit) {
    int[] ascii = alphabet.ascii();
    int at = from - 1;
    while (at > limit && data[at - 1] >= 0 && state.next[ascii[data[at - 1]]] == state) {
      at--;
    }
    return at;
  }

  private int symbolBeside(MatchedText text, int at, boolean isBefore) {
    if (at == (isBefore ? text.start() : text.end())) {
      return Alphabet.OUTSIDE;
    }
    return alphabet.symbolOf(text.codePointAt(isBefore ? text.before(at) : at));
  }

  private State first(int symbolBehind) {
    State root = origin;
    if (root == null) {
      var nothing = new Key(new BitSet(), Neighbour.NONE, false, new BitSet());
      root = new State(nothing, NO_QUESTION, alphabet.asciiSymbolCount());
      origin = root;
    }
    State first = known(root, symbolBehind);
    if (first == null) {
      var steps = new BitSet();
      steps.set(nfa().entry());
      Neighbour behind = alphabet.symbol(symbolBehind).neighbour();
      first = link(root, symbolBehind, new Key(steps, behind, false, new BitSet()));
    }
    return first;
  }

  private State answered(State state, boolean holds) {
    int outcome = holds ? 1 : 0;
    State next = state.next[outcome];
    if (next == null) {
      var answers = (BitSet) state.key.answers.clone();
      answers.set(2 * state.question + outcome);
      next = link(state, outcome, new Key(state.key.steps, state.key.behind, false, answers));
    }
    return next;
  }

  private State after(State state, int symbol, MatchedText text) {
    State next = known(state, symbol);
    if (next == null) {
      text.spend(nfa().size());
      next = link(state, symbol, successor(state.key, alphabet.symbol(symbol)));
    }
    return next;
  }

  private static @Nullable State known(State state, int symbol) {
    @Nullable State[] table = symbol < state.next.length ? state.next : state.nextWide;
    return symbol < table.length ? table[symbol] : null;
  }

  private State link(State from, int symbol, Key key) {
    State to = states.get(key);
    if (to == null) {
      to = new State(key, question(key), alphabet.asciiSymbolCount());
      account(160L + key.steps.size() / 8 + 4L * to.next.length);
      states.put(key, to);
    }
    @Nullable State[] table = symbol < from.next.length ? from.next : from.nextWide;
    if (symbol >= table.length) {
      account(4L * (symbol + 8 - table.length));
      table = Arrays.copyOf(table, symbol + 8);
      from.nextWide = table;
    }
    table[symbol] = to;
    return to;
  }

  private void account(long bytes) {
    alphabet.grow(bytes);
    if (statesBytes.addAndGet(bytes) > STATES_BYTES_MAX) {
      alphabet.grow(-statesBytes.getAndSet(0));
      states.clear();
      origin = null;
    }
  }

  private Key successor(Key key, Alphabet.Symbol symbol) {
    Nfa automaton = nfa();
    Neighbour left = isBackward ? symbol.neighbour() : key.behind;
    Neighbour right = isBackward ? key.behind : symbol.neighbour();
    BitSet reached = reach(key, edge -> edge.holds(left, right));
    var steps = new BitSet();
    for (int i = reached.nextSetBit(0); i >= 0; i = reached.nextSetBit(i + 1)) {
      Nfa.Step step = automaton.step(i);
      if (step.test() instanceof Node.Chars(int set) && symbol.sets().get(set)) {
        steps.set(step.next());
      }
    }
    if (isSearch) {
      steps.set(automaton.entry());
    }
    return new Key(steps, symbol.neighbour(), reached.get(Nfa.ACCEPT), new BitSet());
  }

  /** A look-around that the steps may come to and that is not decided. */
  private int question(Key key) {
    Nfa automaton = nfa();
    if (!automaton.hasLookarounds()) {
      return NO_QUESTION;
    }
    BitSet reached = reach(key, _ -> true);
    for (int i = reached.nextSetBit(0); i >= 0; i = reached.nextSetBit(i + 1)) {
      if (automaton.step(i).test() instanceof Node.Look(int index)
          && !key.answers.get(2 * index)
          && !key.answers.get(2 * index + 1)) {
        return index;
      }
    }
    return NO_QUESTION;
  }

  /** The steps that a state comes to without reading. */
  private BitSet reach(Key key, Predicate<Node.Edge> holds) {
    Nfa automaton = nfa();
    var reached = (BitSet) key.steps.clone();
    int[] pending = Arrays.copyOf(reached.stream().toArray(), reached.cardinality() + 8);
    for (int count = reached.cardinality(); count > 0; ) {
      Nfa.Step step = automaton.step(pending[--count]);
      boolean isOpen =
          switch (step.test()) {
            case null -> true;
            case Node.Edge edge -> holds.test(edge);
            case Node.Look(int index) -> key.answers.get(2 * index + 1);
            default -> false;
          };
      if (count + 2 > pending.length) {
        pending = Arrays.copyOf(pending, 2 * pending.length);
      }
      if (isOpen && !reached.get(step.next())) {
        reached.set(step.next());
        pending[count++] = step.next();
      }
      if (isOpen && !reached.get(step.other())) {
        reached.set(step.other());
        pending[count++] = step.other();
      }
    }
    return reached;
  }
}
