package org.orrery.sql.command.maintenance;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.UtilityStatement.Vacuum;

/**
 * The options of VACUUM and ANALYZE that have an effect. The others steer work that storage does by
 * itself, and are only checked.
 *
 * @param isVacuum whether the statement is VACUUM
 * @param isAnalyze whether statistics of columns are gathered
 * @param skipsLocked whether a table is left out when its lock is not free
 */
record VacuumOptions(boolean isVacuum, boolean isFull, boolean isAnalyze, boolean skipsLocked) {

  private static final int WORKERS_MAX = 1024;
  private static final Set<String> OF_BOTH = Set.of("verbose", "skip_locked");
  private static final Set<String> OF_VACUUM =
      Set.of(
          "analyze",
          "freeze",
          "full",
          "disable_page_skipping",
          "index_cleanup",
          "process_toast",
          "truncate");

  /** Reads the options of a statement; {@code 42601} or {@code 0A000} for wrong ones. */
  static VacuumOptions of(Vacuum vacuum) {
    boolean isVacuum = !vacuum.analyzeOnly();
    var given = new HashMap<String, Boolean>();
    for (Option option : vacuum.options()) {
      String name = option.name();
      if (isVacuum && name.equals("parallel")) {
        given.put(name, workers(option) > 0);
      } else if (OF_BOTH.contains(name) || (isVacuum && OF_VACUUM.contains(name))) {
        boolean isAuto = name.equals("index_cleanup") && "auto".equalsIgnoreCase(option.text());
        given.put(name, isAuto || option.isOn());
      } else {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR,
                "unrecognized %s option \"%s\"",
                isVacuum ? "VACUUM" : "ANALYZE",
                name)
            .at(option.position());
      }
    }
    boolean isFull = given.getOrDefault("full", false);
    if (isFull) {
      checkFull(given);
    }
    boolean isAnalyze = !isVacuum || given.getOrDefault("analyze", false);
    if (!isAnalyze && vacuum.targets().stream().anyMatch(each -> !each.columns().isEmpty())) {
      throw OrreryException.notSupported(
          "ANALYZE option must be specified when a column list is provided");
    }
    return new VacuumOptions(isVacuum, isFull, isAnalyze, given.getOrDefault("skip_locked", false));
  }

  private static void checkFull(Map<String, Boolean> given) {
    if (given.getOrDefault("parallel", false)) {
      throw OrreryException.notSupported("VACUUM FULL cannot be performed in parallel");
    }
    if (given.getOrDefault("disable_page_skipping", false)) {
      throw OrreryException.notSupported(
          "VACUUM option DISABLE_PAGE_SKIPPING cannot be used with FULL");
    }
    if (!given.getOrDefault("process_toast", true)) {
      throw OrreryException.notSupported("PROCESS_TOAST required with VACUUM FULL");
    }
  }

  private static int workers(Option option) {
    if (option.value() == null) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "parallel option requires a value between 0 and %d",
              WORKERS_MAX)
          .at(option.position());
    }
    if (!(option.value() instanceof Expression.IntegerLiteral number)) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "parallel requires an integer value");
    }
    if (number.value() < 0 || number.value() > WORKERS_MAX) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "parallel workers for vacuum must be between 0 and %d",
              WORKERS_MAX)
          .at(option.position());
    }
    return number.value();
  }

  /** What warnings call the work. */
  String verb() {
    return isVacuum ? "vacuum" : "analyze";
  }
}
