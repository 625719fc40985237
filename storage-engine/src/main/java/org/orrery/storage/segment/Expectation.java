package org.orrery.storage.segment;

/** Why a reader names blocks before it reads them. */
public enum Expectation {
  /** It will read them all. */
  SURE(1024),
  /** It begins with them, but a filter or a LIMIT may leave some unread. */
  LIKELY(64),
  /** Another reader likely begins with them. This thread may wait for the disk in its place. */
  SCOUTED(64);

  private final int blocksMax;

  Expectation(int blocksMax) {
    this.blocksMax = blocksMax;
  }

  /** Further blocks are not worth naming. */
  public int blocksMax() {
    return blocksMax;
  }
}
