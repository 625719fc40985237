package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.GoldenFile;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.Outcome;

/**
 * Data directories of earlier builds, each from a server that was killed with rows in its log and
 * in segments. {@code upgrade/….sql} says what must still be there.
 */
class UpgradeIT {

  @TempDir private Path directory = Path.of("");

  @Test
  void aDirectoryWithTheCatalogsFormat16OpensWithAllItHas() throws Exception {
    opensWhole("catalog-16");
  }

  @Test
  void whatWasGrantedAndStoredMeansTheSame() throws Exception {
    opensWhole("rights");
  }

  @Test
  @Lengthy
  void aDirectoryOfTheReleasedVersionFoundsAClusterThatOutlivesIt() throws Exception {
    unpack("rights");

    try (var cluster = new OrreryCluster("512m")) {
      cluster.startAll(
          name ->
              cluster.start(
                  name,
                  name.equals("b") ? directory : cluster.home().resolve(name),
                  Map.of(),
                  cluster.options(name, OrreryCluster.NAMES)));
      cluster.node("b").kill();

      assertThat(differences(cluster.node(cluster.leader()), "rights")).isEmpty();
    }
  }

  private void opensWhole(String name) throws Exception {
    unpack(name);

    try (OrreryServer server = OrreryServer.startIn(directory, "512m")) {
      assertThat(differences(server, name)).isEmpty();
      server.kill();
      server.start();
      assertThat(differences(server, name)).as("after another kill").isEmpty();
    }
  }

  private static List<String> differences(OrreryServer server, String name) throws Exception {
    try (Connection connection = connect(server)) {
      return GoldenFile.of("upgrade/" + name + ".sql")
          .differences(sql -> Outcome.ofAll(connection, sql));
    }
  }

  private static Connection connect(OrreryServer server) throws SQLException {
    return DriverManager.getConnection(server.url());
  }

  private void unpack(String name) throws IOException {
    try (var zip =
        new ZipInputStream(
            requireNonNull(UpgradeIT.class.getResourceAsStream("upgrade/" + name + ".zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(requireNonNull(file.getParent()));
        Files.copy(zip, file);
      }
    }
  }
}
