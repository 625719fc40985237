package org.orrery.sql.timeseries.columnstore;

import static org.orrery.data.type.BuiltinTypes.ANY;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.REGCLASS_ARRAY;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.setting.SettingValue;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ChunkObjects;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ChunkSlices;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.pgcatalog.LateRows;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.AlteredTables;
import org.orrery.sql.timeseries.chunk.ChunkCreation;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.sql.timeseries.chunk.ChunkFreezing;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.sql.timeseries.hypertable.WindowBound;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.PlacedChunk;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;

/**
 * {@code merge_chunks} and {@code split_chunk}. The first of merged chunks stays and gets the rows
 * of the others; a chunk that is split makes room for two new ones, and the earlier one takes its
 * name and OID. Both lock the hypertable, and work inside of transactions.
 */
public final class ChunkMerging {

  private static final String OF_SEVERAL_DIMENSIONS = "timescaledb.enable_merge_multidim_chunks";
  private static final String MERGE = "merge chunks of";

  private final EvaluationContext context;
  private final SessionAccess session;

  ChunkMerging(EvaluationContext context) {
    this.context = context;
    this.session = SessionAccess.of(context);
  }

  public static void declare(FunctionList list) {
    list.procedure(
        "merge_chunks",
        List.of(
            required("chunk1", REGCLASS),
            required("chunk2", REGCLASS),
            optional("concurrently", BOOL, "false")),
        (context, a, _) ->
            new ChunkMerging(context)
                .merge("merge_chunks()", HypertableFunctions.isTrue(a[2]), two(a[0], a[1])));
    list.procedure(
        "merge_chunks",
        List.of(required("chunks", REGCLASS_ARRAY)),
        (context, a, _) ->
            new ChunkMerging(context)
                .merge("merge_chunks()", false, ArrayValue.elementsOf(REGCLASS, a[0])));
    list.procedure(
        "merge_chunks_concurrently",
        List.of(required("chunks", REGCLASS_ARRAY)),
        (context, a, _) ->
            new ChunkMerging(context)
                .merge("merge_chunks_concurrently()", true, ArrayValue.elementsOf(REGCLASS, a[0])));
    list.procedure(
        "split_chunk",
        List.of(required("chunk", REGCLASS), optional("split_at", ANY, "NULL")),
        (context, a, types) -> new ChunkMerging(context).split(a[0], a[1], types[1]));
  }

  /** Declares the cleaning up after merges. A merge is one transaction, so it leaves nothing. */
  public static void declareCleanup(FunctionList list) {
    list.procedure(
        "chunk_rewrite_cleanup",
        List.of(),
        (context, _, _) -> {
          context.notice(Notice.notice("cleaned up 0 orphaned rewrite relations, skipped 0"));
          return null;
        });
  }

  private static List<@Nullable Object> two(@Nullable Object first, @Nullable Object second) {
    var both = new ArrayList<@Nullable Object>();
    both.add(first);
    both.add(second);
    return both;
  }

  private @Nullable Object merge(
      String command, boolean isConcurrent, List<@Nullable Object> oids) {
    session.checkWritable(command);
    if (isConcurrent) {
      session.refuseBlock(command);
    }
    if (oids.isEmpty()) {
      throw Errors.invalidParameter("no chunks to merge specified");
    }
    if (oids.size() < 2) {
      throw Errors.invalidParameter("must specify at least two chunks to merge");
    }
    TableEntry table = locked(mergeable(oids.getFirst()), MERGE);
    SettingValue allowed = session.settings().find(OF_SEVERAL_DIMENSIONS);
    if (!Hypertables.of(table).further().isEmpty()
        && (allowed == null || !Set.of("true", "on", "1").contains(allowed.text()))) {
      throw OrreryException.notSupported("cannot merge chunk in multi-dimensional hypertable");
    }
    var chunks = new ArrayList<ChunkRelation>();
    for (Object oid : oids) {
      ChunkRelation chunk = mergeable(oid);
      if (chunk.table().oid() != table.oid()) {
        throw Errors.invalidParameter("cannot merge chunks across different hypertables");
      }
      if (chunks.stream().anyMatch(each -> each.oid() == chunk.oid())) {
        throw Errors.invalidParameter("duplicate relation \"" + chunk.name() + "\" in merge");
      }
      ChunkFreezing.requireThawed(chunk, "merge_chunks");
      chunks.add(chunk);
    }
    chunks.sort(
        Comparator.comparingLong((ChunkRelation each) -> each.info().rangeStart())
            .thenComparingLong(each -> each.info().number()));
    if (AlteredTables.settleForChunks(session, table)) {
      chunks.replaceAll(this::moved);
    }
    merge(chunks.getFirst().table(), chunks);
    return null;
  }

  /** A chunk as it is after the rows of its altered table have moved. */
  private ChunkRelation moved(ChunkRelation chunk) {
    return Objects.requireNonNull(session.catalog().chunkNumbered(chunk.info().number()));
  }

