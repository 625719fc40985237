package org.orrery.base.password;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.regex.Pattern;

/**
 * Passwords as older versions of PostgreSQL keep them: {@code md5} and the MD5 of the password with
 * the role's name behind it.
 *
 * @see <a href="https://www.postgresql.org/docs/15/protocol-flow.html">PostgreSQL 15, Message
 *     Flow</a>, AuthenticationMD5Password
 */
public final class Md5Password {

  /** Length of the salt that each log-in is asked with. */
  public static final int SALT_BYTES = 4;

  private static final String PREFIX = "md5";
  private static final Pattern FORM = Pattern.compile(PREFIX + "[0-9a-f]{32}");

  private Md5Password() {}

  /** Whether a text is such a hash, not a password. */
  public static boolean isHash(String text) {
    return FORM.matcher(text).matches();
  }

  /** The hash of a role's password. */
  static String of(String password, String role) {
    return hash(password + role, new byte[0]);
  }

  /**
   * Whether a client knows the password.
   *
   * @param hash the stored form
   * @param salt what the client was asked with
   * @param answer what it sent, without the zero byte at the end
   */
  public static boolean proves(String hash, byte[] salt, String answer) {
    String expected = hash(hash.substring(PREFIX.length()), salt);
    return MessageDigest.isEqual(
        expected.getBytes(StandardCharsets.UTF_8), answer.getBytes(StandardCharsets.UTF_8));
  }

  private static String hash(String text, byte[] salt) {
    return PREFIX + Crypto.md5(text.getBytes(StandardCharsets.UTF_8), salt);
  }
}
