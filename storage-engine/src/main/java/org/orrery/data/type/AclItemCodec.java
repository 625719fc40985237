package org.orrery.data.type;

import java.util.Arrays;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.system.AclItem;

/**
 * aclitem: {@code grantee=privileges/grantor}, with a star behind each privilege that may be
 * granted on and nothing before the equals sign for PUBLIC. Roles are looked up by the session's
 * {@code ObjectNames}. PostgreSQL has no binary form; this one is {@link AclItem#bytes}.
 */
final class AclItemCodec implements TypeCodec {

  /** The first superuser, who has granted what names no grantor. */
  private static final int GRANTOR_DEFAULT = 10;

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    String item = ByteArrays.string(text, offset, length).strip();
    int start = startOfGrantee(item);
    int equals = endOfName(item, start, '=');
    if (!item.startsWith("=", equals)) {
      throw invalid("missing \"=\" sign");
    }
    int privileges = 0;
    int options = 0;
    int last = 0;
    int at = equals + 1;
    for (;
        at < item.length() && (Character.isLetter(item.charAt(at)) || item.charAt(at) == '*');
        at++) {
      char letter = item.charAt(at);
      if (letter == '*') {
        options |= last;
        continue;
      }
      int bit = AclItem.LETTERS.indexOf(letter);
      if (bit < 0) {
        throw invalid("invalid mode character: must be one of \"" + AclItem.LETTERS + "\"");
      }
      last = 1 << bit;
      privileges |= last;
    }
    int grantee = equals == 0 ? 0 : role(settings, item.substring(start, equals));
    int grantor = GRANTOR_DEFAULT;
    if (item.startsWith("/", at)) {
      int end = endOfName(item, at + 1, ' ');
      if (item.substring(at + 1, end).isBlank()) {
        throw invalid("a name must follow the \"/\" sign");
      }
      grantor = role(settings, item.substring(at + 1, end));
      at = end;
    }
    if (at < item.length()) {
      throw invalid("extra garbage at the end of the ACL specification");
    }
    target.setNotNull(row);
    target.set(row, new AclItem(grantee, grantor, privileges, options).bytes());
  }

  /** Where the grantee's name begins, behind the word {@code group} or {@code user}. */
  private static int startOfGrantee(String item) {
    int end = endOfName(item, 0, '=');
    if (item.startsWith("=", end)) {
      return 0;
    }
    String word = item.substring(0, end).strip();
    if (!word.equals("group") && !word.equals("user")) {
      throw invalid("unrecognized key word: \"" + word + "\"")
          .withHint("ACL key word must be \"group\" or \"user\".");
    } else if (endOfName(item, end, '=') == end) {
      throw invalid("missing name")
          .withHint("A name must follow the \"group\" or \"user\" key word.");
    }
    return end;
  }

  /**
   * Where a name that may be quoted ends, with the blanks around it. Unlike in PostgreSQL, other
   * signs than blanks and {@code end} need no quotes.
   */
  private static int endOfName(String text, int start, char end) {
    boolean isQuoted = false;
    int at = afterBlanks(text, start);
    for (; at < text.length(); at++) {
      char c = text.charAt(at);
      if (!isQuoted && (c == end || (c < 128 && Character.isWhitespace(c)))) {
        break;
      }
      isQuoted ^= c == '"';
    }
    return afterBlanks(text, at);
  }

  private static int afterBlanks(String text, int start) {
    return text.length() - text.substring(start).stripLeading().length();
  }

  /**
   * Capitals count also without quotes, as {@link #quoted} writes them, if a role has them. A
   * number that is no role's name is an OID: the catalog keeps constants so.
   */
  private static int role(FormatSettings settings, String written) {
    String name = written.strip();
    boolean hasCapitals = !name.contains("\"") && name.chars().anyMatch(Character::isUpperCase);
    long oid = hasCapitals ? settings.names().oidOf(BuiltinTypes.REGROLE, '"' + name + '"') : 0;
    if (oid == 0) {
      oid = settings.names().oidOf(BuiltinTypes.REGROLE, name);
    }
    if (oid == 0 && name.matches("[0-9]{1,10}") && Long.parseLong(name) >>> Integer.SIZE == 0) {
      oid = Long.parseLong(name);
    }
    if (oid == 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "role \"%s\" does not exist", name.replace("\"", ""));
    }
    return (int) oid;
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_TEXT_REPRESENTATION, "%s", message);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var vector = (BytesVector) source;
    int start = vector.offsets()[row];
    AclItem item =
        AclItem.of(Arrays.copyOfRange(vector.data(), start, start + vector.lengths()[row]));
    sink.writeString(item.grantee() == 0 ? "" : name(settings, item.grantee()));
    sink.writeByte('=');
    for (int i = 0; i < AclItem.LETTERS.length(); i++) {
      if ((item.privileges() >> i & 1) != 0) {
        sink.writeByte(AclItem.LETTERS.charAt(i));
      }
      if (((item.options() & item.privileges()) >> i & 1) != 0) {
        sink.writeByte('*');
      }
    }
    sink.writeByte('/');
    sink.writeString(name(settings, item.grantor()));
  }

  private static String name(FormatSettings settings, int oid) {
    String name = settings.names().nameOf(BuiltinTypes.REGROLE, Integer.toUnsignedLong(oid));
    return name == null ? Integer.toUnsignedString(oid) : quoted(name);
  }

  /** Names of letters, digits and underscores stand alone, capitals too; others are quoted. */
  private static String quoted(String identifier) {
    boolean isQuoted = identifier.startsWith("\"");
    String plain =
        isQuoted
            ? identifier.substring(1, identifier.length() - 1).replace("\"\"", "\"")
            : identifier;
    boolean isPlain =
        plain.chars().allMatch(c -> c == '_' || (c < 128 && Character.isLetterOrDigit(c)));
    return isPlain ? plain : "\"" + plain.replace("\"", "\"\"") + "\"";
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TypeErrors.checkLength(length, AclItem.BYTES);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset, length);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
