package org.orrery.pgwire.tls;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which certificates and keys serve, and what log-ins are bound to, as libpq computes it too. */
class ServerTlsTest {

  private static final TlsOptions OPTIONS = new TlsOptions("TLSv1.2", "", "HIGH", true, null);

  private static String text(String file) throws IOException {
    try (InputStream in = requireNonNull(ServerTlsTest.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  private static ServerTls tls(String name) throws IOException {
    return ServerTls.of(new PemPair(text(name + ".crt"), text(name + ".key")), OPTIONS);
  }

  @Test
  void aProbabilisticSignatureSaysWhichHashCounts() throws IOException, GeneralSecurityException {
    byte[] certificate =
        requireNonNull(Pem.read(text("pss-sha384.crt"), "CERTIFICATE"), "certificate");

    assertThat(tls("pss-sha384").endPoint())
        .isEqualTo(MessageDigest.getInstance("SHA-384").digest(certificate));
  }

  /** As {@code openssl ecparam} and older releases of {@code openssl genrsa} write them. */
  @ParameterizedTest
  @ValueSource(strings = {"ec-older-form", "rsa-older-form"})
  void aKeyNeedNotNameItsAlgorithm(String name) throws IOException {
    assertThat(tls(name).endPoint()).hasSize(32);
  }

  @ParameterizedTest
  @CsvSource({
    "ec-older-form.crt, rsa-older-form.key, does not fit the server certificate",
    "ed25519.crt, ed25519.crt, holds no private key",
    "ed25519.key, ed25519.key, server certificate"
  })
  void filesThatAreMixedUpAreRefused(String certificate, String key, String reason)
      throws IOException {
    var pair = new PemPair(text(certificate), text(key));

    assertThatThrownBy(() -> ServerTls.of(pair, OPTIONS)).hasMessageContaining(reason);
  }

  @Test
  void aCurveHasTheNameThatOpenSslGivesIt() throws IOException {
    var pair = new PemPair(text("ec-older-form.crt"), text("ec-older-form.key"));

    assertThat(ServerTls.of(pair, withCurve("prime256v1")).endPoint()).isNotNull();
    assertThatThrownBy(() -> ServerTls.of(pair, withCurve("round")))
        .hasMessageContaining("unrecognized curve name: round");
  }

  private static TlsOptions withCurve(String curve) {
    return new TlsOptions("TLSv1.2", "", "HIGH", true, curve);
  }

  /** libpq gives up when a server with such a certificate offers channel binding. */
  @Test
  void aSignatureWithoutHashBindsNothing() throws IOException {
    assertThat(tls("ed25519").endPoint()).isNull();
  }
}
