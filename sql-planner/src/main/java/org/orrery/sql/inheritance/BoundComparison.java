package org.orrery.sql.inheritance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;

/** Compares bounds of partitions, as SQL conditions without columns. */
public final class BoundComparison {

  private final List<SqlType> types;

  /** COLLATE for each part of the key, or nothing. */
  private final List<String> collations;

  BoundComparison(List<SqlType> types, List<String> collations) {
    this.types = types;
    this.collations = collations;
  }

  /** For the bounds of a partitioned table's partitions. */
  public static BoundComparison of(Catalog catalog, TableEntry parent) {
    List<PartitionKey.Part> parts =
        Objects.requireNonNull(catalog.partitionKey(parent.oid())).parts(parent);
    return new BoundComparison(
        parts.stream().map(PartitionKey.Part::type).toList(),
        parts.stream()
            .map(part -> ColumnCollations.clause(catalog, part.collationOid(parent)))
            .toList());
  }

  /**
   * Whether two bounds surely have no row in common, seen without SQL: by the first column, of a
   * type whose values are ordered as numbers. False when this does not tell.
   */
  public boolean areApart(PartitionBound a, PartitionBound b) {
    SqlType type = types.getFirst();
    if (type.variety() != SqlType.Variety.BASE || !TypeOrder.isOfLongs(type)) {
      return false;
    }
    if (a instanceof PartitionBound.In(List<String> values)
        && b instanceof PartitionBound.In(List<String> others)) {
      Set<Object> known = new HashSet<>();
      values.forEach(value -> known.add(value.equals("NULL") ? value : number(type, value)));
      return others.stream()
          .noneMatch(other -> known.contains(other.equals("NULL") ? other : number(type, other)));
    }
    return a instanceof PartitionBound.Range(List<String> from, List<String> to)
        && b instanceof PartitionBound.Range(List<String> otherFrom, List<String> otherTo)
        && (endsBefore(to, otherFrom) || endsBefore(otherTo, from));
  }

  private boolean endsBefore(List<String> end, List<String> start) {
    if (isOpen(end.getFirst()) || isOpen(start.getFirst())) {
      return false;
    }
    int order =
        Long.compare(
            number(types.getFirst(), end.getFirst()), number(types.getFirst(), start.getFirst()));
    return order < 0 || (order == 0 && types.size() == 1);
  }

  private static long number(SqlType type, String literal) {
    String text = literal.startsWith("'") ? literal.substring(1, literal.length() - 1) : literal;
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var parsed = (LongVector) Vector.allocate(type.kind(), 1);
    type.codec().parseText(bytes, 0, bytes.length, Typmods.NONE, FormatSettings.DEFAULT, parsed, 0);
    return parsed.getLong(0);
  }

  /** Whether a row could be within both bounds. */
  public String overlap(PartitionBound a, PartitionBound b) {
    return switch (a) {
      case PartitionBound.Default _ -> b instanceof PartitionBound.Default ? "true" : "false";
      case PartitionBound.In(List<String> values)
          when b instanceof PartitionBound.In(List<String> others) ->
          common(types.getFirst(), values, others);
      case PartitionBound.Range(List<String> from, List<String> to)
          when b instanceof PartitionBound.Range(List<String> otherFrom, List<String> otherTo) ->
          isLess(from, otherTo) + " AND " + isLess(otherFrom, to);
      case PartitionBound.Hash(int modulus, int remainder)
          when b instanceof PartitionBound.Hash(int otherModulus, int otherRemainder) -> {
        int common = greatestCommonDivisor(modulus, otherModulus);
        yield remainder % common == otherRemainder % common ? "true" : "false";
      }
      default -> "false";
    };
  }

  private static int greatestCommonDivisor(int a, int b) {
    return b == 0 ? a : greatestCommonDivisor(b, a % b);
  }

  private static String common(SqlType type, List<String> values, List<String> others) {
    var conditions = new ArrayList<String>();
    for (String value : values) {
      if (value.equals("NULL")) {
        conditions.add(others.contains("NULL") ? "true" : "false");
        continue;
      }
      for (String other : others) {
        if (!other.equals("NULL")) {
          conditions.add(
              "(%s = %s)".formatted(Partitions.typed(type, value), Partitions.typed(type, other)));
        }
      }
    }
    return conditions.isEmpty() ? "false" : "(" + String.join(" OR ", conditions) + ")";
  }

  /** Whether an edge comes before another. */
  public String isLess(List<String> a, List<String> b) {
    String condition = "false";
    for (int i = a.size() - 1; i >= 0; i--) {
      String low = a.get(i);
      String high = b.get(i);
      if (isOpen(low) || isOpen(high)) {
        // An open edge makes the columns behind it meaningless.
        boolean isBefore = rank(low) < rank(high);
        condition = isBefore ? "true" : "false";
      } else {
        String left = Partitions.typed(types.get(i), low);
        String right = Partitions.typed(types.get(i), high) + collations.get(i);
        condition =
            "((%s < %s) OR ((%s = %s) AND %s))".formatted(left, right, left, right, condition);
      }
    }
    return condition;
  }

  private static boolean isOpen(String edge) {
    return rank(edge) != 0;
  }

  private static int rank(String edge) {
    return switch (edge) {
      case PartitionBound.MIN -> -1;
      case PartitionBound.MAX -> 1;
      default -> 0;
    };
  }
}
