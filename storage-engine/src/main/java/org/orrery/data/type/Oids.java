package org.orrery.data.type;

/** Tells the OIDs of built-in objects from the OIDs of users' objects. OIDs are unsigned. */
public final class Oids {

  /** The least OID that is handed out: PostgreSQL's FirstNormalObjectId. */
  public static final int FIRST_OF_USERS = 16_384;

  /** PostgreSQL's FirstGenbkiObjectId: OIDs below it are the same in all databases. */
  private static final int FIXED_END = 10_000;

  private Oids() {}

  /**
   * Whether a binary value names another type than is expected. The OIDs of users' and extensions'
   * types say nothing, since the value may come from another database.
   */
  static boolean areOtherTypes(int sent, int expected) {
    return sent != expected
        && Integer.compareUnsigned(sent, FIXED_END) < 0
        && Integer.compareUnsigned(expected, FIXED_END) < 0;
  }

  /** Whether an OID is below all that are handed out. */
  public static boolean isBuiltIn(int oid) {
    return Integer.compareUnsigned(oid, FIRST_OF_USERS) < 0;
  }
}
