package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.Slice;

/** The slices of a chunk with the names that TimescaleDB's catalog has for them. */
public final class ChunkSlices {

  /** A chunk's slices beside time are numbered from its number up in steps of this. */
  private static final long ID_STEP = 100_000_000;

  /** The last timestamp that a constraint names: its text can be read in every time zone. */
  private static final long BOUND_MICROS_MAX =
      Dates.daysFromCivil(294_247, 1, 1) * Dates.MICROS_PER_DAY;

  private ChunkSlices() {}

  /**
   * A slice of a dimension.
   *
   * @param column what the dimension cuts rows by
   * @param start as storage has it, inclusive
   * @param end exclusive
   */
  public record Named(
      long id, TableEntry.Dimension dimension, ColumnEntry column, long start, long end) {

    /** The type of the bounds: those of a space dimension are hashes, whatever its column holds. */
    public SqlType boundType() {
      return dimension.isSpace() ? BuiltinTypes.INT4 : column.type();
    }

    /** The name of the CHECK constraint that it is on the chunk. */
    public String constraintName() {
      return "constraint_" + id;
    }

    /** The condition of the constraint as SQL; null when every row meets it. */
    public @Nullable String condition() {
      PartitioningFunction function = dimension.function();
      String value = function == null ? Deparser.identifier(column.name()) : function.sql(column);
      if (dimension.isSpace() && !dimension.hasOwnHash()) {
        value = "_timescaledb_functions.get_partition_hash(" + value + ")";
      }
      var conditions = new ArrayList<String>();
      // The chunks of infinite times lie beyond the times that can be written.
      boolean isDate = boundType() == BuiltinTypes.DATE;
      boolean isTime = boundType().category() == 'D';
      long last = isDate ? Dates.DAYS_MAX : isTime ? BOUND_MICROS_MAX : Long.MAX_VALUE;
      if (start != Long.MIN_VALUE && !(isDate && start < Dates.DAYS_MIN)) {
        conditions.add("(" + value + " >= " + bound(Math.min(start, last)) + ")");
      }
      if (end != Long.MAX_VALUE && end <= last) {
        conditions.add("(" + value + " < " + bound(end) + ")");
      }
      return switch (conditions.size()) {
        case 0 -> null;
        case 1 -> conditions.getFirst();
        default -> "(" + String.join(" AND ", conditions) + ")";
      };
    }

    private String bound(long value) {
      SqlType type = boundType();
      Vector vector = Vector.allocate(type.kind(), 1);
      // The first chunk begins before the first time there is.
      long first =
          type == BuiltinTypes.DATE
              ? Dates.DAYS_MIN
              : type.category() == 'D' ? Dates.MICROS_MIN : Long.MIN_VALUE;
      vector.set(0, Math.max(value, first));
      var text = new ByteSink(32);
      type.codec().formatText(vector, 0, FormatSettings.DEFAULT, text);
      boolean isBare = type == BuiltinTypes.INT4 && value >= 0;
      return isBare ? text.toString() : "'" + text + "'::" + TypeNames.format(type, Typmods.NONE);
    }
  }

  /**
   * The CHECK constraints that keep rows of other chunks out of a chunk.
   *
   * @param first how many others the chunk has
   */
  static List<TableEntry.CheckEntry> checks(ChunkRelation chunk, int first) {
    var checks = new ArrayList<TableEntry.CheckEntry>();
    for (Named slice : of(chunk)) {
      String condition = slice.condition();
      if (condition != null) {
        checks.add(
            new TableEntry.CheckEntry(
                ChunkNames.checkOid(chunk.info().chunkId(), first + checks.size()),
                slice.constraintName(),
                condition,
                true));
      }
    }
    return checks;
  }

  /** One slice for each dimension, time first. */
  public static List<Named> of(ChunkRelation chunk) {
    TableEntry table = chunk.table();
    ChunkInfo info = chunk.info();
    var slices = new ArrayList<Named>();
    for (TableEntry.Dimension dimension : chunk.hypertable().dimensions()) {
      Slice slice =
          dimension.oid() == 0
              ? time(chunk)
              : beside(chunk, Integer.toUnsignedLong(dimension.oid()));
      long id = info.number() + slices.size() * ID_STEP;
      ColumnEntry values = table.valuesOf(dimension);
      long max = dimension.isSpace() ? Long.MAX_VALUE : values.type().integerMax();
      // A slice that reaches beyond the values of its type is open on that side.
      slices.add(
          new Named(
              id,
              dimension,
              values,
              slice.start() < -max - 1 ? Long.MIN_VALUE : slice.start(),
              slice.end() > max ? Long.MAX_VALUE : slice.end()));
    }
    return slices;
  }

  /** A chunk's range of time, as storage has it. */
  public static Slice time(ChunkRelation chunk) {
    return Slice.ofTime(chunk.info().rangeStart(), chunk.info().rangeEnd());
  }

  /** A chunk's slice of a dimension beside time, as storage has it. */
  public static Slice beside(ChunkRelation chunk, long dimensionId) {
    return chunk.slices().stream()
        .filter(each -> each.dimensionId() == dimensionId)
        .findFirst()
        .orElse(Slice.all(dimensionId));
  }
}
