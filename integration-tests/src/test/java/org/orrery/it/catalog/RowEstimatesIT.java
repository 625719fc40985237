package org.orrery.it.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.orrery.bench.target.Jdbc.execute;
import static org.orrery.bench.target.Jdbc.text;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.orrery.bench.process.OrreryServer;

/** Applications count rows by {@code pg_class.reltuples}, and never run ANALYZE. */
class RowEstimatesIT {

  private static final String ESTIMATES =
      """
      SELECT string_agg(relname || ' ' || reltuples, ', ' ORDER BY relname) FROM pg_class
      WHERE relnamespace IN ('public'::regnamespace, pg_my_temp_schema()) AND relkind <> 'v'
      """;

  private static final String OF_CHUNKS =
      "SELECT sum(reltuples) FROM pg_class WHERE oid IN (SELECT show_chunks('readings'))";

  @Test
  void estimatesFollowTheRowsOnceTheTablesAreOlderThanANap() throws SQLException {
    try (OrreryServer server = OrreryServer.start("256m");
        Connection session = DriverManager.getConnection(server.url())) {
      execute(
          session,
          "CREATE TABLE orders (id int PRIMARY KEY)",
          "CREATE TABLE lines (id int) PARTITION BY RANGE (id)",
          "CREATE TABLE early_lines PARTITION OF lines DEFAULT",
          "CREATE TEMPORARY TABLE draft (id int)",
          "CREATE TABLE readings (time int NOT NULL)",
          "SELECT create_hypertable('readings', by_range('time', 100), create_default_indexes =>"
              + " false)",
          "INSERT INTO orders SELECT generate_series(1, 3000)",
          "INSERT INTO lines SELECT generate_series(1, 70)",
          "INSERT INTO draft SELECT generate_series(1, 90)",
          "INSERT INTO readings SELECT generate_series(1, 250)");
      assertThat(text(session, ESTIMATES))
          .isEqualTo("draft -1, early_lines -1, lines -1, orders -1, orders_pkey 0, readings -1");
      assertThat(text(session, OF_CHUNKS)).isEqualTo("-3");

      execute(session, "ALTER SYSTEM SET autovacuum_naptime = 1", "SELECT pg_reload_conf()");
      await().until(() -> text(session, OF_CHUNKS), "250"::equals);
      assertThat(text(session, ESTIMATES))
          .isEqualTo(
              "draft -1, early_lines 70, lines -1, orders 3000, orders_pkey 3000, readings -1");
      String withPages =
          "SELECT relpages FROM pg_class WHERE relname = 'orders'"
              + " AND relpages = (SELECT ceil(pg_relation_size('orders') / 8192.0)::int)";
      assertThat(Integer.parseInt(text(session, withPages))).isPositive();

      execute(session, "ANALYZE orders", "DELETE FROM orders WHERE id > 1000");
      await().until(() -> text(session, ESTIMATES), shown -> shown.contains("orders 1000,"));
    }
  }

  @Test
  void estimatesAreThereAtOnceAfterAStart() throws SQLException {
    try (OrreryServer server = OrreryServer.start("256m")) {
      try (Connection session = DriverManager.getConnection(server.url())) {
        execute(session, "CREATE TABLE orders AS SELECT generate_series(1, 300) AS id");
      }
      server.kill();
      server.start();
      try (Connection session = DriverManager.getConnection(server.url())) {
        assertThat(text(session, ESTIMATES)).isEqualTo("orders 300");
      }
    }
  }
}
