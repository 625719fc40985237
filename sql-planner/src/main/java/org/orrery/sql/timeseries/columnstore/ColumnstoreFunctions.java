package org.orrery.sql.timeseries.columnstore;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.isTrue;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.sql.catalog.DefinitionLocks;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.chunk.ChunkFreezing;
import org.orrery.sql.timeseries.hypertable.DimensionFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * {@code compress_chunk}, {@code decompress_chunk} and their newer names. Every chunk's rows are
 * sealed and encoded sooner or later; converting one to the columnstore does so now, in the order
 * that the settings ask for, and says so in the catalog. Converting it back changes what the
 * catalog says, not the rows.
 */
public final class ColumnstoreFunctions {

  private static final String WARNS = "timescaledb.enable_compression_ratio_warnings";

  private ColumnstoreFunctions() {}

  public static void declare(FunctionList list) {
    list.scalar(
        "compress_chunk",
        List.of(
            required("uncompressed_chunk", REGCLASS),
            optional("if_not_compressed", BOOL, "true"),
            optional("recompress", BOOL, "false"),
            optional("hypercore_use_access_method", BOOL, "NULL")),
        REGCLASS,
        Volatility.VOLATILE,
        (context, a, _) -> compress(context, "compress_chunk()", a[0], isTrue(a[1]), isTrue(a[2])));
    list.strictly()
        .scalar(
            "decompress_chunk",
            List.of(
                required("uncompressed_chunk", REGCLASS), optional("if_compressed", BOOL, "true")),
            REGCLASS,
            Volatility.VOLATILE,
            (context, a, _) -> decompress(context, "decompress_chunk()", a[0], isTrue(a[1])));
    list.procedure(
        "convert_to_columnstore",
        List.of(
            required("chunk", REGCLASS),
            optional("if_not_columnstore", BOOL, "true"),
            optional("recompress", BOOL, "false"),
            optional("hypercore_use_access_method", BOOL, "NULL")),
        (context, a, _) ->
            compress(context, "convert_to_columnstore()", a[0], isTrue(a[1]), isTrue(a[2])));
    list.procedure(
        "convert_to_rowstore",
        List.of(required("chunk", REGCLASS), optional("if_columnstore", BOOL, "true")),
        (context, a, _) -> decompress(context, "convert_to_rowstore()", a[0], isTrue(a[1])));
    list.procedure(
        "recompress_chunk",
        List.of(required("chunk", REGCLASS), optional("if_not_compressed", BOOL, "true")),
        (context, a, _) -> {
          context.notice(
              Notice.warning(
                  SqlState.WARNING,
                  "procedure public.recompress_chunk(regclass,boolean) is deprecated and the"
                      + " functionality is now included in public.compress_chunk. this"
                      + " compatibility function will be removed in a future version."));
          return compress(context, "recompress_chunk()", a[0], isTrue(a[1]), false);
        });
  }

  /** What maintenance scripts call of {@code _timescaledb_functions}. */
  public static void declareInternal(FunctionList list) {
    list.strictly()
        .scalar(
            "recompress_chunk_segmentwise",
            List.of(
                required("uncompressed_chunk", REGCLASS), optional("if_compressed", BOOL, "true")),
            REGCLASS,
            Volatility.VOLATILE,
            (context, a, _) ->
                compress(context, "recompress_chunk_segmentwise()", a[0], isTrue(a[1]), false));
    list.procedure(
        "rebuild_columnstore",
        List.of(required("chunk", REGCLASS)),
        (context, a, _) -> compress(context, "rebuild_columnstore()", a[0], true, true));
  }

  /** What maintenance scripts call about the indexes of converted chunks. */
  public static void declareIndexes(FunctionList list) {
    list.scalar(
        "rebuild_sparse_index",
        List.of(required("chunk", REGCLASS), optional("force", BOOL, "false")),
        BuiltinTypes.VOID,
        Volatility.VOLATILE,
        (context, a, _) -> renewSparseIndexes(context, a[0]));
    list.strictly()
        .scalar(
            "get_compressed_chunk_index_for_recompression",
            List.of(required("uncompressed_chunk", REGCLASS)),
            REGCLASS,
            Volatility.VOLATILE,
            (context, a, _) -> {
              // A converted chunk has no such index, which tells scripts to convert it whole.
              var _ = Hypertables.chunk(SessionAccess.of(context), a[0]);
              return null;
            });
  }

  /** Gives a converted chunk the sparse indexes that its hypertable has now. */
  private static Object renewSparseIndexes(EvaluationContext context, @Nullable Object oid) {
    ChunkRelation chunk = locked(context, "rebuild_sparse_index()", oid);
    SessionAccess session = SessionAccess.of(context);
    CompressedChunkEntry entry = session.catalog().compressedChunk(chunk.oid());
    if (entry == null) {
      reportUnconverted(context, true, chunk);
    } else {
      session.put(entry.withSparseIndexes(chunk.hypertable().columnstore().sparseIndexes()));
    }
    return DimensionFunctions.nothing();
  }

