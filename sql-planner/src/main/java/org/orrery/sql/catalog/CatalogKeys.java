package org.orrery.sql.catalog;

import java.util.List;
import java.util.StringJoiner;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.CatalogObject;

/**
 * The numbers under which the store keeps the kinds of objects. Tables, views and indexes share a
 * number because they share names. Comments have as many kinds as there are sorts of objects: the
 * OID of the catalog that the object is a row of, so that no two objects' comments have one key.
 */
public final class CatalogKeys {

  /** Schemas. */
  public static final int SCHEMA = 1;

  /** Tables, views and indexes. */
  public static final int RELATION = 2;

  /** Extensions. */
  public static final int EXTENSION = 3;

  /** Roles. */
  public static final int ROLE = 4;

  /** Foreign keys. */
  public static final int FOREIGN_KEY = 5;

  /** Chunks in the columnstore. */
  public static final int COMPRESSED_CHUNK = 6;

  /** Materialized views, by their tables. */
  public static final int MATERIALIZED_VIEW = 7;

  /** Continuous aggregates, by their views. */
  public static final int CONTINUOUS_AGGREGATE = 8;

  /** Functions and procedures. */
  public static final int ROUTINE = 9;

  /** Triggers. */
  public static final int TRIGGER = 11;

  /** Types that users defined. */
  public static final int TYPE = 10;

  /** Databases. */
  public static final int DATABASE = 12;

  /** Memberships of roles in roles. */
  public static final int MEMBERSHIP = 13;

  /** Settings of roles and databases. */
  public static final int ROLE_SETTINGS = 14;

  /** Privileges on objects to come. */
  public static final int DEFAULT_ACL = 15;

  /** How tables inherit and are partitioned, by the tables. */
  public static final int INHERITANCE = 16;

  /** Policies for the rows of tables, by the tables. */
  public static final int ROW_SECURITY = 17;

  /** What storage was told of tables, by the tables. */
  public static final int STORAGE_SETTINGS = 18;

  /** Casts that users made. */
  public static final int CAST = 19;

  /** Operators that users made. */
  public static final int OPERATOR = 20;

  /** Privileges on users' tablespaces. Each database keeps its own on the built-in tablespaces. */
  static final int TABLESPACE_ACL = 22;

  /** An {@link ObjectEntry} of a system catalog: this bit beside the OID of the catalog. */
  static final int OF_CLASS = 0x4000;

  /** Privileges on objects, a kind for each class: this bit beside the OID of the class. */
  public static final int ACL = 0x8000;

  private CatalogKeys() {}

  /** The key an entry is stored under. */
  public static CatalogObject.Key of(CatalogEntry entry) {
    return new CatalogObject.Key(kind(entry), entry.oid());
  }

  private static int kind(CatalogEntry entry) {
    return switch (entry) {
      case SchemaEntry _ -> SCHEMA;
      case TableEntry _, IndexEntry _, ViewEntry _, SequenceEntry _ -> RELATION;
      case ExtensionEntry _ -> EXTENSION;
      case RoleEntry _ -> ROLE;
      case AuthorizationEntry authorization -> authorization.kind();
      case DatabaseEntry _ -> DATABASE;
      case ForeignKeyEntry _ -> FOREIGN_KEY;
      case CommentEntry comment -> comment.classOid();
      case CompressedChunkEntry _ -> COMPRESSED_CHUNK;
      case MaterializedViewEntry _ -> MATERIALIZED_VIEW;
      case InheritanceEntry _ -> INHERITANCE;
      case RowSecurityEntry _ -> ROW_SECURITY;
      case StorageSettingsEntry _ -> STORAGE_SETTINGS;
      case ContinuousAggregateEntry _ -> CONTINUOUS_AGGREGATE;
      case RoutineEntry _ -> ROUTINE;
      case TriggerEntry _ -> TRIGGER;
      case TypeEntry _ -> TYPE;
      case ObjectEntry object -> object.kind();
    };
  }

  /** The name that no other object of the kind has in its schema or table. */
  static String name(CatalogEntry entry) {
    return switch (entry) {
      case RoutineEntry routine -> routineName(routine.name(), routine.inputTypes());
      case ObjectEntry object -> object.storedName();
      default -> entry.name();
    };
  }

  /** Routines of one name differ in their inputs: {@code name(23,25)}. */
  static String routineName(String routine, List<SqlType> inputs) {
    var name = new StringJoiner(",", routine + "(", ")");
    for (SqlType type : inputs) {
      name.add(Integer.toUnsignedString(type.oid()));
    }
    return name.toString();
  }

  /** The schema or table in which an entry's name is unique; 0 for none. */
  static int namespace(CatalogEntry entry) {
    return switch (entry) {
      case TableEntry table -> table.schemaOid();
      case IndexEntry index -> index.schemaOid();
      case ViewEntry view -> view.schemaOid();
      case SequenceEntry sequence -> sequence.schemaOid();
      case ForeignKeyEntry key -> key.tableOid();
      case RoutineEntry routine -> routine.schemaOid();
      case TriggerEntry trigger -> trigger.tableOid();
      case TypeEntry type -> type.schemaOid();
      case ObjectEntry object -> object.namespace();
      case AuthorizationEntry authorization -> authorization.namespace();
      case SchemaEntry _,
          ExtensionEntry _,
          RoleEntry _,
          DatabaseEntry _,
          CommentEntry _,
          CompressedChunkEntry _,
          MaterializedViewEntry _,
          InheritanceEntry _,
          RowSecurityEntry _,
          StorageSettingsEntry _,
          ContinuousAggregateEntry _ ->
          0;
    };
  }
}
