package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemColumn;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.text.IndexColumns;

/** {@code pg_attribute} and {@code pg_attrdef}. */
final class AttributeRows {

  private final TypeFacts types;

  AttributeRows(TypeFacts types) {
    this.types = types;
  }

  void addTo(Fillers to) {
    to.described("pg_attribute", this::attributes, "attrelid");
    to.described("pg_attrdef", AttributeRows::defaults, "adrelid");
  }

  private void attributes(Catalog catalog, RowWriter rows) {
    for (Relation relation : rows.relations(catalog, "attrelid")) {
      if (!rows.wants("attrelid", relation.oid())) {
        continue;
      }
      boolean isSystem = relation instanceof SystemRelation;
      char kind = ClassRows.kind(catalog, relation);
      boolean isTable = kind == 'r' || kind == 'm' || kind == 'p';
      AclEntry lists = ChunkPrivileges.lists(catalog, SystemClasses.PG_CLASS, relation.oid());
      for (SystemColumn column : isTable ? SystemColumn.values() : new SystemColumn[0]) {
        attribute(rows, relation.oid(), column.number(), column.sqlName(), column.type(), -1)
            .set("attstattarget", 0)
            .set("attnotnull", true)
            .set(
                "attacl", AclColumns.of(lists == null ? null : lists.lists().get(column.number())));
      }
      int last = 0;
      for (ColumnEntry column : relation.columns()) {
        dropped(rows, relation.oid(), last + 1, column.number() - 1);
        last = column.number();
        attribute(
                rows,
                relation.oid(),
                column.number(),
                column.name(),
                column.type(),
                column.typmod())
            .set("atttypid", column.declaredOid())
            .set("atttypmod", column.declaredTypmod())
            .set("attislocal", Inherited.isLocal(catalog, relation, column))
            .set("attinhcount", Inherited.count(catalog, relation, column))
            .set("attnotnull", column.isNotNull())
            .set("atthasdef", column.defaultSql() != null)
            .set("attidentity", identity(catalog, relation, column))
            .set("attgenerated", column.isGenerated() ? "s" : "")
            .set("attacl", AclColumns.of(lists == null ? null : lists.lists().get(column.number())))
            .set("atthasmissing", column.missingText() != null)
            .set("attmissingval", missing(column.missingText()))
            .set(
                "attndims",
                isTable
                        && column.type().isArray()
                        && column.domainOid() == 0
                        && column.dimensions() != ColumnEntry.DERIVED
                    ? Math.max(1, column.dimensions())
                    : 0)
            .set("attcollation", types.collation(column.type(), isSystem, column.collationOid()));
        storage(catalog, rows, relation.oid(), column.number());
      }
      dropped(rows, relation.oid(), last + 1, ClassRows.numbers(relation));
    }
    fields(catalog, rows);
    for (IndexEntry index : rows.indexes(catalog, "attrelid")) {
      if (rows.wants("attrelid", index.oid())) {
        indexColumns(catalog, index, rows);
      }
    }
  }

  /** The attributes of composite types. */
  private void fields(Catalog catalog, RowWriter rows) {
    for (TypeEntry type : catalog.definedTypes()) {
      SqlType shape = catalog.type(type.oid());
      if (type.definition() instanceof TypeEntry.Composite composite && shape != null) {
        int last = 0;
        for (SqlType.Attribute field : shape.attributes()) {
          dropped(rows, composite.relationOid(), last + 1, field.number() - 1);
          last = field.number();
          attribute(
                  rows,
                  composite.relationOid(),
                  field.number(),
                  field.name(),
                  field.type(),
                  field.typmod())
              .set("atttypid", field.declaredOid())
              .set("atttypmod", field.hasDomain() ? -1 : field.typmod())
              .set(
                  "attcollation",
                  types.collation(
                      field.type(),
                      false,
                      ColumnCollations.ofAttribute(catalog, shape, field.name())));
        }
        dropped(rows, composite.relationOid(), last + 1, composite.lastNumber());
      }
    }
  }

  /** Adds what ALTER TABLE has said about a column to its row. */
  private static void storage(Catalog catalog, RowWriter rows, int relationOid, int number) {
    RelationStorageEntry.Column said = RelationStorageEntry.of(catalog, relationOid).column(number);
    rows.set("attstattarget", said.statisticsTarget())
        .set("attcompression", said.compression())
        .set("attfdwoptions", ForeignTableEntry.ofColumn(catalog, relationOid, number))
        .set("attoptions", said.options().isEmpty() ? null : said.options());
    if (!said.storage().isEmpty()) {
      rows.set("attstorage", said.storage());
    }
  }

