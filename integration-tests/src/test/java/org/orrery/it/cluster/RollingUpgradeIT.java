package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.OrreryCluster.NAMES;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.it.harness.OrreryCluster;

/**
 * Nodes are upgraded one after the other while clients work. The next version is a copy of today's
 * jar in which only {@link Version#current} is replaced.
 */
@Timeout(1800)
@Lengthy
class RollingUpgradeIT {
  private static final int PROTOCOL = Version.current("").protocol();

  /** The property with the path of the last release's jar, which must know clusters. */
  private static final String EARLIER_JAR = "orrery.it.earlier.jar";

  @Test
  void nodesOfTheNextVersionReplaceTodaysOneByOne() throws IOException, SQLException {
    try (OrreryCluster cluster = OrreryCluster.start("512m");
        var clients = new Workloads(cluster, NAMES)) {
      Path next = jar(cluster, new Version("next", PROTOCOL + 1, PROTOCOL));
      Path tooNew = jar(cluster, new Version("far", PROTOCOL + 2, PROTOCOL + 1));

      assertThat(cluster.node("c").stop()).isZero();
      assertThatThrownBy(() -> cluster.node("c").startFrom(tooNew))
          .hasMessageContaining("version far cannot work with version");
      cluster.node("c").startFrom(next);
      cluster.awaitWhole();
      clients.awaitProgress();

      upgrade(cluster, "a", next, clients);
      OrreryCluster.eventually(
          "a new node leads", () -> cluster.ask("a", "SELECT orrery.drain('b')").contains("f"));
      String choice = "SELECT set_replication_factor('batches', 3)";
      assertThatThrownBy(() -> cluster.ask("a", choice))
          .hasMessageContaining("until node \"b\" is upgraded");
      long olderBytes = bytesOfFloats(cluster, "a", "before_upgrade");
      upgrade(cluster, "b", next, clients);
      assertThat(bytesOfFloats(cluster, "a", "after_upgrade")).isLessThan(olderBytes / 4);

      assertThat(cluster.answer("a", choice)).hasSize(1);
      clients.verify("b");

      String leader = cluster.leader();
      cluster.node(leader).kill();
      assertThat(bytesOfFloats(cluster, leader.equals("a") ? "b" : "a", "after_failover"))
          .isLessThan(olderBytes / 4);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = EARLIER_JAR, matches = ".+")
  void nodesOfThisVersionReplaceAnEarlierOnesOneByOne() throws SQLException {
    Path earlier = Path.of(System.getProperty(EARLIER_JAR));
    try (OrreryCluster cluster = OrreryCluster.start("512m", earlier);
        var clients = new Workloads(cluster, NAMES)) {
      for (String name : NAMES.reversed()) {
        clients.awaitProgress();
        upgrade(cluster, name, OrreryServer.jar(), clients);
      }
      clients.awaitProgress();

      clients.verify("a");
    }
  }

  /** The size of a new table that is small only in the newest format of segments. */
  private static long bytesOfFloats(OrreryCluster cluster, String node, String table) {
    var _ =
        cluster.answer(
            node,
            "CREATE TABLE IF NOT EXISTS "
                + table
                + " AS SELECT (g * 37 % 1000 / 10.0)::real FROM generate_series(1, 100000) g");
    var _ = cluster.answer(node, "CHECKPOINT");
    return Long.parseLong(cluster.answer(node, "SELECT pg_table_size('" + table + "')").getFirst());
  }

  private static void upgrade(OrreryCluster cluster, String name, Path jar, Workloads clients) {
    assertThat(cluster.node(name).stop()).isZero();
    clients.awaitProgress();
    cluster.node(name).startFrom(jar);
    cluster.awaitWhole();
  }

  private static Path jar(OrreryCluster cluster, Version version) throws IOException {
    Path jar = Files.copy(OrreryServer.jar(), cluster.home().resolve(version.name() + ".jar"));
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      Path file = entries.getPath(Version.class.getName().replace('.', '/') + ".class");
      ClassTransform replacement =
          ClassTransform.transformingMethods(
              method -> method.methodName().equalsString("current"),
              (method, element) -> {
                if (element instanceof CodeModel) {
                  method.withCode(code -> giving(version, code));
                } else {
                  method.with(element);
                }
              });
      ClassFile classes = ClassFile.of();
      Files.write(
          file, classes.transformClass(classes.parse(Files.readAllBytes(file)), replacement));
    }
    return jar;
  }

  /** Writes {@code return new Version(name, protocol, protocolMin)}. */
  private static void giving(Version version, CodeBuilder code) {
    ClassDesc type = ClassDesc.of(Version.class.getName());
    code.new_(type)
        .dup()
        .loadConstant(version.name())
        .loadConstant(version.protocol())
        .loadConstant(version.protocolMin())
        .invokespecial(
            type,
            ConstantDescs.INIT_NAME,
            MethodTypeDesc.of(
                ConstantDescs.CD_void,
                ConstantDescs.CD_String,
                ConstantDescs.CD_int,
                ConstantDescs.CD_int))
        .areturn();
  }
}
