package org.orrery.sql.session;

import java.util.Map;
import java.util.UUID;
import org.orrery.base.seam.Rng;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.ExtensionViews;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.function.EvaluationContext;

/** Registers built-in extensions in the session's database. */
public record Extensions(SessionAccess session) {

  /**
   * Creates {@code timescaledb} when it is not there yet. Its functions work without, but clients
   * and pg_dump look for the extension where there are hypertables or jobs.
   */
  public void ensureTimescaledb() {
    if (reserveIfAbsent(ExtensionEntry.TIMESCALEDB)) {
      install(AvailableExtension.TIMESCALEDB, SystemSchemas.PUBLIC);
    }
  }

  /** Reserves an extension's name; false if it exists. Waits for a transaction that creates it. */
  public boolean reserveIfAbsent(String name) {
    if (session.catalog().extension(name) == null) {
      session.reserve(new UniqueName(CatalogKeys.EXTENSION, 0, name));
    }
    return session.catalog().extension(name) == null;
  }

  /** Registers an extension in a schema. */
  public void install(AvailableExtension extension, int schema) {
    int oid = (int) session.tables().catalog().allocateOids(1);
    EvaluationContext context = session.planning().evaluation();
    var entry =
        new ExtensionEntry(
            oid,
            extension.sqlName(),
            schema,
            extension.version(),
            context.clock().wallMicros(),
            uuid(context.rng()),
            uuid(context.rng()),
            // Whoever makes the first hypertable must not own what all hypertables need.
            extension == AvailableExtension.TIMESCALEDB ? 0 : session.currentRole().oid(),
            Map.of(),
            null);
    for (var view : ExtensionViews.of(entry, session.catalog().systemRelations())) {
      if (session.catalog().relation(schema, view.name()) != null) {
        throw Names.duplicate(view.name());
      }
    }
    var change = new CatalogChange(session.catalog());
    extension.routines(schema).forEach(change::put);
    extension.domains(schema).forEach(change::put);
    if (extension == AvailableExtension.TIMESCALEDB_TOOLKIT
        && session.catalog().schema(SystemSchemas.TOOLKIT_SCHEMA) == null) {
      change.put(SystemSchemas.TOOLKIT);
    }
    session.apply(
        change
            .put(entry)
            .put(
                new CommentEntry(SystemClasses.PG_EXTENSION, oid, Map.of(0, extension.comment()))));
  }

  /** A random UUID of version 4. */
  private static String uuid(Rng rng) {
    long high = (rng.nextLong() & ~0xf000L) | 0x4000L;
    long low = (rng.nextLong() >>> 2) | 0x8000_0000_0000_0000L;
    return new UUID(high, low).toString();
  }
}
