package org.orrery.sql.command.database;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DatabaseCopy;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoleEntry.Attribute;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.function.time.Waiting;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateDatabase;
import org.orrery.sql.parser.ast.DdlStatement.DropDatabase;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * CREATE, ALTER and DROP DATABASE. The first and the last commit at once: they are no part of the
 * session's transaction.
 */
public final class DatabaseCommands {

  private static final String DEFAULT_TEMPLATE = "template1";

  /** How often others' sessions are looked for: for five seconds, as in PostgreSQL. */
  private static final int LOOKS_MAX = 50;

  /** For half a minute: a session that was told to end may have much to undo. */
  private static final int FORCED_LOOKS_MAX = 300;

  private static final long LOOK_NANOS = 100_000_000L;

  private final SessionAccess session;

  public DatabaseCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE DATABASE. */
  public String create(CreateDatabase create, boolean isBlock) {
    if (isBlock) {
      throw session.notAlone("CREATE DATABASE");
    }
    DatabaseOptions options = DatabaseOptions.read(session, create.options());
    RoleEntry current = session.currentRole();
    if (!current.isSuperuser() && !current.is(Attribute.CREATEDB)) {
      throw Roles.denied("permission denied to create database");
    }
    RoleEntry owner = owner(options.owner());
    lock();
    String templateName = options.template() == null ? DEFAULT_TEMPLATE : options.template();
    DatabaseEntry template = session.catalog().database(templateName);
    if (template == null) {
      throw OrreryException.of(
          SqlState.INVALID_CATALOG_NAME, "template database \"%s\" does not exist", templateName);
    }
    if (!template.isTemplate() && !session.permissions().owns(SecuredObject.of(template))) {
      throw Roles.denied("permission denied to copy database \"" + template.name() + "\"");
    }
    if (session.catalog().database(create.name()) != null) {
      throw duplicate(create.name());
    }
    requireUnused(template, "source database \"" + template.name() + "\"", false);
    var database =
        new DatabaseEntry(
            (int) session.tables().catalog().allocateOids(1),
            create.name(),
            owner.oid(),
            freeNumber(),
            Boolean.TRUE.equals(options.isTemplate()),
            !Boolean.FALSE.equals(options.allowsConnections()),
            options.connectionLimit() == null ? -1 : options.connectionLimit(),
            tablespace(options, template),
            options.localeAfter(template.shownLocale()));
    CatalogValue source = session.catalogOf(template);
    var copy = DatabaseCopy.of(source, database, () -> session.tables().catalog().allocateOids(1));
    try (Transaction transaction = session.tables().begin(Transaction.Isolation.READ_COMMITTED)) {
      transaction.change(copy.edit());
      new RowCopy(session, transaction).run(source, copy, database);
      transaction.commit();
    }
    session.jobs().added(database);
    return "CREATE DATABASE";
  }

