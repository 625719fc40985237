package org.orrery.cluster.raft;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.raft.RaftMessage.Appended;
import org.orrery.cluster.raft.RaftMessage.Stamp;
import org.orrery.data.Wire;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node while it leads one term: makes entries, commits them, and looks after the members. */
final class Leadership {

  private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

  private final Seat seat;
  private final Journal journal;
  private final Map<String, Feed> feeds = new TreeMap<>();

  /** What the log said last of each node. */
  private final Map<String, NodeStatus.State> announced = new TreeMap<>();

  /** The term's first entry. Once it is committed, all before it are. */
  private final long firstIndex;

  /** Until then an earlier leader may answer queries. */
  private final long predecessorNanos;

  /** Silence before this moment is not the others' fault. */
  private long awakeNanos;

  private long progressNanos;
  private long heldNanos;
  private long membersChangedNanos;
  private long sharedIndex;
  private boolean isServing;
  private @Nullable Feed successor;
  private long successionEndNanos;

  /** Begins a term. */
  Leadership(Seat seat, long predecessorNanos) throws IOException {
    this.seat = seat;
    this.journal = seat.journal();
    this.predecessorNanos = predecessorNanos;
    this.awakeNanos = seat.now();
    this.firstIndex = journal.last().index() + 1;
    addFeeds();
    long _ = append(false, new byte[0]);
  }

  private void addFeeds() {
    for (Member member : journal.members().all()) {
      Feed known = feeds.get(member.name());
      if (!seat.isSelf(member) && (known == null || !known.peer().equals(member.peer()))) {
        var feed = new Feed(member.peer(), seat, this::message);
        feeds.put(member.name(), feed);
        feed.sendHeartbeat();
      }
    }
  }

  private RaftMessage message(Stamp stamp, EntryId previous, List<JournalEntry> entries) {
    boolean isOldest = previous.index() == journal.base().index();
    return new RaftMessage.Append(
        stamp, previous, isOldest, seat.commitIndex(), sharedIndex, isServing, entries);
  }

  long firstIndex() {
    return firstIndex;
  }

  long sharedIndex() {
    return sharedIndex;
  }

  boolean isServing() {
    return isServing;
  }

  void setServing(boolean serves) {
    isServing = serves;
    sendHeartbeats();
  }

  /** The nodes that are sent entries: the members, and for a moment the removed members. */
  List<Peer> peers() {
    return feeds.values().stream().map(Feed::peer).toList();
  }

  @Nullable Feed feed(String node) {
    return feeds.get(node);
  }

  /** Makes the next entry and sends it; its index. */
  long append(boolean isMembers, byte[] body) throws IOException {
    if (seat.commitIndex() == journal.last().index() || journal.last().index() < firstIndex) {
      progressNanos = seat.now();
    }
    var id = new EntryId(seat.term(), journal.last().index() + 1);
    journal.append(new JournalEntry(id, isMembers, body));
    sendEntries();
    return id.index();
  }

  /**
   * Sends entries at once to the quickest followers that make a majority, and to the others in
   * batches. A batch costs a node one message and one sync, as a single entry does. Its answer
   * shows anew who is quickest.
   */
  void sendEntries() throws IOException {
    boolean isUrgent = successor != null || hasWaited(Timing.PATIENCE_NANOS);
    for (Feed feed : feeds.values()) {
      if (!isUrgent && !feed.isSentAll() && feed.canWait() && isSpare(feed)) {
        heldNanos = seat.now();
      } else {
        feed.sendEntries();
      }
    }
  }

  /** Whether this node and the voters that are ahead of a node make a majority. */
  private boolean isSpare(Feed feed) {
    int lead = 0;
    for (Member member : journal.members().all()) {
      if (member.votes()) {
        lead += seat.isSelf(member) || feedOf(member).isAheadOf(feed) ? 1 : -1;
      }
    }
    return lead > 0;
  }

  /** Whether entries were held back a moment ago, so that {@link #sendEntries} is due soon. */
  boolean holdsBack() {
    return seat.now() - heldNanos < Timing.TICK_NANOS;
  }

