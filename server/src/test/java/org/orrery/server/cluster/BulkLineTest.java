package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeCalls.Line;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.cluster.rpc.NodeNetwork;
import org.orrery.cluster.rpc.NodeTls;
import org.orrery.pgwire.tls.CertificateAuthority;
import org.orrery.pgwire.tls.PemPair;

/** The connections that carry copies of files have the guards of all calls between nodes. */
class BulkLineTest implements NodeNetwork.Host {

  private static final Version VERSION = Version.current("1");
  private static final byte REFUSED = -1;
  private static final byte UNANSWERED = -2;
  private static final int ANSWER_BYTES = 1 << 20;

  private final SystemScheduler scheduler = new SystemScheduler();
  private final SystemClock clock = new SystemClock();
  private final SystemRng rng = new SystemRng();
  private final PemPair authority = CertificateAuthority.create(clock.wallMicros(), rng);
  private final List<NodeNetwork> networks = new ArrayList<>();
  private final CompletableFuture<Boolean> over = new CompletableFuture<>();
  private final AtomicInteger asked = new AtomicInteger();

  private record Node(NodeNetwork network, Peer peer) {

    Line lineTo(Peer other) {
      return network.bulkLine(other, Service.READ_FILE);
    }

    /** On a busy machine the greeting may take too long, and the line is then gRPC's. */
    Line socketLine() {
      return Stream.generate(() -> lineTo(peer))
          .limit(20)
          .filter(line -> line.getClass().getSimpleName().equals("SocketLine"))
          .findFirst()
          .orElseThrow();
    }
  }

  private Node node(String name, @Nullable NodeTls tls, Version version) throws IOException {
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    int port;
    try (var free = new ServerSocket(0, 1, loopback)) {
      port = free.getLocalPort();
    }
    var network = new NodeNetwork(tls, version, 100, scheduler, clock);
    networks.add(network);
    network.listen(name, new InetSocketAddress(loopback, port), this);
    return new Node(network, new Peer(name, "127.0.0.1:" + port));
  }

  /** The certificate of a node that trusts its own authority and the test's. */
  private NodeTls tls(String name, PemPair signer) {
    PemPair own = CertificateAuthority.of(signer).issue(name, clock.wallMicros(), rng);
    return NodeTls.of(own.certificate(), own.key(), signer.certificate() + authority.certificate());
  }

  @AfterEach
  void close() {
    over.complete(true);
    networks.parallelStream().forEach(NodeNetwork::close);
    scheduler.close();
  }

  @Override
  public byte[] answer(Service service, byte[] request) throws IOException {
    asked.incrementAndGet();
    if (request[0] == REFUSED) {
      throw new IOException("refused");
    }
    if (request[0] == UNANSWERED) {
      boolean _ = over.join();
    }
    var answer = new byte[ANSWER_BYTES];
    Arrays.fill(answer, request[0]);
    return answer;
  }

  @Override
  public @Nullable SocketChannel admit(byte[] client) {
    return null;
  }

  private static byte[] ask(Line line, int request) throws IOException {
    return NodeCalls.await(line.call(new byte[] {(byte) request}));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void answersComeInTheirOrderAroundARefusal(boolean isEncrypted) throws IOException {
    Node a = node("a", isEncrypted ? tls("a", authority) : null, VERSION);
    try (Line line = a.socketLine()) {
      List<CompletableFuture<byte[]>> answers = new ArrayList<>();
      for (byte each = REFUSED; each < 5; each++) {
        answers.add(line.call(new byte[] {each}));
      }

      assertThatIOException()
          .isThrownBy(() -> NodeCalls.await(answers.removeFirst()))
          .withMessage("refused");
      for (byte each = 0; each < 5; each++) {
        byte[] answer = NodeCalls.await(answers.get(each));
        assertThat(answer[ANSWER_BYTES - 1]).isEqualTo(each);
        line.recycle(answer);
      }
    }
  }

  @Test
  void onlyNodesOfTheAuthorityAreAnsweredUnderTheirOwnNames() throws IOException {
    Node a = node("a", tls("a", authority), VERSION);
    PemPair foreign = CertificateAuthority.create(clock.wallMicros(), rng);

    assertRefused(node("b", null, VERSION), a.peer, "");
    assertRefused(node("b", tls("b", foreign), VERSION), a.peer, "");
    assertRefused(node("b", tls("c", authority), VERSION), a.peer, "not the node that it names");
    assertRefused(node("b", tls("b", authority), new Version("", 99, 99)), a.peer, "protocol");
    assertRefused(a, new Peer("c", a.peer.address()), "not of \"c\"");
    assertThat(asked).hasValue(0);
  }

  private static void assertRefused(Node caller, Peer peer, String reason) {
    try (Line line = caller.lineTo(peer)) {
      assertThatIOException().isThrownBy(() -> ask(line, 1)).withMessageContaining(reason);
    }
  }

  @Test
  void aCallerBeyondTheLimitOfLinesIsAnsweredToo() throws IOException {
    Node a = node("a", null, VERSION);
    Line last = a.lineTo(a.peer);
    for (int each = 0; each < 32; each++) {
      last = a.lineTo(a.peer);
    }

    assertThat(ask(last, 1)).hasSize(ANSWER_BYTES);
  }

  @Test
  void aLongRequestEndsItsLineAndSilentConnectionsKeepNobodyOut() throws IOException {
    Node a = node("a", null, VERSION);
    try (var _ = new Socket(InetAddress.getByName(a.peer.host()), a.peer.port());
        Line line = a.socketLine()) {
      assertThatIOException().isThrownBy(() -> NodeCalls.await(line.call(new byte[65_537])));
      assertThatIOException().isThrownBy(() -> ask(line, 1));
      assertThat(NodeCalls.await(a.network.call(a.peer, Service.READ_FILE, new byte[1])))
          .hasSize(ANSWER_BYTES);
    }
  }

  @Test
  void anAnswerIsGivenUpWhenItsNodeCloses() throws IOException {
    Node a = node("a", null, VERSION);
    try (Line line = node("b", null, VERSION).lineTo(a.peer)) {
      CompletableFuture<byte[]> answer = line.call(new byte[] {UNANSWERED});

      a.network.close();

      assertThatIOException()
          .isThrownBy(() -> NodeCalls.await(answer))
          .withMessageNotContaining("no answer");
    }
  }
}
