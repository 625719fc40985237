package org.orrery.data.json.path;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.form.Ascii;

/** Splits a path into tokens, with PostgreSQL's errors. */
final class PathLexer {

  /** Kinds of tokens; symbols are told apart by {@link #text}. */
  enum Token {
    SYMBOL,
    WORD,
    STRING,
    VARIABLE,
    NUMBER,
    END
  }

  private static final String SPECIAL = "?%$.[]{}()|&!=<>@#,*:-+/\\\"";

  private static final int TOKENS_A_LOOK = 1 << 14;

  private final String source;
  private int at;
  private int tokenCount;
  private Token token = Token.END;
  private String text = "";

  /** What an error shows of the token. */
  private String shown = "";

  PathLexer(String source) {
    this.source = source;
  }

  Token token() {
    return token;
  }

  /** A symbol, word or number as written, a string or the name of a variable decoded. */
  String text() {
    return text;
  }

  void next() {
    if (++tokenCount % TOKENS_A_LOOK == 0) {
      // Room for the text that is made of the tree, too.
      HeapGuard.requireObjects(tokenCount);
    }
    skipBlanks();
    if (at == source.length()) {
      set(Token.END, "", "");
      return;
    }
    char c = source.charAt(at);
    if (c == '"') {
      quoted(Token.STRING);
    } else if (c == '$' && at + 1 < source.length() && isVariable(source.charAt(at + 1))) {
      at++;
      if (source.charAt(at) == '"') {
        quoted(Token.VARIABLE);
      } else {
        int start = at;
        while (isOther(peek())) {
          at++;
        }
        set(Token.VARIABLE, source.substring(start, at), source.substring(start - 1, at));
      }
    } else if (Ascii.isDigit(c)
        || (c == '.' && at + 1 < source.length() && Ascii.isDigit(next(1)))) {
      number();
    } else if (isOther(c) || c == '\\') {
      word();
    } else {
      String symbol = symbol();
      at += symbol.length();
      set(Token.SYMBOL, symbol, symbol);
    }
  }

  private void set(Token newToken, String newText, String newShown) {
    token = newToken;
    text = newText;
    shown = newShown;
  }

  private char peek() {
    return next(0);
  }

  private char next(int distance) {
    return at + distance < source.length() ? source.charAt(at + distance) : 0;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f';
  }

  /** Whether it may be part of a word. */
  private static boolean isOther(char c) {
    return c != 0 && !isBlank(c) && SPECIAL.indexOf(c) < 0;
  }

  private static boolean isVariable(char c) {
    return c == '"' || isOther(c);
  }

  private void skipBlanks() {
    while (isBlank(peek()) || source.startsWith("/*", at)) {
      if (peek() != '/') {
        at++;
        continue;
      }
      int end = source.indexOf("*/", at + 2);
      if (end < 0) {
        throw error("unexpected end of comment", "");
      }
      at = end + 2;
    }
  }

  private String symbol() {
    for (String symbol : new String[] {"**", "==", "!=", "<>", "<=", ">=", "&&", "||"}) {
      if (source.startsWith(symbol, at)) {
        return symbol;
      }
    }
    return source.substring(at, at + 1);
  }

  private void number() {
    int start = at;
    boolean isValid = peek() != '0' || !Ascii.isDigit(next(1));
    at += isValid ? 0 : 1;
    digits();
    if (isValid && peek() == '.') {
      at++;
      digits();
    }
    if (isValid && (peek() == 'e' || peek() == 'E')) {
      int sign = next(1) == '+' || next(1) == '-' ? 1 : 0;
      if (Ascii.isDigit(next(1 + sign))) {
        at += 1 + sign;
        digits();
      } else if (sign > 0) {
        throw error("invalid numeric literal", source.substring(start, at + 2));
      }
    }
    if (!isValid || isOther(peek())) {
      int end = isValid ? at + 1 : start + 2;
      throw error("trailing junk after numeric literal", source.substring(start, end));
    }
    String number = source.substring(start, at);
    set(Token.NUMBER, number, number);
  }

  private void digits() {
    while (Ascii.isDigit(peek())) {
      at++;
    }
  }

  private void word() {
    var word = new StringBuilder();
    while (isOther(peek()) || peek() == '\\') {
      character(word);
    }
    // A word ends where something else begins, and errors name that.
    int end = at;
    while (end < source.length() && isBlank(source.charAt(end))) {
      end++;
    }
    set(Token.WORD, word.toString(), source.substring(at, end));
  }

  private void quoted(Token kind) {
    var string = new StringBuilder();
    at++;
    while (peek() != '"') {
      if (at == source.length()) {
        throw error("unexpected end of quoted string", "");
      }
      character(string);
    }
    at++;
    set(kind, string.toString(), "\"");
  }

  /** Takes a character, which may be escaped. */
  private void character(StringBuilder target) {
    char c = source.charAt(at++);
    if (c != '\\') {
      target.append(c);
      return;
    }
    if (at == source.length()) {
      throw error("unexpected end after backslash", "");
    }
    char escaped = source.charAt(at++);
    switch (escaped) {
      case 'b' -> target.append('\b');
      case 'f' -> target.append('\f');
      case 'n' -> target.append('\n');
      case 'r' -> target.append('\r');
      case 't' -> target.append('\t');
      case 'v' -> target.append('\u000b');
      case 'x' -> append(hexadecimal(2, "invalid hexadecimal character sequence"), target);
      case 'u' -> unicode(target);
      default -> target.append(escaped);
    }
  }

  private void unicode(StringBuilder target) {
    int codePoint;
    if (peek() == '{') {
      int end = source.indexOf('}', at);
      if (end < at + 2 || end > at + 7) {
        throw error("invalid Unicode escape sequence", source.substring(at - 2));
      }
      at++;
      codePoint = hexadecimal(end - at, "invalid Unicode escape sequence");
      at++;
    } else {
      codePoint = hexadecimal(4, "invalid Unicode escape sequence");
    }
    append(codePoint, target);
  }

  private void append(int codePoint, StringBuilder target) {
    if (codePoint == 0) {
      throw OrreryException.of(
              SqlState.UNTRANSLATABLE_CHARACTER, "unsupported Unicode escape sequence")
          .withDetail("\\u0000 cannot be converted to text.");
    }
    if (codePoint > Character.MAX_CODE_POINT) {
      throw error("invalid Unicode escape sequence", source.substring(at));
    }
    target.appendCodePoint(codePoint);
  }

  private int hexadecimal(int digits, String message) {
    int value = 0;
    for (int i = 0; i < digits; i++) {
      int digit = peek() > 0x7f ? -1 : Character.digit(peek(), 16);
      if (digit < 0) {
        throw error(message, source.substring(Math.max(0, at - i - 2), at));
      }
      value = value << 4 | digit;
      at++;
    }
    return value;
  }

  /** The error of a token that the grammar does not allow here. */
  OrreryException unexpected() {
    return error("syntax error", shown);
  }

  private static OrreryException error(String message, String near) {
    return near.isEmpty()
        ? OrreryException.of(SqlState.SYNTAX_ERROR, "%s at end of jsonpath input", message)
        : OrreryException.of(
            SqlState.SYNTAX_ERROR, "%s at or near \"%s\" of jsonpath input", message, near);
  }
}
