package org.orrery.sql.exec.rows;

import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.LongVector;
import org.orrery.data.text.CharacterTypes;

/**
 * Numbers distinct byte strings from 0 in order of first sight, so that operators compare longs.
 * Strings that come as codes of a dictionary are hashed once per dictionary, not once per row.
 */
public final class BytesInterner {

  private static final int DICTIONARIES_MAX = 64;

  /** The numbers of so many codes are cleared in the time of hashing one string. */
  private static final int CODES_A_HASH = 32;

  /** In the place of a guess that was wrong. The string may be known all the same. */
  private static final int MISSED = -2;

  /** Fewer rows are looked up one by one. */
  private static final int TOGETHER_MIN = 64;

  /** So many strings stay in the processor's cache. */
  private static final int CACHED_STRINGS_MAX = 2_048;

  private byte[] data = new byte[256];
  private int[] offsets = new int[17];
  private int[] hashesById = new int[17];
  private int count;
  private int last = -1;

  /** Coded rows that {@link #idsOf} has had no numbers for since it last made some. */
  private int hashedCount;

  private HashSlots slots = HashSlots.toGrow(0);

  /** Whether most strings of the last batch were known, and came in the order of their numbers. */
  private boolean areInTurn;

  /** For each row of a batch its string's length, its hash and its number. */
  private int[] lengths = new int[0];

  private int[] hashes = new int[0];
  private int[] found = new int[0];

  private final IdentityHashMap<Dictionary, int[]> idsByDictionary = new IdentityHashMap<>();

  /** An interner without strings. */
  public BytesInterner() {}

  /** The strings of another interner, for another thread to look up. Neither may add any more. */
  BytesInterner(BytesInterner complete) {
    data = complete.data;
    offsets = complete.offsets;
    count = complete.count;
    slots = complete.slots;
  }

  /** How many strings there are. */
  public int count() {
    return count;
  }

  /** The strings by their numbers; the empty string if there is none, so that 0 is a code. */
  public Dictionary dictionary() {
    return new Dictionary(
        Arrays.copyOf(data, offsets[count]), Arrays.copyOf(offsets, Math.max(1, count) + 1));
  }

  /** Like {@link #dictionary}, without a copy of the bytes. */
  Dictionary view() {
    return new Dictionary(data, Arrays.copyOf(offsets, Math.max(1, count) + 1));
  }

  /** The bytes of all strings. */
  int byteCount() {
    return offsets[count];
  }

  /**
   * Lets rows from {@code at} on refer to the strings with some numbers, as the rows before them
   * must already. Returns the bytes of these strings.
   */
  long refer(int[] ids, int first, int rowCount, BytesVector target, int at) {
    target.shareFixed(data);
    int[] starts = target.offsets();
    int[] sizes = target.lengths();
    long bytes = 0;
    for (int i = 0; i < rowCount; i++) {
      int id = ids[first + i];
      starts[at + i] = offsets[id];
      sizes[at + i] = offsets[id + 1] - offsets[id];
      bytes += sizes[at + i];
    }
    return bytes;
  }

  /** The strings with some numbers, and NULL for NULL. */
  BytesVector strings(LongVector ids, int rowCount) {
    var shared = new BytesVector(rowCount);
    var copy = new BytesVector(rowCount);
    shared.shareData(data);
    for (int row = 0; row < rowCount; row++) {
      if (ids.isNull(row)) {
        shared.setNull(row);
      } else {
        int id = (int) ids.getLong(row);
        shared.offsets()[row] = offsets[id];
        shared.lengths()[row] = offsets[id + 1] - offsets[id];
      }
    }
    VectorCopy.gather(shared, null, 0, rowCount, copy, 0);
    return copy;
  }

  /** Makes room at once for about the strings that another interner has. */
  void expectLike(BytesInterner other) {
    int bytes = other.offsets[other.count];
    if (bytes > data.length) {
      data = ByteArrays.copy(data, 0, Math.clamp(bytes + bytes / 16L, bytes, ByteArrays.BYTES_MAX));
    }
    int expected = other.count + other.count / 16;
    if (expected > offsets.length) {
      resize(expected);
    }
    makeSlots(expected);
  }

  /**
   * The number of a row's value.
   *
   * @param isTrimmed whether trailing blanks do not count
   * @param isAdding whether an unknown value gets a number; otherwise it gives -1
   */
  public int id(BytesVector vector, int row, boolean isTrimmed, boolean isAdding) {
    return id(vector.data(), vector.offsets()[row], length(vector, row, isTrimmed), isAdding);
  }

  static int length(BytesVector vector, int row, boolean isTrimmed) {
    int length = vector.lengths()[row];
    return isTrimmed
        ? CharacterTypes.trimmedLength(vector.data(), vector.offsets()[row], length)
        : length;
  }

  /** Sets the numbers of some rows that are not NULL, at their positions in {@code target}. */
  void ids(
      BytesVector vector,
      int @Nullable [] rows,
      int rowCount,
      boolean isTrimmed,
      boolean isAdding,
      long[] target) {
    boolean isGuessed = rowCount >= TOGETHER_MIN && count > 0 && !areInTurn;
    if (isGuessed) {
      guess(vector, rows, rowCount, isTrimmed);
    }
    int known = count;
    int inTurn = 0;
    for (int i = 0; i < rowCount; i++) {
      int row = rows == null ? i : rows[i];
      int next = last + 1;
      if (!isGuessed) {
        last = id(vector, row, isTrimmed, isAdding);
      } else if (found[i] == MISSED || (found[i] < 0 && isAdding)) {
        last = find(vector.data(), vector.offsets()[row], lengths[i], hashes[i], isAdding);
      } else {
        last = found[i];
      }
      target[row] = last;
      inTurn += last == next && next < known ? 1 : 0;
    }
    areInTurn = 8L * inTurn > 7L * rowCount;
  }

