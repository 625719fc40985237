package org.orrery.sql.statistics;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts of one database. Thread-safe. */
public final class DatabaseCounters {

  private final SessionCounters sessions = new SessionCounters();
  private final LongAdder temporaryFiles = new LongAdder();
  private final LongAdder temporaryBytes = new LongAdder();
  private final LongAdder committed = new LongAdder();
  private final LongAdder rolledBack = new LongAdder();
  private final LongAdder deadlocks = new LongAdder();
  private final RowCounters rows = new RowCounters(null);
  private final Map<Integer, RowCounters> tables = new ConcurrentHashMap<>();
  private final ReadCounters scans = new ReadCounters(null);
  private final ReadCounters lookups = new ReadCounters(null);

  /** The counters of reads, by the OID of a table or an index. */
  private final Map<Integer, ReadCounters> reads = new ConcurrentHashMap<>();

  private final Map<Integer, CallCounters> routines = new ConcurrentHashMap<>();

  /** When the relations were created that the server did not find at its start, by OID. */
  private final Map<Integer, Long> creations = new ConcurrentHashMap<>();

  private volatile long beginMicros;

  /** Counts from now on, as wall µs since 1970. */
  DatabaseCounters(long beginMicros) {
    this.beginMicros = beginMicros;
  }

  /** Begins anew. */
  public void reset(long nowMicros) {
    beginMicros = nowMicros;
    sessions.reset();
    temporaryFiles.reset();
    temporaryBytes.reset();
    committed.reset();
    rolledBack.reset();
    deadlocks.reset();
    rows.reset();
    tables.values().forEach(RowCounters::reset);
    scans.reset();
    lookups.reset();
    reads.values().forEach(ReadCounters::reset);
    routines.clear();
  }

  /** Begins anew with one table or index, by its OID. */
  public void resetRelation(int oid, long nowMicros) {
    beginMicros = nowMicros;
    RowCounters written = tables.get(oid);
    if (written != null) {
      written.reset();
    }
    ReadCounters read = reads.get(oid);
    if (read != null) {
      read.reset();
    }
  }

  /** Begins anew with one routine, by its OID. */
  public void resetRoutine(int oid, long nowMicros) {
    beginMicros = nowMicros;
    routines.remove(oid);
  }

  /** A table or index is gone, by its OID, which no other gets; what it has added to sums stays. */
  public void forget(int oid) {
    tables.remove(oid);
    reads.remove(oid);
    creations.remove(oid);
  }

  /** Notes when a relation was created, as wall µs since 1970. */
  public void created(int oid, long micros) {
    creations.put(oid, micros);
  }

  /** When a relation was created; 0 if that was before the server's start. */
  public long createdMicros(int oid) {
    return creations.getOrDefault(oid, 0L);
  }

  /** Since when it counts, as wall µs since 1970. */
  public long beginMicros() {
    return beginMicros;
  }

  /** Counts temporary files that a session has written. */
  public void add(FileUse use) {
    temporaryFiles.add(use.files());
    temporaryBytes.add(use.writtenBytes());
  }

  public long temporaryFiles() {
    return temporaryFiles.sum();
  }

  public long temporaryBytes() {
    return temporaryBytes.sum();
  }

  /** Counts a transaction that has ended. */
  public void transactionEnded(boolean isCommitted) {
    (isCommitted ? committed : rolledBack).increment();
  }

  /** Counts a statement that was ended to resolve a deadlock. */
  public void deadlocked() {
    deadlocks.increment();
  }

  public SessionCounters sessions() {
    return sessions;
  }

  /** Committed transactions, including read-only transactions. */
  public long committed() {
    return committed.sum();
  }

  /** Transactions that were rolled back. */
  public long rolledBack() {
    return rolledBack.sum();
  }

  /** Deadlocks. */
  public long deadlocks() {
    return deadlocks.sum();
  }

  /** Rows written of all tables together. */
  public RowCounters rows() {
    return rows;
  }

  /** Reads of all tables by none of their indexes. */
  public ReadCounters scans() {
    return scans;
  }

  /** Reads by all indexes. */
  public ReadCounters lookups() {
    return lookups;
  }

  /** Reads of one table, by its OID, that went by none of its indexes. */
  public ReadCounters scansOf(int tableOid) {
    return reads.computeIfAbsent(tableOid, _ -> new ReadCounters(scans));
  }

  /** Reads that went by one index, by its OID; rows are those found. */
  public ReadCounters lookupsBy(int indexOid) {
    return reads.computeIfAbsent(indexOid, _ -> new ReadCounters(lookups));
  }

  /** Rows written of one table, by its OID; a hypertable counts the rows of its chunks. */
  public RowCounters table(int oid) {
    return tables.computeIfAbsent(oid, _ -> new RowCounters(rows));
  }

  /** Calls of one routine, by its OID. */
  public CallCounters callsOf(int routineOid) {
    return routines.computeIfAbsent(routineOid, _ -> new CallCounters());
  }

  /** The routines whose calls were counted, by OID; some may be gone. */
  public Map<Integer, CallCounters> routines() {
    return Collections.unmodifiableMap(routines);
  }

  /** Counts the transactions and written rows of another database too. */
  void add(DatabaseCounters other) {
    committed.add(other.committed.sum());
    rolledBack.add(other.rolledBack.sum());
    deadlocks.add(other.deadlocks.sum());
    rows.addInserted(other.rows.inserted());
    rows.addUpdated(other.rows.updated());
    rows.addDeleted(other.rows.deleted());
  }
}
