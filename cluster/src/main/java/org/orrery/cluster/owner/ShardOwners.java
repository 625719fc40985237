package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Mailbox;
import org.orrery.base.actor.StackRoom;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.Durability;
import org.orrery.cluster.log.KeptRoom;
import org.orrery.cluster.log.PendingEntry;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.shard.DataShard;
import org.orrery.cluster.shard.EntryBuilder;
import org.orrery.cluster.shard.HeldRows;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.data.Batch;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.Chunk;

/**
 * The owners of a shard's chunks and their mailbox. Any thread may call; an answer's future
 * completes when the entry is durable and applied, or fails with the error of the write.
 */
public final class ShardOwners implements AutoCloseable {

  /** Messages that may wait for a shard. */
  private static final int MAILBOX_CAPACITY = 1024;

  /** Instead of a row id. */
  public static final long NO_ROW = KeyGuard.NO_CONFLICT;

  private static final long SUBMIT_NANOS_MAX = 10_000_000_000L;

  /** The writer of more bytes has further rows to prepare while the owner is busy. */
  private static final int AWAITED_BYTES_MAX = 4 << 10;

  /** Row ids in one entry. */
  private static final int DELETES_MAX = 32_768;

  /** An entry that makes chunks ends here: a schema more always fits. */
  private static final int PREPARATION_BYTES = ReplicatedLog.ENTRY_BYTES / 4;

  /** Chunks dropped in one entry. */
  private static final int DROPS_MAX = 16_384;

  /** Owners that are kept although they have nothing to do. */
  private static final int IDLE_MAX = 1024;

  private final DataShard shard;
  private final ReplicatedLog log;
  private final TimestampOracle oracle;
  private final Clock clock;
  private final KeyFormatter formatter;
  private final LongPredicate isPlaced;
  private final Mailbox mailbox;

  /** The owners by chunk. Only the mailbox uses the map. */
  private final Map<Long, ChunkOwner> owners = new HashMap<>();

  /** Reads rows on their way to the log; used on the mailbox's thread. */
  private final BatchEntryCodec.Reader reader = new BatchEntryCodec.Reader();

  private final ShardLocks locks = new ShardLocks();

  /** So many owners are to be looked through for idle ones. */
  private int ownersMax = IDLE_MAX;

  /**
   * Owners of an open shard.
   *
   * @param isPlaced whether a chunk has not been dropped
   */
  public ShardOwners(
      DataShard shard,
      ReplicatedLog log,
      TimestampOracle oracle,
      Clock clock,
      Scheduler scheduler,
      KeyFormatter formatter,
      LongPredicate isPlaced) {
    this.shard = shard;
    this.log = log;
    this.oracle = oracle;
    this.clock = clock;
    this.formatter = formatter;
    this.isPlaced = isPlaced;
    this.mailbox =
        new Mailbox("shard-" + shard.group().value(), MAILBOX_CAPACITY, clock, scheduler);
  }

  /** The shard. */
  public DataShard shard() {
    return shard;
  }

