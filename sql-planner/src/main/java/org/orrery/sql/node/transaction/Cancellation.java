package org.orrery.sql.node.transaction;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;

/**
 * Whether the running request shall stop. {@link #request}, {@link #insist} and {@link #check}: any
 * thread.
 */
public final class Cancellation {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Clock clock;
  private volatile boolean isRunning;
  private volatile boolean isRequested;
  private volatile boolean isInsisted;
  private volatile long deadlineNanos;
  private volatile boolean hasDeadline;
  private volatile boolean isImpatient;
  private volatile long trialEndNanos;
  private volatile boolean isOnTrial;

  public Cancellation(Clock clock) {
    this.clock = clock;
  }

  /** A statement starts; {@code timeoutMillis} 0 for none. */
  public void begin(long timeoutMillis) {
    if (!isRunning) {
      isRequested = false;
      isInsisted = false;
      isRunning = true;
    }
    hasDeadline = timeoutMillis > 0;
    deadlineNanos = hasDeadline ? clock.nanos() + timeoutMillis * NANOS_PER_MILLI : 0;
  }

  /** The request has ended. */
  public void end() {
    isRunning = false;
    isRequested = false;
    isInsisted = false;
    hasDeadline = false;
  }

  /** A routine has handled the error, so a request and a timeout that has passed are used up. */
  public void handled() {
    isRequested = false;
    hasDeadline = hasDeadline && nanosLeft() > 0;
  }

  /** Stops the request, whatever errors its routines handle. */
  public void insist() {
    if (isRunning) {
      isInsisted = true;
    }
  }

  public void request() {
    if (isRunning) {
      isRequested = true;
    }
  }

  /** Says whether each wait for a lock is to fail at once. */
  public void setImpatient(boolean newValue) {
    isImpatient = newValue;
  }

  boolean isImpatient() {
    return isImpatient;
  }

  /** Nanoseconds to the statement's deadline; {@code Long.MAX_VALUE} when it has none. */
  long nanosLeft() {
    return hasDeadline ? deadlineNanos - clock.nanos() : Long.MAX_VALUE;
  }

  /**
   * Ends a step before Execute with a request that it has not noticed. Dropped, the request would
   * let the statement run; kept, it might stop another that the client sends much later.
   */
  public void checkRequest() {
    if (isRequested || isInsisted) {
      throw OrreryException.of(SqlState.QUERY_CANCELED, "canceling statement due to user request");
    }
  }

  /** Runs work without effects, and stops it after some time; whether it has ended before. */
  public boolean endsWithin(long nanos, Runnable work) {
    trialEndNanos = clock.nanos() + nanos;
    isOnTrial = true;
    try {
      work.run();
      return true;
    } catch (OrreryException e) {
      if (e.state() != SqlState.QUERY_CANCELED || !isTrialOver()) {
        throw e;
      }
    } finally {
      isOnTrial = false;
    }
    check();
    return false;
  }

  private boolean isTrialOver() {
    return isOnTrial && clock.nanos() - trialEndNanos > 0;
  }

  public void check() {
    checkRequest();
    if (hasDeadline && clock.nanos() - deadlineNanos > 0) {
      throw OrreryException.of(
          SqlState.QUERY_CANCELED, "canceling statement due to statement timeout");
    }
    if (isTrialOver()) {
      throw OrreryException.of(SqlState.QUERY_CANCELED, "a trial has taken too long");
    }
  }
}
