package org.orrery.pgwire.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** What a server needs to encrypt connections. Immutable. */
public final class ServerTls {

  /** The versions that are safe, newest first. */
  private static final List<String> VERSIONS = List.of("TLSv1.3", "TLSv1.2");

  /** The suites of TLS 1.3. */
  private static final Set<String> NEWEST =
      Set.of("TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256");

  private static final String RSASSA_PSS = "1.2.840.113549.1.1.10";

  private final SslContext context;
  private final String identity;
  private final byte @Nullable [] endPoint;
  private final boolean isServersChoice;
  private final String @Nullable [] curves;

  private ServerTls(
      SslContext context,
      String identity,
      byte @Nullable [] endPoint,
      boolean isServersChoice,
      String @Nullable [] curves) {
    this.context = context;
    this.identity = identity;
    this.endPoint = endPoint;
    this.isServersChoice = isServersChoice;
    this.curves = curves;
  }

  /**
   * Reads a certificate, its optional chain, and its key.
   *
   * @throws OrreryException {@code F0000} when they are not what they should be
   */
  public static ServerTls of(PemPair pair, TlsOptions options) {
    X509Certificate[] chain = chain(pair.certificate());
    PrivateKey key = key(pair.key(), chain[0]);
    try {
      SSLParameters defaults = SSLContext.getDefault().getDefaultSSLParameters();
      List<String> available = List.of(defaults.getCipherSuites());
      List<String> ciphers = new ArrayList<>(available.stream().filter(NEWEST::contains).toList());
      List<String> older = CipherList.choose(options.ciphers(), available);
      ciphers.addAll(older);
      SslContext context =
          SslContextBuilder.forServer(key, chain)
              .sslProvider(SslProvider.JDK)
              .protocols(versions(options, older))
              .ciphers(ciphers)
              .build();
      String[] curves =
          options.curve() == null
              ? null
              : curves(options.curve(), chain[0].getPublicKey(), defaults.getNamedGroups());
      return new ServerTls(
          context, identity(chain, options), endPoint(chain[0]), options.isServersChoice(), curves);
    } catch (SSLException | GeneralSecurityException | IllegalArgumentException e) {
      throw unusable("the certificate and its private key cannot be used", e);
    }
  }