  /** Runs a message on the mailbox; what it returns ends the answer. */
  private <T> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> message) {
    return ask(true, message);
  }

  /**
   * The same.
   *
   * @param isAwaited whether the caller has nothing else to do until it has the answer
   */
  private <T> CompletableFuture<T> ask(boolean isAwaited, Supplier<CompletableFuture<T>> message) {
    if (!mailbox.enter(isAwaited)) {
      return queue(message);
    }
    try {
      return answer(message);
    } finally {
      mailbox.leave();
    }
  }

  private <T> CompletableFuture<T> queue(Supplier<CompletableFuture<T>> message) {
    var answer = new CompletableFuture<T>();
    mailbox.queue(
        () -> {
          var _ = answer(message).whenComplete((value, error) -> complete(answer, value, error));
        },
        clock.nanos() + SUBMIT_NANOS_MAX);
    return answer;
  }

  private <T> CompletableFuture<T> answer(Supplier<CompletableFuture<T>> message) {
    try {
      // Transactions that a failed log could not undo hold what they held: do not wait.
      log.requireIntact();
      locks.releaseNoted();
      dismissIdle();
      return message.get();
    } catch (OrreryException e) {
      return CompletableFuture.failedFuture(e);
    } catch (RuntimeException | Error e) {
      return CompletableFuture.failedFuture(Invariant.broken("an owner failed").causedBy(e));
    }
  }

  private static <T> void complete(
      CompletableFuture<T> answer, T value, @Nullable Throwable error) {
    if (error == null) {
      answer.complete(value);
    } else {
      answer.completeExceptionally(Proposals.error(error));
    }
  }

  /** Proposes rows of chunks of this shard and their commit in one entry. */
  public CompletableFuture<ProposedCommit> append(List<OwnerWrite> writes, Durability durability) {
    return ask(
        () -> {
          prepare(writes);
          for (OwnerWrite write : writes) {
            activate(write.place(), write.schema()).checkRows(write, 0);
          }
          TimestampOracle.Commit commit = oracle.beginCommit();
          PendingEntry pending;
          try {
            var entry = new EntryBuilder(sizeOf(writes));
            for (OwnerWrite write : writes) {
              entry.append(write.place().info().chunkId(), commit.timestamp(), write.rows());
            }
            pending = log.begin(shard.group(), entry.build(), durability);
          } catch (OrreryException e) {
            oracle.endCommit(commit);
            throw e;
          }
          proposed(writes, pending.applied());
          return CompletableFuture.completedFuture(new ProposedCommit(oracle, commit, pending));
        });
  }

  /** Stages rows of chunks of this shard in one entry. */
  public CompletableFuture<Long> stage(long transactionId, int sub, List<OwnerWrite> writes) {
    return ask(
        sizeOf(writes) <= AWAITED_BYTES_MAX,
        () -> {
          prepare(writes);
          for (OwnerWrite write : writes) {
            activate(write.place(), write.schema()).checkRows(write, transactionId);
          }
          var entry = new EntryBuilder(sizeOf(writes));
          for (OwnerWrite write : writes) {
            entry.stage(write.place().info().chunkId(), transactionId, sub, write.rows());
          }
          CompletableFuture<Long> applied = step(entry);
          proposed(writes, applied);
          return applied;
        });
  }

  /**
   * Stages those rows whose keys are free. The answer does not wait for that.
   *
   * @param arbiters OIDs of the indexes that decide which these are
   * @param lock how the rows in the way of the others are locked; null for not at all
   */
  public CompletableFuture<StagedInsert> insert(
      long transactionId,
      int sub,
      OwnerWrite write,
      List<Integer> arbiters,
      @Nullable RowLock lock) {
    return ask(
        () -> {
          ChunkOwner owner = activate(write.place(), write.schema());
          long[] conflicts = owner.checkRows(write, transactionId, arbiters);
          if (lock != null) {
            locks.in(owner).lockFound(conflicts, transactionId, sub, lock);
          }
          byte[] rows = freeRows(write, conflicts);
          CompletableFuture<Long> applied = CompletableFuture.completedFuture(0L);
          if (rows.length > 0) {
            var entry = new EntryBuilder(rows.length + EntryBuilder.ROWS_OVERHEAD_BYTES);
            entry.stage(write.place().info().chunkId(), transactionId, sub, rows);
            applied = step(entry);
            owner.proposed(applied);
          }
          return CompletableFuture.completedFuture(new StagedInsert(conflicts, applied));
        });
  }

  /**
   * Answers for each row the id of a row that has one of its keys, or {@link #NO_ROW}; stages none.
   *
   * @param lock how the rows found are locked if there is one for every row. Otherwise none is: a
   *     writer that held some and then waited for other keys could deadlock with one that takes the
   *     same keys in the same order.
   */
  public CompletableFuture<long[]> conflicts(
      long transactionId,
      int sub,
      TableSchema schema,
      ChunkPlace place,
      Batch rows,
      List<Integer> arbiters,
      @Nullable RowLock lock) {
    return ask(
        () -> {
          ChunkOwner owner = activate(place, schema);
          long[] conflicts = owner.conflicts(schema, rows, transactionId, arbiters);
          if (lock != null && freeCount(conflicts) == 0) {
            locks.in(owner).lockFound(conflicts, transactionId, sub, lock);
          }
          return CompletableFuture.completedFuture(conflicts);
        });
  }

  /** How many rows meet no other. */
  public static int freeCount(long[] conflicts) {
    int free = 0;
    for (long conflict : conflicts) {
      free += conflict == NO_ROW ? 1 : 0;
    }
    return free;
  }

  /** The rows without conflict, encoded; empty when there are none. */
  private static byte[] freeRows(OwnerWrite write, long[] conflicts) {
    int free = freeCount(conflicts);
    if (free == 0 || free == conflicts.length) {
      return free == 0 ? new byte[0] : write.rows();
    }
    var reader = new BatchEntryCodec.Reader();
    var writer = new BatchEntryCodec.Writer();
    reader.open(write.rows(), 0, write.rows().length, write.schema());
    writer.begin(write.schema());
    int first = 0;
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      int[] selection = new int[batch.rowCount()];
      int count = 0;
      for (int row = 0; row < batch.rowCount(); row++) {
        if (conflicts[first + row] == KeyGuard.NO_CONFLICT) {
          selection[count++] = row;
        }
      }
      first += batch.rowCount();
      batch.select(selection, count);
      writer.add(batch);
    }
    return Arrays.copyOf(writer.body().array(), writer.size());
  }

  private void proposed(List<OwnerWrite> writes, CompletableFuture<Long> applied) {
    for (OwnerWrite write : writes) {
      ChunkOwner owner = owners.get(write.place().info().chunkId());
      if (owner != null) {
        owner.proposed(applied);
      }
    }
  }

  private static int sizeOf(List<OwnerWrite> writes) {
    int size = 16;
    for (OwnerWrite write : writes) {
      size += write.rows().length + EntryBuilder.ROWS_OVERHEAD_BYTES;
    }
    return size;
  }

  /**
   * Stages deletions; answers how many rows.
   *
   * @param isReplaced whether rows with the same keys of columns take their places
   */
  public CompletableFuture<Integer> delete(
      long transactionId,
      int sub,
      Snapshot snapshot,
      TableSchema schema,
      ChunkPlace place,
      long[] rowIds,
      boolean isReplaced) {
    return ask(
        () -> {
          long chunkId = place.info().chunkId();
          ChunkOwner owner = activate(place, schema);
          long[] ids =
              locks
                  .in(owner)
                  .checkDelete(
                      new Snapshot(snapshot.readTimestamp(), transactionId),
                      sub,
                      rowIds,
                      isReplaced);
          CompletableFuture<Integer> answer = CompletableFuture.completedFuture(ids.length);
          for (int from = 0; from < ids.length; from += DELETES_MAX) {
            int to = Math.min(ids.length, from + DELETES_MAX);
            var entry = new EntryBuilder(64 + (to - from) * Long.BYTES);
            entry.stageDelete(chunkId, transactionId, sub, ids, from, to);
            CompletableFuture<Long> applied = step(entry);
            owner.rows().proposedDelete(applied, transactionId, Arrays.copyOfRange(ids, from, to));
            if (applied.state() != Future.State.SUCCESS) {
              answer = answer.thenCombine(applied, (count, _) -> count);
            }
          }
          owner.rows().dropCoveredLocks(ids, transactionId, sub, isReplaced);
          return answer;
        });
  }

  /**
   * Stages the deletion of a row and the row that takes its place, in one entry. Answers false,
   * having staged nothing, when the transaction has deleted the row before.
   */
  public CompletableFuture<Boolean> replace(
      long transactionId, int sub, Snapshot snapshot, long rowId, OwnerWrite successor) {
    return ask(
        () -> {
          ChunkOwner owner = activate(successor.place(), successor.schema());
          var own = new Snapshot(snapshot.readTimestamp(), transactionId);
          long[] ids = locks.in(owner).checkDelete(own, sub, new long[] {rowId}, true);
          if (ids.length == 0) {
            return CompletableFuture.completedFuture(false);
          }
          owner.checkRows(successor, transactionId);
          long chunkId = successor.place().info().chunkId();
          var entry =
              new EntryBuilder(64 + successor.rows().length + EntryBuilder.ROWS_OVERHEAD_BYTES);
          entry.stageDelete(chunkId, transactionId, sub, ids, 0, 1);
          entry.stage(chunkId, transactionId, sub, successor.rows());
          CompletableFuture<Long> applied = step(entry);
          owner.rows().proposedDelete(applied, transactionId, ids);
          owner.proposed(applied);
          return applied.thenApply(_ -> true);
        });
  }

  /** Locks rows of a chunk until {@link #unlock}; answers which are locked. */
  public CompletableFuture<boolean[]> lock(
      TableSchema schema, ChunkPlace place, RowLockRequest request) {
    return ask(
        () -> CompletableFuture.completedFuture(locks.in(activate(place, schema)).lock(request)));
  }

  /** Locks the newest versions of rows of a chunk; see {@link ChunkOwner#claim}. */
  public CompletableFuture<RowClaim[]> claim(
      TableSchema schema, ChunkPlace place, RowLockRequest request, Successors successors) {
    return ask(
        () -> {
          ChunkOwner owner = activate(place, schema);
          var _ = locks.in(owner);
          return CompletableFuture.completedFuture(owner.claim(schema, request, successors));
        });
  }

  /** Locks keys of a chunk FOR KEY SHARE; see {@link ChunkOwner#lockKeys}. */
  public CompletableFuture<long[]> lockKeys(
      TableSchema schema,
      ChunkPlace place,
      UniqueKey key,
      Batch keys,
      long transactionId,
      int sub) {
    return ask(
        () -> {
          ChunkOwner owner = activate(place, schema);
          var _ = locks.in(owner);
          return CompletableFuture.completedFuture(
              owner.lockKeys(schema, key.indexOid(), keys, transactionId, sub));
        });
  }

  /**
   * Releases the row locks that a transaction took from a sub-transaction on. No message that is
   * sent later meets them.
   *
   * @param areMany whether they take so much memory that they should not wait for such a message
   */
  public void unlock(long transactionId, int firstSub, boolean areMany) {
    if (locks.noteRelease(transactionId, firstSub) || areMany) {
      CompletableFuture<Integer> _ = ask(false, () -> CompletableFuture.completedFuture(0));
    }
  }

  /** What a transaction holds of the shard's chunks beside the rows that it writes. */
  public CompletableFuture<List<HeldRows>> held(long transactionId) {
    return ask(
        () -> {
          List<HeldRows> held = new ArrayList<>();
          for (ChunkOwner owner : owners.values()) {
            HeldRows rows = owner.rows().held(transactionId);
            if (rows != null) {
              held.add(rows);
            }
          }
          return CompletableFuture.completedFuture(held);
        });
  }

  /** Holds what a transaction held before the node's restart. */
  public CompletableFuture<Integer> hold(long transactionId, List<HeldRows> held) {
    return ask(
        () -> {
          for (HeldRows rows : held) {
            Chunk chunk = shard.chunk(rows.chunkId());
            if (chunk != null) {
              ChunkOwner owner =
                  owners.computeIfAbsent(
                      rows.chunkId(), _ -> new ChunkOwner(chunk, formatter, reader));
              locks.in(owner).hold(transactionId, rows);
            }
          }
          return CompletableFuture.completedFuture(held.size());
        });
  }

  /** Removes chunks that the meta group has dropped. */
  public CompletableFuture<Long> drop(List<Long> chunkIds) {
    return ask(
        false,
        () -> {
          CompletableFuture<Long> dropped = CompletableFuture.completedFuture(0L);
          for (int from = 0; from < chunkIds.size(); from += DROPS_MAX) {
            var entry = new EntryBuilder(1024);
            for (long chunkId :
                chunkIds.subList(from, Math.min(chunkIds.size(), from + DROPS_MAX))) {
              entry.ownerDrop(chunkId);
              ChunkOwner owner = owners.remove(chunkId);
              if (owner != null) {
                owner.close();
              }
            }
            dropped = dropped.thenCombine(step(entry), Math::max);
          }
          return dropped;
        });
  }

  /**
   * Proposes an entry that needs no validation. It is applied when the future completes, and as
   * durable as what comes after it: enough for what counts only once a decision says so, and for
   * what a start finds out by itself from a decision.
   */
  public CompletableFuture<Long> propose(EntryBuilder entry) {
    return StackRoom.isAmple()
        ? step(entry)
        : log.append(shard.group(), entry.build(), Durability.ASYNC);
  }

  /** Proposes such an entry in room that its transaction has kept. */
  public CompletableFuture<Long> propose(EntryBuilder entry, KeptRoom room) {
    Durability durability = StackRoom.isAmple() ? Durability.STEP : Durability.ASYNC;
    return room.append(shard.group(), entry.build(), durability);
  }

  /** Runs the step on the mailbox, where there is room on the stack. */
  private CompletableFuture<Long> step(EntryBuilder entry) {
    return log.append(shard.group(), entry.build(), Durability.STEP);
  }

  /** Proposes a decision, for which the caller is to wait at once. */
  public PendingEntry decide(EntryBuilder entry, Durability durability) {
    return log.begin(shard.group(), entry.build(), durability);
  }

  /** Makes chunks that have only a place, and gives the others at least this schema. */
  public CompletableFuture<Integer> prepare(TableSchema schema, List<ChunkPlace> places) {
    return ask(
        false,
        () -> {
          var preparation = new Preparation();
          places.forEach(place -> preparation.add(place, schema));
          preparation.await();
          return CompletableFuture.completedFuture(places.size());
        });
  }

  /** Makes the chunks of writes what {@link #activate} wants them to be. */
  private void prepare(List<OwnerWrite> writes) {
    if (writes.size() > 1) {
      var preparation = new Preparation();
      writes.forEach(write -> preparation.add(write.place(), write.schema()));
      preparation.await();
    }
  }

  /** What chunks lack, on its way to the log. */
  private final class Preparation {

    private final List<CompletableFuture<Long>> proposed = new ArrayList<>();
    private EntryBuilder entry = new EntryBuilder(1024);

    void add(ChunkPlace place, TableSchema schema) {
      long chunkId = place.info().chunkId();
      Chunk chunk = shard.chunk(chunkId);
      if (chunk == null && isPlaced.test(chunkId)) {
        entry.ownerCreate(place.info(), schema.lasting());
      } else if (chunk != null && schema.isNewTo(chunk.schema())) {
        entry.schemaBump(chunkId, schema.lasting());
      }
      if (entry.size() >= PREPARATION_BYTES) {
        send();
      }
    }

    private void send() {
      proposed.add(step(entry));
      entry = new EntryBuilder(1024);
    }

    void await() {
      if (!entry.isEmpty()) {
        send();
      }
      proposed.forEach(Proposals::await);
    }
  }

  /** The owner of a chunk, which exists and has at least this schema when it returns. */
  private ChunkOwner activate(ChunkPlace place, TableSchema schema) {
    long chunkId = place.info().chunkId();
    ChunkOwner owner = owners.get(chunkId);
    if (owner == null) {
      owner = new ChunkOwner(present(place, schema), formatter, reader);
      owners.put(chunkId, owner);
    }
    if (schema.isNewTo(owner.chunk().schema())) {
      Proposals.await(step(new EntryBuilder(1024).schemaBump(chunkId, schema.lasting())));
    }
    if (schema.isTentative() && !owner.chunk().schema().hasColumnsOf(schema)) {
      // A writer that was rolled back has made the chunk only after this one had numbered its
      // columns.
      throw OwnerErrors.concurrentUpdate();
    }
    return owner;
  }

  /**
   * Lets idle owners go when there are many: there may be a great many chunks. Only between
   * messages, for an owner that has checked rows must live to see them proposed.
   */
  private void dismissIdle() {
    if (owners.size() < ownersMax) {
      return;
    }
    owners
        .values()
        .removeIf(
            owner -> {
              boolean isIdle = owner.isIdle();
              if (isIdle) {
                owner.close();
              }
              return isIdle;
            });
    ownersMax = Math.max(IDLE_MAX, 2 * owners.size());
  }

  private Chunk present(ChunkPlace place, TableSchema schema) {
    long chunkId = place.info().chunkId();
    Chunk chunk = shard.chunk(chunkId);
    if (chunk == null) {
      if (!isPlaced.test(chunkId)) {
        throw OwnerErrors.concurrentUpdate();
      }
      Proposals.await(step(new EntryBuilder(1024).ownerCreate(place.info(), schema.lasting())));
      chunk = shard.chunk(chunkId);
    }
    if (chunk == null) {
      throw Invariant.broken("a chunk that was made does not exist");
    }
    return chunk;
  }

  /** Answers what waits, then stops. */
  @Override
  public void close() {
    mailbox.close();
    owners.values().forEach(ChunkOwner::close);
  }
}
