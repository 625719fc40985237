package org.orrery.sql.privilege;

/**
 * In whose name a statement reads and writes the rows of tables with policies.
 *
 * @param roleOid the role; 0 for the server's own statements, for which no policies hold
 * @param isRefusing whether it is to fail where policies would hold: {@code row_security = off}
 * @param isReplica whether {@code session_replication_role} is {@code replica}, which decides on
 *     rules
 * @param isUnforced whether the role passes the policies of its own tables even where they are
 *     forced on it
 */
public record RowReader(int roleOid, boolean isRefusing, boolean isReplica, boolean isUnforced) {

  /** The server itself. */
  public static final RowReader SERVER = new RowReader(0, false);

  /** A reader on whom policies can be forced. */
  public RowReader(int roleOid, boolean isRefusing, boolean isReplica) {
    this(roleOid, isRefusing, isReplica, false);
  }

  /** A reader in a session that is not a replica. */
  public RowReader(int roleOid, boolean isRefusing) {
    this(roleOid, isRefusing, false);
  }

  /** The reader inside a view of a role. */
  public RowReader inViewOf(int ownerOid) {
    return new RowReader(ownerOid, isRefusing, false, isUnforced && ownerOid == roleOid);
  }
}
