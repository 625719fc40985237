package org.orrery.it;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.Psql;

/** Encrypted connections, with the certificate that a server makes for itself. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TlsIT {

  private static final int SSL_REQUEST = 80877103;

  private final OrreryServer server = OrreryServer.start("512m", "-c", "ssl=on");
  private final Path certificate = server.data().resolve("server.crt");

  @BeforeAll
  void setPassword() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER ROLE postgres PASSWORD 'open sesame'");
    }
  }

  @AfterAll
  void close() {
    server.close();
  }

  private Connection connect(String host, String options) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://%s:%d/postgres?user=postgres&password=open%%20sesame&%s"
            .formatted(host, server.port(), options));
  }

  private static List<String> encryption(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT ssl, version, bits >= 128, client_dn FROM pg_stat_ssl"
                    + " WHERE pid = pg_backend_pid()")) {
      assertThat(row.next()).isTrue();
      return List.of(
          row.getString(1),
          String.valueOf(row.getString(2)),
          String.valueOf(row.getString(3)),
          String.valueOf(row.getString(4)));
    }
  }

  @Test
  void sslinfoKnowsTheConnectionUnderAnyRole() throws SQLException {
    try (Connection connection = connect("localhost", "sslmode=require");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE EXTENSION sslinfo; SET ROLE pg_signal_backend");
      try (ResultSet row =
          statement.executeQuery(
              "SELECT concat_ws(' ', ssl_is_used(), ssl_version(), left(ssl_cipher(), 4),"
                  + " ssl_client_cert_present())")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).isEqualTo("t TLSv1.3 TLS_ f");
      }
    }
  }

  @Test
  void aDriverBindsItsLogInToTheCertificate() throws SQLException {
    String options = "sslmode=verify-full&channelBinding=require&sslrootcert=" + certificate;
    try (Connection connection = connect("localhost", options)) {
      assertThat(encryption(connection)).containsExactly("t", "TLSv1.3", "t", "null");
    }
    try (Connection connection = connect("127.0.0.1", "sslmode=disable")) {
      assertThat(encryption(connection)).containsExactly("f", "null", "null", "null");
    }
    assertThatThrownBy(() -> connect("localhost", "sslmode=require&password=wrong"))
        .hasMessageContaining("password authentication failed for user \"postgres\"");
  }

  @Test
  void largeTextsPassInBothDirections() throws SQLException {
    try (Connection connection = connect("localhost", "sslmode=require");
        Statement statement = connection.createStatement()) {
      String text = "x".repeat(3_000_000);
      try (ResultSet row = statement.executeQuery("SELECT reverse('y" + text + "')")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).isEqualTo(text + "y");
      }
    }
  }

  @Test
  void psqlVerifiesTheServer() {
    Psql.require();
    String address =
        "host=localhost port=%d user=postgres password='open sesame' channel_binding=require"
            .formatted(server.port());

    String full = address + " sslmode=verify-full sslrootcert=" + certificate;
    assertThat(Commands.run(List.of("psql", "-X", full, "-c", "\\conninfo", "-c", "SHOW ssl")))
        .contains("SSL connection (protocol: TLSv1.3", "on");
    String old = address + " sslmode=require ssl_max_protocol_version=TLSv1.2";
    assertThat(Commands.run(List.of("psql", "-X", old, "-c", "\\conninfo")))
        .contains("SSL connection (protocol: TLSv1.2");
  }

  @Test
  void bytesSentBeforeTheHandshakeEndTheConnection() throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      ByteBuffer early = ByteBuffer.allocate(16);
      early.putInt(8).putInt(SSL_REQUEST).put("attack!!".getBytes(US_ASCII));
      socket.getOutputStream().write(early.array());

      String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      assertThat(answer).startsWith("E").contains("received unencrypted data after SSL request");
    }
  }

  @Test
  void theKeyIsTheOwnersAlone() throws IOException {
    assertThat(Files.readString(certificate)).startsWith("-----BEGIN CERTIFICATE-----");
    assertThat(Files.getPosixFilePermissions(server.data())).hasSize(3);
    assertThat(Files.getPosixFilePermissions(server.data().resolve("server.key")))
        .containsExactlyInAnyOrder(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  }

  @Test
  void aKeyThatOthersCanReadIsRefused(@TempDir Path home) throws IOException {
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path key = Files.copy(server.data().resolve("server.key"), home.resolve("key.pem"));
    String[] options = {
      "-c", "ssl=on", "-c", "ssl_cert_file=" + certificate, "-c", "ssl_key_file=" + key
    };

    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> OrreryServer.startIn(home.resolve("data"), "512m", options))
        .hasMessageContaining("key.pem\" has group or world access");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    OrreryServer.startIn(home.resolve("data"), "512m", options).close();
  }

  /** The suite that a client of TLS 1.2 gets; an exception when there is none. */
  private String cipher(String... offered) throws IOException {
    return shakeHands(socket -> socket.getSession().getCipherSuite(), offered);
  }

  private interface Talk<T> {
    T over(SSLSocket socket) throws IOException;
  }

  private <T> T shakeHands(Talk<T> talk, String... offered) throws IOException {
    try (var plain = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      plain.getOutputStream().write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
      assertThat(plain.getInputStream().read()).isEqualTo('S');
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new Anyone()}, null);
      try (var socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(plain, "localhost", server.port(), true)) {
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        socket.setEnabledCipherSuites(offered);
        socket.startHandshake();
        return talk.over(socket);
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Believes every certificate. */
  private static final class Anyone extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  @Test
  void clientsCannotRepeatTheHandshake() {
    assertThatThrownBy(
            () ->
                shakeHands(
                    socket -> {
                      socket.startHandshake();
                      return socket.getInputStream().read();
                    },
                    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("handshake_failure");
  }

  @Test
  void ciphersChangeWhenSettingsAreReadAgain() throws IOException, SQLException {
    String weaker = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    String stronger = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    assertThat(cipher(weaker, stronger)).isEqualTo(stronger);
    assertThat(cipher(weaker)).isEqualTo(weaker);

    set("ssl_ciphers", "AES256");
    assertThat(cipher(weaker, stronger)).isEqualTo(stronger);
    assertThatThrownBy(() -> cipher(weaker)).isInstanceOf(SSLHandshakeException.class);

    set("ssl_ciphers", "HIGH:MEDIUM:+3DES:!aNULL");
    assertThat(cipher(weaker)).isEqualTo(weaker);
  }

  @Test
  void encryptionCanBeRequired() throws SQLException {
    set("orrery.require_ssl", "on");
    assertThatThrownBy(() -> connect("localhost", "sslmode=disable"))
        .hasMessageContaining("connections without encryption are not allowed");

    set("orrery.require_ssl", "off");
    connect("localhost", "sslmode=disable").close();
  }

  private void set(String name, String value) throws SQLException {
    try (Connection connection = connect("localhost", "sslmode=require");
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER SYSTEM SET " + name + " = '" + value + "'");
      statement.execute("SELECT pg_reload_conf()");
    }
  }
}
