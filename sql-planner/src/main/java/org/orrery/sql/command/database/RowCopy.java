package org.orrery.sql.command.database;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DatabaseCopy;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.ChunkLayout;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/** Copies the rows of a template into a new database, and where its sequences are. */
final class RowCopy {

  private final SessionAccess session;
  private final Transaction transaction;

  RowCopy(SessionAccess session, Transaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  void run(CatalogValue source, DatabaseCopy copy, DatabaseEntry database) {
    var entries = new ArrayList<CatalogEntry>();

    for (DatabaseCopy.Table table : copy.tables()) {
      entries.addAll(
          ChunkLayout.of(source, session.tables(), transaction.snapshot(), table.from())
              .place(session.tables(), transaction, table.to()));
    }
    if (!entries.isEmpty()) {
      transaction.change(DatabaseCopy.addition(database, entries));
    }
    for (DatabaseCopy.Table table : copy.tables()) {
      copy(
          source.storageSchema(table.from()),
          copy.kept().storageSchema(table.to()).numberedBy(copy.sequences()));
    }
    SequenceStore sequences = session.tables().sequences();
    copy.sequences()
        .forEach(
            (from, to) -> {
              SequenceStore.State state = sequences.state(from);
              if (state != null) {
                sequences.set(to, state);
              }
            });
  }

  private void copy(TableSchema from, TableSchema to) {
    int width = to.columns().size();
    int[] columns = to.columns().stream().mapToInt(each -> from.indexOf(each.columnId())).toArray();
    var request = new ScanRequest(from, columns, transaction.snapshot(), List.of(), null);
    for (Split split : session.tables().splits(request)) {
      try (ScanCursor cursor = session.tables().open(request, split)) {
        while (cursor.next()) {
          session.planning().evaluation().checkCancelled();
          var vectors = new Vector[width];
          for (int i = 0; i < width; i++) {
            vectors[i] = cursor.column(i);
          }
          var rows = new Batch(vectors, cursor.rowCount());
          int @Nullable [] visible = cursor.visible();
          if (visible != null) {
            rows.select(visible, cursor.visibleCount());
          }
          transaction.append(to, rows);
        }
      }
    }
    transaction.flush();
  }
}