  /** The rows for dropped columns: {@code pg_dump} expects every column number. */
  private static void dropped(RowWriter rows, int relation, int first, int last) {
    for (int number = first; number <= last; number++) {
      rows.row()
          .set("attrelid", relation)
          .set("attname", "........pg.dropped." + number + "........")
          .set("atttypid", 0)
          .set("attstattarget", 0)
          .set("attlen", -1)
          .set("attnum", number)
          .set("attcacheoff", -1)
          .set("atttypmod", -1)
          .set("attalign", 'i')
          .set("attstorage", 'x')
          .set("attisdropped", true)
          .set("attislocal", true);
    }
  }

  private void indexColumns(Catalog catalog, IndexEntry index, RowWriter rows) {
    for (int i = 0; i < IndexColumns.count(index); i++) {
      ColumnEntry column = IndexColumns.column(catalog, index, i);
      boolean isKey = i < index.keys().size();
      SqlType kept = isKey ? keptType(catalog, index, i) : null;
      attribute(
              rows,
              index.oid(),
              i + 1,
              IndexColumns.name(catalog, index, i),
              kept == null ? IndexColumns.type(catalog, index, i) : kept,
              column == null || kept != null ? -1 : column.typmod())
          .set("attcollation", types.collation(catalog, index, i));
      storage(catalog, rows, index.oid(), i + 1);
      if (isKey && !index.keys().get(i).classOptions().isEmpty()) {
        rows.set("attoptions", index.keys().get(i).classOptions());
      }
    }
  }

  /** The type that a key's method or operator class shows in place of the key's; else null. */
  private static @Nullable SqlType keptType(Catalog catalog, IndexEntry index, int key) {
    if (index.method().equals("hash")) {
      return BuiltinTypes.INT4;
    }
    int oid = OperatorClasses.BUILT_IN.keyTypeOf(IndexColumns.operatorClass(catalog, index, key));
    SqlType type = IndexColumns.type(catalog, index, key);
    SqlType kept = oid == 0 || oid == type.oid() ? null : catalog.type(oid);
    return kept != null && kept.name().equals("anyelement") ? type.element() : kept;
  }

  private RowWriter attribute(
      RowWriter rows, int relation, int number, String name, SqlType type, int typmod) {
    rows.row()
        .set("attrelid", relation)
        .set("attname", name)
        .set("atttypid", type.oid())
        .set("attstattarget", -1)
        .set("attnum", number)
        .set("attcacheoff", -1)
        .set("atttypmod", typmod)
        .set("attislocal", true);
    for (String[] pair : TypeFacts.SHARED) {
      rows.set(pair[0], types.get(type, pair[1]));
    }
    return rows;
  }

  /** The one-element array that PostgreSQL keeps a missing value in, as text. */
  private static @Nullable String missing(@Nullable String text) {
    if (text == null) {
      return null;
    }
    var vector = new BytesVector(1);
    RowWriter.put(BuiltinTypes.TEXT_ARRAY, List.of(text), vector, 0);
    var sink = new ByteSink(32);
    BuiltinTypes.TEXT_ARRAY.codec().formatText(vector, 0, FormatSettings.DEFAULT, sink);
    return sink.toString();
  }

  private static String identity(Catalog catalog, Relation relation, ColumnEntry column) {
    SequenceEntry sequence = catalog.identity(relation.oid(), column.number());
    return sequence == null ? "" : String.valueOf(sequence.identity());
  }

  private static void defaults(Catalog catalog, RowWriter rows) {
    for (Relation relation : rows.relations(catalog, "adrelid")) {
      if (!rows.wants("adrelid", relation.oid())) {
        continue;
      }
      for (ColumnEntry column : relation.columns()) {
        if (column.defaultSql() != null) {
          rows.row()
              .set(
                  "oid", ObjectAddress.columnDefault(relation.oid(), column.number()).shown().oid())
              .set("adrelid", relation.oid())
              .set("adnum", column.number())
              .set("adbin", column.defaultSql());
        }
      }
    }
  }
}
