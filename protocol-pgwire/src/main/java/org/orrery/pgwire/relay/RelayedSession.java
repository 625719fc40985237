package org.orrery.pgwire.relay;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.codec.PackingOffer;
import org.orrery.pgwire.codec.TlsOffer;
import org.orrery.pgwire.port.Refusal;
import org.orrery.pgwire.spi.CopyPacker;

/**
 * Stands between one client and its session on the leader, and outlasts that leader.
 *
 * <pre>
 *   client              this node                          leader
 *     Query  ------------------------------------------------&gt;
 *            &lt;--- rows, ReadyForQuery    &lt;--- rows, note, ReadyForQuery
 *     Query  ------------------------------------------------&gt;  lost
 *                                                          next leader
 *                       Resumption, the Query again ---------&gt;
 *                                        &lt;--- note, ReadyForQuery
 *            &lt;--- rows, ReadyForQuery    &lt;--- rows, note, ReadyForQuery
 * </pre>
 *
 * <p>Threads: {@link #toClient} runs beside {@link #toSession}. The other methods are called while
 * neither runs.
 */
public final class RelayedSession {

  /** How often a request is sent again that a leader may have begun. It may be what kills them. */
  private static final int REPETITIONS_MAX = 1;

  /** A busy leader may hang up on a resumption, and one of an older version always does. */
  private static final int HANG_UPS_MAX = 20;

  private final CopyPacker packer;
  private final Consumer<TlsOffer> encrypter;
  private final KeptRequests requests = new KeptRequests();
  private final Map<String, byte[]> state = new LinkedHashMap<>();
  private long stateBytes;

  /** The note of the last ReadyForQuery; null before the log-in, and from leaders without notes. */
  private @Nullable SessionNote ready;

  /** A leader may have served the client's bytes up to here. */
  private long doubtfulBytes;

  private int repetitions;
  private int hangUps;

  /** Whether the client has got a message since the last ReadyForQuery. */
  private boolean isAnswerBegun;

  /** Why the session was not resumed. */
  private String obstacle = "The cluster has no leader.";

  private Leg leg;

  /** A session whose {@link #toClient} gives a {@link TlsOffer} to {@code encrypter}. */
  public RelayedSession(CopyPacker packer, Consumer<TlsOffer> encrypter) {
    this.packer = packer;
    this.encrypter = encrypter;
    this.leg = new Leg(new byte[0]);
  }

  /** A session that this node's own engine has let go. {@link #resume} comes next. */
  public static RelayedSession of(Handover client, CopyPacker packer) {
    var session =
        new RelayedSession(
            packer,
            _ -> {
              throw Invariant.broken("a resumed session gets no offer of TLS");
            });
    session.requests.add(ByteBuffer.wrap(client.unread()));
    session.becomeReady(client.note());
    session.leg.end = new SessionNote(SessionNote.Kind.LEFT, 0, "", Map.of());
    return session;
  }

  /** What the client gets of the leader's next bytes, which may be changed in place. */
  public ByteBuffer toClient(ByteBuffer bytes) {
    return leg.answers.filter(bytes);
  }

  /**
   * Moves the client's bytes to the leader until they end.
   *
   * @param source waits for the client's next bytes; null at their end, or at the leader's
   */
  public void toSession(Supplier<@Nullable ByteBuffer> source, Consumer<ByteBuffer> target) {
    leg.copies.run(
        ByteBuffer.wrap(leg.opening),
        target,
        source,
        bytes -> {
          requests.add(bytes);
          target.accept(bytes);
        });
  }

  /** Whether the present leader has yet to take the session on. */
  public boolean isResuming() {
    return leg.isResuming;
  }

  /** Whether the leader has said that it stops. */
  public boolean hasLeaderLeft() {
    return leg.end != null && leg.end.kind() == SessionNote.Kind.LEFT;
  }

