package org.orrery.sql.timeseries.hypertable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.PartitioningFunction;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Dimension;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Extensions;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TableRewrite;
import org.orrery.sql.table.TableRows;
import org.orrery.storage.api.lock.LockMode;

/** {@code create_hypertable}. */
public final class HypertableCreation {

  /** Leaves room in a name for the chunk's number and its suffix. */
  private static final int PREFIX_BYTES_MAX = 48;

  private static final OperatorClasses CLASSES = new OperatorClasses();

  /**
   * What was asked.
   *
   * @param time the dimension of time
   * @param space a dimension by hash; null for none
   * @param chunkSchema schema of the chunks; null for the default
   * @param chunkPrefix prefix of their names; null for the default
   */
  public record Request(
      @Nullable Object relation,
      DimensionRequest time,
      @Nullable DimensionRequest space,
      @Nullable String chunkSchema,
      @Nullable String chunkPrefix,
      boolean createsIndexes,
      boolean ifNotExists,
      boolean migratesData) {}

  /**
   * The hypertable, and whether it is new.
   *
   * @param schemaName the table's schema
   */
  public record Result(int id, String schemaName, String tableName, boolean isCreated) {}

  private final EvaluationContext context;
  private final SessionAccess session;
  private final Request request;

  public HypertableCreation(EvaluationContext context, Request request) {
    this.context = context;
    this.session = SessionAccess.of(context);
    this.request = request;
  }

  /** Makes the table a hypertable as {@code create_hypertable} does: with advice on its types. */
  Result runAdvising(DistributionRequest distribution) {
    return run(0, true, distribution);
  }

  /** Makes the table a hypertable under a number that none has; 0 for the next one. */
  public Result run(int given) {
    return run(given, false, DistributionRequest.NONE);
  }

  private Result run(int given, boolean advises, DistributionRequest distribution) {
    session.checkWritable("create_hypertable()");
    Relation relation = Hypertables.locked(session, request.relation(), LockMode.ACCESS_EXCLUSIVE);
    TableEntry table = convertible(relation);
    SchemaEntry schema = session.catalog().schema(table.schemaOid());
    String schemaName = schema == null ? "" : schema.name();
    if (table.hypertable() != null) {
      String message = "table \"" + table.name() + "\" is already a hypertable";
      if (!request.ifNotExists()) {
        throw OrreryException.of(SqlState.TS_HYPERTABLE_EXISTS, "%s", message);
      }
      context.notice(Notice.notice(SqlState.TS_HYPERTABLE_EXISTS, message + ", skipping"));
      return new Result(table.hypertable().id(), schemaName, table.name(), false);
    }
    PendingWork.requireUnwritten(session, table, "make a hypertable of");
    checkPlain(table);
    checkTriggers(table);
    HypertableKeys.checkReferences(session.catalog(), table);

    boolean hasRows = TableRows.exist(session, table);
    if (hasRows && !request.migratesData()) {
      throw OrreryException.notSupported("table \"%s\" is not empty", table.name())
          .withHint(
              "You can migrate data by specifying 'migrate_data => true' when calling this"
                  + " function.");
    }
    DistributionEntry entry = distribution.entry(context, table);
    Dimension time = time(table);
    DimensionRequest spaceRequest = request.space();
    List<Dimension> further =
        spaceRequest == null ? List.of() : List.of(space(table, spaceRequest));
    // As in TimescaleDB, a table that is refused for its keys has taken a number.
    int id =
        given == 0
            ? ObjectNumbers.nextHypertable(session.catalog(), session.tables().sequences())
            : given;
    List<IndexEntry> indexes = session.catalog().indexes(table.oid());
    HypertableKeys.check(table, indexes, time.column());
    further.forEach(each -> HypertableKeys.check(table, indexes, each.column()));
    if (advises) {
      warnOfTypes(table);
    }
    new Extensions(session).ensureTimescaledb();
    build(id, entry == null ? "_hyper_" : "_dist_hyper_", table, time, further, hasRows);
    if (entry != null) {
      new Distribution(context, DataNodes.of(context), table).store(entry);
    }
    return new Result(id, schemaName, table.name(), true);
  }

