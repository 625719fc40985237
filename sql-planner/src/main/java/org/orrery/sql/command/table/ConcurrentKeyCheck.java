package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.ConcurrentWrites;
import org.orrery.sql.table.RowChecks;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.api.lock.LockMode;

/**
 * Checks the keys of a new unique index on columns while others write to the table. The session's
 * catalog must have the index without its uniqueness, which plans would trust.
 */
final class ConcurrentKeyCheck {
  /** For more new rows, checking all rows again costs less than looking their keys up. */
  private static final int LOOKED_UP_MAX = 1 << 16;

  private final SessionAccess session;
  private final TableEntry table;
  private final IndexEntry index;
  private final ConcurrentWrites writes;

  ConcurrentKeyCheck(SessionAccess session, TableEntry table, IndexEntry index) {
    this.session = session;
    this.table = table;
    this.index = index;
    this.writes = new ConcurrentWrites(session, table);
  }

  /** Checks all rows. Only readers go on afterwards. */
  void run() {
    new RowChecks(session).unique(table, index);
    writes.catchUp(LockMode.SHARE, LockMode.SHARE, this::check);
  }

  /** Of two equal keys that no earlier check has seen, one is in an added row. */
  private void check(RowChanges changes) {
    if (changes.added().length == 0) {
      return;
    }
    Map<ColumnEntry, byte[]> listed = new LinkedHashMap<>();
    if (changes.added().length <= LOOKED_UP_MAX) {
      for (ColumnEntry column : Each.mapped(index.columns(), table::column)) {
        if (isListed(column)) {
          listed.put(column, arrayOf(column, changes));
        }
      }
    }
    new RowChecks(session).unique(table, index, listed);
  }

  /** Whether {@code = ANY} finds all rows whose keys count as equal in a column. */
  private boolean isListed(ColumnEntry column) {
    SqlType type = column.type();
    return !type.isDefined()
        && !type.isArray()
        && type.array() != null
        && (!index.nullsNotDistinct() || column.isNotNull());
  }

  private byte[] arrayOf(ColumnEntry column, RowChanges changes) {
    var values = new ArrayList<@Nullable Object>();
    writes.read(
        changes.chunkId(),
        changes.added(),
        List.of(column.number()),
        batch -> {
          for (int row = 0; row < batch.size(); row++) {
            values.add(batch.column(0).get(batch.position(row)));
          }
        });
    Vector elements = Vector.allocate(column.type().kind(), values.size());
    for (int row = 0; row < values.size(); row++) {
      elements.set(row, values.get(row));
    }
    var sink = new ByteSink(64);
    ArrayValue.of(column.type(), elements, values.size()).write(sink);
    return sink.toByteArray();
  }
}
