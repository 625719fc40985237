package org.orrery.sql.exec;

import java.util.function.Supplier;
import org.orrery.base.error.Invariant;

/**
 * Marks the threads that help a statement. A user's routine changes its session's role, settings
 * and snapshot while it runs, so a plan that lets such a thread reach one must fail.
 */
public final class HelpingThreads {

  private static final ScopedValue<Boolean> IS_HELPING = ScopedValue.newInstance();

  private HelpingThreads() {}

  /** Does work beside the session's own thread. */
  public static <T> T help(Supplier<T> work) {
    return ScopedValue.where(IS_HELPING, true).call(work::get);
  }

  /** Fails inside {@link #help}. */
  public static void refuse() {
    Invariant.check(!IS_HELPING.isBound(), "a routine was called outside its session's thread");
  }
}
