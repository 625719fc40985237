package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.form.Ascii;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.search.Token.Kind;

/**
 * Splits a text into the tokens of PostgreSQL's only parser, {@code default}. A token begins as a
 * word or a number; the character after that decides which longer kinds are tried, and the word or
 * number stands when none fits.
 *
 * <p>Methods named for a kind take the position behind what has been read. They return whether the
 * kind fits, and then leave the token's kind and end in {@link #kind} and {@link #end}.
 */
final class DocumentParser {

  /** What a token counts for a {@link CancelCheck}. Some are tried up to the end of the text. */
  static final int TOKEN_STEPS = 1_024;

  private static final int PIECE_TOKENS = 4_096;

  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private final Markup markup;
  private Kind kind = Kind.BLANK;
  private int end;

  /** Where the path of the last URL begins. */
  private int pathStart;

  /** How many at signs lie before the host that is being read. */
  private int addressDepth;

  private DocumentParser(String text) {
    this.text = text;
    this.markup = new Markup(text);
  }

  static List<Token> parse(String text, CancelCheck cancel) {
    var all = new ArrayList<Token>();
    parse(
        text,
        cancel,
        piece -> {
          all.addAll(piece);
          HeapGuard.requireObjects(all.size());
        });
    return all;
  }

  /** Hands the tokens on in pieces; the list is used again for the next piece. */
  static void parse(String text, CancelCheck cancel, Consumer<List<Token>> pieces) {
    var parser = new DocumentParser(text);
    for (int at = 0; at < text.length(); ) {
      cancel.after(TOKEN_STEPS);
      at = parser.addTokenAt(at);
      if (parser.tokens.size() >= PIECE_TOKENS || at >= text.length()) {
        pieces.accept(parser.tokens);
        parser.tokens.clear();
      }
    }
  }

  private int addTokenAt(int start) {
    if (!token(start)) {
      found(Kind.BLANK, endOfBlank(start));
    }
    add(kind, start, end);
    if (kind == Kind.URL) {
      add(Kind.HOST, start, pathStart);
      add(Kind.URL_PATH, pathStart, end);
    }
    return kind.hasParts() && kind != Kind.URL ? addParts(start) : end;
  }

  private void add(Kind tokenKind, int from, int to) {
    tokens.add(new Token(tokenKind, text.substring(from, to)));
  }

  private boolean found(Kind foundKind, int foundEnd) {
    kind = foundKind;
    end = foundEnd;
    return true;
  }

  /** The character at a position; 0 at the end. */
  private int at(int position) {
    return position < text.length() ? text.codePointAt(position) : 0;
  }

  private int skip(int from, IntPredicate isSkipped) {
    int position = from;
    for (int c = at(position); isSkipped.test(c); c = at(position)) {
      position += Character.charCount(c);
    }
    return position;
  }

  private static boolean isAsciiAlphanumeric(int c) {
    return Ascii.isLetter(c) || Ascii.isDigit(c);
  }

  private static boolean isLetter(int c) {
    return c < 0x80 ? Ascii.isLetter(c) : Character.isAlphabetic(c) || Character.isDigit(c);
  }

  static boolean isAlphanumeric(int c) {
    return isLetter(c) || Ascii.isDigit(c);
  }

  /** Combining marks go on with a word, though they cannot begin one. */
  private static boolean isLetterOrMark(int c) {
    int type = c < 0x80 ? Character.UNASSIGNED : Character.getType(c);
    return isLetter(c)
        || type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || type == Character.COMBINING_SPACING_MARK;
  }

  private static boolean isInWord(int c) {
    return isLetterOrMark(c) || Ascii.isDigit(c);
  }

  private int endOfBlank(int start) {
    int next = start + Character.charCount(at(start));
    if (markup.isHidden()) {
      return skip(next, c -> c != 0 && c != '<');
    }
    return skip(next, c -> c != 0 && "<-+&/".indexOf(c) < 0 && !isAlphanumeric(c));
  }

