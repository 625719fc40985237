package org.orrery.sql.node.portal;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;

/** A statement being run. Thread: the session's. */
public interface Execution extends AutoCloseable {

  /** The result's columns in text format; null for a statement that returns no rows. */
  @Nullable List<ResultColumn> columns();

  /**
   * Runs what may fail before the client is told the columns: PostgreSQL computes constants when it
   * plans, and writes all rows before it gives the first one of RETURNING.
   */
  default void begin() {}

  /** Says, before the first rows, that the client may never ask for all of them. */
  default void mayStopEarly() {}

  /** Says how many more rows the client has asked for. */
  default void need(long rowCount) {}

  /** Has a write that gives no rows send those of a rule's SELECT, as a simple query does. */
  default void showRuleRows(ResultSink sink) {}

  /** The next rows, valid until the next call; null at the end, when everything is done. */
  @Nullable Batch next();

  /**
   * The command tag once {@link #next} gave null.
   *
   * @param rows rows given to the client
   */
  String tag(long rows);

  /** Frees what is held. Idempotent. */
  @Override
  void close();
}
