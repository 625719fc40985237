package org.orrery.pgwire.session;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.Scheduler.Urgency;
import org.orrery.base.setting.ClientEncoding;
import org.orrery.data.ClientText;
import org.orrery.pgwire.codec.BackendEncoder;
import org.orrery.pgwire.codec.FrameReader;
import org.orrery.pgwire.codec.PackingOffer;
import org.orrery.pgwire.codec.TlsOffer;
import org.orrery.pgwire.relay.Handover;
import org.orrery.pgwire.relay.SessionNote;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.BackendSession;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.pgwire.spi.Origin;
import org.orrery.pgwire.spi.ValuesPacking;
import org.orrery.pgwire.tls.ServerTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client from connecting to hanging up. {@link #run} is the body of the connection's thread, on
 * which everything happens that a message means; the event loop only calls {@link #received} and
 * {@link #lost}.
 */
public final class ClientConnection implements Runnable {

  private static final String SHUTDOWN_MESSAGE =
      "terminating connection due to administrator command";

  /** How long a client that was sent a fatal error may take to read it. */
  private static final Duration LINGER = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

  private final ServerContext server;
  private final Channel channel;
  private final Arrival arrival;
  private final InboundBytes inbound;
  private final OutboundBytes outbound;
  private final FrameReader frames;
  private final BackendEncoder encoder;
  private volatile @Nullable BackendSession session;
  private volatile RequestGate.@Nullable Seat seat;
  private volatile boolean isLost;
  private @Nullable ClientText text;

  /** The place in the client's bytes at the last ReadyForQuery. */
  private long answeredBytes;

  /** The state of a session that has left for its {@link #heir}. */
  private @Nullable SessionNote parting;

  /** How the node that relays the client encrypts for it; null when that node does not. */
  private volatile @Nullable Encryption relayed;

  /** What the session's thread reads and writes by itself; null when the event loop does. */
  private @Nullable OwnSocket socket;

  /** Null unless the node that relays the client can bring its session to another leader. */
  private volatile @Nullable SessionNotes notes;

  /** Null until the session has had a long text that the client's node can read. */
  private @Nullable RelayedPacking packing;

  /** Null until the client has logged in here. */
  private volatile @Nullable Login login;

  /** Takes a client of this node's own port when its session is released. */
  private volatile @Nullable Consumer<Handover> heir;

  private volatile boolean hasAnswered;
  private volatile boolean isReleased;
  private volatile boolean isDismissed;

  /** A client that has connected. */
  public ClientConnection(
      ServerContext server, Channel channel, int inboundBytesMax, Arrival arrival) {
    this.server = server;
    this.channel = channel;
    this.arrival = arrival;
    this.inbound = new InboundBytes(channel, server.inbound(), inboundBytesMax);
    this.outbound = new OutboundBytes(channel, server.outbound());
    this.frames = new FrameReader(inbound);
    this.encoder = new BackendEncoder(outbound.sink());
  }

  /** Starts the connection's thread, or hangs up when too many clients are being let in. */
  public void start() {
    if (!server.counts().enter(this)) {
      inbound.discard();
      var _ = channel.close();
      return;
    }
    try {
      var _ = server.scheduler().spawn("pgwire " + client(), Urgency.ONE_CLIENT, this);
    } catch (OutOfMemoryError e) {
      // The machine gives no further thread; connected clients go on.
      LOG.error("connection.refused", e);
      inbound.discard();
      server.counts().leave(this);
      var _ = channel.close();
    }
  }

  /** Takes over a received buffer. Event loop. */
  public void received(ByteBuf bytes) {
    inbound.offer(bytes);
  }

  /** Looks after a session that has been busy since the last call. Event loop. */
  public void watch() {
    inbound.watch();
  }

  /** The socket is closed: what still runs is for nobody. Event loop. */
  public void lost() {
    isLost = true;
    inbound.end();
    outbound.close();
    abandon();
  }

  private void abandon() {
    BackendSession running = session;
    if (!cancelWait() && running != null) {
      running.abandon();
    }
  }

  /** Cancels the running request. Any thread. */
  void cancel() {
    BackendSession running = session;
    if (!cancelWait() && running != null) {
      running.cancel();
    }
  }

  /** Whether a request was still waiting its turn. */
  private boolean cancelWait() {
    RequestGate.Seat own = seat;
    return own != null && own.cancel();
  }

  /** Ends the session soon with {@code reason}, also in the middle of a request. Any thread. */
  void terminate(OrreryException reason) {
    inbound.terminate(reason);
    outbound.terminate();
    abandon();
  }

  /** Ends the session as {@link #terminate} does, and no other leader resumes it. Any thread. */
  void dismiss(OrreryException reason) {
    isDismissed = true;
    terminate(reason);
  }

  /**
   * Has the session leave between two transactions; false when it cannot move. Any thread.
   *
   * @param relay takes the clients of this node's own port; null when the node stops
   */
  boolean release(@Nullable Consumer<Handover> relay) {
    if (login != null && arrival.carrying() == Arrival.Carrying.NONE) {
      heir = relay;
    }
    if (notes == null && heir == null) {
      return false;
    }
    isReleased = true;
    inbound.wake();
    return true;
  }

  /** Whether the session is to leave now: it is released, and between two transactions. */
  boolean mustLeave(BackendSession open) {
    return isReleased
        && frames.byteCount() == answeredBytes
        && open.status() == BackendSession.TransactionStatus.IDLE;
  }

  /** Prepares to leave; returns what ends the session. */
  OrreryException leave(BackendSession open) {
    Login own = login;
    if (heir != null && own != null) {
      SessionNote note = new SessionNotes(this).whole(own, open);
      parting = note.reason().isEmpty() ? note : null;
      return shutdownReason().withDetail(parting == null ? note.reason() : null);
    }
    return shutdownReason();
  }

  /**
   * Whether the session comes from a former leader, and has answered no request here. Any thread.
   */
  boolean isArriving() {
    return !hasAnswered;
  }

  /** A request has ended. Sends ReadyForQuery. */
  void answered(BackendSession open) {
    hasAnswered = true;
    ready(open);
  }

  /** Ends the session with {@code reason} after a time, unless the timer is cancelled. */
  Scheduler.Task after(long nanos, OrreryException reason) {
    return server.scheduler().after(nanos, "pgwire idle", () -> terminate(reason));
  }

  /** Ends the session because the server stops. Any thread. */
  void shutDown() {
    terminate(shutdownReason());
  }

  static OrreryException shutdownReason() {
    return OrreryException.of(SqlState.ADMIN_SHUTDOWN, "%s", SHUTDOWN_MESSAGE);
  }

  /** The connection's whole life. */
  @Override
  public void run() {
    int processId = 0;
    OrreryException end = null;
    var handshake = new StartupHandshake(server, this);
    try {
      StartupHandshake.Admission admission = handshake.run();
      if (admission != null) {
        processId = admission.key().processId();
        useSocket();
        RequestGate.Seat own = server.gate().new Seat();
        seat = own;
        end = new RequestLoop(this, admission.session(), own, processId).run();
      }
    } catch (Throwable failure) {
      end = ErrorReports.known(failure, processId);
    } finally {
      if (end != null && session == null) {
        handshake.refused(end);
      }
      closeSession(processId, parting == null ? end : null);
      // Last words first: once nobody is left, a closing server closes all sockets.
      if (!handOver()) {
        leaveSocket();
        hangUp(end);
      }
      server.counts().leave(this);
    }
  }

  /** Reads and writes on the session's thread from now on, unless the bytes are encrypted. */
  private void useSocket() {
    OwnSocket opened = !encryptsHere() ? OwnSocket.of(channel, server.polling()) : null;
    if (opened != null) {
      socket = opened;
      inbound.readAlone(opened);
      outbound.writeAlone(opened);
    }
  }

  /**
   * Gives the socket to the heir, if the session has left for it and its client has all answers.
   */
  private boolean handOver() {
    SessionNote note = parting;
    Consumer<Handover> relay = heir;
    if (note == null
        || relay == null
        || isDismissed
        || !(channel.unsafe() instanceof AbstractNioChannel.NioUnsafe unsafe)
        || !(unsafe.ch() instanceof SocketChannel bare)
        || !outbound.awaitSent()) {
      return false;
    }
    var _ = channel.deregister().awaitUninterruptibly();
    Handover handover =
        channel.eventLoop().submit(() -> detach(bare, note)).awaitUninterruptibly().getNow();
    if (handover == null) {
      return false;
    }
    if (socket != null) {
      socket.close();
    }
    relay.accept(handover);
    return true;
  }

  /** Takes back what was read; null when the client has gone. Event loop. */
  private @Nullable Handover detach(SocketChannel bare, SessionNote note) {
    if (!channel.isActive()) {
      return null;
    }
    byte[] unread = inbound.giveBack();
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      // A decoder that is removed passes on the bytes that it has not decoded.
      channel.pipeline().remove(tls);
    }
    return new Handover(
        bare, arrival, tls == null ? null : tls.engine(), inbound.giveBack(), unread, note);
  }

  /** The system keeps even a closed channel's connection until this has been done. */
  private void leaveSocket() {
    if (socket != null) {
      outbound.writeAlone(null);
      socket.close();
      inbound.discard();
    }
  }

  private void closeSession(int processId, @Nullable OrreryException reason) {
    BackendSession open = session;
    if (open != null) {
      try {
        if (reason != null) {
          open.ending(reason);
        }
        open.close();
      } catch (RuntimeException failure) {
        LOG.error("session.close_failed pid={}", processId, failure);
      }
    }
    // Only now may a resumed session have the same id.
    if (processId != 0) {
      server.cancelKeys().remove(processId);
    }
  }

  /**
   * Says why, if there is something to say, and closes the socket once the client could read it.
   */
  private void hangUp(@Nullable OrreryException reason) {
    ChannelFuture said = !isLost && sayGoodbye(reason) ? outbound.flushLast() : null;
    inbound.discard();
    if (said == null) {
      var _ = channel.close();
      return;
    }
    // Closing with unread input would reset the connection and could lose our last words.
    said.addListener(
        _ -> {
          SslHandler tls = channel.pipeline().get(SslHandler.class);
          if (tls == null) {
            shutdownOutput();
          } else {
            tls.closeOutbound().addListener(_ -> shutdownOutput());
          }
        });
    var _ = server.scheduler().after(LINGER.toNanos(), "pgwire linger", this::closeChannel);
  }

  /** False when there is nothing to say. */
  private boolean sayGoodbye(@Nullable OrreryException reason) {
    SessionNotes told = notes;
    if (told != null
        && reason != null
        && reason.state() == SqlState.ADMIN_SHUTDOWN
        && !isDismissed) {
      told.leave();
      return true;
    }
    if (reason != null) {
      encoder.error(ErrorReports.of(reason, "FATAL", null));
    }
    if (told != null) {
      told.end(reason);
    }
    return reason != null || told != null;
  }

  /** Whether the node that relays the client brings a session, in place of a log-in. */
  boolean isResumed() {
    return arrival.carrying() == Arrival.Carrying.RESUMED;
  }

  /** The session is new. Begins its notes, if a node asks for them and can read them. */
  void loggedIn(Login settled) {
    login = settled;
    if (arrival.carrying() == Arrival.Carrying.OFFERED && !encryptsHere()) {
      var begun = new SessionNotes(this);
      begun.begin(settled);
      notes = begun;
    }
  }

  /** Begins the notes of a session that another leader has had. */
  SessionNotes resumeNotes() {
    var resumed = new SessionNotes(this);
    notes = resumed;
    return resumed;
  }

  /** The node that relays the client has ended its TLS since an earlier log-in; null for none. */
  void encryptedAtRelay(@Nullable Encryption encryption) {
    relayed = encryption;
  }

  /** Whether a former leader may have served the message that was read last. */
  boolean isRepeating() {
    SessionNotes told = notes;
    return told != null && told.isRepeating();
  }

  /** Sends ReadyForQuery. */
  void ready(BackendSession open) {
    answeredBytes = frames.byteCount();
    SessionNotes told = notes;
    if (told != null) {
      told.ready(open);
    } else {
      encoder.readyForQuery(open.status().code());
    }
    outbound.flush();
  }

  /**
   * Tells the client that TLS begins, and begins it. The node that relays the client does both if
   * it has the same certificate and options.
   *
   * @return false when the client has gone
   * @throws OrreryException {@code 08P01} when bytes have come before the answer: they were never
   *     protected and must not be taken for the client's (CVE-2021-23214)
   */
  boolean encrypt(ServerTls tls) {
    if (arrival.canPack() && arrival.relayTls().equals(tls.identity())) {
      return encryptAtRelay();
    }
    encryptHere(tls);
    return true;
  }

  private boolean encryptAtRelay() {
    var key = new byte[TlsOffer.KEY_BYTES];
    server.rng().secretBytes(key);
    var offer = new TlsOffer(key);
    offer.write(outbound.sink());
    outbound.flush();
    byte[] packet = frames.nextStartup();
    if (packet == null) {
      return false;
    }
    relayed = offer.encryptionOf(packet);
    if (relayed == null) {
      throw unencryptedData();
    }
    return true;
  }

  private void encryptHere(ServerTls tls) {
    // On the event loop nothing is received between the look and the change.
    Future<Boolean> begun =
        channel
            .eventLoop()
            .submit(
                () -> {
                  if (!inbound.isEmpty()) {
                    return false;
                  }
                  channel.pipeline().addFirst(tls.handler(channel.alloc()));
                  var _ = channel.writeAndFlush(channel.alloc().buffer(1).writeByte('S'));
                  return true;
                });
    if (!begun.awaitUninterruptibly().getNow()) {
      throw unencryptedData();
    }
  }

  private boolean encryptsHere() {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  private static OrreryException unencryptedData() {
    return OrreryException.of(
            SqlState.PROTOCOL_VIOLATION, "received unencrypted data after SSL request")
        .withDetail(
            "This could be either a client-software bug or evidence of an attempted"
                + " man-in-the-middle attack.");
  }

  /** The client has set a reported parameter, of which one says how it writes. */
  void parameterStatus(String name, String value) {
    if (name.equals("client_encoding")) {
      ClientEncoding encoding = ClientEncoding.of(value);
      text = encoding == null ? null : new ClientText(encoding);
      encoder.encodeAs(text);
    }
    SessionNotes told = notes;
    if (told == null || told.report(name, value)) {
      encoder.parameterStatus(name, value);
    }
  }

  /** The client's encoding; null for UTF-8. */
  @Nullable ClientText text() {
    return text;
  }

  /** How the connection is encrypted; null when it is not. */
  @Nullable Encryption encryption() {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      return relayed;
    }
    SSLSession negotiated = tls.engine().getSession();
    return new Encryption(negotiated.getProtocol(), negotiated.getCipherSuite());
  }

  private void closeChannel() {
    var _ = channel.close();
  }

  private void shutdownOutput() {
    if (channel instanceof DuplexChannel duplex) {
      var _ = duplex.shutdownOutput();
    }
  }

  /** Lets the backend's session be cancelled. */
  void attach(BackendSession opened) {
    session = opened;
    if (isLost || inbound.termination() != null) {
      opened.abandon();
    }
  }

  /** The next message, or null when the client has gone. A broken stream ends the session. */
  FrameReader.@Nullable Frame nextFrame(int bytesMax) {
    try {
      return packing == null ? frames.next(bytesMax) : packing.next(frames, bytesMax);
    } catch (OrreryException broken) {
      inbound.terminate(broken);
      throw broken;
    }
  }

  FrameReader frames() {
    return frames;
  }

  BackendEncoder encoder() {
    return encoder;
  }

  InboundBytes inbound() {
    return inbound;
  }

  OutboundBytes outbound() {
    return outbound;
  }

  /** The client's address; null on a Unix-domain socket. */
  @Nullable InetSocketAddress peer() {
    return arrival.peer();
  }

  /** At which address the client has reached the server; null on a Unix-domain socket. */
  @Nullable InetSocketAddress own() {
    return arrival.own();
  }

  /** Whether the client has come by a Unix-domain socket. */
  boolean isLocal() {
    return arrival.peer() == null;
  }

  /** The client's address for the log. */
  String client() {
    InetSocketAddress peer = peer();
    return peer != null ? peer.getAddress().getHostAddress() + ":" + peer.getPort() : "[local]";
  }

  /** Asks the client's node to pack the data of the COPY that begins; null when it is not asked. */
  @Nullable PackingOffer offerPacking(Supplier<byte @Nullable []> recipes) {
    byte[] recipe = canPack() ? recipes.get() : null;
    if (recipe == null) {
      return null;
    }
    var offer = new PackingOffer(frames.messageCount(), packingKey(), recipe);
    encoder.packingOffer(offer);
    return offer;
  }

  /** Null when the client's node cannot pack. */
  @Nullable ValuesPacking valuesPacking() {
    if (!canPack()) {
      return null;
    }
    if (packing == null) {
      packing = new RelayedPacking(packingKey(), encoder);
    }
    return packing;
  }

  /** The client's node reads only UTF-8, and no connection whose TLS ends here. */
  private boolean canPack() {
    return arrival.canPack() && !encryptsHere() && text == null;
  }

  private byte[] packingKey() {
    var key = new byte[PackingOffer.KEY_BYTES];
    server.rng().secretBytes(key);
    return key;
  }

  /** Where the client is. */
  Origin origin() {
    return arrival.origin();
  }
}
