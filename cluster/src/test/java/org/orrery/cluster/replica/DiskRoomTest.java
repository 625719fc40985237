package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.Role;
import org.orrery.storage.api.cluster.NodeStatus.State;

/** Whose volume limits a cluster. */
class DiskRoomTest {

  private static final long VOLUME = 1_000;
  private static final NodeStatus LEADER = node(Role.LEADER, State.STREAMING, 10);

  private static NodeStatus node(Role role, State state, long freeBytes) {
    return new NodeStatus("", "", role, state, NodeStatus.Progress.UNKNOWN, freeBytes, VOLUME, "");
  }

  private static NodeStatus follower(long freeBytes) {
    return node(Role.FOLLOWER, State.STREAMING, freeBytes);
  }

  @Test
  void theFollowerWithMoreRoomCountsWhileItAnswers() {
    NodeStatus away = node(Role.FOLLOWER, State.UNREACHABLE, 500);

    assertThat(DiskRoom.of(List.of(LEADER, follower(0), follower(500)), VOLUME).freeBytes())
        .isEqualTo(500);
    assertThat(DiskRoom.of(List.of(LEADER, follower(0), away), VOLUME).freeBytes()).isZero();
  }

  @Test
  void theRoomOfAnEmptiedFollowerCountsOnceItTakesEntries() {
    for (long durableIndex : new long[] {0, 7}) {
      var progress = new NodeStatus.Progress(1, 7, durableIndex, durableIndex, 0, 0);
      var copying = new NodeStatus("", "", Role.FOLLOWER, State.COPYING, progress, 500, VOLUME, "");

      assertThat(DiskRoom.of(List.of(LEADER, follower(20), copying), VOLUME).freeBytes())
          .isEqualTo(durableIndex == 0 ? 20 : 500);
    }
  }

  @Test
  void aSmallVolumeThatIsHalfEmptyDoesNotLookFullToALargeOne() {
    assertThat(DiskRoom.of(List.of(LEADER, follower(500), follower(500)), 100 * VOLUME))
        .isEqualTo(new DiskRoom(500, 50 * VOLUME));
  }

  @Test
  void aFullLeaderHandsOverOnlyIfTheOthersCanDoWithoutIt() {
    assertThat(
            DiskRoom.isBetterElsewhere(List.of(LEADER, follower(500), follower(500)), 10, VOLUME))
        .isTrue();
    assertThat(DiskRoom.isBetterElsewhere(List.of(LEADER, follower(500), follower(70)), 10, VOLUME))
        .isFalse();
  }
}
