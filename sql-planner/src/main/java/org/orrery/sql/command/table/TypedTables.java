package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;

/** Tables whose columns are the attributes of a composite type. */
final class TypedTables {

  private TypedTables() {}

  /** The composite type that OF names. */
  static TypeEntry type(SessionAccess session, QualifiedName name) {
    SqlType type = TypeFinder.find(session, name);
    if (type == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "type \"%s\" does not exist", name.display());
    }
    TypeEntry entry = session.catalog().definedType(type.oid());
    if (entry == null
        || entry.oid() != type.oid()
        || !(entry.definition() instanceof TypeEntry.Composite)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "type %s is not a composite type",
          SqlNames.type(session.catalog(), session.searchPath(), type));
    }
    TypeFinder.use(session, type);
    return entry;
  }

  /** The attributes of a composite type as columns. */
  static List<ColumnEntry> columns(Catalog catalog, TypeEntry type) {
    var columns = new ArrayList<ColumnEntry>();
    for (TypeEntry.Field field : ((TypeEntry.Composite) type.definition()).fields()) {
      SqlType declared = Objects.requireNonNull(catalog.type(field.typeOid()));
      columns.add(
          new ColumnEntry(field.number(), field.name(), declared, field.typmod(), false, null, null)
              .withCollation(field.collationOid()));
    }
    return columns;
  }

  /** Refuses an action that would make a typed table unlike its type. */
  static void requireFree(Catalog catalog, TableEntry table, AlterTableCommand command) {
    switch (command) {
      case AlterTableCommand.AddColumn _ -> requireUntyped(catalog, table, "add column to");
      case AlterTableCommand.DropColumn _ -> requireUntyped(catalog, table, "drop column from");
      case AlterTableCommand.AlterColumnType _ ->
          requireUntyped(catalog, table, "alter column type of");
      case AlterTableCommand.Inherit _ -> requireUntyped(catalog, table, "change inheritance of");
      default -> {
        // The type says nothing about it.
      }
    }
  }

  /** {@code 42809 cannot add column to typed table}. */
  static void requireUntyped(Catalog catalog, TableEntry table, String action) {
    if (TypedTableEntry.typeOf(catalog, table.oid()) != 0) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot %s typed table", action);
    }
  }

  /** OF a type, or NOT OF for null. */
  static void alter(SessionAccess session, TableEntry table, @Nullable QualifiedName name) {
    var change = new CatalogChange(session.catalog()).dependOn(table);
    if (name == null) {
      TypedTableEntry entry = session.catalog().find(TypedTableEntry.class, table.oid());
      if (entry == null) {
        throw Names.wrongType(table, "a typed table");
      }
      session.apply(change.remove(entry));
      return;
    }
    TypeEntry type = type(session, name);
    if (!TableTree.parents(session.catalog(), table).isEmpty()) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "typed tables cannot inherit");
    }
    List<ColumnEntry> wanted = columns(session.catalog(), type);
    for (int i = 0; i < Math.max(wanted.size(), table.columns().size()); i++) {
      if (i >= wanted.size()) {
        throw mismatch("table has extra column \"" + table.columns().get(i).name() + "\"");
      } else if (i >= table.columns().size()) {
        throw mismatch("table is missing column \"" + wanted.get(i).name() + "\"");
      }
      ColumnEntry own = table.columns().get(i);
      if (!own.name().equals(wanted.get(i).name())) {
        throw mismatch(
            "table has column \"%s\" where type requires \"%s\""
                .formatted(own.name(), wanted.get(i).name()));
      } else if (!InheritanceCommands.isSameType(own, wanted.get(i))) {
        throw mismatch(
            "table \"%s\" has different type for column \"%s\""
                .formatted(table.name(), own.name()));
      }
    }
    session.apply(change.put(new TypedTableEntry(table.oid(), type.oid())));
  }

  private static OrreryException mismatch(String message) {
    return OrreryException.of(SqlState.DATATYPE_MISMATCH, "%s", message);
  }
}
