package org.orrery.sql.timeseries.chunk;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ChunkSlices;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.sql.timeseries.hypertable.WindowBound;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.Slice;

/** Makes a chunk for ranges that the caller gives. The hypertable is locked from then on. */
public final class ChunkCreation {

  private final EvaluationContext context;
  private final SessionAccess session;
  private final TableEntry table;
  private final Slice time;
  private final List<Slice> others = new ArrayList<>();

  /**
   * Reads the ranges.
   *
   * @param slices a range for each dimension, as jsonb: {@code {"time": [from, to]}} in internal
   *     time, or as text
   */
  public ChunkCreation(
      EvaluationContext context, @Nullable Object hypertableOid, @Nullable Object slices) {
    this(context, hypertableOid, slices, false);
  }

  /**
   * The same for a chunk that may be empty. A writer may make an empty chunk, as its INSERT would,
   * if it is one that may lock the table.
   */
  public ChunkCreation(
      EvaluationContext context,
      @Nullable Object hypertableOid,
      @Nullable Object slices,
      boolean isEmpty) {
    this.context = context;
    this.session = SessionAccess.of(context);
    if (isEmpty && isOfWriter(hypertableOid)) {
      session.lock(Hypertables.relation(session, hypertableOid), LockMode.ACCESS_EXCLUSIVE);
    } else {
      Hypertables.locked(session, hypertableOid, LockMode.ACCESS_EXCLUSIVE);
    }
    this.table = Hypertables.hypertable(session, hypertableOid);
    if (slices == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid slices");
    }
    Map<String, JsonValue> given =
        JsonParser.parse(Objects.requireNonNull(Kernels.textOrNull(slices)))
                instanceof JsonValue.JsonObject object
            ? object.members()
            : Map.of();
    List<TableEntry.Dimension> dimensions = Hypertables.of(table).dimensions();
    if (given.size() != dimensions.size()) {
      throw invalid("invalid number of hypercube dimensions");
    }
    dimensions.forEach(each -> others.add(slice(given, each)));
    this.time = others.removeFirst();
  }

  private boolean isOfWriter(@Nullable Object hypertableOid) {
    Relation relation = Hypertables.relation(session, hypertableOid);
    int privileges =
        session.permissions().privileges(SecuredObject.of(session.catalog(), relation));
    return (privileges & Privilege.INSERT.bit()) != 0 && session.permissions().mayLock(relation);
  }

  /** The hypertable. */
  TableEntry table() {
    return table;
  }

  /** The chunk that has exactly these ranges; null when there is none. */
  public @Nullable ChunkRelation existing() {
    return Hypertables.chunks(session, table).stream()
        .filter(
            each ->
                ChunkSlices.time(each).equals(time)
                    && others.stream()
                        .allMatch(own -> own.equals(ChunkSlices.beside(each, own.dimensionId()))))
        .findFirst()
        .orElse(null);
  }

  /**
   * Makes the chunk, without rows.
   *
   * @throws OrreryException {@code TS503} when other chunks have some of the ranges
   */
  public ChunkRelation create() {
    TableEntry current = Hypertables.hypertable(session, Integer.toUnsignedLong(table.oid()));
    requireRoom(Hypertables.chunks(session, current), time, others);
    int number =
        ObjectNumbers.next(session.catalog(), session.tables().sequences(), ObjectNumbers.CHUNK);
    ChunkInfo made = session.transaction().place(current.storageId(), 0, number, time, others);
    ChunkRelation chunk = Objects.requireNonNull(session.catalog().chunk(made));
    session.apply(new ChunkEdits(session).change(chunk));
    return chunk;
  }

  /** Refuses ranges that chunks are in the way of. Chunks that share any time share all of it. */
  public static void requireRoom(List<ChunkRelation> chunks, Slice time, List<Slice> others) {
    List<ChunkRelation> near =
        chunks.stream().filter(each -> ChunkSlices.time(each).overlaps(time)).toList();
    if (near.stream()
        .anyMatch(
            each ->
                others.stream()
                    .allMatch(own -> own.overlaps(ChunkSlices.beside(each, own.dimensionId()))))) {
      throw OrreryException.of(
          SqlState.TS_CHUNK_COLLISION, "chunk creation failed due to collision");
    }
    if (!near.stream().allMatch(each -> ChunkSlices.time(each).equals(time))) {
      throw OrreryException.notSupported(
          "chunks that share only a part of their time are not supported");
    }
  }

  private OrreryException invalid(String detail) {
    return OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "invalid hypercube for hypertable \"%s\"",
            table.name())
        .withDetail(detail);
  }

  private Slice slice(Map<String, JsonValue> given, TableEntry.Dimension dimension) {
    ColumnEntry values = table.valuesOf(dimension);
    String column = values.name();
    if (!(given.get(column) instanceof JsonArray(List<JsonValue> bounds)) || bounds.size() != 2) {
      throw invalid("dimension \"" + column + "\" needs two bounds");
    }
    SqlType type = dimension.isSpace() ? BuiltinTypes.INT8 : values.type();
    long start = bound(bounds.get(0), type, column);
    long end = bound(bounds.get(1), type, column);
    if (start >= end) {
      throw invalid("the range of dimension \"" + column + "\" is empty");
    }
    return new Slice(Integer.toUnsignedLong(dimension.oid()), start, end);
  }

  private long bound(JsonValue value, SqlType type, String column) {
    return switch (value) {
      case JsonNumber(var number) when number.value().toBigInteger().bitLength() >= Long.SIZE ->
          throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "bigint out of range");
      case JsonNumber(var number) -> InternalTime.physical(type, number.value().longValue());
      case JsonString(String text) ->
          WindowBound.of(
              context, type, text.getBytes(StandardCharsets.UTF_8), BuiltinTypes.TEXT, 0);
      default ->
          throw invalid(
              "constraint for dimension \"" + column + "\" should be either numeric or string");
    };
  }
}
