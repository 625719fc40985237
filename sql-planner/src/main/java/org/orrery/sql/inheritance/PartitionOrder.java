package org.orrery.sql.inheritance;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;

/** The order in which PostgreSQL reads partitions: by their bounds, the default one last. */
public final class PartitionOrder {

  private static final int BELOW = -1;
  private static final int VALUE = 0;
  private static final int ABOVE = 1;
  private static final int LAST = 2;

  /**
   * A place among the values of a key's column.
   *
   * @param side {@link #VALUE}, or where it lies beside all values
   */
  private record Place(int side, @Nullable Object value) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      return value == null || other.value == null
          ? Integer.compare(side, other.side)
          : PlainOrder.compare(value, other.value);
    }
  }

  private record Placed(TableEntry partition, List<Place> start) {}

  private PartitionOrder() {}

  /** The tables of {@link TableTree#withRows} in the order in which a query reads them. */
  public static List<TableEntry> withRows(Catalog catalog, TableEntry root) {
    PartitionKey key = catalog.partitionKey(root.oid());
    if (key == null) {
      return TableTree.withRows(catalog, root);
    }
    return placed(catalog, root, key)
        .flatMap(each -> withRows(catalog, each.partition).stream())
        .toList();
  }

  /** The bounds of a table's partitions, in order. */
  static List<PartitionBound> bounds(Catalog catalog, TableEntry parent) {
    PartitionKey key = Objects.requireNonNull(catalog.partitionKey(parent.oid()));
    return placed(catalog, parent, key)
        .map(each -> Objects.requireNonNull(catalog.inheritance(each.partition.oid())).bound())
        .filter(Objects::nonNull)
        .toList();
  }

  /** Literals of a type in the order of their values. */
  static List<String> sorted(SqlType type, List<String> literals) {
    return literals.stream().sorted(Comparator.comparing(each -> place(type, each))).toList();
  }

  private static Stream<Placed> placed(Catalog catalog, TableEntry root, PartitionKey key) {
    List<PartitionKey.Part> columns = key.parts(root);
    return TableTree.children(catalog, root).stream()
        .map(
            each ->
                new Placed(
                    each,
                    List.of(
                        start(
                            catalog,
                            root,
                            columns,
                            Objects.requireNonNull(catalog.inheritance(each.oid())).bound()))))
        .sorted(
            (a, b) -> Arrays.compare(a.start.toArray(Place[]::new), b.start.toArray(Place[]::new)));
  }

  private static Place[] start(
      Catalog catalog,
      TableEntry root,
      List<PartitionKey.Part> columns,
      @Nullable PartitionBound bound) {
    return switch (bound) {
      case PartitionBound.Hash(int modulus, int remainder) ->
          new Place[] {new Place(VALUE, (long) modulus), new Place(VALUE, (long) remainder)};
      case PartitionBound.In(List<String> values) ->
          new Place[] {
            Collections.min(
                values.stream()
                    .map(each -> place(catalog, root, columns.getFirst(), each))
                    .toList())
          };
      case PartitionBound.Range range ->
          IntStream.range(0, columns.size())
              .mapToObj(i -> place(catalog, root, columns.get(i), range.from().get(i)))
              .toArray(Place[]::new);
      case null, default -> new Place[] {new Place(LAST, null)};
    };
  }

  private static Place place(
      Catalog catalog, TableEntry root, PartitionKey.Part part, String literal) {
    Place plain = place(part.type(), literal);
    Collation collation = ColumnCollations.of(catalog, part.collationOid(root));
    return plain.value instanceof byte[] text && !collation.isBytewise()
        ? new Place(VALUE, SortKeys.of(collation, part.type(), text))
        : plain;
  }

  /** Values of a type whose order is not known here all have one place. */
  private static Place place(SqlType type, String literal) {
    return switch (literal) {
      case PartitionBound.MIN -> new Place(BELOW, null);
      case PartitionBound.MAX, "NULL" -> new Place(ABOVE, null);
      default ->
          new Place(VALUE, ScanOrder.isKept(type) ? PartitionKeys.value(type, literal) : null);
    };
  }
}
