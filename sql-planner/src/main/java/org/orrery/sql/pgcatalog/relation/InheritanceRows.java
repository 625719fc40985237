package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import java.util.stream.Collectors;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;

/**
 * {@code pg_inherits}, where chunks inherit from their hypertable, {@code pg_partitioned_table}.
 */
final class InheritanceRows {

  private static final OperatorClasses CLASSES = new OperatorClasses();

  private final TypeFacts types;

  InheritanceRows(TypeFacts types) {
    this.types = types;
  }

  void addTo(Fillers to) {
    to.described("pg_inherits", InheritanceRows::inherits, "inhrelid", "inhparent");
    to.pg("pg_partitioned_table", this::partitioned);
  }

  private static void inherits(Catalog catalog, RowWriter rows) {
    for (Relation relation : catalog.relations()) {
      var chunk = catalog.chunkOf(relation.oid());
      if (chunk != null) {
        inherits(rows, relation.oid(), List.of(chunk.table().oid()));
      }
      InheritanceEntry inheritance = catalog.inheritance(relation.oid());
      if (inheritance != null) {
        inherits(rows, relation.oid(), inheritance.parents());
      }
    }
    for (IndexEntry index : catalog.indexes()) {
      InheritanceEntry inheritance = catalog.inheritance(index.oid());
      if (inheritance != null) {
        inherits(rows, index.oid(), inheritance.parents());
      }
    }
  }

  private static void inherits(RowWriter rows, int oid, List<Integer> parents) {
    for (int i = 0; i < parents.size(); i++) {
      rows.row()
          .set("inhrelid", oid)
          .set("inhparent", parents.get(i))
          .set("inhseqno", i + 1)
          .set("inhdetachpending", false);
    }
  }

  private void partitioned(Catalog catalog, RowWriter rows) {
    for (Relation relation : catalog.relations()) {
      PartitionKey key = catalog.partitionKey(relation.oid());
      if (key == null || !(relation instanceof TableEntry table)) {
        continue;
      }
      int ofRest = 0;
      for (InheritanceEntry each : catalog.children(table.oid())) {
        ofRest = each.bound() instanceof PartitionBound.Default ? each.oid() : ofRest;
      }
      List<PartitionKey.Part> columns = key.parts(table);
      String expressions =
          key.expressions().stream()
              .map(PartitionKey.KeyExpression::sql)
              .collect(Collectors.joining(", "));
      String method = key.strategy() == PartitionKey.Strategy.HASH ? "hash" : "btree";
      rows.row()
          .set("partrelid", table.oid())
          .set("partstrat", key.strategy().code())
          .set("partnatts", columns.size())
          .set("partdefid", ofRest)
          .set("partattrs", key.columns())
          .set("partexprs", expressions.isEmpty() ? null : expressions)
          .set(
              "partclass",
              columns.stream()
                  .map(
                      each ->
                          each.comparing().classOid() == 0
                              ? CLASSES.find(method, null, each.type())
                              : each.comparing().classOid())
                  .toList())
          .set(
              "partcollation",
              columns.stream()
                  .map(
                      each ->
                          each.collationOid(table) == 0
                              ? types.collation(each.type(), false)
                              : each.collationOid(table))
                  .toList());
    }
  }
}
