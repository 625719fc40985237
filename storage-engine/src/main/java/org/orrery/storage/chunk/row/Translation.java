package org.orrery.storage.chunk.row;

import java.util.ArrayList;
import java.util.List;

/**
 * Where rows went when their hot table was sealed or their segment was merged with others.
 *
 * @param firstRowId the old id of the first row; the other rows' ids follow it
 * @param ordinals for each of them the ordinal in the segment, -1 when no snapshot saw it any more
 * @param container the segment's number
 * @param retiredAfter once no snapshot reads at or before this, nobody knows the old ids; {@code
 *     Long.MAX_VALUE} while that is not known
 */
public record Translation(long firstRowId, int[] ordinals, int container, long retiredAfter) {

  public boolean contains(long rowId) {
    return rowId >= firstRowId && rowId - firstRowId < ordinals.length;
  }

  /** Whether it has any of the ids {@code [first, last]}. */
  public boolean meets(long first, long last) {
    return firstRowId <= last && firstRowId + ordinals.length > first;
  }

  public long translate(long rowId) {
    int ordinal = ordinals[(int) (rowId - firstRowId)];
    return ordinal < 0 ? RowIds.NONE : RowIds.sealed(container, ordinal);
  }

  /** Where the rows are after the rows of their new segment have moved as {@code later} says. */
  public Translation andThen(Translation later) {
    if (!later.contains(RowIds.sealed(container, 0))) {
      return this;
    }
    int[] moved = ordinals.clone();
    for (int i = 0; i < moved.length; i++) {
      moved[i] = moved[i] < 0 ? -1 : later.ordinals[moved[i]];
    }
    return new Translation(firstRowId, moved, later.container, retiredAfter);
  }

  /** All old ids of a segment's rows, from translations in the order in which rows moved. */
  public static List<Translation> into(int container, List<Translation> known) {
    var names = new ArrayList<Translation>();
    for (int i = 0; i < known.size(); i++) {
      Translation name = known.get(i);
      for (Translation later : known.subList(i + 1, known.size())) {
        name = name.andThen(later);
      }
      if (name.container() == container) {
        names.add(name);
      }
    }
    return names;
  }

  public Translation dated(long timestamp) {
    return retiredAfter == Long.MAX_VALUE
        ? new Translation(firstRowId, ordinals, container, timestamp)
        : this;
  }
}