  private ChunkRelation mergeable(@Nullable Object oid) {
    if (oid == null) {
      throw Errors.invalidParameter("invalid relation");
    }
    if (Hypertables.relation(session, oid) instanceof ChunkRelation chunk) {
      return chunk;
    }
    throw OrreryException.notSupported("can only merge hypertable chunks");
  }

  /**
   * The slices of the chunk that has exactly the room of some chunks, time first.
   *
   * @throws OrreryException {@code 0A000} when they leave gaps
   */
  private static List<Slice> union(List<ChunkRelation> chunks) {
    var union = new ArrayList<>(slices(chunks.getFirst()));
    BigInteger room = BigInteger.ZERO;
    for (ChunkRelation chunk : chunks) {
      List<Slice> own = slices(chunk);
      room = room.add(volume(own));
      for (int i = 0; i < own.size(); i++) {
        Slice all = union.get(i);
        union.set(
            i,
            new Slice(
                all.dimensionId(),
                Math.min(all.start(), own.get(i).start()),
                Math.max(all.end(), own.get(i).end())));
      }
    }
    if (!room.equals(volume(union))) {
      throw OrreryException.notSupported("cannot create new chunk partition boundaries")
          .withHint("Try merging chunks that have adjacent partitions.");
    }
    return union;
  }

  private static List<Slice> slices(ChunkRelation chunk) {
    return Stream.concat(
            Stream.of(ChunkSlices.time(chunk)),
            chunk.hypertable().further().stream()
                .map(each -> ChunkSlices.beside(chunk, Integer.toUnsignedLong(each.oid()))))
        .toList();
  }

  private static BigInteger volume(List<Slice> slices) {
    return slices.stream()
        .map(each -> BigInteger.valueOf(each.end()).subtract(BigInteger.valueOf(each.start())))
        .reduce(BigInteger.ONE, BigInteger::multiply);
  }

  /** The chunk's hypertable, which no other transaction uses until the transaction ends. */
  private TableEntry locked(ChunkRelation chunk, String verb) {
    PendingWork.requireUnwritten(session, chunk.table(), verb);
    session.beforeChunksChange(chunk.table().oid());
    Hypertables.locked(
        session, Integer.toUnsignedLong(chunk.table().oid()), LockMode.ACCESS_EXCLUSIVE);
    return Hypertables.hypertable(session, Integer.toUnsignedLong(chunk.table().oid()));
  }

  /**
   * Merges chunks, by range, of a locked hypertable. The result is converted if any of them was. It
   * counts as made when the youngest was, so that a retention by creation drops no row early.
   */
  private void merge(TableEntry table, List<ChunkRelation> chunks) {
    ChunkInfo first = chunks.getFirst().info();
    List<ChunkRelation> others = chunks.subList(1, chunks.size());
    List<Slice> union = union(chunks);
    List<Slice> beside = union.subList(1, union.size());
    Set<Integer> oids = chunks.stream().map(ChunkRelation::oid).collect(Collectors.toSet());
    ChunkCreation.requireRoom(
        Hypertables.chunks(session, table).stream()
            .filter(each -> !oids.contains(each.oid()))
            .toList(),
        union.getFirst(),
        beside);
    ChunkRemoval.requireUnneeded(session, others);
    Columnstore settings =
        chunks.stream()
            .map(each -> session.catalog().compressedChunk(each.oid()))
            .filter(Objects::nonNull)
            .map(CompressedChunkEntry::settings)
            .findFirst()
            .orElse(null);
    Snapshot snapshot = session.transaction().newest();
    long created =
        chunks.stream().mapToLong(each -> each.info().createdMicros()).max().orElseThrow();
    drop(others);
    ChunkInfo merged =
        session
            .transaction()
            .place(
                table.storageId(),
                first.chunkId(),
                first.number(),
                union.getFirst(),
                beside,
                created);
    session.apply(new CatalogChange(session.catalog()).placed(new PlacedChunk(merged, beside)));
    copy(table, others, snapshot);
    keepConverted(merged, settings);
    ownKeys(chunks.getFirst()).forEach(ReferentialIntegrity.of(session)::validate);
  }

  /** The keys that a chunk has alone. Storage takes rows without asking them. */
  private List<IndexEntry> ownKeys(ChunkRelation chunk) {
    return ChunkIndexes.checkedOfChunks(session.catalog(), chunk.table().oid()).stream()
        .filter(index -> index.tableOid() == chunk.oid())
        .toList();
  }

  /** Has a chunk count as converted with some settings, if there are any. */
  private void keepConverted(ChunkInfo info, @Nullable Columnstore settings) {
    ChunkRelation chunk = Objects.requireNonNull(session.catalog().chunk(info));
    if (settings != null) {
      var late = new LateRows(session.catalog(), session.tables(), session.transaction().newest());
      session.put(
          late.none(chunk, PlainSize.of(context, chunk, session.transaction().newest()), settings));
    }
  }

  private void drop(List<ChunkRelation> chunks) {
    var change = new CatalogChange(session.catalog());
    chunks.forEach(chunk -> ChunkRemoval.remove(session, chunk, change));
    session.apply(change);
  }

