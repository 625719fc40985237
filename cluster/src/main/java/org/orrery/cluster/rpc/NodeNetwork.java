package org.orrery.cluster.rpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.Transport;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.slf4j.LoggerFactory;

/** This node's port for other nodes, and its connections to theirs. Safe for all threads. */
public final class NodeNetwork implements NodeCalls, AutoCloseable {

  /** Our callers log their own failures. Kept, because an unused logger forgets its level. */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(NodeNetwork.class);

  private static final int EVENT_LOOPS_MAX = 4;

  /** What answers other nodes. Called on a thread for each call, and may wait. */
  public interface Host extends NodeCalls.Responder {

    /**
     * Begins a session for another node's client.
     *
     * @param client as that node gave it to {@link #tunnel}
     * @return the client's end of a socket to the session; null when this node does not serve
     */
    @Nullable SocketChannel admit(byte[] client) throws IOException;
  }

  private final @Nullable NodeTls tls;
  private final Version version;
  private final Callers callers;
  private final Scheduler scheduler;
  private final EventLoopGroup loops;
  private final NodeChannels channels;
  private final RaftLinks links;
  private final Map<Service, Handler> handlers = new ConcurrentHashMap<>();
  private volatile String name = "";
  private volatile @Nullable Server server;
  private volatile @Nullable SocketLineEnds lineEnds;
  private final Set<SocketLine> socketLines = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /**
   * A node that can call others; {@link #listen} lets them call it.
   *
   * @param tls null for connections without proof or encryption
   * @param sessionsMax how many tunnels may be full at once
   */
  public NodeNetwork(
      @Nullable NodeTls tls, Version version, long sessionsMax, Scheduler scheduler, Clock clock) {
    GRPC.setLevel(Level.OFF);
    this.tls = tls;
    this.version = version;
    this.callers = new Callers(version);
    this.scheduler = scheduler;
    this.loops =
        new MultiThreadIoEventLoopGroup(
            Math.min(EVENT_LOOPS_MAX, scheduler.computeThreads()), NioIoHandler.newFactory());
    this.channels = new NodeChannels(loops, tls, sessionsMax);
    this.links = new RaftLinks(channels, this::headers, clock);
  }

  private Metadata headers() {
    return Callers.Claim.of(name, version).headers();
  }

  /** Opens the port, as the node of that name. */
  public void listen(String node, InetSocketAddress address, Host host) throws IOException {
    name = node;

    var ends = new SocketLineEnds(callers, tls, service -> handler(service, host), scheduler);
    lineEnds = ends;
    try {
      server =
          NettyServerBuilder.forAddress(
                  address, tls == null ? InsecureServerCredentials.create() : tls.forServer())
              .bossEventLoopGroup(loops)
              .workerEventLoopGroup(loops)
              .channelFactory(() -> new NodePort(ends::take))
              .withOption(ChannelOption.SO_REUSEADDR, true)
              .directExecutor()
              .maxInboundMessageSize(NodeChannels.MESSAGE_BYTES_MAX)
              .flowControlWindow(channels.windowBytes())
              .keepAliveTime(NodeChannels.PING_SECONDS, TimeUnit.SECONDS)
              .keepAliveTimeout(NodeChannels.PING_ANSWER_SECONDS, TimeUnit.SECONDS)
              .permitKeepAliveTime(1, TimeUnit.SECONDS)
              .permitKeepAliveWithoutCalls(true)
              .intercept(callers)
              .addServices(services(host))
              .build()
              .start();
    } catch (IllegalArgumentException e) {
      throw new IOException("the node's key cannot be read", e);
    }
  }

  /** The protocol in which another node has last called this one; 0 if none is known. */
  public int protocolOf(String node) {
    return callers.protocolOf(node);
  }

  /** Lets a handler answer a service in place of the {@link Host}. */
  public void serve(Service service, Handler handler) {
    handlers.put(service, handler);
  }

  private List<ServerServiceDefinition> services(Host host) {
    var methods = new ArrayList<ServerMethodDefinition<?, ?>>();
    methods.add(ServerMethodDefinition.create(AgreeMethod.SERVED, links));
    methods.add(
        ServerMethodDefinition.create(
            NodeMethods.RELAY, (call, headers) -> admit(call, headers, host)));
    for (Service service : Service.values()) {
      methods.add(ServerMethodDefinition.create(NodeMethods.of(service), responder(service, host)));
      methods.add(
          ServerMethodDefinition.create(
              NodeMethods.lineOf(service), (call, _) -> answerLine(call, handler(service, host))));
    }
    var services = new HashMap<String, ServerServiceDefinition.Builder>();
    for (ServerMethodDefinition<?, ?> method : methods) {
      services
          .computeIfAbsent(
              method.getMethodDescriptor().getServiceName(), ServerServiceDefinition::builder)
          .addMethod(method);
    }
    return services.values().stream().map(ServerServiceDefinition.Builder::build).toList();
  }

