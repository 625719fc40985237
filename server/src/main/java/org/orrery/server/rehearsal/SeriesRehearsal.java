package org.orrery.server.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Instant;
import java.util.Enumeration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.orrery.server.engine.LocalSession;

/**
 * The part of the {@link Rehearsal} that devices and dashboards play: hypertables and their
 * queries.
 */
final class SeriesRehearsal {
  private static final int HOSTS = 50;
  private static final int STEPS = 4_000;
  private static final int STEPS_AT_ONCE = 40;
  private static final int STEP_SECONDS = 10;
  private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");

  private static final List<String> SCHEMA =
      List.of(
          "DROP SCHEMA IF EXISTS rehearsal CASCADE",
          "CREATE SCHEMA rehearsal",
          "CREATE TABLE rehearsal.cpu (time timestamptz NOT NULL, host text NOT NULL,"
              + " busy double precision, idle bigint, note text)",
          "SELECT create_hypertable('rehearsal.cpu', 'time',"
              + " chunk_time_interval => interval '2 hours')",
          "CREATE UNIQUE INDEX ON rehearsal.cpu (host, time DESC)",
          "ALTER TABLE rehearsal.cpu SET (timescaledb.enable_columnstore,"
              + " timescaledb.segmentby = 'host', timescaledb.orderby = 'time')",
          "CREATE TABLE rehearsal.load (time timestamptz NOT NULL, host_id int, host text, used"
              + " float8, waited float8)",
          "SELECT create_hypertable('rehearsal.load', 'time', chunk_time_interval => interval '8"
              + " hours')",
          "CREATE INDEX ON rehearsal.load (host_id, time DESC)",
          "CREATE TABLE rehearsal.hosts (host text PRIMARY KEY, rack int, id int UNIQUE)",
          "INSERT INTO rehearsal.hosts SELECT 'host_' || i, i % 7, i FROM generate_series(0, "
              + (HOSTS - 1)
              + ") i",
          "CREATE MATERIALIZED VIEW rehearsal.hourly WITH (timescaledb.continuous) AS"
              + " SELECT time_bucket('1 hour', time) AS hour, host, avg(busy) AS avg_busy,"
              + " max(busy) AS max_busy, min(idle) AS min_idle FROM rehearsal.cpu"
              + " GROUP BY hour, host WITH NO DATA");

  /** With a host, and two times an hour apart. */
  private static final List<String> SHORT =
      List.of(
          "SELECT time_bucket('1 minute', time) AS minute, max(busy) FROM rehearsal.cpu"
              + " WHERE host IN ('%1$s') AND time >= '%2$s' AND time < '%3$s'"
              + " GROUP BY minute ORDER BY minute",
          "SELECT time_bucket('1 minute', time) AS minute, max(busy), min(busy), max(idle),"
              + " avg(idle), count(*) FROM rehearsal.cpu WHERE host IN ('%1$s', 'host_7')"
              + " AND time >= '%2$s' AND time < '%3$s' GROUP BY minute ORDER BY minute",
          "SELECT * FROM rehearsal.cpu WHERE host = '%1$s' AND time > '%2$s' AND time <= '%3$s'"
              + " ORDER BY time DESC LIMIT 10",
          "SELECT time_bucket('1 hour', time) AS hour, max(busy), max(idle) FROM rehearsal.cpu"
              + " WHERE host IN (SELECT host FROM rehearsal.hosts WHERE host IN ('%1$s', 'host_9'))"
              + " AND time >= '%2$s' AND time < '%3$s' GROUP BY hour ORDER BY hour",
          "SELECT * FROM rehearsal.cpu WHERE busy > 90.0 AND time >= '%2$s' AND time < '%3$s'"
              + " AND host IN ('%1$s')",
          "SELECT time_bucket('1 minute', time) AS minute, max(used), max(waited) FROM"
              + " rehearsal.load WHERE host_id IN (SELECT id FROM rehearsal.hosts WHERE host IN"
              + " ('%1$s')) AND time >= '%2$s' AND time < '%3$s' GROUP BY minute ORDER BY minute",
          "SELECT time_bucket('1 hour', time) AS hour, max(used), min(waited) FROM rehearsal.load"
              + " WHERE host_id IN (SELECT id FROM rehearsal.hosts WHERE host IN ('%1$s', 'host_9',"
              + " 'host_31')) AND time >= '%2$s' GROUP BY hour ORDER BY hour",
          "SELECT * FROM rehearsal.load WHERE used > 60.0 AND time >= '%2$s' AND time < '%3$s' AND"
              + " host_id IN (SELECT id FROM rehearsal.hosts WHERE host IN ('%1$s'))",
          "SELECT time_bucket('1 minute', time) AS minute, max(used) FROM rehearsal.load WHERE time"
              + " < '%3$s' GROUP BY minute ORDER BY minute DESC LIMIT 5",
          "SELECT DISTINCT ON (h.host) newest.* FROM rehearsal.hosts h JOIN LATERAL (SELECT * FROM"
              + " rehearsal.load WHERE host_id = h.id ORDER BY time DESC LIMIT 1) newest ON true"
              + " ORDER BY h.host, newest.time DESC",
          "SELECT host_id, max(time), last(host, time), last(used, time) FROM rehearsal.load GROUP"
              + " BY host_id",
          "INSERT INTO rehearsal.cpu VALUES ('%2$s'::timestamptz + interval '1 ms', '%1$s', 1.5, 2,"
              + " NULL)",
          "UPDATE rehearsal.hosts SET rack = rack + 1 WHERE host = '%1$s' AND id > 0");

