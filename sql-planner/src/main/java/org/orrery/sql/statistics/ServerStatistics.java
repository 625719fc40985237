package org.orrery.sql.statistics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** All counts of a node. They begin at 0 with the server. Thread-safe. */
public final class ServerStatistics {

  private final long startMicros;
  private final Map<Integer, DatabaseCounters> databases = new ConcurrentHashMap<>();

  /** The sums of the databases that were dropped, so that the server's totals never fall. */
  private final DatabaseCounters dropped;

  private final StatementStatistics statements;
  private final StatementLatencies latencies = new StatementLatencies();
  private final LongAdder checkpoints = new LongAdder();

  private final Map<String, Long> resetMicros = new ConcurrentHashMap<>();

  /** Counts from now on, as wall µs since 1970. */
  public ServerStatistics(long startMicros) {
    this.startMicros = startMicros;
    this.dropped = new DatabaseCounters(startMicros);
    this.statements = new StatementStatistics(startMicros);
  }

  /** When the server started, as wall µs since 1970. */
  public long startMicros() {
    return startMicros;
  }

  /** Lets the counts of a part of the server, such as {@code bgwriter}, begin anew. */
  public void reset(String part, long nowMicros) {
    resetMicros.put(part, nowMicros);
    if (part.equals("bgwriter")) {
      checkpoints.reset();
    }
  }

  /** Since when a part of the server counts, as wall µs since 1970. */
  public long resetMicros(String part) {
    return resetMicros.getOrDefault(part, startMicros);
  }

  /** The counters of statements. */
  public StatementStatistics statements() {
    return statements;
  }

  /** How long clients' statements took. */
  public StatementLatencies latencies() {
    return latencies;
  }

  /** The counts of all databases that had a session; the dropped ones are one of them. */
  public List<DatabaseCounters> databases() {
    return Stream.concat(Stream.of(dropped), databases.values().stream()).toList();
  }

  /** Keeps only the sums of a database that was dropped. */
  public void forget(int databaseOid) {
    DatabaseCounters counters = databases.remove(databaseOid);
    if (counters != null) {
      dropped.add(counters);
    }
  }

  /** Counts a checkpoint that a client asked for. */
  public void addCheckpoint() {
    checkpoints.increment();
  }

  /** Checkpoints that clients asked for. */
  public long checkpoints() {
    return checkpoints.sum();
  }

  /** The counters of a database, by its OID. */
  public DatabaseCounters database(int oid) {
    return databases.computeIfAbsent(oid, _ -> new DatabaseCounters(startMicros));
  }
}
