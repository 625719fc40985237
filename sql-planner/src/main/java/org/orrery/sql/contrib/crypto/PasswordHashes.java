package org.orrery.sql.contrib.crypto;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.function.EvaluationContext;

/** {@code crypt} and {@code gen_salt} for the algorithms {@code bf} and {@code md5}. */
final class PasswordHashes {

  private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
  private static final String DIGITS = "0123456789";
  private static final String BASE64 = UPPER + LOWER + DIGITS + "+/";
  private static final String BLOWFISH_LETTERS = "./" + UPPER + LOWER + DIGITS;
  private static final String MD5_LETTERS = "./" + DIGITS + UPPER + LOWER;

  private static final Pattern BLOWFISH_SALT =
      Pattern.compile("\\$2a\\$(0[4-9]|[12][0-9]|3[01])\\$([./A-Za-z0-9]{22})");
  private static final int COST_MIN = 4;
  private static final int COST_DEFAULT = 6;
  private static final int COST_MAX = 31;

  private static final String MD5 = "$1$";
  private static final int MD5_SALT_LENGTH = 8;
  private static final int MD5_ROUNDS = 1_000;

  /** The bytes of the digest in the order in which groups of letters show them. */
  private static final int[][] MD5_GROUPS = {
    {0, 6, 12}, {1, 7, 13}, {2, 8, 14}, {3, 9, 15}, {4, 10, 5}, {11}
  };

  private PasswordHashes() {}

  /** A new salt; 0 stands for the usual cost. */
  static String salt(EvaluationContext context, String algorithm, int cost) {
    var random = new byte[Bcrypt.SALT_BYTES];
    context.rng().secretBytes(random);
    return switch (algorithm.toLowerCase(Locale.ROOT)) {
      case "bf" -> {
        if (cost != 0 && (cost < COST_MIN || cost > COST_MAX)) {
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "gen_salt: Incorrect number of rounds");
        }
        yield blowfishSalt(cost == 0 ? COST_DEFAULT : cost, random);
      }
      case "md5" -> MD5 + letters(random).substring(0, MD5_SALT_LENGTH);
      case "des", "xdes" -> throw notSupported();
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "gen_salt: Unknown salt algorithm");
    };
  }

  /** The hash of a password, with the salt that a salt or an earlier hash begins with. */
  static String crypt(EvaluationContext context, byte[] password, String salt) {
    if (salt.startsWith(MD5)) {
      String rest = salt.substring(MD5.length());
      int end = Math.min(MD5_SALT_LENGTH, (rest + "$").indexOf('$'));
      return md5(context, password, rest.substring(0, end));
    }
    Matcher parts = BLOWFISH_SALT.matcher(salt);
    if (!parts.lookingAt()) {
      throw salt.startsWith("$2a$") || salt.length() < 2
          ? OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid salt")
          : notSupported();
    }
    int cost = Integer.parseInt(parts.group(1));
    byte[] bytes = Base64.getDecoder().decode(translate(parts.group(2), BLOWFISH_LETTERS, BASE64));
    return blowfishSalt(cost, bytes)
        + letters(Bcrypt.hash(password, bytes, cost, context::checkCancelled));
  }

  private static OrreryException notSupported() {
    return OrreryException.notSupported(
        "only the password hashes bf ($2a$) and md5 ($1$) are supported");
  }

  private static String blowfishSalt(int cost, byte[] salt) {
    return String.format(Locale.ROOT, "$2a$%02d$%s", cost, letters(salt));
  }

  private static String letters(byte[] bytes) {
    return translate(
        Base64.getEncoder().withoutPadding().encodeToString(bytes), BASE64, BLOWFISH_LETTERS);
  }

  private static String translate(String text, String from, String to) {
    var result = new StringBuilder();
    text.chars().forEach(c -> result.append(to.charAt(from.indexOf(c))));
    return result.toString();
  }

  /** Kamp's hash of FreeBSD. */
  private static String md5(EvaluationContext context, byte[] password, String saltText) {
    byte[] salt = saltText.getBytes(StandardCharsets.UTF_8);
    byte[] none = {};
    byte[] other = Digests.of("MD5", password, salt, password);
    var tail = new ByteArrayOutputStream();
    for (int i = 0; i < password.length; i++) {
      tail.write(other[i % other.length]);
    }
    for (int bits = password.length; bits != 0; bits >>= 1) {
      tail.write((bits & 1) == 1 ? 0 : password[0]);
    }
    byte[] hash =
        Digests.of("MD5", password, MD5.getBytes(StandardCharsets.UTF_8), salt, tail.toByteArray());
    for (int i = 0; i < MD5_ROUNDS; i++) {
      context.checkCancelled();
      hash =
          Digests.of(
              "MD5",
              i % 2 == 1 ? password : hash,
              i % 3 == 0 ? none : salt,
              i % 7 == 0 ? none : password,
              i % 2 == 1 ? hash : password);
    }
    var text = new StringBuilder(MD5 + saltText + "$");
    for (int[] group : MD5_GROUPS) {
      int bits = 0;
      for (int place : group) {
        bits = (bits << 8) | (hash[place] & 0xFF);
      }
      for (int i = 0; i <= group.length; i++) {
        text.append(MD5_LETTERS.charAt((bits >> (6 * i)) & 63));
      }
    }
    return text.toString();
  }
}
