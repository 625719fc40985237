package org.orrery.sql.inheritance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.HashShare;
import org.orrery.sql.exec.plan.KeyRange;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.kernel.PartitionHash;

/**
 * What bounds of partitions say about single columns, as values to compare with. It is less than
 * {@link Partitions#condition} says: a row that is within all ranges may still be another
 * partition's.
 */
public final class PartitionKeys {

  private PartitionKeys() {}

  /**
   * The first part of the key of a table above a partition.
   *
   * @param column position in the partition; below zero for an expression, which gets a number of
   *     its own
   * @param bound of the child that is the partition or has it
   */
  public record Level(
      int column, PartitionKey.Part part, TableEntry parent, PartitionBound bound) {}

  /** The keys above a partition whose values have a known order. */
  public static List<Level> levels(Catalog catalog, TableEntry table) {
    var levels = new ArrayList<Level>();
    TableEntry each = table;
    while (true) {
      InheritanceEntry inheritance = catalog.inheritance(each.oid());
      PartitionBound bound = inheritance == null ? null : inheritance.bound();
      if (inheritance == null
          || bound == null
          || !(catalog.relation(inheritance.parents().getFirst()) instanceof TableEntry parent)) {
        return levels;
      }
      PartitionKey.Part part =
          Objects.requireNonNull(catalog.partitionKey(parent.oid())).parts(parent).getFirst();
      if (ScanOrder.isKept(part.type()) && part.column() != 0) {
        ColumnEntry own = table.column(parent.column(part.column()).name());
        levels.add(new Level(table.columns().indexOf(own), part, parent, bound));
      } else if (ScanOrder.isKept(part.type()) && isComparedPlainly(parent, part)) {
        levels.add(new Level(-1 - levels.size(), part, parent, bound));
      }
      each = parent;
    }
  }

  /** Whether no operator class or collation can give the values of an expression another order. */
  private static boolean isComparedPlainly(TableEntry parent, PartitionKey.Part part) {
    return part.comparing().equals(new PartitionKey.Comparing(0, 0))
        && (!SortKeys.isCollatable(part.type())
            || (!part.sql().contains(" COLLATE ")
                && parent.columns().stream()
                    .allMatch(each -> each.collationOid() == 0 && !each.type().isDefined())));
  }

  /**
   * Ranges of a partition's columns, and of expressions as {@link #levels} numbers them, by its own
   * bound and the bounds of the tables above it.
   *
   * @param table the partition, whose columns they count
   */
  public static List<KeyRange> of(Catalog catalog, TableEntry table) {
    var ranges = new ArrayList<KeyRange>();
    for (Level level : levels(catalog, table)) {
      PartitionKey key = Objects.requireNonNull(catalog.partitionKey(level.parent.oid()));
      boolean isWhole = key.columns().size() == 1;
      KeyRange range =
          range(catalog, level.parent, level.bound, level.part.type(), isWhole, level.column);
      if (range != null) {
        ranges.add(range);
      }
    }
    return ranges;
  }

  /**
   * The values that the first part of a table's key has within a list or a range; none for a type
   * without a known order.
   */
  public static List<ColumnRange> ofFirstPart(
      Catalog catalog, TableEntry parent, PartitionBound bound) {
    SqlType type =
        Objects.requireNonNull(catalog.partitionKey(parent.oid())).parts(parent).getFirst().type();
    KeyRange range = ScanOrder.isKept(type) ? range(catalog, parent, bound, type, false, 0) : null;
    return range == null ? List.of() : range.values();
  }

  /** Whether {@link PartitionHash} computes the hash of each part of a key. */
  public static boolean isHashedPlainly(List<PartitionKey.Part> key) {
    return key.stream()
        .allMatch(
            part ->
                part.comparing().classOid() == 0 && PartitionHash.of(part.type().base()) != null);
  }

