package org.orrery.cluster.rpc;

import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeCalls.Service;

/**
 * This node's connections to other nodes, made when first used. Calls with long messages have a
 * connection of their own, so that heartbeats and commits do not wait behind them. Any thread.
 */
final class NodeChannels implements AutoCloseable {

  /** Bytes of a connection or a call that may be under way; a tunnel has {@link #windowBytes}. */
  static final int WINDOW_BYTES_MAX = 2 << 20;

  private static final int WINDOW_BYTES_MIN = 64 << 10;

  /** The windows of all sessions together take at most this part of the memory for buffers. */
  private static final int WINDOWS_DIVISOR = 8;

  /** gRPC's least. A connection that answers no ping is made anew. */
  static final int PING_SECONDS = 10;

  static final int PING_ANSWER_SECONDS = 20;

  private static final int CONNECT_MILLIS = 2_000;

  /** The largest request or answer: a list of millions of files. */
  static final int MESSAGE_BYTES_MAX = 256 << 20;

  private final EventLoopGroup loops;
  private final @Nullable NodeTls tls;
  private final int windowBytes;
  private final Map<Peer, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final Map<Peer, ManagedChannel> bulkChannels = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  NodeChannels(EventLoopGroup loops, @Nullable NodeTls tls, long sessionsMax) {
    this.loops = loops;
    this.tls = tls;
    this.windowBytes = windowBytes(Runtime.getRuntime().maxMemory(), sessionsMax);
  }

  /**
   * A session that does not read fills its tunnel's window, and so does a client. The JVM gives
   * buffers as much memory as the heap; beyond it the connection breaks, with all of its calls.
   */
  static int windowBytes(long heapBytes, long sessionsMax) {
    return Math.clamp(
        heapBytes / WINDOWS_DIVISOR / sessionsMax, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX);
  }

  /** Bytes of one tunnel that may be under way to this node; see {@link WideWindows}. */
  int windowBytes() {
    return windowBytes;
  }

  /** A call that has not started. After a failed connection the next is tried without a pause. */
  <T> ClientCall<T, ByteBuffer> call(
      Peer peer, MethodDescriptor<T, ByteBuffer> method, CallOptions options) {
    return channel(channels, peer).newCall(method, options);
  }

  /** As {@link #call}, for a service. Until its own connection stands, it takes the other. */
  ClientCall<ByteBuffer, ByteBuffer> call(
      Peer peer,
      Service service,
      MethodDescriptor<ByteBuffer, ByteBuffer> method,
      CallOptions options) {
    ManagedChannel bulk = service.isBulky() ? channel(bulkChannels, peer) : null;
    return bulk != null && bulk.getState(/* requestConnection= */ true) == ConnectivityState.READY
        ? bulk.newCall(method, options)
        : call(peer, method, options);
  }

  private ManagedChannel channel(Map<Peer, ManagedChannel> known, Peer peer) {
    ManagedChannel channel = known.computeIfAbsent(peer, this::open);
    if (isClosed) {
      var _ = channel.shutdownNow();
    } else if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    return channel;
  }

  private ManagedChannel open(Peer peer) {
    return NettyChannelBuilder.forAddress(peer.host(), peer.port(), credentials(peer))
        .overrideAuthority("orrery")
        .eventLoopGroup(loops)
        .channelFactory(LargeFrames::newChannel)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
        .directExecutor()
        .disableRetry()
        .disableServiceConfigLookUp()
        .proxyDetector(_ -> null)
        .flowControlWindow(windowBytes)
        .maxInboundMessageSize(MESSAGE_BYTES_MAX)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(PING_ANSWER_SECONDS, TimeUnit.SECONDS)
        .keepAliveWithoutCalls(true)
        .build();
  }

  private ChannelCredentials credentials(Peer peer) {
    try {
      return tls == null ? InsecureChannelCredentials.create() : tls.forCallsTo(peer.name());
    } catch (IOException e) {
      throw new UncheckedIOException("texts in memory can be read", e);
    }
  }

  /** What a caller gets for a call that has ended without an answer. */
  static IOException failure(Status status) {
    return status.getCode() == Status.Code.UNIMPLEMENTED
        ? new NodeCalls.UnknownCall(reason(status))
        : new IOException(reason(status));
  }

  /** Why a call has ended, for people. */
  static String reason(Status status) {
    Throwable cause = status.getCause();
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    String text = cause != null ? cause.getMessage() : status.getDescription();
    return status.getCode() == Status.Code.DEADLINE_EXCEEDED || text == null
        ? "no answer"
        : text.lines().findFirst().orElse("").replaceAll("(: [0-9a-f]{40,})", "");
  }

  @Override
  public void close() {
    isClosed = true;
    channels.values().forEach(ManagedChannel::shutdownNow);
    bulkChannels.values().forEach(ManagedChannel::shutdownNow);
  }
}
