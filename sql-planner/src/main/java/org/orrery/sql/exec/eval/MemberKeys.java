package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.KeyHash;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.rows.SpillPartitions;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * The distinct rows of a subquery, to be searched; NULL equals NULL here. They are a hash table, in
 * memory while they fit and else in a file. An expression cannot put rows off as a join does, so
 * each key that is looked for then costs the read of one small bucket.
 */
abstract sealed class MemberKeys {

  /**
   * Reads rows.
   *
   * @param context keeps the file up to its end; null to have all keys in memory
   */
  static MemberKeys of(
      List<SqlType> types, Supplier<@Nullable Batch> rows, @Nullable ExecutionContext context) {
    if (context != null) {
      try (QueryMemory.Share memory = context.memory().heapShare(SubqueryEvaluator.WHAT)) {
        return new Builder(types, context, memory).build(rows);
      }
    }
    var table = new KeyTable(types);
    for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
      add(batch, table);
    }
    return new InMemory(table);
  }

  private static void add(Batch batch, KeyTable table) {
    table.assign(batch.columns(), batch.selection(), batch.size(), new int[batch.size()]);
  }

  /** Sets {@code found[i]} to -1 unless the {@code i}th selected row is a key, else to more. */
  abstract void find(Vector[] key, int @Nullable [] selection, int count, int[] found);

  /** Gives all keys, and then null. */
  abstract Supplier<@Nullable Batch> reader();

  abstract long retainedBytes();

  boolean isInMemory() {
    return this instanceof InMemory;
  }

  private static final class InMemory extends MemberKeys {
    private final KeyTable table;

    InMemory(KeyTable table) {
      this.table = table;
    }

    @Override
    void find(Vector[] key, int @Nullable [] selection, int count, int[] found) {
      table.find(key, selection, count, found);
    }

    @Override
    Supplier<@Nullable Batch> reader() {
      return table.keys().reader()::next;
    }

    @Override
    long retainedBytes() {
      return table.retainedBytes();
    }
  }

  /** The keys of one partition. */
  private sealed interface Part {}

  /** Keys that were too many for memory, by {@link SpillPartitions}. */
  private record Split(KeyHash hash, List<Part> parts) implements Part {}

  /** Where the file has each bucket. */
  private static final class Buckets implements Part {
    static final long EMPTY = -1;

    final long[] positions;

    Buckets(int count) {
      this.positions = new long[count];
    }

    int of(long hash) {
      return (int) (((hash >>> Integer.SIZE) * positions.length) >>> Integer.SIZE);
    }
  }

  private static final class Filed extends MemberKeys {
    /** Keys of a bucket, on average. Its position is all that stays in memory. */
    private static final int BUCKET_KEYS = 16;

    private final SpillFile file;
    private final KeyHash hash;
    private @Nullable Part all;
    private long bucketCount;

    Filed(SpillFile file) {
      this.file = file;
      this.hash = new KeyHash(file.types(), SpillPartitions.LEVELS_MAX);
    }

    Buckets write(RowStore keys) {
      var buckets = new Buckets(1 + keys.rowCount() / BUCKET_KEYS);
      // The keys of a bucket are a chain; 0 ends it, so rows count from 1.
      int[] first = new int[buckets.positions.length];
      int[] next = new int[keys.rowCount()];
      for (int row = 0; row < next.length; row++) {
        int bucket = buckets.of(hash.of(keys.pageOf(row), RowStore.positionOf(row)));
        next[row] = first[bucket];
        first[bucket] = row + 1;
      }
      int[] rows = new int[next.length];
      for (int bucket = 0; bucket < first.length; bucket++) {
        int count = 0;
        for (int row = first[bucket]; row > 0; row = next[row - 1]) {
          rows[count++] = row - 1;
        }
        buckets.positions[bucket] = count == 0 ? Buckets.EMPTY : file.position();
        if (count > 0) {
          Vector[] columns = VectorCopy.allocate(keys.types(), count);
          for (int column = 0; column < columns.length; column++) {
            keys.gather(column, rows, 0, count, columns[column]);
          }
          file.append(new Batch(columns, count));
        }
      }
      bucketCount += first.length;
      return buckets;
    }

    @Override
    void find(Vector[] key, int @Nullable [] selection, int count, int[] found) {
      var wanted = new KeyTable(file.types());
      wanted.assign(key, selection, count, found);
      boolean[] isThere = new boolean[wanted.count()];
      for (int number = 0; number < isThere.length; number++) {
        long position = position(wanted.keys().pageOf(number), RowStore.positionOf(number));
        if (position != Buckets.EMPTY) {
          Batch bucket = file.read(position);
          int[] numbers = new int[bucket.size()];
          wanted.find(bucket.columns(), null, numbers.length, numbers);
          for (int each : numbers) {
            isThere[number] |= each == number;
          }
        }
      }
      for (int i = 0; i < count; i++) {
        found[i] = isThere[found[i]] ? 0 : -1;
      }
    }

    private long position(Vector[] key, int row) {
      Part part = all;
      while (part instanceof Split split) {
        part = split.parts.get(SpillPartitions.partitionOf(split.hash.of(key, row)));
      }
      var buckets = (Buckets) Objects.requireNonNull(part);
      return buckets.positions[buckets.of(hash.of(key, row))];
    }

    @Override
    Supplier<@Nullable Batch> reader() {
      return file.reader()::next;
    }

    @Override
    long retainedBytes() {
      return Long.BYTES * bucketCount;
    }
  }

  /** What became of some rows. */
  private sealed interface Read {}

  private record Whole(KeyTable table) implements Read {}

  /** The first rows in partitions, and those that are yet to be read. */
  private record Parted(SpillPartitions parts, Supplier<@Nullable Batch> rest) implements Read {}

  /** Reads rows into memory, or else into partitions, which go to the file one after the other. */
  private record Builder(List<SqlType> types, ExecutionContext context, QueryMemory.Share memory) {

    MemberKeys build(Supplier<@Nullable Batch> rows) {
      return switch (read(rows, 0)) {
        case Whole(KeyTable table) -> new InMemory(table);
        case Parted parted -> {
          SpillFile file = context.memory().files().create(types);
          context.whenClosed(file::close);
          var filed = new Filed(file);
          filed.all = write(parted, 0, filed);
          file.finish();
          yield filed;
        }
      };
    }

    private Read read(Supplier<@Nullable Batch> rows, int level) {
      var table = new KeyTable(types);
      for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
        context.checkCancelled();
        add(batch, table);
        if (level < SpillPartitions.LEVELS_MAX && memory.isNearlyFull(table.retainedBytes())) {
          List<Integer> columns = IntStream.range(0, types.size()).boxed().toList();
          var parts = new SpillPartitions(context.memory().files(), types, columns, level);
          context.whenClosed(parts::close);
          addAll(table.keys().reader()::next, parts);
          memory.set(0);
          return new Parted(parts, rows);
        }
        memory.set(table.retainedBytes());
      }
      return new Whole(table);
    }

    private void addAll(Supplier<@Nullable Batch> rows, SpillPartitions parts) {
      for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
        context.checkCancelled();
        parts.add(batch);
      }
    }

    private Split write(Parted parted, int level, Filed filed) {
      addAll(parted.rest, parted.parts);
      var parts = new ArrayList<Part>();
      for (SpillFile file : parted.parts.finish()) {
        try (file) {
          parts.add(
              switch (read(file.reader()::next, level + 1)) {
                case Whole(KeyTable table) -> filed.write(table.keys());
                case Parted again -> write(again, level + 1, filed);
              });
        }
      }
      return new Split(new KeyHash(types, level), parts);
    }
  }
}
