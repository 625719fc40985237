package org.orrery.data.regex;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.regex.Node.Edge;
import org.orrery.data.regex.Node.Greed;
import org.orrery.data.regex.ParsedRegex.Lookaround;
import org.orrery.data.regex.RegexOptions.Syntax;

/** Reads advanced, extended and basic regular expressions, and literal strings. */
final class RegexParser {

  /** The largest count in braces. */
  private static final int COUNT_MAX = 255;

  /** Parentheses within each other; everything that walks the tree recurses as deep. */
  private static final int DEPTH_MAX = 400;

  private final RegexOptions options;
  private final PatternReader reader;
  private final boolean isBasic;
  private final boolean isAdvanced;
  private final Map<CharSet, Integer> sets = new LinkedHashMap<>();
  private final List<Lookaround> lookarounds = new ArrayList<>();
  private final Map<Integer, Node.Group> closedGroups = new HashMap<>();
  private int groupCount;
  private int depth;
  private int lookDepth;
  private boolean hasInnerEdges;

  private RegexParser(String body, RegexOptions options) {
    this.options = options;
    this.reader = new PatternReader(body);
    this.isBasic = options.syntax == Syntax.BASIC;
    this.isAdvanced = options.syntax == Syntax.ADVANCED;
  }

  /**
   * Reads an expression; its embedded options change {@code options}.
   *
   * @throws org.orrery.base.error.OrreryException {@code 2201B} when it is wrong
   */
  static ParsedRegex parse(String expression, RegexOptions options) {
    String body = options.readPrefixes(expression);
    var parser = new RegexParser(body, options);
    Node root =
        options.syntax == Syntax.LITERAL
            ? new Node.Sequence(body.codePoints().mapToObj(parser::character).toList())
            : parser.branches();
    return new ParsedRegex(
        root,
        List.copyOf(parser.sets.keySet()),
        List.copyOf(parser.lookarounds),
        parser.groupCount,
        parser.hasInnerEdges);
  }

  private Node branches() {
    var branches = new ArrayList<Node>();
    do {
      branches.add(branch());
    } while (!isBasic && reader.take("|"));
    return branches.size() == 1 ? branches.getFirst() : new Node.Choice(branches);
  }

  private Node branch() {
    var items = new ArrayList<Node>();
    for (skipIgnored(); !isAtBranchEnd(); skipIgnored()) {
      Node item = isBasic ? basicAtom(items) : atom();
      items.add(item instanceof Edge || item instanceof Node.Look ? item : quantified(item));
    }
    return new Node.Sequence(items);
  }

  private boolean isAtBranchEnd() {
    return reader.isAtEnd()
        || (!isBasic && reader.sees("|"))
        || (depth > 0 && reader.sees(isBasic ? "\\)" : ")"));
  }

  private void skipIgnored() {
    skipBlanks();
    while (isAdvanced && reader.take("(?#")) {
      reader.takeUntil(")");
      skipBlanks();
    }
  }

  private void skipBlanks() {
    if (options.isExpanded) {
      reader.skipBlanks();
    }
  }

  private Node atom() {
    if (takeOpeningBrace()) {
      throw RegexError.QUANTIFIER.exception();
    }
    int c = reader.next(RegexError.PARENTHESES);
    return switch (c) {
      case '*', '+', '?' -> throw RegexError.QUANTIFIER.exception();
      case '(' -> isAdvanced && reader.take("?") ? specialGroup() : group();
      case ')' -> {
        if (isAdvanced) {
          throw RegexError.PARENTHESES.exception();
        }
        yield character(c);
      }
      case '^' -> lineStart();
      case '$' -> lineEnd();
      case '\\' -> isAdvanced ? escape() : character(reader.next(RegexError.ESCAPE));
      default -> characters(c);
    };
  }

  /** In the basic syntax {@code ^}, {@code $} and {@code *} are special only in their places. */
  private Node basicAtom(List<Node> before) {
    int c = reader.next(RegexError.PARENTHESES);
    if (c == '^' && before.isEmpty()) {
      return lineStart();
    }
    if (c == '$') {
      skipBlanks();
      return reader.isAtEnd() || reader.sees("\\)") ? lineEnd() : character(c);
    }
    if (c == '*' && !before.isEmpty() && !before.equals(List.of(lineStart()))) {
      throw RegexError.QUANTIFIER.exception();
    }
    if (c != '\\') {
      return characters(c);
    }
    int escaped = reader.next(RegexError.ESCAPE);
    return switch (escaped) {
      case '(' -> group();
      case ')' -> throw RegexError.PARENTHESES.exception();
      case '{' -> throw RegexError.QUANTIFIER.exception();
      case '<' -> inner(Edge.WORD_START);
      case '>' -> inner(Edge.WORD_END);
      default -> escaped >= '1' && escaped <= '9' ? reference(escaped - '0') : character(escaped);
    };
  }

