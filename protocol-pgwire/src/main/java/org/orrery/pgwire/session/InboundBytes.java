package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.pgwire.codec.ByteSource;

/**
 * Received bytes on their way from the event loop to the session's thread. When more than the limit
 * waits, the socket is no longer read until half of it is consumed, so that a fast writer fills its
 * own socket and not our heap. What is held is at most the limit plus one read. While the socket is
 * not read, nobody notices that the client leaves: a session whose queue is full finds out when it
 * reads on or writes.
 *
 * <p>A session that is {@link #readAlone allowed to} reads its socket by itself while it waits for
 * input. The event loop reads for sessions that have been busy for some time, so that it notices
 * when their clients leave.
 */
final class InboundBytes implements ByteSource {

  private final Channel channel;
  private final ByteGauge gauge;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile boolean isAtSocket;

  @GuardedBy("lock")
  private final Deque<ByteBuf> chunks = new ArrayDeque<>();

  /** Counted by capacity: a client that sends single bytes holds whole buffers. */
  @GuardedBy("lock")
  private long heldBytes;

  @GuardedBy("lock")
  private int limitBytes;

  @GuardedBy("lock")
  private boolean isPaused;

  @GuardedBy("lock")
  private boolean isEnded;

  @GuardedBy("lock")
  private boolean isDiscarding;

  @GuardedBy("lock")
  private boolean isWoken;

  /** Set under the lock. */
  private volatile @Nullable OrreryException termination;

  /** The socket of a session that reads by itself; null for others. */
  private volatile @Nullable OwnSocket own;

  /** Whether the event loop reads; always for sessions without a socket of their own. */
  @GuardedBy("lock")
  private boolean isLoopReading = true;

  /** Whether the session's thread is at work and not waiting for its socket. */
  @GuardedBy("lock")
  private boolean isBusy = true;

  /** Whether the session was busy when {@link #watch} looked, and has been since. */
  @GuardedBy("lock")
  private boolean wasBusy;

  InboundBytes(Channel channel, ByteGauge gauge, int limitBytes) {
    this.channel = channel;
    this.gauge = gauge;
    this.limitBytes = limitBytes;
  }

