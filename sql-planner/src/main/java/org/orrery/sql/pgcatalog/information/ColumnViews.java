package org.orrery.sql.pgcatalog.information;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.role.Permissions;

/** {@code columns} and {@code element_types}. */
final class ColumnViews {

  private ColumnViews() {}

  static void addTo(Fillers to) {
    to.session("information_schema.columns", ColumnViews::columns);
  }

  private static void columns(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Permissions permissions = session.permissions();
    Catalog catalog = session.catalog();
    String database = session.databaseName();
    for (Relation relation : InformationSchema.askedWithChunks(context, rows)) {
      if (!permissions.sees(relation)) {
        continue;
      }
      boolean isSystem = relation instanceof SystemRelation;
      boolean isWhole = permissions.seesAllColumns(relation);
      for (ColumnEntry column : relation.columns()) {
        if (!rows.wants("column_name", column.name())
            || (!isWhole && permissions.ofColumn(relation.oid(), column.number()) == 0)) {
          continue;
        }
        SequenceEntry identity = catalog.identity(relation.oid(), column.number());
        InformationSchema.table(rows.row(), database, catalog, relation)
            .set("column_name", column.name())
            .set("ordinal_position", column.number())
            .set(
                "column_default",
                column.isGenerated() || !rows.reads("column_default")
                    ? null
                    : defaultOf(context, column))
            .set("is_nullable", InformationSchema.yesOrNo(isNullable(catalog, column)))
            .set("dtd_identifier", Integer.toString(column.number()))
            .set("is_self_referencing", "NO")
            .set("is_identity", InformationSchema.yesOrNo(identity != null))
            .set("identity_cycle", "NO")
            .set("is_generated", column.isGenerated() ? "ALWAYS" : "NEVER")
            .set("generation_expression", column.isGenerated() ? defaultOf(context, column) : null);
        if (rows.reads("is_updatable")) {
          rows.set(
              "is_updatable",
              InformationSchema.yesOrNo(
                  UpdatableViews.isUpdatable(
                      catalog, relation, number -> number == column.number(), false)));
        }
        if (identity != null) {
          identity(rows, identity);
        }
        type(rows, database, catalog, column);
        if (column.collationOid() != 0) {
          CollationEntry collation = ColumnCollations.entry(catalog, column.collationOid());
          rows.set("collation_catalog", database)
              .set("collation_schema", SqlNames.schema(catalog, collation.schemaOid()))
              .set("collation_name", collation.name());
        } else if (column.type() == BuiltinTypes.NAME || (isSystem && isText(column.type()))) {
          rows.set("collation_catalog", database)
              .set("collation_schema", "pg_catalog")
              .set("collation_name", "C");
        }
      }
    }
  }

  private static boolean isNullable(Catalog catalog, ColumnEntry column) {
    TypeEntry type = column.domainOid() == 0 ? null : catalog.definedType(column.domainOid());
    return !column.isNotNull()
        && !(type != null
            && type.oid() == column.domainOid()
            && type.definition() instanceof TypeEntry.Domain domain
            && domain.isNotNull());
  }

  /** The default or generation expression. */
  private static @Nullable String defaultOf(EvaluationContext context, ColumnEntry column) {
    String sql = column.defaultSql();
    return sql == null ? null : StoredText.shown(context, sql);
  }

  private static void identity(RowWriter rows, SequenceEntry sequence) {
    rows.set("identity_generation", sequence.identity() == 'a' ? "ALWAYS" : "BY DEFAULT")
        .set("identity_start", Long.toString(sequence.start()))
        .set("identity_increment", Long.toString(sequence.increment()))
        .set("identity_maximum", Long.toString(sequence.max()))
        .set("identity_minimum", Long.toString(sequence.min()))
        .set("identity_cycle", InformationSchema.yesOrNo(sequence.isCycling()));
  }

  /** Whether values are text or arrays of text, which the system catalogs sort as {@code C}. */
  private static boolean isText(SqlType type) {
    SqlType element = type.isArray() ? type.element() : type;
    return (element != null && element.category() == 'S') || element == BuiltinTypes.PG_NODE_TREE;
  }

  private static void type(RowWriter row, String database, Catalog catalog, ColumnEntry column) {
    TypeEntry domain = column.domainOid() == 0 ? null : catalog.definedType(column.domainOid());
    int shownOid = column.domainOid();
    if (domain != null && domain.oid() == column.domainOid()) {
      if (domain.definition() instanceof TypeEntry.Domain own) {
        shownOid = own.overOid();
      }
      row.set("domain_catalog", database)
          .set("domain_schema", SqlNames.schema(catalog, domain.schemaOid()))
          .set("domain_name", domain.name());
    }
    // One domain is looked through; a domain below it, or an array of one, is shown by its name.
    SqlType shown = shownOid == 0 ? null : catalog.type(shownOid);
    SqlType type = shown != null && shown.isConstrained() ? shown : column.type();
    int typmod = column.typmod();
    row.set(
            "data_type",
            type.variety() == SqlType.Variety.DOMAIN ? "USER-DEFINED" : TypeColumns.name(type))
        .set("character_maximum_length", TypeColumns.characters(type, typmod))
        .set("character_octet_length", TypeColumns.octets(type, typmod))
        .set("numeric_precision", TypeColumns.precision(type, typmod))
        .set("numeric_precision_radix", TypeColumns.radix(type))
        .set("numeric_scale", TypeColumns.scale(type, typmod))
        .set("datetime_precision", TypeColumns.fraction(type, typmod))
        .set("interval_type", TypeColumns.fields(type, typmod))
        .set("udt_catalog", database)
        .set("udt_schema", SqlNames.schema(catalog, SqlNames.schemaOf(catalog, type)))
        .set("udt_name", type.name());
  }
}
