package org.orrery.sql.exec.join;

import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.exec.rows.SpillPartitions;
import org.orrery.sql.exec.spool.SpillScanOperator;

/**
 * A hash join whose inputs are in files by the hash of their keys (a grace hash join: Kitsuregawa
 * et al., 1983). Rows that match are in partitions of one number. A partition that a hash cannot
 * make smaller is a {@link JoinInPieces}.
 */
public final class PartitionedJoin implements Operator {

  private final PhysicalPlan.HashJoin join;
  private final Operators factory;
  private final int level;
  private final SpillPartitions left;
  private final SpillPartitions right;
  private @Nullable Iterator<SpillFile> leftFiles;
  private @Nullable Iterator<SpillFile> rightFiles;
  private long rightRowCount;
  private @Nullable JoinBuild build;
  private @Nullable Operator current;

  PartitionedJoin(PhysicalPlan.HashJoin join, Operators factory, int level) {
    this.join = join;
    this.factory = factory;
    this.level = level;
    SpillFiles files = factory.context().memory().files();
    PhysicalPlan.HashJoin.Keys keys =
        isDivisible(join)
            ? join.alternatives().getFirst()
            : new PhysicalPlan.HashJoin.Keys(List.of(), List.of());
    this.left = new SpillPartitions(files, join.left().types(), keys.left(), level);
    this.right = new SpillPartitions(files, join.right().types(), keys.right(), level);
  }

  /** Whether all partners are equal in one key. Else all rows are in one partition. */
  static boolean isDivisible(PhysicalPlan.HashJoin join) {
    return join.alternatives().size() == 1 && !join.alternatives().getFirst().right().isEmpty();
  }

  /** Puts all left rows into the files, and closes their operator. */
  public PartitionedJoin withLeft(Operator rows) {
    try (rows) {
      add(rows::next, left);
    }
    return this;
  }

  void addRight(Supplier<@Nullable Batch> rows) {
    add(rows, right);
  }

  private void add(Supplier<@Nullable Batch> rows, SpillPartitions target) {
    for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
      factory.context().checkCancelled();
      target.add(batch);
    }
  }

  /** The next joined rows, after all was added; null at the end. */
  @Override
  public @Nullable Batch next() {
    if (leftFiles == null || rightFiles == null) {
      leftFiles = left.finish().iterator();
      List<SpillFile> files = right.finish();
      rightRowCount = files.stream().mapToLong(SpillFile::rowCount).sum();
      rightFiles = files.iterator();
    }
    while (true) {
      if (current != null) {
        Batch batch = current.next();
        if (batch != null) {
          return batch;
        }
        closeCurrent();
      }
      if (!leftFiles.hasNext()) {
        return null;
      }
      current = start(leftFiles.next(), rightFiles.next());
    }
  }

  private Operator start(SpillFile leftFile, SpillFile rightFile) {
    // So few rows are left out of such a partition that nearly all have one key.
    boolean isStuck =
        (rightRowCount - rightFile.rowCount()) * SpillPartitions.COUNT < rightRowCount;
    if (isStuck || level + 1 == SpillPartitions.LEVELS_MAX) {
      return new JoinInPieces(join, factory, leftFile, rightFile);
    }
    build =
        JoinBuild.of(
            join,
            factory,
            level + 1,
            reader -> List.of(reader.apply(new SpillScanOperator(rightFile))));
    PartitionedJoin finer = build.partitioned();
    return finer == null
        ? new HashJoinOperator(build, factory, _ -> new SpillScanOperator(leftFile), false, null)
        : finer.withLeft(new SpillScanOperator(leftFile));
  }

  private void closeCurrent() {
    if (current != null) {
      current.close();
      current = null;
    }
    if (build != null) {
      build.close();
      build = null;
    }
  }

  @Override
  public void close() {
    closeCurrent();
    for (SpillPartitions side : List.of(left, right)) {
      side.close();
    }
  }
}
