package org.orrery.sql.exec.plan;

import org.orrery.storage.kernel.PartitionHash;

/** The values of a key of one column that a partition by hash has. */
public record HashShare(PartitionHash hash, int modulus, int remainder) {
  /** PostgreSQL's seed for the hashes of partition keys. */
  public static final long SEED = 0x7a5b22367996dcfdL;

  /** What PostgreSQL's {@code hash_combine64} adds to the hash of each column. */
  private static final long COMBINING = 0x49a0f4dd15e5a8e3L;

  /** The hash of a key with one more column; a key without columns has the hash 0. */
  public static long combined(long before, long ofColumn) {
    return before ^ (ofColumn + COMBINING + (before << 54) + (before >>> 7));
  }

  boolean has(Object value) {
    return Long.remainderUnsigned(combined(0, hash.extended(value, SEED)), modulus) == remainder;
  }
}
