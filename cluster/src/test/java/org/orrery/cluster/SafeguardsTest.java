package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;

/**
 * Checks the checks: with the safeguard of an invariant switched off, a test fails, and for the
 * expected reason. {@code docs/replication.md} lists the invariants. Where a disk, a clock or a
 * network can plant the fault, the tests {@code …IsNoticed} do that.
 */
class SafeguardsTest {

  private static final String MEMBERS = "replica.ReplicationSimulationTest#";
  private static final String COPIES = "replica.CopiesSimulationTest#";
  private static final String ENGINES = "ReplicaTest#whicheverChangeIsTheLastAnotherNodeGoesOn";

  /** Which symptom of random faults shows first changes with the product's code. */
  private static final String[] LOSS = {
    "[acknowledged numbers]",
    "[number ",
    "[an earlier number",
    "[a file]",
    "a query sees",
    "committed entries stay",
    "two leaders in term",
    "a term has one leader",
    "waiting for equal files"
  };

  private static final String[] BAD_RECOVERY = {
    "lost after change", "found / promised", "but its manifest ends at", "has lost its end"
  };

  private static void assertFails(Mutant mutant, String test, String... reasons) {
    Throwable failure = catchThrowable(() -> mutant.run(test));

    assertThat(failure).as("the failure of %s", test).isNotNull();
    assertThat(Throwables.getStackTrace(failure)).containsAnyOf(reasons);
  }

  @Test
  void aLeaderNeedsMostVotes() {
    assertFails(
        Mutant.answering("raft.Candidacy#isWon", true), MEMBERS + "randomFaultsLoseNothing", LOSS);
  }

  @Test
  void aLeaderNeedsAllCommittedEntries() {
    assertFails(
        Mutant.answering("raft.EntryId#isBehind", false),
        MEMBERS + "randomFaultsLoseNothing",
        LOSS);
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
        Mutant.without("replica.ReplicatedFile#sync"), MEMBERS + "randomFaultsLoseNothing", LOSS);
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
    assertFails(Mutant.without("tso.TimestampOracle#raise"), ENGINES, BAD_RECOVERY);
  }

  @Test
  void aNewEngineEndsTheTransactionsOfTheLast() {
    assertFails(Mutant.without("txn.TransactionRecovery#resolve"), ENGINES, BAD_RECOVERY);
  }

  @Test
  void theLogIsPurgedOnlyBelowACheckpoint() {
    assertFails(Mutant.without("shard.ShardCheckpoint#write"), ENGINES, BAD_RECOVERY);
  }

  @Test
  void aNodeThatCommitsWouldNeedVotesOnlyWithAllFiles() {
    assertFails(
        Mutant.answering("raft.Leadership#isReady", true),
        MEMBERS + "aNodeWithoutRoomForItsCopyIsShownAsFullAndHasNoVote",
        "[voters]");
  }

  @Test
  void aNewLeaderLearnsFromACopierWhatIsCommitted() {
    assertFails(
        Mutant.without("raft.RaftNode#learnCommitted"),
        COPIES + "aLeaderWhoseFilesAreBehindTheCopiersLearnsWhatIsCommitted",
        "waiting for more numbers");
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
