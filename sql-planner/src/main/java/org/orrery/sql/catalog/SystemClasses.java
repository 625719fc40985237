package org.orrery.sql.catalog;

/**
 * {@code pg_class} OIDs of the catalogs that objects are rows of, as {@code classoid} holds them.
 */
public final class SystemClasses {

  /** Types. */
  public static final int PG_TYPE = 1247;

  /** Columns. */
  public static final int PG_ATTRIBUTE = 1249;

  /** Functions. */
  public static final int PG_PROC = 1255;

  /** Tables, views, indexes; a part is a column. */
  public static final int PG_CLASS = 1259;

  /** Roles. */
  public static final int PG_AUTHID = 1260;

  /** Databases. */
  public static final int PG_DATABASE = 1262;

  /** Access methods. */
  public static final int PG_AM = 2601;

  /** Languages. */
  public static final int PG_LANGUAGE = 2612;

  /** Tablespaces. */
  public static final int PG_TABLESPACE = 1213;

  /** Parameters with privileges. */
  public static final int PG_PARAMETER_ACL = 6243;

  /** Constraints. */
  public static final int PG_CONSTRAINT = 2606;

  /** Defaults of columns. */
  public static final int PG_ATTRDEF = 2604;

  /** Queries of views. */
  public static final int PG_REWRITE = 2618;

  /** Operators. */
  public static final int PG_OPERATOR = 2617;

  /** Operator classes. */
  public static final int PG_OPCLASS = 2616;

  /** Operator families. */
  public static final int PG_OPFAMILY = 2753;

  /** Schemas. */
  public static final int PG_NAMESPACE = 2615;

  /** Triggers. */
  public static final int PG_TRIGGER = 2620;

  /** Policies for rows. */
  public static final int PG_POLICY = 3256;

  /** Large objects. */
  public static final int PG_STATISTIC_EXT = 3381;

  public static final int PG_LARGEOBJECT = 2613;

  /** Extensions. */
  public static final int PG_EXTENSION = 3079;

  /** {@code pg_transform}. */
  public static final int PG_TRANSFORM = 3576;

  /** {@code pg_cast}. */
  public static final int PG_CAST = 2605;

  /** Default privileges. */
  public static final int PG_DEFAULT_ACL = 826;

  /** How tables are partitioned. */
  public static final int PG_PARTITIONED_TABLE = 3350;

  /** {@code pg_event_trigger}. */
  public static final int PG_EVENT_TRIGGER = 3466;

  /** {@code pg_publication}. */
  public static final int PG_PUBLICATION = 6104;

  /** {@code pg_publication_rel}. */
  public static final int PG_PUBLICATION_REL = 6106;

  /** {@code pg_publication_namespace}. */
  public static final int PG_PUBLICATION_NAMESPACE = 6237;

  /** {@code pg_foreign_data_wrapper}. */
  public static final int PG_FOREIGN_DATA_WRAPPER = 2328;

  /** {@code pg_foreign_server}. */
  public static final int PG_FOREIGN_SERVER = 1417;

  /** {@code pg_foreign_table}. */
  public static final int PG_FOREIGN_TABLE = 3118;

  /** {@code pg_user_mapping}. */
  public static final int PG_USER_MAPPING = 1418;

  /** {@code pg_amop}. */
  public static final int PG_AMOP = 2602;

  /** {@code pg_amproc}. */
  public static final int PG_AMPROC = 2603;

  /** {@code pg_subscription}. */
  public static final int PG_SUBSCRIPTION = 6100;

  private SystemClasses() {}

  /** The class of an entry that one may have privileges on; 0 for others. */
  public static int of(CatalogEntry entry) {
    return switch (entry) {
      case TableEntry _, ViewEntry _, SequenceEntry _ -> PG_CLASS;
      case SchemaEntry _ -> PG_NAMESPACE;
      case RoutineEntry _ -> PG_PROC;
      case TypeEntry _ -> PG_TYPE;
      case DatabaseEntry _ -> PG_DATABASE;
      case ObjectEntry object -> object.classOid();
      default -> 0;
    };
  }

  /** Whether the objects of a catalog belong to all databases. */
  public static boolean isShared(int classOid) {
    return classOid == PG_DATABASE
        || classOid == PG_AUTHID
        || classOid == PG_PARAMETER_ACL
        || classOid == PG_TABLESPACE;
  }
}
