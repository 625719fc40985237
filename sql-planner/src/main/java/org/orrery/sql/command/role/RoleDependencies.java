package org.orrery.sql.command.role;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.LargeObjectTables;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * The objects that keep a role from being dropped: objects that it owns, and privileges that it has
 * or gave.
 */
final class RoleDependencies {

  private final SessionAccess session;

  RoleDependencies(SessionAccess session) {
    this.session = session;
  }

  /** The dependencies as PostgreSQL's detail lists them, the oldest first. */
  List<String> describe(int role) {
    CatalogValue catalog = session.catalog();
    var names = new ObjectDescriptions(session);
    var lines = new TreeMap<ObjectAddress, String>(ObjectAddress.ORDER);
    for (Dependency edge : catalog.dependencies().dependents(ObjectAddress.role(role))) {
      String object = names.find(edge.dependent());
      String how =
          switch (edge.kind()) {
            case OWNER -> "owner of ";
            case POLICY -> "target of ";
            default -> "privileges for ";
          };
      if (object != null && catalog.aggregateKeptIn(edge.dependent().oid()) == null) {
        lines.putIfAbsent(edge.dependent(), how + object);
      }
    }
    for (SystemTable.Row object : largeObjects(catalog, role)) {
      int oid = (int) object.number(0);
      lines.put(
          ObjectAddress.of(SystemClasses.PG_LARGEOBJECT, oid),
          "owner of large object " + Integer.toUnsignedString(oid));
    }
    for (Job job : new JobStore(session).jobs()) {
      if (job.ownerOid() == role) {
        lines.put(ObjectAddress.of(0, job.id()), "owner of job " + job.id());
      }
    }
    var all = new ArrayList<>(lines.values());
    all.addAll(inOtherDatabases(role));
    return all;
  }

  /** The lines for what other databases have committed. */
  private List<String> inOtherDatabases(int role) {
    CatalogValue catalog = session.catalog();
    var all = new ArrayList<String>();
    for (DatabaseEntry other : catalog.databases()) {
      long count = other.oid() == catalog.database().oid() ? 0 : count(other, role);
      if (count > 0) {
        all.add(count + (count == 1 ? " object" : " objects") + " in database " + other.name());
      }
    }
    return all;
  }

  private long count(DatabaseEntry database, int role) {
    try {
      return count(session.catalogOf(database), role);
    } catch (OrreryException e) {
      if (e.state() != SqlState.INVALID_CATALOG_NAME) {
        throw e;
      }
      // It has just been dropped, with all that it had.
      return 0;
    }
  }

  private long count(CatalogValue other, int role) {
    long entries =
        other.dependencies().dependents(ObjectAddress.role(role)).stream()
            .filter(edge -> !SystemClasses.isShared(edge.dependent().classOid()))
            .count();
    long jobs =
        new JobStore(session).jobsIn(other).stream().filter(job -> job.ownerOid() == role).count();
    return entries + jobs + largeObjects(other, role).size();
  }

  private List<SystemTable.Row> largeObjects(CatalogValue catalog, int role) {
    var table = new SystemTable(session, catalog, LargeObjectTables.OBJECT);
    long owner = Integer.toUnsignedLong(role);
    var owned = List.of(new ColumnRange(LargeObjectTables.OWNER_POSITION, owner, owner));
    return table.within(owned, table.newest());
  }
}
