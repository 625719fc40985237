package org.orrery.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.cluster.raft.RaftMessage.Append;
import org.orrery.cluster.raft.RaftMessage.Appended;
import org.orrery.cluster.raft.RaftMessage.Outcome;
import org.orrery.storage.api.cluster.NodeStatus;

/** Which followers a leader sends an entry at once, and when it gives up. */
class LeadershipTest {

  private static final long INCARNATION = 7;
  private static final long STEP_NANOS = 1_000;
  private static final Fitness FULL = new Fitness(0, true, 0, 100, "", false, false);
  private static final Fitness LACKING = new Fitness(1, false, 0, 100, "", true, false);

  private final SimClock clock = new SimClock();

  /** The latest message to each node. */
  private final Map<String, Append> latest = new HashMap<>();

  /** The nodes that were sent entries since {@link #takeFed}. */
  private final List<String> fed = new ArrayList<>();

  private final class Wires implements Transport {
    @Override
    public void connect(List<Peer> peers) {}

    @Override
    public void ask(String node, Message message) {
      var append = (Append) ((Envelope) message).message();
      latest.put(node, append);
      if (!append.entries().isEmpty()) {
        fed.add(node);
      }
    }

    @Override
    public void answer(String node, Message message) {
      throw new AssertionError("a leader answers nobody");
    }
  }

  /** Node "a" leads; the others have its first entry, and have answered in the given order. */
  private Leadership lead(String... followers) throws IOException {
    return lead(Fitness.UNKNOWN, followers);
  }

  private Leadership lead(Fitness own, String... followers) throws IOException {
    var files = new SimFileStore();
    var self = new Peer("a", "a:1");
    var members = new Members(List.of(new Member(self, INCARNATION, true)));
    for (String name : followers) {
      members = members.with(new Member(new Peer(name, name + ":1"), INCARNATION, true));
    }
    var journal = Journal.open(new JournalFiles(files, Path.of("j"), 1 << 20), new SimRng(1));
    journal.assume(members);
    var ballot = new Ballot(1, self, INCARNATION, 1, "a");
    var ballotFile = TwoPlaceFile.create(files, Path.of("j", "ballot"), ballot.encode());
    var seat = new Seat(journal, ballot, ballotFile, new Wires(), clock);
    seat.setFitness(own);
    var leader = new Leadership(seat, 0);
    answer(leader, followers);
    answer(leader, followers);
    fed.clear();
    return leader;
  }

  private void answer(Leadership leader, String... nodes) throws IOException {
    for (String node : nodes) {
      clock.advance(STEP_NANOS);
      Append append = Objects.requireNonNull(latest.get(node));
      long index = append.previous().index() + append.entries().size();
      leader.answered(
          node, INCARNATION, new Appended(append.stamp(), Outcome.TAKEN, index, Fitness.UNKNOWN));
    }
  }

  private List<String> takeFed() {
    List<String> taken = List.copyOf(fed);
    fed.clear();
    return taken;
  }

  private List<String> append(Leadership leader, int bytes) throws IOException {
    long _ = leader.append(false, new byte[bytes]);
    return takeFed();
  }

  @Test
  void onlyTheQuickestMajorityGetsEachShortEntryAtOnce() throws IOException {
    Leadership leader = lead("e", "c", "b", "d");

    for (int entry = 0; entry < 3; entry++) {
      assertThat(append(leader, 100)).containsExactly("c", "e");
      answer(leader, "c", "e");
    }
  }

  @Test
  void theOtherFollowerGetsOneBatchAfterATick() throws IOException {
    Leadership leader = lead("c", "b");
    for (int entry = 0; entry < 3; entry++) {
      assertThat(append(leader, 100)).containsExactly("c");
      answer(leader, "c");
    }

    clock.advance(Timing.TICK_NANOS);
    leader.sendEntries();

    assertThat(takeFed()).containsExactly("b");
    assertThat(Objects.requireNonNull(latest.get("b")).entries()).hasSize(3);
  }

  @Test
  void aFollowerThatDelaysACommitLosesItsPlace() throws IOException {
    Leadership leader = lead("c", "b");
    assertThat(append(leader, 100)).containsExactly("c");
    assertThat(leader.holdsBack()).isTrue();

    clock.advance(Timing.PATIENCE_NANOS + 1);
    leader.sendEntries();
    assertThat(takeFed()).containsExactly("b");
    answer(leader, "b");

    assertThat(append(leader, 100)).contains("b");
  }

  @Test
  void allGetALongEntryAtOnceAndAnEntryAfterAPause() throws IOException {
    Leadership leader = lead("c", "b");

    assertThat(append(leader, 64 << 10)).containsExactly("b", "c");
    answer(leader, "c", "b");
    clock.advance(Timing.TICK_NANOS);
    assertThat(append(leader, 100)).containsExactly("b", "c");
  }

  @Test
  void lateAnswersKeepALeaderButRenewNoLease() throws IOException {
    Leadership leader = lead("c", "b");
    assertThat(append(leader, 64 << 10)).containsExactly("b", "c");
    long confirmedNanos = leader.confirmedNanos();

    clock.advance(Timing.ALONE_NANOS);
    answer(leader, "c");

    assertThat(leader.reasonToEnd()).isNull();
    assertThat(leader.confirmedNanos() - confirmedNanos).isLessThan(Timing.LEASE_NANOS);
    clock.advance(Timing.ALONE_NANOS + 1);
    assertThat(leader.reasonToEnd()).isEqualTo("most nodes do not answer");
  }

