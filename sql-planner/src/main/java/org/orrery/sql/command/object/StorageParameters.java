package org.orrery.sql.command.object;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.BooleanWords;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;

/**
 * PostgreSQL's storage parameters of tables and indexes: checked and kept, for nothing but to be
 * shown.
 */
public final class StorageParameters {

  private static final long INT_MAX = Integer.MAX_VALUE;
  private static final Kind FLAG = new Kind.Flag();
  private static final Kind FILL = new Kind.Whole(10, 100);
  private static final Kind AGE = new Kind.Whole(0, 2_000_000_000);
  private static final Kind COUNT = new Kind.Whole(0, INT_MAX);
  private static final Kind COUNT_OR_NONE = new Kind.Whole(-1, INT_MAX);
  private static final Kind FACTOR = new Kind.Real(0, 100);

  /** The parameters of tables and materialized views. */
  public static final Map<String, Kind> OF_TABLES =
      Map.ofEntries(
          entry("fillfactor", FILL),
          entry("autovacuum_enabled", FLAG),
          entry("autovacuum_vacuum_threshold", COUNT),
          entry("autovacuum_vacuum_insert_threshold", COUNT_OR_NONE),
          entry("autovacuum_analyze_threshold", COUNT),
          entry("autovacuum_vacuum_scale_factor", FACTOR),
          entry("autovacuum_vacuum_insert_scale_factor", FACTOR),
          entry("autovacuum_analyze_scale_factor", FACTOR),
          entry("autovacuum_vacuum_cost_delay", FACTOR),
          entry("autovacuum_vacuum_cost_limit", new Kind.Whole(1, 10_000)),
          entry("autovacuum_freeze_min_age", new Kind.Whole(0, 1_000_000_000)),
          entry("autovacuum_freeze_max_age", new Kind.Whole(100_000, 2_000_000_000)),
          entry("autovacuum_freeze_table_age", AGE),
          entry("autovacuum_multixact_freeze_min_age", new Kind.Whole(0, 1_000_000_000)),
          entry("autovacuum_multixact_freeze_max_age", new Kind.Whole(10_000, 2_000_000_000)),
          entry("autovacuum_multixact_freeze_table_age", AGE),
          entry("log_autovacuum_min_duration", COUNT_OR_NONE),
          entry("parallel_workers", new Kind.Whole(0, 1024)),
          entry("toast_tuple_target", new Kind.Whole(128, 8160)),
          entry("user_catalog_table", FLAG),
          entry("vacuum_index_cleanup", new Kind.Word(List.of("on", "off", "auto"))),
          entry("vacuum_truncate", FLAG));

  private static final Map<String, Kind> OF_BTREE =
      Map.of("fillfactor", FILL, "deduplicate_items", FLAG);
  private static final Map<String, Map<String, Kind>> OF_INDEXES =
      Map.of(
          "hash",
          Map.of("fillfactor", FILL),
          "spgist",
          Map.of("fillfactor", FILL),
          "gist",
          Map.of("fillfactor", FILL, "buffering", new Kind.Word(List.of("on", "off", "auto"))),
          "gin",
          Map.of("fastupdate", FLAG, "gin_pending_list_limit", new Kind.Whole(64, INT_MAX)),
          "brin",
          Map.of("autosummarize", FLAG, "pages_per_range", new Kind.Whole(1, 131_072)),
          "bloom",
          ofBloom());

  /** What a parameter's value is. */
  public sealed interface Kind {

    /** A boolean. */
    record Flag() implements Kind {}

    /** A whole number, bounds included. */
    record Whole(long least, long greatest) implements Kind {}

    /** A number, bounds included. */
    record Real(double least, double greatest) implements Kind {}

    /** One of some words. */
    record Word(List<String> words) implements Kind {}
  }

  private StorageParameters() {}

  /** The bits of a signature, and of each of up to 32 columns in it. */
  private static Map<String, Kind> ofBloom() {
    var kinds = new HashMap<String, Kind>(Map.of("length", new Kind.Whole(1, 4096)));
    for (int column = 1; column <= 32; column++) {
      kinds.put("col" + column, new Kind.Whole(1, 4095));
    }
    return Map.copyOf(kinds);
  }

  /** Whether a parameter of tables concerns only their maintenance, so that writes may go on. */
  public static boolean isOfMaintenance(Option option) {
    return !TimescaleOptions.isOurs(option)
        && OF_TABLES.containsKey(option.name())
        && !option.name().equals("user_catalog_table");
  }

  /** The parameters that an index by a method may have. */
  public static Map<String, Kind> ofIndex(String method) {
    return OF_INDEXES.getOrDefault(method, OF_BTREE);
  }

  /** The options of an operator class; {@code 22023} for a class without any. */
  public static Map<String, Kind> ofClass(String method, String name) {
    if (method.equals("brin") && name.endsWith("_bloom_ops")) {
      return Map.of(
          "n_distinct_per_range",
          new Kind.Real(-1, INT_MAX),
          "false_positive_rate",
          new Kind.Real(0.0001, 0.25));
    } else if (method.equals("brin") && name.endsWith("_minmax_multi_ops")) {
      return Map.of("values_per_range", new Kind.Whole(8, 256));
    } else if (name.equals("gist__int_ops")) {
      return Map.of("numranges", new Kind.Whole(1, 252));
    } else if (method.equals("gist") && (name.equals("tsvector_ops") || name.startsWith("gist_"))) {
      return Map.of("siglen", new Kind.Whole(1, 2024));
    }
    throw Errors.invalidParameter("operator class " + name + " has no options");
  }

