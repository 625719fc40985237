package org.orrery.cluster.raft;

import java.io.IOException;
import org.orrery.base.error.Invariant;
import org.orrery.cluster.raft.RaftMessage.Append;
import org.orrery.cluster.raft.RaftMessage.Outcome;
import org.orrery.cluster.raft.RaftMessage.Stamp;

/** A node while it follows the leader of one term: takes its entries, and says how far it is. */
final class Following {

  /** With less free space than this, entries are taken only into room that the journal has. */
  private static final long FREE_BYTES_MIN = 32 << 20;

  /** More than one message has. */
  private static final long MESSAGE_BYTES_MAX = 1 << 20;

  private final Seat seat;
  private final Journal journal;
  private final String leader;

  /** The entries up to this index equal the leader's entries. */
  private long verifiedIndex;

  private long answeredIndex;
  private long sharedIndex;
  private boolean isLeaderServing;

  /** The stamp of the latest accepted message. */
  private Stamp stamp = new Stamp(-1, 0);

  Following(Seat seat, String leader) {
    this.seat = seat;
    this.journal = seat.journal();
    this.leader = leader;
  }

  String leader() {
    return leader;
  }

  long sharedIndex() {
    return sharedIndex;
  }

  boolean isLeaderServing() {
    return isLeaderServing;
  }

  /**
   * Takes a message of the leader. Entries are answered once they are durable.
   *
   * @param hasFiles false while this node needs a copy of the leader's files
   * @return the same afterwards
   */
  boolean take(Append append, boolean hasFiles) throws IOException {
    sharedIndex = append.sharedIndex();
    isLeaderServing = append.isServing();
    EntryId previous = append.previous();
    // Entries that the journal has given up were committed, so the leader has them too.
    boolean fits = previous.index() < journal.base().index() || journal.has(previous);
    if (!hasFiles || (!fits && append.isOldest())) {
      answer(append.stamp(), Outcome.COPYING, journal.last().index());
      return false;
    }
    if (!fits) {
      long last = journal.last().index();
      answer(append.stamp(), Outcome.BEHIND, previous.index() > last ? last : seat.commitIndex());
    } else if (isFull()) {
      answer(append.stamp(), Outcome.FULL, previous.index());
    } else {
      store(append);
    }
    return true;
  }

  private boolean isFull() {
    long free = seat.fitness().freeBytes();
    return free >= 0 && free < FREE_BYTES_MIN && !journal.hasRoom(MESSAGE_BYTES_MAX);
  }

  private void store(Append append) throws IOException {
    boolean isWritten = false;
    for (JournalEntry entry : append.entries()) {
      if (entry.index() > journal.base().index() && !journal.has(entry.id())) {
        if (entry.index() <= journal.last().index()) {
          Invariant.check(entry.index() > seat.commitIndex(), "committed entries stay");
          journal.cutAfter(entry.index() - 1);
        }
        journal.append(entry);
        isWritten = true;
      }
    }
    long end = append.previous().index() + append.entries().size();
    verifiedIndex = Math.max(verifiedIndex, Math.max(end, journal.base().index()));
    seat.commit(Math.min(append.commitIndex(), verifiedIndex));
    stamp = append.stamp();
    if (!isWritten) {
      answerTaken();
    }
  }

  /** More entries are durable. */
  void synced() {
    if (Math.min(verifiedIndex, journal.durableIndex()) > answeredIndex) {
      answerTaken();
    }
  }

  private void answerTaken() {
    answeredIndex = Math.min(verifiedIndex, journal.durableIndex());
    answer(stamp, Outcome.TAKEN, answeredIndex);
  }

  private void answer(Stamp answered, Outcome outcome, long index) {
    seat.send(leader, new RaftMessage.Appended(answered, outcome, index, seat.fitness()));
  }
}
