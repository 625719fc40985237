package org.orrery.sql.routine;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.TransactionCounters;

/**
 * Counts and times a session's calls of routines, as {@code track_functions} asks. Thread: the
 * session's.
 */
final class CallMeter {

  private final SessionAccess session;

  /** The OIDs of the counted routines that are running. */
  private final Set<Integer> running = new HashSet<>();

  /** The state of the settings that {@link #tracked} was read from. */
  private @Nullable Object settingsVersion;

  private String tracked = "none";

  /** The time of all counted calls that have returned, each moment counted once. */
  private long countedNanos;

  CallMeter(SessionAccess session) {
    this.session = session;
  }

  /** Whether calls of a routine are counted. */
  @SuppressWarnings("ReferenceEquality") // Versions are told apart by identity.
  boolean counts(RoutineEntry routine) {
    if (session.settings().version() != settingsVersion) {
      settingsVersion = session.settings().version();
      tracked = session.settings().text("track_functions");
    }
    return switch (tracked) {
      case "all" -> !Oids.isBuiltIn(routine.oid());
      case "pl" ->
          !Oids.isBuiltIn(routine.oid()) && routine.language().equals(RoutineEntry.PLPGSQL);
      default -> false;
    };
  }

  /** Runs a call, and counts it unless it fails. */
  <T> T measured(RoutineEntry routine, Supplier<T> call) {
    EvaluationContext context = session.runner().evaluation();
    long start = context.clock().nanos();
    long countedBefore = countedNanos;
    boolean isOutermost = running.add(routine.oid());
    try {
      T result = call.get();
      long whole = context.clock().nanos() - start;
      long own = whole - (countedNanos - countedBefore);
      countedNanos += own;
      context
          .session(TransactionCounters.class)
          .addCall(routine.oid(), isOutermost ? whole : 0, own);
      return result;
    } finally {
      if (isOutermost) {
        running.remove(routine.oid());
      }
    }
  }
}
