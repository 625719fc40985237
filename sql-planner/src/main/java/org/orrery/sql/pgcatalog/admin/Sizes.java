package org.orrery.sql.pgcatalog.admin;

import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.RelationSize;

/** PostgreSQL's functions for the bytes of relations, databases and tablespaces. */
public final class Sizes {

  private static final Set<String> FORKS = Set.of("main", "fsm", "vm", "init");

  private Sizes() {}

  public static void addTo(Contributions to) {
    addPart(to, "pg_relation_size", RelationSize::tableBytes);
    addPart(to, "pg_table_size", RelationSize::tableBytes);
    addPart(to, "pg_indexes_size", RelationSize::indexBytes);
    addPart(to, "pg_total_relation_size", RelationSize::totalBytes);
    to.count(
        "pg_relation_size(regclass,text)",
        (context, a, row) -> fork(context, (int) longAt(a, 0, row), textAt(a, 1, row)));
    to.count(
        "pg_tablespace_size(oid)",
        (context, a, row) -> tablespace(context, (int) longAt(a, 0, row)));
    to.count(
        "pg_tablespace_size(name)",
        (context, a, row) ->
            tablespace(
                context,
                TablespaceEntry.require(SessionInfo.of(context).catalog(), textAt(a, 0, row))
                    .oid()));
    to.count(
        "pg_database_size(oid)",
        (context, a, row) ->
            database(context, SessionInfo.of(context).catalog().database((int) longAt(a, 0, row))));
    to.count(
        "pg_database_size(name)",
        (context, a, row) -> {
          String name = textAt(a, 0, row);
          DatabaseEntry database = SessionInfo.of(context).catalog().database(name);
          if (database == null) {
            throw DatabaseEntry.undefined(name);
          }
          return database(context, database);
        });
  }

  private static void addPart(Contributions to, String name, ToLongFunction<RelationSize> part) {
    to.count(
        name + "(regclass)",
        (context, a, row) -> {
          RelationSize size = relation(context, (int) longAt(a, 0, row));
          return size == null ? null : (Long) part.applyAsLong(size);
        });
  }

  /** An index counts as a table of its own; null for an OID of no relation. */
  private static @Nullable RelationSize relation(EvaluationContext context, int oid) {
    Catalog catalog = SessionInfo.of(context).catalog();
    return switch (catalog.relation(oid)) {
      case null -> {
        IndexEntry index = catalog.index(oid);
        yield index == null ? null : new RelationSize(0, RelationSize.ofIndex(context, index), 0);
      }
      case TableEntry table -> RelationSize.of(context, table);
      case ChunkRelation chunk -> RelationSize.of(context, chunk.table(), chunk.info());
      default -> RelationSize.NONE;
    };
  }

  private static @Nullable Long fork(EvaluationContext context, int oid, String fork) {
    if (!FORKS.contains(fork)) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid fork name")
          .withHint("Valid fork names are \"main\", \"fsm\", \"vm\", and \"init\".");
    }
    RelationSize size = relation(context, oid);
    return size == null ? null : (Long) (fork.equals("main") ? size.tableBytes() : 0L);
  }

  /** All data is in the default tablespace. */
  private static @Nullable Long tablespace(EvaluationContext context, int oid) {
    Catalog catalog = SessionInfo.of(context).catalog();
    if (TablespaceEntry.find(catalog, oid) == null) {
      return null;
    }
    return oid == TablespaceEntry.DEFAULT.oid()
        ? database(context, SessionInfo.of(context).catalog())
        : 0L;
  }

  private static @Nullable Long database(
      EvaluationContext context, @Nullable DatabaseEntry database) {
    if (database == null) {
      return null;
    }
    Catalog current = SessionInfo.of(context).catalog();
    return database(
        context,
        database.oid() == current.database().oid()
            ? current
            : SessionAccess.of(context).catalogOf(database));
  }

  private static long database(EvaluationContext context, Catalog catalog) {
    long bytes = 0;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table) {
        bytes += RelationSize.of(context, catalog, table).totalBytes();
      }
    }
    return bytes;
  }
}
