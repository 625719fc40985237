package org.orrery.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.orrery.cluster.replica.NodeDescription.Version;

/** A node asks itself, through its port, with the smallest window. */
class CallLineTest implements NodeNetwork.Host {

  private static final byte REFUSED = -1;
  private static final byte UNANSWERED = -2;
  private static final int ANSWER_BYTES = 1 << 20;

  private final SystemScheduler scheduler = new SystemScheduler();
  private final NodeNetwork network =
      new NodeNetwork(null, Version.current("1"), Integer.MAX_VALUE, scheduler, new SystemClock());
  private final CompletableFuture<Boolean> over = new CompletableFuture<>();
  private final Peer self;

  CallLineTest() throws IOException {
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    int port;
    try (var free = new ServerSocket(0, 1, loopback)) {
      port = free.getLocalPort();
    }
    network.listen("a", new InetSocketAddress(loopback, port), this);
    self = new Peer("a", "127.0.0.1:" + port);
  }

  @AfterEach
  void close() {
    over.complete(true);
    network.close();
    scheduler.close();
  }

  @Override
  public byte[] answer(Service service, byte[] request) throws IOException {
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

  @Test
  void theWindowsOfAllSessionsFitTheHeap() {
    assertThat(100L * NodeChannels.windowBytes(256L << 20, 100)).isLessThanOrEqualTo(32L << 20);
    assertThat(1000L * NodeChannels.windowBytes(4L << 30, 1000)).isLessThanOrEqualTo(512L << 20);
    assertThat(NodeChannels.windowBytes(2L << 30, 100)).isEqualTo(2 << 20);
  }

  @Test
  void answersBeyondTheWindowComeInTheirOrder() throws IOException {
    try (NodeCalls.Line line = network.line(self, Service.READ_FILE)) {
      List<CompletableFuture<byte[]>> answers = new ArrayList<>();
      for (byte each = 0; each < 10; each++) {
        answers.add(line.call(new byte[] {each}));
      }

      for (byte each = 0; each < 10; each++) {
        byte[] answer = NodeCalls.await(answers.get(each));
        assertThat(answer[ANSWER_BYTES - 1]).isEqualTo(each);
        line.recycle(answer);
      }
    }
  }

  @Test
  void requestsOfManyLargeFramesArrive() throws IOException {
    try (NodeCalls.Line line = network.line(self, Service.READ_FILE)) {
      for (byte each = 0; each < 3; each++) {
        var request = new byte[3 * ANSWER_BYTES];
        request[0] = each;
        assertThat(NodeCalls.await(line.call(request))).startsWith(each);
      }
    }
  }

  @Test
  void aRefusalFailsAllLaterRequests() throws IOException {
    try (NodeCalls.Line line = network.line(self, Service.READ_FILE)) {
      CompletableFuture<byte[]> before = line.call(new byte[] {1});
      CompletableFuture<byte[]> refused = line.call(new byte[] {REFUSED});
      CompletableFuture<byte[]> behind = line.call(new byte[] {2});

      assertThat(NodeCalls.await(before)).hasSize(ANSWER_BYTES);
      assertThatThrownBy(() -> NodeCalls.await(refused)).hasMessage("refused");
      assertThatThrownBy(() -> NodeCalls.await(behind)).hasMessage("refused");
      assertThatThrownBy(() -> NodeCalls.await(line.call(new byte[] {3}))).hasMessage("refused");
    }
  }

  @Test
  void anAnswerHasTheDeadlineOfItsService() {
    try (NodeCalls.Line line = network.line(self, Service.DESCRIBE)) {
      assertThatThrownBy(() -> NodeCalls.await(line.call(new byte[] {UNANSWERED})))
          .hasMessage("no answer");
    }
  }
}
