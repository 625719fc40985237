package org.orrery.sql.node;

import java.nio.charset.StandardCharsets;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.PreparedTransactions;

/** Two-phase commit: PREPARE TRANSACTION, COMMIT PREPARED and ROLLBACK PREPARED. */
final class PreparedCommands {

  private static final int NAME_BYTES_MAX = 199;

  private final SqlSession session;
  private final Portals portals;
  private final SessionTransaction transaction;

  PreparedCommands(SqlSession session, Portals portals, SessionTransaction transaction) {
    this.session = session;
    this.portals = portals;
    this.transaction = transaction;
  }

  /** Prepares the open transaction; when that fails it is rolled back. */
  void prepare(String name) {
    transaction.prepare(
        () -> {
          portals.beforePrepare();
          portals.endTransaction();
          session.access().beforeCommit();
          // Deferred triggers may have opened cursors.
          portals.beforePrepare();
          portals.endTransaction();
        },
        own -> {
          int countMax = checked(name);
          session.access().integrity().beforePrepare();
          own.prepare(
              new PreparedTransaction(
                  name,
                  own.number(),
                  session.node().clock().wallMicros(),
                  session.access().identity().currentOid(),
                  session.access().catalog().database().oid()),
              countMax);
        });
  }

  /** How many prepared transactions there may be, if one may have this name. */
  private int checked(String name) {
    if (name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "transaction identifier \"%s\" is too long", name);
    }
    int countMax = (int) session.settings().number("max_prepared_transactions");
    if (countMax == 0) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "prepared transactions are disabled")
          .withHint("Set max_prepared_transactions to a nonzero value.");
    }
    return countMax;
  }

  /** Commits or rolls back a prepared transaction. */
  void end(String name, boolean isCommitted) {
    PreparedTransactions all = session.access().tables().prepared();
    PreparedTransaction found = all.find(name);
    if (found == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "prepared transaction with identifier \"%s\" does not exist",
          name);
    }
    if (found.ownerOid() != session.access().identity().currentOid()
        && !session.access().currentRole().isSuperuser()) {
      throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE, "permission denied to finish prepared transaction")
          .withHint("Must be superuser or the user that prepared the transaction.");
    }
    if (found.databaseOid() != session.access().catalog().database().oid()) {
      throw OrreryException.notSupported("prepared transaction belongs to another database")
          .withHint("Connect to the database where the transaction was prepared to finish it.");
    }
    all.end(found, isCommitted);
  }
}
