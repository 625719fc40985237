package org.orrery.sql.pgcatalog.relation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.pgcatalog.text.StoredText;

/** {@code pg_constraint} and {@code pg_index}. */
final class ConstraintRows {

  private final TypeFacts types;

  ConstraintRows(TypeFacts types) {
    this.types = types;
  }

  void addTo(Fillers to) {
    to.described("pg_constraint", ConstraintRows::constraints, "conrelid");
    to.described("pg_index", this::indexes, "indexrelid", "indrelid");
  }

  private static void constraints(Catalog catalog, RowWriter rows) {
    for (Relation relation : rows.relations(catalog, "conrelid")) {
      if (relation instanceof TableEntry table && isWanted(rows, table.oid(), 0)) {
        for (CheckEntry check : table.checks()) {
          if (!isNamed(rows, check.oid(), check.name())) {
            continue;
          }
          List<Integer> columns = ExpressionText.columnsAndRow(check.conditionSql(), table);
          constraint(rows, check.oid(), check.name(), 'c', table)
              .set("conislocal", Inherited.isLocal(catalog, table, check))
              .set("coninhcount", Inherited.count(catalog, table, check))
              .set("conkey", columns.isEmpty() ? null : columns)
              .set("convalidated", check.isValidated())
              .set("connoinherit", !check.isInheritable())
              .set("conbin", check.conditionSql());
        }
      }
    }
    for (IndexEntry index : rows.indexesOfTables(catalog, "conrelid")) {
      Relation table = catalog.relation(index.tableOid());
      if (index.constraintOid() != 0
          && isWanted(rows, index.tableOid(), 0)
          && isNamed(rows, index.constraintOid(), index.name())
          && table != null) {
        RowExclusion exclusion = index.exclusion();
        char kind = index.isPrimary() ? 'p' : index.isUnique() ? 'u' : 'x';
        int parent = Inherited.parentConstraint(catalog, index.oid());
        constraint(rows, index.constraintOid(), index.name(), kind, table)
            .set("conindid", index.oid())
            .set("condeferrable", exclusion != null && exclusion.isDeferrable())
            .set("condeferred", exclusion != null && exclusion.isDeferred())
            .set("conparentid", parent)
            .set("coninhcount", parent == 0 ? 0 : 1)
            .set("conislocal", parent == 0)
            .set("connoinherit", catalog.inheritance(index.oid()) == null)
            .set("conkey", index.columns())
            .set("conexclop", exclusions(catalog, index));
      }
    }
    ForeignKeyRows.constraints(catalog, rows);
    for (TriggerEntry trigger : catalog.triggers()) {
      TriggerEntry.Constraint own = trigger.constraint();
      Relation table = own == null ? null : catalog.relation(trigger.tableOid());
      if (own != null && table != null) {
        constraint(
                rows, trigger.oid(), Objects.requireNonNull(trigger.constraintName()), 't', table)
            .set("condeferrable", own.isDeferrable())
            .set("condeferred", own.isDeferred())
            .set("connoinherit", true);
      }
    }
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Domain domain) {
        for (CheckEntry check : domain.checks()) {
          constraint(rows, check.oid(), check.name(), 'c')
              .set("connamespace", type.schemaOid())
              .set("contypid", type.oid())
              .set("convalidated", check.isValidated())
              .set("conbin", StoredText.ofDomain(check.conditionSql()));
        }
      }
    }
  }

  /** Whether the constraints of a table are asked for that reference another table, or 0. */
  static boolean isWanted(RowWriter rows, int tableOid, int referencedOid) {
    return rows.wants("conrelid", tableOid) && rows.wants("confrelid", referencedOid);
  }

  /** Whether a constraint is asked for by its OID and name. */
  static boolean isNamed(RowWriter rows, int oid, String name) {
    return rows.wants("oid", oid) && rows.wants("conname", name);
  }

  private static RowWriter constraint(
      RowWriter rows, int oid, String name, char kind, Relation table) {
    return constraint(rows, oid, name, kind)
        .set("connamespace", table.schemaOid())
        .set("conrelid", table.oid());
  }

  private static RowWriter constraint(RowWriter rows, int oid, String name, char kind) {
    return rows.row()
        .set("oid", oid)
        .set("conname", name)
        .set("contype", kind)
        .set("convalidated", true)
        .set("confupdtype", ' ')
        .set("confdeltype", ' ')
        .set("confmatchtype", ' ')
        .set("conislocal", true);
  }

  private void indexes(Catalog catalog, RowWriter rows) {
    for (IndexEntry index : rows.indexesOfTables(catalog, "indrelid")) {
      if (!rows.wants("indrelid", index.tableOid()) || !rows.wants("indexrelid", index.oid())) {
        continue;
      }
      List<IndexEntry.Key> keys = index.keys();
      StorageSettingsEntry settings = catalog.storageSettings(index.tableOid());
      RowExclusion exclusion = index.exclusion();
      String expressions =
          keys.stream()
              .map(IndexEntry.Key::expressionSql)
              .filter(Objects::nonNull)
              .collect(Collectors.joining(", "));
      rows.row()
          .set("indexrelid", index.oid())
          .set("indrelid", index.tableOid())
          .set("indnatts", keys.size() + index.included().size())
          .set("indnkeyatts", keys.size())
          .set("indisunique", index.isUnique())
          .set("indnullsnotdistinct", index.nullsNotDistinct())
          .set("indisprimary", index.isPrimary())
          .set("indisexclusion", index.isOfExclude())
          .set("indisclustered", settings != null && settings.clusterIndex() == index.oid())
          .set("indisreplident", settings != null && settings.identityIndex() == index.oid())
          .set("indimmediate", exclusion == null || !exclusion.isDeferrable())
          .set("indisvalid", !index.isInvalid() && TableTree.isComplete(catalog, index))
          .set("indisready", !index.isInvalid())
          .set("indislive", true)
          .set("indkey", concat(index.columns(), index.included()))
          .set("indcollation", collations(catalog, index))
          .set("indclass", classes(catalog, index))
          .set("indoption", keys.stream().map(ConstraintRows::option).toList())
          .set("indexprs", expressions.isEmpty() ? null : expressions)
          .set("indpred", index.predicateSql());
    }
  }

  private static List<Integer> concat(List<Integer> first, List<Integer> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private List<Integer> collations(Catalog catalog, IndexEntry index) {
    return IntStream.range(0, index.keys().size())
        .mapToObj(i -> types.collation(catalog, index, i))
        .toList();
  }

  private List<Integer> classes(Catalog catalog, IndexEntry index) {
    return IntStream.range(0, index.keys().size())
        .map(i -> IndexColumns.operatorClass(catalog, index, i))
        .boxed()
        .toList();
  }

  /** The operators of an EXCLUDE constraint; null for a key. */
  private static @Nullable List<Integer> exclusions(Catalog catalog, IndexEntry index) {
    RowExclusion exclusion = index.exclusion();
    if (exclusion == null || !index.isOfExclude()) {
      return null;
    }
    var found = new ArrayList<Integer>();
    for (String symbol : exclusion.operators()) {
      SqlType type = IndexColumns.type(catalog, index, found.size());
      found.add(operator(catalog, symbol, type, type));
    }
    return found;
  }

  /** The operator for exactly these types, or else one that takes them, as for all arrays. */
  static int operator(Catalog catalog, String symbol, SqlType left, SqlType right) {
    int taking = 0;
    for (OperatorDef operator : catalog.functions().operators(symbol)) {
      SqlType first = operator.left();
      if (left.base().equals(first) && right.base().equals(operator.right())) {
        return operator.oid();
      }
      if (first != null
          && OperatorClasses.takes(first.oid(), left.base())
          && OperatorClasses.takes(operator.right().oid(), right.base())) {
        taking = operator.oid();
      }
    }
    return taking;
  }

  /** Bit 0 for DESC, bit 1 for NULLS FIRST. */
  private static int option(IndexEntry.Key key) {
    return (key.isDescending() ? 1 : 0) | (key.nullsFirst() ? 2 : 0);
  }
}
