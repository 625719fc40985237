package org.orrery.storage.chunk.seal;

import java.util.List;

/**
 * The sources of a merge in the order of their next rows, the earlier of equal ones first. Each
 * segment has some rows of each series, so a source that has given rows mostly goes to the end. One
 * thread.
 */
final class MergeQueue {
  private final MergeSource[] sources;

  /** Indexes of sources, from {@link #head} on; the length is a power of two. */
  private final int[] ring;

  private int head;
  private int size;

  /** An empty queue for these sources. */
  MergeQueue(List<MergeSource> sources) {
    this.sources = sources.toArray(MergeSource[]::new);
    ring = new int[2 * Integer.highestOneBit(sources.size())];
  }

  boolean isEmpty() {
    return size == 0;
  }

  int peek() {
    return ring[head];
  }

  int take() {
    int first = ring[head];
    head = slot(1);
    size--;
    return first;
  }

  /** Adds a source that has a next row. */
  void add(int source) {
    int low = 0;
    int high = size;
    for (int tried = size - 1; low < high; tried = (low + high) >>> 1) {
      int other = ring[slot(tried)];
      int order = sources[other].compare(sources[source]);
      if (order < 0 || (order == 0 && other < source)) {
        low = tried + 1;
      } else {
        high = tried;
      }
    }
    for (int place = size++; place > low; place--) {
      ring[slot(place)] = ring[slot(place - 1)];
    }
    ring[slot(low)] = source;
  }

  private int slot(int place) {
    return (head + place) & (ring.length - 1);
  }
}