  private void answerFull(Leadership leader, String node, Outcome outcome, long index)
      throws IOException {
    answerAs(FULL, leader, node, outcome, index);
  }

  private void answerAs(
      Fitness fitness, Leadership leader, String node, Outcome outcome, long index)
      throws IOException {
    Append append = Objects.requireNonNull(latest.get(node));
    leader.answered(node, INCARNATION, new Appended(append.stamp(), outcome, index, fitness));
  }

  @Test
  void onlyOneOfTwoFullFollowersGetsLeaveToCopy() throws IOException {
    Leadership leader = lead("b", "c");
    answerFull(leader, "b", Outcome.TAKEN, 1);
    answerFull(leader, "c", Outcome.TAKEN, 1);
    assertThat(leader.canSpare("b", false)).as("while c's files may have failed").isFalse();
    assertThat(leader.canSpare("c", false)).isTrue();

    assertThat(leader.canSpare("b", true)).isTrue();

    assertThat(leader.canSpare("c", true)).isFalse();
    answerFull(leader, "b", Outcome.COPYING, 1);
    assertThat(leader.canSpare("c", true)).isFalse();
  }

  @Test
  void onlyOneOfTwoStreamingFollowersGetsLeaveUntilThatLapses() throws IOException {
    Leadership leader = lead("b", "c");
    answer(leader, "b");
    answer(leader, "c");
    assertThat(leader.canSpare("b", true)).isTrue();

    answer(leader, "b");
    assertThat(leader.canSpare("c", true)).isFalse();

    clock.advance(Timing.LEAVE_NANOS);
    answer(leader, "b");
    assertThat(leader.canSpare("c", true)).isTrue();
  }

  @Test
  void aFullFollowerKeepsItsFilesWhileTheOtherLacksItsEntries() throws IOException {
    Leadership leader = lead("b", "c");
    assertThat(append(leader, 64 << 10)).containsExactly("b", "c");
    answerFull(leader, "b", Outcome.TAKEN, 2);
    answerFull(leader, "c", Outcome.FULL, 1);
    boolean _ = leader.canSpare("c", false);

    assertThat(leader.canSpare("b", true)).isFalse();
    assertThat(leader.canSpare("c", true)).isTrue();
  }

  @Test
  void aFullLeaderHandsOverToANodeThatLacksSegments() throws IOException {
    Leadership leader = lead(FULL, "b", "c", "d");
    answerFull(leader, "b", Outcome.TAKEN, 1);
    answerAs(LACKING, leader, "c", Outcome.COPYING, 1);
    answerAs(LACKING, leader, "d", Outcome.TAKEN, 1);

    assertThat(leader.fittest()).isNotNull().isSameAs(leader.feed("d"));
  }

  @Test
  void aLeaderThatCanServeKeepsItsPlaceWhileTheOthersLackSegments() throws IOException {
    Leadership leader = lead("b", "c");
    answerAs(LACKING, leader, "b", Outcome.TAKEN, 1);
    answerAs(LACKING, leader, "c", Outcome.TAKEN, 1);

    assertThat(leader.fittest()).isNull();
  }

  @Test
  void aFollowerThatAnswersButActsOnNothingIsNoSuccessor() throws IOException {
    Leadership leader = lead(FULL, "b", "c");
    var hanging = new Fitness(0, false, 100, 100, "", false, false);
    answerAs(hanging, leader, "b", Outcome.TAKEN, 1);
    Feed feed = Objects.requireNonNull(leader.feed("b"));
    assertThat(feed.state()).isEqualTo(NodeStatus.State.STREAMING);

    clock.advance(Timing.HANGING_NANOS + 1);
    answerAs(hanging, leader, "b", Outcome.TAKEN, 1);
    assertThat(feed.state()).isEqualTo(NodeStatus.State.CATCHUP);
    assertThat(leader.fittest()).isNull();

    answerAs(hanging.applied(1), leader, "b", Outcome.TAKEN, 1);
    clock.advance(Timing.HANGING_NANOS + 1);
    answerAs(hanging.applied(1), leader, "b", Outcome.TAKEN, 1);
    assertThat(feed.state()).isEqualTo(NodeStatus.State.STREAMING);
  }

  @Test
  void aFollowerWhoseReadsHangIsNoSuccessor() throws IOException {
    Leadership leader = lead(FULL, "b", "c");
    answerAs(new Fitness(1, false, 100, 100, "", false, true), leader, "b", Outcome.TAKEN, 1);

    assertThat(Objects.requireNonNull(leader.feed("b")).state())
        .isEqualTo(NodeStatus.State.CATCHUP);
    assertThat(leader.fittest()).isSameAs(leader.feed("c"));
  }

  @Test
  void aSuccessorGetsAllEntriesAtOnce() throws IOException {
    Leadership leader = lead("c", "b");
    assertThat(append(leader, 100)).containsExactly("c");

    leader.chooseSuccessor(Objects.requireNonNull(leader.feed("b")), "a test");

    assertThat(leader.readySuccessor()).isEqualTo("b");
  }
}
