package org.orrery.sql.command.table;

import java.util.List;
import java.util.function.ToLongBiFunction;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.cagg.AggregateColumns;
import org.orrery.sql.cagg.AggregateCreation;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.DdlStatement.CreateTableAs;
import org.orrery.sql.parser.ast.DdlStatement.RefreshMaterializedView;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.role.Acting;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.columnstore.ColumnstoreOptions;
import org.orrery.storage.api.lock.LockMode;

/** CREATE, REFRESH and ALTER MATERIALIZED VIEW. */
public final class MaterializedViewCommands {

  private static final String CREATE_TAG = "CREATE MATERIALIZED VIEW";
  private static final String ALTER_TAG = "ALTER MATERIALIZED VIEW";

  private final SessionAccess session;

  public MaterializedViewCommands(SessionAccess session) {
    this.session = session;
  }

  public String create(CreateTableAs create) {
    return create(create, this::fill);
  }

  /** Runs the statement with another's way to put the query's rows into the new view. */
  public String create(CreateTableAs create, ToLongBiFunction<TableEntry, PhysicalPlan> filling) {
    if (create.persistence() == Persistence.UNLOGGED) {
      throw OrreryException.notSupported("materialized views cannot be unlogged");
    }
    if (AggregateCreation.isAskedFor(create.options())) {
      return new AggregateCreation(session).create(create);
    }
    if (!(create.query() instanceof SelectStatement query)) {
      throw create.unsupported(CREATE_TAG + " of this query");
    }
    SchemaEntry schema = TemporaryTables.lastingSchema(session, create.name());
    if (Names.isThere(session, schema.oid(), create.name().name(), create.ifNotExists())) {
      return CREATE_TAG;
    }
    // As in a refresh, so that a query which works now also works then.
    return session.actingAs(
        session.currentRole().oid(),
        Acting.Reason.MAINTENANCE,
        () -> create(create, query, schema, filling));
  }

  private String create(
      CreateTableAs create,
      SelectStatement query,
      SchemaEntry schema,
      ToLongBiFunction<TableEntry, PhysicalPlan> filling) {
    PlannedStatement plan = CreateTableAsCommand.plan(session, create, query);
    TemporaryTables.refuse(session, plan);
    if (create.withData()) {
      session.authorize(plan);
    }
    String sql = session.planner().storedQuery(query, session.planning());
    TableEntry table = CreateTableAsCommand.table(session, create, schema, plan);
    session.apply(
        new CatalogChange(session.catalog())
            .dependOn(schema)
            .createStorage(table.storageId())
            .put(table)
            .put(new MaterializedViewEntry(table.oid(), sql, create.withData())));
    new StorageCommands(session).setParameters(table.oid(), create.options());
    new StorageCommands(session).setMethod(table.oid(), create.accessMethod());
    new Placement(session).created(table.oid(), table.schemaOid(), create.tablespace());
    return create.withData()
        ? "SELECT " + session.whileRunning(plan, () -> filling.applyAsLong(table, plan.plan()))
        : CREATE_TAG;
  }

  private long fill(TableEntry table, PhysicalPlan rows) {
    return TableRows.insert(session, TableRows.target(session, table), rows);
  }

