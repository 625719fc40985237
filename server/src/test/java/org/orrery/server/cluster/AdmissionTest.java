package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.sim.SimScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.cluster.replica.NodeDescription.Standing;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.cluster.replica.SharedFiles;
import org.orrery.server.cluster.Survey.Answer;
import org.orrery.sql.builtin.BuiltinFunctions;

/** Which nodes may start beside which others, seen from node {@code a}. */
class AdmissionTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final String LIST = "a=host-a:7432, b=[::1]:7432,c=10.0.0.3:1";
  private static final List<Peer> PEERS = Peers.parse(LIST, SqlState.CONFIG_FILE_ERROR);
  private static final Peer A = PEERS.get(0);
  private static final Peer B = PEERS.get(1);
  private static final Peer C = PEERS.get(2);
  private static final Path DATA = Path.of("data");
  private static final long CLUSTER = 7;
  private static final long HOUR_MICROS = 3_600_000_000L;
  private static final Version OWN = new Version("2", 2, 2);
  private static final Ballot BALLOT = new Ballot(CLUSTER, A, 1, 1, "");

  private final SimFileStore files = new SimFileStore();
  private final SimClock clock = new SimClock();
  private final NodeSetup setup =
      new NodeSetup(
          files,
          new SharedFiles(List.of(DATA), List.of()),
          ServerSettings.at(SettingsRegistry.standard(new ServerFacts("2", "UTC", "")), Map.of()),
          () -> null,
          () -> null,
          OWN,
          "a build",
          () -> BuiltinFunctions.with(List.of()),
          clock,
          new SimScheduler(new SimRng(SEED), clock),
          new SimRng(SEED));
  private final Admission admission = new Admission(setup, A, PEERS);

  private static Answer answer(Peer peer, Version version, long cluster, long aheadMicros) {
    Standing standing = cluster == 0 ? Standing.EMPTY : Standing.MEMBER;
    return new Answer(
        peer, new NodeDescription(version, peer, cluster, standing, PEERS, 0, false), aheadMicros);
  }

  private static Survey both(Version version, long cluster, long aheadMicros) {
    return new Survey(
        List.of(answer(B, version, cluster, aheadMicros), answer(C, version, cluster, aheadMicros)),
        Map.of());
  }

  private void assertMemberRefused(Survey survey, String message) {
    assertThatThrownBy(() -> admission.checkMember(BALLOT, PEERS, survey))
        .hasMessageContaining(message);
  }

  @Test
  void aClockFarFromMostOthersIsRefused() {
    assertMemberRefused(both(OWN, CLUSTER, HOUR_MICROS), "the clock is 3600 s behind");
  }

  @Test
  void anotherClustersDataAreRefused() {
    assertMemberRefused(both(OWN, CLUSTER + 1, 0), "belongs to another cluster");
  }

  @Test
  void theNextVersionFitsWhileItSpeaksThisOnesProtocol() {
    assertThatCode(
            () -> admission.checkMember(BALLOT, PEERS, both(new Version("3", 3, 2), CLUSTER, 0)))
        .doesNotThrowAnyException();
    assertMemberRefused(both(new Version("4", 4, 3), CLUSTER, 0), "cannot work with version 4");
    assertMemberRefused(both(new Version("1", 1, 1), CLUSTER, 0), "cannot work with version 1");
  }

  @Test
  void oneOddNodeKeepsNobodyFromStarting() {
    Answer odd = answer(B, new Version("4", 4, 3), CLUSTER + 1, HOUR_MICROS);

    assertThatCode(
            () -> admission.checkMember(BALLOT, PEERS, new Survey(List.of(odd), Map.of(C, "down"))))
        .doesNotThrowAnyException();
  }

  @Test
  void otherPeersThanTheClustersAreRefused() {
    var other = new Admission(setup, A, List.of(A, B, new Peer("d", "host-d:1")));

    assertThatThrownBy(() -> other.checkMember(BALLOT, PEERS, both(OWN, CLUSTER, 0)))
        .hasMessageContaining("does not name the nodes of this cluster");
  }

  @Test
  void noClusterIsFoundedWhileANodeIsSilent() throws IOException {
    var survey = new Survey(List.of(answer(B, OWN, 0, 0)), Map.of(C, "no answer"));

    assertThat(admission.enter(survey)).isEqualTo("c=10.0.0.3:1 (no answer)");
    assertThat(setup.directory().ballot()).isNull();
  }

  @Test
  void anEmptyNodeJoinsTheClusterThatListsIt() throws IOException {
    assertThat(admission.enter(both(OWN, CLUSTER, 0))).isNull();

    assertThat(Objects.requireNonNull(setup.directory().ballot()).cluster()).isEqualTo(CLUSTER);
  }

  @Test
  void aLoneServersDataAreNeverOverwritten() throws IOException {
    files.createDirectories(DATA);
    files.open(DATA.resolve("rows"), FileStore.Mode.CREATE).close();

    assertThatThrownBy(() -> admission.enter(both(OWN, CLUSTER, 0)))
        .hasMessageContaining("both have data");
    assertThat(setup.directory().ballot()).isNull();
  }

  @Test
  void aDamagedListOfPeersIsRefusedOrHasAddresses() {
    var random = new SplittableRandom(SEED);
    for (int round = 0; round < 5_000; round++) {
      var text = new StringBuilder(LIST);
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(3), "" + "=:,[] 09aä\0".charAt(random.nextInt(11)));
      try {
        assertThat(Peers.parse(text.toString(), SqlState.CONFIG_FILE_ERROR))
            .allMatch(peer -> !peer.host().isEmpty() && peer.port() > 0 && peer.port() < 65_536);
      } catch (OrreryException e) {
        assertThat(e.state()).as("%s", text).isEqualTo(SqlState.CONFIG_FILE_ERROR);
      }
    }
  }
}
