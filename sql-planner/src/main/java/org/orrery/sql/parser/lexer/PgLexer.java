package org.orrery.sql.parser.lexer;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Ascii;
import org.orrery.data.text.CharacterTypes;

/**
 * Splits a query string into tokens by PostgreSQL's rules (scan.l) with standard_conforming_strings
 * on. A lexical error ends the stream with a {@link TokenBuffer#BAD} token, so that a syntax error
 * before it is reported first.
 */
public final class PgLexer {

  /** Longest identifier in UTF-8 bytes; longer ones are cut (NAMEDATALEN - 1). */
  public static final int IDENTIFIER_BYTES_MAX = 63;

  private static final String OPERATOR_CHARACTERS = "~!@#^&|`?+-*/%<>=";
  private static final String SELF_CHARACTERS = ",()[].;:+-*/%^<>=";

  private final String sql;
  private final int length;
  private final TokenBuffer tokens;
  private final int identifierBytesMax;
  private final Escapes escapes;
  private int position;

  /**
   * What backslashes do in strings.
   *
   * @param areInPlainStrings whether they begin escapes also in a string without {@code E}
   * @param warns whether such a string gives a warning
   * @param refusesQuotes whether {@code \'} is an error
   */
  public record Escapes(boolean areInPlainStrings, boolean warns, boolean refusesQuotes) {
    private static final Escapes STANDARD = new Escapes(false, false, false);
  }

  private PgLexer(String sql, int identifierBytesMax, Escapes escapes) {
    this.sql = sql;
    this.escapes = escapes;
    this.identifierBytesMax = identifierBytesMax;
    this.length = sql.length();
    this.tokens = new TokenBuffer(sql);
  }

  /** All tokens of {@code sql}. */
  public static TokenBuffer tokenize(String sql) {
    return tokenize(sql, IDENTIFIER_BYTES_MAX);
  }

  /** Reads tokens, and cuts identifiers at another length. */
  public static TokenBuffer tokenize(String sql, int identifierBytesMax) {
    return tokenize(sql, identifierBytesMax, Escapes.STANDARD);
  }

  /** Splits a text into tokens; backslashes in plain strings may begin escapes. */
  public static TokenBuffer tokenize(String sql, int identifierBytesMax, Escapes escapes) {
    var lexer = new PgLexer(sql, identifierBytesMax, escapes);
    try {
      while (lexer.next()) {}
      lexer.tokens.add(TokenBuffer.END, lexer.length, lexer.length, 0, null);
    } catch (OrreryException e) {
      lexer.tokens.lexicalError = e;
      int start = Math.max(e.position(), 0);
      lexer.tokens.add(TokenBuffer.BAD, start, lexer.length, 0, null);
    }
    return lexer.tokens;
  }

  private boolean next() {
    position = skipBlanks(position);
    if (position >= length) {
      return false;
    }
    char c = sql.charAt(position);
    if (isIdentifierStart(c)) {
      word(c);
    } else if (Ascii.isDigit(c) || (c == '.' && Ascii.isDigit(at(position + 1)))) {
      number();
    } else if (c == '\'') {
      if (escapes.areInPlainStrings) {
        escapeString(position, position);
      } else {
        string(position, position, false);
      }
    } else if (c == '"') {
      quotedIdentifier(position, position, false);
    } else if (c == '$') {
      dollar();
    } else {
      symbol(c);
    }
    return true;
  }

  private char at(int index) {
    return index < length ? sql.charAt(index) : '\0';
  }

  private static boolean isIdentifierStart(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c >= '\u0080';
  }

  private static boolean isIdentifierPart(char c) {
    return isIdentifierStart(c) || Ascii.isDigit(c) || c == '$';
  }

  /** The first index from {@code from} that is neither blank nor in a comment. */
  private int skipBlanks(int from) {
    int i = from;
    while (i < length) {
      char c = sql.charAt(i);
      if (Ascii.isSpace(c)) {
        i++;
      } else if (c == '-' && at(i + 1) == '-') {
        i = lineEnd(i);
      } else if (c == '/' && at(i + 1) == '*') {
        i = blockCommentEnd(i);
      } else {
        break;
      }
    }
    return i;
  }

  private int lineEnd(int from) {
    int i = from;
    while (i < length && sql.charAt(i) != '\n' && sql.charAt(i) != '\r') {
      i++;
    }
    return i;
  }