  /** REFRESH: a new storage with the query's rows, or with CONCURRENTLY other rows in the same. */
  public String refresh(RefreshMaterializedView refresh) {
    LockMode mode = refresh.concurrently() ? LockMode.EXCLUSIVE : LockMode.ACCESS_EXCLUSIVE;
    Relation relation = Names.relation(session, refresh.name(), mode);
    session.permissions().requireOwner(relation);
    if (AggregateChanges.isAggregate(session.catalog(), relation)) {
      throw OrreryException.notSupported("operation not supported on continuous aggregate")
          .withHint(
              "Use \"refresh_continuous_aggregate\" or set up a policy to refresh the continuous"
                  + " aggregate.");
    }
    MaterializedViewEntry view = session.catalog().materializedView(relation.oid());
    if (!(relation instanceof TableEntry) || ForeignTableEntry.isOne(session.catalog(), relation)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not a table or materialized view",
          relation.name());
    }
    if (view == null || !(relation instanceof TableEntry table)) {
      throw OrreryException.notSupported("\"%s\" is not a materialized view", relation.name());
    }
    if (refresh.concurrently()) {
      if (!refresh.withData() && view.isPopulated()) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR, "CONCURRENTLY and WITH NO DATA options cannot be used together");
      }
      checkConcurrent(table, view);
    }
    PendingWork.requireNone(session, table, "REFRESH MATERIALIZED VIEW");
    session.maintain(
        table,
        () -> {
          if (refresh.concurrently() && !CommittedSchemas.mayBeTakenBack(session, table)) {
            replaceRows(table, view);
          } else {
            replaceStorage(table, view, refresh.withData());
          }
        });
    return "REFRESH MATERIALIZED VIEW";
  }

  private void replaceStorage(TableEntry table, MaterializedViewEntry view, boolean withData) {
    PlannedStatement plan = withData ? planForOwner(table, view) : null;
    long storage = session.tables().catalog().allocateOids(1);
    TableEntry fresh = table.withStorage(storage).nextVersion();
    session.apply(
        new CatalogChange(session.catalog())
            .put(fresh)
            .put(new MaterializedViewEntry(view.oid(), view.sql(), withData))
            .createStorage(storage)
            .dropStorage(table.storageId()));
    session.transaction().bequeath(table.storageId(), storage, view.isPopulated());
    if (plan != null) {
      session.whileRunning(plan, () -> fill(fresh, plan.plan()));
    }
  }

  /** The query of a view, for which its owner, who the session is now, needs the privileges. */
  private PlannedStatement planForOwner(TableEntry table, MaterializedViewEntry view) {
    var reader = new RowReader(table.ownerOid(), session.planning().reader().isRefusing());
    return session.authorize(session.planStored(ViewText.parse(view.sql()), List.of(), reader));
  }

  private void checkConcurrent(TableEntry table, MaterializedViewEntry view) {
    if (!view.isPopulated()) {
      throw OrreryException.notSupported(
          "CONCURRENTLY cannot be used when the materialized view is not populated");
    }
    boolean hasKey =
        session.catalog().indexes(table.oid()).stream()
            .anyMatch(index -> index.isUnique() && index.isPlain());
    if (!hasKey) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot refresh materialized view \"%s\" concurrently",
              qualified(table))
          .withHint(
              "Create a unique index with no WHERE clause on one or more columns of the"
                  + " materialized view.");
    }
  }

  private String qualified(TableEntry table) {
    return Deparser.qualifiedName(
        List.of(session.catalog().storageSchema(table).schemaName(), table.name()));
  }

  /** Others go on reading the rows as they were until the transaction commits. */
  private void replaceRows(TableEntry table, MaterializedViewEntry view) {
    PlannedStatement plan = planForOwner(table, view);
    deleteAll(table);
    session.whileRunning(plan, () -> fill(table, plan.plan()));
  }

  private void deleteAll(TableEntry table) {
    TableRows.deleteAll(session, TableRows.target(session, table));
  }

  /** Whether a relation is one. */
  public boolean isOne(QualifiedName name) {
    Relation relation = Names.find(session, name);
    return relation != null && session.catalog().materializedView(relation.oid()) != null;
  }

  /** ALTER MATERIALIZED VIEW, or ALTER TABLE of one, but for RENAME and SET SCHEMA. */
  public String alter(AlterStatement.AlterTable alter) {
    QualifiedName name = alter.name();
    if (alter.ifExists() && Names.find(session, name) == null) {
      session.notice(Notice.notice("relation \"" + name.name() + "\" does not exist, skipping"));
      return ALTER_TAG;
    }
    Relation relation = Names.relation(session, name, LockMode.ACCESS_EXCLUSIVE);
    session.permissions().requireOwner(relation);
    if (relation instanceof ViewEntry view
        && AggregateChanges.isAggregate(session.catalog(), view)) {
      for (AlterTableCommand command : alter.commands()) {
        if (session.catalog().relation(view.oid()) instanceof ViewEntry current) {
          alterAggregate(current, command);
        }
      }
      return ALTER_TAG;
    }
    TableEntry table = Names.table(session, name, alter.kind(), LockMode.ACCESS_EXCLUSIVE);
    for (AlterTableCommand command : alter.commands()) {
      AlterActions.require(RelationKind.MATERIALIZED_VIEW, table.name(), command);
      new StorageCommands(session).accept(table, command);
    }
    return "ALTER " + alter.kind().sql();
  }

  private void alterAggregate(ViewEntry view, AlterTableCommand command) {
    var changes = new AggregateChanges(session);
    switch (command) {
      case AlterTableCommand.AddColumn add -> new AggregateColumns(session).add(view, add);
      case AlterTableCommand.RelationOptions options when !options.reset() -> {
        List<Option> columnstore = changes.set(view, options.options());
        if (!columnstore.isEmpty()) {
          TableEntry table = changes.table(view, LockMode.ACCESS_EXCLUSIVE);
          new ColumnstoreOptions(session, table, changes.groupColumns(view))
              .run(new AlterTableCommand.RelationOptions(false, columnstore, options.position()));
        }
      }
      case AlterTableCommand.RelationOptions options ->
          new ColumnstoreOptions(session, changes.table(view, LockMode.ACCESS_EXCLUSIVE))
              .run(options);
      case AlterTableCommand.SetTablespace _ ->
          new StorageCommands(session)
              .accept(changes.table(view, LockMode.ACCESS_EXCLUSIVE), command);
      default ->
          throw OrreryException.notSupported(
                  "cannot alter only SET options of a continuous aggregate")
              .at(command.position());
    }
  }
}
