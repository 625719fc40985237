package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/**
 * Checks the checks: with the safeguard of an invariant switched off, a test fails, and for the
 * expected reason. {@code docs/replication.md} lists the invariants. Where a disk, a clock or a
 * network can plant the fault, the tests {@code …IsNoticed} do that.
 */
class SafeguardsTest {

  private static final String MEMBERS = "replica.ReplicationSimulationTest#";
  private static final String ENGINES = "ReplicaTest#whicheverChangeIsTheLastAnotherNodeGoesOn";

  private static void assertFails(Mutant mutant, String test, String reason) {
    assertThatThrownBy(() -> mutant.run(test)).hasStackTraceContaining(reason);
  }

  @Test
  void aLeaderNeedsMostVotes() {
    assertFails(
        Mutant.answering("raft.Candidacy#isWon", true),
        MEMBERS + "randomFaultsLoseNothing",
        "two leaders in term");
  }

  @Test
  void aLeaderNeedsAllCommittedEntries() {
    assertFails(
        Mutant.answering("raft.EntryId#isBehind", false),
        MEMBERS + "randomFaultsLoseNothing",
        "committed entries stay");
  }

  @Test
  void anEngineAnswersOnlyWithinItsLease() {
    assertFails(
        Mutant.without("replica.ReplicatedFiles#requireOwned"),
        MEMBERS + "aLeaderThatIsTakenForDeadAnswersNoQueryTooLate",
        "a query sees");
  }

  @Test
  void aCommitWaitsForMostNodes() {
    assertFails(
        Mutant.without("replica.ReplicatedFile#sync"),
        MEMBERS + "randomFaultsLoseNothing",
        "acknowledged numbers");
  }

  @Test
  void aCopyMakesAllFilesEqual() {
    assertFails(
        Mutant.without("replica.FileCopy#writeAll"),
        MEMBERS + "theJournalStaysSmallWhileANodeIsAway",
        "waiting for equal files");
  }

  @Test
  void timestampsGoOnFromTheLastLeaders() {
    assertFails(Mutant.without("tso.TimestampOracle#raise"), ENGINES, "found / promised");
  }

  @Test
  void aNewEngineEndsTheTransactionsOfTheLast() {
    assertFails(Mutant.without("txn.TransactionRecovery#resolve"), ENGINES, "found / promised");
  }

  @Test
  void theLogIsPurgedOnlyBelowACheckpoint() {
    assertFails(Mutant.without("shard.ShardCheckpoint#write"), ENGINES, "but its manifest ends at");
  }

  @Test
  void aNodeVotesOnlyWithAllFiles() {
    assertFails(
        Mutant.answering("raft.Leadership#isReady", true),
        MEMBERS + "aNodeWithoutRoomForItsCopyIsShownAsFullAndHasNoVote",
        "[voters]");
  }

  @Test
  void anEngineIsBoundToItsTerm() {
    assertFails(
        Mutant.blindToLongs("raft.RaftNode#leadershipOf"),
        MEMBERS + "anEngineOfAnEarlierTermChangesNothingWhenItsNodeLeadsAgain",
        "an earlier engine's change");
  }

  @Test
  void aLeaderWithoutAMajorityEndsItsWaits() {
    assertFails(
        Mutant.answeringNull("raft.Leadership#reasonToEnd"),
        MEMBERS + "aChangeThatNoMajorityGetsEndsInAnError",
        "the wait for a majority");
  }
}
