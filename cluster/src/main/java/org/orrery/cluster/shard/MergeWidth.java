package org.orrery.cluster.shard;

/**
 * How many segments of a chunk may be merged at once, after memory was short for a merge. Other
 * work may have taken that memory, so the bound lasts only a while. Times are of {@code
 * Clock.nanos()}. One merge at a time.
 */
final class MergeWidth {

  static final long NARROW_NANOS = 300_000_000_000L;

  private int segmentsMax = Integer.MAX_VALUE;
  private long narrowedNanos;

  /** A merge of so many segments has failed. */
  void narrow(int segments, long nanos) {
    segmentsMax = segments / 2;
    narrowedNanos = nanos;
  }

  /** 0 when not even one segment is written anew. */
  int segmentsMax(long nanos) {
    return nanos - narrowedNanos < NARROW_NANOS ? segmentsMax : Integer.MAX_VALUE;
  }
}