  /** The atoms that all flavours share. */
  private Node characters(int c) {
    if (c == '.') {
      return chars(new CharSet.Builder(options).build(true));
    }
    if (c != '[') {
      return character(c);
    }
    if (reader.take("[:<:]]")) {
      return inner(Edge.WORD_START);
    }
    if (reader.take("[:>:]]")) {
      return inner(Edge.WORD_END);
    }
    return chars(new BracketParser(reader, options, groupCount).parse());
  }

  private Node character(int c) {
    return chars(new CharSet.Builder(options).add(c, c).build(false));
  }

  private Node chars(CharSet set) {
    return new Node.Chars(sets.computeIfAbsent(set, _ -> sets.size()));
  }

  private Node lineStart() {
    return options.anchorsAtNewline ? inner(Edge.LINE_START) : Edge.TEXT_START;
  }

  private Node lineEnd() {
    return options.anchorsAtNewline ? inner(Edge.LINE_END) : Edge.TEXT_END;
  }

  private Node inner(Edge edge) {
    hasInnerEdges = true;
    return edge;
  }

  private Node escape() {
    Node edge =
        switch (reader.peek()) {
          case 'A' -> Edge.TEXT_START;
          case 'Z' -> Edge.TEXT_END;
          case 'm' -> inner(Edge.WORD_START);
          case 'M' -> inner(Edge.WORD_END);
          case 'y' -> inner(Edge.WORD_EDGE);
          case 'Y' -> inner(Edge.NO_WORD_EDGE);
          default -> null;
        };
    if (edge != null) {
      reader.next(RegexError.ESCAPE);
      return edge;
    }
    var set = new CharSet.Builder(options);
    if (reader.classEscape(set)) {
      return chars(set.build(false));
    }
    int number = reader.backReference(groupCount);
    return number == PatternReader.NONE ? character(reader.characterEscape()) : reference(number);
  }

  private Node reference(int number) {
    Node.Group group = closedGroups.get(number);
    if (group == null || lookDepth > 0) {
      throw RegexError.BACK_REFERENCE.exception();
    }
    return new Node.BackReference(group);
  }

  /** Parentheses capture, except within a look-around constraint. */
  private Node group() {
    if (lookDepth > 0) {
      return enclosed();
    }
    int number = ++groupCount;
    var group = new Node.Group(number, enclosed());
    closedGroups.put(number, group);
    return group;
  }

  /** What begins with {@code (?}. */
  private Node specialGroup() {
    if (reader.take(":")) {
      return enclosed();
    }
    boolean isAhead = !reader.take("<");
    boolean isNegated = reader.take("!");
    if (!isNegated && !reader.take("=")) {
      throw RegexError.QUANTIFIER.exception();
    }
    lookDepth++;
    Node body = enclosed();
    lookDepth--;
    lookarounds.add(new Lookaround(body, isAhead, isNegated));
    return new Node.Look(lookarounds.size() - 1);
  }

  private Node enclosed() {
    if (++depth > DEPTH_MAX) {
      throw RegexError.TOO_COMPLEX.exception();
    }
    Node body = branches();
    if (!reader.take(isBasic ? "\\)" : ")")) {
      throw RegexError.PARENTHESES.exception();
    }
    depth--;
    return body;
  }

  private Node quantified(Node atom) {
    skipIgnored();
    if (reader.take("*")) {
      return new Node.Repeat(atom, 0, Node.UNBOUNDED, greed());
    }
    if (!isBasic && reader.take("+")) {
      return new Node.Repeat(atom, 1, Node.UNBOUNDED, greed());
    }
    if (!isBasic && reader.take("?")) {
      return new Node.Repeat(atom, 0, 1, greed());
    }
    return takeOpeningBrace() ? counted(atom) : atom;
  }

  private Greed greed() {
    return isAdvanced && reader.take("?") ? Greed.SHORTEST : Greed.LONGEST;
  }

  /** A brace that no digit follows is an ordinary character. */
  private boolean takeOpeningBrace() {
    if (isBasic) {
      return reader.take("\\{");
    }
    int start = reader.position();
    if (reader.take("{")) {
      skipBlanks();
      if (reader.seesDigit()) {
        return true;
      }
    }
    reader.moveTo(start);
    return false;
  }

  private Node counted(Node atom) {
    Integer written = count();
    int min = written == null ? 0 : written;
    int max = min;
    boolean isRange = reader.take(",");
    if (isRange) {
      written = count();
      max = written == null ? Node.UNBOUNDED : written;
    }
    if (min > max || !reader.take(isBasic ? "\\}" : "}")) {
      throw (reader.isAtEnd() ? RegexError.BRACES : RegexError.COUNT).exception();
    }
    Greed greed = greed();
    return new Node.Repeat(atom, min, max, isRange ? greed : Greed.NONE);
  }

  private @Nullable Integer count() {
    Integer count = null;
    for (skipBlanks(); reader.seesDigit(); skipBlanks()) {
      count = (count == null ? 0 : count * 10) + reader.next(RegexError.BRACES) - '0';
      if (count > COUNT_MAX) {
        throw (reader.isAtEnd() ? RegexError.BRACES : RegexError.COUNT).exception();
      }
    }
    return count;
  }
}
