package org.orrery.sql.node.transaction;

import java.util.function.BooleanSupplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;

/**
 * The modes of a session's open transaction: its isolation level, and whether it is read-only or
 * deferrable. The settings {@code transaction_…} show them. Thread: the session's.
 */
public final class TransactionModes {

  private final SessionSettings settings;
  private final BooleanSupplier isInSubtransaction;
  private IsolationLevel isolation = IsolationLevel.READ_COMMITTED;
  private boolean isReadOnly;
  private boolean hasRun;

  TransactionModes(SessionSettings settings, BooleanSupplier isInSubtransaction) {
    this.settings = settings;
    this.isInSubtransaction = isInSubtransaction;
  }

  /** A transaction begins, with the session's defaults. */
  void begin() {
    hasRun = false;
    setIsolation(defaultIsolation());
    setReadOnly(settings.isOn("default_transaction_read_only"));
    setDeferrable(settings.isOn("default_transaction_deferrable"));
  }

  /** The transaction has ended. */
  void end() {
    isReadOnly = false;
  }

  /** Whether it is too late to choose how the transaction reads. */
  boolean areFixed() {
    return hasRun || isInSubtransaction.getAsBoolean();
  }

  public boolean isReadOnly() {
    return isReadOnly;
  }

  private IsolationLevel defaultIsolation() {
    IsolationLevel level = IsolationLevel.of(settings.text("default_transaction_isolation"));
    return level == null ? IsolationLevel.READ_COMMITTED : checked(level);
  }

  /** Refuses SERIALIZABLE if the user wants that. */
  public IsolationLevel checked(IsolationLevel level) {
    if (level == IsolationLevel.SERIALIZABLE
        && settings.text("orrery.serializable_as").equals("error")) {
      throw OrreryException.notSupported("transaction isolation level SERIALIZABLE is switched off")
          .withHint("Use REPEATABLE READ, or reset orrery.serializable_as.");
    }
    return level;
  }

  /** What AND CHAIN hands on to the next transaction. */
  public record Chained(IsolationLevel isolation, boolean isReadOnly, boolean isDeferrable) {}

  /** The modes of the open transaction. */
  public Chained chained() {
    return new Chained(isolation, isReadOnly, settings.isOn("transaction_deferrable"));
  }

  /** Gives a transaction that has just begun its modes, which SET TRANSACTION may still change. */
  public void restart(Chained modes) {
    hasRun = false;
    setIsolation(modes.isolation());
    setReadOnly(modes.isReadOnly());
    setDeferrable(modes.isDeferrable());
  }

  /** Notes that a statement ran, after which the isolation level is fixed. */
  public void markRun() {
    hasRun = true;
  }

  /** The isolation level of the open transaction. */
  public IsolationLevel isolation() {
    return isolation;
  }

  /** Sets the isolation level of the open transaction. */
  public void changeIsolation(IsolationLevel level) {
    checked(level);
    if (level != isolation && areFixed()) {
      throw OrreryException.of(
          SqlState.ACTIVE_SQL_TRANSACTION,
          isInSubtransaction.getAsBoolean()
              ? "SET TRANSACTION ISOLATION LEVEL must not be called in a subtransaction"
              : "SET TRANSACTION ISOLATION LEVEL must be called before any query");
    }
    setIsolation(level);
  }

  private void setIsolation(IsolationLevel level) {
    isolation = level;
    settings.setFact("transaction_isolation", level.shown());
  }

  /** Sets whether the open transaction may write. */
  public void changeReadOnly(boolean readOnly) {
    if (!readOnly && isReadOnly && areFixed()) {
      throw OrreryException.of(
          SqlState.ACTIVE_SQL_TRANSACTION,
          isInSubtransaction.getAsBoolean()
              ? "cannot set transaction read-write mode inside a read-only transaction"
              : "transaction read-write mode must be set before any query");
    }
    setReadOnly(readOnly);
  }

  /** The same until the action that it gives is run. */
  public Runnable changeReadOnlyWhile(boolean readOnly) {
    boolean wasReadOnly = isReadOnly;
    changeReadOnly(readOnly);
    return () -> setReadOnly(wasReadOnly);
  }

  void setReadOnly(boolean readOnly) {
    isReadOnly = readOnly;
    settings.setFact("transaction_read_only", readOnly ? "on" : "off");
  }

  /** Sets whether the open transaction waits for a snapshot with which it cannot fail. */
  public void changeDeferrable(boolean deferrable) {
    if (areFixed()) {
      throw OrreryException.of(
          SqlState.ACTIVE_SQL_TRANSACTION,
          isInSubtransaction.getAsBoolean()
              ? "SET TRANSACTION [NOT] DEFERRABLE cannot be called within a subtransaction"
              : "SET TRANSACTION [NOT] DEFERRABLE must be called before any query");
    }
    setDeferrable(deferrable);
  }

  private void setDeferrable(boolean deferrable) {
    settings.setFact("transaction_deferrable", deferrable ? "on" : "off");
  }
}
