package org.orrery.sql.contrib.crypto;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The password hash of Provos and Mazières (1999): Blowfish with an expensive key schedule. */
final class Bcrypt {

  static final int SALT_BYTES = 16;

  private static final int SUBKEYS = 18;
  private static final int BOX = 256;
  private static final int HASH_BYTES = 23;

  /** Blowfish's subkeys and four boxes begin as the binary digits of π behind the point. */
  private static final int[] INITIAL = digitsOfPi(SUBKEYS + 4 * BOX);

  private final int[] state = INITIAL.clone();

  private Bcrypt() {}

  /**
   * The hash of a password, of which 72 bytes count.
   *
   * @param cost the binary logarithm of the number of rounds
   * @param checkCancelled is called in each round
   */
  static byte[] hash(byte[] password, byte[] salt, int cost, Runnable checkCancelled) {
    int[] key = words(Arrays.copyOf(password, password.length + 1));
    int[] saltWords = words(salt);
    var cipher = new Bcrypt();
    cipher.expand(key, ByteBuffer.wrap(salt).getLong(0), ByteBuffer.wrap(salt).getLong(Long.BYTES));
    for (long round = 0; round < 1L << cost; round++) {
      checkCancelled.run();
      cipher.expand(key, 0, 0);
      cipher.expand(saltWords, 0, 0);
    }
    var text = ByteBuffer.wrap("OrpheanBeholderScryDoubt".getBytes(StandardCharsets.US_ASCII));
    for (int at = 0; at < text.capacity(); at += Long.BYTES) {
      for (int i = 0; i < 64; i++) {
        text.putLong(at, cipher.encrypt(text.getLong(at)));
      }
    }
    return Arrays.copyOf(text.array(), HASH_BYTES);
  }

  /** A word for each subkey, from bytes that repeat. */
  private static int[] words(byte[] bytes) {
    var words = new int[SUBKEYS];
    for (int i = 0; i < SUBKEYS * Integer.BYTES; i++) {
      words[i / Integer.BYTES] = (words[i / Integer.BYTES] << 8) | (bytes[i % bytes.length] & 0xFF);
    }
    return words;
  }

  private void expand(int[] key, long saltHigh, long saltLow) {
    for (int i = 0; i < SUBKEYS; i++) {
      state[i] ^= key[i];
    }
    long block = 0;
    for (int i = 0; i < state.length; i += 2) {
      block = encrypt(block ^ (i % 4 == 0 ? saltHigh : saltLow));
      state[i] = (int) (block >>> 32);
      state[i + 1] = (int) block;
    }
  }

  private long encrypt(long block) {
    int left = (int) (block >>> 32) ^ state[0];
    int right = (int) block;
    for (int i = 1; i < SUBKEYS - 1; i += 2) {
      right ^= mix(left) ^ state[i];
      left ^= mix(right) ^ state[i + 1];
    }
    return ((long) (right ^ state[SUBKEYS - 1]) << 32) | Integer.toUnsignedLong(left);
  }

  private int mix(int x) {
    return ((box(0, x >>> 24) + box(1, x >>> 16)) ^ box(2, x >>> 8)) + box(3, x);
  }

  private int box(int number, int index) {
    return state[SUBKEYS + number * BOX + (index & 0xFF)];
  }

  /** By Machin's formula, with two words to spare for its rounding. */
  private static int[] digitsOfPi(int count) {
    BigInteger one = BigInteger.ONE.shiftLeft((count + 2) * Integer.SIZE);
    BigInteger pi = arcCotangent(5, one).shiftLeft(4).subtract(arcCotangent(239, one).shiftLeft(2));
    var words = new int[count];
    // The first byte is the 3.
    ByteBuffer.wrap(pi.toByteArray()).position(1).asIntBuffer().get(words);
    return words;
  }

  private static BigInteger arcCotangent(long x, BigInteger one) {
    BigInteger sum = BigInteger.ZERO;
    BigInteger power = one.divide(BigInteger.valueOf(x));
    for (int n = 1; power.signum() != 0; n += 2) {
      sum = sum.add(power.divide(BigInteger.valueOf(n)));
      power = power.divide(BigInteger.valueOf(-x * x));
    }
    return sum;
  }
}