  /**
   * Sets in {@link #found} the numbers of nearly all known strings. Each loop reads one place of
   * the table for a row, so the processor waits for many cache misses at once.
   */
  private void guess(BytesVector vector, int @Nullable [] rows, int rowCount, boolean isTrimmed) {
    if (found.length < rowCount) {
      found = new int[Math.max(rowCount, Batch.ROWS_MAX)];
      lengths = new int[found.length];
      hashes = new int[found.length];
    }
    byte[] bytes = vector.data();
    int[] starts = vector.offsets();
    for (int i = 0; i < rowCount; i++) {
      int row = rows == null ? i : rows[i];
      lengths[i] = length(vector, row, isTrimmed);
      hashes[i] = ByteWords.hash(bytes, starts[row], lengths[i]);
    }
    slots.guess(hashes, rowCount, found);
    if (count > CACHED_STRINGS_MAX) {
      compareBeginnings(vector, rows, rowCount);
    }
    for (int i = 0; i < rowCount; i++) {
      if (found[i] >= 0 && !isAt(found[i], bytes, starts[rows == null ? i : rows[i]], lengths[i])) {
        found[i] = MISSED;
      }
    }
  }

  /** Drops guesses by their length and first byte, which brings the strings into the cache. */
  private void compareBeginnings(BytesVector vector, int @Nullable [] rows, int rowCount) {
    byte[] bytes = vector.data();
    int[] starts = vector.offsets();
    for (int i = 0; i < rowCount; i++) {
      if (found[i] >= 0 && offsets[found[i] + 1] - offsets[found[i]] != lengths[i]) {
        found[i] = MISSED;
      }
    }
    for (int i = 0; i < rowCount; i++) {
      if (found[i] >= 0
          && lengths[i] > 0
          && data[offsets[found[i]]] != bytes[starts[rows == null ? i : rows[i]]]) {
        found[i] = MISSED;
      }
    }
  }

  /**
   * Numbers by code of a dictionary; -1 until the caller has set them. Null while so few rows have
   * asked that hashing them costs less than making these.
   */
  int @Nullable [] idsOf(Dictionary dictionary, int rowCount) {
    int[] ids = idsByDictionary.get(dictionary);
    if (ids == null) {
      hashedCount += rowCount;
      if (hashedCount < dictionary.size() / CODES_A_HASH) {
        return null;
      }
      hashedCount = 0;
      if (idsByDictionary.size() >= DICTIONARIES_MAX) {
        idsByDictionary.clear();
      }
      ids = new int[dictionary.size()];
      Arrays.fill(ids, -1);
      idsByDictionary.put(dictionary, ids);
    }
    return ids;
  }

  /** Tries the string that was new after the last one first: series in turn come in turn again. */
  public int id(byte[] bytes, int offset, int length, boolean isAdding) {
    int next = last + 1;
    last =
        next < count && isAt(next, bytes, offset, length)
            ? next
            : find(bytes, offset, length, ByteWords.hash(bytes, offset, length), isAdding);
    return last;
  }

  private boolean isAt(int id, byte[] bytes, int offset, int length) {
    int start = offsets[id];
    if (offsets[id + 1] - start != length) {
      return false;
    }
    if (length < Long.BYTES) {
      return ByteWords.shortWord(data, start, length) == ByteWords.shortWord(bytes, offset, length);
    }
    if (length > 2 * Long.BYTES) {
      return Arrays.equals(data, start, start + length, bytes, offset, offset + length);
    }
    int rest = length - Long.BYTES;
    return ByteWords.word(data, start) == ByteWords.word(bytes, offset)
        && ByteWords.word(data, start + rest) == ByteWords.word(bytes, offset + rest);
  }

  private int find(byte[] bytes, int offset, int length, int hash, boolean isAdding) {
    for (int slot = slots.first(hash); ; slot = slots.next(hash, slot)) {
      int id = slots.number(slot);
      if (id == HashSlots.NONE) {
        return isAdding ? add(bytes, offset, length, hash) : -1;
      }
      if (isAt(id, bytes, offset, length)) {
        return id;
      }
    }
  }

  private int add(byte[] bytes, int offset, int length, int hash) {
    int start = offsets[count];
    if (data.length - start < length) {
      data = ByteArrays.grown(data, start, length);
    }
    System.arraycopy(bytes, offset, data, start, length);
    if (count + 2 > offsets.length) {
      resize(offsets.length * 2);
    }
    offsets[count + 1] = start + length;
    hashesById[count] = hash;
    slots.add(hash, count++);
    makeSlots(count);
    return count - 1;
  }

  private void resize(int longer) {
    offsets = HeapGuard.allocate(4L * longer, () -> Arrays.copyOf(offsets, longer));
    hashesById = HeapGuard.allocate(4L * longer, () -> Arrays.copyOf(hashesById, longer));
  }

  private void makeSlots(int stringCount) {
    if (slots.isCrowdedBy(stringCount)) {
      slots = HashSlots.toGrow(stringCount);
      slots.addAll(count, id -> hashesById[id]);
    }
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    return data.length + 8L * offsets.length + slots.retainedBytes();
  }
}
