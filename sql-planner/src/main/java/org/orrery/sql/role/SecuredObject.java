package org.orrery.sql.role;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.system.AclItem;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.ExtendedStatistics;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.NamedEntry;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.ParameterEntry;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;

/**
 * An object as privileges see it.
 *
 * @param classOid the catalog that it is a row of
 * @param owner OID of the role that owns it
 * @param noun how messages call its sort: {@code view}
 * @param name how messages call it
 */
public record SecuredObject(
    Grantable kind, int classOid, int oid, int owner, String noun, String name) {

  /** Built-in relations that show what is not for everybody. */
  private static final Set<String> PRIVATE =
      Set.of(
          "pg_authid",
          "pg_shadow",
          "pg_statistic",
          "pg_statistic_ext_data",
          "pg_largeobject",
          "large_object",
          "large_object_page",
          "pg_user_mapping",
          "pg_subscription",
          "pg_hba_file_rules",
          "pg_ident_file_mappings",
          "pg_file_settings",
          "pg_config",
          "pg_backend_memory_contexts",
          "pg_shmem_allocations",
          "pg_replication_origin_status",
          "bgw_job_stat_history");

  /** Built-in functions that not everybody may call, with a role that may; 0 for none. */
  private static final Map<String, Integer> PRIVATE_FUNCTIONS =
      Map.ofEntries(
          Map.entry("lo_export", 0),
          Map.entry("lo_import", 0),
          Map.entry("pg_config", 0),
          Map.entry("pg_current_logfile", 0),
          Map.entry("pg_get_backend_memory_contexts", PredefinedRoles.READ_ALL_STATS),
          Map.entry("pg_get_shmem_allocations", PredefinedRoles.READ_ALL_STATS),
          Map.entry("pg_hba_file_rules", 0),
          Map.entry("pg_ident_file_mappings", 0),
          Map.entry("pg_ls_archive_statusdir", PredefinedRoles.MONITOR),
          Map.entry("pg_ls_dir", 0),
          Map.entry("pg_ls_tmpdir", PredefinedRoles.MONITOR),
          Map.entry("pg_ls_waldir", PredefinedRoles.MONITOR),
          Map.entry("pg_promote", 0),
          Map.entry("pg_read_binary_file", 0),
          Map.entry("pg_read_file", 0),
          Map.entry("pg_reload_conf", 0),
          Map.entry("pg_show_all_file_settings", 0),
          Map.entry("pg_show_replication_origin_status", 0),
          Map.entry("pg_stat_file", 0),
          Map.entry("pg_stat_reset", 0),
          Map.entry("pg_stat_reset_shared", 0),
          Map.entry("pg_stat_reset_single_table_counters", 0),
          Map.entry("pg_stat_reset_single_function_counters", 0),
          Map.entry("pg_stat_statements_reset", 0),
          Map.entry("pg_wal_replay_pause", 0),
          Map.entry("pg_wal_replay_resume", 0));

  /** A relation. */
  public static SecuredObject of(Catalog catalog, Relation relation) {
    Grantable kind = relation instanceof SequenceEntry ? Grantable.SEQUENCE : Grantable.TABLE;
    return new SecuredObject(
        kind,
        SystemClasses.PG_CLASS,
        relation.oid(),
        owner(catalog, relation),
        noun(catalog, relation),
        relation.name());
  }

  private static String noun(Catalog catalog, Relation relation) {
    return switch (relation) {
      case TableEntry table when catalog.materializedView(table.oid()) != null ->
          "materialized view";
      case TableEntry table when ForeignTableEntry.isOne(catalog, table) -> "foreign table";
      case TableEntry _, ChunkRelation _ -> "table";
      case ViewEntry _ -> "view";
      case SequenceEntry _ -> "sequence";
      case SystemRelation system -> system.isView() ? "view" : "table";
    };
  }

  /** The role that owns a relation. */
  public static int owner(Catalog catalog, Relation relation) {
    return switch (relation) {
      case TableEntry table -> table.ownerOid();
      case ChunkRelation chunk -> chunk.table().ownerOid();
      case ViewEntry view -> view.ownerOid();
      case SequenceEntry sequence -> sequence.ownerOid();
      case SystemRelation _ ->
          ExtensionEntry.ownerOfBuiltIn(catalog, SystemClasses.PG_CLASS, relation.oid());
    };
  }

  /** An index, which has the owner of its table. */
  public static SecuredObject of(Catalog catalog, IndexEntry index) {
    Relation table = catalog.relation(index.tableOid());
    return new SecuredObject(
        Grantable.TABLE,
        SystemClasses.PG_CLASS,
        index.oid(),
        table == null ? SystemSchemas.POSTGRES_ROLE : owner(catalog, table),
        "index",
        index.name());
  }

  /** A schema. */
  public static SecuredObject of(SchemaEntry schema) {
    return new SecuredObject(
        Grantable.SCHEMA,
        SystemClasses.PG_NAMESPACE,
        schema.oid(),
        schema.ownerOid(),
        "schema",
        schema.name());
  }

  /** A function or procedure. */
  public static SecuredObject of(Catalog catalog, FunctionDef function) {
    RoutineEntry routine = catalog.routine(function.oid());
    return routine == null
        ? new SecuredObject(
            Grantable.FUNCTION,
            SystemClasses.PG_PROC,
            function.oid(),
            ExtensionEntry.ownerOfBuiltIn(catalog, SystemClasses.PG_PROC, function.oid()),
            function.kind() == 'a' ? "aggregate" : "function",
            function.name())
        : of(routine);
  }

  /** A user's function or procedure. */
  public static SecuredObject of(RoutineEntry routine) {
    return new SecuredObject(
        Grantable.FUNCTION,
        SystemClasses.PG_PROC,
        routine.oid(),
        routine.ownerOid(),
        routine.aggregate() != null
            ? "aggregate"
            : routine.isProcedure() ? "procedure" : "function",
        routine.name());
  }

  /** A user's operator. */
  public static SecuredObject of(OperatorEntry operator) {
    return new SecuredObject(
        Grantable.FUNCTION,
        SystemClasses.PG_OPERATOR,
        operator.oid(),
        operator.ownerOid(),
        "operator",
        operator.name());
  }

  /** An object of a sort with an owner; wrappers and servers also have privileges. */
  public static SecuredObject of(NamedEntry entry) {
    Grantable kind =
        switch (entry) {
          case ServerEntry _ -> Grantable.FOREIGN_SERVER;
          case TablespaceEntry _ -> Grantable.TABLESPACE;
          case LanguageEntry _ -> Grantable.LANGUAGE;
          default -> Grantable.FOREIGN_DATA_WRAPPER;
        };
    String noun = entry instanceof ServerEntry ? kind.noun() : entry.noun();
    return new SecuredObject(
        kind, entry.classOid(), entry.oid(), entry.ownerOid(), noun, entry.name());
  }

  /** An extension, which belongs to the owner of the database. */
  public static SecuredObject of(Catalog catalog, ExtensionEntry extension) {
    return new SecuredObject(
        Grantable.DATABASE,
        SystemClasses.PG_EXTENSION,
        extension.oid(),
        extension.ownerOid() == 0 ? catalog.database().ownerOid() : extension.ownerOid(),
        "extension",
        extension.name());
  }

  /** A user's type. */
  public static SecuredObject of(TypeEntry type) {
    return new SecuredObject(
        Grantable.TYPE, SystemClasses.PG_TYPE, type.oid(), type.ownerOid(), "type", type.name());
  }

  /** A large object. */
  public static SecuredObject ofLargeObject(int oid, int owner) {
    return new SecuredObject(
        Grantable.LARGE_OBJECT,
        SystemClasses.PG_LARGEOBJECT,
        oid,
        owner,
        Grantable.LARGE_OBJECT.noun(),
        Integer.toUnsignedString(oid));
  }

  /** An object of CREATE STATISTICS. */
  public static SecuredObject of(ExtendedStatistics statistics) {
    return new SecuredObject(
        Grantable.TABLE,
        SystemClasses.PG_STATISTIC_EXT,
        statistics.oid(),
        statistics.ownerOid(),
        "statistics object",
        statistics.name());
  }

  /** A database. */
  public static SecuredObject of(DatabaseEntry database) {
    return new SecuredObject(
        Grantable.DATABASE,
        SystemClasses.PG_DATABASE,
        database.oid(),
        database.ownerOid(),
        "database",
        database.name());
  }

  /** A setting; {@code entry} is null for one that GRANT has never named. */
  public static SecuredObject ofParameter(String name, @Nullable ParameterEntry entry) {
    Grantable kind = Grantable.PARAMETER;
    int oid = entry == null ? 0 : entry.oid();
    return new SecuredObject(
        kind, SystemClasses.PG_PARAMETER_ACL, oid, SystemSchemas.POSTGRES_ROLE, kind.noun(), name);
  }

  /** A type of the system or of an extension that has no entry. */
  public static SecuredObject ofBuiltInType(Catalog catalog, int oid, String name) {
    int owner = ExtensionEntry.ownerOfBuiltIn(catalog, SystemClasses.PG_TYPE, oid);
    return new SecuredObject(Grantable.TYPE, SystemClasses.PG_TYPE, oid, owner, "type", name);
  }

  /** The same object under another name for messages. */
  public SecuredObject withName(String shown) {
    return new SecuredObject(kind, classOid, oid, owner, noun, shown);
  }

  /** The same object as a statement names it. */
  public SecuredObject as(ObjectKind written, QualifiedName writtenName) {
    return as(written, String.join(".", writtenName.parts()));
  }

  /** The same object under another noun and name for messages. */
  public SecuredObject as(ObjectKind shownKind, String shown) {
    return new SecuredObject(kind, classOid, oid, owner, shownKind.display(), shown);
  }

  /** A relation as messages about its parts call it. */
  public SecuredObject asRelation() {
    return new SecuredObject(kind, classOid, oid, owner, "relation", name);
  }

  /** The list that GRANT or REVOKE has left; null while the object has its first one. */
  public @Nullable Acl changed(Catalog catalog) {
    AclEntry lists = ChunkPrivileges.lists(catalog, classOid, oid);
    return lists == null ? null : lists.lists().get(0);
  }

  /** The privileges on it, whoever made them. */
  public Acl list(Catalog catalog) {
    Acl changed = changed(catalog);
    Acl initial = changed == null ? initial() : changed;
    return initial == null ? Acl.byDefault(kind, owner) : initial;
  }

  /** Whether the system itself gave everybody something. */
  private boolean isPublic() {
    return isBuiltIn(oid)
        && ((kind == Grantable.TABLE && !PRIVATE.contains(name))
            || kind == Grantable.SEQUENCE
            || (kind == Grantable.SCHEMA && oid != SystemSchemas.PG_TOAST)
            || (kind == Grantable.DATABASE && oid != SystemSchemas.POSTGRES_DATABASE));
  }

  private static boolean isBuiltIn(int oid) {
    return oid > 0 && oid < Oids.FIRST_OF_USERS;
  }

  /** Whether the system itself keeps a function from everybody. */
  static boolean isPrivate(FunctionDef function) {
    return isBuiltIn(function.oid()) && PRIVATE_FUNCTIONS.containsKey(function.name());
  }

  /** What the system itself gave on it, which pg_dump leaves out; null for its kind's default. */
  public @Nullable Acl initial() {
    Integer caller = kind == Grantable.FUNCTION ? PRIVATE_FUNCTIONS.get(name) : null;
    if (caller != null && isBuiltIn(oid)) {
      Acl ofOwner = new Acl(List.of(new AclItem(owner, owner, kind.all(), 0)));
      return caller == 0 ? ofOwner : ofOwner.grant(owner, caller, owner, kind.all(), 0);
    }
    return isPublic() ? ofEverybody() : null;
  }

  private Acl ofEverybody() {
    Privilege granted =
        switch (kind) {
          case TABLE, SEQUENCE -> Privilege.SELECT;
          case DATABASE -> Privilege.CONNECT;
          default -> Privilege.USAGE;
        };
    var ofOwner = new AclItem(owner, owner, kind.all(), 0);
    var ofPublic = new AclItem(Acl.PUBLIC, owner, granted.bit(), 0);
    return new Acl(
        kind == Grantable.DATABASE ? List.of(ofPublic, ofOwner) : List.of(ofOwner, ofPublic));
  }

  /** The list as catalogs show it: null where it is the default of its kind. */
  public @Nullable Acl shown(Catalog catalog) {
    Acl changed = changed(catalog);
    return changed == null ? initial() : changed;
  }
}
