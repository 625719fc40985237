package org.orrery.sql.command.type;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.TypeEntry.Field;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.TypeReference;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.RetypedField;
import org.orrery.sql.table.TypeChange;
import org.orrery.storage.api.lock.LockMode;

/**
 * ALTER TYPE … ADD, DROP, ALTER and RENAME ATTRIBUTE. Values that are stored keep the fields they
 * have: what is added is NULL in them, and another type for a field is refused. Dropping one writes
 * them anew.
 */
public final class AttributeCommands {

  private final SessionAccess session;
  private final TypeCommands types;

  public AttributeCommands(SessionAccess session) {
    this.session = session;
    this.types = new TypeCommands(session);
  }

  private TypeEntry find(QualifiedName name) {
    NamedRelation named = NamedRelation.find(session, name);
    if (named == null && TypeFinder.find(session, name) == null) {
      throw Names.missing(session, name);
    } else if (named != null && named.type() == null) {
      session.permissions().requireOwner(named.secured(session.catalog()));
      throw named.isNot("a composite type");
    }
    TypeEntry type = TypeFinder.defined(session, name, LockMode.ACCESS_EXCLUSIVE);
    // PostgreSQL keeps attributes as a table's columns, and says so.
    session.permissions().requireOwner(SecuredObject.of(type).as(ObjectKind.TABLE, type.name()));
    if (!(type.definition() instanceof TypeEntry.Composite)) {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE, "relation \"%s\" does not exist", type.name());
    }
    return type;
  }

  /** ADD, DROP and ALTER ATTRIBUTE; the tag. */
  public String alter(AlterStatement.AlterTable alter) {
    for (AlterTableCommand command : alter.commands()) {
      TypeEntry type = find(alter.name());
      var composite = (TypeEntry.Composite) type.definition();
      var fields = new ArrayList<>(composite.fields());
      int last = composite.lastNumber();
      switch (command) {
        case AlterTableCommand.AddColumn add -> {
          requireFree(type, fields, add.column().name());
          TypeReference reference = types.type(add.column());
          fields.add(
              new Field(
                  ++last,
                  add.column().name(),
                  reference.type().oid(),
                  reference.typmod(),
                  types.collation(reference, add.column().collation())));
        }
        case AlterTableCommand.DropColumn drop -> {
          int at = indexOf(fields, drop.column());
          if (at < 0 && drop.ifExists()) {
            TypeCommands.notice(
                session,
                SqlState.SUCCESSFUL_COMPLETION,
                "column \"%s\" of relation \"%s\" does not exist, skipping"
                    .formatted(drop.column(), type.name()));
            continue;
          }
          requireField(type, at, drop.column());
        }
        case AlterTableCommand.AlterColumnType change -> {
          int at = indexOf(fields, change.column());
          requireField(type, at, change.column());
          requireUnused(type);
          retyped(composite, change.column()).refuseDependents();
          TypeReference reference = session.planner().type(change.type(), session.planning());
          TypeFinder.use(session, reference.type());
          fields.set(
              at,
              new Field(
                  fields.get(at).number(),
                  change.column(),
                  reference.type().oid(),
                  reference.typmod(),
                  types.collation(reference, change.collation())));
        }
        default -> throw OrreryException.notSupported("this form of ALTER TYPE is not supported");
      }
      boolean isCascade = isCascade(command);
      alterTables(
          type,
          isCascade,
          name ->
              new AlterStatement.AlterTable(
                  ObjectKind.TABLE, name, false, false, List.of(command), alter.position()));
      if (command instanceof AlterTableCommand.DropColumn drop) {
        int number = fields.get(indexOf(fields, drop.column())).number();
        new Drops(session)
            .drop(List.of(ObjectAddress.column(composite.relationOid(), number)), isCascade);
      } else {
        put(type, composite, fields, last);
      }
      if (command instanceof AlterTableCommand.AlterColumnType change) {
        retyped(composite, change.column()).recheckOthers();
      }
    }
    return "ALTER TYPE";
  }

  private static boolean isCascade(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.AddColumn add -> add.cascade();
      case AlterTableCommand.DropColumn drop -> drop.cascade();
      default -> ((AlterTableCommand.AlterColumnType) command).cascade();
    };
  }

  private RetypedField retyped(TypeEntry.Composite composite, String name) {
    int number = composite.fields().get(indexOf(composite.fields(), name)).number();
    return new RetypedField(session, ObjectAddress.column(composite.relationOid(), number), name);
  }

  /** RENAME ATTRIBUTE; the tag. */
  public String rename(AlterStatement.RenameMember rename) {
    TypeEntry type = find(rename.name());
    var composite = (TypeEntry.Composite) type.definition();
    var fields = new ArrayList<>(composite.fields());
    int at = indexOf(fields, rename.memberName());
    if (at < 0) {
      throw ColumnErrors.undefined(rename.memberName());
    }
    requireFree(type, fields, rename.newName());
    var column = ObjectAddress.column(composite.relationOid(), fields.get(at).number());
    alterTables(
        type,
        rename.cascade(),
        name ->
            new AlterStatement.RenameMember(
                ObjectKind.TABLE,
                name,
                false,
                false,
                false,
                rename.memberName(),
                rename.newName(),
                false,
                rename.position()));
    Field field = fields.get(at);
    fields.set(
        at,
        new Field(
            field.number(),
            rename.newName(),
            field.typeOid(),
            field.typmod(),
            field.collationOid()));
    TypeChange.renameField(
        session,
        type.with(new TypeEntry.Composite(composite.relationOid(), fields, composite.lastNumber())),
        column,
        rename.newName());
    return "ALTER TYPE";
  }

  /** Changes the typed tables of a type by a statement for each, which needs CASCADE. */
  private void alterTables(
      TypeEntry type, boolean isCascade, Function<QualifiedName, Statement> statement) {
    for (TypedTableEntry typed : List.copyOf(session.catalog().all(TypedTableEntry.class))) {
      if (typed.typeOid() != type.oid()) {
        continue;
      }
      if (!isCascade) {
        throw OrreryException.of(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "cannot alter type \"%s\" because it is the type of a typed table",
                type.name())
            .withHint("Use ALTER ... CASCADE to alter the typed tables too.");
      }
      TableEntry table = TableTree.table(session.catalog(), typed.oid());
      List<String> name =
          List.of(SqlNames.schema(session.catalog(), table.schemaOid()), table.name());
      // A typed table refuses changes of its columns.
      session.apply(new CatalogChange(session.catalog()).remove(typed));
      session.run(statement.apply(new QualifiedName(name, OrreryException.NO_POSITION)));
      session.put(typed);
    }
  }

  private void put(TypeEntry type, TypeEntry.Composite composite, List<Field> fields, int last) {
    TypeEntry changed = type.with(new TypeEntry.Composite(composite.relationOid(), fields, last));
    new TypeChange(session, List.of(type.oid()))
        .apply(new CatalogChange(session.catalog()).put(changed));
  }

  private static int indexOf(List<Field> fields, String name) {
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).name().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private static void requireFree(TypeEntry type, List<Field> fields, String name) {
    if (indexOf(fields, name) >= 0) {
      throw ColumnErrors.exists(name, type.name());
    }
  }

  private static void requireField(TypeEntry type, int index, String name) {
    if (index < 0) {
      throw ColumnErrors.undefined(name, type.name());
    }
  }

  private void requireUnused(TypeEntry type) {
    List<Dependencies.StoredColumn> uses =
        session.catalog().dependencies().columnsOfType(type.oid());
    if (!uses.isEmpty()) {
      Dependencies.StoredColumn use = uses.getFirst();
      throw OrreryException.notSupported(
          "cannot alter type \"%s\" because column \"%s.%s\" uses it",
          type.name(), use.table().name(), use.column().name());
    }
  }
}
