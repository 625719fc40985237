package org.orrery.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The code has the values that {@code docs/limits.md} and {@code docs/design/tuning.md} say. */
class LimitsTest {

  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private static final Pattern CONSTANT = Pattern.compile("(?:(\\w+)\\.)?([A-Z][A-Z0-9_]+)");

  private static final Pattern NUMBER =
      Pattern.compile("(\\d[\\d,]*(?:\\.\\d+)?)(?: (KiB|MiB|Mi|GiB|TiB|s|min|ms)\\b)?");

  private static final Pattern REFUSAL =
      Pattern.compile(
          "tooDeep\\(|SqlState\\.(PROGRAM_LIMIT_EXCEEDED|STATEMENT_TOO_COMPLEX|TOO_MANY_\\w+)\\b");

  private static final Pattern MAXIMUM = Pattern.compile("\\b[A-Z][A-Z0-9_]*_MAX\\b");

  /**
   * Classes that name these errors without a limit of their own: what they refuse has no number, or
   * another class says how much is allowed.
   */
  private static final Set<String> WITHOUT_A_LIMIT =
      Set.of(
          "ArrayParser",
          "ErrorReports",
          "Interpreter",
          "LocalLog",
          "OrreryException",
          "ShardCompactor",
          "SqlPlanner",
          "SqlState",
          "TupleIds");

  private static final Map<String, Double> UNITS =
      Map.of(
          "KiB", 0x1p10, "MiB", 0x1p20, "Mi", 0x1p20, "GiB", 0x1p30, "TiB", 0x1p40, "s", 1e9, "min",
          60e9, "ms", 1e6);

  private static List<String[]> rows(String... pages) {
    return Stream.of(pages)
        .flatMap(page -> SourceTree.read(SourceTree.root().resolve("docs").resolve(page)).lines())
        .filter(line -> line.startsWith("| "))
        .map(line -> line.split("\\|", -1))
        .toList();
  }

  @Test
  void constantsHaveTheValuesThatThePageSays() throws ReflectiveOperationException {
    Map<String, Path> files = new HashMap<>();
    SourceTree.javaFiles("main").forEach(file -> files.put(className(file), file));
    var wrong = new ArrayList<String>();
    for (String[] row : rows("limits.md", "design/tuning.md")) {
      String holder = "";
      for (String code : codeWords(row[3])) {
        var constant = CONSTANT.matcher(code);
        int dot = code.indexOf('.');
        holder = dot < 0 ? holder : code.substring(0, dot);
        if (constant.matches()) {
          Double value = value(files.get(holder), constant.group(2));
          if (value != null && values(row[2]).stream().noneMatch(each -> isSame(each, value))) {
            wrong.add("%s.%s is %.0f:%s".formatted(holder, constant.group(2), value, row[2]));
          }
        }
      }
    }

    assertThat(wrong).isEmpty();
  }

  private static List<String> codeWords(String cell) {
    return CODE.matcher(cell).results().map(match -> match.group(1)).toList();
  }

  /** The numbers of a cell; times in nanoseconds. */
  private static List<Double> values(String cell) {
    return NUMBER.matcher(cell).results().map(LimitsTest::value).toList();
  }

  private static double value(MatchResult number) {
    String unit = number.group(2);
    return Double.parseDouble(number.group(1).replace(",", ""))
        * (unit == null ? 1 : Objects.requireNonNull(UNITS.get(unit)));
  }

  /** A constant's value; null when it is no number. Fails when there is no such constant. */
  private static @Nullable Double value(@Nullable Path holder, String name)
      throws ReflectiveOperationException {
    if (holder == null) {
      throw new AssertionError("no class has " + name + ", which the documents name");
    }
    String file = SourceTree.name(holder).replace('/', '.');
    String type = file.substring(file.indexOf("org.orrery"), file.length() - ".java".length());
    Field field = Class.forName(type).getDeclaredField(name);
    assertThat(Modifier.isStatic(field.getModifiers())).isTrue();
    field.setAccessible(true);
    return switch (field.get(null)) {
      case Duration duration -> (double) duration.toNanos();
      case Number number -> number.doubleValue();
      default -> null;
    };
  }

  /** A maximum may be the last number below the one that a page says. */
  private static boolean isSame(double said, double value) {
    return said == value || (said > 1e6 && Math.abs(said - value) / said < 1e-8);
  }

  @Test
  void whatIsRefusedHasARow() {
    Set<String> named = new HashSet<>();
    rows("limits.md")
        .forEach(
            row -> codeWords(row[3]).forEach(code -> named.addAll(List.of(code.split("\\.")))));
    var missing = new TreeSet<String>();
    for (Path file : SourceTree.javaFiles("main")) {
      String source = SourceTree.read(file);
      String name = className(file);
      boolean isNamed =
          named.contains(name)
              || MAXIMUM.matcher(source).results().anyMatch(m -> named.contains(m.group()));
      if (REFUSAL.matcher(source).find() && !isNamed && !WITHOUT_A_LIMIT.contains(name)) {
        missing.add(name);
      }
    }

    assertThat(missing).isEmpty();
  }

  private static String className(Path file) {
    return file.getFileName().toString().replace(".java", "");
  }
}
