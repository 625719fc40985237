package org.orrery.storage.codec;

/** The encoding of a block's values; for statistics and EXPLAIN, as decoding does not need it. */
public enum BlockCodec {
  /** Only NULLs. */
  ALL_NULL(0),
  /** One value. */
  CONST(1),
  /** Frame of reference. */
  FOR(2),
  /** Frame of reference over differences. */
  DELTA_FOR(3),
  /** The values as they are. */
  RAW(4),
  /** A dictionary and codes. */
  DICT(5),
  /** Strings in frames, of zstd or of the numbers in arrays. */
  ZSTD(6),
  /** Frame of reference over the distances from a straight line. */
  LINEAR_FOR(7),
  /** Multiples of a common factor. */
  FACTOR(8),
  /** Doubles as two streams: sign, exponent and upper bits of the mantissa, and the lower bits. */
  SPLIT(9),
  /** Only the values that differ from the row before. */
  CHANGES(10),
  /** Doubles as steps of one size, with corrections of their last bits. */
  GRID(11),
  /** A block for each series. */
  PIECES(12);

  private final int code;

  BlockCodec(int code) {
    this.code = code;
  }

  /** The number that names this codec on disk. */
  public int code() {
    return code;
  }

  static BlockCodec of(IntegerCodec codec) {
    return switch (codec) {
      case CONST -> CONST;
      case FOR -> FOR;
      case DELTA_FOR -> DELTA_FOR;
      case RAW -> RAW;
      case LINEAR_FOR -> LINEAR_FOR;
      case FACTOR -> FACTOR;
      case DICTIONARY -> DICT;
      case CHANGES -> CHANGES;
    };
  }

  /** The codec with a {@link #code}. */
  public static BlockCodec ofCode(long code) {
    for (BlockCodec codec : values()) {
      if (codec.code == code) {
        return codec;
      }
    }
    throw Corruption.of("block codec");
  }
}
