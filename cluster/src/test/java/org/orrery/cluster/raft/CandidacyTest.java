package org.orrery.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.cluster.raft.RaftMessage.Voted;

/** What a node says when it is not elected. */
class CandidacyTest {

  private static final long INCARNATION = 7;

  private final SimClock clock = new SimClock();

  private static final class NoWires implements Transport {
    @Override
    public void connect(List<Peer> peers) {}

    @Override
    public void ask(String node, Message message) {}

    @Override
    public void answer(String node, Message message) {}
  }

  private Candidacy candidacyOfA() throws IOException {
    var files = new SimFileStore();
    List<Member> members =
        Stream.of("a", "b", "c")
            .map(name -> new Member(new Peer(name, name + ":1"), INCARNATION, true))
            .toList();
    var journal = Journal.open(new JournalFiles(files, Path.of("j"), 1 << 20), new SimRng(1));
    journal.assume(new Members(members));
    var ballot = new Ballot(1, members.getFirst().peer(), INCARNATION, 1, "");
    var ballotFile = TwoPlaceFile.create(files, Path.of("j", "ballot"), ballot.encode());
    return new Candidacy(new Seat(journal, ballot, ballotFile, new NoWires(), clock), true, 0);
  }

  @Test
  void aLongCandidacyTellsEachChangeOfItsReasonsOnce() throws IOException {
    Candidacy candidacy = candidacyOfA();
    candidacy.answered("b", INCARNATION + 2, new Voted(true, 1, true, 0));
    assertThat(candidacy.isWon()).isFalse();
    assertThat(candidacy.news()).isNull();

    clock.advance(Timing.ALONE_NANOS);

    assertThat(candidacy.news())
        .isEqualTo("\"b\" has lost its data and its vote, \"c\" does not answer");
    assertThat(candidacy.news()).isNull();
    candidacy.answered("c", INCARNATION, new Voted(true, 1, false, 0));
    assertThat(candidacy.news()).endsWith("\"c\" has later changes or hears a leader");
  }
}
