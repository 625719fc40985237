package org.orrery.sql.node;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.node.portal.Execution;
import org.orrery.sql.node.portal.UtilityExecution;
import org.orrery.sql.node.transaction.IsolationLevel;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.node.transaction.SessionTransaction.State;
import org.orrery.sql.node.transaction.TransactionModes;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement.SetTransaction;
import org.orrery.sql.parser.ast.UtilityStatement.Transaction;
import org.orrery.sql.parser.ast.UtilityStatement.TransactionKind;
import org.orrery.sql.parser.ast.UtilityStatement.TransactionMode;
import org.orrery.sql.routine.Routines;

/** BEGIN, COMMIT, SAVEPOINT, SET TRANSACTION and the like, with PostgreSQL's tags and warnings. */
final class TransactionCommands {

  private final SqlSession session;
  private final Portals portals;
  private final SessionTransaction transaction;
  private final TransactionModes modes;

  TransactionCommands(SqlSession session, Portals portals, SessionTransaction transaction) {
    this.session = session;
    this.portals = portals;
    this.transaction = transaction;
    this.modes = transaction.modes();
  }

  /** What the statements of a transaction get that was lost with a cluster's leader. */
  static OrreryException lost() {
    return OrreryException.of(
            SqlState.SERIALIZATION_FAILURE,
            "the transaction was rolled back because its server was lost")
        .withHint("The transaction might succeed if retried.");
  }

  /** Refuses with {@code 25P02} what may not run in a failed block. */
  static void checkNotFailed(SessionTransaction transaction, @Nullable Statement statement) {
    if (transaction.state() != State.FAILED) {
      return;
    }
    boolean endsBlock =
        statement instanceof Transaction control
            && switch (control.kind()) {
              case COMMIT, ROLLBACK, ROLLBACK_TO, PREPARE -> true;
              default -> false;
            };
    if (!endsBlock && statement != null) {
      checkNotFailed(transaction);
    }
  }

  /** Refuses with {@code 25P02} in a failed block. */
  static void checkNotFailed(SessionTransaction transaction) {
    if (transaction.state() == State.FAILED) {
      if (transaction.isLost()) {
        throw lost();
      }
      throw OrreryException.of(
          SqlState.IN_FAILED_SQL_TRANSACTION,
          "current transaction is aborted, commands ignored until end of transaction block");
    }
  }

  /** Only a plain ROLLBACK succeeds, since the savepoints and the modes are gone too. */
  private void checkNotLost(Transaction statement) {
    TransactionKind kind = statement.kind();
    if (transaction.isLost() && (kind != TransactionKind.ROLLBACK || statement.chain())) {
      if (kind == TransactionKind.COMMIT || kind == TransactionKind.PREPARE) {
        portals.endTransaction();
        transaction.rollback();
      }
      throw lost();
    }
  }

  Execution run(Transaction statement) {
    checkNotLost(statement);
    String tag =
        switch (statement.kind()) {
          case BEGIN -> begin(statement, "BEGIN");
          case START -> begin(statement, "START TRANSACTION");
          case COMMIT -> commit(statement);
          case ROLLBACK -> rollback(statement);
          case SAVEPOINT -> {
            checkBlock("SAVEPOINT");
            transaction.savepoint(name(statement), portals.mark());
            yield "SAVEPOINT";
          }
          case RELEASE -> {
            checkBlock("RELEASE SAVEPOINT");
            transaction.release(name(statement));
            yield "RELEASE";
          }
          case ROLLBACK_TO -> {
            checkBlock("ROLLBACK TO SAVEPOINT");
            portals.closeFrom(transaction.portalMark(name(statement)));
            transaction.rollbackTo(name(statement));
            yield "ROLLBACK";
          }
          case PREPARE -> prepare(name(statement));
          case COMMIT_PREPARED -> endPrepared(statement, "COMMIT PREPARED", true);
          case ROLLBACK_PREPARED -> endPrepared(statement, "ROLLBACK PREPARED", false);
        };
    return UtilityExecution.done(tag);
  }

  private static String name(Transaction statement) {
    return Objects.requireNonNull(statement.name());
  }

  private void checkBlock(String command) {
    if (!transaction.isBlock()) {
      throw OrreryException.of(
          SqlState.NO_ACTIVE_SQL_TRANSACTION, "%s can only be used in transaction blocks", command);
    }
  }

  private String begin(Transaction statement, String tag) {
    if (transaction.isBlock()) {
      session
          .notices()
          .send(
              Notice.warning(
                  SqlState.ACTIVE_SQL_TRANSACTION, "there is already a transaction in progress"));
      apply(statement.modes());
    } else {
      // The modes come first: refused ones leave no block behind.
      apply(statement.modes());
      transaction.beginBlock();
    }
    return tag;
  }

