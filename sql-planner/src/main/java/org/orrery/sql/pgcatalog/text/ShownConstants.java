package org.orrery.sql.pgcatalog.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.inheritance.TableTree;

/**
 * Shows stored constants as a session writes values. The catalog keeps times in UTC and in ISO's
 * style, and roles by number. PostgreSQL shows the session's zone and styles, and names.
 */
public final class ShownConstants {

  private static final Map<String, SqlType> TYPES =
      Map.of(
          "timestamp with time zone",
          BuiltinTypes.TIMESTAMPTZ,
          "timestamp without time zone",
          BuiltinTypes.TIMESTAMP,
          "date",
          BuiltinTypes.DATE,
          "interval",
          BuiltinTypes.INTERVAL,
          "tstzrange",
          BuiltinTypes.TSTZRANGE,
          "tsrange",
          BuiltinTypes.TSRANGE,
          "daterange",
          BuiltinTypes.DATERANGE,
          "aclitem",
          BuiltinTypes.ACLITEM);

  /** A quoted identifier, or a literal with its cast if that is to one of {@link #TYPES}. */
  private static final Pattern CONSTANT =
      Pattern.compile(
          "\"[^\"]*+\"|'([^']*+)'(?:::(timestamp(?:\\(\\d\\))? with(?:out)? time zone"
              + "|date|interval|aclitem|(?:tstz|ts|date)range)(?![\\w$.])(\\[])?)?");

  /** Former releases kept constants as they were written, such as {@code 'now'}. */
  private static final Pattern ISO_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  private static final Pattern GRANTOR_NUMBER = Pattern.compile("/\\d");

  private ShownConstants() {}

  /** A stored expression, or a statement around one, with its constants in a session's formats. */
  public static String in(String sql, FormatSettings format) {
    return CONSTANT
        .matcher(sql)
        .replaceAll(
            match -> {
              String shown = match.group();
              if (match.group(2) != null) {
                SqlType named =
                    Objects.requireNonNull(TYPES.get(match.group(2).replaceAll("\\(\\d\\)", "")));
                SqlType type =
                    match.group(3) == null ? named : Objects.requireNonNull(named.array());
                shown =
                    "'"
                        + text(match.group(1), type, format).replace("'", "''")
                        + shown.substring(match.end(1) - match.start());
              }
              return Matcher.quoteReplacement(shown);
            });
  }

  /** The bound of a partition, whose values have no casts, in a session's formats. */
  public static String bound(Catalog catalog, InheritanceEntry partition, FormatSettings format) {
    int parent = partition.parents().getFirst();
    TableEntry table = TableTree.table(catalog, parent);
    List<PartitionKey.Part> key = Objects.requireNonNull(catalog.partitionKey(parent)).parts(table);
    PartitionBound stored = Objects.requireNonNull(partition.bound());
    PartitionBound shown =
        switch (stored) {
          case PartitionBound.In(List<String> values) ->
              new PartitionBound.In(values(values, table, key, format));
          case PartitionBound.Range(List<String> from, List<String> to) ->
              new PartitionBound.Range(
                  values(from, table, key, format), values(to, table, key, format));
          case PartitionBound.Default _, PartitionBound.Hash _ -> stored;
        };
    return shown.sql();
  }

  /** A list's values all belong to the key's one part. */
  private static List<String> values(
      List<String> stored, TableEntry table, List<PartitionKey.Part> key, FormatSettings format) {
    var shown = new ArrayList<String>();
    for (String value : stored) {
      PartitionKey.Part part = key.get(shown.size() % key.size());
      SqlType type = part.type().base();
      boolean isOfDomain = part.column() != 0 && table.column(part.column()).domainOid() != 0;
      shown.add(
          value.startsWith("'") && TYPES.containsValue(type)
              ? "'" + text(value.substring(1, value.length() - 1), type, format) + "'"
              : isOfDomain ? quoted(value) : value);
    }
    return shown;
  }

  /** PostgreSQL writes numbers and booleans bare only if they have no domain. */
  private static String quoted(String value) {
    return switch (value) {
      case "true" -> "'t'";
      case "false" -> "'f'";
      default -> Character.isDigit(value.charAt(0)) ? "'" + value + "'" : value;
    };
  }

  private static String text(String stored, SqlType type, FormatSettings format) {
    SqlType element = type.isArray() ? type.element() : type;
    boolean isShown =
        element == BuiltinTypes.INTERVAL
            ? format.intervalStyle() == FormatSettings.DEFAULT.intervalStyle()
            : !(element == BuiltinTypes.ACLITEM ? GRANTOR_NUMBER : ISO_DATE).matcher(stored).find();
    if (isShown) {
      return stored;
    }
    Vector value = Vector.allocate(type.kind(), 1);
    byte[] bytes = stored.getBytes(StandardCharsets.UTF_8);
    type.codec().parseText(bytes, 0, bytes.length, Typmods.NONE, format.forStoredText(), value, 0);
    var sink = new ByteSink(32);
    type.codec().formatText(value, 0, format, sink);
    return sink.toString();
  }
}
