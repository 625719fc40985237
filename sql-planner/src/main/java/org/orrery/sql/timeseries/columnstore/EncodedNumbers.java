package org.orrery.sql.timeseries.columnstore;

import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.session.SessionAccess;

/**
 * Leaves out the numbers of the hypertables and chunks that TimescaleDB keeps encoded rows in, so
 * that later hypertables and chunks have the names that scripts know.
 */
public final class EncodedNumbers {

  /** The setting that is on while a dump is restored. Its sequences have skipped the numbers. */
  public static final String RESTORING = "timescaledb.restoring";

  private EncodedNumbers() {}

  /** For a hypertable that gets a columnstore. */
  public static void skipHypertable(SessionAccess session) {
    skip(session, ObjectNumbers.HYPERTABLE);
  }

  /** For a chunk that is converted. */
  static void skipChunk(SessionAccess session) {
    skip(session, ObjectNumbers.CHUNK);
  }

  private static void skip(SessionAccess session, int sequenceOid) {
    if (!session.settings().isOn(RESTORING)) {
      int _ = ObjectNumbers.next(session.catalog(), session.tables().sequences(), sequenceOid);
    }
  }
}
