package org.orrery.sql.statistics;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How far one long command has come. The session's thread reports, any thread reads. Totals are
 * estimated only when somebody looks.
 */
public final class CommandProgress {

  /** The view that shows a command: {@code pg_stat_progress_} and this name. */
  public enum View {
    COPY,
    CREATE_INDEX,
    CLUSTER,
    VACUUM,
    ANALYZE
  }

  /** What is reported of, in the words of PostgreSQL's views. */
  public enum Command {
    COPY_FROM(View.COPY),
    COPY_TO(View.COPY),
    CREATE_INDEX(View.CREATE_INDEX),
    CREATE_INDEX_CONCURRENTLY(View.CREATE_INDEX),
    REINDEX(View.CREATE_INDEX),
    REINDEX_CONCURRENTLY(View.CREATE_INDEX),
    CLUSTER(View.CLUSTER),
    VACUUM_FULL(View.CLUSTER),
    VACUUM(View.VACUUM),
    ANALYZE(View.ANALYZE);

    private final View view;

    Command(View view) {
      this.view = view;
    }

    public View view() {
      return view;
    }

    /** Its text in the column {@code command}. */
    public String shown() {
      return name().replace('_', ' ');
    }
  }

  /** What a command does. Each view has its own words for these. */
  public enum Phase {
    BEGINNING,
    /** The main pass over the rows. */
    WORKING,
    /** Keys are compared, or figures of several columns are computed. */
    CHECKING
  }

  /** A phase with the rows that it has to go through, roughly, and those that it has done. */
  public record Step(Phase phase, LongSupplier rowsTotal, AtomicLong rowsDone) {}

  private final Command command;
  private final int relationOid;
  private final int indexOid;
  private final @Nullable CopyCounts copied;
  private volatile Step step = new Step(Phase.BEGINNING, () -> 0, new AtomicLong());

  CommandProgress(Command command, int relationOid, int indexOid, @Nullable CopyCounts copied) {
    this.copied = copied;
    this.command = command;
    this.relationOid = relationOid;
    this.indexOid = indexOid;
  }

  public Command command() {
    return command;
  }

  /** 0 for the COPY of a query. */
  public int relationOid() {
    return relationOid;
  }

  /** 0 unless the command names an index that exists. */
  public int indexOid() {
    return indexOid;
  }

  /** Null unless the command is a COPY. */
  public @Nullable CopyCounts copied() {
    return copied;
  }

  public Step step() {
    return step;
  }

  void enter(Step next) {
    step = next;
  }
}
