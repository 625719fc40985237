package org.orrery.sql.dump;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.cagg.AggregateAdoption;
import org.orrery.sql.cagg.Tracking;
import org.orrery.sql.catalog.AttachedTablespaceEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.JobTables;
import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleSettingsEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.time.Waiting;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RelationAccess;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.AlteredTables;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.columnstore.EncodedNumbers;
import org.orrery.sql.timeseries.hypertable.DumpedHypertable;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * What is done before and after a dump is loaded. A load need not call {@code
 * timescaledb_pre_restore()} and {@code timescaledb_post_restore()}. The first rows for the
 * extension's catalog then begin it. It ends once no session loads any more: at the next read of a
 * table, or before the next job. Thread: the session's.
 */
public final class DumpLoading {

  /** Bit of a chunk's {@code status}: it is in the columnstore. */
  static final long COMPRESSED = 1;

  /** Tells the sessions that load a dump from other advisory locks. */
  private static final int LOCK_FORM = 7;

  /** A loader's program may have ended a moment before its session does; readers wait that long. */
  private static final long LEAVING_NANOS_MAX = 250_000_000;

  private static final long LOOK_NANOS = 10_000_000;

  /** The privileges of statements that look for rows, with or without a condition. */
  private static final int READING =
      Privilege.SELECT.bit() | Privilege.UPDATE.bit() | Privilege.DELETE.bit();

  private final EvaluationContext context;
  private final SessionAccess session;
  private final ServerStatements statements;

  /** Works in the session of the running statement. */
  public DumpLoading(EvaluationContext context) {
    this.context = context;
    this.session = SessionAccess.of(context);
    this.statements = new ServerStatements(session);
  }

  // ---------------------------------------------------------------- beginning

  /** Makes room for the rows of the extension's catalog. */
  public void begin() {
    session.checkWritable("timescaledb_pre_restore()");
    var change = new CatalogChange(session.catalog());
    for (DumpedCatalog each : DumpedCatalog.values()) {
      if (each.isDerived(session.catalog()) && LoadedCatalog.table(session, each) == null) {
        List<ColumnEntry> columns = each.columns(session.catalog());
        long oids = session.tables().catalog().allocateOids(2);
        change
            .put(
                new TableEntry(
                    (int) oids,
                    SystemSchemas.TIMESCALEDB_CACHE,
                    each.relation(),
                    SystemSchemas.POSTGRES_ROLE,
                    oids + 1,
                    1,
                    columns,
                    columns.size(),
                    List.of(),
                    null))
            .createStorage(oids + 1);
      }
    }
    boolean isFirst = !DumpedCatalog.isLoading(session.catalog());
    session.apply(change);
    if (isFirst) {
      FormerObjects.creation().forEach(statements::run);
    }
  }

  /**
   * Counts the session among the loaders of a dump until it ends. The first loader begins the load.
   *
   * @param isOfCatalog whether rows for the extension's catalog come
   */
  public void join(boolean isOfCatalog) {
    if (isOfCatalog && !DumpedCatalog.isLoading(session.catalog())) {
      if (!session.currentRole().isSuperuser()) {
        return;
      }
      // One session begins; others wait here and find it done.
      lockState();
      if (!DumpedCatalog.isLoading(session.catalog())) {
        begin();
      }
    }
    if (DumpedCatalog.isLoading(session.catalog())) {
      session.locks().acquire(tag(0), LockMode.SHARE, Scope.SESSION, true);
    }
  }

