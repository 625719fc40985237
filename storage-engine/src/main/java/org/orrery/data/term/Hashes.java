package org.orrery.data.term;

import org.orrery.data.text.FoldedText;

/** Numbers for strings of bytes. They are in files: none may change. */
public final class Hashes {

  private static final long SEED = 0xCBF29CE484222325L;
  private static final long PRIME = 0x100000001B3L;

  private Hashes() {}

  /** The hash of bytes (Fowler, Noll and Vo's FNV-1a), mixed. */
  static long of(byte[] data, int from, int to) {
    long hash = SEED;
    for (int at = from; at < to; at++) {
      hash = (hash ^ (data[at] & 0xff)) * PRIME;
    }
    return mixed(hash);
  }

  /** The hash of a text in lower case. */
  static long ofFolded(byte[] data, int from, int to) {
    byte[] folded = FoldedText.bytes(data, from, to);
    return of(folded, 0, folded.length);
  }

  /** One number of two, in their order. */
  static long joined(long first, long second) {
    return mixed(first * 31 + second);
  }

  /** Stafford's 13th variant of the finalizer of SplitMix64 (Steele et al., 2014). */
  public static long mixed(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
