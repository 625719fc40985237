package org.orrery.storage.api.schema;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.storage.kernel.PartitionHash;

/**
 * A table as storage and chunk owners know it: no types, defaults or expressions. Batches written
 * to and scanned from the table have their columns in the order of {@link #columns()}.
 *
 * @param tableOid the relation's OID, for error fields
 * @param storageId where the rows are; positive, from {@code CatalogStore.allocateOids}
 * @param version grows with every change of the schema; negated in a {@linkplain #isTentative
 *     tentative} one
 * @param schemaName its schema, for error fields
 * @param name its name, for error messages
 * @param columns live columns, in attribute order, then the columns that are kept for unique keys
 *     only
 * @param uniqueKeys enforced keys
 * @param partitioning how rows are cut into chunks; null for a plain table
 * @param sortColumnIds what sealed rows are sorted by; with partitioning the time column comes last
 * @param indexes the columns of each index, in its order, without duplicates: what rows are looked
 *     up by beside their order; or as {@link org.orrery.data.term.TermKind#of(int)} says by parts
 *     of a column's values
 * @param hasOwnOrder whether {@code sortColumnIds} were chosen for one chunk, which keeps them when
 *     the table's order differs
 */
public record TableSchema(
    int tableOid,
    long storageId,
    int version,
    String schemaName,
    String name,
    List<ColumnSchema> columns,
    List<UniqueKey> uniqueKeys,
    @Nullable Partitioning partitioning,
    List<Integer> sortColumnIds,
    List<List<Integer>> indexes,
    boolean hasOwnOrder) {

  /** The numbers of columns that are kept for unique keys only begin here. */
  public static final int KEPT_ID_MIN = 16_384;

  /**
   * The number of the column that says which transaction has written a row; above a table's own.
   */
  public static final int WRITER_ID = KEPT_ID_MIN - 1;

  public TableSchema {
    columns = List.copyOf(columns);
    uniqueKeys = List.copyOf(uniqueKeys);
    sortColumnIds = List.copyOf(sortColumnIds);
    indexes = indexes.stream().map(List::copyOf).distinct().toList();
  }

  /** A table's schema. Its order holds for all chunks that have no order of their own. */
  public TableSchema(
      int tableOid,
      long storageId,
      int version,
      String schemaName,
      String name,
      List<ColumnSchema> columns,
      List<UniqueKey> uniqueKeys,
      @Nullable Partitioning partitioning,
      List<Integer> sortColumnIds,
      List<List<Integer>> indexes) {
    this(
        tableOid,
        storageId,
        version,
        schemaName,
        name,
        columns,
        uniqueKeys,
        partitioning,
        sortColumnIds,
        indexes,
        false);
  }

  /**
   * The schema of a chunk with an order of its own, by the columns among {@code columnIds} that
   * exist.
   */
  public TableSchema orderedBy(List<Integer> columnIds) {
    return new TableSchema(
        tableOid,
        storageId,
        version,
        schemaName,
        name,
        columns,
        uniqueKeys,
        partitioning,
        columnIds.stream().filter(id -> indexOf(id) >= 0).toList(),
        indexes,
        true);
  }

  /** This schema for a copy of the table, whose chunks get numbers from a copy of the sequence. */
  public TableSchema numberedBy(Map<Long, Long> copies) {
    if (partitioning == null) {
      return this;
    }
    return new TableSchema(
        tableOid,
        storageId,
        version,
        schemaName,
        name,
        columns,
        uniqueKeys,
        new Partitioning(
            partitioning.timeColumnId,
            partitioning.chunkInterval,
            partitioning.further,
            copies.getOrDefault(partitioning.numbers, 0L)),
        sortColumnIds,
        indexes,
        hasOwnOrder);
  }

  /** This schema with other indexes. */
  public TableSchema indexedBy(List<List<Integer>> others) {
    return new TableSchema(
        tableOid,
        storageId,
        version,
        schemaName,
        name,
        columns,
        uniqueKeys,
        partitioning,
        sortColumnIds,
        others,
        hasOwnOrder);
  }

  private TableSchema with(int newVersion, List<ColumnSchema> newColumns, List<UniqueKey> keys) {
    return new TableSchema(
        tableOid,
        storageId,
        newVersion,
        schemaName,
        name,
        newColumns,
        keys,
        partitioning,
        sortColumnIds,
        indexes,
        hasOwnOrder);
  }

  /**
   * Whether a rollback may take back this schema's columns or keys. Its writer keeps all other
   * writers out. Owners check its keys for that writer, and chunks adopt nothing of it but the
   * columns that they lack.
   */
  public boolean isTentative() {
    return version < 0;
  }

  /** This schema while a rollback may take it back. */
  public TableSchema asTentative() {
    return with(-Math.abs(version), columns, uniqueKeys);
  }

  /** What a chunk may keep of this schema, whatever becomes of its writer. */
  public TableSchema lasting() {
    return isTentative()
        ? with(-1, Each.mapped(columns, ColumnSchema::asProvisional), List.of())
        : this;
  }

  /**
   * This schema's keys over the columns of a chunk, which has adopted what it {@link #lasting may}.
   */
  public TableSchema laidOutAs(TableSchema chunk) {
    return with(version, chunk.columns, uniqueKeys);
  }

  /** Whether rows of another schema lose no value in this one. */
  public boolean hasColumnsOf(TableSchema other) {
    for (ColumnSchema column : other.columns) {
      int place = indexOf(column.columnId());
      if (place < 0 || columns.get(place).kind() != column.kind()) {
        return false;
      }
    }
    return true;
  }

  /** Whether two schemas that one chunk has had have the same columns. */
  public boolean hasLayoutOf(TableSchema other) {
    return version == other.version && columns.size() == other.columns.size();
  }

  /**
   * This schema with an index for each unique key. A key that begins with a hypertable's time gets
   * its index only in chunks that have asked for it.
   */
  public TableSchema withKeysIndexed() {
    return indexedBy(
        Stream.concat(indexes.stream(), uniqueKeys.stream().map(UniqueKey::columnIds)).toList());
  }

  /** Whether a chunk with the schema {@code present} becomes another one by this. */
  public boolean isNewTo(TableSchema present) {
    boolean isOtherOrder = !present.hasOwnOrder || !present.sortColumnIds.equals(sortColumnIds);
    return version > present.version
        || (hasOwnOrder && isOtherOrder)
        || (isTentative() && !present.hasColumnsOf(this));
  }

  /** What a chunk with this schema has when it is given {@code next}: the newer, in its order. */
  public TableSchema followedBy(TableSchema next) {
    if (next.isTentative()) {
      return widened(next.lasting().columns);
    }
    TableSchema newer = next.version > version ? next.widened(undecidedBy(next)) : this;
    return next.hasOwnOrder
        ? newer.orderedBy(next.sortColumnIds)
        : hasOwnOrder ? newer.orderedBy(sortColumnIds) : newer;
  }

  /**
   * The provisional columns behind a table's last one. Segments may hold values under their
   * numbers, which the table does not know to be used.
   */
  private List<ColumnSchema> undecidedBy(TableSchema table) {
    int last =
        table.columns.stream()
            .mapToInt(ColumnSchema::columnId)
            .filter(id -> id < WRITER_ID)
            .max()
            .orElse(0);
    return Each.kept(
        columns,
        each -> each.isProvisional() && each.columnId() > last && each.columnId() < WRITER_ID);
  }

  /** This schema, and behind its columns any of {@code further} that it lacks. */
  private TableSchema widened(List<ColumnSchema> further) {
    List<ColumnSchema> lacking = Each.kept(further, each -> indexOf(each.columnId()) < 0);
    return lacking.isEmpty()
        ? this
        : with(version, Stream.concat(columns.stream(), lacking.stream()).toList(), uniqueKeys);
  }

  /**
   * The greatest number of a provisional column that was the table's own; 0 for none. No new column
   * may get it.
   */
  public int lastProvisionalId() {
    int last = 0;
    for (int i = columns.size() - 1; i >= 0 && columns.get(i).isProvisional(); i--) {
      int id = columns.get(i).columnId();
      last = id < WRITER_ID ? Math.max(last, id) : last;
    }
    return last;
  }

  /** What the names of sessions' schemas begin with. */
  public static final String TEMPORARY_PREFIX = "pg_temp_";

  /** Whether the table is a session's own, so that no crash needs to keep its rows. */
  public boolean isTemporary() {
    return schemaName.startsWith(TEMPORARY_PREFIX);
  }

  /** Position of a column in {@link #columns()}, or -1. */
  public int indexOf(int columnId) {
    for (int attempt = 0; attempt < columns.size(); attempt++) {
      int index = ColumnSchema.likelyPlace(columnId, columns.size(), attempt);
      if (columns.get(index).columnId() == columnId) {
        return index;
      }
    }
    return -1;
  }

  /**
   * The first key of columns of the table that are never NULL, by which a row is known also after
   * an update that leaves keys alone; null when there is none.
   */
  public @Nullable UniqueKey identity() {
    return firstKey(_ -> true, true);
  }

  /** The columns of one of its keys, in the key's order. */
  public List<ColumnSchema> columnsOf(UniqueKey key) {
    return key.columnIds().stream().map(id -> columns().get(indexOf(id))).toList();
  }

  /** Whether the column at a position is a hypertable's time. */
  public boolean isTime(int position) {
    return partitioning != null && indexOf(partitioning.timeColumnId) == position;
  }

  /** Whether the columns at some positions hold a key, so that values of them name one row. */
  public boolean hasKeyAmong(IntPredicate positions) {
    return firstKey(positions, false) != null;
  }

  /** Whether each row has a value of its own in a column, which is never NULL. */
  public boolean isUnique(int position) {
    return firstKey(each -> each == position, true) != null;
  }

  /**
   * Whether rows that are equal in the other columns at some positions are so in this one too: it
   * is outside the first key among them. Many rows may have NULL, so only keys without count.
   */
  public boolean isDetermined(int position, IntPredicate positions) {
    UniqueKey key = firstKey(positions, true);
    return key != null && !key.columnIds().contains(columns.get(position).columnId());
  }

  private @Nullable UniqueKey firstKey(IntPredicate positions, boolean isNeverNull) {
    for (int i = 0; i < uniqueKeys.size(); i++) {
      if (areAmong(uniqueKeys.get(i).columnIds(), positions, isNeverNull)) {
        return uniqueKeys.get(i);
      }
    }
    return null;
  }

  private boolean areAmong(List<Integer> columnIds, IntPredicate positions, boolean isNeverNull) {
    for (int i = 0; i < columnIds.size(); i++) {
      int position = indexOf(columnIds.get(i));
      if (position < 0
          || !positions.test(position)
          || (isNeverNull && !columns.get(position).isNotNull())) {
        return false;
      }
    }
    return true;
  }

  /** Whether a key is one of the table's own columns, none of which is kept for keys only. */
  public boolean isOfColumns(UniqueKey key) {
    for (int i = 0; i < key.columnIds().size(); i++) {
      int id = key.columnIds().get(i);
      if (id <= 0 || id >= KEPT_ID_MIN) {
        return false;
      }
    }
    return true;
  }

  /** Schema and name, for people. */
  public String qualifiedName() {
    return schemaName + "." + name;
  }

  /**
   * A hypertable's dimensions. Chunks are {@code [k × interval, (k + 1) × interval)} of time for
   * whole {@code k}, in the physical unit of the time column, and a slice of each further
   * dimension.
   *
   * @param timeColumnId the time column, of kind LONG, never NULL
   * @param chunkInterval width of new chunks, positive; µs, days or the integer's own unit
   * @param further the other dimensions; a chunk may be older than some of them
   * @param numbers the sequence that gives new chunks the numbers in their names; 0 for none: they
   *     have their ids there
   */
  public record Partitioning(
      int timeColumnId, long chunkInterval, List<Dimension> further, long numbers) {
    public Partitioning {
      further = List.copyOf(further);
    }

    /** The time dimension alone. */
    public Partitioning(int timeColumnId, long chunkInterval) {
      this(timeColumnId, chunkInterval, List.of(), 0);
    }

    /** Whether rows are cut by ranges of a column, so that it is never NULL. */
    public boolean isByRange(int columnId) {
      for (int i = 0; i < further.size(); i++) {
        if (further.get(i).columnId() == columnId && further.get(i).hash() == null) {
          return true;
        }
      }
      return timeColumnId == columnId;
    }
  }

  /**
   * A dimension beside time. NULL goes where 0 does.
   *
   * @param id its number, which no other dimension ever has or had; positive
   * @param columnId its column
   * @param hash how values are hashed, which makes it a space dimension; null for one by range,
   *     whose column is of kind LONG and never NULL
   * @param size number of equal parts that the hashes are cut into, or width of the ranges
   */
  public record Dimension(long id, int columnId, @Nullable PartitionHash hash, long size) {

    /** The default slice of a new chunk for a coordinate: a hash, or a value of the column. */
    public Slice slice(long coordinate) {
      if (hash == null) {
        return Slice.around(id, coordinate, size);
      }
      long width = Integer.MAX_VALUE / size;
      long part = Math.min(coordinate / width, size - 1);
      return new Slice(
          id,
          part == 0 ? Long.MIN_VALUE : part * width,
          part == size - 1 ? Long.MAX_VALUE : (part + 1) * width);
    }
  }
}
