package org.orrery.sql.contrib.crypto;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** The ciphers of {@code pgcrypto} that Java has. */
enum BlockCipher {
  AES("AES", 16),
  BLOWFISH("Blowfish", 8),
  DES("DES", 8),
  TRIPLE_DES("DESede", 8);

  private static final Pattern TYPE =
      Pattern.compile("([a-z0-9]+)(?:-(cbc|ecb))?(?:/pad:(pkcs|none))?");

  private final String javaName;
  final int blockBytes;

  BlockCipher(String javaName, int blockBytes) {
    this.javaName = javaName;
    this.blockBytes = blockBytes;
  }

  /**
   * The functions encrypt() and decrypt(), and their forms with a vector.
   *
   * @param type as {@code aes-cbc/pad:pkcs}
   */
  static byte[] apply(boolean encrypts, byte[] data, byte[] key, byte[] vector, String type) {
    Matcher parts = TYPE.matcher(type.toLowerCase(Locale.ROOT));
    BlockCipher cipher =
        switch (parts.matches() ? parts.group(1) : "") {
          case "aes", "rijndael" -> AES;
          case "bf", "blowfish" -> BLOWFISH;
          case "des" -> DES;
          case "3des", "des3" -> TRIPLE_DES;
          default ->
              throw OrreryException.of(
                  SqlState.INVALID_PARAMETER_VALUE,
                  "Cannot use \"%s\": No such cipher algorithm",
                  type);
        };
    boolean isPadded = !"none".equals(parts.group(3));
    String mode =
        ("ecb".equals(parts.group(2)) ? "ECB" : "CBC")
            + (isPadded ? "/PKCS5Padding" : "/NoPadding");
    try {
      return cipher.run(
          encrypts, mode, data, Arrays.copyOf(key, cipher.keyBytes(key.length)), vector);
    } catch (GeneralSecurityException e) {
      throw OrreryException.of(
              SqlState.EXTERNAL_ROUTINE_INVOCATION_EXCEPTION,
              "%s%s error: %s failed",
              encrypts ? "encrypt" : "decrypt",
              vector.length == 0 ? "" : "_iv",
              encrypts ? "Encryption" : "Decryption")
          .causedBy(e);
    }
  }

  /** A key is cut or filled with zeros to a length that the cipher takes. */
  private int keyBytes(int given) {
    return switch (this) {
      case AES -> Math.clamp(Math.ceilDiv(given, 8) * 8L, 16, 32);
      case BLOWFISH -> Math.clamp(given, 1, 56);
      case DES -> 8;
      case TRIPLE_DES -> 24;
    };
  }

  /** Enciphers or deciphers in a mode and with a padding as Java names them. */
  byte[] run(boolean encrypts, String mode, byte[] data, byte[] key, byte[] vector)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(javaName + "/" + mode);
    cipher.init(
        encrypts ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE,
        new SecretKeySpec(key, javaName),
        mode.startsWith("ECB") ? null : new IvParameterSpec(Arrays.copyOf(vector, blockBytes)));
    return cipher.doFinal(data);
  }
}
