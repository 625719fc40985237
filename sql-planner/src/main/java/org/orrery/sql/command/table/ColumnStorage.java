package org.orrery.sql.command.table;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.RelationStorageEntry.Column;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.object.StorageParameters;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.session.SessionAccess;

/** SET STATISTICS, STORAGE, COMPRESSION and options of columns: checked and kept to be shown. */
final class ColumnStorage {

  private static final int STATISTICS_TARGET_MAX = 10_000;
  private static final StorageParameters.Kind DISTINCT =
      new StorageParameters.Kind.Real(-1, Double.MAX_VALUE);
  private static final Map<String, StorageParameters.Kind> PARAMETERS =
      Map.of("n_distinct", DISTINCT, "n_distinct_inherited", DISTINCT);

  private final SessionAccess session;

  ColumnStorage(SessionAccess session) {
    this.session = session;
  }

  /** Changes what is said of a column. */
  void change(TableEntry table, ColumnEntry column, UnaryOperator<Column> changed) {
    RelationStorageEntry before = RelationStorageEntry.of(session.catalog(), table.oid());
    RelationStorageEntry after =
        before.with(column.number(), changed.apply(before.column(column.number())));
    if (!after.equals(before)) {
      session.apply(new CatalogChange(session.catalog()).dependOn(table).put(after));
    }
  }

  void set(TableEntry table, AlterTableCommand.ColumnStatistics command) {
    if (table.column(command.column()) == null && command.column().matches("[0-9]+")) {
      throw OrreryException.notSupported("cannot refer to non-index column by number");
    }
    int target = target(command.target());
    change(
        table,
        ColumnCommands.column(table, command.column()),
        each -> new Column(target, each.storage(), each.compression(), each.options()));
  }

  /** SET STATISTICS of an index's expression, by its number or name. */
  void set(IndexEntry index, AlterTableCommand.ColumnStatistics command) {
    CatalogValue catalog = session.catalog();
    int target = target(command.target());
    boolean isNumber = command.column().matches("[0-9]+");
    for (int i = 0; i < IndexColumns.count(index); i++) {
      String name = IndexColumns.name(catalog, index, i);
      if (!command.column().equals(isNumber ? Integer.toString(i + 1) : name)) {
        continue;
      }
      if (i >= index.keys().size()) {
        throw OrreryException.notSupported(
            "cannot alter statistics on included column \"%s\" of index \"%s\"",
            name, index.name());
      } else if (index.keys().get(i).column() != 0) {
        throw OrreryException.notSupported(
                "cannot alter statistics on non-expression column \"%s\" of index \"%s\"",
                name, index.name())
            .withHint("Alter statistics on table column instead.");
      }
      var said = new Column(target, "", "", List.of());
      session.apply(
          new CatalogChange(catalog)
              .dependOn(index)
              .put(RelationStorageEntry.of(catalog, index.oid()).with(i + 1, said)));
      return;
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_COLUMN,
        "column %s of relation \"%s\" does not exist",
        isNumber ? "number " + command.column() : "\"" + command.column() + "\"",
        index.name());
  }

  /** The target of SET STATISTICS, within its limits. */
  int target(int target) {
    if (target < -1) {
      throw Errors.invalidParameter("statistics target " + target + " is too low");
    }
    if (target > STATISTICS_TARGET_MAX) {
      session.notice(
          Notice.warning(
              SqlState.INVALID_PARAMETER_VALUE,
              "lowering statistics target to " + STATISTICS_TARGET_MAX));
    }
    return Math.min(target, STATISTICS_TARGET_MAX);
  }

  void set(TableEntry table, AlterTableCommand.ColumnOptions command) {
    change(
        table,
        ColumnCommands.column(table, command.column()),
        each ->
            new Column(
                each.statisticsTarget(),
                each.storage(),
                each.compression(),
                command.reset()
                    ? StorageParameters.reset(each.options(), command.options())
                    : StorageParameters.set(each.options(), command.options(), PARAMETERS)));
  }

  void set(TableEntry table, AlterTableCommand.ColumnStorage command) {
    ColumnEntry column = ColumnCommands.column(table, command.column());
    change(
        table,
        column,
        each ->
            command.compression()
                ? each.stored(each.storage(), compression(column.type(), command.value()))
                : each.stored(storage(column.type(), command.value()), each.compression()));
  }

  private static String storage(SqlType type, String name) {
    String code =
        switch (name.toLowerCase(Locale.ROOT)) {
          case "plain" -> "p";
          case "external" -> "e";
          case "extended" -> "x";
          case "main" -> "m";
          default -> throw Errors.invalidParameter("invalid storage type \"" + name + "\"");
        };
    if (!code.equals("p") && isPlain(type)) {
      throw OrreryException.notSupported(
          "column data type %s can only have storage PLAIN", TypeNames.format(type, Typmods.NONE));
    }
    return code;
  }

  /** {@code attcompression} for a method's name. */
  static String compression(SqlType type, String name) {
    if (name.equals("default")) {
      return "";
    }
    if (isPlain(type)) {
      throw OrreryException.notSupported(
          "column data type %s does not support compression", TypeNames.format(type, Typmods.NONE));
    }
    if (!name.equals("pglz") && !name.equals("lz4")) {
      throw Errors.invalidParameter("invalid compression method \"" + name + "\"");
    }
    return name.substring(0, 1);
  }

  private static boolean isPlain(SqlType type) {
    return type.length() > 0;
  }
}
