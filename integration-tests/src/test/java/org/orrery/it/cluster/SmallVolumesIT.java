package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.it.harness.OrreryCluster.NAMES;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.SmallVolume;

/** Each node on a volume of its own, which others fill. Needs to mount small file systems. */
@Timeout(1800)
@Lengthy
class SmallVolumesIT {

  private static final int MEGABYTES = 768;

  @Test
  void oneFullVolumeStopsNobodyAndTwoRefuseRowsOnly() throws IOException, SQLException {
    try (var a = SmallVolume.mount(MEGABYTES);
        var b = SmallVolume.mount(MEGABYTES);
        var c = SmallVolume.mount(MEGABYTES);
        var cluster = new OrreryCluster("512m")) {
      List<SmallVolume> volumes = List.of(a, b, c);
      cluster.startAll(
          name ->
              cluster.start(
                  name,
                  volumes.get(NAMES.indexOf(name)).path().resolve("data"),
                  Map.of(),
                  cluster.options(name, NAMES)));
      try (var clients = new Workloads(cluster, NAMES)) {
        var _ =
            cluster.ask(
                "a",
                "CREATE TABLE ballast AS SELECT md5(n::text) FROM generate_series(1, 50000) n");
        clients.awaitProgress();
        String first = cluster.leader();

        volumes.get(NAMES.indexOf(first)).fill(0);

        OrreryCluster.eventually("another leader", () -> !cluster.leader().equals(first));
        clients.awaitProgress();
        String leader = cluster.leader();
        String second =
            cluster.others(first).stream().filter(name -> !name.equals(leader)).toList().getFirst();

        try (var inserts = new LongInserts(cluster, second)) {
          volumes.get(NAMES.indexOf(second)).fill(8);
          OrreryCluster.eventually("refused rows", () -> refusesRows(cluster, leader));
          OrreryCluster.eventually(
              "refused packed rows", () -> inserts.outcome().equals("53100 packed"));
          assertThat(cluster.answer(first, "SELECT sum(balance) FROM accounts"))
              .containsExactly("1100");
          var _ = cluster.ask(leader, "DROP TABLE ballast");

          for (SmallVolume volume : volumes) {
            volume.free();
          }
          clients.awaitProgress();
          cluster.awaitWhole();
          OrreryCluster.eventually("packed rows", () -> inserts.outcome().equals("00000 packed"));
          inserts.verify();
        }
        copyToFullVolume(cluster, first, volumes.get(NAMES.indexOf(first)), clients);
        clients.verify(first);
        assertThat(cluster.ask(first, "SELECT to_regclass('ballast')")).containsExactly("null");
      }
    }
  }

  /**
   * Empties a follower, and leaves it room for a part of the copy only. The leader dies before the
   * copy has ended, and in the end the copy leads.
   */
  private static void copyToFullVolume(
      OrreryCluster cluster, String name, SmallVolume volume, Workloads clients)
      throws IOException, SQLException {
    cluster.node(name).wipe();
    volume.fill(24);
    cluster.node(name).start();
    String state = "SELECT state FROM orrery.cluster WHERE node = '" + name + "'";
    OrreryCluster.eventually("a full node", () -> cluster.ask(name, state).contains("full"));
    clients.awaitProgress();

    String leader = cluster.leader();
    cluster.node(leader).kill();
    volume.free();
    clients.awaitProgress();
    cluster.node(leader).start();
    cluster.awaitWhole();
    String drain =
        "SELECT orrery.drain(node) FROM orrery.cluster WHERE is_leader AND node <> '" + name + "'";
    OrreryCluster.eventually("the copy leads", () -> cluster.ask(name, drain).isEmpty());
  }

  private static boolean refusesRows(OrreryCluster cluster, String node) {
    try {
      var _ = cluster.ask(node, "BEGIN; INSERT INTO numbered VALUES (0); ROLLBACK");
      return false;
    } catch (SQLException e) {
      return "53100".equals(e.getSQLState());
    }
  }
}
