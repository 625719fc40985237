package org.orrery.sql.command.object;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableMethodEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.Constraint.Kind;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.NewColumns;

/** CREATE FOREIGN TABLE, and what ALTER TABLE does otherwise for such a table. */
public final class ForeignTableCommands {

  private final SessionAccess session;

  public ForeignTableCommands(SessionAccess session) {
    this.session = session;
  }

  void create(ObjectStatement.CreateForeignTable create) {
    DdlStatement.CreateTable definition = create.table();
    SchemaEntry schema = Names.creationSchema(session, definition.name());
    String name = definition.name().name();
    if (Names.isThere(session, schema.oid(), name, definition.ifNotExists())) {
      return;
    }
    for (TableElement element : definition.elements()) {
      switch (element) {
        case TableElement.ColumnDefinition column ->
            column.constraints().forEach(ForeignTableCommands::check);
        case TableElement.TableConstraint constraint -> check(constraint.constraint());
        case TableElement.LikeTable like ->
            throw OrreryException.notSupported("LIKE is not supported for creating foreign tables")
                .at(like.table().position());
      }
    }
    session.run(definition);
    var table = (TableEntry) Objects.requireNonNull(session.catalog().relation(schema.oid(), name));
    dropInheritedIndexes(table);
    // Nor has it the session's default access method.
    TableMethodEntry method = session.catalog().find(TableMethodEntry.class, table.oid());
    if (method != null) {
      session.apply(new CatalogChange(session.catalog()).remove(method));
    }
    ServerEntry server = new ForeignDataCommands(session).usable(create.server());
    new NamedObjects(session)
        .put(new ForeignTableEntry(table.oid(), server.oid(), List.of(), Map.of()), server);
    setOptions(
        table, new AlterTableCommand.ForeignOptions(null, create.options(), create.position()));
    create.columns().forEach(each -> setOptions(table, each));
  }

  /** A new partition has got the indexes of its parent, which a foreign table goes without. */
  private void dropInheritedIndexes(TableEntry table) {
    for (IndexEntry index : session.catalog().indexes(table.oid())) {
      if (index.isUnique()) {
        String parent = TableTree.parents(session.catalog(), table).getFirst().name();
        throw OrreryException.of(
                SqlState.WRONG_OBJECT_TYPE,
                "cannot create foreign partition of partitioned table \"%s\"",
                parent)
            .withDetail("Table \"" + parent + "\" contains indexes that are unique.");
      }
      session.apply(new CatalogChange(session.catalog()).remove(index));
    }
  }

  /** Refuses constraints between rows. */
  private static void check(Constraint constraint) {
    String sort =
        switch (constraint.kind()) {
          case Kind.PrimaryKey _ -> "primary key";
          case Kind.Unique _ -> "unique";
          case Kind.Exclusion _ -> "exclusion";
          case Kind.ForeignKey _ -> "foreign key";
          default -> null;
        };
    if (sort != null) {
      throw OrreryException.notSupported("%s constraints are not supported on foreign tables", sort)
          .at(constraint.position());
    }
  }

  /** Refuses an action of ALTER TABLE that would give a foreign table a constraint between rows. */
  public static void check(TableEntry table, AlterTableCommand command) {
    if (command instanceof AlterTableCommand.AddConstraint add) {
      check(add.constraint());
    } else if (command instanceof AlterTableCommand.AddColumn add) {
      add.column().constraints().forEach(ForeignTableCommands::check);
    } else if (command instanceof AlterTableCommand.AlterColumnType change
        && change.using() != null) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a table", table.name());
    }
  }

  /** Edits the options of a foreign table or of one of its columns. */
  public void setOptions(TableEntry table, AlterTableCommand.ForeignOptions edit) {
    Catalog catalog = session.catalog();
    ForeignTableEntry before =
        Objects.requireNonNull(catalog.find(ForeignTableEntry.class, table.oid()));
    int validator = before.server(catalog).wrapper(catalog).validatorOid();
    List<String> options = before.options();
    var columns = new HashMap<>(before.columnOptions());
    String name = edit.column();
    if (name == null) {
      options =
          ForeignOptions.edited(
              session, options, edit.edits(), validator, SystemClasses.PG_FOREIGN_TABLE);
    } else {
      ColumnEntry column = table.column(name);
      if (column == null) {
        throw NewColumns.SYSTEM_COLUMNS.contains(name)
            ? OrreryException.notSupported("cannot alter system column \"%s\"", name)
            : ColumnErrors.undefined(name, table.name());
      }
      columns.put(
          column.number(),
          ForeignOptions.edited(
              session,
              columns.getOrDefault(column.number(), List.of()),
              edit.edits(),
              validator,
              SystemClasses.PG_ATTRIBUTE));
    }
    new NamedObjects(session)
        .put(new ForeignTableEntry(table.oid(), before.serverOid(), options, columns));
  }
}
