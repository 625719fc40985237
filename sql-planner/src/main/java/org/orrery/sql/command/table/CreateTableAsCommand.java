package org.orrery.sql.command.table;

import java.util.List;
import java.util.function.ToLongBiFunction;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.parser.ast.DdlStatement.CreateTableAs;
import org.orrery.sql.parser.ast.DdlStatement.OnCommit;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.TableRows;

/** CREATE TABLE AS and SELECT INTO. */
public final class CreateTableAsCommand {

  private final SessionAccess session;

  public CreateTableAsCommand(SessionAccess session) {
    this.session = session;
  }

  /** SELECT … INTO as the CREATE TABLE AS that it stands for. */
  public static CreateTableAs ofSelectInto(SelectStatement select) {
    QueryBody.IntoClause into = select.into();
    if (into != null) {
      SelectStatement query = select.withoutInto();
      return new CreateTableAs(
          into.table(),
          false,
          into.persistence(),
          false,
          List.of(),
          null,
          List.of(),
          OnCommit.NOT_SET,
          null,
          query,
          true,
          select.position());
    }
    throw select.unsupported("SELECT INTO");
  }

  public String run(CreateTableAs create) {
    return run(create, this::fill);
  }

  /** Runs the statement with another's way to put the query's rows into the new table. */
  public String run(CreateTableAs create, ToLongBiFunction<TableEntry, PhysicalPlan> filling) {
    if (!(create.query() instanceof SelectStatement query)) {
      throw create.unsupported("CREATE TABLE AS EXECUTE inside a routine or EXPLAIN");
    }
    SchemaEntry schema =
        TemporaryTables.creationSchema(session, create.name(), create.persistence());
    String name = create.name().name();
    if (Names.isThere(session, schema.oid(), name, create.ifNotExists())) {
      return "CREATE TABLE AS";
    }
    PlannedStatement plan = plan(session, create, query);
    TableCommands.requireTemporary(create.onCommit(), create.persistence(), create.name());
    if (create.withData()) {
      session.beforeRun(session.authorize(plan));
    }
    TableEntry table = table(session, create, schema, plan);
    session.apply(
        new CatalogChange(session.catalog())
            .dependOn(schema)
            .createStorage(table.storageId())
            .put(table));
    new StorageCommands(session).setParameters(table.oid(), create.options());
    new StorageCommands(session).setMethod(table.oid(), create.accessMethod());
    new Placement(session).created(table.oid(), table.schemaOid(), create.tablespace());
    new StorageCommands(session).setLogged(table, create.persistence() != Persistence.UNLOGGED);
    session.temporaryTables().created(table.oid(), create.onCommit());
    return create.withData()
        ? "SELECT " + session.whileRunning(plan, () -> filling.applyAsLong(table, plan.plan()))
        : "CREATE TABLE AS";
  }

  /** A query WITH NO DATA may name relations that cannot be read yet, as a dump's views do. */
  static PlannedStatement plan(SessionAccess session, CreateTableAs create, SelectStatement query) {
    return create.withData() ? session.plan(query, List.of()) : session.planView(query);
  }

  /** A table with the columns of a query. */
  static TableEntry table(
      SessionAccess session, CreateTableAs create, SchemaEntry schema, PlannedStatement plan) {

    List<ColumnEntry> columns = NewColumns.of(create, plan);
    columns.forEach(column -> NewColumns.checkName(column.name()));
    columns.forEach(
        column -> TypeFinder.use(session, TableDefinition.declared(session.catalog(), column)));
    var oids = new TableCommands.OidRange(session.tables().catalog().allocateOids(2));
    return new TableEntry(
        oids.next(),
        schema.oid(),
        create.name().name(),
        session.currentRole().oid(),
        Integer.toUnsignedLong(oids.next()),
        1,
        columns,
        columns.size(),
        List.of(),
        null,
        true);
  }

  private long fill(TableEntry table, PhysicalPlan rows) {
    TableTarget target = TableRows.target(session, table);
    return session
        .rerunPoint()
        .repeat(session.execution(), each -> TableRows.insert(each, target, rows));
  }
}
