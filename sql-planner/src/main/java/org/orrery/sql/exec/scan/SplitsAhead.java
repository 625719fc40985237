package org.orrery.sql.exec.scan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;

/**
 * Has a scan's next splits prepared, for as long as reads wait for other nodes or for the disk.
 * Else it would wait a few times in each chunk, one after the other. Safe for all threads.
 */
public final class SplitsAhead {
  /** So many splits are prepared at first: a LIMIT may soon end the scan. */
  private static final int REACH_MIN = 16;

  private static final int REACH_MAX = 128;

  private final TableAccess access;
  private final ScanRequest request;
  private final List<Split> ordered;
  private final Predicate<Split> isWanted;

  @GuardedBy("this")
  private long readsBefore;

  @GuardedBy("this")
  private int reach = REACH_MIN;

  /** The splits before this one are prepared. */
  @GuardedBy("this")
  private int end;

  private final AtomicInteger taken = new AtomicInteger();
  private volatile boolean readsBlocks;

  /** Whether the scan or its scouts have, since splits were last prepared. */
  private volatile boolean hasWaitedForDisk;

  /**
   * For a scan that has read nothing yet, and takes its splits in about this order.
   *
   * @param isWanted false for a split that the scan will leave out
   */
  public SplitsAhead(
      TableAccess access, ScanRequest request, List<Split> ordered, Predicate<Split> isWanted) {
    this.access = access;
    this.request = request;
    this.ordered = ordered;
    this.isWanted = isWanted;
    this.readsBefore = access.awayReads();
    // An earlier statement may have waited.
    boolean _ = access.takeDiskWait();
  }

  /** Statistics are not enough for the scan. */
  public void readsBlocks() {
    if (!readsBlocks) {
      readsBlocks = true;
    }
  }

  /** The scan is about to open a split. */
  public synchronized void tookOne() {
    int count = taken.incrementAndGet();
    long reads = access.awayReads();
    if (access.takeDiskWait()) {
      hasWaitedForDisk = true;
    }
    if ((reads == readsBefore && !hasWaitedForDisk) || end - count > reach / 4) {
      return;
    }
    var outlook =
        new TableAccess.Outlook(readsBlocks, hasWaitedForDisk, () -> hasWaitedForDisk = true);
    readsBefore = reads;
    hasWaitedForDisk = false;
    int from = Math.max(end, count);
    end = Math.min(ordered.size(), count + reach);
    reach = Math.min(2 * reach, REACH_MAX);
    for (int i = from; i < end; i++) {
      int index = i;
      if (isWanted.test(ordered.get(index))) {
        access.prepare(request, ordered.get(index), outlook, () -> index >= taken.get());
      }
    }
  }
}
