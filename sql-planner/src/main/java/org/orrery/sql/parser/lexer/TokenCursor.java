package org.orrery.sql.parser.lexer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;

/**
 * A place in a token stream, with the small steps every parser is made of: look, accept, expect,
 * names by key word class, and the depth guard.
 */
public final class TokenCursor {

  /**
   * Deepest nesting of expressions, queries and joins: takes the place of PostgreSQL's
   * stack_depth_limit. A level of function calls costs up to 1.7 kB of the stack when it is parsed.
   */
  static final int DEPTH_MAX = 6_000;

  /**
   * Greatest height of a tree by chains such as {@code a || b || …}, UNION and JOIN, which cost the
   * parser no stack, but everything that walks the tree recursively.
   */
  public static final int HEIGHT_MAX = 10_000;

  /** How often the heap is looked at, in nodes. */
  private static final int ENTERED_A_LOOK = 4096;

  /** What an expression costs from here to its operator, roughly. */
  private static final long NODE_BYTES = 512;

  private final TokenBuffer tokens;
  private int index;
  private int depth;
  private int entered;

  public TokenCursor(TokenBuffer tokens) {
    this.tokens = tokens;
  }

  /** The text from an offset up to the token before the current one. */
  public String textFrom(int start) {
    return tokens.sql.substring(start, previousEnd());
  }

  /** The tokens of a text, for languages that SQL is part of. */
  public static TokenCursor of(String text) {
    return new TokenCursor(PgLexer.tokenize(text));
  }

  /** Whether the current token is written as {@code symbol}, such as {@code :=} or {@code ..}. */
  public boolean isText(String symbol) {
    int start = tokens.start(index);
    return tokens.end(index) - start == symbol.length() && tokens.sql.startsWith(symbol, start);
  }

  /** Whether the current token is a string constant. */
  public boolean isString() {
    return kind() == TokenBuffer.STRING;
  }

  /** Whether the current token is a word that is not in double quotes. */
  public boolean isPlainWord() {
    return isKeyword() || (kind() == TokenBuffer.IDENTIFIER && !isSymbolStart('"'));
  }

  private boolean isSymbolStart(char c) {
    return tokens.sql.charAt(tokens.start(index)) == c;
  }

  // ---- looking

  public byte kind() {
    return tokens.kind(index);
  }

  public byte kindAhead(int distance) {
    return tokens.kind(Math.min(index + distance, tokens.count() - 1));
  }

  /** UTF-16 offset of the current token. */
  public int position() {
    return tokens.start(index);
  }

  /** UTF-16 offset after the token before the current one. */
  public int previousEnd() {
    return index == 0 ? 0 : tokens.end(index - 1);
  }

  public int code() {
    return tokens.code(index);
  }

  /** The current token: a word folded, a string's value, an operator. */
  public String text() {
    return tokens.text(index);
  }

  /** Whether no token is left. */
  public boolean isEnd() {
    return kind() == TokenBuffer.END;
  }

  /** Whether the statement ends after the current token. */
  public boolean isLastOfStatement() {
    return kindAhead(1) == TokenBuffer.END || isAhead(1, ';');
  }

  public boolean is(PgKeyword keyword) {
    return isAhead(0, keyword);
  }

  public boolean isAhead(int distance, PgKeyword keyword) {
    int i = Math.min(index + distance, tokens.count() - 1);
    return tokens.kind(i) == TokenBuffer.KEYWORD && PgKeyword.ofIndex(tokens.code(i)) == keyword;
  }

  /** Whether the current token is a single character. */
  public boolean is(char c) {
    return isAhead(0, c);
  }

  public boolean isAhead(int distance, char c) {
    int i = Math.min(index + distance, tokens.count() - 1);
    return tokens.kind(i) == TokenBuffer.CHARACTER && tokens.code(i) == c;
  }

  public boolean isKeyword() {
    return kind() == TokenBuffer.KEYWORD;
  }

  /** The current key word; only after {@link #isKeyword()}. */
  public PgKeyword keyword() {
    return PgKeyword.ofIndex(code());
  }

  /** Whether the current token is the identifier or key word {@code word}. */
  public boolean isWord(String word) {
    return (kind() == TokenBuffer.IDENTIFIER || isKeyword()) && text().equals(word);
  }

  // ---- moving

  /** Goes to the next token. */
  public void advance() {
    if (kind() == TokenBuffer.BAD) {
      throw syntaxError();
    }
    if (index < tokens.count() - 1) {
      index++;
    }
  }