  private boolean token(int start) {
    int c = at(start);
    if (c == '<' || (c == '&' && !markup.isHidden())) {
      int markupEnd = c == '<' ? markup.endOfTag(start) : markup.endOfEntity(start);
      return markupEnd > start && found(c == '<' ? Kind.TAG : Kind.ENTITY, markupEnd);
    }
    if (markup.isHidden()) {
      return false;
    }
    return switch (c) {
      case '-', '+' -> signed(start + 1);
      case '~', '/' -> file(start);
      case '.' -> (at(start + 1) == '.' || at(start + 1) == '/') && fileFrom(start, FileStep.SLASH);
      default -> Ascii.isDigit(c) ? number(start) : isLetter(c) && word(start);
    };
  }

  private boolean word(int start) {
    int ascii = skip(start, Ascii::isLetter);
    int letters = skip(ascii, DocumentParser::isLetterOrMark);
    if (ascii == letters && host(ascii)) {
      return true;
    }
    if (Ascii.isDigit(at(letters))) {
      return numberedWord(start, letters);
    }
    if (hyphenated(start, letters)) {
      return true;
    }
    if (ascii < letters) {
      return found(Kind.WORD, letters);
    }
    if (text.startsWith("://", ascii)) {
      return found(Kind.PROTOCOL, ascii + 3);
    }
    return ((at(ascii) == '.' || at(ascii) == '/') && file(ascii)) || found(Kind.ASCIIWORD, ascii);
  }

  private boolean numberedWord(int start, int from) {
    int after = skip(from, DocumentParser::isInWord);
    return email(after)
        || ((at(after) == '.' || at(after) == '/') && file(after))
        || hyphenated(start, after)
        || found(Kind.NUMWORD, after);
  }

  private boolean number(int start) {
    int after = skip(start, Ascii::isDigit);
    if (exponent(after) || host(after)) {
      return true;
    }
    if (isLetterOrMark(at(after))) {
      return numberedWord(start, after);
    }
    int fraction = endOfFraction(after);
    if (fraction == after) {
      return (at(after) == '/' && file(after)) || found(Kind.UINT, after);
    }
    int version = fraction;
    while (endOfFraction(version) > version) {
      version = endOfFraction(version);
    }
    return version > fraction
        ? found(Kind.VERSION, version)
        : exponent(fraction) || found(Kind.FLOAT, fraction);
  }

  private boolean signed(int digits) {
    int after = skip(digits, Ascii::isDigit);
    if (after == digits) {
      return false;
    }
    int fraction = endOfFraction(after);
    if (endOfFraction(fraction) > fraction) {
      // A version has no sign.
      return found(Kind.BLANK, digits);
    }
    return exponent(fraction) || found(fraction > after ? Kind.FLOAT : Kind.INT, fraction);
  }

  private int endOfFraction(int point) {
    return at(point) == '.' && Ascii.isDigit(at(point + 1))
        ? skip(point + 1, Ascii::isDigit)
        : point;
  }

  private boolean exponent(int from) {
    int digits = at(from + 1) == '+' || at(from + 1) == '-' ? from + 2 : from + 1;
    return (at(from) == 'e' || at(from) == 'E')
        && Ascii.isDigit(at(digits))
        && found(Kind.SFLOAT, skip(digits, Ascii::isDigit));
  }

  /**
   * A host, or the address or URL that begins like one. The longest host counts; it ends with a dot
   * and two or more letters.
   */
  private boolean host(int from) {
    int position = skip(from, DocumentParser::isAsciiAlphanumeric);
    int hostEnd = 0;
    for (int c = at(position);
        (c == '.' || c == '-' || c == '_') && isAsciiAlphanumeric(at(position + 1));
        c = at(position)) {
      int letters = skip(position + 1, Ascii::isLetter);
      boolean isDomain = c == '.' && letters > position + 2 && !Ascii.isDigit(at(letters));
      position = skip(letters, DocumentParser::isAsciiAlphanumeric);
      hostEnd = isDomain ? position : hostEnd;
    }
    if (email(position)) {
      return true;
    }
    if (hostEnd == 0) {
      return false;
    }
    if (at(hostEnd) == ':' && Ascii.isDigit(at(hostEnd + 1))) {
      hostEnd = skip(hostEnd + 1, Ascii::isDigit);
    }
    if (addressDepth == 0 && at(hostEnd) == '/' && isInUrl(at(hostEnd + 1))) {
      pathStart = hostEnd;
      return found(Kind.URL, skip(hostEnd, DocumentParser::isInUrl));
    }
    return found(Kind.HOST, hostEnd);
  }

