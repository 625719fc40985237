package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.BucketFunction;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.parser.ast.DdlStatement.CreateTableAs;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.sql.timeseries.hypertable.TimeDimension;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;

/** CREATE MATERIALIZED VIEW … WITH (timescaledb.continuous). */
public final class AggregateCreation {

  private static final String TAG = "CREATE MATERIALIZED VIEW";

  /** How the name of the bucket's column begins where the query does not show it. */
  private static final String HIDDEN_BUCKET = "time_partition";

  /** A chunk of kept rows is as wide as this many chunks of the source. */
  private static final int CHUNKS_PER_CHUNK = 10;

  private static final int OIDS = 5;

  private final SessionAccess session;

  public AggregateCreation(SessionAccess session) {
    this.session = session;
  }

  /** Whether options of CREATE MATERIALIZED VIEW ask for a continuous aggregate. */
  public static boolean isAskedFor(List<Option> options) {
    return AggregateOptions.isContinuous(options);
  }

  /**
   * Creates one.
   *
   * @return the command's tag
   */
  public String create(CreateTableAs create) {
    if (!(create.query() instanceof SelectStatement select)) {
      throw OrreryException.notSupported("invalid continuous aggregate query");
    }
    refuseInvalid(select);
    AggregateOptions options = AggregateOptions.of(create.options());
    SchemaEntry schema = TemporaryTables.lastingSchema(session, create.name());
    String name = create.name().name();
    if (isThere(schema, name, create.ifNotExists())) {
      return TAG;
    }
    var query = AggregateQuery.ofWritten(session, select);
    // A role that may not read the source must not hold up its writers.
    session.authorize(session.plan(select, List.of()));
    // Waits for transactions that write rows without logging their ranges.
    session.lock(query.source(), LockMode.SHARE_ROW_EXCLUSIVE);
    query = AggregateQuery.ofWritten(session, select);
    RowSecurityEntry security = session.catalog().rowSecurity(query.source().oid());
    if (security != null && security.isEnabled()) {
      throw OrreryException.notSupported(
          "cannot create continuous aggregate on hypertable with row security");
    }
    checkWindows(query);
    var columns = columns(create, session.plan(select, List.of()), query);
    checkBuckets(query, schema.name() + "." + name);
    warnOfFunctions(query);
    int oid = build(query, options, schema, name, columns);
    if (create.withData()) {
      if (session.mayCommit()) {
        session.nextTransaction();
      }
      new AggregateRefresh(session, oid).run(Window.ALL, RefreshOptions.DEFAULT, true);
    }
    return TAG;
  }

  /** Mistakes of any query are told of before what only aggregates refuse. */
  private void refuseInvalid(SelectStatement select) {
    var _ = session.plan(select, List.of());
  }

  /** Throws what creating an aggregate by a query would. */
  void check(SelectStatement select) {
    refuseInvalid(select);
    var query = AggregateQuery.ofWritten(session, select);
    checkWindows(query);
    PlannedStatement plan = session.plan(query.direct(), List.of());
    session.authorize(plan);
    checkBuckets(query, "the new aggregate");
  }

  /** Refuses window functions, unless a setting allows them. */
  void checkWindows(AggregateQuery query) {
    if (query.hasWindow() && !session.settings().isOn("timescaledb.enable_cagg_window_functions")) {
      throw AggregateQuery.invalid("Window function support not enabled.")
          .withHint(
              "Enable experimental window function support by setting"
                  + " timescaledb.enable_cagg_window_functions.");
    }
  }

  private boolean isThere(SchemaEntry schema, String name, boolean ifNotExists) {
    Relation there = session.catalog().relation(schema.oid(), name);
    if (there == null || session.catalog().continuousAggregate(there.oid()) == null) {
      return Names.isThere(session, schema.oid(), name, ifNotExists);
    }
    String message = "continuous aggregate \"" + name + "\" already exists";
    if (!ifNotExists) {
      throw OrreryException.of(SqlState.DUPLICATE_TABLE, "%s", message)
          .withHint("Drop or rename the existing continuous aggregate first or use another name.");
    }
    session.notice(Notice.notice(SqlState.DUPLICATE_TABLE, message + ", skipping"));
    return true;
  }

