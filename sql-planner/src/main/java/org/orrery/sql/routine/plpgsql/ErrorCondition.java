package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * The errors that a handler catches.
 *
 * @param codes SQLSTATEs; codes that end in {@code 000} stand for their classes; none for OTHERS
 */
record ErrorCondition(List<String> codes) {

  static final ErrorCondition OTHERS = new ErrorCondition(List.of());

  /** The class of SQLSTATEs that warnings have. */
  private static final String WARNINGS = "01";

  /**
   * The condition of a name.
   *
   * @throws OrreryException {@code 42704} when there is none
   */
  static ErrorCondition named(String name) {
    if (name.equals("others")) {
      return OTHERS;
    }
    return new ErrorCondition(codes(name));
  }

  /** The SQLSTATEs of a condition's name. */
  static List<String> codes(String name) {
    String wanted = name.toUpperCase(Locale.ROOT);
    var codes = new ArrayList<String>();
    for (SqlState state : SqlState.values()) {
      boolean isIt =
          state.name().equals(wanted) || state.name().equals(wanted + "_" + state.code());
      if (isIt && !codes.contains(state.code())) {
        // RAISE takes the first code, and string_data_right_truncation is a warning's name too.
        codes.removeIf(code -> code.startsWith(WARNINGS));
        codes.add(state.code());
      }
    }
    if (codes.isEmpty()) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "unrecognized exception condition \"%s\"", name);
    }
    return codes;
  }

  boolean matches(OrreryException error) {
    if (codes.isEmpty()) {
      return error.state() != SqlState.QUERY_CANCELED && error.state() != SqlState.ASSERT_FAILURE;
    }
    String code = error.code();
    return codes.stream()
        .anyMatch(
            each ->
                each.equals(code)
                    || (each.endsWith("000") && code.startsWith(each.substring(0, 2))));
  }
}