  private static @Nullable Object compress(
      EvaluationContext context,
      String command,
      @Nullable Object oid,
      boolean ifNotCompressed,
      boolean recompress) {
    ChunkRelation chunk = locked(context, command, oid);
    SessionAccess session = SessionAccess.of(context);
    if (!chunk.hypertable().columnstore().isEnabled()) {
      throw ColumnstoreOptions.notEnabled("\"" + chunk.table().name() + "\"");
    }

    CompressedChunkEntry before = session.catalog().compressedChunk(chunk.oid());
    ChunkOrder order =
        before == null || recompress
            ? ChunkOrder.of(context, chunk)
            : new ChunkOrder(before.settings(), session.catalog().storageSchema(chunk.table()));
    boolean isPartial = Hypertables.lateRows(session).needConversion(chunk);
    // In a table that the transaction has altered, the background seals and sorts the rows later.
    boolean sealsNow = CommittedSchemas.isAsCommitted(session, chunk.table());
    MergeScope scope = before == null || recompress ? MergeScope.ALL : MergeScope.LIKE_SIZE;
    boolean isAny =
        sealsNow
            && session
                .tables()
                .compact(order.schema(), chunk.info().chunkId(), scope, context::checkCancelled);
    if (before != null && !isPartial && !recompress && (!isAny || before.hadOpenRows())) {
      report(
          context,
          ifNotCompressed,
          SqlState.DUPLICATE_OBJECT,
          "chunk \"" + chunk.name() + "\" is already converted to columnstore");
      return oid;
    }

    CompressedChunkEntry entry =
        Hypertables.lateRows(session)
            .none(chunk, PlainSize.of(context, chunk, session.snapshot()), order.settings());
    session.put(entry);
    if (sealsNow) {
      warnOfSize(context, chunk, entry.plainBytes());
    }
    ChunkRelation holder = new ChunkMerging(context).mergeIntoPrevious(chunk);
    // Rows that continue the order of the chunk before them go into its encoded chunk.
    List<Columnstore.Order> orderBy =
        Objects.requireNonNullElse(order.settings().orderBy(), List.<Columnstore.Order>of());
    boolean isAppended =
        holder.oid() != chunk.oid()
            && (orderBy.isEmpty()
                || orderBy.getFirst().column() == chunk.hypertable().timeColumn());
    if ((before == null || recompress) && !isAppended) {
      EncodedNumbers.skipChunk(session);
    }
    return Integer.toUnsignedLong(holder.oid());
  }

  /** Says when a chunk takes more than its values would without encoding. */
  private static void warnOfSize(EvaluationContext context, ChunkRelation chunk, long before) {
    SessionAccess session = SessionAccess.of(context);
    long after = ColumnstoreStatistics.bytes(session, chunk.info());
    if (after > before && session.settings().value(WARNS).text().equals("on")) {
      context.notice(
          Notice.warning(
                  SqlState.WARNING,
                  // TimescaleDB's text, with its stray quote: clients may look for it.
                  "poor compression ratio detected for chunk \"" + chunk.name() + "\"'")
              .withDetail(
                  "Size before compression: "
                      + before
                      + " bytes. Size after compression: "
                      + after
                      + " bytes")
              .withHint(
                  "Changing compression settings for \""
                      + chunk.table().name()
                      + "\" can improve compression rate"));
    }
  }

  private static @Nullable Object decompress(
      EvaluationContext context, String command, @Nullable Object oid, boolean ifCompressed) {
    ChunkRelation chunk = locked(context, command, oid);
    SessionAccess session = SessionAccess.of(context);
    CompressedChunkEntry before = session.catalog().compressedChunk(chunk.oid());
    if (before == null) {
      reportUnconverted(context, ifCompressed, chunk);
      return null;
    }
    session.apply(new CatalogChange(session.catalog()).remove(before));
    return oid;
  }

  private static void reportUnconverted(
      EvaluationContext context, boolean isNotice, ChunkRelation chunk) {
    report(
        context,
        isNotice,
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "chunk \"" + chunk.name() + "\" is not converted to columnstore");
  }

  private static void report(
      EvaluationContext context, boolean isNotice, SqlState state, String message) {
    if (!isNotice) {
      throw OrreryException.of(state, "%s", message);
    }
    context.notice(Notice.notice(state, message));
  }

  /** A chunk by OID, which no other conversion touches until the transaction ends. */
  private static ChunkRelation locked(
      EvaluationContext context, String command, @Nullable Object oid) {
    SessionAccess session = SessionAccess.of(context);
    session.checkWritable(command);
    ChunkRelation chunk = Hypertables.chunk(session, oid);
    if (chunk.hypertable().columnstore().chunkInterval() != 0) {
      // A merge raises the lock on the hypertable, so no other conversion may share that lock.
      session.permissions().requireHypertable(chunk.table());
      LockTag turn = DefinitionLocks.conversion(session.catalog(), chunk.table().oid());
      // Whoever has the turn may be waiting for a transaction that holds the hypertable.
      boolean waits = !session.locks().holds(session.lockTag(chunk.table().oid()));
      session.locks().acquire(turn, LockMode.EXCLUSIVE, Scope.TRANSACTION, waits);
    }
    Hypertables.locked(session, (long) chunk.table().oid(), LockMode.ACCESS_SHARE);
    session
        .locks()
        .acquire(
            session.lockTag(chunk.oid()), LockMode.SHARE_UPDATE_EXCLUSIVE, Scope.TRANSACTION, true);
    ChunkRelation current = Hypertables.chunk(session, oid);
    ChunkFreezing.requireThawed(current, command.replace("()", ""));
    return current;
  }
}
