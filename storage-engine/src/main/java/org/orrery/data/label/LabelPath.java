package org.orrery.data.label;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** A value of {@code ltree}: labels of letters, digits and underscores, with dots between them. */
public final class LabelPath {

  /** The most labels of a path, as in PostgreSQL. */
  static final int LEVELS_MAX = 65_535;

  private LabelPath() {}

  /** The labels of a valid path. */
  public static List<String> labels(String path) {
    var labels = new ArrayList<String>();
    for (int start = 0; start < path.length(); ) {
      int dot = path.indexOf('.', start);
      int end = dot < 0 ? path.length() : dot;
      labels.add(path.substring(start, end));
      start = end + 1;
    }
    return labels;
  }

  /**
   * A text that is a path.
   *
   * @throws OrreryException {@code 42601} for another text
   */
  public static String checked(String text) {
    var reader = new LabelReader(text, "ltree");
    int count = 0;
    while (count == 0 ? !reader.isAtEnd() : reader.takes('.')) {
      String _ = reader.label();
      count++;
    }
    reader.requireEnd();
    if (count > LEVELS_MAX) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "number of ltree labels (%d) exceeds the maximum allowed (%d)",
          count,
          LEVELS_MAX);
    }
    return text;
  }

  /** Whether a path is another or one of its ancestors. */
  public static boolean leadsTo(String ancestor, String path) {
    return path.startsWith(ancestor)
        && (ancestor.isEmpty()
            || path.length() == ancestor.length()
            || path.charAt(ancestor.length()) == '.');
  }
}