  /** Refuses relations of a sort that cannot be a hypertable. */
  private TableEntry convertible(Relation relation) {
    if (!(relation instanceof TableEntry table)
        || ForeignTableEntry.isOne(session.catalog(), table)
        || session.catalog().materializedView(table.oid()) != null) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "invalid relation type");
    }
    if (!session.catalog().all(RuleEntry.class, table.oid()).isEmpty()) {
      throw OrreryException.notSupported("hypertables do not support rules")
          .withDetail(
              "Table \""
                  + table.name()
                  + "\" has attached rules, which do not work on hypertables.")
          .withHint("Remove the rules before creating a hypertable.");
    }
    if (TemporaryObjects.isTemporary(session.catalog(), table.schemaOid())) {
      throw OrreryException.notSupported("table \"%s\" cannot be temporary", table.name())
          .withDetail("It is not supported to use temporary tables as hypertables.");
    }
    return table;
  }

  /** Refuses tables that take part in inheritance. */
  private void checkPlain(TableEntry table) {
    if (TableTree.isPartitioned(session.catalog(), table)) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "table \"%s\" is already partitioned", table.name())
          .withDetail("It is not possible to turn partitioned tables into hypertables.");
    }
    InheritanceEntry inheritance = session.catalog().inheritance(table.oid());
    boolean hasParents = inheritance != null && !inheritance.parents().isEmpty();
    if (hasParents || !session.catalog().children(table.oid()).isEmpty()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "table \"%s\" is already partitioned", table.name())
          .withDetail("It is not possible to turn tables that use inheritance into hypertables.");
    }
  }

  private void checkTriggers(TableEntry table) {
    for (TriggerEntry trigger : session.catalog().triggers(table.oid())) {
      if (trigger.isForEachRow() && (trigger.oldTable() != null || trigger.newTable() != null)) {
        throw Hypertables.rowsWithTransitions();
      }
    }
  }

  private Dimension time(TableEntry table) {
    ColumnEntry column = DimensionAddition.column(table, request.time().column());
    PartitioningFunction function = PartitioningFunctions.of(session, column, request.time());
    SqlType type = function == null ? column.type() : function.type();
    TimeDimension.checkType(type, column.name());
    if (column.isGenerated()) {
      throw OrreryException.notSupported("invalid partitioning column")
          .withHint("Generated columns cannot be used as partitioning dimensions.");
    }
    long interval = request.time().width(context, type);
    return new Dimension(request.time().takeId(session), 0, column.number(), 0, interval, function);
  }

  private Dimension space(TableEntry table, DimensionRequest space) {
    if (space.column().equals(request.time().column())) {
      throw OrreryException.of(
          SqlState.TS_DUPLICATE_DIMENSION, "column \"%s\" is already a dimension", space.column());
    }
    return new DimensionAddition(context)
        .dimension(DimensionAddition.column(table, space.column()), space);
  }

  /** Warns of the column types that suit time series less than others. */
  private void warnOfTypes(TableEntry table) {
    for (ColumnEntry column : table.columns()) {
      String better =
          column.type() == BuiltinTypes.VARCHAR
              ? "TEXT"
              : column.type() == BuiltinTypes.TIMESTAMP ? "TIMESTAMPTZ" : null;
      if (better != null) {
        context.notice(
            Notice.warning(
                    SqlState.WARNING,
                    "column type \""
                        + TypeNames.format(column.type(), Typmods.NONE)
                        + "\" used for \""
                        + column.name()
                        + "\" does not follow best practices")
                .withHint("Use datatype " + better + " instead."));
      }
    }
  }

  private void build(
      int id,
      String prefixStart,
      TableEntry table,
      Dimension time,
      List<Dimension> further,
      boolean hasRows) {
    SchemaEntry chunkSchema = chunkSchema();
    CatalogValue catalog = session.catalog();
    long oids = session.tables().catalog().allocateOids(2);
    String prefix = request.chunkPrefix();
    if (prefix != null && prefix.getBytes(StandardCharsets.UTF_8).length > PREFIX_BYTES_MAX) {
      throw OrreryException.of(SqlState.NAME_TOO_LONG, "associated_table_prefix too long");
    }
    var hypertable =
        new Hypertable(
            id,
            time.id(),
            time.column(),
            time.interval(),
            chunkSchema.name(),
            prefix == null ? prefixStart + id : prefix,
            Columnstore.OFF,
            further,
            0,
            time.function(),
            List.of(),
            List.of());
    TableEntry changed =
        table.withColumn(table.column(time.column()).withNotNull(true)).withHypertable(hypertable);
    TableTree.requireInheritable(catalog, changed);
    var change = new CatalogChange(catalog).dependOn(chunkSchema);
    if (request.createsIndexes()) {
      addIndexes(change, table, hypertable, oids);
    }
    if (hasRows) {
      context.notice(
          Notice.notice("migrating data to chunks")
              .withDetail("Migration might take a while depending on the amount of data."));
    }
    new TableRewrite(session).run(table, changed, change);
  }

  /** The schema of the chunks, which is made when it is missing. */
  private SchemaEntry chunkSchema() {
    String name = Objects.requireNonNullElse(request.chunkSchema(), SystemSchemas.CHUNK_SCHEMA);
    SchemaEntry schema = session.catalog().schema(name);
    if (schema != null) {
      if (!name.equals(SystemSchemas.CHUNK_SCHEMA) && !mayCreateIn(SecuredObject.of(schema))) {
        throw OrreryException.of(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "permissions denied: cannot create chunks in schema \"%s\"",
            name);
      }
      return schema;
    }
    if (!mayCreateIn(session.database())) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permissions denied: cannot create schema \"%s\" in database \"%s\"",
          name,
          session.databaseName());
    }
    ExtensionStatements.command(session, "CREATE SCHEMA " + Deparser.identifier(name));
    return Objects.requireNonNull(session.catalog().schema(name));
  }

  private boolean mayCreateIn(SecuredObject place) {
    return (session.permissions().privileges(place) & Privilege.CREATE.bit()) != 0;
  }

  /** Adds those default indexes whose columns no index has, and no others. */
  private void addIndexes(
      CatalogChange change, TableEntry table, Hypertable hypertable, long firstOid) {
    var time = new IndexEntry.Key(hypertable.timeColumn(), null, true, true);
    long oid = firstOid;
    addIndex(change, table, List.of(time), (int) oid++);
    for (Dimension dimension : hypertable.further()) {
      var space = new IndexEntry.Key(dimension.column(), null, false, false);
      addIndex(change, table, List.of(space, time), (int) oid++);
    }
  }

  private void addIndex(
      CatalogChange change, TableEntry table, List<IndexEntry.Key> keys, int oid) {
    CatalogValue catalog = session.catalog();
    List<Integer> columns = keys.stream().map(IndexEntry.Key::column).toList();
    if (catalog.indexes(table.oid()).stream().map(IndexEntry::columns).anyMatch(columns::equals)) {
      return;
    }
    if (columns.stream()
        .anyMatch(each -> CLASSES.find(IndexEntry.BTREE, null, table.column(each).type()) == 0)) {
      // CREATE INDEX would refuse it, also when a dump is loaded.
      return;
    }
    List<String> names = columns.stream().map(number -> table.column(number).name()).toList();
    String name =
        Names.choose(
            table.name(),
            String.join("_", names),
            "idx",
            candidate ->
                catalog.index(table.schemaOid(), candidate) != null
                    || catalog.relation(table.schemaOid(), candidate) != null);
    change.put(new IndexEntry(oid, table.schemaOid(), name, table.oid(), keys, false, false, 0));
  }
}