  private static boolean isInUrl(int c) {
    return c > ' ' && c < 0x7f && "\"<>\\^`{|}".indexOf(c) < 0;
  }

  /** What follows the at sign must be a host, and not the start of a further address. */
  private boolean email(int sign) {
    if (at(sign) != '@' || addressDepth > 1 || !isAsciiAlphanumeric(at(sign + 1))) {
      return false;
    }
    addressDepth++;
    boolean isHost = token(sign + 1) && kind == Kind.HOST;
    addressDepth--;
    return isHost && found(Kind.EMAIL, end);
  }

  /** What the last character of a path was. */
  private enum FileStep {
    NAME,
    SLASH,
    TILDE,
    EXTENSION_DOT,
    DOT,
    TWO_DOTS
  }

  private boolean file(int separator) {
    return fileFrom(
        separator + 1,
        switch (at(separator)) {
          case '/' -> FileStep.SLASH;
          case '~' -> FileStep.TILDE;
          default -> FileStep.EXTENSION_DOT;
        });
  }

  /** The longest path that ends with a name, or with two dots before a slash or a blank. */
  private boolean fileFrom(int from, FileStep first) {
    int fileEnd = 0;
    FileStep step = first;
    for (int position = from; step != null; position++) {
      int c = at(position);
      if (step == FileStep.NAME
          || (step == FileStep.TWO_DOTS && (c == 0 || c == '/' || Character.isWhitespace(c)))) {
        fileEnd = position;
      }
      boolean isName = isAsciiAlphanumeric(c) || c == '_' || (c == '-' && step == FileStep.NAME);
      step = isName && step != FileStep.TWO_DOTS ? FileStep.NAME : after(step, c);
    }
    return fileEnd > 0 && found(Kind.FILE, fileEnd);
  }

  private static @Nullable FileStep after(FileStep step, int c) {
    if (c == '/') {
      return step == FileStep.SLASH || step == FileStep.EXTENSION_DOT ? null : FileStep.SLASH;
    }
    if (c == '~') {
      return step == FileStep.SLASH ? FileStep.TILDE : null;
    }
    return switch (step) {
      case NAME -> c == '.' ? FileStep.EXTENSION_DOT : null;
      case SLASH -> c == '.' ? FileStep.DOT : null;
      case DOT -> c == '.' ? FileStep.TWO_DOTS : null;
      case TILDE, EXTENSION_DOT, TWO_DOTS -> null;
    };
  }

  /** Where a part of a hyphenated word ends; a number alone is none. */
  private int endOfPart(int start) {
    int digits = skip(start, Ascii::isDigit);
    boolean isPart = digits > start ? isLetterOrMark(at(digits)) : isLetter(at(start));
    return isPart ? skip(digits, DocumentParser::isInWord) : start;
  }

  private boolean hyphenated(int start, int from) {
    int position = from;
    while (at(position) == '-' && endOfPart(position + 1) > position + 1) {
      position = endOfPart(position + 1);
    }
    return position > from
        && found(byLetters(start, position, Kind.ASCIIHWORD, Kind.HWORD, Kind.NUMHWORD), position);
  }

  private int addParts(int start) {
    int position = start;
    for (int partEnd = endOfPart(position); partEnd > position; partEnd = endOfPart(position)) {
      add(
          byLetters(position, partEnd, Kind.HWORD_ASCIIPART, Kind.HWORD_PART, Kind.HWORD_NUMPART),
          position,
          partEnd);
      position = partEnd;
      if (at(position) == '-' && isInWord(at(position + 1))) {
        add(Kind.BLANK, position, ++position);
      }
    }
    return position;
  }

  private Kind byLetters(int from, int to, Kind ascii, Kind letters, Kind withDigits) {
    Kind result = ascii;
    for (int i = from; i < to; i++) {
      if (Ascii.isDigit(text.charAt(i))) {
        return withDigits;
      }
      result = text.charAt(i) < 0x80 ? result : letters;
    }
    return result;
  }
}