  private ServerCall.Listener<ByteBuffer> admit(
      ServerCall<ByteBuffer, ByteBuffer> call, Metadata headers, Host host) {
    byte[] client = Objects.requireNonNullElse(headers.get(NodeMethods.CLIENT), new byte[0]);
    var end = new TunnelEnd(call, client, host);
    var _ = scheduler.spawn("relay-end", end);
    return end;
  }

  private Handler handler(Service service, Host host) {
    return handlers.getOrDefault(service, (bytes, _) -> host.answer(service, bytes));
  }

  private LineEnd answerLine(ServerCall<ByteBuffer, ByteBuffer> call, Handler handler) {
    var end = new LineEnd(call, handler);
    var _ = scheduler.spawn("node-line", end);
    return end;
  }

  private ServerCallHandler<ByteBuffer, ByteBuffer> responder(Service service, Host host) {
    return (call, _) -> {
      call.request(1);
      return new ServerCall.Listener<>() {
        @Override
        public void onMessage(ByteBuffer request) {
          Handler handler = handler(service, host);
          var _ = scheduler.spawn("node-call", () -> respond(call, request, handler));
        }
      };
    };
  }

  private static void respond(
      ServerCall<ByteBuffer, ByteBuffer> call, ByteBuffer request, Handler handler) {
    Status end = Status.INTERNAL;
    try {
      byte[] answer = handler.answer(NodeMethods.bytes(request), call::isCancelled);
      call.sendHeaders(new Metadata());
      call.sendMessage(ByteBuffer.wrap(answer));
      end = Status.OK;
    } catch (IOException | OrreryException e) {
      end = Status.FAILED_PRECONDITION.withDescription(e.getMessage());
    } finally {
      call.close(end, new Metadata());
    }
  }

  /** The transport for Raft's messages. */
  public Transport transport() {
    return links;
  }

  /** Sets the receiver of Raft's messages. */
  public void deliverTo(Transport.Receiver receiver) {
    links.deliverTo(receiver);
  }

  @Override
  public CompletableFuture<byte[]> call(Peer peer, Service service, byte[] request) {
    long millis = service.deadlineMillis();
    MethodDescriptor<ByteBuffer, ByteBuffer> method = NodeMethods.of(service);
    ClientCall<ByteBuffer, ByteBuffer> call =
        channels.call(
            peer,
            service,
            method,
            CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS));
    var answer = new CompletableFuture<byte[]>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(ByteBuffer message) {
            answer.complete(NodeMethods.bytes(message));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            if (!answer.isDone()) {
              answer.completeExceptionally(NodeChannels.failure(status));
            }
          }
        },
        headers());
    call.request(2);
    call.sendMessage(ByteBuffer.wrap(request));
    call.halfClose();
    var _ =
        answer.whenComplete(
            (_, _) -> {
              if (answer.isCancelled()) {
                call.cancel("the caller has given up", null);
              }
            });
    return answer;
  }

  @Override
  public Line line(Peer peer, Service service) {
    var line = new CallLine(channels, peer, service, scheduler);
    line.start(headers());
    return line;
  }

  @Override
  public Line bulkLine(Peer peer, Service service) {
    socketLines.removeIf(SocketLine::hasEnded);
    try {
      var line = SocketLine.open(peer, service, Callers.Claim.of(name, version), tls, scheduler);
      socketLines.add(line);
      if (isClosed) {
        line.close();
      }
      return line;
    } catch (IOException e) {
      // The node may be older or busy, or a proxy passes only gRPC. Else the call gives the reason.
      LOG.debug("cluster.line_not_opened node={}", peer.name(), e);
      return line(peer, service);
    }
  }

  /**
   * A way for one client to another node.
   *
   * @param client who it is, for {@link Host#admit}
   */
  public Tunnel tunnel(Peer leader, byte[] client) {
    Metadata headers = headers();
    headers.put(NodeMethods.CLIENT, client);
    return new Tunnel(channels.call(leader, NodeMethods.RELAY, CallOptions.DEFAULT), headers);
  }

  /** Ends all calls and closes the port. Idempotent. */
  @Override
  public void close() {
    isClosed = true;
    links.mute();
    socketLines.forEach(SocketLine::close);
    SocketLineEnds ends = lineEnds;
    if (ends != null) {
      ends.close();
    }
    channels.close();
    Server running = server;
    try {
      if (running != null) {
        boolean _ = running.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    loops.shutdownGracefully(50, 1_000, TimeUnit.MILLISECONDS).awaitUninterruptibly();
  }
}
