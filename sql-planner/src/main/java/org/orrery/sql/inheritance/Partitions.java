package org.orrery.sql.inheritance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.PartitionKey.Part;
import org.orrery.sql.catalog.TableEntry;

/**
 * What the rows of partitions meet, as SQL over their columns, which have the names that they have
 * in the partitioned table. Routing, checks and {@code pg_get_partition_constraintdef} are all made
 * of it. Conditions are never NULL.
 */
public final class Partitions {

  private Partitions() {}

  /** What rows meet to be of a partition, of its parent and so on; null for another table. */
  public static @Nullable String condition(Catalog catalog, TableEntry table) {
    InheritanceEntry inheritance = catalog.inheritance(table.oid());
    return inheritance == null || inheritance.bound() == null ? null : all(terms(catalog, table));
  }

  /** What rows of a partitioned table meet to be within a bound. */
  public static String condition(Catalog catalog, TableEntry parent, PartitionBound bound) {
    return all(terms(catalog, parent, bound));
  }

  private static List<String> terms(Catalog catalog, TableEntry table) {
    InheritanceEntry inheritance = catalog.inheritance(table.oid());
    PartitionBound bound = inheritance == null ? null : inheritance.bound();
    var terms = new ArrayList<String>();
    if (inheritance != null
        && bound != null
        && catalog.relation(inheritance.parents().getFirst()) instanceof TableEntry parent) {
      terms.addAll(terms(catalog, parent));
      terms.addAll(terms(catalog, parent, bound));
    }
    return terms;
  }

  /** The conditions that all hold within a bound. */
  private static List<String> terms(Catalog catalog, TableEntry parent, PartitionBound bound) {
    PartitionKey key = catalog.partitionKey(parent.oid());
    List<Part> columns = key == null ? List.of() : key.parts(parent);
    List<String> collations =
        columns.stream()
            .map(part -> ColumnCollations.clause(catalog, part.collationOid(parent)))
            .toList();
    return switch (bound) {
      case PartitionBound.Default _ ->
          rest(columns, collations, PartitionOrder.bounds(catalog, parent));
      case PartitionBound.In(List<String> values) -> in(columns.getFirst(), values);
      case PartitionBound.Range range ->
          Stream.concat(notNull(columns), range(columns, collations, range).stream()).toList();
      case PartitionBound.Hash(int modulus, int remainder) ->
          List.of(
              "satisfies_hash_partition('%s'::oid, %d, %d, %s)"
                  .formatted(
                      Integer.toUnsignedString(parent.oid()),
                      modulus,
                      remainder,
                      columns.stream().map(Part::sql).collect(Collectors.joining(", "))));
    };
  }

  /** What no partition but the default one has. */
  private static List<String> rest(
      List<Part> columns, List<String> collations, List<PartitionBound> bounds) {
    var values = new ArrayList<String>();
    var ranges = new ArrayList<String>();
    for (PartitionBound bound : bounds) {
      if (bound instanceof PartitionBound.In(List<String> listed)) {
        values.addAll(listed);
      } else if (bound instanceof PartitionBound.Range range) {
        List<String> terms = range(columns, collations, range);
        ranges.add(all(terms.isEmpty() ? notNull(columns).toList() : terms));
      }
    }
    if (values.isEmpty() && ranges.isEmpty()) {
      return List.of();
    }
    Part first = columns.getFirst();
    List<String> others =
        ranges.isEmpty()
            ? in(first, PartitionOrder.sorted(first.type(), values))
            : Stream.concat(notNull(columns), Stream.of(any(ranges))).toList();
    return List.of("(NOT " + all(others) + ")");
  }

