package org.orrery.sql.pgcatalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemIndexes;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.exec.plan.KeyRange;
import org.orrery.sql.exec.plan.RowSource.Wanted;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * Makes rows of a system relation, column by name:
 *
 * <pre>{@code
 * rows.row().set("oid", schema.oid()).set("nspname", schema.name());
 * }</pre>
 *
 * <p>Columns left out are NULL, or zero, false or empty where NULL is not allowed. Used by one
 * thread.
 */
public final class RowWriter {

  private final RelationShape shape;
  private final RowStore store;
  private final Vector[] current;
  private final boolean[] isSet;

  /** The positions of the columns that are read. Only these are stored. */
  private final int[] read;

  /** By position, a column's place among these, or -1. */
  private final int[] places;

  private final Wanted wanted;
  private boolean hasRow;
  private boolean isPartial;

  /** A writer of which only some rows and columns are asked. */
  RowWriter(RelationShape shape, Wanted wanted) {
    this.shape = shape;
    this.wanted = wanted;
    int width = shape.columns().size();
    this.read = IntStream.range(0, width).filter(wanted.isRead()).toArray();
    this.store = new RowStore(Arrays.stream(read).mapToObj(this::type).toList());
    this.current = new Vector[read.length];
    this.isSet = new boolean[read.length];
    this.places = new int[width];
    Arrays.fill(places, -1);
    for (int i = 0; i < read.length; i++) {
      current[i] = Vector.allocate(type(read[i]).kind(), 1);
      places[read[i]] = i;
    }
  }

  /** Whether rows with this text in a column are asked for; others need not be written. */
  public boolean wants(String column, String text) {
    ColumnRange range = range(column);
    if (range != null && !wants(range, text.getBytes(StandardCharsets.UTF_8))) {
      return false;
    }
    Predicate<String> test =
        wanted.tests().isEmpty() ? null : wanted.tests().get(shape.positions().get(column));
    return test == null || test.test(text);
  }

  /**
   * Whether rows with a relation's name in a column, and its schema's in {@code schemaname}, are.
   */
  public boolean wants(String column, Catalog catalog, Relation relation) {
    SchemaEntry schema = catalog.schema(relation.schemaOid());
    return wants(column, relation.name()) && (schema == null || wants("schemaname", schema.name()));
  }

  /** Whether the values of a column are asked for; else they need not be computed. */
  public boolean reads(String column) {
    return places[shape.position(column)] >= 0;
  }

  /** Whether rows with this OID in a column are asked for; others need not be written. */
  public boolean wants(String column, int oid) {
    ColumnRange range = range(column);
    return range == null || wants(range, (Object) Integer.toUnsignedLong(oid));
  }

  /**
   * The OIDs that a column is asked to have; null when any will do. A caller that gets a list need
   * not go through all that it could describe.
   */
  public @Nullable List<Integer> wantedOids(String column) {
    ColumnRange range = range(column);
    List<Object> values = range == null ? null : ChunkRowSource.values(range);
    if (values == null) {
      return null;
    }
    var oids = new ArrayList<Integer>(values.size());
    for (Object value : values) {
      oids.add(((Long) value).intValue());
    }
    isPartial = true;
    return oids;
  }

  /** The one text that a column is asked to have; null when there may be others. */
  public byte @Nullable [] wantedText(String column) {
    ColumnRange range = range(column);
    List<Object> values = range == null ? null : ChunkRowSource.values(range);
    if (values == null || values.size() != 1 || !(values.getFirst() instanceof byte[] text)) {
      return null;
    }
    isPartial = true;
    return text;
  }

  /** The relations whose OID is asked for in a column, perhaps among others. */
  public Collection<Relation> relations(Catalog catalog, String column) {
    List<Integer> oids = wantedOids(column);
    if (oids == null) {
      return catalog.relations();
    }
    List<Relation> found = found(catalog, oids, catalog::relation);
    // The whole list knows whether the extension's relations show.
    boolean isOfExtension =
        found.stream().anyMatch(each -> SystemSchemas.isTimescaledb(each.schemaOid()));
    return isOfExtension ? catalog.relations() : found;
  }

  /** The indexes whose OID is asked for in a column, perhaps among others. */
  public Collection<IndexEntry> indexes(Catalog catalog, String column) {
    List<Integer> oids = wantedOids(column);
    if (oids == null) {
      return catalog.listedIndexes();
    }
    List<IndexEntry> found = found(catalog, oids, catalog::index);
    found.removeIf(each -> catalog.isChunk(each.tableOid()));
    return found;
  }

  /** The indexes of the tables whose OID is asked for in a column, perhaps among others. */
  public Collection<IndexEntry> indexesOfTables(Catalog catalog, String column) {
    List<Integer> oids = wantedOids(column);
    if (oids == null) {
      return catalog.listedIndexes();
    }
    var indexes = new ArrayList<IndexEntry>();
    found(catalog, oids, oid -> SystemIndexes.listed(catalog, oid)).forEach(indexes::addAll);
    return indexes;
  }

