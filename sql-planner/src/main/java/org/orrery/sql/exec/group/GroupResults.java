package org.orrery.sql.exec.group;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.spool.SpillScanOperator;

/**
 * The output rows of groupings that have all their input. The rows that they have put into files
 * are grouped afterwards, one file after the other.
 */
public final class GroupResults implements Operator {
  private final ExecutionContext context;
  private final Runnable release;
  private final QueryMemory.Share memory;
  private final Queue<Overflow> overflows = new ArrayDeque<>(0);
  private GroupingSets sets;
  private @Nullable List<Grouping> finished;
  private int level;
  private int nextGrouping;
  private int nextGroup;

  /**
   * Rows of groups that were not in a table.
   *
   * @param grouping makes an empty grouping of their set
   * @param level how often the rows have been partitioned
   */
  private record Overflow(Supplier<Grouping> grouping, SpillFile rows, int level) {}

  /**
   * Takes the groupings, and closes them.
   *
   * @param release gives their memory back before a file is read; idempotent
   */
  public GroupResults(GroupingSets sets, Runnable release, ExecutionContext context) {
    this.sets = sets;
    this.release = release;
    this.context = context;
    this.memory = context.memory().hashShare("Grouping");
  }

  /** The next groups, in vectors that stay valid. */
  @Override
  public @Nullable Batch next() {
    while (true) {
      finished = finished == null ? finish() : finished;
      for (; nextGrouping < finished.size(); nextGrouping++, nextGroup = 0) {
        Batch batch = finished.get(nextGrouping).results(nextGroup);
        if (batch != null) {
          nextGroup += batch.size();
          return batch;
        }
      }
      if (overflows.isEmpty()) {
        return null;
      }
      group(overflows.remove());
    }
  }

  private List<Grouping> finish() {
    long before = sets.retainedBytes();
    List<Grouping> all = sets.completed();
    if (all.size() > 1) {
      memory.set(Math.max(0, sets.retainedBytes() - before));
    }
    for (Grouping grouping : all) {
      grouping.finish(sets::recount);
      for (SpillFile file : grouping.finishOverflow()) {
        if (file.rowCount() > 0) {
          overflows.add(new Overflow(grouping.maker(), file, level + 1));
        }
      }
    }
    return all;
  }

  private void group(Overflow overflow) {
    try (var rows = new SpillScanOperator(overflow.rows())) {
      sets.close();
      release.run();
      memory.close();
      finished = null;
      nextGrouping = 0;
      level = overflow.level();
      sets = new GroupingSets(List.of(overflow.grouping().get()), false);
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        sets.add(batch, memory, level);
      }
    }
  }

  @Override
  public void close() {
    sets.close();
    overflows.forEach(overflow -> overflow.rows().close());
    overflows.clear();
    memory.close();
  }
}
