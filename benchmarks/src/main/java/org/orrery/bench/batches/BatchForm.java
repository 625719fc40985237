package org.orrery.bench.batches;

import java.util.Collections;
import java.util.Locale;

/** A way to write many rows of {@code readings}. Each row has five parameters, its key last. */
enum BatchForm {
  INSERT_BATCH(Sql.INSERT + Sql.ROW, ""),
  DO_NOTHING_BATCH(Sql.INSERT + Sql.ROW + " ON CONFLICT DO NOTHING", ""),
  UPSERT_BATCH(
      Sql.INSERT + Sql.ROW + " ON CONFLICT (device, time) DO UPDATE SET value = excluded.value",
      ""),
  UPDATE_BATCH(
      "UPDATE readings SET value = ?, level = ?, state = ? WHERE device = ? AND time = ?", ""),
  LONG_VALUES(Sql.INSERT, Sql.ROW),
  LONG_VALUES_WITH_CALLS(Sql.INSERT, "(round(?::numeric, 1), nullif(?, 0), lower(?), ?, ?)");

  private static final class Sql {
    static final String INSERT = "INSERT INTO readings (value, level, state, device, time) VALUES ";
    static final String ROW = "(?, ?, ?, ?, ?)";
  }

  private final String head;
  private final String row;

  BatchForm(String head, String row) {
    this.head = head;
    this.row = row;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether each row is an execution of its own. */
  boolean isBatch() {
    return row.isEmpty();
  }

  /** Whether its keys are stored already. */
  boolean changes() {
    return this == UPSERT_BATCH || this == UPDATE_BATCH;
  }

  String sql(int rows) {
    return isBatch() ? head : head + String.join(", ", Collections.nCopies(rows, row));
  }
}
