package org.orrery.base.seam;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;

/**
 * Lets a statement's cancel end a wait for another node's bytes. Open files are shared by all
 * statements, so the wait learns from its thread whose it is. To the code in between, such a read
 * fails as any whose file is {@linkplain DiskErrors#unreachable unreachable}.
 */
public final class ReadWaits {

  private static final long LOOK_MILLIS = 20;

  private static final ScopedValue<Runnable> CHECK_CANCEL = ScopedValue.newInstance();

  private ReadWaits() {}

  /**
   * Does work whose reads may be given up.
   *
   * @param checkCancel throws from the time on at which the work is not wanted any more
   */
  public static <T extends @Nullable Object> T cancellable(Runnable checkCancel, Supplier<T> work) {
    try {
      return ScopedValue.where(CHECK_CANCEL, checkCancel).call(work::get);
    } catch (OrreryException e) {
      if (DiskErrors.isUnreachable(e)) {
        checkCancel.run();
      }
      throw e;
    }
  }

  /** Does work for other sessions too, which the cancel of this thread's statement must not end. */
  public static void forAll(Runnable work) {
    if (CHECK_CANCEL.isBound()) {
      ScopedValue.where(CHECK_CANCEL, () -> {}).run(work);
    } else {
      work.run();
    }
  }

  /**
   * Waits for an answer while the thread's work can be cancelled, and else not at all.
   *
   * @return whether it was cancelled before the answer came
   */
  public static boolean isCancelledBefore(Future<?> answer) {
    while (CHECK_CANCEL.isBound() && !answer.isDone()) {
      try {
        var _ = answer.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (ExecutionException _) {
        return false;
      } catch (TimeoutException _) {
        if (isCancelled()) {
          return true;
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return false;
  }

  /** Throws if the thread's work was cancelled; for work that goes on after a read has failed. */
  public static void checkCancelled() {
    if (CHECK_CANCEL.isBound()) {
      CHECK_CANCEL.get().run();
    }
  }

  private static boolean isCancelled() {
    try {
      checkCancelled();
      return false;
    } catch (OrreryException _) {
      // Thrown again where the work ends, so that nothing in between takes it for its own.
      return true;
    }
  }
}
