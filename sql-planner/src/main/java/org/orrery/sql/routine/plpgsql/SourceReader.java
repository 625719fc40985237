package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.lexer.TokenCursor;
import org.orrery.sql.routine.plpgsql.SqlFragment.Kind;

/** A routine's source, token by token and in pieces of SQL. */
final class SourceReader {

  /** PL/pgSQL's reserved words; SQL's others are fine as names here. */
  private static final Set<String> RESERVED =
      Set.of(
          "all", "begin", "by", "case", "declare", "else", "end", "execute", "for", "foreach",
          "from", "if", "in", "into", "loop", "not", "null", "or", "strict", "then", "to", "using",
          "when", "while");

  private final String source;
  private final TokenCursor cursor;
  private final int[] lineEnds;

  /** Whether the syntax of each piece of SQL is checked when it is cut out. */
  private final boolean isChecking;

  SourceReader(String source, boolean isChecking) {
    this.isChecking = isChecking;
    this.source = source;
    this.cursor = TokenCursor.of(source);
    this.lineEnds =
        IntStream.range(0, source.length()).filter(i -> source.charAt(i) == '\n').toArray();
  }

  TokenCursor cursor() {
    return cursor;
  }

  /** Line of an offset, from 1. */
  private int line(int offset) {
    int found = Arrays.binarySearch(lineEnds, offset);
    return found >= 0 ? found + 1 : -found;
  }

  int line() {
    return line(cursor.position());
  }

  /** Line of the token before the current one. */
  int lastLine() {
    return line(Math.max(0, Math.min(cursor.previousEnd(), source.length()) - 1));
  }

  boolean isChecking() {
    return isChecking;
  }

  /** The fragment, if its syntax is right or nobody asks. Names are looked at when it runs. */
  SqlFragment checked(SqlFragment fragment) {
    if (isChecking) {
      var _ = fragment.statement();
    }
    return fragment;
  }

  /** Names with dots between them. */
  List<String> dottedName() {
    var names = new ArrayList<String>();
    names.add(variableName());
    while (names.size() < 3 && cursor.accept('.')) {
      names.add(cursor.colLabel());
    }
    return names;
  }

  /** Whether a name or {@code $1} is here. */
  boolean isVariableName() {
    return isName()
        || (!cursor.isEnd() && source.startsWith("$", cursor.position()) && !cursor.isString());
  }

  /** A name, or {@code $1}. */
  private String variableName() {
    if (isName() || !isVariableName()) {
      return name();
    }
    int start = cursor.position();
    cursor.advance();
    return text(start, cursor.previousEnd());
  }

  /** {@code SCROLL} or {@code NO SCROLL}; null for neither. */
  @Nullable Boolean scroll() {
    if (accept("no")) {
      expect("scroll");
      return false;
    }
    return accept("scroll") ? true : null;
  }

  boolean isWord(String word) {
    return cursor.isPlainWord() && cursor.isWord(word);
  }

  /** Whether a name of a variable, label or condition is here. */
  boolean isName() {
    return cursor.isColLabel() && !(cursor.isPlainWord() && RESERVED.contains(cursor.text()));
  }

  String name() {
    if (!isName()) {
      throw cursor.syntaxError();
    }
    return cursor.colLabel();
  }

  boolean accept(String word) {
    if (!isWord(word)) {
      return false;
    }
    cursor.advance();
    return true;
  }

  void expect(String word) {
    if (!accept(word)) {
      throw cursor.syntaxError();
    }
  }

  boolean acceptText(String symbol) {
    if (!cursor.isText(symbol)) {
      return false;
    }
    cursor.advance();
    return true;
  }

  /** Whether {@code word} follows the current token. */
  boolean isNext(String word) {
    int mark = cursor.mark();
    cursor.advance();
    boolean isIt = isWord(word);
    cursor.reset(mark);
    return isIt;
  }

  /** Whether the current token ends a piece: a word, or a symbol. */
  private boolean isAny(Set<String> ends) {
    return cursor.isPlainWord()
        ? ends.contains(cursor.text())
        : ends.stream().anyMatch(cursor::isText);
  }

  /**
   * An expression up to one of {@code ends}, which are not consumed, outside of parentheses.
   *
   * @param wanted what must follow, for the error of its absence
   */
  SqlFragment expression(VariableScope scope, String wanted, Set<String> ends) {
    return fragment(Kind.EXPRESSION, cursor.position(), scope, wanted, ends);
  }

  /** The value of RETURN. A variable by itself may have a name of SQL's, such as {@code user}. */
  SqlFragment returned(VariableScope scope) {
    int mark = cursor.mark();
    int start = cursor.position();
    String name = isName() ? name() : null;
    if (name != null && cursor.is(';') && scope.find(List.of(name)) != null) {
      String shown = text(start, cursor.previousEnd());
      return new SqlFragment(Kind.EXPRESSION, Deparser.identifier(name), shown, start, scope);
    }
    cursor.reset(mark);
    return expression(scope, ";", Set.of(";"));
  }

  /** A query up to one of {@code ends}. */
  SqlFragment query(VariableScope scope, String wanted, Set<String> ends) {
    return fragment(Kind.STATEMENT, cursor.position(), scope, wanted, ends);
  }

