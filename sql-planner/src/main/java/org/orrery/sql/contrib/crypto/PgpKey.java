package org.orrery.sql.contrib.crypto;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.function.EvaluationContext;

/** The key of an OpenPGP message, and how a password gives it (RFC 4880, sections 3.7 and 5.3). */
final class PgpKey {

  /** By their numbers in messages; empty where there is none. */
  private static final List<String> CIPHERS =
      List.of("", "", "3des", "", "bf", "", "", "aes128", "aes192", "aes256");

  private static final List<String> DIGESTS =
      List.of("", "md5", "sha1", "", "", "", "", "", "sha256", "sha384", "sha512");

  private static final int VERSION = 4;
  private static final int SALT_BYTES = 8;
  private static final int SALTED = 1;
  private static final int ITERATED = 3;
  private static final int COUNT_USUAL = 131_072;

  private final int algorithm;
  private final BlockCipher cipher;
  private final byte[] bytes;

  /** A key of zeros. */
  private PgpKey(int algorithm) {
    String name = algorithm > 0 && algorithm < CIPHERS.size() ? CIPHERS.get(algorithm) : "";
    this.algorithm = algorithm;
    this.cipher =
        switch (name) {
          case "" -> throw PgpMessages.failure("Unsupported cipher algorithm");
          case "3des" -> BlockCipher.TRIPLE_DES;
          case "bf" -> BlockCipher.BLOWFISH;
          default -> BlockCipher.AES;
        };
    this.bytes =
        new byte
            [switch (name) {
              case "aes256" -> 32;
              case "aes192", "3des" -> 24;
              default -> 16;
            }];
  }

  private static PgpKey named(String cipher) {
    return new PgpKey(CIPHERS.indexOf(cipher.equals("aes") ? "aes128" : cipher));
  }

  /** A key for a new message; writes the body of the packet that tells how to get it. */
  static PgpKey create(
      EvaluationContext context,
      byte[] password,
      PgpOptions options,
      ByteArrayOutputStream packet) {
    String cipher = options.text("cipher-algo", "aes128");
    boolean isRandom = options.isOn("sess-key");
    PgpKey key = named(isRandom ? options.text("s2k-cipher-algo", cipher) : cipher);
    int mode = options.number("s2k-mode", ITERATED, 0, ITERATED);
    int digest = DIGESTS.indexOf(options.text("s2k-digest-algo", "sha1"));
    var salt = new byte[mode == 0 ? 0 : SALT_BYTES];
    context.rng().secretBytes(salt);
    int wanted = options.number("s2k-count", COUNT_USUAL, count(0), count(255));
    int code = 0;
    while (count(code) < wanted) {
      code++;
    }
    key.derive(context, password, mode, digest, salt, code);
    packet.writeBytes(new byte[] {VERSION, (byte) key.algorithm, (byte) mode, (byte) digest});
    packet.writeBytes(salt);
    if (mode == ITERATED) {
      packet.write(code);
    }
    if (!isRandom) {
      return key;
    }
    PgpKey random = named(cipher);
    context.rng().secretBytes(random.bytes);
    var told = ByteBuffer.allocate(1 + random.bytes.length).put((byte) random.algorithm);
    packet.writeBytes(key.run(true, told.put(random.bytes).array()));
    return random;
  }

  /** The key that a password gives by such a packet. */
  static PgpKey read(EvaluationContext context, byte[] password, ByteBuffer packet) {
    if (packet.get() != VERSION) {
      throw PgpMessages.corrupt();
    }
    var key = new PgpKey(packet.get());
    int mode = packet.get();
    int digest = packet.get();
    byte[] salt = PgpMessages.take(packet, mode == 0 ? 0 : SALT_BYTES);
    key.derive(context, password, mode, digest, salt, mode == ITERATED ? packet.get() & 0xFF : 0);
    if (!packet.hasRemaining()) {
      return key;
    }
    var told = ByteBuffer.wrap(key.run(false, PgpMessages.take(packet, packet.remaining())));
    try {
      var random = new PgpKey(told.get());
      told.get(random.bytes);
      return random;
    } catch (OrreryException e) {
      throw PgpMessages.corrupt().causedBy(e);
    }
  }

  /** How many bytes are digested, by the one byte that says so. */
  private static int count(int code) {
    return (16 + (code & 15)) << ((code >> 4) + 6);
  }

  private void derive(
      EvaluationContext context, byte[] password, int mode, int digest, byte[] salt, int code) {
    if (mode != 0 && mode != SALTED && mode != ITERATED) {
      throw PgpMessages.failure("Illegal argument to function");
    }
    if (digest <= 0 || digest >= DIGESTS.size() || DIGESTS.get(digest).isEmpty()) {
      throw PgpMessages.failure("Unsupported digest algorithm");
    }
    byte[] unit =
        ByteBuffer.allocate(salt.length + password.length).put(salt).put(password).array();
    int total = mode == ITERATED ? Math.max(unit.length, count(code)) : unit.length;
    MessageDigest digester = Digests.digester(PgCrypto.algorithm(DIGESTS.get(digest), "SHA-"));
    int size = digester.getDigestLength();
    for (int filled = 0; filled < bytes.length; filled += size) {
      context.checkCancelled();
      digester.update(new byte[filled / size]);
      for (int rest = total; rest > 0; rest -= unit.length) {
        digester.update(unit, 0, Math.min(rest, unit.length));
      }
      System.arraycopy(digester.digest(), 0, bytes, filled, Math.min(size, bytes.length - filled));
    }
  }

  int blockBytes() {
    return cipher.blockBytes;
  }

  /** Enciphers or deciphers, with feedback and a vector of zeros. */
  byte[] run(boolean encrypts, byte[] data) {
    try {
      return cipher.run(encrypts, "CFB/NoPadding", data, bytes, new byte[0]);
    } catch (GeneralSecurityException e) {
      throw PgpMessages.failure("Unsupported cipher algorithm").causedBy(e);
    }
  }
}