  /** Whether there are entries to commit, and none was committed for so long. */
  private boolean hasWaited(long nanos) {
    return seat.commitIndex() < journal.last().index() && seat.now() - progressNanos > nanos;
  }

  void sendHeartbeats() {
    feeds.values().forEach(Feed::sendHeartbeat);
  }

  void answered(String node, long incarnation, Appended answer) throws IOException {
    Feed feed = feeds.get(node);
    if (feed != null) {
      feed.answered(incarnation, answer);
      commit();
      sendEntries();
    }
  }

  /** Commits what most voters have. Entries of earlier terms count only with one of this term. */
  void commit() {
    long index = ofMajority(journal.durableIndex(), Feed::durableIndex);
    if (index >= firstIndex && index > seat.commitIndex()) {
      seat.commit(index);
      progressNanos = seat.now();
    }
  }

  /** What most voters have reached. A node that has lost its files counts as 0. */
  private long ofMajority(long own, ToLongFunction<Feed> others) {
    return journal
        .members()
        .ofMajority(
            member -> {
              if (seat.isSelf(member)) {
                return own;
              }
              Feed feed = feedOf(member);
              return feed.incarnation() == member.incarnation() ? others.applyAsLong(feed) : 0;
            });
  }

  private Feed feedOf(Member member) {
    return Objects.requireNonNull(feeds.get(member.name()));
  }

  /** The latest moment at which no other node led; 0 while the predecessor's lease may last. */
  long confirmedNanos() {
    long now = seat.now();
    return now < predecessorNanos ? 0 : ofMajority(now, Feed::confirmedNanos);
  }

  /** This process has stood still. */
  void wake() {
    awakeNanos = seat.now();
    progressNanos = awakeNanos;
  }

  /** Does what is due. */
  void tick() throws IOException {
    if (seat.now() - membersChangedNanos > Timing.FAREWELL_NANOS) {
      feeds.keySet().removeIf(name -> journal.members().find(name) == null);
      announced.keySet().retainAll(feeds.keySet());
    }
    long shared = seat.commitIndex();
    for (Feed feed : feeds.values()) {
      feed.tick();
      shared = Math.min(shared, feed.durableIndex());
      announce(feed);
    }
    sharedIndex = shared;
    if (successor != null && seat.now() > successionEndNanos) {
      successor = null;
    }
    if (canChangeMembers()) {
      reviewMembers();
    }
  }

  private void announce(Feed feed) {
    NodeStatus.State state = feed.state();
    boolean isSettled =
        seat.now() - Math.max(awakeNanos, membersChangedNanos) > Timing.SILENCE_NANOS;
    if (isSettled
        && state != NodeStatus.State.CATCHUP
        && announced.put(feed.peer().name(), state) != state) {
      if (state == NodeStatus.State.UNREACHABLE || state == NodeStatus.State.FULL) {
        LOG.warn("cluster.node name={} state={}", feed.peer().name(), state);
      } else {
        LOG.info("cluster.node name={} state={}", feed.peer().name(), state);
      }
    }
  }

  /** Why this node cannot lead any longer; null while it can. */
  @Nullable String reasonToEnd() {
    long now = seat.now();
    // Not the lease's moment: a busy node answers all the time, but to old messages.
    if (now - Math.max(awakeNanos, ofMajority(now, Feed::heardNanos)) > Timing.ALONE_NANOS) {
      return "most nodes do not answer";
    }
    return hasWaited(Timing.STUCK_NANOS) ? "most nodes take no changes" : null;
  }

  /** One change at a time, and none before an entry of this term is committed. */
  boolean canChangeMembers() {
    return seat.commitIndex() >= Math.max(firstIndex, journal.membersIndex()) && successor == null;
  }

  /** Names other members, of whose voters at most one comes or goes. */
  void changeMembers(Members next) throws IOException {
    membersChangedNanos = seat.now();
    long _ = append(true, Wire.encode(next::write));
    addFeeds();
    commit();
  }

