package org.orrery.sql.pgcatalog.relation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.EnumLabels;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.role.SecuredObject;

/** {@code pg_type} and {@code pg_enum}. */
final class TypeRows {

  /** Values of enums have no OIDs of their own; they get numbers below the OIDs of chunks. */
  private static final int LABEL_OID_FIRST = 0x7000_0000;

  private final TypeFacts types;

  TypeRows(TypeFacts types) {
    this.types = types;
  }

  void addTo(Fillers to) {
    to.pg("pg_type", this::types);
    to.describedChunks("pg_type", this::rowTypes, "oid", "typname", "typrelid");
    to.pg("pg_enum", TypeRows::labels);
    to.pg("pg_range", TypeRows::ranges);
  }

  /**
   * Columns can have the types of an extension that was not created. These types are listed as
   * built in, so that pg_dump finds the columns' types and does not try to define them.
   */
  private void builtInTypes(Catalog catalog, RowWriter rows) {
    Set<Integer> used = null;
    for (Map<String, String> row : types.rows()) {
      int oid = Integer.parseInt(row.getOrDefault("oid", "0"));

      if (!isWanted(rows, oid, row.getOrDefault("typname", ""))) {
        continue;
      }
      AvailableExtension extension = AvailableExtension.ofType(oid);
      ExtensionEntry created = extension == null ? null : catalog.extension(extension.sqlName());
      boolean isCreated = extension == null || created != null;
      used = isCreated || used != null ? used : typesOfColumns(catalog);
      if (isCreated || (used != null && used.contains(oid))) {
        rows.row()
            .setAll(row)
            .set("typowner", ClassRows.SYSTEM_OWNER)
            .set("typacl", AclColumns.of(catalog, SecuredObject.ofBuiltInType(catalog, oid, "")));
        if (extension != null) {
          int element = Integer.parseInt(row.getOrDefault("typelem", "0"));
          int owned = element == 0 ? oid : element;
          rows.set(
              "typowner", ExtensionEntry.ownerOfBuiltIn(catalog, SystemClasses.PG_TYPE, owned));
          rows.set(
              "typnamespace",
              created == null
                  ? SystemSchemas.PG_CATALOG
                  : extension.typeSchema(created.schemaOid()));
        }
      }
    }
  }

  /** OIDs of the types of users' columns, and of their elements or arrays. */
  private static Set<Integer> typesOfColumns(Catalog catalog) {
    var oids = new HashSet<Integer>();
    for (Relation relation : catalog.relations()) {
      for (ColumnEntry column :
          relation instanceof SystemRelation ? List.<ColumnEntry>of() : relation.columns()) {
        SqlType type = column.type();
        SqlType related = type.isArray() ? type.element() : type.array();
        oids.add(type.oid());
        oids.add(related == null ? type.oid() : related.oid());
      }
    }
    return oids;
  }

  private void types(Catalog catalog, RowWriter rows) {
    builtInTypes(catalog, rows);
    for (TypeEntry entry : catalog.definedTypes()) {
      if (!isWanted(rows, entry.oid(), entry.name())
          && !isWanted(rows, entry.arrayOid(), entry.arrayName())) {
        continue;
      }
      SqlType type = type(catalog, entry.oid());
      int collation = types.collation(type, false, ColumnCollations.ofType(catalog, type));
      row(rows, type, entry)
          .set("typarray", entry.arrayOid())
          .set("typcollation", collation)
          .set("typtypmod", -1)
          .set("typacl", AclColumns.of(catalog, SecuredObject.of(entry)));
      switch (entry.definition()) {
        case TypeEntry.Enumeration _, TypeEntry.Range _, TypeEntry.Multirange _ -> {
          // The rest is in pg_enum and pg_range.
        }
        case TypeEntry.Shell _ -> {
          rows.set("typisdefined", false).set("typarray", 0);
          continue;
        }
        case TypeEntry.Base base ->
            rows.set("typinput", base.inputOid())
                .set("typoutput", base.outputOid())
                .set("typreceive", base.receiveOid())
                .set("typsend", base.sendOid())
                .set("typispreferred", base.isPreferred())
                .set("typdefault", base.defaultText())
                .set("typmodin", base.functions().getOrDefault("typmod_in", 0))
                .set("typmodout", base.functions().getOrDefault("typmod_out", 0))
                .set("typanalyze", base.functions().getOrDefault("analyze", 0))
                .set(
                    "typstorage",
                    (base.storage() == null ? types.get(type, "typstorage") : base.storage())
                        .charAt(0));
        case TypeEntry.Domain domain ->
            rows.set("typbasetype", domain.overOid())
                .set("typtypmod", domain.typmod())
                .set("typndims", domain.dimensions())
                .set("typnotnull", domain.isNotNull())
                .set("typdefault", shownDefault(catalog, domain))
                .set("typdefaultbin", domain.defaultSql());
        case TypeEntry.Composite composite -> rows.set("typrelid", composite.relationOid());
      }
      row(rows, type(catalog, entry.arrayOid()), entry)
          .set("typelem", entry.oid())
          .set("typcollation", collation)
          .set("typtypmod", -1);
    }
    rowTypes(catalog, rows);
  }

