package org.orrery.sql.pgcatalog.information;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/**
 * The views of constraints, as far as they concern the current role. NOT NULL counts as a CHECK
 * here, under a made-up name.
 */
final class ConstraintViews {

  private final String database;
  private final Catalog catalog;
  private final EvaluationContext context;
  private final Permissions permissions;

  private ConstraintViews(EvaluationContext context) {
    SessionInfo session = SessionInfo.of(context);
    this.database = session.databaseName();
    this.catalog = session.catalog();
    this.context = context;
    this.permissions = session.permissions();
  }

  private enum Kind {
    PRIMARY_KEY("PRIMARY KEY"),
    UNIQUE("UNIQUE"),
    FOREIGN_KEY("FOREIGN KEY"),
    CHECK("CHECK"),
    NOT_NULL("CHECK");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    boolean isKey() {
      return this == PRIMARY_KEY || this == UNIQUE || this == FOREIGN_KEY;
    }
  }

  /**
   * A constraint of a table.
   *
   * @param columns numbers of the columns it is about
   * @param clause the condition of a CHECK; empty for a key
   * @param foreign the foreign key that it is; null for others
   * @param exclusion how a key is checked when it is deferrable; null for others
   */
  private record Constraint(
      TableEntry table,
      String name,
      Kind kind,
      List<Integer> columns,
      String clause,
      @Nullable ForeignKeyEntry foreign,
      @Nullable RowExclusion exclusion) {

    Constraint(TableEntry table, String name, Kind kind, List<Integer> columns, String clause) {
      this(table, name, kind, columns, clause, null, null);
    }

    boolean isDeferrable() {
      return (foreign != null && foreign.isDeferrable()) || exclusion != null;
    }

    boolean isDeferred() {
      return (foreign != null && foreign.isDeferred())
          || (exclusion != null && exclusion.isDeferred());
    }
  }

  /** Writes the rows of a view. */
  @FunctionalInterface
  private interface View {
    void fill(ConstraintViews views, RowWriter rows);
  }

  static void addTo(Fillers to) {
    add(to, "table_constraints", ConstraintViews::constraints);
    add(to, "check_constraints", ConstraintViews::checks);
    add(to, "key_column_usage", ConstraintViews::keyColumns);
    add(to, "referential_constraints", ConstraintViews::references);
    add(to, "constraint_column_usage", ConstraintViews::columns);
    add(to, "constraint_table_usage", ConstraintViews::tables);
  }

  private static void add(Fillers to, String name, View view) {
    to.session(
        "information_schema." + name,
        (context, rows) -> view.fill(new ConstraintViews(context), rows));
  }

  /** The constraints of tables that the role may change. */
  private List<Constraint> ofChanged(Collection<Relation> relations, RowWriter rows) {
    return of(relations, rows).stream().filter(each -> permissions.changes(each.table())).toList();
  }

  private boolean owns(TableEntry table) {
    return permissions.owns(SecuredObject.of(catalog, table));
  }

  private List<Constraint> all(RowWriter rows) {
    return of(catalog.relations(), rows);
  }

  /** The constraints of some tables that have the names which are asked for. */
  private List<Constraint> of(Collection<Relation> relations, RowWriter rows) {
    var found = new ArrayList<Constraint>();
    for (Relation relation : relations) {
      if (!(relation instanceof TableEntry table)
          || !InformationSchema.isTableOrView(catalog, relation)) {
        continue;
      }
      for (TableEntry.CheckEntry check : table.checks()) {
        if (!rows.wants("constraint_name", check.name())
            || !rows.wants("table_name", table.name())) {
          continue;
        }
        String sql = check.conditionSql();
        found.add(
            new Constraint(
                table,
                check.name(),
                Kind.CHECK,
                ExpressionText.columns(sql, table),
                clause(StoredText.shown(context, sql), check)));
      }
      for (ColumnEntry column : table.columns()) {
        if (column.isNotNull()) {
          String name =
              table.schemaOid()
                  + "_"
                  + Integer.toUnsignedString(table.oid())
                  + "_"
                  + column.number()
                  + "_not_null";
          found.add(
              new Constraint(
                  table, name, Kind.NOT_NULL, List.of(), column.name() + " IS NOT NULL"));
        }
      }
      for (IndexEntry index : catalog.indexes(table.oid())) {
        if (index.constraintOid() != 0 && !index.isOfExclude()) {
          Kind kind = index.isPrimary() ? Kind.PRIMARY_KEY : Kind.UNIQUE;
          var columns = index.keys().stream().map(IndexEntry.Key::column).toList();
          found.add(
              new Constraint(table, index.name(), kind, columns, "", null, index.exclusion()));
        }
      }
      for (ForeignKeyEntry key : catalog.foreignKeys(table.oid())) {
        found.add(
            new Constraint(table, key.name(), Kind.FOREIGN_KEY, key.columns(), "", key, null));
      }
    }
    found.removeIf(each -> !rows.wants("constraint_name", each.name()));
    return found;
  }

  private RowWriter named(RowWriter row, Constraint constraint) {
    return row.set("constraint_catalog", database)
        .set("constraint_schema", SqlNames.schema(catalog, constraint.table().schemaOid()))
        .set("constraint_name", constraint.name());
  }

