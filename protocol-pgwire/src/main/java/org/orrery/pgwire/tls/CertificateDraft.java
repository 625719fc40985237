package org.orrery.pgwire.tls;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.base.seam.Rng;

/**
 * A new key pair (ECDSA on P-256) and its certificate before that is signed.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5280">RFC 5280</a>
 */
final class CertificateDraft {

  // Extensions, by the last part of their identifiers.
  static final int SUBJECT_KEY_IDENTIFIER = 14;
  static final int KEY_USAGE = 15;
  static final int ALTERNATIVE_NAMES = 17;
  static final int BASIC_CONSTRAINTS = 19;
  static final int AUTHORITY_KEY_IDENTIFIER = 35;
  static final int EXTENDED_KEY_USAGE = 37;

  private static final int SERIAL_BYTES = 16;
  private static final int DNS_NAME = 0x82;

  private static final byte[] ECDSA_WITH_SHA256 =
      Der.sequence(Der.identifier(1, 2, 840, 10045, 4, 3, 2));

  private final KeyPair keys = newKeys();
  private final byte[] serial = new byte[SERIAL_BYTES];
  private final byte[] subject;
  private final byte[] validity;
  private final List<byte[]> extensions = new ArrayList<>();

  /** For a common name of at most 64 characters, valid from now on for some years. */
  CertificateDraft(String commonName, long wallMicros, int years, Rng rng) {
    rng.secretBytes(serial);
    byte[] attribute = Der.sequence(Der.identifier(2, 5, 4, 3), Der.text(commonName));
    subject = Der.sequence(Der.value(Der.SET, attribute));
    OffsetDateTime now =
        Instant.ofEpochSecond(Math.floorDiv(wallMicros, 1_000_000L)).atOffset(ZoneOffset.UTC);
    // A day of tolerance for peers whose clocks are behind.
    validity = Der.sequence(Der.time(now.minusDays(1)), Der.time(now.plusYears(years)));
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw Invariant.broken("no keys on P-256").causedBy(e);
    }
  }

  /** One of the alternative names. */
  static byte[] dnsName(String name) {
    return Der.value(DNS_NAME, name.getBytes(StandardCharsets.US_ASCII));
  }

  /** The public key as the certificate holds it. */
  byte[] publicKey() {
    return keys.getPublic().getEncoded();
  }

  /** Adds an extension that peers may ignore. */
  CertificateDraft with(int extension, byte[] value) {
    return with(extension, new byte[0], value);
  }

  private CertificateDraft with(int extension, byte[] isCritical, byte[] value) {
    extensions.add(
        Der.sequence(
            Der.identifier(2, 5, 29, extension), isCritical, Der.value(Der.OCTET_STRING, value)));
    return this;
  }

  /** Adds an extension that peers must understand. */
  CertificateDraft withCritical(int extension, byte[] value) {
    return with(extension, Der.yes(), value);
  }

  /** Signs with the certificate's own key. */
  PemPair signItself() {
    return sign(subject, keys.getPrivate());
  }

  /** Signs with an authority's key; {@code issuer} is the authority's name in DER. */
  PemPair sign(byte[] issuer, PrivateKey issuerKey) {
    byte[] content =
        Der.sequence(
            Der.explicit(0, Der.integer(BigInteger.TWO)),
            Der.integer(new BigInteger(1, serial)),
            ECDSA_WITH_SHA256,
            issuer,
            validity,
            subject,
            publicKey(),
            Der.explicit(3, Der.sequence(extensions.toArray(byte[][]::new))));
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(issuerKey);
      signature.update(content);
      byte[] certificate = Der.sequence(content, ECDSA_WITH_SHA256, Der.bits(signature.sign()));
      return new PemPair(
          Pem.write("CERTIFICATE", certificate),
          Pem.write("PRIVATE KEY", keys.getPrivate().getEncoded()));
    } catch (GeneralSecurityException e) {
      throw Invariant.broken("no ECDSA with SHA-256").causedBy(e);
    }
  }
}