  /** A place to come back to. */
  public int mark() {
    return index;
  }

  /** Goes back to a {@link #mark}. */
  public void reset(int mark) {
    index = mark;
  }

  public boolean accept(PgKeyword keyword) {
    if (!is(keyword)) {
      return false;
    }
    index++;
    return true;
  }

  /** Consumes two key words when both follow. */
  public boolean accept(PgKeyword first, PgKeyword second) {
    if (!is(first) || !isAhead(1, second)) {
      return false;
    }
    index += 2;
    return true;
  }

  /** Consumes a key word that may stand before a name, unless it is that name itself. */
  public boolean acceptBeforeName(PgKeyword keyword) {
    return isColIdAhead(1) && accept(keyword);
  }

  /** Consumes a character if it is here. */
  public boolean accept(char c) {
    if (!is(c)) {
      return false;
    }
    index++;
    return true;
  }

  public void expect(PgKeyword keyword) {
    if (!accept(keyword)) {
      throw syntaxError();
    }
  }

  public void expect(PgKeyword first, PgKeyword second) {
    expect(first);
    expect(second);
  }

  /** Consumes a character, or fails. */
  public void expect(char c) {
    if (!accept(c)) {
      throw syntaxError();
    }
  }

  /** Consumes a string constant; its value. */
  public String expectString() {
    if (kind() != TokenBuffer.STRING) {
      throw syntaxError();
    }
    String value = text();
    index++;
    return value;
  }

  public int expectInteger() {
    if (kind() != TokenBuffer.INTEGER) {
      throw syntaxError();
    }
    int value = code();
    index++;
    return value;
  }

  /** IF NOT EXISTS, or nothing. */
  public boolean acceptIfNotExists() {
    if (!is(PgKeyword.IF) || !isAhead(1, PgKeyword.NOT)) {
      return false;
    }
    expect(PgKeyword.IF);
    expect(PgKeyword.NOT);
    expect(PgKeyword.EXISTS);
    return true;
  }

  /** IF EXISTS, or nothing. */
  public boolean acceptIfExists() {
    return is(PgKeyword.IF)
        && isAhead(1, PgKeyword.EXISTS)
        && accept(PgKeyword.IF, PgKeyword.EXISTS);
  }

  /** CASCADE, or RESTRICT, or nothing. */
  public boolean acceptCascade() {
    if (accept(PgKeyword.CASCADE)) {
      return true;
    }
    accept(PgKeyword.RESTRICT);
    return false;
  }

  // ---- names

  private boolean isName(int distance, boolean columnNames, boolean functionNames) {
    int i = Math.min(index + distance, tokens.count() - 1);
    return switch (tokens.kind(i)) {
      case TokenBuffer.IDENTIFIER -> true;
      case TokenBuffer.KEYWORD ->
          switch (PgKeyword.ofIndex(tokens.code(i)).category()) {
            case UNRESERVED -> true;
            case COLUMN_NAME -> columnNames;
            case TYPE_OR_FUNCTION -> functionNames;
            case RESERVED -> false;
          };
      default -> false;
    };
  }

  /** Whether a name of a column or variable is here. */
  public boolean isColId() {
    return isName(0, true, false);
  }

  public boolean isColIdAhead(int distance) {
    return isName(distance, true, false);
  }

  public boolean isTypeFunctionName() {
    return isName(0, false, true);
  }

  public boolean isTypeFunctionNameAhead(int distance) {
    return isName(distance, false, true);
  }

  /** Whether a word of any kind is here. */
  public boolean isColLabel() {
    return kind() == TokenBuffer.IDENTIFIER || isKeyword();
  }

  public boolean isBareColLabel() {
    return kind() == TokenBuffer.IDENTIFIER || (isKeyword() && keyword().isBareLabel());
  }

  private String name(boolean allowed) {
    if (!allowed) {
      throw syntaxError();
    }
    String text = text();
    index++;
    return text;
  }

  /** A name of a table, column or alias (ColId). */
  public String colId() {
    return name(isColId());
  }

  /** A name of a type or function (type_function_name). */
  public String typeFunctionName() {
    return name(isTypeFunctionName());
  }

  /** Any word (ColLabel). */
  public String colLabel() {
    return name(isColLabel());
  }

  /** Any word that is not fully reserved (NonReservedWord). */
  public String nonReservedWord() {
    return name(isName(0, true, true));
  }

