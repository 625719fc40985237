package org.orrery.sql.routine.plpgsql;

import java.util.stream.Stream;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.session.PlanningAccess;

/** What {@code plpgsql.extra_warnings} and {@code plpgsql.extra_errors} turn on. */
enum ExtraCheck {
  SHADOWED_VARIABLES,
  TOO_MANY_ROWS,
  STRICT_MULTI_ASSIGNMENT;

  /** Whether a finding is an error. */
  private boolean isError(PlanningAccess session) {
    return isIn(session.settings().text("plpgsql.extra_errors"));
  }

  private boolean isIn(String checks) {
    return !checks.equals("none")
        && Stream.of(checks.split(",", -1))
            .map(String::strip)
            .anyMatch(each -> each.equalsIgnoreCase("all") || each.equalsIgnoreCase(name()));
  }

  /** Whether a finding is an error or a warning. */
  boolean isOn(PlanningAccess session) {
    return isError(session) || isIn(session.settings().text("plpgsql.extra_warnings"));
  }

  /** Throws a finding or warns of it; the check is on. */
  void report(PlanningAccess session, OrreryException finding) {
    if (isError(session)) {
      throw finding;
    }
    session.notice(
        new Notice(
            Notice.Severity.WARNING,
            finding.state(),
            finding.message(),
            finding.detail(),
            finding.hint()));
  }

  /** Tells of an assignment with more or fewer values than targets, if that is asked for. */
  static void unevenAssignment(PlanningAccess session) {
    if (STRICT_MULTI_ASSIGNMENT.isOn(session)) {
      String setting = STRICT_MULTI_ASSIGNMENT.isError(session) ? "extra_errors" : "extra_warnings";
      STRICT_MULTI_ASSIGNMENT.report(
          session,
          OrreryException.of(
                  SqlState.DATATYPE_MISMATCH,
                  "number of source and target fields in assignment does not match")
              .withDetail("strict_multi_assignment check of " + setting + " is active.")
              .withHint("Make sure the query returns the exact list of columns."));
    }
  }
}