  /** Warns when a row could be computed otherwise later, by functions, operators or casts. */
  private void warnOfFunctions(AggregateQuery query) {
    PhysicalPlan plan = session.plan(query.overKeptRows(), List.of()).plan();
    var isImmutable = new boolean[] {true};
    Plans.visit(
        plan,
        node ->
            computed(node)
                .forEach(
                    expression ->
                        Exprs.visit(
                            expression,
                            each ->
                                isImmutable[0] &=
                                    !(each instanceof Expr.Call call)
                                        || call.function().volatility() == Volatility.IMMUTABLE)));
    if (!isImmutable[0]) {
      session.notice(
          Notice.warning(
              SqlState.WARNING,
              "using non-immutable functions in continuous aggregate view may lead to"
                  + " inconsistent results on rematerialization"));
    }
  }

  /** What a node computes as the query says; bounds of scans only follow from that. */
  private static List<Expr> computed(PhysicalPlan node) {
    if (node instanceof PhysicalPlan.TableScan scan) {
      return scan.filter() == null ? List.of() : List.of(scan.filter());
    }
    return Plans.expressions(node);
  }

  /** The columns that the view shows. */
  private List<ColumnEntry> columns(
      CreateTableAs create, PlannedStatement plan, AggregateQuery query) {
    session.authorize(plan);
    TemporaryTables.refuse(session, plan);
    List<ColumnEntry> columns = NewColumns.of(create, plan);
    columns.forEach(column -> NewColumns.checkName(column.name()));
    int bucket = query.bucketTarget();
    if (bucket >= 0) {
      columns.set(bucket, columns.get(bucket).withNotNull(true));
    }
    return columns;
  }

  private int build(
      AggregateQuery query,
      AggregateOptions options,
      SchemaEntry schema,
      String name,
      List<ColumnEntry> shown) {
    CatalogValue catalog = session.catalog();
    int id = ObjectNumbers.nextHypertable(catalog, session.tables().sequences());
    int groups = query.groupTargets().size();
    int oid = (int) session.tables().catalog().allocateOids(OIDS + 1 + groups);
    TableEntry table = table(query, options, id, oid + 1, shown);
    ColumnEntry bucket = Tracking.timeColumn(table);
    List<String> names = shown.stream().map(ColumnEntry::name).toList();
    var entry =
        new ContinuousAggregateEntry(
            oid,
            table.oid(),
            query.source().oid(),
            oid + 3,
            oid + 4,
            bucket.number(),
            query.buckets().function(),
            options.isMaterializedOnly());
    String sql =
        AggregateSql.view(query, table, id, names, bucket.name(), entry.isMaterializedOnly());
    List<ColumnEntry> nullable = shown.stream().map(each -> each.withNotNull(false)).toList();
    SchemaEntry internal = internalSchema(catalog);
    var planning =
        session.planning().with(new CatalogChange(catalog).put(table).appliedTo(catalog));
    UnaryOperator<String> stored =
        text -> session.planner().storedQuery(ViewText.parse(text), planning);
    var change =
        new CatalogChange(catalog)
            .dependOn(schema)
            .dependOn(internal)
            .put(table)
            .createStorage(table.storageId())
            .put(view(oid, schema.oid(), name, nullable, stored.apply(sql)))
            .put(
                view(
                    entry.partialViewOid(),
                    internal.oid(),
                    "_partial_view_" + id,
                    table.columns(),
                    stored.apply(
                        AggregateSql.partial(query, AggregateSql.hiddenBucket(table, shown)))))
            .put(
                view(
                    entry.directViewOid(),
                    internal.oid(),
                    "_direct_view_" + id,
                    nullable,
                    stored.apply(Deparser.query(query.direct()))))
            .put(entry)
            // Plans of its writers must be made anew, to track what they change.
            .put(query.source().nextVersion());
    indexes(query, options, table, bucket, oid + OIDS).forEach(change::put);
    session.apply(change);
    passPrivileges(entry);
    resetState(query.source(), table, bucket.type());
    return oid;
  }

  /** Gives the relations behind a new aggregate the default privileges that its view has. */
  private void passPrivileges(ContinuousAggregateEntry entry) {
    CatalogValue catalog = session.catalog();
    AclEntry given = catalog.authorizations().acl(SystemClasses.PG_CLASS, entry.oid());
    if (given != null) {
      var change = new CatalogChange(catalog);
      for (CatalogEntry part : entry.parts(catalog)) {
        change.put(new AclEntry(given.classOid(), part.oid(), given.lists()));
      }
      session.apply(change);
    }
  }