  private int blockCommentEnd(int start) {
    int depth = 0;
    int i = start;
    while (i < length) {
      if (sql.charAt(i) == '/' && at(i + 1) == '*') {
        depth++;
        i += 2;
      } else if (sql.charAt(i) == '*' && at(i + 1) == '/') {
        depth--;
        i += 2;
        if (depth == 0) {
          return i;
        }
      } else {
        i++;
      }
    }
    throw error("unterminated /* comment", start, length);
  }

  private void word(char c) {
    char quote = at(position + 1);
    if (quote == '\'' && prefixedString(c)) {
      return;
    }
    if ((c == 'u' || c == 'U') && quote == '&') {
      if (at(position + 2) == '\'') {
        if (escapes.areInPlainStrings) {
          throw OrreryException.notSupported("unsafe use of string constant with Unicode escapes")
              .withDetail(
                  "String constants with Unicode escapes cannot be used when"
                      + " standard_conforming_strings is off.")
              .at(position);
        }
        string(position, position + 2, true);
        return;
      }
      if (at(position + 2) == '"') {
        quotedIdentifier(position, position + 2, true);
        return;
      }
    }
    int start = position;
    int end = start + 1;
    while (end < length && isIdentifierPart(sql.charAt(end))) {
      end++;
    }
    String text = fold(start, end);
    position = end;
    PgKeyword keyword = PgKeyword.of(text);
    if (keyword != null) {
      tokens.add(TokenBuffer.KEYWORD, start, end, keyword.index(), text);
    } else {
      tokens.add(TokenBuffer.IDENTIFIER, start, end, 0, truncate(text, start));
    }
  }

