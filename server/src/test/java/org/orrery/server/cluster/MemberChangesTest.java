package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.Peer;

class MemberChangesTest {

  /** Each letter is a node; the capital ones vote. */
  private static Members members(String nodes) {
    Members members = Members.NONE;
    for (int each = 0; each < nodes.length(); each++) {
      String node = nodes.substring(each, each + 1);
      boolean votes = Character.isUpperCase(nodes.charAt(each));
      members = members.with(new Member(new Peer(node, node + ":1"), 1, votes));
    }
    return members;
  }

  private static void remove(String name, String nodes) {
    MemberChanges.requireEnoughLeft(members(nodes), members(nodes).without(name));
  }

  @Test
  void ofTwoRemovalsThatWereCheckedAtOnceOnlyTheFirstIsMade() {
    Members left = MemberChanges.removal(members("ABCD"), "D").apply(members("ABCD"));

    assertThat(MemberChanges.removal(members("ABCD"), "C").apply(left)).isEqualTo(members("ABC"));
  }

  @Test
  void aNodeIsRemovedOnlyWhenItsSuccessorVotes() {
    assertThatThrownBy(() -> remove("C", "ABC")).hasMessageEndingWith("at least 3 nodes");
    assertThatThrownBy(() -> remove("C", "ABCd")).hasMessageEndingWith("3 nodes that vote");
    assertThatCode(() -> remove("C", "ABCD")).doesNotThrowAnyException();
  }

  @Test
  void aNodeThatNeverVotedCanBeGivenUp() {
    assertThatCode(() -> remove("d", "ABCd")).doesNotThrowAnyException();
    assertThatCode(() -> remove("d", "ABcd")).doesNotThrowAnyException();
    assertThatCode(() -> remove("c", "Abc")).doesNotThrowAnyException();
  }
}
