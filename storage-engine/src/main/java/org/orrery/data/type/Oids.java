package org.orrery.data.type;

/** Tells the OIDs of built-in objects from the OIDs of users' objects. OIDs are unsigned. */
public final class Oids {

  /** The least OID that is handed out: PostgreSQL's FirstNormalObjectId. */
  public static final int FIRST_OF_USERS = 16_384;

  private Oids() {}

  /** Whether an OID is below all that are handed out. */
  public static boolean isBuiltIn(int oid) {
    return Integer.compareUnsigned(oid, FIRST_OF_USERS) < 0;
  }
}
