package org.orrery.sql.table;

import java.util.Objects;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableAnalysis;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.SessionAccess;

/** Counts the rows and pages that {@code pg_class} shows for a table. */
public final class TableCounts {

  private final SessionAccess session;

  public TableCounts(SessionAccess session) {
    this.session = session;
  }

  /** The rows of a FROM item. */
  public long rows(String source) {
    return number("SELECT count(*) FROM " + source);
  }

  /** The pages that a table of so many rows takes. */
  public int pages(TableEntry table, long rows) {
    if (rows <= 0) {
      return 0;
    }
    String oid = Integer.toUnsignedString(table.oid());
    long bytes = number("SELECT pg_relation_size(" + oid + "::regclass)");
    return Math.max(1, TableAnalysis.pagesOf(bytes));
  }

  /**
   * Records the size of a table that holds rows itself, as building an index does in PostgreSQL.
   * The caller's locks must keep others from doing the same, or one of the commits fails.
   */
  public void record(int tableOid) {
    TableEntry table = TableTree.table(session.catalog(), tableOid);
    if (table.hypertable() != null || !TableRows.exist(session, table)) {
      return;
    }
    long rows = rows(new RowChecks(session).own(table));
    StorageSettingsEntry settings =
        Objects.requireNonNullElse(
            session.catalog().storageSettings(tableOid), StorageSettingsEntry.none(tableOid));
    var counted = settings.withAnalysis(settings.analysis().withSize(rows, pages(table, rows)));
    session.apply(new CatalogChange(session.catalog()).dependOn(table).put(counted));
  }

  private long number(String sql) {
    var statements = new InternalStatements(session);
    return statements.value(statements.plan(sql), session.snapshot()) instanceof Long n ? n : 0;
  }
}