  private static String identity(X509Certificate[] chain, TlsOptions options)
      throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    for (X509Certificate certificate : chain) {
      digest.update(certificate.getEncoded());
    }
    return HexFormat.of()
        .formatHex(digest.digest(options.toString().getBytes(StandardCharsets.UTF_8)));
  }

  /** Versions to speak, the newest first. */
  private static List<String> versions(TlsOptions options, List<String> olderCiphers) {
    String least = options.versionMin();
    String most = options.versionMax();
    List<String> versions =
        VERSIONS.stream()
            .filter(version -> version.compareTo(least) >= 0)
            .filter(version -> most.isEmpty() || version.compareTo(most) <= 0)
            .filter(version -> version.equals(VERSIONS.getFirst()) || !olderCiphers.isEmpty())
            .toList();
    if (versions.isEmpty()) {
      throw unusable("no TLS version from 1.2 on is allowed and has a cipher", null);
    }
    return versions;
  }

  /** The curve to use, and the certificate's own: Java refuses a certificate of any other. */
  private static String[] curves(String curve, PublicKey key, String @Nullable [] known) {
    String chosen = javaName(curve, known);
    if (key instanceof ECPublicKey elliptic) {
      int bits = elliptic.getParams().getCurve().getField().getFieldSize();
      return Stream.of(chosen, "secp" + bits + "r1").distinct().toArray(String[]::new);
    }
    return new String[] {chosen};
  }

  /** The name that Java has for a curve. */
  private static String javaName(String curve, String @Nullable [] known) {
    String name = curve.equals("prime256v1") || curve.equals("P-256") ? "secp256r1" : curve;
    for (String each : known == null ? new String[0] : known) {
      if (each.equalsIgnoreCase(name)) {
        return each;
      }
    }
    throw unusable("unrecognized curve name: " + curve, null);
  }

  private static X509Certificate[] chain(String pem) {
    try {
      var input = new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
      X509Certificate[] chain =
          CertificateFactory.getInstance("X.509").generateCertificates(input).stream()
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
      if (chain.length > 0) {
        return chain;
      }
    } catch (GeneralSecurityException e) {
      throw unusable("the server certificate cannot be read", e);
    }
    throw unusable("the file of the server certificate holds none", null);
  }

  private static PrivateKey key(String pem, X509Certificate certificate) {
    byte[] encoded = Pem.read(pem, "PRIVATE KEY");
    if (encoded == null) {
      encoded = wrapped(pem, certificate);
    }
    try {
      String algorithm = certificate.getPublicKey().getAlgorithm();
      PrivateKey key =
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      if (isPair(key, certificate.getPublicKey())) {
        return key;
      }
    } catch (GeneralSecurityException e) {
      throw unusable("the private key does not fit the server certificate", e);
    }
    throw unusable("the private key does not belong to the server certificate", null);
  }

  /** Whether what one signs verifies with the other. */
  private static boolean isPair(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> key.getAlgorithm();
        };
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(publicKey.getEncoded());
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(publicKey.getEncoded());
    return signature.verify(signed);
  }

  /** A key in the older forms, which leave out of which algorithm it is: the certificate says. */
  private static byte[] wrapped(String pem, X509Certificate certificate) {
    byte[] bare = Pem.read(pem, "RSA PRIVATE KEY");
    if (bare == null) {
      bare = Pem.read(pem, "EC PRIVATE KEY");
    }
    if (bare == null) {
      throw unusable("the key file holds no private key without passphrase", null);
    }
    byte[] algorithm = Der.firstOf(certificate.getPublicKey().getEncoded());
    return Der.sequence(Der.integer(BigInteger.ZERO), algorithm, Der.value(Der.OCTET_STRING, bare));
  }

  /**
   * The certificate's hash of RFC 5929, section 4.1: by the hash function that it is signed with.
   * Signatures without one, such as Ed25519, define no binding (null), and libpq fails when it is
   * offered one.
   */
  private static byte @Nullable [] endPoint(X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm = certificate.getSigAlgName().toUpperCase(Locale.ROOT);
    int with = algorithm.indexOf("WITH");
    String hash;
    if (with > 0) {
      hash = algorithm.substring(0, with).replaceFirst("^SHA(?=\\d{3})", "SHA-");
    } else if (certificate.getSigAlgOID().equals(RSASSA_PSS)) {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("RSASSA-PSS");
      try {
        parameters.init(certificate.getSigAlgParams());
      } catch (IOException e) {
        throw new GeneralSecurityException(e);
      }
      hash = parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm();
    } else {
      return null;
    }
    boolean isWeak = hash.equals("MD5") || hash.equals("SHA1") || hash.equals("SHA-1");
    return MessageDigest.getInstance(isWeak ? "SHA-256" : hash).digest(certificate.getEncoded());
  }

  private static OrreryException unusable(String why, @Nullable Exception cause) {
    OrreryException error =
        OrreryException.of(SqlState.CONFIG_FILE_ERROR, "could not set up encryption: %s", why);
    return cause == null ? error : error.causedBy(cause);
  }

  /** What SCRAM binds a log-in to: {@code tls-server-end-point}; null for nothing. */
  public byte @Nullable [] endPoint() {
    return endPoint == null ? null : endPoint.clone();
  }

  /** Equal on servers that have the same certificates and options; no secret. */
  public String identity() {
    return identity;
  }

  /** Encrypts a connection from the answer on that it is the next to send. */
  public SslHandler handler(ByteBufAllocator buffers) {
    return new SslHandler(engine(buffers), true);
  }

  /** An engine for one connection that is not a channel of Netty's. */
  public SSLEngine engine() {
    return engine(ByteBufAllocator.DEFAULT);
  }

  private SSLEngine engine(ByteBufAllocator buffers) {
    SSLEngine engine = context.newEngine(buffers);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setUseCipherSuitesOrder(isServersChoice);
    parameters.setNamedGroups(curves);
    engine.setSSLParameters(parameters);
    return engine;
  }
}