  private static @Nullable KeyRange range(
      Catalog catalog,
      TableEntry parent,
      PartitionBound bound,
      SqlType type,
      boolean isWhole,
      int column) {
    PartitionKey key = Objects.requireNonNull(catalog.partitionKey(parent.oid()));
    if (key.strategy() == PartitionKey.Strategy.RANGE
        && !ColumnCollations.of(catalog, key.parts(parent).getFirst().collationOid(parent))
            .isBytewise()) {
      return null; // Ranges of values are in the order of bytes.
    }
    return switch (bound) {
      case PartitionBound.In(List<String> literals) ->
          new KeyRange(column, false, values(type, literals), null, literals.contains("NULL"));
      case PartitionBound.Range(List<String> from, List<String> to) ->
          new KeyRange(
              column,
              false,
              List.of(range(type, from.getFirst(), to.getFirst(), isWhole, column)),
              null,
              false);
      case PartitionBound.Default _ ->
          isWhole ? new KeyRange(column, true, others(catalog, parent, type), null, true) : null;
      case PartitionBound.Hash hash -> isWhole ? share(catalog, parent, hash, type, column) : null;
    };
  }

  /** Null when an operator class computes the hash, which may be a user's function. */
  private static @Nullable KeyRange share(
      Catalog catalog, TableEntry parent, PartitionBound.Hash bound, SqlType type, int column) {
    PartitionKey key = catalog.partitionKey(parent.oid());
    PartitionHash hash = PartitionHash.of(type.base());
    if (key == null
        || hash == null
        || key.comparings().stream().anyMatch(each -> each.classOid() != 0)) {
      return null;
    }
    return new KeyRange(
        column,
        false,
        List.of(new ColumnRange(column, null, null)),
        new HashShare(hash, bound.modulus(), bound.remainder()),
        true);
  }

  /** What other partitions have for sure. */
  private static List<ColumnRange> others(Catalog catalog, TableEntry parent, SqlType type) {
    var others = new ArrayList<ColumnRange>();
    for (InheritanceEntry each : catalog.children(parent.oid())) {
      switch (each.bound()) {
        case PartitionBound.In(List<String> literals) -> others.addAll(values(type, literals));
        case PartitionBound.Range(List<String> from, List<String> to) -> {
          ColumnRange range = range(type, from.getFirst(), to.getFirst(), true, 0);
          // The end of other values is not known to be the last one before the edge.
          if (range.high() == null || range.high() instanceof Long) {
            others.add(range);
          }
        }
        case null, default -> {
          // The default partition itself.
        }
      }
    }
    return others;
  }

  private static List<ColumnRange> values(SqlType type, List<String> literals) {
    return literals.stream()
        .filter(literal -> !literal.equals("NULL"))
        .map(literal -> value(type, literal))
        .map(value -> new ColumnRange(0, value, value))
        .toList();
  }

  /**
   * From one edge to the other.
   *
   * @param isWhole whether rows whose first column is at the upper edge are surely outside
   */
  private static ColumnRange range(
      SqlType type, String from, String to, boolean isWhole, int column) {
    Object low = PartitionBound.isOpen(from) ? null : value(type, from);
    Object high = PartitionBound.isOpen(to) ? null : value(type, to);
    return new ColumnRange(
        column,
        low,
        isWhole && high instanceof Long end && end > Long.MIN_VALUE ? (Object) (end - 1) : high);
  }

  /** The value of a bound's literal. */
  static Object value(SqlType type, String literal) {
    String text =
        literal.startsWith("'")
            ? literal.substring(1, literal.length() - 1).replace("''", "'")
            : literal;
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Vector parsed = Vector.allocate(type.kind(), 1);
    type.codec().parseText(bytes, 0, bytes.length, Typmods.NONE, FormatSettings.STORED, parsed, 0);
    Object value = parsed.get(0);
    if (value == null) {
      throw Invariant.broken("a bound of a partition without a value");
    }
    return value;
  }
}