  /** Leaves out {@code oids = false}, which dumps of old releases say of every table. */
  public static List<Option> withoutOids(List<Option> options) {
    var others = new ArrayList<Option>();
    for (Option option : options) {
      if (option.namespace() != null || !option.name().equals("oids")) {
        others.add(option);
      } else if (BooleanWords.isOn(Objects.requireNonNullElse(option.text(), "true"))) {
        throw OrreryException.notSupported("tables declared WITH OIDS are not supported");
      }
    }
    return others;
  }

  /** The parameters of TOAST after SET or WITH. */
  public static List<String> setOfToast(List<String> before, List<Option> options) {
    var known = new HashMap<>(OF_TABLES);
    known.keySet().removeIf(name -> !name.contains("vacuum") || name.contains("analyze"));
    return set(before, ofToast(options), known);
  }

  /** The options that concern TOAST, without their namespace. */
  public static List<Option> ofToast(List<Option> options) {
    return options.stream()
        .filter(each -> "toast".equals(each.namespace()))
        .map(each -> new Option(null, each.name(), each.value(), each.position()))
        .toList();
  }

  /** Refuses parameters of a namespace that is not TOAST's. */
  public static void checkNamespaces(List<Option> options) {
    for (Option option : options) {
      String namespace = option.namespace();
      if (namespace != null && !namespace.equals("toast")) {
        throw Errors.invalidParameter("unrecognized parameter namespace \"" + namespace + "\"");
      }
    }
  }

  /**
   * Parameters after SET or WITH; parameters with a namespace are left out.
   *
   * @throws OrreryException {@code 22023} for one that is unknown, given twice or out of bounds
   */
  public static List<String> set(
      List<String> before, List<Option> options, Map<String, Kind> known) {
    var names = new HashSet<String>();
    var added = new ArrayList<String>();
    for (Option option : options) {
      if (option.namespace() != null) {
        continue;
      }
      String name = option.name();
      Kind kind = known.get(name);
      if (kind == null) {
        throw Errors.invalidParameter("unrecognized parameter \"" + name + "\"");
      } else if (!names.add(name)) {
        throw Errors.invalidParameter("parameter \"" + name + "\" specified more than once");
      }
      String value = Objects.requireNonNullElse(option.text(), "true");
      check(name, kind, value);
      added.add(name + "=" + value);
    }
    return Stream.concat(without(before, names).stream(), added.stream()).toList();
  }

  /** Parameters after RESET, which takes names that there are not too. */
  public static List<String> reset(List<String> before, List<Option> options) {
    if (options.stream().anyMatch(option -> option.value() != null)) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "RESET must not include values for parameters");
    }
    return without(
        before,
        options.stream()
            .filter(option -> option.namespace() == null)
            .map(Option::name)
            .collect(Collectors.toSet()));
  }

  private static List<String> without(List<String> parameters, Set<String> names) {
    Predicate<String> isNamed = each -> names.contains(each.substring(0, each.indexOf('=')));
    return parameters.stream().filter(isNamed.negate()).toList();
  }

  private static void check(String name, Kind kind, String value) {
    switch (kind) {
      case Kind.Flag _ -> {
        String _ = flag(name, value);
      }
      case Kind.Whole(long least, long greatest) -> {
        double number = number(name, "integer", value);
        if (number < least || number > greatest) {
          throw outOfBounds(name, value, Long.toString(least), Long.toString(greatest));
        }
      }
      case Kind.Real(double least, double greatest) -> {
        double number = number(name, "floating point", value);
        if (number < least || number > greatest) {
          throw outOfBounds(name, value, "%f".formatted(least), "%f".formatted(greatest));
        }
      }
      case Kind.Word(List<String> words) -> {
        String word = value.toLowerCase(Locale.ROOT);
        if (!words.contains(word)
            && !(name.equals("vacuum_index_cleanup") && BooleanWords.parse(word) != null)) {
          throw Errors.invalidParameter("invalid value for enum option \"" + name + "\": " + value)
              .withDetail("Valid values are \"on\", \"off\", and \"auto\".");
        }
      }
    }
  }

  private static double number(String name, String type, String value) {
    try {
      return Double.parseDouble(value);
    } catch (NumberFormatException e) {
      throw Errors.invalidParameter(
              "invalid value for " + type + " option \"" + name + "\": " + value)
          .causedBy(e);
    }
  }

  private static OrreryException outOfBounds(
      String name, String value, String least, String greatest) {
    return Errors.invalidParameter("value " + value + " out of bounds for option \"" + name + "\"")
        .withDetail("Valid values are between \"" + least + "\" and \"" + greatest + "\".");
  }

  /** A boolean as it was written; {@code 22023} for what is none. */
  public static String flag(String name, String value) {
    if (BooleanWords.parse(value) == null) {
      throw Errors.invalidParameter("invalid value for boolean option \"" + name + "\": " + value);
    }
    return value;
  }
}
