package org.orrery.sql.catalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.kernel.PartitionHash;

/** Says of a table what storage needs to know. */
final class StorageSchemas {

  private StorageSchemas() {}

  /**
   * A table for storage.
   *
   * @param numbers the storage of the sequence that numbers chunks
   */
  static TableSchema of(
      TableEntry table, String schemaName, List<IndexEntry> indexes, long numbers) {
    var columns = new ArrayList<ColumnSchema>(table.columns().size());
    for (ColumnEntry column : table.columns()) {
      columns.add(
          new ColumnSchema(
              column.number(),
              column.name(),
              column.type().kind(),
              column.isNotNull(),
              missingValue(column)));
    }
    for (StoredKey key : StoredKey.of(table, indexes)) {
      columns.add(new ColumnSchema(key.number(), key.name(), key.type().kind(), false, null));
    }
    if (table.hasWriters()) {
      columns.add(WriterColumn.COLUMN);
    }
    var keys = new ArrayList<UniqueKey>();
    for (IndexEntry index : indexes) {
      if (index.isEnforced()) {
        keys.add(
            new UniqueKey(
                index.oid(),
                index.name(),
                index.storedColumns(),
                index.nullsNotDistinct() && !index.hasRowKeys()));
      }
    }
    return new TableSchema(
        table.oid(),
        table.storageId(),
        table.version(),
        schemaName,
        table.name(),
        columns,
        keys,
        partitioning(table, numbers),
        sortColumns(table, indexes),
        // Of two that suit a query alike the first is taken, and a partial one is for rare values.
        indexes.stream()
            .sorted(Comparator.comparing(index -> index.predicateSql() != null))
            .flatMap(index -> IndexLookups.of(table, index).stream())
            .filter(each -> isForLookups(table, each))
            .toList());
  }

  /**
   * Whether storage is to look rows up by an index. A hypertable's time needs no look-ups: the
   * ranges of chunks and blocks are enough.
   */
  private static boolean isForLookups(TableEntry table, List<Integer> columns) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (columns.isEmpty()) {
      return false;
    }
    boolean beginsWithTime = hypertable != null && columns.getFirst() == timeOf(table, hypertable);
    return !columns.contains(0) && !beginsWithTime;
  }

  private static @Nullable Object missingValue(ColumnEntry column) {
    String text = column.missingText();
    if (text == null) {
      return null;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Vector value = Vector.allocate(column.type().kind(), 1);
    column
        .type()
        .codec()
        .parseText(bytes, 0, bytes.length, column.typmod(), FormatSettings.STORED, value, 0);
    return value.get(0);
  }

  private static TableSchema.@Nullable Partitioning partitioning(TableEntry table, long numbers) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable == null) {
      return null;
    }
    ColumnEntry time = table.valuesOf(hypertable.time());
    return new TableSchema.Partitioning(
        time.number(),
        width(time, hypertable.chunkInterval()),
        hypertable.further().stream().map(each -> dimension(table, each)).toList(),
        numbers);
  }

  private static TableSchema.Dimension dimension(TableEntry table, TableEntry.Dimension dimension) {
    ColumnEntry values = table.valuesOf(dimension);
    return dimension.isSpace()
        ? new TableSchema.Dimension(
            Integer.toUnsignedLong(dimension.oid()),
            values.number(),
            dimension.hasOwnHash() ? PartitionHash.GIVEN : PartitionHash.of(values.type()),
            dimension.partitions())
        : new TableSchema.Dimension(
            Integer.toUnsignedLong(dimension.oid()),
            values.number(),
            null,
            width(values, dimension.interval()));
  }

  /** An interval in the physical unit of a column. */
  private static long width(ColumnEntry values, long interval) {
    return values.type() == BuiltinTypes.DATE
        ? Math.max(1, interval / Dates.MICROS_PER_DAY)
        : interval;
  }

  /**
   * What sealed rows are sorted by: of a hypertable what its columnstore settings say, else the
   * columns before the time column in the first index that ends in it, then the time column; of a
   * plain table the primary key, else the first index.
   */
  private static List<Integer> sortColumns(TableEntry table, List<IndexEntry> indexes) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable != null && isSorted(hypertable.columnstore(), timeOf(table, hypertable))) {
      return hypertable.columnstore().sortColumns(timeOf(table, hypertable));
    }
    if (hypertable != null) {
      int time = timeOf(table, hypertable);
      for (IndexEntry index : indexes) {
        List<Integer> columns = index.columns();
        if (columns.size() > 1 && columns.getLast() == time && !columns.contains(0)) {
          return columns;
        }
      }
      return List.of(time);
    }
    IndexEntry best = null;
    for (IndexEntry index : indexes) {
      boolean isUsable =
          !index.columns().contains(0) && !index.isOfExclude() && !IndexLookups.isByParts(index);
      if (isUsable && (best == null || (index.isPrimary() && !best.isPrimary()))) {
        best = index;
      }
    }
    return best == null ? List.of() : best.columns();
  }

  /** The number of the column that holds a hypertable's times. */
  private static int timeOf(TableEntry table, TableEntry.Hypertable hypertable) {
    return table.valuesOf(hypertable.time()).number();
  }

  /** Whether settings say what comes before the time column. */
  private static boolean isSorted(Columnstore settings, int timeColumn) {
    List<Columnstore.Order> orderBy = settings.orderBy();
    return settings.segmentBy() != null
        || (orderBy != null && !orderBy.isEmpty() && orderBy.getFirst().column() != timeColumn);
  }
}
