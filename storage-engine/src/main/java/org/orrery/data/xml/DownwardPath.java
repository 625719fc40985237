package org.orrery.data.xml;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the expressions of XPath that see nothing but their start and what is below it. */
final class DownwardPath {

  private static final String NAME = "[\\p{L}_][\\p{L}\\p{N}_.-]*+";

  private static final Pattern TOKEN =
      Pattern.compile(
          ("\\s*+(?:(?<name>%s(?::(?:%s|\\*))?|\\*)(?:\\s*+(?<use>\\(|::))?"
                  + "|(?<end>\"[^\"]*+\"|'[^']*+'|[0-9][0-9.]*+|\\.(?!\\.)[0-9]*+|[\\])])"
                  + "|(?<slash>//?)|[\\[(@,|+=!<>-])\\s*+")
              .formatted(NAME, NAME));

  /** The axes, tests of nodes and functions that stay below the node where they start. */
  private static final Set<String> DOWNWARD =
      Set.of(
          """
          self child attribute descendant descendant-or-self node text comment
          processing-instruction last position count local-name namespace-uri name string concat
          starts-with contains substring-before substring-after substring string-length
          normalize-space translate boolean not true false number sum floor ceiling round
          """
              .split("\\s"));

  private DownwardPath() {}

  /** Whether a valid expression is such; false in doubt. */
  static boolean is(String path) {
    Matcher token = TOKEN.matcher(path);
    // Behind an operand a name is an operator, such as "div", and a slash goes on with a path.
    boolean isBehindOperand = false;
    for (int at = 0; at < path.length(); at = token.end()) {
      if (!token.region(at, path.length()).lookingAt()) {
        return false;
      }
      String name = token.group("name");
      boolean isUsed = token.group("use") != null;
      if (!isBehindOperand
          && (token.group("slash") != null || (isUsed && !DOWNWARD.contains(name)))) {
        return false;
      }
      isBehindOperand = name == null ? token.group("end") != null : !isBehindOperand && !isUsed;
    }
    return true;
  }
}