  /** Takes over a received buffer. Event loop. */
  void offer(ByteBuf chunk) {
    lock.lock();
    try {
      if (isDiscarding || isEnded || !chunk.isReadable()) {
        chunk.release();
        return;
      }
      chunks.add(chunk);
      hold(chunk.capacity());
      if (heldBytes > limitBytes && !isPaused) {
        isPaused = true;
        channel.config().setAutoRead(false);
      }
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Whether nothing waits to be read. Any thread. */
  boolean isEmpty() {
    lock.lock();
    try {
      return chunks.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** Whether bytes were received that the session has not read. The session's thread. */
  boolean hasBytes() {
    OwnSocket socket = own;
    return (socket != null && socket.hasBytes()) || !isEmpty();
  }

  /** No more bytes will come. Any thread. */
  void end() {
    lock.lock();
    try {
      isEnded = true;
      signal();
    } finally {
      lock.unlock();
    }
  }

  /** Makes the session's next read fail with {@code reason}. The first reason stays. Any thread. */
  void terminate(OrreryException reason) {
    lock.lock();
    try {
      if (termination == null) {
        termination = reason;
      }
      signal();
    } finally {
      lock.unlock();
    }
  }

  /** Makes {@link #awaitInput} return, now or the next time. Any thread. */
  void wake() {
    lock.lock();
    try {
      isWoken = true;
      signal();
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void signal() {
    changed.signal();
    OwnSocket socket = own;
    if (socket != null) {
      socket.wake();
    }
  }

  /** Lets the session read its socket by itself from now on. The session's thread. */
  void readAlone(OwnSocket socket) {
    own = socket;
  }

  /** Has the event loop read for a session that has been busy since the last call. Event loop. */
  void watch() {
    lock.lock();
    try {
      if (own == null || isLoopReading || isDiscarding) {
        return;
      }
      if (isBusy && wasBusy) {
        isLoopReading = true;
        letLoopRead();
      }
      wasBusy = isBusy;
    } finally {
      lock.unlock();
    }
  }

  /** Stops the event loop from reading, for the session's thread to read. */
  private void takeOver() {
    lock.lock();
    try {
      isBusy = false;
      if (!isLoopReading) {
        return;
      }
    } finally {
      lock.unlock();
    }
    // What the loop has read is in the queue when this has run there.
    var _ = channel.eventLoop().submit(this::stopLoop).awaitUninterruptibly();
  }

  private void stopLoop() {
    lock.lock();
    try {
      if (!isDiscarding) {
        isLoopReading = false;
        isPaused = false;
        channel.config().setAutoRead(false);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits on the socket for bytes, until it has some or there is something else to look at.
   *
   * @param isWakeable whether {@link #wake} ends it
   */
  private void receive(OwnSocket socket, boolean isWakeable) {
    while (true) {
      lock.lock();
      try {
        isBusy = !mustWait() || isLoopReading || (isWakeable && isWoken);
        wasBusy = false;
        if (isBusy) {
          return;
        }
      } finally {
        lock.unlock();
      }
      // Only between requests: in the middle of a COPY others need the processor.
      int count = isWakeable ? socket.poll() : 0;
      if (count == 0) {
        count = awaitBytes(socket);
      }
      if (count < 0) {
        end();
      } else if (count > 0) {
        lock.lock();
        try {
          isBusy = true;
        } finally {
          lock.unlock();
        }
        return;
      }
    }
  }

  /** Sleeps until the socket has bytes or the session is woken; gives what it receives then. */
  private int awaitBytes(OwnSocket socket) {
    isAtSocket = true;
    try {
      socket.await();
    } catch (IOException | ClosedSelectorException e) {
      return -1;
    } finally {
      isAtSocket = false;
    }
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted(new InterruptedException());
    }
    return socket.receive();
  }

  /** Whether the session sleeps until more bytes come. Any thread. */
  boolean isAwaited() {
    lock.lock();
    try {
      return isAtSocket || lock.hasWaiters(changed);
    } finally {
      lock.unlock();
    }
  }

  /** Waits until a read would not wait (true) or a thread calls {@link #wake} (false). */
  boolean awaitInput() {
    OwnSocket socket = own;
    if (socket != null && !socket.hasBytes()) {
      takeOver();
      receive(socket, true);
    }
    lock.lock();
    try {
      while (mustWait() && !isWoken && (socket == null || !socket.hasBytes())) {
        changed.await();
      }
      boolean isReady = !isWoken;
      isWoken = false;
      return isReady;
    } catch (InterruptedException e) {
      throw interrupted(e);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private boolean mustWait() {
    return chunks.isEmpty() && !isEnded && termination == null;
  }

  private static OrreryException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return ClientConnection.shutdownReason().causedBy(e);
  }

  /** Why the session has to end, or null. Any thread. */
  @Nullable OrreryException termination() {
    return termination;
  }

  /** Changes how much may wait. */
  void limit(int bytes) {
    lock.lock();
    try {
      limitBytes = bytes;
      resumeIfRoom();
    } finally {
      lock.unlock();
    }
  }

  /** Takes out what waits. Event loop, once it reads no more; the session's thread waits for it. */
  byte[] giveBack() {
    var bytes = new ByteArrayOutputStream();
    OwnSocket socket = own;
    if (socket != null) {
      bytes.writeBytes(socket.takeAll());
    }
    lock.lock();
    try {

      for (ByteBuf chunk = chunks.poll(); chunk != null; chunk = chunks.poll()) {
        bytes.writeBytes(ByteBufUtil.getBytes(chunk));
        chunk.release();
      }
      hold(-heldBytes);
      return bytes.toByteArray();
    } finally {
      lock.unlock();
    }
  }

  /** Drops what waits and whatever comes, so that the peer can read our last words. Any thread. */
  void discard() {
    lock.lock();
    try {
      isDiscarding = true;
      chunks.forEach(ByteBuf::release);
      chunks.clear();
      hold(-heldBytes);
      resumeIfRoom();
      if (!isLoopReading) {
        isLoopReading = true;
        letLoopRead();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws OrreryException the reason given to {@link #terminate}
   */
  @Override
  public int read(byte[] target, int offset, int length) {
    OwnSocket socket = own;
    if (socket != null) {
      if (!socket.hasBytes()) {
        receive(socket, false);
      }
      if (socket.hasBytes() && termination == null) {
        return socket.take(target, offset, length);
      }
    }
    lock.lock();
    try {
      while (mustWait()) {
        changed.await();
      }
      if (termination != null) {
        throw termination;
      }
      ByteBuf chunk = chunks.peek();
      if (chunk == null) {
        return -1;
      }
      int count = Math.min(length, chunk.readableBytes());
      chunk.readBytes(target, offset, count);
      if (!chunk.isReadable()) {
        chunks.remove();
        hold(-chunk.capacity());
        chunk.release();
        resumeIfRoom();
      }
      return count;
    } catch (InterruptedException e) {
      throw interrupted(e);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void hold(long bytes) {
    heldBytes += bytes;
    gauge.add(bytes);
  }

  @GuardedBy("lock")
  private void resumeIfRoom() {
    if (isPaused && heldBytes <= limitBytes / 2) {
      isPaused = false;
      letLoopRead();
    }
  }

  /** A session may outlast its server, whose event loops have ended after closing all channels. */
  private void letLoopRead() {
    if (channel.isOpen()) {
      channel.config().setAutoRead(true);
    }
  }
}
