package org.orrery.sql.exec.scan;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.rows.HelperMemory;

/**
 * The scans of partitions or of a UNION ALL, for threads that read them together. Each reader takes
 * the next scan; when none is left, it helps with those of the others.
 */
public final class SharedScans implements SharedWork {
  private final Supplier<List<Part>> prepare;
  private final Supplier<Operator> alone;
  private final AtomicInteger taken = new AtomicInteger();
  private List<Part> parts = List.of();
  private @Nullable Runnable help;
  private BooleanSupplier mayShare = () -> true;
  private boolean isPrepared;

  /** One input: what makes the operators of a reader, and the splits that these share. */
  public record Part(Supplier<Operator> start, ScanSplits splits) {}

  /**
   * The inputs of a union.
   *
   * @param prepare finds the inputs that are not left out; none if threads should not share them
   * @param alone starts the union for one reader
   */
  public SharedScans(Supplier<List<Part>> prepare, Supplier<Operator> alone) {
    this.prepare = prepare;
    this.alone = alone;
  }

  /** An operator for the rows that no other has taken. The session's thread makes the first. */
  public Operator reader() {
    boolean isHelper = isPrepared;
    if (!isPrepared && help != null) {
      isPrepared = true;
      parts = prepare.get();
    }
    return parts.isEmpty() ? alone.get() : new Reader(isHelper);
  }

  @Override
  public void onMuch(Runnable action) {
    help = action;
  }

  @Override
  public void shareOnce(BooleanSupplier condition) {
    BooleanSupplier earlier = mayShare;
    mayShare = () -> condition.getAsBoolean() && earlier.getAsBoolean();
  }

  @Override
  public void close() {
    taken.set(parts.size());
    parts.forEach(part -> part.splits.close());
  }

  private @Nullable Part take() {
    int index = taken.getAndIncrement();
    if (index >= parts.size()) {
      return null;
    }
    ScanSplits splits = parts.get(index).splits;
    Runnable action = help;
    if (action != null) {
      splits.shareOnce(mayShare);
      splits.onMuch(
          () -> {
            help = null;
            action.run();
          });
      if (index > 0) {
        splits.countOnFrom(parts.get(index - 1).splits);
      }
    }
    return parts.get(index);
  }

  private final class Reader implements Operator {
    private final boolean isHelper;
    private @Nullable Operator current;
    private int nextToHelp;

    Reader(boolean isHelper) {
      this.isHelper = isHelper;
    }

    @Override
    public @Nullable Batch next() {
      Batch batch = current == null ? null : current.next();
      while (batch == null) {
        close();
        if (isHelper && HelperMemory.shouldLeave()) {
          return null;
        }
        Part part = take();
        for (; part == null && nextToHelp < parts.size(); nextToHelp++) {
          part = parts.get(nextToHelp).splits.hasReaders() ? parts.get(nextToHelp) : null;
        }
        if (part == null) {
          return null;
        }
        current = part.start.get();
        batch = current.next();
      }
      return batch;
    }

    @Override
    public void close() {
      if (current != null) {
        current.close();
        current = null;
      }
    }
  }
}
