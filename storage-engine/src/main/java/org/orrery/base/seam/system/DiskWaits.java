package org.orrery.base.seam.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes which threads have waited long for a disk to read. A read is also slow when its thread
 * loses the processor, so Linux must confirm that a disk was read. Elsewhere nothing is noted.
 */
final class DiskWaits {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWaits.class);

  /** A local flash disk is quicker, and a volume on a network slower. */
  private static final long SLOW_NANOS = 250_000;

  private static final Pattern READ_BYTES = Pattern.compile("read_bytes: (\\d+)");
  private static final ThreadLocal<Boolean> HAS_WAITED = ThreadLocal.withInitial(() -> false);
  private static final AtomicLong LAST_BYTES = new AtomicLong();
  private static volatile boolean isUnknown;

  private DiskWaits() {}

  /** Whether this thread has waited since it last asked. */
  static boolean take() {
    boolean hasWaited = HAS_WAITED.get();
    if (hasWaited) {
      HAS_WAITED.set(false);
    }
    return hasWaited;
  }

  /** A read has taken some time. */
  static void note(long nanos) {
    if (nanos >= SLOW_NANOS && !isUnknown) {
      long bytes = bytesFromDisks();
      if (LAST_BYTES.getAndSet(bytes) < bytes) {
        HAS_WAITED.set(true);
      }
    }
  }

  /** A stream, because an interrupt would end the read of a channel. */
  private static long bytesFromDisks() {
    try (InputStream figures = new FileInputStream("/proc/self/io")) {
      Matcher found = READ_BYTES.matcher(new String(figures.readAllBytes(), ISO_8859_1));
      return found.find() ? Long.parseLong(found.group(1)) : 0;
    } catch (IOException e) {
      LOG.debug("disk.reads_unknown", e);
      isUnknown = true;
      return 0;
    }
  }
}
