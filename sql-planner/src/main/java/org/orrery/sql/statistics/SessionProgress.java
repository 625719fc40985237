package org.orrery.sql.statistics;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.sql.statistics.CommandProgress.Step;

/** The long command that a session runs. Thread: the session's, except where noted. */
public final class SessionProgress {

  /** A command is shown until this is closed. */
  public interface Shown extends AutoCloseable {
    @Override
    void close();
  }

  private volatile @Nullable CommandProgress running;

  /** Shows a command on a relation, which names no index. */
  public Shown begin(Command command, int relationOid) {
    return begin(command, relationOid, 0);
  }

  /**
   * Shows a command. As a part of another one in the same view, it has that one's name: REINDEX
   * stays REINDEX while it creates an index.
   */
  public Shown begin(Command command, int relationOid, int indexOid) {
    CommandProgress around = running;
    Command name =
        around != null && around.command().view() == command.view() ? around.command() : command;
    return show(new CommandProgress(name, relationOid, indexOid, null));
  }

  /** Shows a COPY. */
  public Shown begin(Command command, int relationOid, CopyCounts counts) {
    return show(new CommandProgress(command, relationOid, 0, counts));
  }

  private Shown show(CommandProgress command) {
    CommandProgress around = running;
    running = command;
    return () -> running = around;
  }

  /** The running command, if there is one, enters a phase whose work is not counted. */
  public void enter(Phase phase) {
    enter(phase, () -> 0);
  }

  /** It enters a phase; the total is asked for on any thread. */
  public void enter(Phase phase, LongSupplier rowsTotal) {
    CommandProgress command = running;
    if (command != null) {
      command.enter(new Step(phase, rowsTotal, new AtomicLong()));
    }
  }

  /** It has done further rows of its phase. Any thread. */
  public void advance(long rows) {
    CommandProgress command = running;
    if (command != null) {
      command.step().rowsDone().addAndGet(rows);
    }
  }

  /** Null when no such command runs. Any thread. */
  public @Nullable CommandProgress running() {
    return running;
  }
}