  private void copy(TableEntry table, List<ChunkRelation> chunks, Snapshot snapshot) {
    TableSchema schema = session.catalog().storageSchema(table);
    List<Long> ids = chunks.stream().map(chunk -> chunk.info().chunkId()).toList();
    new StoredRows(schema, ids, snapshot).copy(context, schema, _ -> {});
  }

  /**
   * Puts a converted chunk together with the converted one before it, unless that one is frozen,
   * both would hold more time than the columnstore's chunks may, a statement is writing the table,
   * or the transaction has altered it. Nor does a chunk's own key or a view of it give way.
   *
   * @return the chunk that has its rows now
   */
  ChunkRelation mergeIntoPrevious(ChunkRelation chunk) {
    long interval = chunk.hypertable().columnstore().chunkInterval();
    SqlType time = Hypertables.timeColumn(chunk.table()).type();
    long widest = InternalTime.physical(time, interval);
    // Chunks that share a range of time keep sharing it, so none of several grows alone.
    if (widest == 0
        || !chunk.hypertable().further().isEmpty()
        || previous(chunk, widest) == null
        || PendingWork.isWritten(session, chunk.table())
        || !CommittedSchemas.isAsCommitted(session, chunk.table())) {
      return chunk;
    }
    TableEntry table = locked(chunk, MERGE);
    // Either chunk may have been dropped while this waited.
    ChunkRelation current = session.catalog().chunkOf(chunk.oid());
    ChunkRelation previous = current == null ? null : previous(current, widest);
    if (current == null || previous == null) {
      return chunk;
    }
    merge(table, List.of(previous, current));
    return previous;
  }

  private @Nullable ChunkRelation previous(ChunkRelation chunk, long widest) {
    for (ChunkRelation found : Hypertables.chunks(session, chunk.table())) {
      ChunkInfo each = found.info();
      if (each.rangeEnd() == chunk.info().rangeStart()) {
        boolean fits = chunk.info().rangeEnd() - each.rangeStart() <= widest;
        boolean isFrozen = chunk.hypertable().frozen().contains(each.chunkId());
        return fits
                && !isFrozen
                && session.catalog().compressedChunk(found.oid()) != null
                && ownKeys(found).isEmpty()
                && ownKeys(chunk).isEmpty()
                && ChunkRemoval.needing(session, chunk).isEmpty()
            ? found
            : null;
      }
    }
    return null;
  }

  private @Nullable Object split(@Nullable Object oid, @Nullable Object at, SqlType type) {
    session.checkWritable("split_chunk()");
    TableEntry locked = locked(Hypertables.chunk(session, oid), "split a chunk of");
    ChunkRelation named = Hypertables.chunk(session, oid);
    ChunkRelation chunk = AlteredTables.settleForChunks(session, locked) ? moved(named) : named;
    TableEntry table = chunk.table();
    if (!chunk.hypertable().further().isEmpty()) {
      throw OrreryException.notSupported("cannot split chunk in multi-dimensional hypertable");
    }
    ChunkFreezing.requireThawed(chunk, "split_chunk");
    ChunkInfo info = chunk.info();
    long middle = info.rangeStart() + (info.rangeEnd() - info.rangeStart()) / 2;
    long point = WindowBound.of(context, Hypertables.timeColumn(table).type(), at, type, middle);
    if (point <= info.rangeStart() || point >= info.rangeEnd()) {
      throw Errors.invalidParameter(
          "cannot split chunk at " + text(point, Hypertables.timeColumn(table).type()));
    }
    Snapshot snapshot = session.transaction().newest();
    CatalogValue before = session.catalog();
    drop(List.of(chunk));
    int next =
        ObjectNumbers.next(session.catalog(), session.tables().sequences(), ObjectNumbers.CHUNK);
    ChunkInfo earlier =
        session
            .transaction()
            .place(
                table.storageId(),
                0,
                info.number(),
                Slice.ofTime(info.rangeStart(), point),
                List.of(),
                info.createdMicros());
    ChunkInfo later =
        session
            .transaction()
            .place(table.storageId(), 0, next, Slice.ofTime(point, info.rangeEnd()), List.of());

    var change =
        new CatalogChange(session.catalog())
            .placed(new PlacedChunk(earlier, List.of()))
            .put(ChunkEntry.blank(chunk.oid(), table.oid()))
            .put(ChunkEntry.blank(ChunkNames.oid(later.chunkId()), table.oid()));
    ChunkObjects.continuedIn(before, chunk, earlier.chunkId()).forEach(change::put);
    session.apply(change);
    copy(table, List.of(chunk), snapshot);
    CompressedChunkEntry converted = before.compressedChunk(chunk.oid());
    if (converted != null) {
      keepConverted(earlier, converted.settings());
      keepConverted(later, converted.settings());
      EncodedNumbers.skipChunk(session);
    }
    new ChunkEdits(session)
        .copyOwn(
            Objects.requireNonNull(session.catalog().chunk(earlier)),
            Objects.requireNonNull(session.catalog().chunk(later)));
    return null;
  }

  private String text(long time, SqlType type) {
    Vector vector = Vector.of(type.kind(), time);
    var text = new ByteSink(32);
    type.codec().formatText(vector, 0, context.format(), text);
    return text.toString();
  }
}