  /** Chunks and their indexes are left to {@link ChunkRowSource}. */
  private static <T> List<T> found(
      Catalog catalog, List<Integer> oids, IntFunction<@Nullable T> byOid) {
    var found = new ArrayList<T>();
    for (int oid : oids) {
      T entry = catalog.isChunk(oid) ? null : byOid.apply(oid);
      if (entry != null) {
        found.add(entry);
      }
    }
    return found;
  }

  private @Nullable ColumnRange range(String column) {
    for (ColumnRange range : wanted.ranges()) {
      if (shape.columns().get(range.column()).name().equals(column)) {
        return range;
      }
    }
    return null;
  }

  private boolean wants(ColumnRange range, Object value) {
    boolean isWanted = KeyRange.has(range, value);
    isPartial |= !isWanted;
    return isWanted;
  }

  /** Whether rows may have been left out. */
  boolean isPartial() {
    return isPartial;
  }

  private SqlType type(int position) {
    return shape.columns().get(position).type();
  }

  /** Starts a row, which ends with the next call or {@link #finish}. */
  public RowWriter row() {
    endRow();
    hasRow = true;
    for (int i = 0; i < current.length; i++) {
      current[i].clear();
      isSet[i] = false;
    }
    return this;
  }

  /**
   * Sets a column of the row.
   *
   * @param value null; {@link Number} for numbers, times in their unit and (unsigned) OIDs; {@link
   *     Boolean}; {@link Character} for {@code "char"}; {@link String} for text, and for anything
   *     else in its text form; a list of these for an array
   */
  public RowWriter set(String column, @Nullable Object value) {
    int position = shape.position(column);
    int place = places[position];
    if (place >= 0) {
      put(type(position), value, current[place], 0);
      isSet[place] = true;
    }
    return this;
  }

  /** Sets columns from their text forms, {@link Resources#NULL} being NULL. */
  public RowWriter setAll(Map<String, String> values) {
    values.forEach((column, text) -> set(column, text.equals(Resources.NULL) ? null : text));
    return this;
  }

  private void endRow() {
    if (!hasRow) {
      return;
    }
    for (int i = 0; i < current.length; i++) {
      if (!isSet[i]) {
        ColumnEntry column = shape.columns().get(read[i]);
        put(column.type(), column.isNotNull() ? zero(column.type()) : null, current[i], 0);
      }
    }
    store.appendRow(current, 0);
    hasRow = false;
  }

  private static Object zero(SqlType type) {
    if (type.isArray()) {
      return List.of();
    }
    return type.kind() == PhysicalKind.BYTES ? "" : 0;
  }

  /** Ends the last row, and gives the rows with no vectors for the columns that are not read. */
  void give(Consumer<Batch> output) {
    CatalogRowSource.give(
        finish(),
        batch -> {
          var columns = new Vector[places.length];
          for (int i = 0; i < read.length; i++) {
            columns[read[i]] = batch.column(i);
          }
          output.accept(new Batch(columns, batch.rowCount()));
        });
  }

  /** Ends the last row; the columns of the rows that are read. */
  RowStore finish() {
    endRow();
    return store;
  }

  /** Stores one value; see {@link #set} for its classes. */
  public static void put(SqlType type, @Nullable Object value, Vector target, int row) {
    switch (value) {
      case null -> target.setNull(row);
      case List<?> list -> array(type, list).store((BytesVector) target, row);
      case Boolean bool -> putLong(target, row, bool ? 1 : 0);
      case Character letter -> putLong(target, row, letter);
      case Number number -> putNumber(type, number, target, row);
      case String text -> putText(type, text, target, row);
      default -> {
        target.setNotNull(row);
        target.set(row, value);
      }
    }
  }

  private static void putLong(Vector target, int row, long value) {
    target.setNotNull(row);
    ((LongVector) target).setLong(row, value);
  }

  private static void putNumber(SqlType type, Number number, Vector target, int row) {
    if (target instanceof DoubleVector doubles) {
      doubles.setNotNull(row);
      doubles.setDouble(row, number.doubleValue());
    } else if (target instanceof LongVector) {
      // An OID is an unsigned int that Java holds in an int.
      boolean isOid = type.length() == 4 && !type.name().equals("int4");
      putLong(target, row, isOid ? number.longValue() & 0xffff_ffffL : number.longValue());
    } else {
      putText(type, number.toString(), target, row);
    }
  }

  private static void putText(SqlType type, String text, Vector target, int row) {
    if (type.category() == 'S' && target instanceof BytesVector bytes) {
      bytes.setNotNull(row);
      bytes.setString(row, text);
      return;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    type.codec()
        .parseText(bytes, 0, bytes.length, Typmods.NONE, FormatSettings.DEFAULT, target, row);
  }

  private static ArrayValue array(SqlType type, List<?> list) {
    SqlType element = type.element();
    if (element == null) {
      throw Invariant.broken("a list for a column of type " + type.name());
    }
    Vector elements = Vector.allocate(element.kind(), list.size());
    for (int i = 0; i < list.size(); i++) {
      put(element, list.get(i), elements, i);
    }
    // int2vector and oidvector count from 0 and keep their dimension when they are empty.
    return type.name().startsWith("_")
        ? ArrayValue.of(element, elements, list.size())
        : new ArrayValue(element, new int[] {list.size()}, new int[] {0}, elements);
  }
}
