package org.orrery.cluster.shard;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.log.GroupId;
import org.orrery.cluster.log.LogStateMachine;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.data.Batch;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.LogBodies;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SchemaCodec;
import org.orrery.storage.mvcc.StagedRows;

/**
 * A data shard's state: its chunks, which transactions have intents in them, and its commit
 * records. {@link #apply} changes it, on the log's thread; it holds {@link #lock}, as does whoever
 * takes hot tables out or puts segments in. Readers of chunks need no lock.
 */
public final class DataShard implements LogStateMachine {

  private final GroupId group;
  private final TimestampOracle oracle;
  private final Clock clock;
  private final HotMemory memory;
  private final Map<Long, ShardChunk> chunks = new ConcurrentHashMap<>();
  private final BatchEntryCodec.Reader rows = new BatchEntryCodec.Reader();

  /** What the sealer and the compactor look at; they set them before entries are applied. */
  private final List<Attention> attentions = new CopyOnWriteArrayList<>();

  /** Held while the state changes. */
  final ReentrantLock lock = new ReentrantLock();

  private final LongPredicate isPlaced;

  private volatile boolean isReplayed;

  /** Whether other nodes seal, who get the rows as the log had them. */
  volatile boolean keepsBodies;

  @GuardedBy("lock")
  private final Map<Long, Set<ShardChunk>> intents = new HashMap<>();

  @GuardedBy("lock")
  private final Map<Long, ShardCommit> commits = new LinkedHashMap<>();

  /** What prepared transactions held before the start, until they hold it again. */
  @GuardedBy("lock")
  private final Map<Long, List<HeldRows>> recoveredRows = new HashMap<>();

  /** Dropped chunks that snapshots may still read. */
  @GuardedBy("lock")
  private final List<Retired> retired = new ArrayList<>();

  /** The schema that a chunk got last. The next chunks of its table share it. */
  @GuardedBy("lock")
  private @Nullable TableSchema lastSchema;

  /** {@link #lastSchema} as in the log. */
  @GuardedBy("lock")
  private byte[] lastSchemaBytes = {};

  @GuardedBy("lock")
  private long appliedIndex;

  @GuardedBy("lock")
  private long timestamp;

  /** A dropped chunk; snapshots after {@code timestamp} do not look for it. */
  record Retired(Chunk chunk, long timestamp) {}

  /**
   * The shard as its manifest has it; the log is to be replayed from {@code fromIndex}.
   *
   * @param timestamp no entry up to {@code fromIndex} has a greater one
   * @param isPlaced whether a chunk was not dropped; asked while the log is replayed
   */
  public DataShard(
      GroupId group,
      TimestampOracle oracle,
      Clock clock,
      HotMemory memory,
      long fromIndex,
      long timestamp,
      LongPredicate isPlaced) {
    this.group = group;
    this.oracle = oracle;
    this.clock = clock;
    this.memory = memory;
    this.appliedIndex = fromIndex;
    this.timestamp = timestamp;
    this.isPlaced = isPlaced;
  }

  /** The shard's log group, which has the shard's number. */
  public GroupId group() {
    return group;
  }