  /**
   * Refuses rows for a relation of the extension's catalog in a database that has hypertables. The
   * rows know hypertables by numbers, so a loaded policy could drop the chunks of another table.
   * Also refuses rows for a derived relation that come from no dump, as nothing would keep them.
   *
   * @throws OrreryException {@code 55000}, {@code 42501}
   */
  public void requireRoomIn(Relation relation) {
    if (!session.catalog().hypertables().isEmpty()
        && !relation.name().equals(DumpedCatalog.METADATA.relation())) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot load rows of \"%s\" into a database that has hypertables",
              relation.name())
          .withHint("Load the dump into a new database, or copy the rows table by table.");
    }
    if (DumpedCatalog.keepsNoRows(relation) && !isOfDump()) {
      throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for table %s", relation.name())
          .withDetail("The table takes rows only while a dump is loaded.")
          .withHint("Call timescaledb_pre_restore() before loading a dump.");
    }
  }

  /** Whether a load was announced, or the session is set as a dump of pg_dump sets it. */
  private boolean isOfDump() {
    return hasPreamble(session)
        || isRestoring()
        || session.settings().isOn(EncodedNumbers.RESTORING);
  }

  /** Whether the session is set as a dump of pg_dump sets it. */
  public static boolean hasPreamble(SessionAccess session) {
    // Migrations switch the check off, too. Users edit the path out of dumps, or keep row security.
    return !session.settings().isOn("check_function_bodies")
        && (!session.settings().isOn("row_security")
            || session.settings().text("search_path").isEmpty());
  }

  /**
   * Takes a dump's INSERT into the extension's catalog for a part of its load. Beside hypertables,
   * users may still log a changed range, and add a job without giving every column as a dump does.
   */
  public void beforeInsert(InsertStatement insert) {
    Relation relation = Names.find(session, insert.table());
    if (session.catalog().hypertables().isEmpty() && isOfDump()) {
      join(true);
    } else if (relation != null && DumpedCatalog.isDumped(relation)) {
      int given = insert.columns().size();
      boolean isByHand =
          relation instanceof TableEntry
              && (DumpedCatalog.isLog(relation)
                  || (given > 0 && given < relation.columns().size()));
      if (!isByHand) {
        requireRoomIn(relation);
        join(isOfDump());
      }
    }
  }

  /** What stands for the sessions that load (0), and for beginning and ending (1). */
  private LockTag tag(int place) {
    int database = session.catalog().database().oid();
    return new LockTag.Advisory(database, SystemSchemas.TIMESCALEDB_CACHE, place, LOCK_FORM);
  }

  private void lockState() {
    session.locks().acquire(tag(1), LockMode.EXCLUSIVE, Scope.TRANSACTION, true);
  }

  // ---------------------------------------------------------------- ending

  /** Makes hypertables and continuous aggregates of what was loaded. */
  public void end() {
    session.checkWritable("timescaledb_post_restore()");
    lockState();
    if (DumpedCatalog.isLoading(session.catalog())) {
      LoadedCatalog loaded = LoadedCatalog.read(session);
      EncodedChunks encoded = EncodedChunks.find(session, loaded);
      convert(loaded, encoded);
      for (LoadedRow hypertable : loaded.hypertables()) {
        if (encoded.has(hypertable)) {
          OrreryException error = encoded.error(hypertable);
          session.notice(
              Notice.warning(SqlState.WARNING, error.message())
                  .withDetail(String.valueOf(error.detail()))
                  .withHint(String.valueOf(error.hint())));
        }
      }
    }
  }

  /**
   * Ends what began by itself, if no other session loads any more.
   *
   * @return false when others do
   */
  public boolean endUnasked() {
    if (!DumpedCatalog.isLoading(session.catalog()) || isRestoring()) {
      return true;
    }
    lockState();
    if (!DumpedCatalog.isLoading(session.catalog())) {
      return true;
    }
    if (!session.currentRole().isSuperuser()
        || !session.locks().acquire(tag(0), LockMode.EXCLUSIVE, Scope.TRANSACTION, false)) {
      return false;
    }
    LoadedCatalog loaded = LoadedCatalog.read(session);
    EncodedChunks encoded = EncodedChunks.find(session, loaded);
    if (encoded.tables().isEmpty() || !encoded.others(loaded).isEmpty()) {
      convert(loaded, encoded);
      while (session.locks().release(tag(0), LockMode.SHARE)) {
        // It was taken once for each table.
      }
    }
    return true;
  }

  /**
   * Ends what began by itself before a statement reads tables, which dumps do not do. A session
   * that does not load ends it before any query, so that it never sees the catalog of half a load.
   *
   * @param privileges what the statement needs
   * @throws OrreryException {@code 55000} when it reads a hypertable whose rows could not be loaded
   */
  public void endBefore(RequiredPrivileges privileges) {
    List<Integer> read = new ArrayList<>();
    for (RelationAccess access : privileges.relations()) {
      Relation relation = session.catalog().relation(access.relationOid());
      boolean isRead =
          (access.privileges() & READING) != 0
              || !access.selected().isEmpty()
              || !access.updated().isEmpty();
      if (isRead
          && relation != null
          && relation.schemaOid() != SystemSchemas.PG_CATALOG
          && relation.schemaOid() != SystemSchemas.INFORMATION_SCHEMA) {
        read.add(access.relationOid());
      }
    }
    boolean mayBeLoader = session.locks().holdsForSession();
    boolean isDue = !read.isEmpty() || (session.mayCommit() && !mayBeLoader);
    if (isDue
        && !isRestoring()
        && endWithin(read.isEmpty() || mayBeLoader ? 0 : LEAVING_NANOS_MAX)
        && DumpedCatalog.isLoading(session.catalog())) {
      LoadedCatalog loaded = LoadedCatalog.read(session);
      EncodedChunks encoded = EncodedChunks.find(session, loaded);
      LoadedRow unread = encoded.firstOf(session, loaded, read);
      if (unread != null) {
        throw encoded.error(unread);
      }
    }
  }

  /** As {@link #endUnasked}, but gives the loaders some time to leave. */
  private boolean endWithin(long nanos) {
    for (long waited = 0; !endUnasked(); waited += LOOK_NANOS) {
      if (waited >= nanos || !session.currentRole().isSuperuser()) {
        return false;
      }
      Waiting.sleep(context, LOOK_NANOS);
    }
    return true;
  }

  /** Whether {@code timescaledb_pre_restore()} was called, so that the end will be said, too. */
  private boolean isRestoring() {
    RoleSettingsEntry settings =
        session.catalog().authorizations().settings(session.catalog().database().oid(), 0);
    return settings != null && "on".equals(settings.values().get("timescaledb.restoring"));
  }

  private void convert(LoadedCatalog loaded, EncodedChunks encoded) {
    var gaps = new DumpGaps(session, loaded);
    gaps.warnOfStrayRows();
    // Nothing is being loaded while this runs.
    statements.run("ALTER TABLE _timescaledb_cache.hypertable RENAME TO loaded_hypertable");
    List<LoadedRow> whole = encoded.others(loaded);
    if (loaded.chunks().stream().anyMatch(each -> (each.number("status") & COMPRESSED) != 0)) {
      // Converting a chunk cannot seal its rows in the transaction that makes its hypertable.
      session.tables().checkpoint(session.locks()::checkCancelled);
    }
    // As while other rows are loaded: what triggers did when they were written is in the dump.
    Runnable asBefore = session.settings().setWhile("session_replication_role", "replica");
    Runnable restored = session.settings().setWhile(EncodedNumbers.RESTORING, "on");
    Set<Long> made = new HashSet<>();
    try {
      raiseNumbers(loaded);
      for (LoadedRow hypertable : whole) {
        if (gaps.restores(
            "hypertable " + hypertable.qualifiedName(), () -> make(loaded, hypertable, gaps))) {
          made.add(hypertable.number("id"));
        }
      }
    } finally {
      restored.run();
      asBefore.run();
    }
    for (LoadedRow aggregate : loaded.aggregates()) {
      long id = aggregate.number("mat_hypertable_id");
      String what = "continuous aggregate " + aggregate.text("user_view_name");
      if (made.contains(id) && !gaps.restores(what, () -> adopt(aggregate, gaps))) {
        new JobStore(session).deleteOf((int) id);
      }
    }
    if (encoded.tables().isEmpty()) {
      gaps.deleteStrayJobs();
      removeRest(loaded);
    } else {
      for (LoadedRow done : whole) {
        statements.run(
            "DELETE FROM _timescaledb_cache.loaded_hypertable WHERE id = " + done.number("id"));
      }
      statements.run("ALTER TABLE _timescaledb_cache.loaded_hypertable RENAME TO hypertable");
    }
  }

  /**
   * New objects get higher numbers than the loaded objects, and than the objects that were there: a
   * dump sets the sequences to what they were in its own database.
   */
  private void raiseNumbers(LoadedCatalog loaded) {
    loaded.hypertables().forEach(each -> raise(ObjectNumbers.HYPERTABLE, each.number("id")));
    loaded.dimensions().forEach(each -> raise(ObjectNumbers.DIMENSION, each.number("id")));
    raise(
        ObjectNumbers.CHUNK,
        loaded.chunks().stream().mapToLong(each -> each.number("id")).max().orElse(0));
    for (TableEntry table : session.catalog().hypertables()) {
      TableEntry.Hypertable hypertable = Hypertables.of(table);
      raise(ObjectNumbers.HYPERTABLE, hypertable.id());
      hypertable.dimensions().forEach(each -> raise(ObjectNumbers.DIMENSION, each.id()));
      raise(
          ObjectNumbers.CHUNK,
          Hypertables.chunks(session, table).stream()
              .mapToLong(each -> each.info().number())
              .max()
              .orElse(0));
    }
    new JobStore(session)
        .jobs().stream()
            .filter(job -> job.id() >= JobTables.FIRST_ID)
            .forEach(job -> raise(JobTables.JOB_IDS, job.id()));
  }

  private void raise(int sequenceOid, long highest) {
    if (session.catalog().relation(sequenceOid) instanceof SequenceEntry sequence) {
      SequenceStore sequences = session.tables().sequences();
      SequenceStore.State state = sequence.state(sequences);
      if (state.lastValue() - (state.isCalled() ? 0 : 1) < highest) {
        sequences.set(sequence.storageId(), new SequenceStore.State(highest, true));
      }
    }
  }

  /** Removes what was there for the dump alone. */
  private void removeRest(LoadedCatalog loaded) {
    for (LoadedRow internal : loaded.hypertables()) {
      if (LoadedCatalog.isInternal(internal)) {
        List<LoadedRow> tables = new ArrayList<>(loaded.chunksOf(internal));
        tables.add(internal);
        for (LoadedRow table : tables) {
          if (LoadedCatalog.table(session, table) != null) {
            statements.run("DROP TABLE " + table.qualifiedName());
          }
        }
      }
    }
    FormerObjects.removal().forEach(statements::run);
    statements.run("DROP TABLE _timescaledb_cache.loaded_hypertable");
    for (DumpedCatalog each : DumpedCatalog.values()) {
      if (LoadedCatalog.table(session, each) != null) {
        statements.run(
            "DROP TABLE " + Deparser.qualifiedName(List.of("_timescaledb_cache", each.relation())));
      }
    }
  }

  private void make(LoadedCatalog loaded, LoadedRow hypertable, DumpGaps gaps) {
    TableEntry table = gaps.table(hypertable);
    session.lock(table, LockMode.ACCESS_EXCLUSIVE);
    String name = hypertable.qualifiedName();
    boolean hasOwnRows = TableRows.exist(session, table);
    if (hasOwnRows) {
      // Written since the dump was loaded: to be dealt out when the chunks are there.
      statements.run("CREATE TABLE _timescaledb_cache.own_rows AS SELECT * FROM ONLY " + name);
      statements.run("DELETE FROM ONLY " + name);
    }
    for (LoadedRow chunk : loaded.chunksOf(hypertable)) {
      TableEntry part = LoadedCatalog.table(session, chunk);
      if (part != null && session.catalog().inheritance(part.oid()) != null) {
        statements.run("ALTER TABLE " + chunk.qualifiedName() + " NO INHERIT " + name);
      }
    }
    var dimensions = new ArrayList<DumpedHypertable.Dimension>();
    for (LoadedRow dimension : loaded.dimensionsOf(hypertable)) {
      dimensions.add(
          new DumpedHypertable.Dimension(
              (int) dimension.number("id"),
              dimension.text("column_name"),
              dimension.number("num_slices"),
              dimension.number("interval_length"),
              partitioningFunction(dimension)));
    }
    new DumpedHypertable(
            (int) hypertable.number("id"),
            table.oid(),
            hypertable.text("associated_schema_name"),
            hypertable.text("associated_table_prefix"),
            dimensions)
        .make(context);
    for (LoadedRow settings : loaded.settings()) {
      if (settings.names("relid", hypertable)) {
        boolean _ = gaps.restores("the columnstore of " + name, () -> sortRows(settings));
      }
    }
    for (LoadedRow dimension : loaded.dimensionsOf(hypertable)) {
      if (dimension.has("integer_now_func")) {
        boolean _ =
            gaps.restores(
                "the integer_now function of " + name,
                () -> setPresent(table.oid(), gaps.present(dimension)));
      }
    }
    noteFurther(hypertable, table.oid());
    noteNodes(hypertable, table.oid());
    boolean _ = AlteredTables.settleForChunks(session, table);
    var chunks = new LoadedChunks(session, loaded, statements);
    chunks.place(hypertable, table.oid());
    if (hasOwnRows && session.catalog().relation(table.oid()) instanceof TableEntry made) {
      Relation own = session.catalog().relation(SystemSchemas.TIMESCALEDB_CACHE, "own_rows");
      TableRows.copy(session, Objects.requireNonNull(own), made, Tracking.of(made, Set.of()));
      statements.run("DROP TABLE _timescaledb_cache.own_rows");
    }
    chunks.freeze(hypertable);
    // Not before the chunks are converted, which would put them together.
    for (LoadedRow dimension : loaded.dimensionsOf(hypertable)) {
      setMergedInterval(hypertable, dimension, table.oid());
    }
  }

  /** Restores the columns that chunks are skipped by, and the attached tablespaces. */
  private void noteFurther(LoadedRow hypertable, int oid) {
    if (session.catalog().relation(oid) instanceof TableEntry table && table.hypertable() != null) {
      List<Integer> skipping =
          LoadedCatalog.about(session, DumpedCatalog.CHUNK_COLUMN_STATS, hypertable).stream()
              .map(each -> table.column(each.text("column_name")))
              .filter(Objects::nonNull)
              .map(ColumnEntry::number)
              .distinct()
              .toList();
      var change =
          new CatalogChange(session.catalog())
              .put(table.withHypertable(table.hypertable().withSkipping(skipping)));
      List<TablespaceEntry> attached =
          LoadedCatalog.about(session, DumpedCatalog.TABLESPACE, hypertable).stream()
              .flatMap(
                  each ->
                      Stream.ofNullable(
                          TablespaceEntry.find(session.catalog(), each.text("tablespace_name"))))
              .toList();
      session.apply(
          attached.isEmpty() ? change : AttachedTablespaceEntry.set(change, oid, attached));
    }
  }

  /** Restores what was said about the hypertable's nodes. */
  private void noteNodes(LoadedRow hypertable, int oid) {
    List<LoadedRow> rows = LoadedCatalog.about(session, DumpedCatalog.DATA_NODE, hypertable);
    Function<Predicate<LoadedRow>, List<String>> names =
        test -> rows.stream().filter(test).map(row -> row.text("node_name")).toList();
    DumpedHypertable.distribute(
        context,
        new DistributionEntry(
            oid,
            // A dump of one of TimescaleDB's data nodes has -1.
            (int) Math.max(0, hypertable.number("replication_factor")),
            names.apply(row -> row.has("node_hypertable_id")),
            names.apply(row -> row.isTrue("block_chunks"))));
  }

  /** The function was fit when it was set; it or the time column may have been altered since. */
  private void setPresent(int oid, FunctionDef function) {
    TableEntry table = Hypertables.hypertable(session, Integer.toUnsignedLong(oid));
    session.put(
        table.withHypertable(Hypertables.of(table).withIntegerNow(function.oid())).nextVersion());
  }

  /** Restores how much time chunks may hold that are put together while they are converted. */
  private void setMergedInterval(LoadedRow hypertable, LoadedRow dimension, int oid) {
    String name = hypertable.qualifiedName();
    if (dimension.has("compress_interval_length") && hypertable.number("compression_state") > 0) {
      statements.run(
          "ALTER TABLE %s SET (tsdb.columnstore, tsdb.compress_chunk_interval = '%d%s')"
              .formatted(
                  name,
                  dimension.number("compress_interval_length"),
                  isCounted(oid) ? "" : " microseconds"));
    }
  }

  /** Whether a hypertable's time is a number. */
  private boolean isCounted(int oid) {
    return session.catalog().relation(oid) instanceof TableEntry table
        && table.hypertable() != null
        && table.valuesOf(table.hypertable().time()).type().isInteger();
  }

  /** A dimension's function; null for the hash that dimensions have without one. */
  private static @Nullable String partitioningFunction(LoadedRow dimension) {
    if (!dimension.has("partitioning_func")) {
      return null;
    }
    String schema = dimension.text("partitioning_func_schema");
    String name = dimension.text("partitioning_func");
    if (!schema.startsWith("_timescaledb_")) {
      return schema + "." + name;
    }
    return name.equals("get_partition_hash") ? null : "_timescaledb_functions." + name;
  }

  /** The order of a hypertable's encoded rows. */
  private void sortRows(LoadedRow settings) {
    if (settings.has("compress_relid")) {
      return;
    }
    var options = new ArrayList<>(List.of("tsdb.columnstore"));
    if (settings.has("segmentby")) {
      options.add("tsdb.segmentby = " + literal(names(settings, "segmentby")));
    }
    if (settings.has("orderby")) {
      List<String> columns = names(settings, "orderby");
      List<@Nullable Object> descending = settings.elements("orderby_desc");
      List<@Nullable Object> nullsFirst = settings.elements("orderby_nullsfirst");
      for (int i = 0; i < columns.size(); i++) {
        columns.set(
            i,
            columns.get(i)
                + (isTrue(descending, i) ? " DESC" : " ASC")
                + (isTrue(nullsFirst, i) ? " NULLS FIRST" : " NULLS LAST"));
      }
      options.add("tsdb.orderby = " + literal(columns));
    }
    if (settings.has("index")) {
      options.add("tsdb.sparse_index = " + literal(settings.sparseIndexes()));
    }
    statements.run(
        "ALTER TABLE " + settings.text("relid") + " SET (" + String.join(", ", options) + ")");
  }

  private static boolean isTrue(List<@Nullable Object> flags, int index) {
    return index < flags.size() && flags.get(index) instanceof Long flag && flag != 0;
  }

  private static List<String> names(LoadedRow row, String column) {
    var names = new ArrayList<String>();
    for (Object element : row.elements(column)) {
      names.add(Deparser.identifier(LoadedRow.text(element)));
    }
    return names;
  }

  private static String literal(List<String> items) {
    return "'" + String.join(", ", items).replace("'", "''") + "'";
  }

  private void adopt(LoadedRow aggregate, DumpGaps gaps) {
    new AggregateAdoption(session)
        .adopt(
            (int) aggregate.number("mat_hypertable_id"),
            gaps.source(aggregate),
            gaps.view(aggregate, "user"),
            gaps.view(aggregate, "partial"),
            gaps.view(aggregate, "direct"),
            aggregate.isTrue("materialized_only"));
  }
}
