package org.orrery.cluster.rpc;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeDescription.Version;

/**
 * Admits a call when the calling node speaks this node's protocol and has the identity that it
 * claims.
 */
final class Callers implements ServerInterceptor {

  private static final Pattern PROTOCOL = Pattern.compile("([0-9]{1,9}),([0-9]{1,9})");

  /** Far more than a cluster has nodes. */
  private static final int NOTED_NAMES = 1_024;

  private final Version version;
  private final Map<String, Integer> protocols = new ConcurrentHashMap<>();

  Callers(Version version) {
    this.version = version;
  }

  /** What a caller says of itself; see {@link NodeMethods#PROTOCOL}. */
  record Claim(String node, String protocol) {

    static Claim of(String node, Version version) {
      return new Claim(node, version.protocol() + "," + version.protocolMin());
    }

    /** The headers of a call. */
    Metadata headers() {
      var headers = new Metadata();
      headers.put(NodeMethods.NODE, node);
      headers.put(NodeMethods.PROTOCOL, protocol);
      return headers;
    }
  }

  /** The protocol of a node's last admitted call; 0 if none is known. */
  int protocolOf(String node) {
    return protocols.getOrDefault(node, 0);
  }

  /** Whether the caller of a {@link SocketLine} is admitted. */
  boolean admits(@Nullable SSLSession tls, Claim caller) {
    return refusal(tls, caller.node(), caller.protocol()) == null;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String describe = NodeMethods.of(NodeCalls.Service.DESCRIBE).getFullMethodName();
    Status refusal =
        call.getMethodDescriptor().getFullMethodName().equals(describe)
            ? null
            : refusal(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION),
                headers.get(NodeMethods.NODE),
                headers.get(NodeMethods.PROTOCOL));
    if (refusal == null) {
      return next.startCall(call, headers);
    }
    call.close(refusal, new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private @Nullable Status refusal(
      @Nullable SSLSession tls, @Nullable String node, @Nullable String spoken) {
    Matcher protocol = PROTOCOL.matcher(String.valueOf(spoken));
    if (!protocol.matches()
        || !version.fits(
            new Version(
                "", Integer.parseInt(protocol.group(1)), Integer.parseInt(protocol.group(2))))) {
      return Status.FAILED_PRECONDITION.withDescription(
          "version " + version.name() + " does not speak the caller's protocol");
    }
    try {
      if (node == null
          || (tls != null && !NodeTls.nameOf(tls.getPeerCertificates()[0]).equals(node))) {
        return Status.UNAUTHENTICATED.withDescription("the caller is not the node that it names");
      }
      if (protocols.size() >= NOTED_NAMES) {
        protocols.clear();
      }
      protocols.put(node, Integer.valueOf(protocol.group(1)));
      return null;
    } catch (CertificateException | SSLPeerUnverifiedException e) {
      return Status.UNAUTHENTICATED.withDescription(e.getMessage());
    }
  }
}