  /** A word or a string constant (NonReservedWord_or_Sconst). */
  public String wordOrString() {
    return kind() == TokenBuffer.STRING ? expectString() : nonReservedWord();
  }

  /** ColId [. ColLabel]…: a name of up to three parts. */
  public QualifiedName qualifiedName() {
    int start = position();
    QualifiedName name = anyName();
    if (name.parts().size() > 3) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "improper qualified name (too many dotted names): %s",
              name.display())
          .at(start);
    }
    return name;
  }

  /** ColId [. ColLabel]… of any length. */
  public QualifiedName anyName() {
    int start = position();
    String first = colId();
    if (!is('.')) {
      return new QualifiedName(List.of(first), start);
    }
    var parts = new ArrayList<String>(3);
    parts.add(first);
    while (accept('.')) {
      parts.add(colLabel());
    }
    return new QualifiedName(List.copyOf(parts), start);
  }

  /** Reads one or more elements that commas separate. */
  public <T> List<T> list(Supplier<T> element) {
    var elements = new ArrayList<T>();
    do {
      elements.add(element.get());
    } while (accept(','));
    return List.copyOf(elements);
  }

  /** Reads a {@link #list} and the parentheses around it. */
  public <T> List<T> listInParentheses(Supplier<T> element) {
    expect('(');
    List<T> elements = list(element);
    expect(')');
    return elements;
  }

  /** ColId, ColId, …. */
  public List<String> nameList() {
    return list(this::colId);
  }

  /** (ColId, …), or an empty list when no parenthesis follows. */
  public List<String> optionalColumnList() {
    if (!accept('(')) {
      return List.of();
    }
    List<String> names = nameList();
    expect(')');
    return names;
  }

  /** qualified_name, qualified_name, …. */
  public List<QualifiedName> qualifiedNameList() {
    return list(this::qualifiedName);
  }

  /** The operator in OPERATOR(schema.op) after the opening word, parentheses included. */
  public OperatorName qualifiedOperator() {
    expect('(');
    OperatorName name = anyOperator();
    expect(')');
    return name;
  }

  /** any_operator: a symbol, perhaps with its schema. */
  public OperatorName anyOperator() {
    var schema = new ArrayList<String>(1);
    while (isColId()) {
      schema.add(colId());
      expect('.');
    }
    return new OperatorName(List.copyOf(schema), symbol());
  }

  /** Whether an operator (not a key word) is here: all_Op. */
  public boolean isSymbol() {
    return switch (kind()) {
      case TokenBuffer.OPERATOR -> true;
      case TokenBuffer.CHARACTER -> "+-*/%^<>=".indexOf(code()) >= 0;
      default -> false;
    };
  }

  /** The operator here: all_Op. */
  public String symbol() {
    if (!isSymbol()) {
      throw syntaxError();
    }
    String symbol = kind() == TokenBuffer.OPERATOR ? text() : Character.toString((char) code());
    index++;
    return symbol;
  }

  // ---- depth and errors

  /** One level deeper; 54001 beyond {@link #DEPTH_MAX}, 53200 when the heap is full of syntax. */
  public void enter() {
    if (++depth > DEPTH_MAX) {
      throw tooDeep();
    }
    if (++entered % ENTERED_A_LOOK == 0) {
      HeapGuard.require(entered * NODE_BYTES);
    }
  }

  public void leave() {
    depth--;
  }

  public static OrreryException tooDeep() {
    return OrreryException.tooDeep()
        .withHint("Write the statement with less nesting or in several steps.");
  }

  /** The error of a token that does not fit, which is the current one. */
  public OrreryException syntaxError() {
    OrreryException lexical = tokens.lexicalError;
    if (kind() == TokenBuffer.BAD && lexical != null) {
      return lexical;
    }
    return syntaxError("syntax error");
  }

  /** A parser error of other wording, at the current token. */
  public OrreryException syntaxError(String message) {
    return PgLexer.lexicalError(tokens.sql, message, tokens.start(index), tokens.end(index));
  }

  /** Notes something that the client is told about the text at an offset. */
  public void note(int position, Notice notice) {
    tokens.notices.put(position, notice);
  }

  /** The notices about the text from an offset to the last token taken. */
  public List<Notice> noticesSince(int start) {
    return tokens.notices.isEmpty()
        ? List.of()
        : List.copyOf(tokens.notices.subMap(start, previousEnd()).values());
  }
}
