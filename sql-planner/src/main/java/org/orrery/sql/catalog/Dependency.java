package org.orrery.sql.catalog;

/** An edge of {@link Dependencies}: {@code dependent} cannot be without {@code referenced}. */
public record Dependency(ObjectAddress dependent, ObjectAddress referenced, Kind kind) {

  /** What becomes of the two objects when one is dropped. */
  public enum Kind {
    /** The dependent object goes with the referenced one only by CASCADE. */
    NORMAL('n'),

    /** The dependent object goes with the referenced one silently, and may be dropped alone. */
    AUTOMATIC('a'),

    /** The dependent object is a piece of the referenced one: neither goes without the other. */
    INTERNAL('i'),

    /**
     * A partition's index or constraint goes with its counterpart on the partitioned table, never
     * alone.
     */
    PARTITION_PRIMARY('P'),

    /** A partition's index or constraint goes with the partition, never alone. */
    PARTITION_SECONDARY('S'),

    /** The dependent object came with an extension. */
    EXTENSION('e'),
    /** The dependent object goes with an extension silently, and may be dropped alone. */
    WITH_EXTENSION('x'),

    /**
     * The dependent relation goes with the referenced one after all other objects: both are parts
     * of a continuous aggregate. No catalog shows this edge, since it runs both ways.
     */
    COMPANION(' '),

    /** The referenced role owns the object. */
    OWNER('o'),

    /** The referenced role has or gave privileges on the object. */
    PRIVILEGE('a'),

    /** The policy is for the referenced role. */
    POLICY('r');

    private final char code;

    Kind(char code) {
      this.code = code;
    }

    /** The {@code deptype} of {@code pg_depend} or {@code pg_shdepend}. */
    public char code() {
      return code;
    }
  }

  /** Whether the edge leads to a role, so that {@code pg_shdepend} lists it. */
  public boolean isShared() {
    return referenced.classOid() == SystemClasses.PG_AUTHID;
  }
}