  private static List<String> in(Part column, List<String> values) {
    List<String> known = values.stream().filter(value -> !value.equals("NULL")).toList();
    String isNull = nullTest(column, true);
    if (known.isEmpty()) {
      return List.of(isNull);
    }
    String isKnown =
        known.size() == 1 || column.type().isArray() || column.type().array() == null
            ? any(known.stream().map(value -> compared(column, "=", value, "")).toList())
            : known.stream()
                .map(value -> typed(column, value))
                .collect(Collectors.joining(", ", "(" + operand(column) + " = ANY (ARRAY[", "]))"));
    return known.size() == values.size()
        ? List.of(nullTest(column, false), isKnown)
        : List.of(any(List.of(isNull, isKnown)));
  }

  private static Stream<String> notNull(List<Part> columns) {
    return columns.stream().map(column -> nullTest(column, false));
  }

  /** IS NULL would look into the fields of a composite key. */
  private static String nullTest(Part column, boolean isNull) {
    String test =
        column.type().isRow() ? (isNull ? "NOT " : "") + "DISTINCT FROM " : isNull ? "" : "NOT ";
    return "(" + column.sql() + " IS " + test + "NULL)";
  }

  /** The conditions of a range for a key without NULLs. */
  private static List<String> range(
      List<Part> columns, List<String> collations, PartitionBound.Range range) {
    var terms = new ArrayList<String>();
    int first = 0;
    while (first < columns.size() - 1
        && !PartitionBound.isOpen(range.from().get(first))
        && range.from().get(first).equals(range.to().get(first))) {
      terms.add(compared(columns.get(first), "=", range.from().get(first), collations.get(first)));
      first++;
    }
    for (List<String> ways :
        List.of(
            ways(columns, collations, range.from(), first, true),
            ways(columns, collations, range.to(), first, false))) {
      if (!ways.isEmpty()) {
        terms.add(any(ways));
      }
    }
    return terms;
  }

  /** The ways to be on the inner side of an edge: one for each column that can differ first. */
  private static List<String> ways(
      List<Part> columns, List<String> collations, List<String> edge, int first, boolean isLower) {
    var ways = new ArrayList<String>();
    var equal = new ArrayList<String>();
    for (int i = first; i < edge.size() && !PartitionBound.isOpen(edge.get(i)); i++) {
      boolean isIncluded =
          i == edge.size() - 1
              ? isLower
              : edge.get(i + 1).equals(isLower ? PartitionBound.MIN : PartitionBound.MAX);
      var terms = new ArrayList<>(equal);
      terms.add(
          compared(
              columns.get(i),
              (isLower ? ">" : "<") + (isIncluded ? "=" : ""),
              edge.get(i),
              collations.get(i)));
      ways.add(all(terms));
      equal.add(compared(columns.get(i), "=", edge.get(i), collations.get(i)));
    }
    return ways;
  }

  private static String compared(Part column, String operator, String literal, String collate) {
    return "(%s %s %s%s)".formatted(operand(column), operator, typed(column, literal), collate);
  }

  private static String operand(Part column) {
    return column.type() == BuiltinTypes.VARCHAR ? "(" + column.sql() + ")::text" : column.sql();
  }

  private static String all(List<String> terms) {
    return terms.isEmpty() ? "true" : joined(" AND ", terms);
  }

  private static String any(List<String> terms) {
    return joined(" OR ", terms);
  }

  private static String joined(String operator, List<String> terms) {
    return terms.size() == 1 ? terms.getFirst() : "(" + String.join(operator, terms) + ")";
  }

  private static String typed(Part column, String literal) {
    return column.typmod() >= 0 && literal.startsWith("'") && !column.type().isDefined()
        ? literal + "::" + TypeNames.format(column.type(), column.typmod())
        : typed(column.type(), literal);
  }

  /** A literal with its type where it has none of its own. */
  static String typed(SqlType type, String literal) {
    return literal.startsWith("'")
        ? literal
            + "::"
            + (type.isDefined()
                ? OidNames.quoted(type.oid())
                : type == BuiltinTypes.BPCHAR
                    ? "bpchar"
                    : type == BuiltinTypes.BIT ? "\"bit\"" : TypeNames.format(type, -1))
        : literal;
  }
}
