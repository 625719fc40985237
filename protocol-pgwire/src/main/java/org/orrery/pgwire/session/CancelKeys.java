package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;

/**
 * Process ids and secret keys by which other connections may cancel a session's request. Nobody is
 * told whether a key was right. Thread-safe.
 *
 * <p>A key has 32 bits, all that protocol 3.0 holds. Each session takes {@link #WRONG_GUESSES_MAX}
 * wrong keys a second and then ignores cancels until the second is over, so that guessing takes
 * years.
 */
public final class CancelKeys {

  /** Wrong keys for one session and second. */
  static final int WRONG_GUESSES_MAX = 10;

  private static final int SECRET_BYTES = 4;
  private static final long SECOND_NANOS = 1_000_000_000L;

  /** As in Linux. */
  private static final int LOCAL_ID_BITS = 22;

  /** Higher ids belong to sessions without a client: background jobs. */
  private static final int CLIENT_ID_MAX = (1 << LOCAL_ID_BITS) - 1_025;

  /** The former leader's sessions arrive within this time after a leader has begun to serve. */
  private static final long ARRIVALS_NANOS = 2 * SECOND_NANOS;

  private static final long RETRY_NANOS = SECOND_NANOS / 100;

  /** A session's key. */
  record Key(int processId, byte[] secret) {}

  private static final class Entry {
    final byte[] secret;
    final Runnable cancel;
    final BooleanSupplier isArriving;
    long windowStartNanos;
    int wrongGuesses;

    Entry(byte[] secret, Runnable cancel, BooleanSupplier isArriving, long nowNanos) {
      this.secret = secret;
      this.cancel = cancel;
      this.isArriving = isArriving;
      this.windowStartNanos = nowNanos;
    }
  }

  private final Clock clock;
  private final Rng rng;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Map<Integer, Entry> entries = new HashMap<>();

  @GuardedBy("lock")
  private int lastId;

  private volatile long arrivalsEndNanos;

  public CancelKeys(Clock clock, Rng rng) {
    this.clock = clock;
    this.rng = rng;
    this.arrivalsEndNanos = clock.nanos();
    // Sessions bring their ids from the last leader, which counted somewhere else.
    this.lastId = rng.nextInt(CLIENT_ID_MAX);
  }

  /** Gives a session its process id and secret; {@code cancel} may be called on any thread. */
  Key register(Runnable cancel) {
    byte[] secret = new byte[SECRET_BYTES];
    lock.lock();
    try {
      rng.secretBytes(secret);
      do {
        lastId = lastId % CLIENT_ID_MAX + 1;
      } while (entries.containsKey(lastId));
      entries.put(lastId, new Entry(secret, cancel, () -> false, clock.nanos()));
      return new Key(lastId, secret);
    } finally {
      lock.unlock();
    }
  }

  /** A former leader's sessions are about to arrive, and their cancel requests may come first. */
  public void expectArrivals() {
    arrivalsEndNanos = clock.nanos() + ARRIVALS_NANOS;
  }

  /**
   * Gives a resumed session the key that its client has; false when the id is taken.
   *
   * @param isArriving true until the session has answered a request here
   */
  boolean register(Key key, Runnable cancel, BooleanSupplier isArriving) {
    lock.lock();
    try {
      var entry = new Entry(key.secret(), cancel, isArriving, clock.nanos());
      return entries.putIfAbsent(key.processId(), entry) == null;
    } finally {
      lock.unlock();
    }
  }

  /** Forgets a session. */
  void remove(int processId) {
    lock.lock();
    try {
      entries.remove(processId);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Cancels what the session with this id runs, if the secret is its own. Waits for a session that
   * may be on its way from a former leader, since its request has yet to begin here. The client
   * waits too, so no later request is hit.
   *
   * @return false for a session's wrong secret
   */
  boolean cancel(int processId, byte[] secret) {
    Entry entry = find(processId);
    while (entry == null && pause()) {
      entry = find(processId);
    }
    if (entry == null) {
      return true;
    }
    if (!isRight(entry, secret)) {
      return false;
    }
    do {
      entry.cancel.run();
    } while (entry.isArriving.getAsBoolean() && pause() && entry.isArriving.getAsBoolean());
    return true;
  }

  private @Nullable Entry find(int processId) {
    lock.lock();
    try {
      return entries.get(processId);
    } finally {
      lock.unlock();
    }
  }

  /** Waits a moment; false when no more sessions are expected. */
  private boolean pause() {
    if (clock.nanos() - arrivalsEndNanos >= 0) {
      return false;
    }
    try {
      clock.sleepUntil(clock.nanos() + RETRY_NANOS);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean isRight(Entry entry, byte[] secret) {
    lock.lock();
    try {
      long now = clock.nanos();
      if (now - entry.windowStartNanos >= SECOND_NANOS) {
        entry.windowStartNanos = now;
        entry.wrongGuesses = 0;
      }
      if (entry.wrongGuesses >= WRONG_GUESSES_MAX) {
        return false;
      }
      if (MessageDigest.isEqual(entry.secret, secret)) {
        return true;
      }
      entry.wrongGuesses++;
      return false;
    } finally {
      lock.unlock();
    }
  }
}