  private ViewEntry view(
      int oid, int schemaOid, String name, List<ColumnEntry> columns, String sql) {
    return new ViewEntry(oid, schemaOid, name, session.currentRole().oid(), columns, sql);
  }

  private static SchemaEntry internalSchema(CatalogValue catalog) {
    SchemaEntry schema = catalog.schema(AggregateSql.SCHEMA);
    if (schema == null) {
      throw Invariant.broken("no schema " + AggregateSql.SCHEMA);
    }
    return schema;
  }

  /** The buckets of an aggregate on top of another must be made of whole ones of that. */
  private void checkBuckets(AggregateQuery query, String name) {
    checkTime(query);
    query.buckets().check();
    ContinuousAggregateEntry parent = query.parent();
    if (parent == null) {
      return;
    }
    Buckets below = ContinuousAggregate.of(session, parent.oid()).query().buckets();
    Buckets buckets = query.buckets();
    if (!below.isFixed() && buckets.isFixed()) {
      throw OrreryException.notSupported(
              "cannot create continuous aggregate with fixed-width bucket on top of one using"
                  + " variable-width bucket")
          .withDetail(
              "Continuous aggregate with a fixed time bucket width (e.g. 61 days) cannot be"
                  + " created on top of one using variable time bucket width (e.g. 1 month).");
    }
    String nameBelow =
        SqlNames.schema(session.catalog(), query.named().schemaOid()) + "." + query.named().name();
    boolean isMultiple =
        (below.isOfMonths() || !buckets.isOfMonths())
            ? buckets.comparableWidth() % below.comparableWidth() == 0
            : DAY % below.comparableWidth() == 0;
    if (!isMultiple) {
      boolean isNarrower =
          buckets.isOfMonths() == below.isOfMonths()
              && buckets.comparableWidth() < below.comparableWidth();
      throw OrreryException.notSupported(
              "cannot create continuous aggregate with incompatible bucket width")
          .withDetail(
              "Time bucket width of \"%s\" [%s] should be %s the time bucket width of \"%s\" [%s]."
                  .formatted(
                      name,
                      buckets.widthText(),
                      isNarrower ? "greater or equal than" : "multiple of",
                      nameBelow,
                      below.widthText()));
    }
    BucketFunction own = buckets.function();
    BucketFunction other = below.function();
    boolean isShifted =
        !Objects.equals(own.origin(), other.origin())
            || !Objects.equals(own.offset(), other.offset());
    if (isShifted && !buckets.beginWith(below)) {
      throw misaligned(own, name, other, nameBelow);
    }
  }

  private static OrreryException misaligned(
      BucketFunction buckets, String name, BucketFunction below, String nameBelow) {
    boolean isByOrigin = !Objects.equals(buckets.origin(), below.origin());

    String what = isByOrigin ? "origin" : "offset";
    Function<BucketFunction, String> value =
        each -> Objects.requireNonNullElse(isByOrigin ? each.origin() : each.offset(), "NULL");
    return OrreryException.notSupported(
            "cannot create continuous aggregate with different bucket %s values", what)
        .withDetail(
            "Time %s of \"%s\" [%s] and \"%s\" [%s] should be the same."
                .formatted(what, name, value.apply(buckets), nameBelow, value.apply(below)));
  }

  /** Refuses sources of which nobody knows what time it is. */
  private static void checkTime(AggregateQuery query) {
    Hypertable source = query.source().hypertable();
    if (source == null || query.parent() != null) {
      return;
    }
    boolean isOfUuid = query.source().column(source.timeColumn()).type() == BuiltinTypes.UUID;
    if (source.timeFunction() != null && !isOfUuid) {
      throw OrreryException.notSupported(
          "continuous aggregates over hypertables with functions of time are not supported");
    }
    if (source.integerNow() == 0 && query.timeColumn().type().isInteger()) {
      throw OrreryException.notSupported(
              "custom time function required on hypertable \"%s\"", query.source().name())
          .withDetail(
              "An integer-based hypertable requires a custom time function to support continuous"
                  + " aggregates.")
          .withHint("Set a custom time function on the hypertable.");
    }
  }

  private static final long DAY = Timestamps.DAY;

