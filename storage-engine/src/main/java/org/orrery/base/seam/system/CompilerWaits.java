package org.orrery.base.seam.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether one of the JVM's compilers is behind for lack of processor time. Linux counts how
 * long each thread has run, and waited to run; elsewhere no compiler seems behind. Any thread.
 */
final class CompilerWaits {
  private static final Logger LOG = LoggerFactory.getLogger(CompilerWaits.class);

  static final long LOOK_NANOS = 50_000_000;

  private final File threads;
  private final String threadName;
  private final int waitFactor;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile long lookNanos;
  private volatile boolean isBehind;
  private volatile boolean isUnknown;

  // Under the lock.
  private @Nullable File figures;
  private long ranNanos;
  private long waitedNanos;

  /**
   * Watches a compiler's first thread, which lasts as long as the JVM.
   *
   * @param threads the folder that has one for each thread of the process
   * @param threadName how the thread's name begins
   * @param waitFactor the compiler is behind once it waits so many times as long as it runs
   */
  CompilerWaits(File threads, String threadName, int waitFactor, long nowNanos) {
    this.threads = threads;
    this.threadName = threadName;
    this.waitFactor = waitFactor;
    this.lookNanos = nowNanos;
  }

  /** True from when the compiler is kept waiting until it has caught up with its work. */
  boolean isBehind(long nowNanos) {
    if (nowNanos - lookNanos >= LOOK_NANOS && !isUnknown && lock.tryLock()) {
      try {
        look(nowNanos);
      } catch (IOException | NumberFormatException e) {
        LOG.debug("compiler.waits_unknown", e);
        isUnknown = true;
        isBehind = false;
      } finally {
        lock.unlock();
      }
    }
    return isBehind;
  }

  private void look(long nowNanos) throws IOException {
    long passed = nowNanos - lookNanos;
    if (passed < LOOK_NANOS) {
      return;
    }
    figures = figures == null ? new File(firstThread(), "schedstat") : figures;
    String[] fields = text(figures).split(" ", -1);
    if (fields.length < 2) {
      throw new IOException("no times in " + figures);
    }
    long ran = Long.parseLong(fields[0]) - ranNanos;
    long waited = Long.parseLong(fields[1]) - waitedNanos;
    boolean hadWork = ran + waited > passed / 2;
    isBehind = hadWork && (isBehind || waited > waitFactor * ran);
    ranNanos += ran;
    waitedNanos += waited;
    lookNanos = nowNanos;
  }

  /** Linux lists threads in the order of their starts. */
  private File firstThread() throws IOException {
    File[] all = threads.listFiles();
    for (File thread : all == null ? new File[0] : all) {
      try {
        if (text(new File(thread, "comm")).startsWith(threadName)) {
          return thread;
        }
      } catch (IOException e) {
        LOG.debug("compiler.other_thread_ended", e);
      }
    }
    throw new FileNotFoundException("no thread " + threadName + " in " + threads);
  }

  /** A stream, because an interrupt would end the read of a channel. */
  private static String text(File file) throws IOException {
    try (InputStream bytes = new FileInputStream(file)) {
      return new String(bytes.readAllBytes(), ISO_8859_1);
    }
  }
}
