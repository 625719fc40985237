package org.orrery.cluster.placement;

/**
 * Where a row is in the dimensions beside time.
 *
 * @param dimensionIds the dimensions
 * @param coordinates the row's value in each, or its hash; may be set anew for the next row
 */
@SuppressWarnings("ArrayRecordComponent") // Made for the loop over a batch's rows.
public record SpacePoint(long[] dimensionIds, long[] coordinates) {

  /** The point of every row in a table whose only dimension is time. */
  public static final SpacePoint NONE = new SpacePoint(new long[0], new long[0]);

  /** How many dimensions there are. */
  int size() {
    return coordinates.length;
  }
}