  /** The OID of the tablespace that the options name, or else of another database's. */
  private int tablespace(DatabaseOptions options, DatabaseEntry other) {
    if (options.tablespace() == null) {
      return other.tablespaceOid();
    }
    TablespaceEntry named = TablespaceEntry.require(session.catalog(), options.tablespace());
    if (named.oid() != other.tablespaceOid()) {
      session.permissions().require(SecuredObject.of(named), Privilege.CREATE.bit());
    }
    if (named.oid() == TablespaceEntry.GLOBAL.oid()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "pg_global cannot be used as default tablespace");
    }
    return named.oid();
  }

  private static OrreryException duplicate(String name) {
    return OrreryException.of(SqlState.DUPLICATE_DATABASE, "database \"%s\" already exists", name);
  }

  private RoleEntry owner(@Nullable String name) {
    if (name == null) {
      return session.currentRole();
    }
    RoleEntry owner =
        Roles.find(session, new RoleName(RoleName.Kind.NAMED, name, OrreryException.NO_POSITION));
    session.permissions().requireMember(owner);
    return owner;
  }

  /** One at a time, so that numbers and names stay unique. */
  private void lock() {
    session
        .locks()
        .acquire(
            new LockTag.Relation(0, SystemClasses.PG_DATABASE),
            LockMode.EXCLUSIVE,
            Scope.TRANSACTION,
            true);
  }

  private int freeNumber() {
    Set<Integer> taken = new HashSet<>();
    session.catalog().databases().forEach(each -> taken.add(each.number()));
    for (int number = 1; number <= DatabaseEntry.NUMBER_MAX; number++) {
      if (!taken.contains(number)) {
        return number;
      }
    }
    throw OrreryException.of(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        "a server can hold %d databases",
        DatabaseEntry.NUMBER_MAX + 1);
  }

  /**
   * Refuses with {@code 55006} what others use. Sessions that are about to end get time to do so.
   *
   * @param isForced whether to end their sessions instead
   */
  private void requireUnused(DatabaseEntry database, String shown, boolean isForced) {
    if (isForced) {
      requireNonePrepared(database, shown + " is being used by prepared transactions");
    }
    int count = others(database, isForced);
    int looks = isForced ? FORCED_LOOKS_MAX : LOOKS_MAX;
    for (int look = 1; count > 0 && look < looks; look++) {
      Waiting.sleep(session.planning().evaluation(), LOOK_NANOS);
      count = others(database, isForced);
    }
    if (count > 0) {
      throw OrreryException.of(SqlState.OBJECT_IN_USE, "%s is being accessed by other users", shown)
          .withDetail(
              count == 1
                  ? "There is 1 other session using the database."
                  : "There are " + count + " other sessions using the database.");
    }
    requireNonePrepared(database, shown + " is being accessed by other users");
  }

  private void requireNonePrepared(DatabaseEntry database, String message) {
    long count =
        session.tables().prepared().list().stream()
            .filter(each -> each.databaseOid() == database.oid())
            .count();
    if (count > 0) {
      throw OrreryException.of(SqlState.OBJECT_IN_USE, "%s", message)
          .withDetail(
              count == 1
                  ? "There is 1 prepared transaction using the database."
                  : "There are " + count + " prepared transactions using the database.");
    }
  }

  /** Counts the other sessions of a database. */
  private int others(DatabaseEntry database, boolean isEnded) {
    SessionDirectory sessions = session.planning().evaluation().session(SessionDirectory.class);
    List<SessionActivity> others =
        sessions.activities().stream()
            .filter(
                each ->
                    each.databaseOid() == database.oid() && each.processId() != session.processId())
            .toList();
    if (isEnded) {
      others.forEach(this::requireMayEnd);
      others.forEach(each -> sessions.terminate(each.processId()));
    }
    return others.size();
  }

  /** The jobs of a database go with it, whoever owns them. */
  private void requireMayEnd(SessionActivity other) {
    if (other.processId() < SessionActivity.JOB_ID_FIRST && !session.maySignal(other.userOid())) {
      throw Roles.denied(
          "must be a member of the role whose process is being terminated or member of"
              + " pg_signal_backend");
    }
  }

  /** DROP DATABASE. */
  public String drop(DropDatabase drop, boolean isBlock) {
    if (isBlock) {
      throw session.notAlone("DROP DATABASE");
    }
    lock();
    DatabaseEntry database = session.catalog().database(drop.name());
    if (database == null) {
      if (!drop.ifExists()) {
        throw DatabaseEntry.undefined(drop.name());
      }
      session.notice(Notice.notice("database \"" + drop.name() + "\" does not exist, skipping"));
      return "DROP DATABASE";
    }
    session.permissions().requireOwner(SecuredObject.of(database));
    if (database.isTemplate()) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot drop a template database");
    }
    if (database.oid() == session.catalog().database().oid()) {
      throw OrreryException.of(SqlState.OBJECT_IN_USE, "cannot drop the currently open database");
    }
    if (database.number() == 0) {
      throw OrreryException.notSupported(
          "dropping the first database of a server is not supported");
    }
    requireUnused(database, "database \"" + database.name() + "\"", drop.force());
    CatalogEdit removal = DatabaseCopy.removal(session.catalogOf(database));
    try (Transaction transaction = session.tables().begin(Transaction.Isolation.READ_COMMITTED)) {
      transaction.change(removal);
      transaction.commit();
    }
    session.planning().evaluation().session(ServerStatistics.class).forget(database.oid());
    return "DROP DATABASE";
  }

  private DatabaseEntry find(String name) {
    DatabaseEntry database = session.catalog().database(name);
    if (database == null) {
      throw DatabaseEntry.undefined(name);
    }
    return database;
  }

  /** ALTER DATABASE … WITH options. */
  public String alter(AlterStatement.AlterDatabase alter) {
    DatabaseOptions options = DatabaseOptions.read(session, alter.options());
    DatabaseEntry database = find(alter.name());
    session.permissions().requireOwner(SecuredObject.of(database));
    Boolean isTemplate = options.isTemplate();
    Boolean allows = options.allowsConnections();
    Integer limit = options.connectionLimit();
    if (Boolean.FALSE.equals(allows) && database.oid() == session.catalog().database().oid()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "cannot disallow connections for current database");
    }
    session.put(
        database.with(
            isTemplate == null ? database.isTemplate() : isTemplate,
            allows == null ? database.allowsConnections() : allows,
            limit == null ? database.connectionLimit() : limit,
            tablespace(options, database)));
    return "ALTER DATABASE";
  }

  /** ALTER DATABASE … RENAME TO. */
  public String rename(AlterStatement.RenameObject rename) {
    DatabaseEntry database = find(rename.object().name().name());
    session.permissions().requireOwner(SecuredObject.of(database));
    RoleEntry current = session.currentRole();
    if (!current.isSuperuser() && !current.is(Attribute.CREATEDB)) {
      throw Roles.denied("permission denied to rename database");
    }
    if (session.catalog().database(rename.newName()) != null) {
      throw duplicate(rename.newName());
    }
    if (database.oid() == session.catalog().database().oid()) {
      throw OrreryException.notSupported("current database cannot be renamed");
    }
    requireUnused(database, "database \"" + database.name() + "\"", false);
    session.put(database.withName(rename.newName()));
    return "ALTER DATABASE";
  }

  /** ALTER DATABASE … OWNER TO. */
  public String changeOwner(AlterStatement.ChangeOwner change) {
    DatabaseEntry database = find(change.object().name().name());
    RoleEntry owner = Roles.find(session, change.newOwner());
    if (owner.oid() != database.ownerOid()) {
      session.permissions().requireOwner(SecuredObject.of(database));
      session.permissions().requireMember(owner);
      RoleEntry current = session.currentRole();
      if (!current.isSuperuser() && !current.is(Attribute.CREATEDB)) {
        throw Roles.denied("permission denied to change owner of database");
      }
      new Ownership(session).apply(database, owner.oid());
    }
    return "ALTER DATABASE";
  }
}