  /**
   * Adds a chunk that was recovered from the manifest, before the log is replayed. A dropped one
   * only waits for its removal: the log may have lost the first entries that it would need.
   */
  public void addRecovered(Chunk chunk, ChunkState state) {
    lock.lock();
    try {
      if (!isPlaced.test(state.info().chunkId())) {
        retired.add(new Retired(chunk, oracle.last()));
        return;
      }
      var entry = new ShardChunk(chunk, memory, clock, ShardChunk.CLEAN);
      chunks.put(state.info().chunkId(), entry);
      changed(entry);
      for (ChunkState.Intents each : state.intents()) {
        addIntent(each.transactionId(), entry);
        // Entries before the checkpoint may have been purged since the state was written.
        touch(Math.max(state.replayFrom(), appliedIndex + 1), entry);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * The log was replayed.
   *
   * @param held what prepared transactions hold of chunks, by their numbers
   */
  public void finishReplay(Map<Long, List<HeldRows>> held) {
    lock.lock();
    try {
      // Only now are both the old and the present row ids known.
      held.forEach((transactionId, rows) -> recoveredRows.put(transactionId, renamed(rows)));
      chunks.values().forEach(each -> each.chunk.upkeep().finishReplay());
      isReplayed = true;
    } finally {
      lock.unlock();
    }
  }

  /** The held rows that lie in chunks of this shard, by their present row ids. */
  private List<HeldRows> renamed(List<HeldRows> held) {
    List<HeldRows> renamed = new ArrayList<>();
    for (HeldRows each : held) {
      ShardChunk chunk = chunks.get(each.chunkId());
      if (chunk != null) {
        renamed.add(
            new HeldRows(
                each.chunkId(),
                each.replacesOnly(),
                each.rows().stream()
                    .map(
                        row ->
                            new HeldRows.Row(
                                chunk.chunk.version().translate(row.name()), row.lock()))
                    .filter(row -> row.name() >= 0)
                    .toList(),
                each.keys()));
      }
    }
    return renamed;
  }

  /** What a prepared transaction held of this shard's chunks when the log was replayed. */
  public List<HeldRows> recoveredRows(long transactionId) {
    lock.lock();
    try {
      List<HeldRows> rows = recoveredRows.remove(transactionId);
      return rows == null ? List.of() : rows;
    } finally {
      lock.unlock();
    }
  }

  /** Tells of every chunk from now on that something happens to, once they are replayed. */
  void tell(Attention attention) {
    attentions.add(attention);
  }

  /** Something happened to a chunk. */
  void changed(ShardChunk chunk) {
    if (isReplayed) {
      for (Attention each : attentions) {
        each.add(chunk);
      }
    }
  }

  @GuardedBy("lock")
  private void touch(long index, ShardChunk chunk) {
    chunk.touch(index);
    changed(chunk);
  }

  // ---------------------------------------------------------------- applying

  @Override
  public void apply(long index, ByteBuffer bytes) {
    var entry = new EntryReader(bytes);
    lock.lock();
    try {
      while (entry.hasNext()) {
        EntryKind kind = entry.next();
        apply(index, kind, entry);
        entry.skip();
      }
      appliedIndex = index;
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void apply(long index, EntryKind kind, EntryReader entry) {
    ByteBuffer content = entry.content();
    switch (kind) {
      case OWNER_CREATE -> create(index, entry);
      case OWNER_DROP -> drop(content.getLong());
      case SCHEMA_BUMP, WIDEN -> changeSchema(index, content.getLong(), sharedSchema(entry));
      case APPEND -> append(index, touched(index, content.getLong()), entry);
      case STAGE -> stage(index, touched(index, content.getLong()), entry);
      case STAGE_DELETE -> stageDelete(index, touched(index, content.getLong()), content);
      case HIDE_SUB -> {
        long transactionId = content.getLong();
        int firstSub = content.getInt();
        changeStaged(index, transactionId, staged -> staged.hide(firstSub, index));
      }
      case JOIN_SUBS -> {
        long transactionId = content.getLong();
        int sub = content.getInt();
        changeStaged(index, transactionId, staged -> staged.join(sub, index));
      }
      case TXN_COMMIT -> {
        long transactionId = content.getLong();
        long commitTimestamp = saw(content.getLong());
        List<Integer> participants = new ArrayList<>();
        for (int left = content.getInt(); left > 0; left--) {
          participants.add(content.getInt());
        }
        if (!participants.isEmpty()) {
          commits.put(transactionId, new ShardCommit(index, commitTimestamp, participants));
        }
        resolve(index, transactionId, commitTimestamp);
      }
      case RESOLVE -> resolve(index, content.getLong(), saw(content.getLong()));
      case TXN_ABORT -> abort(index, content.getLong());
    }
  }

  @GuardedBy("lock")
  private void changeSchema(long index, long chunkId, TableSchema schema) {
    ShardChunk chunk = touched(index, chunkId);
    if (chunk != null) {
      chunk.chunk.applySchema(schema);
    }
  }

  @GuardedBy("lock")
  private void changeStaged(long index, long transactionId, UnaryOperator<StagedRows> change) {
    for (ShardChunk each : intents.getOrDefault(transactionId, Set.of())) {
      touch(index, each);
      each.chunk.applyToStaged(transactionId, change);
    }
  }

  @GuardedBy("lock")
  private long saw(long time) {
    timestamp = Math.max(timestamp, time);
    return time;
  }

  @GuardedBy("lock")
  private void create(long index, EntryReader entry) {
    ByteBuffer content = entry.content();
    var info =
        new ChunkInfo(
            content.getLong(),
            content.getLong(),
            content.getLong(),
            content.getLong(),
            content.getLong());
    // The manifest may have let a chunk go that the log still tells of from its beginning: then
    // nobody knows the segments any more whose rows later entries name.
    boolean isGone = !isReplayed && !isPlaced.test(info.chunkId());
    if (!isGone && !chunks.containsKey(info.chunkId())) {
      var chunk = new Chunk(info, sharedSchema(entry), oracle.horizon(), index);
      var created = new ShardChunk(chunk, memory, clock, index);
      created.lastTouched = index;
      chunks.put(info.chunkId(), created);
      changed(created);
    }
  }

  @GuardedBy("lock")
  private TableSchema sharedSchema(EntryReader entry) {
    ByteBuffer content = entry.content();
    byte[] bytes = entry.bytes();
    int from = content.position();
    TableSchema last = lastSchema;
    if (last != null
        && Arrays.equals(bytes, from, entry.end(), lastSchemaBytes, 0, lastSchemaBytes.length)) {
      return last;
    }
    TableSchema schema = SchemaCodec.decode(content);
    lastSchema = schema;
    lastSchemaBytes = Arrays.copyOfRange(bytes, from, entry.end());
    return schema;
  }

  @GuardedBy("lock")
  private void drop(long chunkId) {
    ShardChunk gone = chunks.remove(chunkId);
    if (gone != null) {
      intents.values().forEach(each -> each.remove(gone));
      gone.forget();
      retired.add(new Retired(gone.chunk, oracle.last()));
    }
  }

  /**
   * The chunk, to be changed by the entry; null when it was dropped later on, or its segments hold
   * all that the entry did.
   */
  @GuardedBy("lock")
  private @Nullable ShardChunk touched(long index, long chunkId) {
    ShardChunk chunk = chunks.get(chunkId);
    if (chunk == null || index < chunk.chunk.minReplayIndex()) {
      return null;
    }
    touch(index, chunk);
    return chunk;
  }

  @GuardedBy("lock")
  private void append(long index, @Nullable ShardChunk chunk, EntryReader entry) {
    long csn = saw(entry.content().getLong());
    if (chunk == null || chunk.chunk.isSealed(index, 0)) {
      return;
    }
    if (chunk.chunk.hotRows() == 0) {
      chunk.hotSinceNanos = clock.nanos();
    }
    applyRows(chunk, entry, 0, batch -> chunk.chunk.applyAppend(index, csn, batch));
  }

  /** Applies an entry's rows, which a transaction stages; with 0 they are committed. */
  @GuardedBy("lock")
  private void applyRows(
      ShardChunk chunk, EntryReader entry, long transactionId, Consumer<Batch> apply) {
    int from = entry.content().position();
    rows.open(entry.bytes(), from, entry.end() - from, chunk.chunk.schema());
    int rowCount = 0;
    for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
      apply.accept(batch);
      rowCount += batch.size();
    }
    if (keepsBodies && rowCount >= LogBodies.ROWS_MIN) {
      byte[] body = Arrays.copyOfRange(entry.bytes(), from, entry.end());
      LogBodies.keep(chunk.chunk, transactionId, rowCount, body);
    }
    chunk.count();
  }

  @GuardedBy("lock")
  private void stage(long index, @Nullable ShardChunk chunk, EntryReader entry) {
    long transactionId = saw(entry.content().getLong());
    int sub = entry.content().getInt();
    if (chunk == null) {
      return;
    }
    addIntent(transactionId, chunk);
    if (chunk.chunk.isSealed(index, transactionId)) {
      return;
    }
    applyRows(
        chunk,
        entry,
        transactionId,
        batch -> chunk.chunk.applyStage(index, transactionId, sub, batch));
  }

  @GuardedBy("lock")
  private void stageDelete(long index, @Nullable ShardChunk chunk, ByteBuffer content) {
    long transactionId = saw(content.getLong());
    int sub = content.getInt();
    if (chunk == null) {
      return;
    }
    long[] rowIds = new long[content.getInt()];
    content.asLongBuffer().get(rowIds);
    addIntent(transactionId, chunk);
    chunk.chunk.applyStageDelete(index, transactionId, sub, rowIds);
  }

  @GuardedBy("lock")
  private void addIntent(long transactionId, ShardChunk chunk) {
    intents.computeIfAbsent(transactionId, _ -> new LinkedHashSet<>()).add(chunk);
  }

  @GuardedBy("lock")
  private void resolve(long index, long transactionId, long csn) {
    Set<ShardChunk> involved = intents.remove(transactionId);
    if (involved == null) {
      return;
    }
    for (ShardChunk each : involved) {
      if (each.chunk.hotRows() == 0) {
        each.hotSinceNanos = clock.nanos();
      }
      touch(index, each);
      each.chunk.applyResolve(index, transactionId, csn);
      each.count();
    }
  }

  @GuardedBy("lock")
  private void abort(long index, long transactionId) {
    Set<ShardChunk> involved = intents.remove(transactionId);
    if (involved == null) {
      return;
    }
    for (ShardChunk each : involved) {
      touch(index, each);
      each.chunk.applyAbort(index, transactionId);
      each.count();
    }
  }

  // ---------------------------------------------------------------- looking

  /** A chunk; null when it does not exist (yet). Any thread. */
  public @Nullable Chunk chunk(long chunkId) {
    ShardChunk entry = chunks.get(chunkId);
    return entry == null ? null : entry.chunk;
  }

  /** A chunk that may have been dropped since; null when it is gone for good. */
  public @Nullable Chunk chunkOrRetired(long chunkId) {
    Chunk chunk = chunk(chunkId);
    if (chunk != null) {
      return chunk;
    }
    lock.lock();
    try {
      for (Retired each : retired) {
        if (each.chunk.info().chunkId() == chunkId) {
          return each.chunk;
        }
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  /** The numbers of the chunks, in order. */
  public List<Long> chunkIds() {
    return chunks.keySet().stream().sorted().toList();
  }

  /** Whether there is no chunk. */
  public boolean isEmpty() {
    return chunks.isEmpty();
  }

  /** The chunks. */
  Collection<ShardChunk> entries() {
    return chunks.values();
  }

  /** A chunk that is not dropped, or null. Guarded by the lock. */
  @Nullable ShardChunk entry(long chunkId) {
    return chunks.get(chunkId);
  }

  /** Whether a chunk has not been dropped. */
  boolean isPresent(ShardChunk entry) {
    return entry.equals(chunks.get(entry.chunk.info().chunkId()));
  }

  /** Index of the last entry applied; before the log is replayed, of the checkpoint. */
  @GuardedBy("lock")
  long appliedIndex() {
    return appliedIndex;
  }

  /** Takes some of the retired chunks that no snapshot from {@code horizon} on can read. */
  List<Chunk> takeRetired(long horizon, int max) {
    lock.lock();
    try {
      List<Chunk> taken = new ArrayList<>();
      retired.removeIf(
          each -> taken.size() < max && each.timestamp < horizon && taken.add(each.chunk));
      return taken;
    } finally {
      lock.unlock();
    }
  }

  /** Transactions with intents. */
  public List<Long> openTransactions() {
    lock.lock();
    try {
      return intents.keySet().stream().sorted().toList();
    } finally {
      lock.unlock();
    }
  }

  /** Decisions that participants may not know of. */
  public Map<Long, ShardCommit> commits() {
    lock.lock();
    try {
      return Map.copyOf(commits);
    } finally {
      lock.unlock();
    }
  }

  /** All participants know of the commit. */
  public void forget(long transactionId) {
    lock.lock();
    try {
      commits.remove(transactionId);
    } finally {
      lock.unlock();
    }
  }

  /** The greatest timestamp in the log and before it. */
  public long timestamp() {
    lock.lock();
    try {
      return timestamp;
    } finally {
      lock.unlock();
    }
  }

  /** Up to where the log is not needed any more. */
  ShardCheckpoint checkpoint() {
    lock.lock();
    try {
      long needed = appliedIndex + 1;
      for (ShardChunk each : chunks.values()) {
        needed = Math.min(needed, each.dirtySince);
      }
      for (ShardCommit each : commits.values()) {
        needed = Math.min(needed, each.index());
      }
      return new ShardCheckpoint(needed - 1, timestamp);
    } finally {
      lock.unlock();
    }
  }

  /** Lets all segments go. */
  public void close() {
    lock.lock();
    try {
      chunks.values().forEach(each -> each.chunk.close());
      retired.forEach(each -> each.chunk.close());
    } finally {
      lock.unlock();
    }
  }
}
