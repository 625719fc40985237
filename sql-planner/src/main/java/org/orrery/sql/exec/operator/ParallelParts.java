package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.function.Function;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.spread.PartReader;
import org.orrery.sql.exec.spread.RemoteParts;

/** Reads a scan or a window that proves large in parts, each by a thread of the compute pool. */
final class ParallelParts {

  private static final int FEW_VALUES = 1 << 13;
  private static final int ROWS_A_VALUE_MIN = 4;

  private ParallelParts() {}

  /**
   * Whether so many distinct values of some rows are too many for parts. One thread merges them, so
   * parts pay only if they are few, or repeat.
   */
  static boolean areMany(long values, long rows) {
    return values > FEW_VALUES + rows / ROWS_A_VALUE_MIN;
  }

  /**
   * Runs a plan to its end, in several parts if it can be.
   *
   * @param filters rows that pass them are enough
   * @param isDivisible whether what is made of parts can be put together
   * @param reader makes something of a part; called by several threads, closes its operator
   * @return what became of each part, at least one
   */
  static <T> List<T> read(
      PhysicalPlan plan,
      OperatorFactory factory,
      List<KeyFilter> filters,
      boolean isDivisible,
      Function<Operator, T> reader) {
    try (var input = new SharedInput(plan, factory, filters, null)) {
      ScanSplits splits = input.splits();
      return splits == null || !isDivisible
          ? List.of(reader.apply(input.start()))
          : HelpingThreads.read(input::start, factory.context(), splits, reader);
    }
  }

  /** Reads an operator's input to its end: by several threads, and by other nodes, if it can be. */
  static <T> T read(SharedInput input, PartReader<T> reader) {
    SharedWork work = input.work();
    if (work == null) {
      return reader.read(input.start());
    }
    RemoteParts<T> remote = RemoteParts.of(input, reader);
    if (remote == null) {
      return reader.merge(
          HelpingThreads.read(input::start, input.factory().context(), work, reader::read));
    }
    try (remote) {
      return remote.readAll();
    }
  }
}