  private static boolean isWanted(RowWriter rows, int oid, String name) {
    return rows.wants("oid", oid) && rows.wants("typname", name);
  }

  /** The types of relations' rows. */
  private void rowTypes(Catalog catalog, RowWriter rows) {
    List<Integer> oids = rows.wantedOids("oid");
    if (oids != null && oids.stream().noneMatch(RowTypes::isOid)) {
      return;
    }
    for (Relation relation : catalog.relations()) {
      int oid = RowTypes.oid(relation);
      boolean isWanted =
          oid != 0
              && (isWanted(rows, oid, relation.name())
                  || isWanted(rows, RowTypes.arrayOid(oid), RowTypes.arrayName(relation)));
      SqlType type = isWanted ? catalog.type(oid) : null;
      if (type != null) {
        int schema = relation.schemaOid();
        int owner = SecuredObject.owner(catalog, relation);
        row(rows, type, schema, owner).set("typrelid", relation.oid()).set("typtypmod", -1);
        int arrayOid = catalog.isChunk(relation.oid()) ? 0 : RowTypes.arrayOid(oid);
        if (arrayOid != 0) {
          rows.set("typarray", arrayOid);
          row(rows, type(catalog, arrayOid), schema, owner)
              .set("typelem", oid)
              .set("typtypmod", -1);
        }
      }
    }
  }

  private static @Nullable String shownDefault(Catalog catalog, TypeEntry.Domain domain) {
    String sql = domain.defaultSql();
    var path = new SearchPath(List.of(SystemSchemas.PG_CATALOG, SystemSchemas.PUBLIC));
    return sql == null ? null : StoredText.shown(catalog, path, sql);
  }

  private static SqlType type(Catalog catalog, int oid) {
    SqlType type = catalog.type(oid);
    if (type == null) {
      throw Invariant.broken("no type of OID " + oid);
    }
    return type;
  }

  private RowWriter row(RowWriter rows, SqlType type, TypeEntry entry) {
    return row(rows, type, entry.schemaOid(), entry.ownerOid());
  }

  private RowWriter row(RowWriter rows, SqlType type, int schemaOid, int ownerOid) {
    return rows.row()
        .setAll(types.ofDefined(type))
        .set("oid", type.oid())
        .set("typname", type.name())
        .set("typnamespace", schemaOid)
        .set("typowner", ownerOid)
        .set("typtype", type.variety().code())
        .set("typcategory", type.category())
        .set("typisdefined", true)
        .set("typdelim", ',');
  }

  private static void ranges(Catalog catalog, RowWriter rows) {
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Range range) {
        rows.row()
            .set("rngtypid", type.oid())
            .set("rngsubtype", range.subtypeOid())
            .set("rngmultitypid", range.multirangeOid())
            .set("rngcollation", range.collationOid())
            .set("rngsubopc", range.operatorClassOid())
            .set("rngsubdiff", range.differenceOid());
      }
    }
    for (Map<String, String> row : Resources.named("range.tsv")) {
      rows.row().setAll(row);
    }
  }

  private static void labels(Catalog catalog, RowWriter rows) {
    int oid = LABEL_OID_FIRST;
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Enumeration(List<EnumLabels.Label> labels)) {
        boolean areApart = areApart(labels);
        for (int i = 0; i < labels.size(); i++) {
          rows.row()
              .set("oid", oid++)
              .set("enumtypid", type.oid())
              .set("enumsortorder", areApart ? sortOrder(labels.get(i)) : i + 1f)
              .set("enumlabel", labels.get(i).name());
        }
      }
    }
  }

  private static float sortOrder(EnumLabels.Label label) {
    return (float) ((double) label.number() / EnumLabels.GAP);
  }

  /** Whether a {@code real} tells all labels apart. Otherwise PostgreSQL numbers them anew. */
  private static boolean areApart(List<EnumLabels.Label> labels) {
    return IntStream.range(1, labels.size())
        .allMatch(i -> sortOrder(labels.get(i - 1)) < sortOrder(labels.get(i)));
  }
}
