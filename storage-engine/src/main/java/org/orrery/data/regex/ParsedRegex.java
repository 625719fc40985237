package org.orrery.data.regex;

import java.util.List;

/**
 * An expression as the parser has read it.
 *
 * @param hasInnerEdges whether a constraint asks for the edges of words or lines
 */
record ParsedRegex(
    Node root,
    List<CharSet> sets,
    List<Lookaround> lookarounds,
    int groupCount,
    boolean hasInnerEdges) {

  /** A constraint that the text after or before a position matches, or does not. */
  record Lookaround(Node body, boolean isAhead, boolean isNegated) {}
}