  /** With a minute, which moves the edges of their ranges. */
  private static final List<String> LONG =
      List.of(
          "SELECT time_bucket('1 hour', time) AS hour, host, avg(busy), max(idle)"
              + " FROM rehearsal.cpu GROUP BY hour, host ORDER BY hour, host",
          "WITH hourly AS (SELECT time_bucket('1 hour', time) AS hour, host, avg(busy) AS busy FROM"
              + " rehearsal.cpu WHERE time >= '2020-01-01 00:%1$d' AND time < '2020-01-01 09:%1$d'"
              + " GROUP BY 1, 2) SELECT hour, rack, h.host, busy FROM hourly JOIN rehearsal.hosts h"
              + " USING (host) ORDER BY hour, h.host",
          "SELECT * FROM rehearsal.cpu WHERE busy > 90.0 AND time >= '2020-01-01 00:%1$d'"
              + " AND time < '2020-01-01 09:%1$d'",
          "SELECT time_bucket('1 minute', time) AS minute, max(busy) FROM rehearsal.cpu"
              + " WHERE time < '2020-01-01 09:%1$d' GROUP BY minute ORDER BY minute DESC LIMIT 5",
          "WITH hourly AS (SELECT time_bucket('1 hour', time) AS hour, host_id, avg(used) AS used,"
              + " avg(waited) AS waited FROM rehearsal.load WHERE time >= '2020-01-01 00:%1$d' AND"
              + " time < '2020-01-01 09:%1$d' GROUP BY 1, 2) SELECT hour, h.host, used, waited FROM"
              + " hourly JOIN rehearsal.hosts h ON h.id = host_id ORDER BY hour, h.host",
          "SELECT * FROM rehearsal.load WHERE used > 70.0 AND time >= '2020-01-01 00:%1$d'",
          "SELECT DISTINCT ON (host) * FROM rehearsal.cpu ORDER BY host, time DESC",
          "SELECT h.rack, count(*), last(c.busy, c.time) FROM rehearsal.cpu c"
              + " JOIN rehearsal.hosts h USING (host) WHERE c.busy > 90 GROUP BY h.rack",
          "SELECT time_bucket_gapfill('10 minutes', time) AS slot, locf(avg(busy))"
              + " FROM rehearsal.cpu WHERE time >= '2020-01-01' AND time < '2020-01-02'"
              + " GROUP BY slot ORDER BY slot",
          "SELECT c.relname, n.nspname, a.attname, format_type(a.atttypid, a.atttypmod)"
              + " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
              + " JOIN pg_attribute a ON a.attrelid = c.oid"
              + " WHERE n.nspname = 'rehearsal' AND a.attnum > 0 ORDER BY 1, a.attnum");

