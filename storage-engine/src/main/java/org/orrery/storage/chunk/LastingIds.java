package org.orrery.storage.chunk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;

/**
 * Gives each row of a chunk the id that it had at one moment, or its first id if it is younger.
 * That holds while the maker's snapshot is open, because the chunk keeps its translations for so
 * long. Any thread.
 */
public final class LastingIds implements LongUnaryOperator {

  /** For each row of a segment, the id that it had before it came there. */
  @SuppressWarnings("ArrayRecordComponent") // Never changed or compared.
  private record Origins(int container, long[] rowIds) {}

  /** The origins of the segments that some translations lead to, oldest first. */
  @SuppressWarnings("ArrayRecordComponent") // Compared by identity.
  private record Known(Translation[] translations, List<Origins> origins) {}

  private final Chunk chunk;

  /** Segments that were there before, whose rows keep their ids. */
  private final Set<Integer> earlier;

  private volatile Known known = new Known(new Translation[0], List.of());

  /** See {@link org.orrery.storage.api.TableAccess#lastingIds}. */
  public LastingIds(Chunk chunk, long timestamp) {
    this.chunk = chunk;
    this.earlier =
        Arrays.stream(chunk.version().translations())
            .filter(each -> each.retiredAfter() < timestamp)
            .map(Translation::container)
            .collect(Collectors.toSet());
  }

  @Override
  public long applyAsLong(long rowId) {
    ChunkVersion version = chunk.version();
    if (version.translations().length == 0) {
      return rowId;
    }
    long id = version.translate(rowId);
    if (id == RowIds.NONE) {
      return rowId;
    }
    List<Origins> origins = origins(version.translations());
    for (int i = origins.size() - 1; i >= 0; i--) {
      Origins segment = origins.get(i);
      if (RowIds.container(id) == segment.container) {
        id = segment.rowIds[RowIds.ordinal(id)];
      }
    }
    return id;
  }

  @SuppressWarnings("ReferenceEquality") // Versions share the array until rows move.
  private List<Origins> origins(Translation[] translations) {
    Known before = known;
    if (before.translations == translations) {
      return before.origins;
    }
    var origins = new ArrayList<>(before.origins);
    for (Translation each : translations) {
      int container = each.container();
      if (!earlier.contains(container)
          && origins.stream().noneMatch(segment -> segment.container == container)) {
        origins.add(originsOf(container, translations));
      }
    }
    known = new Known(translations, origins);
    return origins;
  }

  private static Origins originsOf(int container, Translation[] translations) {
    List<Translation> sources =
        Arrays.stream(translations).filter(each -> each.container() == container).toList();
    var rowIds = new long[sources.stream().mapToInt(each -> each.ordinals().length).sum()];
    for (Translation source : sources) {
      int[] ordinals = source.ordinals();
      for (int row = 0; row < ordinals.length; row++) {
        if (ordinals[row] >= 0) {
          rowIds[ordinals[row]] = source.firstRowId() + row;
        }
      }
    }
    return new Origins(container, rowIds);
  }
}
