package org.orrery.sql.privilege;

/**
 * In whose name a statement reads and writes the rows of tables with policies.
 *
 * @param roleOid the role; 0 for the server's own statements, for which no policies hold
 * @param isRefusing whether it is to fail where policies would hold: {@code row_security = off}
 * @param isReplica whether {@code session_replication_role} is {@code replica}, which decides on
 *     rules
 */
public record RowReader(int roleOid, boolean isRefusing, boolean isReplica) {

  /** The server itself. */
  public static final RowReader SERVER = new RowReader(0, false);

  /** A reader in a session that is not a replica. */
  public RowReader(int roleOid, boolean isRefusing) {
    this(roleOid, isRefusing, false);
  }
}
