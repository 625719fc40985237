package org.orrery.sql.statistics;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a session's present transaction has read, written and called. All of it counts for the
 * database as well. Thread-safe.
 */
public final class TransactionCounters {

  private final DatabaseCounters database;
  private final Map<Integer, RowCounters> tables = new ConcurrentHashMap<>();
  private final Map<Integer, ReadCounters> reads = new ConcurrentHashMap<>();
  private final Map<Integer, CallCounters> routines = new ConcurrentHashMap<>();

  public TransactionCounters(DatabaseCounters database) {
    this.database = database;
  }

  /** Begins anew, for the next transaction. */
  public void clear() {
    clear(tables);
    clear(reads);
    clear(routines);
  }

  /** Even an empty map is cleared bucket by bucket. */
  private static void clear(Map<Integer, ?> counters) {
    if (!counters.isEmpty()) {
      counters.clear();
    }
  }

  /** Reads of one table, by its OID, that went by none of its indexes. */
  public ReadCounters scansOf(int tableOid) {
    return reads.computeIfAbsent(tableOid, oid -> new ReadCounters(database.scansOf(oid)));
  }

  /** Reads that went by one index, by its OID. */
  public ReadCounters lookupsBy(int indexOid) {
    return reads.computeIfAbsent(indexOid, oid -> new ReadCounters(database.lookupsBy(oid)));
  }

  /** Rows written of one table, by its OID. */
  public RowCounters table(int tableOid) {
    return tables.computeIfAbsent(tableOid, oid -> new RowCounters(database.table(oid)));
  }

  /** Returns what takes back the written rows that are counted from now on. */
  public Runnable markWrites() {
    var before = new HashMap<Integer, RowCounters>();
    tables.forEach((oid, rows) -> before.put(oid, rows.copy()));
    return () ->
        tables.forEach(
            (oid, rows) -> rows.returnTo(before.getOrDefault(oid, new RowCounters(null))));
  }

  /** Whether statements have written any rows. */
  public boolean hasWritten() {
    return tables.keySet().stream().anyMatch(this::hasWritten);
  }

  /** Whether statements have written rows of a table, by its OID. */
  public boolean hasWritten(int tableOid) {
    RowCounters rows = tables.get(tableOid);
    return rows != null && rows.inserted() + rows.updated() + rows.deleted() > 0;
  }

  /** Counts a call of a routine, as {@link CallCounters#add} does. */
  public void addCall(int routineOid, long wholeNanos, long ownNanos) {
    routines.computeIfAbsent(routineOid, _ -> new CallCounters()).add(wholeNanos, ownNanos);
    database.callsOf(routineOid).add(wholeNanos, ownNanos);
  }

  /** The routines whose calls were counted, by OID. */
  public Map<Integer, CallCounters> routines() {
    return Collections.unmodifiableMap(routines);
  }
}
