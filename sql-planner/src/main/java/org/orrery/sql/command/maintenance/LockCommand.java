package org.orrery.sql.command.maintenance;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.UtilityStatement.Lock;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RelationAccess;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/** LOCK TABLE. */
public final class LockCommand {

  private static final Set<RelationKind> LOCKABLE =
      Set.of(RelationKind.TABLE, RelationKind.PARTITIONED_TABLE, RelationKind.VIEW);

  private final SessionAccess session;

  public LockCommand(SessionAccess session) {
    this.session = session;
  }

  public String run(Lock lock, boolean isBlock) {
    if (!isBlock && !Routines.of(session).isRunning()) {
      throw OrreryException.of(
          SqlState.NO_ACTIVE_SQL_TRANSACTION, "LOCK TABLE can only be used in transaction blocks");
    }
    LockMode mode = LockMode.ofWords(lock.mode());
    for (TableRef.Relation target : lock.tables()) {
      requireLockable(NamedRelation.find(session, target.name()));
      Relation relation = Names.relation(session, target.name());
      requireAny(relation, mode, session.permissions());
      if (lock.noWait()) {
        lockNow(relation, mode);
      } else {
        relation = Names.relation(session, target.name(), mode);
      }
      if (relation instanceof ViewEntry view) {
        lockRead(view, mode, lock.noWait());
      } else if (relation instanceof TableEntry table && !target.only()) {
        if (lock.noWait()) {
          TableTree.all(session.catalog(), table).forEach(part -> lockNow(part, mode));
        }
        session.lockTree(table, mode);
      }
    }
    return "LOCK TABLE";
  }

  /** Readers may lock as readers do, writers as they like, but for the lock of readers. */
  private void requireAny(Relation relation, LockMode mode, Permissions whose) {
    int writes = Privilege.set(Privilege.UPDATE, Privilege.DELETE, Privilege.TRUNCATE);
    int enough =
        switch (mode) {
          case ACCESS_SHARE -> Privilege.SELECT.bit();
          case ROW_EXCLUSIVE -> writes | Privilege.INSERT.bit();
          default -> writes;
        };
    SecuredObject object = SecuredObject.of(session.catalog(), relation);
    if ((whose.privileges(object) & enough) == 0) {
      throw Permissions.denied(object);
    }
  }

  private static void requireLockable(@Nullable NamedRelation named) {
    if (named != null && !LOCKABLE.contains(named.kind())) {
      throw named.kind().refusal("cannot lock relation \"" + named.name() + "\"");
    }
  }

  private void lock(Relation relation, LockMode mode, boolean noWait) {
    if (noWait) {
      lockNow(relation, mode);
    } else {
      session.lock(relation, mode);
    }
  }

  private void lockNow(Relation relation, LockMode mode) {
    var tag = session.lockTag(relation.oid());
    if (!session.locks().acquire(tag, mode, Scope.TRANSACTION, false)) {
      throw OrreryException.of(
          SqlState.LOCK_NOT_AVAILABLE, "could not obtain lock on relation \"%s\"", relation.name());
    }
  }

  /** What a view reads is locked like the view, in the names of the owners of the views. */
  private void lockRead(ViewEntry view, LockMode mode, boolean noWait) {
    String schema = requireNonNull(session.catalog().schema(view.schemaOid())).name();
    String query = "SELECT FROM " + Deparser.qualifiedName(List.of(schema, view.name()));
    var select = (PreparableStatement) PgParser.parse(query).getFirst().statement();
    for (RelationAccess each : session.plan(select, List.of()).privileges().relations()) {
      Relation relation = session.catalog().relation(each.relationOid());
      if (relation == null || relation.oid() == view.oid()) {
        continue;
      }
      RoleEntry owner = session.catalog().role(each.roleOid());
      requireAny(
          relation,
          mode,
          owner == null ? session.permissions() : new Permissions(session.catalog(), owner));
      lock(relation, mode, noWait);
    }
  }
}
