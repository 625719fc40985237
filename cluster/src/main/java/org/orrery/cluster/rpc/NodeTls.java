package org.orrery.cluster.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * How a node proves who it is, and checks others: by certificates of one authority whose common
 * name is the node's name. Hosts are not checked, so a node may move.
 */
public final class NodeTls {

  private final String certificate;
  private final String key;
  private final String name;
  private final X509TrustManager authority;

  private NodeTls(String certificate, String key, String name, X509TrustManager authority) {
    this.certificate = certificate;
    this.key = key;
    this.name = name;
    this.authority = authority;
  }

  /**
   * Reads three texts in PEM.
   *
   * @param key unencrypted PKCS #8
   * @throws OrreryException {@code F0000} when the authority does not vouch for the certificate now
   */
  public static NodeTls of(String certificate, String key, String authority) {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (X509Certificate each : certificates(authority)) {
        trusted.setCertificateEntry(Integer.toString(trusted.size()), each);
      }
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(trusted);
      var trust = (X509TrustManager) factory.getTrustManagers()[0];
      X509Certificate[] chain = certificates(certificate);
      trust.checkClientTrusted(chain, "UNKNOWN");
      return new NodeTls(certificate, key, nameOf(chain[0]), trust);
    } catch (GeneralSecurityException | IOException e) {
      throw OrreryException.of(SqlState.CONFIG_FILE_ERROR, "could not use the node's certificate")
          .withDetail(String.valueOf(e.getMessage()))
          .causedBy(e);
    }
  }

  private static X509Certificate[] certificates(String pem) throws CertificateException {
    X509Certificate[] found =
        CertificateFactory.getInstance("X.509").generateCertificates(stream(pem)).stream()
            .map(X509Certificate.class::cast)
            .toArray(X509Certificate[]::new);
    if (found.length == 0) {
      throw new CertificateException("a file holds no certificate");
    }
    return found;
  }

  private static InputStream stream(String pem) {
    return new ByteArrayInputStream(pem.getBytes(US_ASCII));
  }

  /** The node that the own certificate is for. */
  public String name() {
    return name;
  }

  /** The node that a certificate is for. */
  static String nameOf(Certificate certificate) throws CertificateException {
    try {
      String subject = ((X509Certificate) certificate).getSubjectX500Principal().getName();
      for (Rdn part : new LdapName(subject).getRdns()) {
        if (part.getType().equalsIgnoreCase("CN")) {
          return String.valueOf(part.getValue());
        }
      }
      throw new CertificateException("the certificate has no common name");
    } catch (InvalidNameException e) {
      throw new CertificateException(e);
    }
  }

  ServerCredentials forServer() throws IOException {
    return TlsServerCredentials.newBuilder()
        .keyManager(stream(certificate), stream(key))
        .trustManager(authority)
        .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
        .build();
  }

  ChannelCredentials forCallsTo(String node) throws IOException {
    return TlsChannelCredentials.newBuilder()
        .keyManager(stream(certificate), stream(key))
        .trustManager(new OneNode(node))
        .build();
  }

  /** TLS over a socket that was accepted, with the checks of {@link #forServer}. */
  SSLSocket secureAccepted(Socket socket) throws IOException {
    SSLSocket secured = secure(socket, authority);
    secured.setUseClientMode(false);
    secured.setNeedClientAuth(true);
    return secured;
  }

  /** TLS over a socket to a node, with the checks of {@link #forCallsTo}. */
  SSLSocket secureCallTo(String node, Socket socket) throws IOException {
    return secure(socket, new OneNode(node));
  }

  private SSLSocket secure(Socket socket, X509TrustManager trust) throws IOException {
    // Netty reads the key. The JDK's context beneath serves for either end.
    var context =
        (JdkSslContext)
            SslContextBuilder.forServer(stream(certificate), stream(key))
                .sslProvider(SslProvider.JDK)
                .trustManager(trust)
                .build();
    var secured =
        (SSLSocket)
            context.context().getSocketFactory().createSocket(socket, null, socket.getPort(), true);
    secured.setEnabledProtocols(new String[] {"TLSv1.3"});
    return secured;
  }

  /**
   * Trusts one node. It extends {@link X509ExtendedTrustManager}, or the JDK would check the host
   * too.
   */
  private final class OneNode extends X509ExtendedTrustManager {

    private final String node;

    OneNode(String node) {
      this.node = node;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind)
        throws CertificateException {
      authority.checkServerTrusted(chain, kind);
      String found = nameOf(chain[0]);
      if (!found.equals(node)) {
        throw new CertificateException(
            "the certificate is that of node \"%s\", not of \"%s\"".formatted(found, node));
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket)
        throws CertificateException {
      checkServerTrusted(chain, kind);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
        throws CertificateException {
      checkServerTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind)
        throws CertificateException {
      throw new CertificateException("this end only calls");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket)
        throws CertificateException {
      checkClientTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(chain, kind);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return authority.getAcceptedIssuers();
    }
  }
}
