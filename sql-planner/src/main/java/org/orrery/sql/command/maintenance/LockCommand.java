package org.orrery.sql.command.maintenance;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SystemRelation;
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
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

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
      int oid = relation.oid();
      if (relation instanceof ViewEntry) {
        lockAll(catalog -> readBy(catalog, oid, mode), mode, lock.noWait());
      } else if (relation instanceof TableEntry && !target.only()) {
        lockAll(catalog -> TableTree.all(catalog, oid), mode, lock.noWait());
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

  private <R extends Relation> void lockAll(
      Function<CatalogValue, List<R>> listing, LockMode mode, boolean noWait) {
    if (noWait) {
      listing.apply(session.catalog()).forEach(each -> lockNow(each, mode));
    }
    List<R> _ = session.lockAll(listing, mode);
  }

  private void lockNow(Relation relation, LockMode mode) {
    if (!session.lock(relation, mode, false)) {
      throw OrreryException.of(
          SqlState.LOCK_NOT_AVAILABLE, "could not obtain lock on relation \"%s\"", relation.name());
    }
  }

  /**
   * The tables and views that a view reads, if the owners of the views may lock them. Nothing is
   * locked for reading on the way: to raise such a lock would invite deadlocks.
   */
  private List<Relation> readBy(CatalogValue catalog, int viewOid, LockMode mode) {
    Relation view = requireNonNull(catalog.relation(viewOid));
    String schema = requireNonNull(catalog.schema(view.schemaOid())).name();
    String query = "SELECT FROM " + Deparser.qualifiedName(List.of(schema, view.name()));
    var select = (PreparableStatement) PgParser.parse(query).getFirst().statement();
    PlannedStatement plan = session.planner().plan(select, List.of(), session.planning());
    for (RelationAccess each : plan.privileges().relations()) {
      Relation relation = catalog.relation(each.relationOid());
      if (relation != null && relation.oid() != viewOid && isLockable(catalog, relation)) {
        RoleEntry owner = catalog.role(each.roleOid());
        requireAny(
            relation,
            mode,
            owner == null ? session.permissions() : new Permissions(catalog, owner));
      }
    }
    return plan.dependencies().stream()
        .map(PlannedStatement.Dependency::relation)
        .filter(each -> !(each instanceof SystemRelation) && isLockable(catalog, each))
        .toList();
  }

  private static boolean isLockable(CatalogValue catalog, Relation relation) {
    return LOCKABLE.contains(RelationKind.of(catalog, relation));
  }
}