  /** Takes the vote from a node that has lost its files, and gives it to one that has caught up. */
  private void reviewMembers() throws IOException {
    Members members = journal.members();
    List<Member> others = members.all().stream().filter(each -> !seat.isSelf(each)).toList();
    for (Member member : others) {
      long incarnation = feedOf(member).incarnation();
      if (incarnation != 0 && incarnation != member.incarnation()) {
        if (member.votes()) {
          LOG.warn("cluster.node_emptied name={}: it gets all files anew", member.name());
        }
        changeMembers(members.with(new Member(member.peer(), incarnation, false)));
        return;
      }
    }
    List<Member> learners = others.stream().filter(each -> !each.votes()).toList();
    List<Member> ready = learners.stream().filter(this::isReady).toList();
    // Two voters stop when either does. So a second one comes only together with a third, and the
    // last of three nodes votes before it has files: commits need no more nodes for that.
    if (ready.size() >= (members.voterCount() == 1 ? 2 : 1)) {
      promote(ready.getFirst());
    } else if (members.voterCount() == 2
        && learners.size() == 1
        && learners.getFirst().incarnation() != 0) {
      promote(learners.getFirst());
    }
  }

  private void promote(Member learner) throws IOException {
    LOG.info("cluster.node_votes name={}", learner.name());
    changeMembers(journal.members().with(new Member(learner.peer(), learner.incarnation(), true)));
  }

  /**
   * Whether most voters have files and entries without a node, so that it may give up its files for
   * a copy. Of two nodes that count on each other, only one gets leave.
   *
   * @param isLeaving whether the node does so at once if it may
   */
  boolean canSpare(String node, boolean isLeaving) {
    Feed asker = feeds.get(node);
    if (asker == null) {
      return false;
    }
    long others =
        journal.members().all().stream()
            .filter(member -> member.votes() && !member.name().equals(node))
            .filter(member -> standsIn(member, asker))
            .count();
    boolean isSpare = others > journal.members().voterCount() / 2;
    asker.asked(isSpare && isLeaving);
    return isSpare;
  }

  private boolean standsIn(Member member, Feed absent) {
    if (seat.isSelf(member)) {
      return !seat.fitness().isStalled() && !seat.fitness().isLacking();
    }
    Feed feed = feedOf(member);
    return feed.incarnation() == member.incarnation() && feed.standsInFor(absent);
  }

  private boolean isReady(Member member) {
    return feedOf(member).state() == NodeStatus.State.STREAMING && isInThisTerm(member);
  }

  private boolean isInThisTerm(Member member) {
    Feed feed = feedOf(member);
    return feed.incarnation() == member.incarnation() && feed.durableIndex() >= firstIndex;
  }

  private List<Feed> otherVoters(Predicate<Member> condition) {
    return journal.members().all().stream()
        .filter(member -> member.votes() && !seat.isSelf(member) && condition.test(member))
        .map(this::feedOf)
        .toList();
  }

  /**
   * The voter to lead next; null when none can. Among the nodes with about the most free space, it
   * is the next by name, so that leadership goes round, and not back and forth between two nodes.
   */
  @Nullable Feed fittest() {
    List<Feed> ready = otherVoters(this::isReady);
    if (ready.isEmpty() && seat.fitness().isStalled()) {
      // This node serves nobody. One that lacks segments can: it reads them from their keepers.
      ready = otherVoters(member -> feedOf(member).actsOnEntries() && isInThisTerm(member));
    }
    long mostBytes = ready.stream().mapToLong(feed -> feed.fitness().freeBytes()).max().orElse(0);
    return ready.stream()
        .filter(feed -> feed.fitness().freeBytes() >= Math.min(mostBytes, mostBytes / 2))
        .min(Comparator.comparing(feed -> feed.peer().name().compareTo(seat.name()) < 0))
        .orElse(null);
  }

  /** Prepares to hand over to a node, unless it fails to get all entries soon. */
  void chooseSuccessor(Feed next, String why) throws IOException {
    if (successor == null) {
      LOG.info("cluster.hands_over term={} to={}: {}", seat.term(), next.peer().name(), why);
    }
    successor = next;
    successionEndNanos = seat.now() + Timing.FAREWELL_NANOS;
    sendEntries();
  }

  /** The chosen successor, once it has been sent all entries. */
  @Nullable String readySuccessor() {
    return successor != null && successor.isSentAll() ? successor.peer().name() : null;
  }
}
