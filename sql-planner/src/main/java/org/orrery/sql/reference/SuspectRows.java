package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.session.SessionAccess;

/**
 * Leaves out the written rows that meet no row but themselves. It joins their values with the
 * table, so it takes memory for them alone and reads only where they are. The rest need the search
 * for pairs, which joins the table with itself. Thread: the session's.
 */
final class SuspectRows {

  /** How many rows a join reads in the time of one look-up. */
  private static final int LOOKUP_ROWS = 128;

  /** Rows that are looked up one by one even if each look-up reads all rows of an equal key. */
  private static final int FEW_MAX = 8;

  /** How many rows a written one may meet on average before all are taken for suspects. */
  private static final int MET_FACTOR = 4;

  private final ComparedRows constraint;
  private final SessionAccess session;
  private final ReferencingRows statements;

  SuspectRows(ComparedRows constraint, SessionAccess session, ReferencingRows statements) {
    this.constraint = constraint;
    this.session = session;
    this.statements = statements;
  }

  /** Those of the written rows that may be in the way of another row; perhaps further ones. */
  RowStore among(RowStore all) {
    if (!constraint.isByValues) {
      return all;
    }
    RowStore written = repeated(distinct(all));
    var suspects = new BitSet();
    // There are no arrays of arrays to pass them in.
    if (areFew(written.rowCount())
        || written.types().stream().anyMatch(type -> type.base().isArray())) {
      for (int row = 0; row < written.rowCount(); row++) {
        suspects.set(row, isSuspect(written, row));
      }
    } else {
      for (KeySet part : KeySet.all(written).cut(KeyPieces.pairsCountMax(written))) {
        join(part, suspects);
      }
    }
    var rows = new RowStore(written.types());
    for (int row = suspects.nextSetBit(0); row >= 0; row = suspects.nextSetBit(row + 1)) {
      int _ = rows.appendRow(written.pageOf(row), RowStore.positionOf(row));
    }
    return rows;
  }

  /** Under {@code <>} many rows have the same keys, and each is compared with all of them. */
  private RowStore distinct(RowStore written) {
    if (constraint.isReflexive
        || written.rowCount() == 1
        || !constraint.index.isPlain()
        || !written.types().stream().map(SqlType::base).allMatch(ComparedRows::isHashed)) {
      return written;
    }
    var keys = new KeyTable(written.types());
    int[] numbers = new int[Batch.ROWS_MAX];
    RowStore.Reader reader = written.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      keys.assign(batch.columns(), null, batch.size(), numbers);
    }
    return keys.keys();
  }

  /** Leaves out the rows that are alone with their keys, where hashes can tell. */
  private RowStore repeated(RowStore written) {
    if (written.rowCount() < RepeatedKeys.WRITTEN_MIN) {
      return written;
    }
    var keyColumns = new ArrayList<Integer>();
    for (int key = 0; key < constraint.index.keys().size(); key++) {
      int column = constraint.hashedColumns[key];
      if (column < 0 || !constraint.collation(key).isDeterministic()) {
        return written;
      }
      keyColumns.add(column);
    }
    return new RepeatedKeys(written, keyColumns, constraint.index.nullsNotDistinct())
        .among(constraint.rows(), statements, session.transaction()::newest);
  }

  private boolean isSuspect(RowStore written, int row) {
    if (!constraint.mayConflict(written, row)) {
      return false;
    } else if (constraint.index.nullsNotDistinct() && KeySet.nullCount(written, row) > 0) {
      // The search for pairs looks the other keys up.
      return true;
    }
    int[] met = {0};
    run(
        Objects.requireNonNullElse(constraint.meetingSql, constraint.obstaclesSql),
        written.types(),
        KeySet.values(written, row),
        batch -> met[0] += batch.size());
    return met[0] > (constraint.isReflexive ? 1 : 0);
  }

  /** Marks the suspects among consecutive rows. */
  private void join(KeySet part, BitSet suspects) {
    int first = part.row(0);
    int end = first + part.size();
    long metMax = (long) MET_FACTOR * part.size();
    var given = new GivenRows(constraint);
    String sql =
        "SELECT a.id FROM %s AS a, %s WHERE %s LIMIT %s"
            .formatted(
                given.add(part),
                areLookedUp(part) ? constraint.looked() : constraint.rows() + " AS b",
                constraint.comparisons(),
                given.add(metMax));
    var seen = new BitSet();
    long[] met = {0};
    run(
        sql,
        given.types,
        given.values,
        batch -> {
          met[0] += batch.size();
          var ids = (LongVector) batch.column(0);
          for (int i = 0; i < batch.size(); i++) {
            int row = (int) ids.getLong(batch.position(i));
            (constraint.isReflexive && !seen.get(row) ? seen : suspects).set(row);
          }
        });
    if (met[0] >= metMax) {
      suspects.set(first, end);
    }
  }

  /** A join finds rows by their equal keys alone, and a look-up by the other keys too. */
  private boolean areFew(int count) {
    return count <= 1
        || (count <= FEW_MAX
            && !constraint.exclusion.operators().stream().allMatch(RowExclusion.EQUALITY::equals)
            && isSmallShare(count)
            && constraint.isIndexed());
  }

  private boolean areLookedUp(KeySet part) {
    return constraint.isLookedUp() && isSmallShare(part.size());
  }

  /** Whether so many look-ups take less time than reading the table with its uncommitted rows. */
  private boolean isSmallShare(int count) {
    return (double) LOOKUP_ROWS * count
        < session.tables().rowsEstimate(constraint.table.storageId(), session.writerId());
  }

  private void run(String sql, List<SqlType> types, List<Object> values, Consumer<Batch> output) {
    statements.run(sql, new ArrayList<>(types), values, session.transaction()::newest, output);
  }
}
