package org.orrery.cluster.replica;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.JournalEntry;
import org.orrery.cluster.raft.Members;

/**
 * Replicas in memory that agree at once. Any of them can be looked at as it was after any change.
 */
public final class SimReplicas {

  private static final long TERM = 1;

  private final List<byte[]> log = new ArrayList<>();
  private final FileStore files;

  /**
   * One replica that leads, with empty files.
   *
   * @param watcher told of each change that was made, by its number
   */
  public SimReplicas(IntConsumer watcher) {
    var local = new SimFileStore();
    Replica own = open(local, -1);
    this.files =
        new ReplicatedFiles(
            local,
            new UndisputedAgreement() {
              @Override
              public synchronized CompletableFuture<?> propose(Change change) {
                log.add(change.encode());
                make(own, log.size());
                watcher.accept(log.size());
                return CompletableFuture.completedFuture(null);
              }

              @Override
              public CompletableFuture<?> whenDurable() {
                return CompletableFuture.completedFuture(null);
              }
            });
  }

  /** The files of the engine that leads. */
  public FileStore files() {
    return files;
  }

  /** A leader's files whose term ends once a write is agreed on, before it is made in them. */
  public static FileStore deposedAfterASync(FileStore local) {
    var made = new CompletableFuture<Boolean>();
    return new ReplicatedFiles(
        local,
        new UndisputedAgreement() {
          @Override
          public CompletableFuture<?> propose(Change change) {
            return made;
          }

          @Override
          public CompletableFuture<?> whenDurable() {
            made.completeExceptionally(ClusterMember.deposed());
            return CompletableFuture.completedFuture(true);
          }
        });
  }

  private static Replica open(FileStore store, long repeatedEnd) {
    try {
      ReplicaMark mark = ReplicaMark.find(store);
      if (mark == null) {
        mark = new ReplicaMark(ReplicaMark.Use.REPLICA, EntryId.START, Members.NONE, 0);
        store.createDirectories(ClusterDirectory.PATH);
        mark.create(store);
      }
      return new Replica(store, mark, repeatedEnd, _ -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void make(Replica replica, int number) {
    try {
      replica.make(new JournalEntry(new EntryId(TERM, number), false, log.get(number - 1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The files of a replica that has the changes up to one. */
  public SimFileStore replica(int last) {
    var store = new SimFileStore();
    Replica replica = open(store, -1);
    for (int number = 1; number <= last; number++) {
      make(replica, number);
    }
    return store;
  }

  /**
   * The files of a replica to which the writes of some files come on a way of their own, so many
   * changes late.
   *
   * @param names a regular expression for the paths of these files
   */
  public SimFileStore replicaWithLate(String names, int lateness, int last) {
    var store = new SimFileStore();
    Replica replica = open(store, -1);
    for (int number = 1; number <= last; number++) {
      boolean isMissing =
          number > last - lateness
              && Change.decode(log.get(number - 1)) instanceof Change.Write write
              && write.path().toString().matches(names);
      if (!isMissing) {
        make(replica, number);
      }
    }
    return store;
  }

  /**
   * The files of a replica whose power failed after a change, and which was given the changes since
   * its last mark again.
   */
  public SimFileStore replicaAfterPowerCut(int cut, int last, long seed) {
    SimFileStore left = replica(cut).crash(seed);
    Replica replica = open(left, cut);
    for (long number = replica.mark().id().index() + 1; number <= last; number++) {
      make(replica, (int) number);
    }
    return left;
  }
}
