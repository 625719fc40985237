package org.orrery.server.rehearsal;

import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.orrery.base.error.OrreryException;
import org.orrery.server.cluster.Engine;
import org.orrery.server.config.ServerConfig;
import org.orrery.server.engine.LocalSession;
import org.orrery.server.engine.SqlEngine;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs two small engines in memory on a node that follows, the second after the first one's crash.
 * Taking over then finds its classes loaded, which is most of a first engine's start.
 */
public final class Standby {

  private static final Logger LOG = LoggerFactory.getLogger(Standby.class);

  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE plain (id int PRIMARY KEY, amount bigint NOT NULL, note text)",
          "CREATE TABLE series (time timestamptz NOT NULL, device text, value float8)",
          "SELECT create_hypertable('series', 'time')");

  private static final List<String> WORK =
      List.of(
          "INSERT INTO plain VALUES (1, 1, 'a') ON CONFLICT (id) DO UPDATE SET amount = 2",
          "INSERT INTO series VALUES (now(), 'a', 1.5)",
          "BEGIN; UPDATE plain SET amount = amount + 1 WHERE id = 1; DELETE FROM series WHERE value"
              + " < 0; INSERT INTO series SELECT now(), note, amount FROM plain; COMMIT",
          "SELECT device, count(*), max(value) FROM series GROUP BY device ORDER BY device");

  private Standby() {}

  /** As {@link Engine.Maker#rehearse}. What taking over needs comes first. */
  public static void rehearse(ServerConfig node, ClusterAccess cluster, BooleanSupplier awaitTurn) {
    LOG.info("standby.rehearses");
    var files = new MemoryFiles();
    var config =
        new ServerConfig(
            node.dataDirectory(), files, node.settings(), null, node.build(), () -> {});
    try {
      // Native libraries may have to be unpacked there.
      node.files().createDirectories(SqlEngine.TEMPORARY);
      run(config, cluster, awaitTurn, SCHEMA, _ -> {});
      run(config, cluster, awaitTurn, List.of(), engine -> engine.warmUp(awaitTurn));
    } catch (IOException | OrreryException e) {
      // Taking over works without, only slower.
      LOG.warn("standby.failed: {}", e.getMessage());
    }
  }

  private static void run(
      ServerConfig config,
      ClusterAccess cluster,
      BooleanSupplier awaitTurn,
      List<String> first,
      Consumer<SqlEngine> last) {
    if (!awaitTurn.getAsBoolean()) {
      return;
    }
    SqlEngine engine = SqlEngine.start(config, config.files(), cluster, () -> null);
    try (LocalSession session = engine.openSession()) {
      Stream.concat(first.stream(), WORK.stream())
          .takeWhile(_ -> awaitTurn.getAsBoolean())
          .forEach(session::execute);
      last.accept(engine);
    } finally {
      engine.abandon();
    }
  }
}