  private void constraints(RowWriter rows) {
    for (Constraint constraint : ofChanged(InformationSchema.asked(catalog, rows).toList(), rows)) {
      named(rows.row(), constraint)
          .set("constraint_type", constraint.kind().text)
          .set("is_deferrable", InformationSchema.yesOrNo(constraint.isDeferrable()))
          .set("initially_deferred", InformationSchema.yesOrNo(constraint.isDeferred()))
          .set("enforced", "YES")
          .set("nulls_distinct", nullsDistinct(constraint));
      InformationSchema.table(rows, database, catalog, constraint.table());
    }
  }

  private @Nullable String nullsDistinct(Constraint constraint) {
    return constraint.kind() != Kind.UNIQUE
        ? null
        : InformationSchema.yesOrNo(
            catalog.indexes(constraint.table().oid()).stream()
                .noneMatch(
                    each -> each.name().equals(constraint.name()) && each.nullsNotDistinct()));
  }

  private void checks(RowWriter rows) {
    for (Constraint constraint : all(rows)) {
      if (!constraint.kind().isKey() && owns(constraint.table())) {
        named(rows.row(), constraint).set("check_clause", constraint.clause());
      }
    }
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Domain domain
          && permissions.hasPrivilegesOf(type.ownerOid())) {
        for (TableEntry.CheckEntry check : domain.checks()) {
          String sql = StoredText.shown(context, check.conditionSql());
          rows.row()
              .set("constraint_catalog", database)
              .set("constraint_schema", SqlNames.schema(catalog, type.schemaOid()))
              .set("constraint_name", check.name())
              .set("check_clause", clause(StoredText.ofDomain(sql), check));
        }
      }
    }
  }

  private static String clause(String condition, TableEntry.CheckEntry check) {
    return "("
        + condition
        + ")"
        + (check.isInheritable() ? "" : " NO INHERIT")
        + (check.isValidated() ? "" : " NOT VALID");
  }

  private void keyColumns(RowWriter rows) {
    for (Constraint constraint : of(InformationSchema.asked(catalog, rows).toList(), rows)) {
      for (int i = 0; constraint.kind().isKey() && i < constraint.columns().size(); i++) {
        if (!permissions.sees(constraint.table(), constraint.columns().get(i))) {
          continue;
        }
        named(rows.row(), constraint)
            .set("column_name", columnName(constraint, constraint.columns().get(i)))
            .set("ordinal_position", i + 1)
            .set("position_in_unique_constraint", positionInKey(constraint, i));
        InformationSchema.table(rows, database, catalog, constraint.table());
      }
    }
  }

  /** Where the column that a foreign key's column references stands in its key; null for others. */
  private @Nullable Integer positionInKey(Constraint constraint, int column) {
    ForeignKeyEntry key = constraint.foreign();
    IndexEntry index = key == null ? null : catalog.index(key.indexOid());
    if (key == null || index == null) {
      return null;
    }
    int number = key.referencedColumns().get(column);
    return index.keys().stream().map(IndexEntry.Key::column).toList().indexOf(number) + 1;
  }

  private void references(RowWriter rows) {
    for (Constraint constraint : ofChanged(catalog.relations(), rows)) {
      ForeignKeyEntry key = constraint.foreign();
      if (key == null) {
        continue;
      }
      IndexEntry index = catalog.index(key.indexOid());
      String schema = null;
      String name = null;
      if (index != null && index.constraintOid() != 0) {
        schema = SqlNames.schema(catalog, index.schemaOid());
        name = index.name();
      }
      named(rows.row(), constraint)
          .set("unique_constraint_catalog", name == null ? null : database)
          .set("unique_constraint_schema", schema)
          .set("unique_constraint_name", name)
          .set("match_option", key.isFull() ? "FULL" : "NONE")
          .set("update_rule", key.onUpdate().sql())
          .set("delete_rule", key.onDelete().sql());
    }
  }

  /** A foreign key is there with the columns that it references. */
  private void columns(RowWriter rows) {
    for (Constraint constraint : all(rows)) {
      ForeignKeyEntry key = constraint.foreign();
      TableEntry table = usedTable(constraint);
      if (!rows.wants("table_name", table.name()) || !owns(table)) {
        continue;
      }
      for (int number : key == null ? constraint.columns() : key.referencedColumns()) {
        ColumnEntry column = table.columnNumbered(number);
        named(rows.row(), constraint).set("column_name", column == null ? "" : column.name());
        InformationSchema.table(rows, database, catalog, table);
      }
    }
  }

  private void tables(RowWriter rows) {
    for (Constraint constraint : all(rows)) {
      TableEntry table = usedTable(constraint);
      if (constraint.kind().isKey() && owns(table)) {
        named(rows.row(), constraint);
        InformationSchema.table(rows, database, catalog, table);
      }
    }
  }

  private TableEntry usedTable(Constraint constraint) {
    ForeignKeyEntry key = constraint.foreign();
    return key != null && catalog.relation(key.referencedOid()) instanceof TableEntry referenced
        ? referenced
        : constraint.table();
  }

  private static String columnName(Constraint constraint, int number) {
    ColumnEntry column = constraint.table().columnNumbered(number);
    return column == null ? "" : column.name();
  }
}
