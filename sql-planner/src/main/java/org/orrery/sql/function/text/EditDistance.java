package org.orrery.sql.function.text;

/** Levenshtein's distance: the cheapest way to edit one text into another. */
public final class EditDistance {

  private EditDistance() {}

  /** The distance when every edit of a UTF-16 unit costs 1. */
  public static int of(String from, String to) {
    return of(from.chars().toArray(), to.chars().toArray(), 1, 1, 1);
  }

  /** The distance of two sequences of characters, with a cost for each sort of edit. */
  public static int of(int[] from, int[] to, int insertion, int deletion, int substitution) {
    var costs = new int[from.length + 1];
    for (int i = 0; i <= from.length; i++) {
      costs[i] = i * deletion;
    }
    for (int j = 1; j <= to.length; j++) {
      int diagonal = costs[0];
      costs[0] = j * insertion;
      for (int i = 1; i <= from.length; i++) {
        int replaced = diagonal + (from[i - 1] == to[j - 1] ? 0 : substitution);
        diagonal = costs[i];
        costs[i] = Math.min(Math.min(costs[i] + insertion, costs[i - 1] + deletion), replaced);
      }
    }
    return costs[from.length];
  }
}
