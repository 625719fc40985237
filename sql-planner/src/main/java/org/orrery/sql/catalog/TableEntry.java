package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;

/**
 * A table.
 *
 * @param storageId where its rows are; TRUNCATE gives a new one
 * @param version grows with each change of columns or keys
 * @param columns live columns, by number
 * @param lastColumnNumber highest number ever used
 * @param checks its CHECK constraints
 * @param hypertable its partitioning; null for a plain table
 * @param keepsWriters whether storage keeps which transaction has written a row, while it is a
 *     plain table
 */
public record TableEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    long storageId,
    int version,
    List<ColumnEntry> columns,
    int lastColumnNumber,
    List<CheckEntry> checks,
    @Nullable Hypertable hypertable,
    boolean keepsWriters)
    implements CatalogEntry, Relation {

  public TableEntry {
    columns = List.copyOf(columns);
    checks = List.copyOf(checks);
  }

  /** A table whose rows keep no {@code xmin}. */
  public TableEntry(
      int oid,
      int schemaOid,
      String name,
      int ownerOid,
      long storageId,
      int version,
      List<ColumnEntry> columns,
      int lastColumnNumber,
      List<CheckEntry> checks,
      @Nullable Hypertable hypertable) {
    this(
        oid,
        schemaOid,
        name,
        ownerOid,
        storageId,
        version,
        columns,
        lastColumnNumber,
        checks,
        hypertable,
        false);
  }

  /** Whether its rows say which transaction has written them: {@code xmin}. */
  public boolean hasWriters() {
    return keepsWriters && hypertable == null;
  }

  /**
   * A CHECK constraint.
   *
   * @param conditionSql its condition as SQL text over the table's columns
   * @param isValidated whether rows from before the constraint were checked
   * @param isInheritable whether tables that inherit from this one have it too
   */
  public record CheckEntry(
      int oid, String name, String conditionSql, boolean isValidated, boolean isInheritable) {

    /** A check that inheriting tables get too. */
    public CheckEntry(int oid, String name, String conditionSql, boolean isValidated) {
      this(oid, name, conditionSql, isValidated, true);
    }

    /** A copy under another name. */
    public CheckEntry withName(String newName) {
      return new CheckEntry(oid, newName, conditionSql, isValidated, isInheritable);
    }

    /** A copy with its condition written otherwise. */
    public CheckEntry withCondition(String newSql) {
      return new CheckEntry(oid, name, newSql, isValidated, isInheritable);
    }

    /** A copy that says that all rows were checked. */
    public CheckEntry validated() {
      return new CheckEntry(oid, name, conditionSql, true, isInheritable);
    }
  }

  /**
   * What makes a table a hypertable.
   *
   * @param id TimescaleDB's number for it, from 1
   * @param dimensionId number of its time dimension
   * @param timeColumn attribute number of the time column
   * @param chunkInterval width of new chunks: µs for date and timestamp types, else the integer's
   *     unit
   * @param chunkSchema schema its chunks appear in
   * @param chunkPrefix prefix of their names
   * @param columnstore how sealed rows are sorted
   * @param further its dimensions beside time, the oldest first
   * @param integerNow OID of the function that says what time it is in the unit of an integer time
   *     column; 0 for none
   * @param timeFunction what makes times of the time column; null when it holds them
   * @param skipping attribute numbers of the columns by whose ranges chunks are to be skipped
   * @param frozen numbers of the chunks that nobody may change
   */
  public record Hypertable(
      int id,
      int dimensionId,
      int timeColumn,
      long chunkInterval,
      String chunkSchema,
      String chunkPrefix,
      Columnstore columnstore,
      List<Dimension> further,
      int integerNow,
      @Nullable PartitioningFunction timeFunction,
      List<Integer> skipping,
      List<Long> frozen) {

    public Hypertable {
      further = List.copyOf(further);
      skipping = List.copyOf(skipping);
      frozen = List.copyOf(frozen);
    }

    /** A copy with chunks of another width from now on. */
    public Hypertable withInterval(long interval) {
      var copy = new HypertableCopy();
      copy.chunkInterval = interval;
      return copy.build();
    }

    /** A copy with its chunks in another schema. */
    public Hypertable withChunkSchema(String schema) {
      var copy = new HypertableCopy();
      copy.chunkSchema = schema;
      return copy.build();
    }

    /** A copy with other settings. */
    public Hypertable withColumnstore(Columnstore settings) {
      var copy = new HypertableCopy();
      copy.columnstore = settings;
      return copy.build();
    }

    /** A copy with other dimensions beside time. */
    public Hypertable withFurther(List<Dimension> dimensions) {
      var copy = new HypertableCopy();
      copy.further = dimensions;
      return copy.build();
    }

    /** A copy with another clock. */
    public Hypertable withIntegerNow(int functionOid) {
      var copy = new HypertableCopy();
      copy.integerNow = functionOid;
      return copy.build();
    }

    /** A copy with other columns by whose ranges chunks are to be skipped. */
    public Hypertable withSkipping(List<Integer> columns) {
      var copy = new HypertableCopy();
      copy.skipping = columns;
      return copy.build();
    }

    /** A copy with other chunks that nobody may change. */
    public Hypertable withFrozen(List<Long> chunkIds) {
      var copy = new HypertableCopy();
      copy.frozen = chunkIds;
      return copy.build();
    }

    private Hypertable over(List<ColumnEntry> columns) {
      List<Integer> numbers = columns.stream().map(ColumnEntry::number).toList();
      return withSkipping(skipping.stream().filter(numbers::contains).toList())
          .withColumnstore(columnstore.over(numbers));
    }

    /** The dimension of time. */
    public Dimension time() {
      return new Dimension(dimensionId, 0, timeColumn, 0, chunkInterval, timeFunction);
    }

    /** All dimensions, time first; the time dimension has OID 0. */
    public List<Dimension> dimensions() {
      var all = new ArrayList<Dimension>();
      all.add(time());
      all.addAll(further);
      return all;
    }

    /** Attribute numbers of the partitioning columns, the time column first. */
    public List<Integer> partitioningColumns() {
      return dimensions().stream().map(Dimension::column).toList();
    }

    /** Whether rows are cut into chunks by a column. */
    public boolean isPartitionedBy(int column) {
      return partitioningColumns().contains(column);
    }

    /** The components, of which a method changes some before it builds the copy. */
    private final class HypertableCopy {
      int id = Hypertable.this.id;
      int dimensionId = Hypertable.this.dimensionId;
      int timeColumn = Hypertable.this.timeColumn;
      long chunkInterval = Hypertable.this.chunkInterval;
      String chunkSchema = Hypertable.this.chunkSchema;
      String chunkPrefix = Hypertable.this.chunkPrefix;
      Columnstore columnstore = Hypertable.this.columnstore;
      List<Dimension> further = Hypertable.this.further;
      int integerNow = Hypertable.this.integerNow;
      @Nullable PartitioningFunction timeFunction = Hypertable.this.timeFunction;
      List<Integer> skipping = Hypertable.this.skipping;
      List<Long> frozen = Hypertable.this.frozen;

      Hypertable build() {
        return new Hypertable(
            id,
            dimensionId,
            timeColumn,
            chunkInterval,
            chunkSchema,
            chunkPrefix,
            columnstore,
            further,
            integerNow,
            timeFunction,
            skipping,
            frozen);
      }
    }
  }

  /**
   * A dimension beside time.
   *
   * @param id TimescaleDB's number for it
   * @param oid what storage knows it by; of an object that never was another
   * @param column attribute number of its column
   * @param partitions number of parts that hashes are cut into; 0 for a dimension by range
   * @param interval width of ranges in the unit of {@link Hypertable#chunkInterval}; 0 for a
   *     dimension by hash
   * @param function what makes the dimension's values of its column; null when it holds them
   */
  public record Dimension(
      int id,
      int oid,
      int column,
      int partitions,
      long interval,
      @Nullable PartitioningFunction function) {

    /** A copy that cuts new chunks another way. */
    public Dimension with(int newPartitions, long newInterval) {
      return new Dimension(id, oid, column, newPartitions, newInterval, function);
    }

    /** Whether its function gives the hashes that it cuts rows by. */
    public boolean hasOwnHash() {
      return function != null && function.givesHash();
    }

    /** Whether it is by hash. */
    public boolean isSpace() {
      return partitions > 0;
    }
  }

  /** The CHECK constraints that tables which inherit from this one have too. */
  public List<CheckEntry> inheritedChecks() {
    return checks.stream().filter(CheckEntry::isInheritable).toList();
  }

  /** This table with its next version. Every other change of a table comes with a new version. */
  public TableEntry nextVersion() {
    return withVersion(version + 1);
  }

  /** A copy with another version. */
  public TableEntry withVersion(int newVersion) {
    var copy = new Copy();
    copy.version = newVersion;
    return copy.build();
  }

  /** A copy under another name, in another schema or of another owner. */
  public TableEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    var copy = new Copy();
    copy.schemaOid = newSchemaOid;
    copy.name = newName;
    copy.ownerOid = newOwnerOid;
    return copy.build();
  }

  /** A copy under another OID. */
  public TableEntry withOid(int newOid) {
    var copy = new Copy();
    copy.oid = newOid;
    return copy.build();
  }

  /** A copy with its rows elsewhere. */
  public TableEntry withStorage(long newStorageId) {
    var copy = new Copy();
    copy.storageId = newStorageId;
    return copy.build();
  }

  /** A copy with other columns and constraints. */
  public TableEntry with(List<ColumnEntry> newColumns, int lastNumber, List<CheckEntry> newChecks) {
    var copy = new Copy();
    copy.columns = newColumns;
    copy.lastColumnNumber = lastNumber;
    copy.checks = newChecks;
    copy.hypertable = hypertable == null ? null : hypertable.over(newColumns);
    return copy.build();
  }

  /** A copy with other columns, none of them new. */
  TableEntry withColumns(List<ColumnEntry> newColumns) {
    return with(newColumns, lastColumnNumber, checks);
  }

  /** A copy with {@code changed} in the place of the column of its number. */
  public TableEntry withColumn(ColumnEntry changed) {
    return withColumns(
        columns.stream()
            .map(column -> column.number() == changed.number() ? changed : column)
            .toList());
  }

  /** A copy with other settings of its hypertable. */
  public TableEntry withHypertable(@Nullable Hypertable changed) {
    var copy = new Copy();
    copy.hypertable = changed;
    return copy.build();
  }

  /**
   * What a dimension cuts rows by: its column, or the column that storage keeps its function's
   * values in, which has the name of the dimension's.
   */
  public ColumnEntry valuesOf(Dimension dimension) {
    ColumnEntry column = column(dimension.column());
    PartitioningFunction function = dimension.function();
    return function == null
        ? column
        : new ColumnEntry(
            function.storedAs(), column.name(), function.type(), -1, true, null, false, null);
  }

  /** A live column by its number, which must be one of a live column. */
  public ColumnEntry column(int number) {
    ColumnEntry column = columnNumbered(number);
    if (column == null) {
      throw Invariant.broken("no column " + number + " in " + name);
    }
    return column;
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int oid = TableEntry.this.oid;
    int schemaOid = TableEntry.this.schemaOid;
    String name = TableEntry.this.name;
    int ownerOid = TableEntry.this.ownerOid;
    long storageId = TableEntry.this.storageId;
    int version = TableEntry.this.version;
    List<ColumnEntry> columns = TableEntry.this.columns;
    int lastColumnNumber = TableEntry.this.lastColumnNumber;
    List<CheckEntry> checks = TableEntry.this.checks;
    @Nullable Hypertable hypertable = TableEntry.this.hypertable;
    boolean keepsWriters = TableEntry.this.keepsWriters;

    TableEntry build() {
      return new TableEntry(
          oid,
          schemaOid,
          name,
          ownerOid,
          storageId,
          version,
          columns,
          lastColumnNumber,
          checks,
          hypertable,
          keepsWriters);
    }
  }
}
