package org.orrery.storage.codec;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.NumberElements;

/**
 * Where the elements lie in arrays of numbers that follow each other. A frame holds them as runs:
 * either a run for each array, or a run for each position in arrays of one shape.
 */
final class FramedArrays {

  /** The first byte of a frame of numbers. No zstd frame begins with it. */
  static final int MARK = 1;

  /** Where each array's first element begins. */
  private final int[] starts = new int[BlockLimits.BLOCK_ROWS_MAX];

  private final int[] elementCounts = new int[BlockLimits.BLOCK_ROWS_MAX];
  private int arrayCount;
  private int stride;
  private boolean isByPosition;

  /** How a frame holds the elements of a type; null when it cannot. */
  static @Nullable NumberElements elementsOf(int oid) {
    NumberElements elements = NumberElements.of(oid);
    // Any bytes may look like an array, and not all longs survive a change of epoch.
    return elements == NumberElements.TIMESTAMP ? NumberElements.INT8 : elements;
  }

  /** Forgets all arrays. */
  void begin(NumberElements elements) {
    arrayCount = 0;
    stride = elements.stride();
    isByPosition = false;
  }

  void add(int firstElementAt, int elementCount) {
    starts[arrayCount] = firstElementAt;
    elementCounts[arrayCount++] = elementCount;
  }

  int arrayCount() {
    return arrayCount;
  }

  /** Whether there are several arrays, of one size and at equal distances. */
  boolean areAlike() {
    for (int i = 1; i < arrayCount; i++) {
      if (elementCounts[i] != elementCounts[0]
          || starts[i] - starts[i - 1] != starts[1] - starts[0]) {
        return false;
      }
    }
    return arrayCount > 1;
  }

  /** Makes each position a run; the arrays must be {@linkplain #areAlike alike}. */
  void runByPosition() {
    isByPosition = true;
  }

  int runCount() {
    return isByPosition ? elementCounts[0] : arrayCount;
  }

  int lengthOf(int run) {
    return isByPosition ? arrayCount : elementCounts[run];
  }

  /** Where an element of a run begins. */
  int placeOf(int run, int index) {
    return isByPosition ? starts[index] + run * stride : starts[run] + index * stride;
  }

  /** The bytes from one element of a run to the next. */
  int step() {
    return isByPosition ? starts[1] - starts[0] : stride;
  }
}
