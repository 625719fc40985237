package org.orrery.cluster.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.kernel.PartitionHash;

/**
 * The chunks that a scan's ranges of the partitioning columns leave.
 *
 * @param low the first time that is wanted
 * @param high the last one
 * @param isExcluded leaves out further chunks of those times; null for none
 */
public record WantedChunks(long low, long high, @Nullable Predicate<ChunkPlace> isExcluded) {
  private static final WantedChunks ALL = new WantedChunks(Long.MIN_VALUE, Long.MAX_VALUE, null);

  /** What a request wants. */
  public static WantedChunks of(ScanRequest request) {
    TableSchema schema = request.schema();
    TableSchema.Partitioning partitioning = schema.partitioning();
    if (partitioning == null) {
      return ALL;
    }
    int timeColumn = schema.indexOf(partitioning.timeColumnId());
    WantedChunks wanted = ALL;
    for (ScanRequest.ColumnRange range : request.ranges()) {
      if (range.column() == timeColumn) {
        wanted = wanted.within(range);
      }
      for (TableSchema.Dimension dimension : partitioning.further()) {
        List<Slice> slices =
            range.column() == schema.indexOf(dimension.columnId())
                ? slices(dimension, range)
                : List.of();
        if (!slices.isEmpty()) {
          wanted = wanted.without(place -> !overlapsAny(place.slice(dimension.id()), slices));
        }
      }
    }
    List<ScanRequest.Branch> oneOf = request.lookups().oneOf();
    return oneOf.isEmpty()
        ? wanted
        : wanted.without(place -> Each.all(oneOf, each -> each.excludes(timeColumn, place.info())));
  }

  private WantedChunks within(ScanRequest.ColumnRange range) {
    var narrowed =
        new WantedChunks(
            range.low() instanceof Long bound ? Math.max(low, bound) : low,
            range.high() instanceof Long bound ? Math.min(high, bound) : high,
            isExcluded);
    List<Object> times = range.anyOf();
    return times == null ? narrowed : narrowed.without(place -> !hasTimeIn(place.info(), times));
  }

  private WantedChunks without(Predicate<ChunkPlace> test) {
    return new WantedChunks(low, high, isExcluded == null ? test : isExcluded.or(test));
  }

  private static boolean overlapsAny(Slice slice, List<Slice> others) {
    for (int i = 0; i < others.size(); i++) {
      if (slice.overlaps(others.get(i))) {
        return true;
      }
    }
    return false;
  }

  /** Whether one of the times, which ascend, is in a chunk's range. */
  private static boolean hasTimeIn(ChunkInfo chunk, List<Object> times) {
    int from = 0;
    int to = times.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if ((long) times.get(middle) < chunk.rangeStart()) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    boolean isOpen = chunk.rangeEnd() == Long.MAX_VALUE;
    return from < times.size() && (isOpen || (long) times.get(from) < chunk.rangeEnd());
  }

  /** The slices of a dimension that rows of a range are in; none when it does not say. */
  private static List<Slice> slices(
      TableSchema.Dimension dimension, ScanRequest.ColumnRange range) {
    PartitionHash hash = dimension.hash();
    if (hash == null) {
      long low = range.low() instanceof Long bound ? bound : Long.MIN_VALUE;
      long high = range.high() instanceof Long bound ? bound : Long.MAX_VALUE;
      return List.of(new Slice(dimension.id(), low, high == Long.MAX_VALUE ? high : high + 1));
    }
    List<Object> values = range.anyOf();
    Object low = range.low();
    if (values == null && low != null && Objects.deepEquals(low, range.high())) {
      values = List.of(low);
    }
    List<Slice> slices = new ArrayList<>();
    for (Object value : values == null ? List.of() : values) {
      int coordinate = hash.of(value);
      slices.add(new Slice(dimension.id(), coordinate, coordinate + 1L));
    }
    return slices;
  }
}
