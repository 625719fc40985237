package org.orrery.storage.api.lock;

import org.jspecify.annotations.Nullable;

/** Names a thing that can be locked. */
public sealed interface LockTag {

  /** A table or view, by OID, of the database of an OID. */
  record Relation(int database, int oid) implements LockTag {
    // Each statement looks these up. A record's own methods are slow until they are fully compiled.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Relation that && oid == that.oid && database == that.database;
    }

    @Override
    public int hashCode() {
      return 31 * database + oid;
    }
  }

  /** A hypertable's chunk. Writers hold this lock, so that the chunk is not dropped meanwhile. */
  record Chunk(long chunkId) implements LockTag {}

  /**
   * The right to change a row next; waiting transactions queue for it.
   *
   * @param name the row's id, or a hash of its key
   */
  record Row(long chunkId, long name) implements LockTag {}

  /** An open transaction, which holds it; others wait for it by {@code SHARE}. */
  record Transaction(long id) implements LockTag {}

  /**
   * The right to write a name, or an object's next version, into the catalog.
   *
   * @param hash of what is defined; two definitions that share it only wait for each other
   */
  record Definition(long hash) implements LockTag {}

  /**
   * What an application says.
   *
   * @param database OID of the database that it uses
   * @param classId the first of two keys, or the upper half of one
   * @param objectId the second of two keys, or the lower half of one
   * @param form 1 for one key of 64 bits, 2 for two keys
   */
  record Advisory(int database, int classId, int objectId, int form) implements LockTag {}
}