  /**
   * The connection to the leader has ended. Prepares the next one, if the session can go on.
   *
   * @return false when only {@link #lastWords} remain
   */
  public boolean resume() {
    SessionNote end = leg.end;
    doubtfulBytes = Math.max(doubtfulBytes, end == null ? requests.sent() : end.requestBytes());
    if (ready == null || leg.isOver()) {
      return false;
    }

    byte[] again = requests.unanswered();
    if (end != null && end.kind() == SessionNote.Kind.ENDED) {
      obstacle = "The next leader refused the session: " + end.reason() + ".";
    } else if (leg.isResuming && ++hangUps > HANG_UPS_MAX) {
      obstacle = "The next leader did not take the session.";
    } else if (!ready.reason().isEmpty()) {
      obstacle = ready.reason();
    } else if (again == null || stateBytes > Resumption.STATE_BYTES_MAX) {
      obstacle = "The session's state or its request was too large to move.";
    } else if (!isInDoubt() || (!isAnswerBegun && repetitions++ < REPETITIONS_MAX)) {
      byte[] doubtful =
          Arrays.copyOf(again, (int) Math.max(0, doubtfulBytes - requests.answered()));
      var opening = new ByteSink(again.length);
      byte[] packet = new Resumption(requests.answered(), doubtful, state).encode();
      opening.writeBytes(packet, 0, packet.length);
      opening.writeBytes(again, 0, again.length);
      leg = new Leg(opening.toByteArray());
      return true;
    }
    return false;
  }

  private boolean isInDoubt() {
    return doubtfulBytes > requests.answered();
  }

  /**
   * What tells the client that its session is lost. Nothing when the leader has ended the session,
   * and when no message can follow the bytes that the client has.
   *
   * @param isStopping whether this node stops
   */
  public byte[] lastWords(boolean isStopping) {
    if (ready == null || leg.isOver() || leg.answers.isInMessage()) {
      return new byte[0];
    }
    OrreryException error =
        isInDoubt()
            ? Resumption.outcomeUnknown()
            : OrreryException.of(
                    SqlState.ADMIN_SHUTDOWN,
                    "terminating connection because %s",
                    isStopping ? "its node is shutting down" : "its server was lost")
                // All encodings of clients agree on ASCII.
                .withDetail(isStopping ? null : obstacle.replaceAll("\\P{ASCII}", "?"))
                .withHint(
                    "Nothing unanswered took effect. Connect again, and repeat the transaction.");
    return Refusal.message(error);
  }

  private void becomeReady(SessionNote note) {
    ready = note;
    isAnswerBegun = false;
    hangUps = 0;
    requests.answer(note.requestBytes());
    if (!isInDoubt()) {
      repetitions = 0;
    }
    note.changes().forEach(this::change);
  }

  /** A state that was too large once is gone for good, since notes bring only changes. */
  private void change(String name, byte[] value) {
    if (stateBytes <= Resumption.STATE_BYTES_MAX) {
      byte[] before = value.length == 0 ? state.remove(name) : state.put(name, value);
      stateBytes += bytes(name, value) - bytes(name, before);
    }
    if (stateBytes > Resumption.STATE_BYTES_MAX) {
      state.clear();
    }
  }

  /** No less than a part takes in a {@link Resumption}. */
  private static long bytes(String name, byte @Nullable [] value) {
    return value == null || value.length == 0
        ? 0
        : 2L * Integer.BYTES + 3L * name.length() + value.length;
  }

  /** The session's time with one leader. */
  private final class Leg implements AnswerFilter.Reader {

    /** What the leader gets before the client's next bytes. */
    private final byte[] opening;

    private final AnswerFilter answers;
    private final CopyInterceptor copies = new CopyInterceptor(packer);
    private boolean isResuming;

    /** A note counts once the client has its ReadyForQuery. */
    private @Nullable SessionNote announced;

    private @Nullable SessionNote end;

    Leg(byte[] opening) {
      this.opening = opening;
      this.isResuming = opening.length > 0;
      this.answers = new AnswerFilter(this, encrypter, isResuming);
    }

    /** Whether the leader has ended the session, and has told the client all there is to tell. */
    boolean isOver() {
      return end != null && end.kind() == SessionNote.Kind.ENDED && !isResuming;
    }

    @Override
    public void take(int tag, ByteBuffer body) {
      if (tag == PackingOffer.TAG) {
        copies.offer(PackingOffer.decode(body));
        return;
      }
      SessionNote note = SessionNote.decode(body);
      switch (note.kind()) {
        case READY -> announced = note;
        case LEFT, ENDED -> end = note;
      }
    }

    @Override
    public boolean passes(int tag) {
      // Of a second log-in the client gets only the settings that have changed.
      boolean passes = !isResuming || tag == 'S';
      isAnswerBegun |= !isResuming;
      if (tag == 'Z' && announced != null) {
        becomeReady(announced);
        announced = null;
        isResuming = false;
      }
      return passes;
    }
  }
}
