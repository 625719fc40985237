package org.orrery.sql.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * What depends on a column or attribute that gets another type. Constraints, statistics and the
 * indexes of the column's own table follow the new type; other dependents cannot.
 */
public final class RetypedField {
  private final SessionAccess session;
  private final ObjectAddress field;
  private final String name;

  public RetypedField(SessionAccess session, ObjectAddress field, String name) {
    this.session = session;
    this.field = field;
    this.name = name;
  }

  /** Throws {@code 0A000} for a dependent that cannot follow. */
  public void refuseDependents() {
    Dependencies graph = session.catalog().dependencies();
    for (Dependency edge : graph.dependents(field)) {
      ObjectAddress user = edge.dependent();
      CatalogEntry holder = graph.holder(user);
      if (user.classOid() == SystemClasses.PG_ATTRDEF
          && (user.oid() != field.oid() || user.part() != field.part())
          && holder instanceof TableEntry table) {
        throw OrreryException.notSupported(
                "cannot alter type of a column used by a generated column")
            .withDetail(
                "Column \"%s\" is used by generated column \"%s\"."
                    .formatted(name, table.column(user.part()).name()));
      }
      String use = use(user, holder);
      if (use != null) {
        throw refusal(use, user);
      }
    }
    int rowType = graph.typeWith(field);
    for (IndexEntry index : session.catalog().all(IndexEntry.class)) {
      if (!index.isPlain()
          && index.tableOid() != field.oid()
          && session.catalog().relation(index.tableOid()) instanceof TableEntry table
          && index.keys().stream()
              .anyMatch(
                  key ->
                      key.column() == 0
                          && holds(TypeChange.keyType(session, table, key), rowType))) {
        throw refusal("in an index", ObjectAddress.of(index));
      }
    }
  }

  /** Words for a use that cannot follow, else null. */
  private @Nullable String use(ObjectAddress user, @Nullable CatalogEntry holder) {
    if (holder instanceof IndexEntry index) {
      return isOwn(index) ? null : "in an index";
    }
    return switch (user.classOid()) {
      case SystemClasses.PG_REWRITE -> "by a view or rule";
      case SystemClasses.PG_TRIGGER -> "in a trigger definition";
      case SystemClasses.PG_POLICY -> "in a policy definition";
      case SystemClasses.PG_PROC -> "by a function or procedure";
      case SystemClasses.PG_PUBLICATION_REL -> "by a publication WHERE clause";
      default -> null;
    };
  }

  private OrreryException refusal(String use, ObjectAddress user) {
    return OrreryException.notSupported("cannot alter type of a column used %s", use)
        .withDetail(
            new ObjectDescriptions(session).of(user) + " depends on column \"" + name + "\"");
  }

  private boolean isOwn(IndexEntry index) {
    ChunkRelation chunk = session.catalog().chunkOf(index.tableOid());
    return (chunk == null ? index.tableOid() : chunk.table().oid()) == field.oid();
  }

  /** Whether a type is the one of an OID, or is made of it. */
  private static boolean holds(@Nullable SqlType type, int oid) {
    if (type == null) {
      return false;
    }
    SqlType base = type.base();
    return base.oid() == oid
        || holds(base.element(), oid)
        || holds(base.subtype(), oid)
        || base.attributes().stream().anyMatch(each -> holds(each.type(), oid));
  }

  /** Tests the checks of domains and other tables that read the field, once it has its new type. */
  public void recheckOthers() {
    Dependencies graph = session.catalog().dependencies();
    var checks = new ArrayList<Integer>();
    var tables = new ArrayList<TableEntry>();
    for (Dependency edge : graph.dependents(field)) {
      if (edge.dependent().classOid() != SystemClasses.PG_CONSTRAINT) {
        continue;
      }
      CatalogEntry holder = graph.holder(edge.dependent());
      if (holder instanceof TypeEntry domain) {
        bindChecks(domain);
      } else if (holder instanceof TableEntry table && table.oid() != field.oid()) {
        checks.add(edge.dependent().oid());
        tables.add(table);
      }
    }
    tables.stream().distinct().forEach(table -> recheck(table, checks));
  }

  /** Converts no value to a domain, which fails if its checks no longer fit their operands. */
  private void bindChecks(TypeEntry domain) {
    SqlType type = Objects.requireNonNull(session.catalog().type(domain.oid()));
    String condition =
        "EXISTS (SELECT FROM pg_catalog.generate_series(1, 0) AS g WHERE g::pg_catalog.text::%s IS NULL)"
            .formatted(SqlNames.type(session.catalog(), session.searchPath(), type));
    try {
      boolean _ = new RowChecks(session).holds(condition);
    } catch (OrreryException e) {
      throw e.at(OrreryException.NO_POSITION);
    }
  }

  private void recheck(TableEntry named, List<Integer> checks) {
    session.lock(named, LockMode.SHARE);
    if (session.catalog().relation(named.oid()) instanceof TableEntry table) {
      for (TableEntry.CheckEntry check : table.checks()) {
        if (check.isValidated() && checks.contains(check.oid())) {
          try {
            session.maintain(table, () -> new RowChecks(session).check(table, check));
          } catch (OrreryException e) {
            // The place is one in our query.
            throw e.at(OrreryException.NO_POSITION);
          }
        }
      }
    }
  }
}
