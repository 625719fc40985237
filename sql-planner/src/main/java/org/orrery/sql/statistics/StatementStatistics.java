package org.orrery.sql.statistics;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.orrery.sql.parser.lexer.QueryShape;

/**
 * What {@code pg_stat_statements} shows: counts of the statements that ran, by shape. Thread-safe.
 */
public final class StatementStatistics {

  /** Shapes that are kept; the least used ones make room for others. */
  static final int SHAPES_MAX = 5000;

  /** Characters of their texts together. */
  static final int CHARACTERS_MAX = 5_000_000;

  /** One in so many is forgotten at a time. */
  private static final int FREED_SHARE = 20;

  /** The role, the database and the shape of a statement. */
  public record Key(int userOid, int databaseOid, long queryId) {}

  private final Map<Key, StatementCounters> byKey = new ConcurrentHashMap<>();

  /** No less than the texts have. */
  private long characters;

  private long evictions;
  private long resetMicros;

  StatementStatistics(long startMicros) {
    this.resetMicros = startMicros;
  }

  /** Counts a statement that has ended well. */
  public void add(
      int userOid, int databaseOid, QueryShape shape, double millis, long rows, FileUse files) {
    var key = new Key(userOid, databaseOid, shape.id());
    StatementCounters counters = byKey.get(key);
    if (counters == null) {
      makeRoom(shape.text().length());
      counters = byKey.computeIfAbsent(key, _ -> new StatementCounters(shape.text()));
    }
    counters.add(millis, rows, files);
  }

  private synchronized void makeRoom(int length) {
    while (byKey.size() >= SHAPES_MAX || characters + length > CHARACTERS_MAX) {
      characters = byKey.values().stream().mapToLong(each -> each.text().length()).sum();
      if (byKey.size() >= SHAPES_MAX || characters + length > CHARACTERS_MAX) {
        forgetLeastUsed();
      }
    }
    characters += length;
  }

  private void forgetLeastUsed() {
    var calls = new HashMap<Key, Long>();
    byKey.forEach((key, counters) -> calls.put(key, counters.counts().calls()));
    List<Key> leastUsed =
        calls.entrySet().stream()
            .sorted(Comparator.comparingLong(Map.Entry::getValue))
            .limit(Math.max(1, calls.size() / FREED_SHARE))
            .map(Map.Entry::getKey)
            .toList();
    leastUsed.forEach(byKey::remove);
    evictions++;
  }

  /** All counters. */
  public Map<Key, StatementCounters> all() {
    return Map.copyOf(byKey);
  }

  /** How often some were forgotten to make room. */
  public synchronized long evictions() {
    return evictions;
  }

  /** When everything was forgotten last, as wall µs since 1970. */
  public synchronized long resetMicros() {
    return resetMicros;
  }

  /** Forgets some. */
  public void forget(Predicate<Key> which) {
    byKey.keySet().removeIf(which);
  }

  /** Forgets everything. */
  public synchronized void reset(long nowMicros) {
    byKey.clear();
    evictions = 0;
    resetMicros = nowMicros;
  }
}
