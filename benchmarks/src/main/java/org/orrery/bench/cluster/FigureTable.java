package org.orrery.bench.cluster;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Figures by name and setup. Each is told when it is known, and all as a table at the end. */
final class FigureTable {

  private final Map<String, Map<Setup, String>> rows = new LinkedHashMap<>();
  private final PrintWriter out;

  FigureTable(PrintWriter out) {
    this.out = out;
  }

  @FormatMethod
  void put(Setup setup, String figure, @FormatString String format, Object... values) {
    String value = String.format(Locale.ROOT, format, values);
    rows.computeIfAbsent(figure, _ -> new EnumMap<>(Setup.class)).put(setup, value);
    out.println(setup + ": " + figure + ": " + value);
    out.flush();
  }

  /** Prints Markdown, as docs/benchmarks.md takes it. */
  void print() {
    out.println();
    out.println("| figure | three nodes | one node | PostgreSQL, two standbys |");
    out.println("|---|---|---|---|");
    rows.forEach(
        (figure, values) -> {
          out.print("| " + figure + " |");
          for (Setup setup : Setup.values()) {
            out.print(" " + values.getOrDefault(setup, "") + " |");
          }
          out.println();
        });
    out.flush();
  }
}