  private String commit(Transaction statement) {
    boolean isFailed = transaction.state() == State.FAILED;
    warnUnlessBlock(statement);
    TransactionModes.Chained chained = modes.chained();
    if (isFailed) {
      portals.endTransaction();
      transaction.rollback();
    } else {
      transaction.commit(
          () -> {
            portals.beforeEnd(true);
            session.access().beforeCommit();
          });
      portals.afterEnd();
    }
    chain(statement, chained);
    return isFailed ? "ROLLBACK" : "COMMIT";
  }

  private String rollback(Transaction statement) {
    warnUnlessBlock(statement);
    TransactionModes.Chained chained = modes.chained();
    portals.endTransaction();
    transaction.rollback();
    chain(statement, chained);
    return "ROLLBACK";
  }

  /** PREPARE TRANSACTION; a failed transaction is rolled back instead. */
  private String prepare(String name) {
    if (transaction.state() != State.BLOCK) {
      if (!transaction.isBlock()) {
        warnNoTransaction();
      }
      portals.endTransaction();
      transaction.rollback();
      return "ROLLBACK";
    }
    new PreparedCommands(session, portals, transaction).prepare(name);
    return "PREPARE TRANSACTION";
  }

  private String endPrepared(Transaction statement, String command, boolean isCommitted) {
    session.access().refuseBlock(command);
    new PreparedCommands(session, portals, transaction).end(name(statement), isCommitted);
    return command;
  }

  private void warnNoTransaction() {
    session
        .notices()
        .send(
            Notice.warning(
                SqlState.NO_ACTIVE_SQL_TRANSACTION, "there is no transaction in progress"));
  }

  private void warnUnlessBlock(Transaction statement) {
    if (transaction.isBlock()) {
      return;
    }
    if (statement.chain()) {
      throw OrreryException.of(
          SqlState.NO_ACTIVE_SQL_TRANSACTION,
          "%s AND CHAIN can only be used in transaction blocks",
          statement.kind().name());
    }
    warnNoTransaction();
  }

  private void chain(Transaction statement, TransactionModes.Chained chained) {
    if (statement.chain()) {
      transaction.ensure(session.node().clock().wallMicros());
      modes.restart(chained);
      transaction.beginBlock();
    }
  }

  /** SET TRANSACTION and SET SESSION CHARACTERISTICS. */
  Execution setModes(SetTransaction statement) {
    if (statement.characteristics()) {
      statement.modes().forEach(this::setDefault);
    } else {
      if (!transaction.outlastsStatement() && !Routines.of(session.access()).isRunning()) {
        session
            .notices()
            .send(
                Notice.warning(
                    SqlState.NO_ACTIVE_SQL_TRANSACTION,
                    "SET TRANSACTION can only be used in transaction blocks"));
      }
      apply(statement.modes());
      if (statement.snapshot() != null) {
        transaction.importSnapshot(statement.snapshot());
      }
    }
    return UtilityExecution.done("SET");
  }

  private void setDefault(TransactionMode mode) {
    switch (mode) {
      case READ_UNCOMMITTED -> isolationDefault(IsolationLevel.READ_UNCOMMITTED);
      case READ_COMMITTED -> isolationDefault(IsolationLevel.READ_COMMITTED);
      case REPEATABLE_READ -> isolationDefault(IsolationLevel.REPEATABLE_READ);
      case SERIALIZABLE -> isolationDefault(IsolationLevel.SERIALIZABLE);
      case READ_ONLY -> session.settings().set("default_transaction_read_only", "on", false);
      case READ_WRITE -> session.settings().set("default_transaction_read_only", "off", false);
      case DEFERRABLE -> session.settings().set("default_transaction_deferrable", "on", false);
      case NOT_DEFERRABLE -> session.settings().set("default_transaction_deferrable", "off", false);
    }
  }

  private void isolationDefault(IsolationLevel level) {
    String text = modes.checked(level).shown();
    session.settings().set("default_transaction_isolation", text, false);
  }

  private void apply(List<TransactionMode> chosen) {
    for (TransactionMode mode : chosen) {
      switch (mode) {
        case READ_UNCOMMITTED -> modes.changeIsolation(IsolationLevel.READ_UNCOMMITTED);
        case READ_COMMITTED -> modes.changeIsolation(IsolationLevel.READ_COMMITTED);
        case REPEATABLE_READ -> modes.changeIsolation(IsolationLevel.REPEATABLE_READ);
        case SERIALIZABLE -> modes.changeIsolation(IsolationLevel.SERIALIZABLE);
        case READ_ONLY -> modes.changeReadOnly(true);
        case READ_WRITE -> modes.changeReadOnly(false);
        case DEFERRABLE -> modes.changeDeferrable(true);
        case NOT_DEFERRABLE -> modes.changeDeferrable(false);
      }
    }
  }
}
