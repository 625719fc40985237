package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.cluster.replica.NodeDescription.Standing;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.server.cluster.Survey.Answer;

/** When node {@code a}, which knows of {@code b} and {@code c}, takes itself for removed. */
class RemovalWatchTest {

  private static final Peer A = new Peer("a", "a:1");
  private static final Peer B = new Peer("b", "b:1");
  private static final Peer C = new Peer("c", "c:1");
  private static final Peer D = new Peer("d", "d:1");
  private static final List<Peer> KNOWN = List.of(A, B, C);
  private static final List<Peer> WITHOUT = List.of(B, C, D);
  private static final long CLUSTER = 7;

  private final Map<Peer, NodeDescription> running = new HashMap<>();
  private final RemovalWatch watch = new RemovalWatch(A, CLUSTER, this::survey);

  private Survey survey(List<Peer> peers) {
    var survey = new Survey(new ArrayList<>(), new HashMap<>());
    for (Peer peer : peers) {
      NodeDescription node = running.get(peer);
      if (node == null) {
        survey.silent().put(peer, "no answer");
      } else {
        survey.answers().add(new Answer(peer, node, 0));
      }
    }
    return survey;
  }

  private void run(Peer peer, long cluster, Standing standing, List<Peer> members) {
    var version = new Version("1", 1, 1);
    running.put(peer, new NodeDescription(version, peer, cluster, standing, members, 0, false));
  }

  @Test
  void aLeaderThatHasJoinedLaterIsFoundThroughTheOthers() {
    run(B, CLUSTER, Standing.MEMBER, WITHOUT);
    run(D, CLUSTER, Standing.SERVING, WITHOUT);

    assertThat(watch.isUnlisted(survey(KNOWN))).isTrue();
  }

  @Test
  void onlyTheOwnClustersLeaderIsBelieved() {
    assertThat(watch.isUnlisted(survey(KNOWN))).isFalse();
    run(B, CLUSTER, Standing.MEMBER, WITHOUT);
    assertThat(watch.isUnlisted(survey(KNOWN))).isFalse();
    run(C, CLUSTER + 1, Standing.SERVING, WITHOUT);
    assertThat(watch.isUnlisted(survey(KNOWN))).isFalse();
    run(C, CLUSTER, Standing.SERVING, KNOWN);
    assertThat(watch.isUnlisted(survey(KNOWN))).isFalse();
  }

  @Test
  void aRunningNodeNeedsTwoAnswersInARow() {
    run(B, CLUSTER, Standing.SERVING, WITHOUT);

    assertThat(watch.isRemoved(false, KNOWN)).isFalse();
    assertThat(watch.isRemoved(true, KNOWN)).isFalse();
    assertThat(watch.isRemoved(false, KNOWN)).isFalse();
    assertThat(watch.isRemoved(false, KNOWN)).isTrue();
  }
}
