package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.cluster.keepers.Homecoming;
import org.orrery.cluster.keepers.KeptFiles;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.StoredJournal;
import org.orrery.data.Wire;
import org.orrery.storage.manifest.AtomicFiles;

/**
 * What a data directory holds for its cluster, while no {@link ClusterMember} runs on it. The
 * ballot makes a directory a member's: it is written last, and removed first.
 *
 * <pre>
 * cluster/ballot    who the node is, and what it has promised
 * cluster/mark      how far its files are
 * cluster/journal/  the changes since then, and those that other nodes may need
 * cluster/peers     the list that the node was last started with
 * cluster/guarded   empty; the node has learned that a superuser has a password
 * </pre>
 */
public final class ClusterDirectory {

  /** This directory's path in the data directory. */
  public static final Path PATH = Path.of("cluster");

  private static final Path PEERS = PATH.resolve("peers");
  private static final Path GUARDED = PATH.resolve("guarded");

  private final FileStore files;
  private final Rng rng;

  public ClusterDirectory(FileStore files, Rng rng) {
    this.files = files;
    this.rng = rng;
  }

  /**
   * The identity of the directory's node; null when it belongs to no cluster.
   *
   * @throws OrreryException {@code XX001} when that is damaged or missing
   */
  public @Nullable Ballot ballot() throws IOException {
    Ballot ballot = Ballot.find(files, PATH);
    if (ballot == null) {
      ReplicaMark mark = ReplicaMark.find(files);
      if (mark != null && mark.use() != ReplicaMark.Use.ALONE && mark.id().index() > 0) {
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "file \"%s/ballot\" is missing", PATH)
            .withHint("Empty the data directory; the node then gets all files from the others.");
      }
    }
    return ballot;
  }

  ReplicaMark mark() throws IOException {
    ReplicaMark mark = ReplicaMark.find(files);
    if (mark == null) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "file \"%s\" is missing", ReplicaMark.FILE);
    }
    return mark;
  }

  /** The members as of the mark; the journal may know of later ones. */
  public List<Peer> members() throws IOException {
    return mark().members().peers();
  }

  /** Whether the node's files are in the middle of being copied. */
  public boolean isIncomplete() throws IOException {
    ReplicaMark mark = mark();
    return mark.use() == ReplicaMark.Use.COPY || mark.id().index() < mark.wholeIndex();
  }

  /** The list that the node was last started with. */
  public List<Peer> namedPeers() throws IOException {
    return files.list(PATH).contains(PEERS.getFileName())
        ? Wire.decode(
            AtomicFiles.read(files, PEERS),
            "file \"" + PEERS + "\"",
            source -> Wire.readList(source, Peer::read))
        : List.of();
  }

  public void setNamedPeers(List<Peer> peers) throws IOException {
    byte[] content = Wire.encode(sink -> Wire.writeList(peers, Peer::write, sink));
    AtomicFiles.replace(files, PEERS, ByteBuffer.wrap(content));
    files.syncDirectory(PATH);
  }

  /** Whether this member has ever learned that a superuser has a password. */
  public boolean isGuarded() throws IOException {
    return files.list(PATH).contains(GUARDED.getFileName());
  }

  public void setGuarded() throws IOException {
    AtomicFiles.replace(files, GUARDED, ByteBuffer.allocate(0));
    files.syncDirectory(PATH);
  }

  /**
   * Begins a cluster with the files that the directory has, which must be durable. Its only voter
   * is this node, until the others have copied them.
   */
  public void found(Peer self, List<Peer> peers) throws IOException {
    var ballot = new Ballot(draw(), self, draw(), 0, "");
    List<Member> members = new ArrayList<>();
    for (Peer peer : peers) {
      members.add(
          peer.equals(self) ? new Member(self, ballot.incarnation(), true) : Member.learner(peer));
    }
    create(
        ballot, new ReplicaMark(ReplicaMark.Use.REPLICA, EntryId.START, new Members(members), 0));
  }

  /** Prepares the directory for a node without files, in a cluster that knows the node's name. */
  public void join(long cluster, Peer self, List<Peer> members) throws IOException {
    create(new Ballot(cluster, self, draw(), 0, ""), empty(members));
  }

  private static ReplicaMark empty(List<Peer> members) {
    return ReplicaMark.empty(new Members(members.stream().map(Member::learner).toList()));
  }

  private void create(Ballot ballot, ReplicaMark mark) throws IOException {
    StoredJournal.erase(files, PATH);
    mark.create(files);
    ballot.create(files, PATH);
  }

  /** Gives up a damaged journal or mark. The node is then a new one, which keeps equal files. */
  public void forget(List<Peer> members) throws IOException {
    Ballot old = Objects.requireNonNull(ballot());
    empty(members).create(files);
    new Ballot(old.cluster(), old.self(), draw(), old.term(), old.vote()).create(files, PATH);
    StoredJournal.erase(files, PATH);
  }

  /**
   * Turns the directory into a lone server's, with all changes that the node has.
   *
   * @param kept the directory's files
   * @param missing told of the files that are away and still needed; throws to leave all as it is
   * @return the last of the changes
   * @throws OrreryException {@code 55000} when the node never had all files
   */
  public EntryId detach(KeptFiles kept, Consumer<List<Path>> missing) throws IOException {
    ReplicaMark mark = mark();
    var homecoming = new Homecoming(kept);
    Set<Path> away = new LinkedHashSet<>(homecoming.away());
    long[] lastIndex = {mark.id().index()};
    if (mark.use() != ReplicaMark.Use.COPY) {
      StoredJournal.replay(
          files,
          PATH,
          rng,
          mark.applied(),
          entry -> {
            lastIndex[0] = entry.index();
            if (!entry.isMembers()
                && entry.body().length > 0
                && Change.decode(entry.body()) instanceof Change.Delete(Path gone)) {
              away.remove(gone);
            }
          });
    }
    if (mark.use() == ReplicaMark.Use.COPY || lastIndex[0] < mark.wholeIndex()) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "this node was still copying its files")
          .withHint("Use the directory of another node.");
    }
    missing.accept(List.copyOf(away));
    EntryId last;
    try (var replica = new Replica(kept, mark.as(ReplicaMark.Use.ALONE), lastIndex[0], _ -> {})) {
      StoredJournal.replay(files, PATH, rng, mark.applied(), replica::make);
      replica.sync();
      last = replica.applied().id();
    }
    homecoming.end();
    Ballot.delete(files, PATH);
    StoredJournal.erase(files, PATH);
    boolean _ = files.delete(PEERS);
    boolean _ = files.delete(GUARDED);
    boolean _ = files.delete(ReplicaMark.FILE);
    files.syncDirectory(PATH);
    return last;
  }

  private long draw() {
    var bytes = new byte[Long.BYTES];
    rng.secretBytes(bytes);
    return ByteBuffer.wrap(bytes).getLong() | 1;
  }
}
