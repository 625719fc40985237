package org.orrery.sql.contrib.crypto;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.orrery.base.error.Invariant;

/** Digests of bytes. */
final class Digests {

  private Digests() {}

  /** The digest by an algorithm that every Java has. */
  static byte[] of(String algorithm, byte[]... parts) {
    MessageDigest digester = digester(algorithm);
    for (byte[] part : parts) {
      digester.update(part);
    }
    return digester.digest();
  }

  static MessageDigest digester(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw Invariant.broken("no digest " + algorithm).causedBy(e);
    }
  }
}