  private TableEntry table(
      AggregateQuery query, AggregateOptions options, int id, int oid, List<ColumnEntry> shown) {
    var columns = new ArrayList<>(shown);
    int bucket = query.bucketTarget();
    if (bucket < 0) {
      bucket = columns.size();
      SqlType type = query.timeColumn().type();
      String name =
          Names.choose(
              HIDDEN_BUCKET,
              null,
              "col",
              taken -> shown.stream().anyMatch(each -> each.name().equals(taken)));
      columns.add(new ColumnEntry(bucket + 1, name, type, -1, true, null, null));
    }
    var hypertable =
        new Hypertable(
            id,
            ObjectNumbers.next(
                session.catalog(), session.tables().sequences(), ObjectNumbers.DIMENSION),
            bucket + 1,
            chunkInterval(query, options.chunkInterval()),
            AggregateSql.SCHEMA,
            "_hyper_" + id,
            Columnstore.OFF,
            List.of(),
            0,
            null,
            List.of(),
            List.of());
    return new TableEntry(
        oid,
        internalSchema(session.catalog()).oid(),
        AggregateSql.tableName(id),
        session.currentRole().oid(),
        Integer.toUnsignedLong(oid + 1),
        1,
        columns,
        columns.size(),
        List.of(),
        hypertable);
  }

  private long chunkInterval(AggregateQuery query, @Nullable String given) {
    if (given != null) {
      return TimeDimension.interval(
          session.planning().evaluation(), query.timeColumn().type(), given);
    }
    Hypertable source = query.source().hypertable();
    long interval = source == null ? 1 : source.chunkInterval();
    boolean isOnTop = query.parent() != null;
    return isOnTop || interval > Long.MAX_VALUE / CHUNKS_PER_CHUNK
        ? interval
        : interval * CHUNKS_PER_CHUNK;
  }

  /** One index by bucket, and one for each column that is grouped by. */
  private static List<IndexEntry> indexes(
      AggregateQuery query,
      AggregateOptions options,
      TableEntry table,
      ColumnEntry bucket,
      int firstOid) {
    var indexes = new ArrayList<IndexEntry>();
    var byBucket = new IndexEntry.Key(bucket.number(), null, true, true);
    indexes.add(index(firstOid, table, List.of(bucket.name()), List.of(byBucket), indexes));
    for (int target : query.groupTargets()) {
      ColumnEntry column = table.columns().get(target);
      if (options.createsGroupIndexes() && isIndexable(column.type())) {
        var key = new IndexEntry.Key(column.number(), null, false, false);
        indexes.add(
            index(
                firstOid + indexes.size(),
                table,
                List.of(column.name(), bucket.name()),
                List.of(key, byBucket),
                indexes));
      }
    }
    return indexes;
  }

  static boolean isIndexable(SqlType type) {
    return type != BuiltinTypes.JSON;
  }

  private static IndexEntry index(
      int oid,
      TableEntry table,
      List<String> names,
      List<IndexEntry.Key> keys,
      List<IndexEntry> others) {
    String name =
        Names.choose(
            table.name(),
            String.join("_", names),
            "idx",
            taken -> others.stream().anyMatch(each -> each.name().equals(taken)));
    return new IndexEntry(oid, table.schemaOid(), name, table.oid(), keys, false, false, 0);
  }

  /**
   * Nothing is kept yet, so that everything is to be computed. Ids may have been others' before.
   */
  private void resetState(TableEntry source, TableEntry table, SqlType time) {
    Snapshot newest = session.transaction().newest();
    int id = ContinuousAggregate.idOf(table);
    forget(session, table, newest);
    StateTable.watermarks(session).add(id, AggregateSql.first(time));
    StateTable.invalidations(session).add(id, InternalTime.MIN, InternalTime.MAX);
    if (session.catalog().aggregatesOver(source.oid()).size() == 1) {
      forgetWriters(session, source, newest);
      StateTable.thresholds(session)
          .add(ContinuousAggregate.idOf(source), AggregateSql.first(time));
    }
  }

  /** Removes what is said about an aggregate's hypertable. */
  static void forget(SessionAccess session, TableEntry table, Snapshot snapshot) {
    forget(
        List.of(StateTable.watermarks(session), StateTable.invalidations(session)),
        table,
        snapshot);
  }

  /** Removes what is said about the writers of a hypertable that aggregates read. */
  static void forgetWriters(SessionAccess session, TableEntry table, Snapshot snapshot) {
    forget(List.of(StateTable.thresholds(session), StateTable.changes(session)), table, snapshot);
  }

  private static void forget(List<StateTable> states, TableEntry table, Snapshot snapshot) {
    int id = ContinuousAggregate.idOf(table);
    for (StateTable each : states) {
      each.delete(each.about(id, snapshot), snapshot);
    }
  }
}
