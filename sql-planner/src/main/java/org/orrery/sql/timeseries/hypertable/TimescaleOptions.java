package org.orrery.sql.timeseries.hypertable;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.BooleanWords;
import org.orrery.sql.parser.ast.Option;

/**
 * The options in WITH and SET that begin with {@code timescaledb} or {@code tsdb}, by what they are
 * about: several have names from more than one release.
 */
public final class TimescaleOptions {

  private static final Set<String> PREFIXES = Set.of("timescaledb", "tsdb");

  /** What an option is about, with its name for messages. */
  public enum Topic {
    HYPERTABLE("hypertable"),
    PARTITION_COLUMN("partition_column"),
    CHUNK_INTERVAL("chunk_interval"),
    DEFAULT_INDEXES("create_default_indexes"),
    CHUNK_SCHEMA("associated_schema"),
    CHUNK_PREFIX("associated_table_prefix"),
    COLUMNSTORE("columnstore"),
    SEGMENT_BY("segmentby"),
    ORDER_BY("orderby"),
    MERGED_INTERVAL("compress_chunk_interval"),
    SPARSE_INDEX("sparse_index"),
    DIRECT_COMPRESS("direct_compress");

    private final String label;

    Topic(String label) {
      this.label = label;
    }
  }

  /** Further spellings, beside the names that messages use. */
  private static final Map<String, Topic> OTHER_NAMES =
      Map.ofEntries(
          Map.entry("partitioning_column", Topic.PARTITION_COLUMN),
          Map.entry("enable_columnstore", Topic.COLUMNSTORE),
          Map.entry("compress", Topic.COLUMNSTORE),
          Map.entry("segment_by", Topic.SEGMENT_BY),
          Map.entry("compress_segmentby", Topic.SEGMENT_BY),
          Map.entry("order_by", Topic.ORDER_BY),
          Map.entry("compress_orderby", Topic.ORDER_BY),
          Map.entry("compress_chunk_time_interval", Topic.MERGED_INTERVAL),
          Map.entry("index", Topic.SPARSE_INDEX),
          Map.entry("compress_index", Topic.SPARSE_INDEX),
          Map.entry("compress_sparse_index", Topic.SPARSE_INDEX));

  /** What TimescaleDB has and this server refuses. */
  private static final Set<String> REFUSED = Set.of("direct_compress_schedule_interval");

  private final Map<Topic, Option> options = new EnumMap<>(Topic.class);

  private TimescaleOptions() {}

  /** Whether an option belongs to the extension. */
  public static boolean isOurs(Option option) {
    return option.namespace() != null && PREFIXES.contains(option.namespace());
  }

  /** The options that do not belong to the extension. */
  public static List<Option> others(List<Option> all) {
    return all.stream().filter(option -> !isOurs(option)).toList();
  }

  /**
   * Picks the extension's options; others are not looked at.
   *
   * @param valid what may be set here
   * @throws OrreryException {@code 22023} for an unknown one, {@code 42P08} for one given twice
   */
  public static TimescaleOptions of(List<Option> all, Set<Topic> valid) {
    var found = new TimescaleOptions();
    for (Option option : all) {
      if (isOurs(option) && found.options.put(topic(option, valid), option) != null) {
        throw OrreryException.of(
            SqlState.AMBIGUOUS_PARAMETER, "duplicate parameter \"%s\"", written(option));
      }
    }
    return found;
  }

  private static Topic topic(Option option, Set<Topic> valid) {
    String name = name(option);
    for (Topic topic : valid) {
      if (topic.label.equals(name) || topic == OTHER_NAMES.get(name)) {
        return topic;
      }
    }
    if (REFUSED.contains(name)) {
      throw OrreryException.notSupported("table option \"timescaledb.%s\" is not supported", name)
          .at(option.position());
    }
    String names =
        EnumSet.copyOf(valid).stream().map(topic -> topic.label).collect(Collectors.joining(", "));
    throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "unrecognized parameter \"%s\"", written(option))
        .withHint("Valid timescaledb parameters are: " + names);
  }

  private static String name(Option option) {
    return option.name().toLowerCase(Locale.ROOT);
  }

  /** An option's name with the prefix that the statement has used. */
  private static String written(Option option) {
    return option.namespace() + "." + option.name();
  }

  /** Whether none was given. */
  public boolean isEmpty() {
    return options.isEmpty();
  }

  /** Whether one was given. */
  public boolean has(Topic topic) {
    return options.containsKey(topic);
  }

  /** Whether one of another topic was given. */
  public boolean hasOther(Topic topic) {
    return options.keySet().stream().anyMatch(each -> each != topic);
  }

  /** The option as it was written; null when it was not. */
  public @Nullable Option get(Topic topic) {
    return options.get(topic);
  }

  /** A boolean, {@code missing} when not given. */
  public boolean flag(Topic topic, boolean missing) {
    Option option = options.get(topic);
    return option == null ? missing : flag(option);
  }

  /** A text; null when not given. */
  public @Nullable String text(Topic topic) {
    Option option = options.get(topic);
    return option == null ? null : text(option);
  }

  /** A boolean as an option has it: true without a value; {@code 22023} for what is none. */
  public static boolean flag(Option option) {
    if (option.value() == null) {
      return true;
    }
    String name = written(option);
    String text = Objects.requireNonNullElse(option.text(), "").toLowerCase(Locale.ROOT);
    Boolean value = BooleanWords.parse(text);
    if (value == null) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "invalid value for %s '%s'", name, text)
          .withHint(name + " must be a valid bool");
    }
    return value;
  }

  /** The text of an option, which must have one. */
  public static String text(Option option) {
    String text = option.text();
    if (text == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "parameter \"%s\" must have a value", written(option));
    }
    return text;
  }
}