  /** Each for one row in a hundred, with a number below that. */
  private static final List<String> CHANGES =
      List.of(
          "UPDATE rehearsal.cpu SET busy = busy + 1 WHERE idle %% 100 = %d",
          "INSERT INTO rehearsal.cpu SELECT * FROM rehearsal.cpu WHERE idle %% 100 = %d ON CONFLICT"
              + " (host, time) DO UPDATE SET busy = excluded.busy, idle = excluded.idle",
          "DELETE FROM rehearsal.cpu WHERE idle %% 100 = %d");

  private SeriesRehearsal() {}

  /**
   * Makes the schema {@code rehearsal} with tables of sealed rows.
   *
   * @param goesOn is asked before each short piece of the work, and may wait
   */
  static void load(LocalSession session, BooleanSupplier goesOn) {
    for (String statement : SCHEMA) {
      if (!goesOn.getAsBoolean()) {
        return;
      }
      session.execute(statement);
    }
    session.copy("COPY rehearsal.cpu FROM STDIN", steps(SeriesRehearsal::addRow, goesOn));
    session.copy("COPY rehearsal.load FROM STDIN", steps(SeriesRehearsal::addWanderingRow, goesOn));
    if (goesOn.getAsBoolean()) {
      session.execute("CHECKPOINT");
    }
  }

  /** Computes the continuous aggregate anew, which leaves merging something to do. */
  static void refresh(Rehearsal.Statements statements) {
    statements.execute(
        "CALL refresh_continuous_aggregate('rehearsal.hourly', NULL, NULL, force => true)", false);
  }

  /** Asks the short statements so many times, then the long ones. */
  static void run(Rehearsal.Statements statements, int shortRounds, int longRounds) {
    for (int round = 0; round < shortRounds; round++) {
      Instant from = BEGIN.plusSeconds((long) round * STEP_SECONDS);
      for (String query : SHORT) {
        String sql = query.formatted("host_" + round % HOSTS, from, from.plusSeconds(3600));
        statements.execute(sql, round % 2 == 0);
      }
    }
    for (int round = 0; round < longRounds; round++) {
      boolean isPrepared = round % 2 == 0;
      int minute = 10 + 7 * round % 50;
      LONG.forEach(query -> statements.execute(query.formatted(minute), isPrepared));
      for (String change : CHANGES) {
        statements.execute(change.formatted(round), isPrepared);
      }
    }
  }

  /** Writes the columns behind the time in COPY's text format. */
  private interface RowText {
    void add(int step, int host, StringBuilder text);
  }

  /** The rows of all steps, made while they are read. */
  @SuppressWarnings("JdkObsolete") // a SequenceInputStream takes nothing else
  private static InputStream steps(RowText rows, BooleanSupplier goesOn) {
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          private int step;

          @Override
          public boolean hasMoreElements() {
            return step < STEPS && goesOn.getAsBoolean();
          }

          @Override
          public InputStream nextElement() {
            var text = new StringBuilder();
            for (int end = step + STEPS_AT_ONCE; step < end; step++) {
              String time = BEGIN.plusSeconds((long) step * STEP_SECONDS).toString();
              for (int host = 0; host < HOSTS; host++) {
                rows.add(step, host, text.append(time).append('\t'));
                text.append('\n');
              }
            }
            return new ByteArrayInputStream(text.toString().getBytes(UTF_8));
          }
        });
  }

  /** Whole numbers that wander, as measurements do. */
  private static void addWanderingRow(int step, int host, StringBuilder text) {
    double wave = 30 * Math.sin(host + step / 90.0) + 1.5 * Math.sin((double) step * step + host);
    text.append(host).append("\thost_").append(host).append('\t').append(50 + (int) wave);
    text.append('\t').append((int) Math.abs(wave / 2));
  }

  private static void addRow(int step, int host, StringBuilder text) {
    int value = (step * 31 + host * 17) % 1000;
    text.append("host_")
        .append(host)
        .append('\t')
        .append(value / 10)
        .append('.')
        .append(value % 10);
    text.append('\t').append(1000 - value).append('\t');
    text.append(value % 10 == 0 ? "note " + value : "\\N");
  }
}
