package org.orrery.sql.copy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.kernel.ColumnBlocks;

/**
 * Cuts the text of a long COPY at line ends, and has other threads parse and pack the pieces. They
 * report no errors: from a piece that fails, the session's reader gets the text back. A cut inside
 * the quotes of a CSV value fails its piece too. Thread: the session's.
 */
final class PiecesAhead implements AutoCloseable {
  static final int PIECE_BYTES = 512 << 10;

  /** The session still checks and writes every row, so more threads would wait for it. */
  private static final int THREADS_MAX = 8;

  /** The session reads the text of so many pieces alone, before it looks for free threads. */
  private static final int PIECES_A_LOOK = 8;

  /** Each failure doubles that, up to so many. */
  private static final int PIECES_A_LOOK_MAX = 256;

  private final CopyReader reader;
  private final PackedRows packed;
  private final Supplier<byte @Nullable []> recipes;
  private final Executor pool;
  private final IntSupplier freeThreads;
  private final int pieceBytes;
  private final Deque<Piece> pieces = new ArrayDeque<>();
  private final Queue<Lane> idle = new ConcurrentLinkedQueue<>();
  private byte @Nullable [] recipe;
  private Iterator<byte[]> ready = Collections.emptyIterator();

  /** The line before the piece whose batches are {@link #ready}. */
  private long lineBefore;

  private int threads = 1;
  private int piecesALook = PIECES_A_LOOK;
  private long nextLookBytes;

  /**
   * Nothing is cut yet.
   *
   * @param recipes gives null when only the session can read the data
   * @param freeThreads how many may parse now, the session's included
   */
  PiecesAhead(
      CopyReader reader,
      PackedRows packed,
      Supplier<byte @Nullable []> recipes,
      Executor pool,
      IntSupplier freeThreads,
      int pieceBytes) {
    this.reader = reader;
    this.packed = packed;
    this.recipes = recipes;
    this.pool = pool;
    this.freeThreads = freeThreads;
    this.pieceBytes = pieceBytes;
    this.nextLookBytes = (long) piecesALook * pieceBytes;
  }

  /** Puts the next batch into the reader; false when the reader must parse it. */
  boolean read() {
    if (!ready.hasNext() && !takePiece()) {
      return false;
    }
    packed.unpack(ready.next(), lineBefore);
    return true;
  }

  private boolean takePiece() {
    look();
    // A client that sends slowly must not keep finished rows waiting for long.
    boolean mayCut = threads > 1;
    while (mayCut && pieces.size() <= threads) {
      mayCut = cut() && !pieces.getFirst().batches.isDone();
    }
    Piece first = pieces.peekFirst();
    if (first == null) {
      threads = 1;
      return false;
    }
    for (Iterator<Piece> each = pieces.iterator(); each.hasNext() && !first.batches.isDone(); ) {
      each.next().run();
    }
    List<byte[]> batches = first.batches.join();
    if (batches.isEmpty()) {
      giveBack();
      return false;
    }
    pieces.removeFirst();
    ready = batches.iterator();
    lineBefore = reader.line;
    return true;
  }

  private void look() {
    if (reader.buffer.received() < nextLookBytes || reader instanceof CopyBinaryReader) {
      return;
    }
    nextLookBytes = reader.buffer.received() + (long) piecesALook * pieceBytes;
    if (recipe == null) {
      recipe = recipes.get();
      if (recipe == null || PackingRecipe.decode(recipe) == null) {
        nextLookBytes = Long.MAX_VALUE;
        return;
      }
    }
    threads = Math.min(THREADS_MAX, freeThreads.getAsInt());
  }

  /** Begins a further piece; false at the end of the text, and at a very long row. */
  private boolean cut() {
    CopyBuffer buffer = reader.buffer;
    buffer.keepFrom(reader.position);
    while (buffer.limit() - reader.position < pieceBytes) {
      if (!buffer.mayHaveMore()) {
        return false;
      }
      reader.position -= buffer.moreAhead();
    }
    byte[] data = buffer.data();
    for (int end = reader.position + pieceBytes; end > reader.position + 1; end--) {
      // In the text format a backslash makes a line end a part of the value.
      if (data[end - 1] == '\n' && data[end - 2] != '\\') {
        var piece = new Piece(Arrays.copyOfRange(data, reader.position, end), reader.lineEnd());
        reader.position = end;
        pieces.add(piece);
        pool.execute(piece::run);
        return true;
      }
    }
    return false;
  }

  private void giveBack() {
    reader.buffer.putBack(pieces.stream().map(each -> each.text).toList(), reader.position);
    reader.position = 0;
    close();
    threads = 1;
    piecesALook = Math.min(PIECES_A_LOOK_MAX, 2 * piecesALook);
    nextLookBytes = reader.buffer.received() + (long) piecesALook * pieceBytes;
  }

  /** Drops the pieces. A thread that has one ends it by itself, since it touches nothing else. */
  @Override
  public void close() {
    pieces.forEach(each -> each.isTaken.set(true));
    pieces.clear();
  }

  /** What one thread at a time parses with. */
  private record Lane(
      PackingRecipe recipe, @Nullable SpaceParts space, ColumnBlocks.Writer blocks) {}

  /** Whole lines. */
  private final class Piece {
    private final byte[] text;
    private final int lineEnd;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    /** None if the session has to parse the text. */
    private final CompletableFuture<List<byte[]>> batches = new CompletableFuture<>();

    Piece(byte[] text, int lineEnd) {
      this.text = text;
      this.lineEnd = lineEnd;
    }

    /** Does nothing if another thread has begun. */
    void run() {
      if (isTaken.compareAndSet(false, true)) {
        var _ = batches.completeAsync(this::pack, Runnable::run);
      }
    }

    private List<byte[]> pack() {
      Lane lane = Objects.requireNonNullElseGet(idle.poll(), PiecesAhead.this::newLane);
      CopyReader own = CopyReader.ofLines(lane.recipe.columns(), text, lane.recipe.options());
      own.lineEnd(lineEnd);
      var all = new ArrayList<byte[]>();
      boolean hasMore = true;
      while (hasMore) {
        hasMore = all.addAll(RowPacker.next(own, lane.recipe, lane.space, lane.blocks));
      }
      idle.add(lane);
      return own.position == text.length && own.rowCount == 0 ? all : List.of();
    }
  }

  private Lane newLane() {
    PackingRecipe own =
        Objects.requireNonNull(PackingRecipe.decode(Objects.requireNonNull(recipe)));
    return new Lane(own, own.spaceParts(), new ColumnBlocks.Writer());
  }
}