  private boolean prefixedString(char prefix) {
    int start = position;
    switch (prefix) {
      case 'e', 'E' -> escapeString(start, start + 1);
      case 'b', 'B' -> digits(start, TokenBuffer.BIT_STRING, "unterminated bit string literal");
      case 'x', 'X' ->
          digits(start, TokenBuffer.HEX_STRING, "unterminated hexadecimal string literal");
      case 'n', 'N' -> {
        // N'…' is the type nchar followed by a string
        PgKeyword nchar = PgKeyword.NCHAR;
        tokens.add(TokenBuffer.KEYWORD, start, start + 1, nchar.index(), nchar.word());
        position = start + 1;
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void escapeString(int start, int quote) {
    var scanner = new QuotedText(sql, start, quote);
    QuotedText.Raw raw = scanner.scan(true, "unterminated quoted string");
    if (escapes.refusesQuotes && raw.text().replace("\\\\", "").contains("\\'")) {
      throw OrreryException.of(
              SqlState.NONSTANDARD_USE_OF_ESCAPE_CHARACTER, "unsafe use of \\' in a string literal")
          .withHint("Use '' to write quotes in strings. \\' is insecure in client-only encodings.")
          .at(start);
    }
    int backslash = escapes.warns && start == quote ? raw.text().indexOf('\\') : -1;
    if (backslash >= 0) {
      tokens.notices.put(start, escapeWarning(raw.text().charAt(backslash + 1)));
    }
    String value = EscapeDecoder.decode(raw, start);
    position = scanner.end();
    tokens.add(TokenBuffer.STRING, start, position, 0, value);
  }

  /** The warning for a plain string whose first escape has this character. */
  private static Notice escapeWarning(char escaped) {
    String what = escaped == '\'' || escaped == '\\' ? "\\" + escaped : "escape";
    String hint =
        switch (escaped) {
          case '\'' ->
              "Use '' to write quotes in strings, or use the escape string syntax (E'...').";
          case '\\' -> "Use the escape string syntax for backslashes, e.g., E'\\\\'.";
          default -> "Use the escape string syntax for escapes, e.g., E'\\r\\n'.";
        };
    return Notice.warning(
            SqlState.NONSTANDARD_USE_OF_ESCAPE_CHARACTER,
            "nonstandard use of " + what + " in a string literal")
        .withHint(hint);
  }

  private void digits(int start, byte kind, String unterminated) {
    var scanner = new QuotedText(sql, start, position + 1);
    String value = scanner.scan(false, unterminated).text();
    position = scanner.end();
    tokens.add(kind, start, position, 0, value);
  }

  private String fold(int start, int end) {
    for (int i = start; i < end; i++) {
      char c = sql.charAt(i);
      if (c >= 'A' && c <= 'Z') {
        char[] folded = new char[end - start];
        sql.getChars(start, end, folded, 0);
        for (int j = 0; j < folded.length; j++) {
          if (folded[j] >= 'A' && folded[j] <= 'Z') {
            folded[j] = (char) (folded[j] + ('a' - 'A'));
          }
        }
        return new String(folded);
      }
    }
    return sql.substring(start, end);
  }

  /** Cuts an identifier that is too long, never within a character. */
  private String truncate(String name, int start) {
    if (name.length() <= identifierBytesMax / 3) {
      return name;
    }
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= identifierBytesMax) {
      return name;
    }
    int end = CharacterTypes.clip(bytes, 0, bytes.length, identifierBytesMax);
    String cut = new String(bytes, 0, end, StandardCharsets.UTF_8);
    String message = "identifier \"%s\" will be truncated to \"%s\"".formatted(name, cut);
    tokens.notices.put(start, Notice.notice(SqlState.NAME_TOO_LONG, message));
    return cut;
  }

  private void string(int start, int quote, boolean unicode) {
    var scanner = new QuotedText(sql, start, quote);
    String value = scanner.scan(false, "unterminated quoted string").text();
    position = scanner.end();
    if (unicode) {
      char escape = unicodeEscape();
      value = UnicodeDecoder.decode(value, escape, start + 3);
    }
    tokens.add(TokenBuffer.STRING, start, position, 0, value);
  }

  private void quotedIdentifier(int start, int quote, boolean unicode) {
    var text = new StringBuilder();
    int i = quote + 1;
    while (true) {
      if (i >= length) {
        throw error("unterminated quoted identifier", start, length);
      }
      char c = sql.charAt(i++);
      if (c == '"') {
        if (at(i) != '"') {
          break;
        }
        i++;
      }
      text.append(c);
    }
    if (text.isEmpty()) {
      throw error("zero-length delimited identifier", start, i);
    }
    position = i;
    String name = text.toString();
    if (unicode) {
      char escape = unicodeEscape();
      name = UnicodeDecoder.decode(name, escape, start + 3);
    }
    tokens.add(TokenBuffer.IDENTIFIER, start, position, 0, truncate(name, start));
  }

  /** Consumes UESCAPE 'c' when it follows; otherwise the escape is a backslash. */
  private char unicodeEscape() {
    int start = skipBlanks(position);
    int end = start + "uescape".length();
    if (!sql.regionMatches(true, start, "uescape", 0, "uescape".length())
        || isIdentifierPart(at(end))) {
      return '\\';
    }
    int quote = skipBlanks(end);
    if (at(quote) != '\'') {
      throw error("UESCAPE must be followed by a simple string literal", quote, tokenEnd(quote));
    }
    var scanner = new QuotedText(sql, quote, quote);
    String escape = scanner.scan(false, "unterminated quoted string").text();
    if (escape.length() != 1 || !UnicodeDecoder.isValidEscape(escape.charAt(0))) {
      throw error("invalid Unicode escape character", quote, scanner.end());
    }
    position = scanner.end();
    return escape.charAt(0);
  }

  private int tokenEnd(int start) {
    int end = start;
    while (end < length && isIdentifierPart(sql.charAt(end))) {
      end++;
    }
    return Math.min(length, Math.max(end, start + 1));
  }

  private int digitsEnd(int from) {
    int i = from;
    while (i < length && Ascii.isDigit(sql.charAt(i))) {
      i++;
    }
    return i;
  }

  private void number() {
    int start = position;
    int end = digitsEnd(start);
    boolean integer = true;
    // "1..10" is 1, .., 10
    if (at(end) == '.' && (end == start || at(end + 1) != '.')) {
      integer = false;
      end = digitsEnd(end + 1);
    }
    char c = at(end);
    if (c == 'e' || c == 'E') {
      int exponent = end + 1;
      if (at(exponent) == '+' || at(exponent) == '-') {
        exponent++;
      }
      if (!Ascii.isDigit(at(exponent))) {
        throw error("trailing junk after numeric literal", start, exponent);
      }
      integer = false;
      end = digitsEnd(exponent);
    }
    if (end < length && isIdentifierStart(at(end))) {
      throw error("trailing junk after numeric literal", start, tokenEnd(end));
    }
    position = end;
    String text = sql.substring(start, end);
    if (integer) {
      int value = smallInteger(text);
      if (value >= 0) {
        tokens.add(TokenBuffer.INTEGER, start, end, value, text);
        return;
      }
    }
    tokens.add(TokenBuffer.NUMBER, start, end, 0, text);
  }

  /** The value of decimal digits, or -1 when it passes int4. */
  private static int smallInteger(String digits) {
    long value = 0;
    for (int i = 0; i < digits.length(); i++) {
      value = value * 10 + (digits.charAt(i) - '0');
      if (value > Integer.MAX_VALUE) {
        return -1;
      }
    }
    return (int) value;
  }

  private void dollar() {
    int start = position;
    if (Ascii.isDigit(at(start + 1))) {
      int end = digitsEnd(start + 1);
      if (end < length && isIdentifierStart(at(end))) {
        throw error("trailing junk after parameter", start, tokenEnd(end));
      }
      position = end;
      int number = smallInteger(sql.substring(start + 1, end));
      tokens.add(TokenBuffer.PARAMETER, start, end, number < 0 ? 0 : number, null);
      return;
    }
    int tagEnd = start + 1;
    if (isIdentifierStart(at(tagEnd))) {
      while (isIdentifierStart(at(tagEnd)) || Ascii.isDigit(at(tagEnd))) {
        tagEnd++;
      }
    }
    if (at(tagEnd) != '$') {
      tokens.add(TokenBuffer.CHARACTER, start, start + 1, '$', null);
      position = start + 1;
      return;
    }
    String tag = sql.substring(start, tagEnd + 1);
    int close = sql.indexOf(tag, tagEnd + 1);
    if (close < 0) {
      throw error("unterminated dollar-quoted string", start, length);
    }
    position = close + tag.length();
    String body = sql.substring(tagEnd + 1, close);
    tokens.add(TokenBuffer.STRING, start, position, 0, body);
  }

  private void symbol(char c) {
    int start = position;
    if (c == ':') {
      if (at(start + 1) == ':') {
        addSymbol(TokenBuffer.TYPECAST, 2, null);
        return;
      }
      if (at(start + 1) == '=') {
        addSymbol(TokenBuffer.COLON_EQUALS, 2, null);
        return;
      }
    }
    if (c == '.' && at(start + 1) == '.') {
      addSymbol(TokenBuffer.DOT_DOT, 2, null);
      return;
    }
    if (OPERATOR_CHARACTERS.indexOf(c) < 0) {
      tokens.add(TokenBuffer.CHARACTER, start, start + 1, c, null);
      position = start + 1;
      return;
    }
    operator(operatorEnd(start));
  }

  private void operator(int end) {
    int start = position;
    String text = sql.substring(start, end);
    if (text.length() == 1 && SELF_CHARACTERS.indexOf(text.charAt(0)) >= 0) {
      tokens.add(TokenBuffer.CHARACTER, start, end, text.charAt(0), null);
      position = end;
      return;
    }
    if (text.length() > IDENTIFIER_BYTES_MAX) {
      throw error("operator too long", start, end);
    }
    if (text.equals("=>")) {
      addSymbol(TokenBuffer.EQUALS_GREATER, 2, null);
    } else {
      addSymbol(TokenBuffer.OPERATOR, end - start, text.equals("!=") ? "<>" : text);
    }
  }

  /** Longest run of operator characters, cut at comments and by the trailing + and - rule. */
  private int operatorEnd(int start) {
    int end = start;
    boolean special = false;
    while (end < length && OPERATOR_CHARACTERS.indexOf(sql.charAt(end)) >= 0) {
      char c = sql.charAt(end);
      char following = at(end + 1);
      if (end > start && ((c == '-' && following == '-') || (c == '/' && following == '*'))) {
        break;
      }
      end++;
    }
    for (int i = start; i < end; i++) {
      special |= "~!@#^&|`?%".indexOf(sql.charAt(i)) >= 0;
    }
    if (!special) {
      while (end - start > 1 && (sql.charAt(end - 1) == '+' || sql.charAt(end - 1) == '-')) {
        end--;
      }
    }
    return end;
  }

  private void addSymbol(byte kind, int size, @Nullable String text) {
    tokens.add(kind, position, position + size, 0, text);
    position += size;
  }

  private OrreryException error(String message, int start, int end) {
    return lexicalError(sql, message, start, end);
  }

  static OrreryException lexicalError(String sql, String message, int start, int end) {
    if (start >= sql.length()) {
      return OrreryException.of(SqlState.SYNTAX_ERROR, "%s at end of input", message).at(start);
    }
    return OrreryException.of(
            SqlState.SYNTAX_ERROR, "%s at or near \"%s\"", message, sql.substring(start, end))
        .at(start);
  }
}
