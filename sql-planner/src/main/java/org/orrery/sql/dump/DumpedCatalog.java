package org.orrery.sql.dump;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;

/** The relations of the extension's catalog whose rows belong into a dump. */
public enum DumpedCatalog {
  HYPERTABLE("hypertable", "replication_factor smallint"),
  DIMENSION("dimension", "compress_interval_length bigint"),
  DIMENSION_SLICE("dimension_slice"),
  CHUNK("chunk"),
  CHUNK_CONSTRAINT("chunk_constraint"),
  COMPRESSION_SETTINGS("compression_settings"),
  CONTINUOUS_AGG("continuous_agg"),
  BUCKET_FUNCTION(
      "continuous_aggs_bucket_function", "experimental boolean", "name text", "bucket_func text"),
  WATERMARK("continuous_aggs_watermark"),
  THRESHOLD("continuous_aggs_invalidation_threshold"),
  HYPERTABLE_LOG("continuous_aggs_hypertable_invalidation_log"),
  MATERIALIZATION_LOG("continuous_aggs_materialization_invalidation_log"),
  MATERIALIZATION_RANGES("continuous_aggs_materialization_ranges"),
  REFRESH_RANGES("continuous_aggs_jobs_refresh_ranges"),
  JOB("bgw_job"),
  JOB_IDS("bgw_job_id_seq"),
  HYPERTABLE_IDS("hypertable_id_seq"),
  DIMENSION_IDS("dimension_id_seq"),
  CHUNK_IDS("chunk_id_seq"),
  CHUNK_COLUMN_STATS("chunk_column_stats"),
  COMPRESSION_CHUNK_SIZE("compression_chunk_size"),
  METADATA("metadata"),
  TABLESPACE("tablespace"),
  DATA_NODE("hypertable_data_node");

  /** What only TimescaleDB's dumps have. */
  private static final Set<DumpedCatalog> LOADED_ONLY =
      EnumSet.of(COMPRESSION_CHUNK_SIZE, MATERIALIZATION_RANGES, REFRESH_RANGES, METADATA);

  /** Jobs below come with the server. */
  private static final String USERS_JOBS = "WHERE id >= 1000";

  private final String relation;

  @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of strings.
  private final List<String> formerColumns;

  /**
   * @param formerColumns columns that older releases dump, {@code name type}
   */
  DumpedCatalog(String relation, String... formerColumns) {
    this.relation = relation;
    this.formerColumns = List.of(formerColumns);
  }

  /** The relations whose rows pg_dump is to write. */
  public static Set<DumpedCatalog> written(Catalog catalog) {
    Set<DumpedCatalog> written = EnumSet.complementOf(EnumSet.copyOf(LOADED_ONLY));
    if (catalog.all(DistributionEntry.class).isEmpty()) {
      // TimescaleDB has had no such relation since 2.14, and could not load even an empty one.
      written.remove(DATA_NODE);
    }
    return written;
  }

  /** Its name in {@code _timescaledb_catalog}. */
  String relation() {
    return relation;
  }

  /** Which of its rows are dumped, as {@code pg_extension.extcondition} says it. */
  public String condition() {
    return this == JOB ? USERS_JOBS : "";
  }

  /** The relation; null in a catalog that does not have it. */
  public @Nullable Relation find(Catalog catalog) {
    return catalog.relation(SystemSchemas.TIMESCALEDB_CATALOG, relation);
  }

  /** Whether its rows follow from other things, so that loaded ones are kept beside it. */
  boolean isDerived(Catalog catalog) {
    return find(catalog) instanceof SystemRelation;
  }

  /** Whether one of these keeps no rows of its own. */
  static boolean keepsNoRows(Relation relation) {
    return relation instanceof SystemRelation
        && relation.schemaOid() == SystemSchemas.TIMESCALEDB_CATALOG;
  }

  /** Whether a relation is one of these, so that only dumps have rows for it. */
  public static boolean isDumped(Relation relation) {
    boolean isOfExtension =
        relation.schemaOid() == SystemSchemas.TIMESCALEDB_CATALOG
            || relation.schemaOid() == SystemSchemas.TIMESCALEDB_CONFIG;
    return isOfExtension
        && Stream.of(values()).anyMatch(each -> each.relation.equals(relation.name()));
  }

  /** Whether one of these lists changed ranges, so that a row too many only costs a computation. */
  static boolean isLog(Relation relation) {
    return relation.name().equals(HYPERTABLE_LOG.relation)
        || relation.name().equals(MATERIALIZATION_LOG.relation);
  }

  /** Whether a dump is being loaded, by whichever session. */
  public static boolean isLoading(Catalog catalog) {
    return catalog.relation(SystemSchemas.TIMESCALEDB_CACHE, HYPERTABLE.relation) != null;
  }

  /** Where the rows of a relation are loaded to; null when it is not one whose rows are. */
  public static @Nullable TableEntry loadedTo(Catalog catalog, SystemRelation relation) {
    if (relation.schemaOid() == SystemSchemas.TIMESCALEDB_CONFIG
        && relation.name().equals(JOB.relation)
        && isLoading(catalog)) {
      // Where releases before 2.25 have their jobs.
      return JOB.find(catalog) instanceof TableEntry table ? table : null;
    }
    return relation.schemaOid() == SystemSchemas.TIMESCALEDB_CATALOG
            && catalog.relation(SystemSchemas.TIMESCALEDB_CACHE, relation.name())
                instanceof TableEntry table
        ? table
        : null;
  }

  /** The columns that loaded rows may have; names of objects are taken as text. */
  List<ColumnEntry> columns(Catalog catalog) {
    var columns = new ArrayList<ColumnEntry>();
    Relation found = find(catalog);
    for (ColumnEntry column : found == null ? List.<ColumnEntry>of() : found.columns()) {
      columns.add(column(columns.size() + 1, column.name(), loadedAs(column.type())));
    }
    for (String former : formerColumns) {
      String[] nameAndType = former.split(" ", -1);
      if (columns.stream().noneMatch(each -> each.name().equals(nameAndType[0]))) {
        SqlType type =
            switch (nameAndType[1]) {
              case "boolean" -> BuiltinTypes.BOOL;
              case "text" -> BuiltinTypes.TEXT;
              default -> BuiltinTypes.INT8;
            };
        columns.add(column(columns.size() + 1, nameAndType[0], type));
      }
    }
    return columns;
  }

  private static SqlType loadedAs(SqlType type) {
    return type.name().startsWith("reg") ? BuiltinTypes.TEXT : type;
  }

  private static ColumnEntry column(int number, String name, SqlType type) {
    return new ColumnEntry(number, name, type, -1, false, null, null);
  }
}