  /** A statement or assignment that starts at {@code start}; its end is not consumed. */
  SqlFragment fragment(Kind kind, int start, VariableScope scope, String wanted, Set<String> ends) {
    return checked(unchecked(kind, start, scope, wanted, ends));
  }

  /** As {@link #fragment}, for a piece that is no SQL by itself. */
  SqlFragment unchecked(
      Kind kind, int start, VariableScope scope, String wanted, Set<String> ends) {
    int from = cursor.position();
    skipTo(kind, wanted, ends);
    int end = cursor.previousEnd();
    if (end <= from && cursor.position() == from) {
      throw cursor.syntaxError(
          kind == Kind.STATEMENT ? "missing SQL statement" : "missing expression");
    }
    String sql = source.substring(kind == Kind.STATEMENT ? start : from, end);
    return new SqlFragment(
        kind, sql, source.substring(start, end), kind == Kind.STATEMENT ? start : from, scope);
  }

  private void skipTo(Kind kind, String wanted, Set<String> ends) {
    int depth = 0;
    while (true) {
      if (depth == 0 && isAny(ends)) {
        return;
      }
      if (cursor.isEnd() || cursor.is(';')) {
        if (depth > 0) {
          throw cursor.syntaxError("mismatched parentheses");
        }
        if (cursor.isEnd() && wanted.equals(";")) {
          throw cursor.syntaxError();
        }
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR,
                "missing \"%s\" at end of SQL %s",
                wanted.toUpperCase(Locale.ROOT),
                kind == Kind.STATEMENT ? "statement" : "expression")
            .at(cursor.position());
      }
      if (cursor.is('(') || cursor.is('[')) {
        depth++;
      } else if (cursor.is(')') || cursor.is(']')) {
        depth--;
        if (depth < 0) {
          throw cursor.syntaxError("mismatched parentheses");
        }
      }
      cursor.advance();
    }
  }

  /** Which of the ends comes first outside of parentheses; the place stays. */
  String nextOf(Set<String> ends) {
    int mark = cursor.mark();
    int depth = 0;
    String found = "";
    while (found.isEmpty() && !cursor.isEnd() && !cursor.is(';')) {
      if (depth == 0 && isAny(ends)) {
        found =
            cursor.isPlainWord()
                ? cursor.text()
                : ends.stream().filter(cursor::isText).findFirst().orElse("");
      }
      depth += cursor.is('(') || cursor.is('[') ? 1 : cursor.is(')') || cursor.is(']') ? -1 : 0;
      cursor.advance();
    }
    cursor.reset(mark);
    return found;
  }

  /** What reads the targets of INTO, after which the cursor is behind them. */
  interface TargetReader {
    void read();
  }

  /**
   * A statement up to its semicolon, which is consumed, without its INTO clause, in whose place
   * there are blanks.
   *
   * @param start where it starts
   */
  SqlFragment statement(int start, VariableScope scope, TargetReader into) {
    var text = new StringBuilder();
    int copied = start;
    @Nullable String previous = null;
    boolean isFound = false;
    int depth = 0;
    int blocks = 0;
    boolean isImport = isWord("import");
    boolean isCreate = isWord("create");
    boolean isRoutine = false;
    while (!cursor.is(';') || depth > 0 || blocks > 0) {
      if (cursor.isEnd()) {
        throw cursor.syntaxError("unexpected end of function definition");
      }
      // The body of a routine, BEGIN ATOMIC … END, has semicolons and INTO of its own.
      isRoutine |=
          isCreate
              && ("create".equals(previous) || "replace".equals(previous))
              && (isWord("function") || isWord("procedure"));
      if (isRoutine && depth == 0) {
        blocks += isWord("begin") || isWord("case") ? 1 : isWord("end") ? -1 : 0;
      }
      boolean isInto =
          isWord("into") && !isImport && !"insert".equals(previous) && !"merge".equals(previous);
      if (isInto) {
        if (isFound) {
          throw cursor.syntaxError("INTO specified more than once");
        }
        isFound = true;
        int at = cursor.position();
        text.append(source, copied, at);
        cursor.advance();
        into.read();
        copied = cursor.previousEnd();
        text.append(" ".repeat(copied - at));
        previous = null;
        continue;
      }
      depth += cursor.is('(') ? 1 : cursor.is(')') ? -1 : 0;
      previous = cursor.isPlainWord() ? cursor.text() : null;
      cursor.advance();
    }
    int end = Math.max(copied, cursor.previousEnd());
    text.append(source, copied, end);
    cursor.expect(';');
    String sql = text.toString().stripTrailing();
    return checked(new SqlFragment(Kind.STATEMENT, sql, sql, start, scope));
  }

  /** Expressions between commas up to {@code end}, which is not consumed. */
  List<SqlFragment> expressions(VariableScope scope, String end, Set<String> ends) {
    var list = new ArrayList<SqlFragment>();
    var all = new HashSet<>(ends);
    all.add(",");
    do {
      list.add(expression(scope, end, all));
    } while (cursor.accept(','));
    return list;
  }

  /** A piece of the source as it stands. */
  String text(int from, int to) {
    return source.substring(from, to);
  }
}
