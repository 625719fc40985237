package org.orrery.data;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * Byte strings: see {@link PhysicalKind#BYTES}. All values lie in one shared array, each at its own
 * offset, so a dictionary block decodes without copying values.
 *
 * <p>Long values may be held as {@link PackedBytes}. Copies between vectors keep them so. The first
 * reader of {@link #data()} or {@link #offsets()} unpacks them all; threads that only read a vector
 * may do that at the same time.
 */
public final class BytesVector extends Vector {

  /** The string, a builder that grows to twice its length, and what that gives. */
  public static final long STRING_COPIES = 6;

  /** Codes of rows that all have a dictionary's first value. */
  private static final int[] FIRST_CODES = new int[Batch.ROWS_MAX];

  /**
   * With fewer bytes for each of many copied rows, as in a small dictionary, all are copied at
   * once.
   */
  private static final int WHOLE_BYTES_A_ROW = 2;

  private static final int WHOLE_ROWS_MIN = 64;

  /** Shorter runs of one code are set sooner row by row. */
  private static final int RUN_ROWS_MIN = 64;

  private byte[] data;
  private int dataUsed;
  private final int[] offsets;
  private final int[] lengths;
  private boolean isDataShared;

  /** Bytes that nobody ever changes; they count while they are the {@link #data}. */
  private byte @Nullable [] fixed;

  private @Nullable Dictionary dictionary;
  private int @Nullable [] codes;

  /** The values that are not in {@link #data} yet, by row. Readers never change this reference. */
  private @Nullable PackedBytes @Nullable [] packed;

  /** What the values in {@link #packed} take at most when unpacked; 0 when there are none. */
  private volatile long packedBytes;

  /** A vector of {@code capacity} empty strings. */
  public BytesVector(int capacity) {
    super(capacity);
    this.data = new byte[0];
    this.offsets = new int[capacity];
    this.lengths = new int[capacity];
  }

  /** The array that all values lie in. Changes when values are set. */
  public byte[] data() {
    unpack();
    return data;
  }

  /** Where each row's value begins in {@link #data()}. */
  public int[] offsets() {
    unpack();
    return offsets;
  }

  /** The length of each row's value in bytes. */
  public int[] lengths() {
    return lengths;
  }

  /** The dictionary whose {@link #codes()} these values are, or null when there is none. */
  public @Nullable Dictionary dictionary() {
    return dictionary;
  }

  /** Each row's code in {@link #dictionary()} (unspecified for NULL rows); null without one. */
  public int @Nullable [] codes() {
    return codes;
  }

  /**
   * Makes room for values of {@code more} bytes together, so that setting them moves nothing.
   *
   * @throws org.orrery.base.error.OrreryException {@code 54000}, {@code 53200} when there is none
   */
  public void makeRoom(long more) {
    if (isDataShared || dictionary != null || data.length - dataUsed < more) {
      data = ByteArrays.withRoom(data, dataUsed, more);
      isDataShared = false;
      dictionary = null;
      codes = null;
    }
  }

  /**
   * Lets go of shared bytes that are more than the first {@code rowCount} rows have, by copying the
   * rows' values. Setting a value would copy all shared bytes. No value may be packed.
   */
  public void unshare(int rowCount) {
    long total = isDataShared ? bytesOf(null, 0, rowCount) : dataUsed;
    if (total >= dataUsed) {
      return;
    }
    var own = new BytesVector(rowCount);
    own.gather(this, null, 0, rowCount, 0);
    System.arraycopy(own.offsets, 0, offsets, 0, rowCount);
    System.arraycopy(own.lengths, 0, lengths, 0, rowCount);
    data = own.data;
    dataUsed = own.dataUsed;
    isDataShared = false;
    dictionary = null;
    codes = null;
  }

  /** Appends the bytes of a row that is not NULL. */
  public void writeTo(int row, ByteSink sink) {
    sink.writeBytes(data(), offsets()[row], lengths()[row]);
  }

  /** Sets a value by copying all bytes of a sink. */
  public void setBytes(int row, ByteSink source) {
    setBytes(row, source.array(), 0, source.length());
  }

  /** Sets a value by copying {@code length} bytes. */
  public void setBytes(int row, byte[] source, int offset, int length) {
    int at = reserve(length);
    System.arraycopy(source, offset, data, at, length);
    offsets[row] = at;
    lengths[row] = length;
    if (packed != null) {
      packed[row] = null;
    }
  }

  /** Sets a value without unpacking it. */
  @SuppressWarnings("ReferenceEquality") // Rows with the very same value share it when unpacked.
  public synchronized void setPacked(int row, PackedBytes value) {
    if (packed == null) {
      packed = new PackedBytes[capacity()];
    }
    packed[row] = value;
    packedBytes += row > 0 && packed[row - 1] == value ? 0 : value.length();
    lengths[row] = value.length();
    dictionary = null;
    codes = null;
  }

  /** Whether any value may still be packed. */
  public boolean hasPacked() {
    return packed != null && packedBytes > 0;
  }

  /** The length of all packed values, at most. */
  long packedBytes() {
    return packedBytes;
  }

  /** A row's value if it is still packed; else null. */
  public @Nullable PackedBytes packed(int row) {
    return packed == null ? null : packed[row];
  }

  /** Copies a row's value to {@code target} from {@code at} on. Other rows stay packed. */
  public void copyValue(int row, byte[] target, int at) {
    if (packed == null) {
      System.arraycopy(data, offsets[row], target, at, lengths[row]);
      return;
    }
    synchronized (this) {
      PackedBytes value = packed[row];
      if (value == null) {
        System.arraycopy(data, offsets[row], target, at, lengths[row]);
      } else {
        value.unpack(target, at);
      }
    }
  }

  private void unpack() {
    if (packed != null && packedBytes > 0) {
      unpackAll(packed);
    }
  }

  /** A value that several rows have, as after a join, is unpacked once. */
  private synchronized void unpackAll(@Nullable PackedBytes[] values) {
    var starts = new IdentityHashMap<PackedBytes, Integer>();
    long total = 0;
    for (PackedBytes value : values) {
      if (value != null && starts.putIfAbsent(value, (int) total) == null) {
        total += value.length();
      }
    }
    if (isDataShared || total > ByteArrays.BYTES_MAX) {
      makeRoom(total);
    }
    int first = reserve((int) total);
    starts.forEach((value, start) -> value.unpack(data, first + start));
    for (int row = 0; row < values.length; row++) {
      Integer start = starts.get(values[row]);
      if (start != null) {
        offsets[row] = first + start;
        values[row] = null;
      }
    }
    packedBytes = 0;
  }

  private void forgetPacked() {
    if (packed != null) {
      packed = null;
      packedBytes = 0;
    }
  }

  /** Makes room for values of so many bytes, so that it does not grow with each of them. */
  public void expect(long bytes) {
    boolean isOwn = !isDataShared && dictionary == null;
    if (isOwn && data.length - dataUsed < bytes && dataUsed + bytes < Integer.MAX_VALUE) {
      data = ByteArrays.grown(data, dataUsed, (int) bytes);
    }
  }

  /** Sets a value from a string, as UTF-8. */
  public void setString(int row, String value) {
    byte[] bytes = ByteArrays.utf8(value);
    setBytes(row, bytes, 0, bytes.length);
  }

  /** The value of a row that is not NULL, decoded as UTF-8. Not for hot paths. */
  public String getString(int row) {
    unpack();
    int length = lengths[row];
    if (length < HeapGuard.REQUEST_BYTES_MIN) {
      return new String(data, offsets[row], length, StandardCharsets.UTF_8);
    }
    // Callers build further strings of it, which nothing else asks for.
    return HeapGuard.allocate(
        STRING_COPIES * length,
        () -> new String(data, offsets[row], length, StandardCharsets.UTF_8));
  }

  /** The value of a row that is not NULL, copied. */
  public byte[] getBytes(int row) {
    unpack();
    return ByteArrays.copy(data, offsets[row], lengths[row]);
  }

  /** Some bytes of a row that is not NULL, copied. The row stays packed if it can. */
  public byte[] getBytes(int row, int from, int count) {
    PackedBytes value = packed(row);
    byte[] part = value == null ? null : value.part(from, count);
    return part != null ? part : ByteArrays.copy(data(), offsets()[row] + from, count);
  }

  /**
   * Whether a row has the very bytes of the row before it, as in a run of a dictionary's value.
   * Equal values may lie apart, too.
   */
  public boolean repeats(int row) {
    return isAt(row, row - 1);
  }

  /** Whether two rows that are not NULL have the very same bytes, like {@link #repeats}. */
  public boolean isAt(int row, int other) {
    unpack();
    return offsets[row] == offsets[other] && lengths[row] == lengths[other];
  }

  /** Gives a row the value that was set for another row, without a copy. */
  public void repeat(int from, int row) {
    offsets[row] = offsets[from];
    lengths[row] = lengths[from];
    if (packed != null) {
      packed[row] = packed[from];
    }
  }

  /** Does {@link #repeat} for all rows between a row and {@code end}. */
  void repeatUpTo(int row, int end) {
    Runs.fill(offsets, row, end, offsets[row]);
    Runs.fill(lengths, row, end, lengths[row]);
    Runs.spread(packed, row, end);
    dictionary = null;
    codes = null;
  }

  /** Copies rows, none of which is NULL; a value that {@link #repeats} is copied once. */
  public void copyRows(BytesVector source, int from, int at, int count) {
    for (int i = 0; i < count; i++) {
      if (source.hasPacked()) {
        takeValue(source, from + i, at + i);
      } else if (i > 0 && source.repeats(from + i)) {
        repeat(at + i - 1, at + i);
      } else {
        setBytes(at + i, source.data, source.offsets[from + i], source.lengths[from + i]);
      }
    }
  }

  /**
   * Copies the values of {@code count} rows of another vector to the rows from {@code at} on. Says
   * nothing about NULLs. Neighbours with the very same bytes, as a join repeats them for each
   * partner, are copied once.
   *
   * @param selection has the source's rows from {@code first} on, in any order; null for the rows
   *     from {@code first} on
   */
  public void gather(BytesVector source, int @Nullable [] selection, int first, int count, int at) {
    if (source.hasPacked()) {
      gatherPacked(source, selection, first, count, at);
      return;
    }
    if (source.dataUsed < (long) count * WHOLE_BYTES_A_ROW
        && count >= WHOLE_ROWS_MIN
        && packed == null) {
      gatherWithAllBytes(source, selection, first, count, at);
      return;
    }
    long bytes = source.bytesOf(selection, first, count);
    if (bytes > ByteArrays.BYTES_MAX) {
      makeRoom(bytes);
    }
    int end = reserve((int) bytes);
    int lastOffset = -1;
    int lastLength = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? first + i : selection[first + i];
      // What lies under a NULL is not specified, so it may not even be in the array.
      if (!source.isNull(row)) {
        if (source.offsets[row] != lastOffset || source.lengths[row] != lastLength) {
          lastOffset = source.offsets[row];
          lastLength = source.lengths[row];
          System.arraycopy(source.data, lastOffset, data, end, lastLength);
          end += lastLength;
        }
        offsets[at + i] = end - lastLength;
        lengths[at + i] = lastLength;
      }
    }
    if (packed != null) {
      Arrays.fill(packed, at, at + count, null);
    }
  }

  private void gatherPacked(
      BytesVector source, int @Nullable [] selection, int first, int count, int at) {
    for (int i = 0, run; i < count; i += run) {
      int row = selection == null ? first + i : selection[first + i];
      run = selection == null ? 1 : Runs.end(selection, first + i, first + count) - first - i;
      if (!source.isNull(row)) {
        takeValue(source, row, at + i);
        repeatUpTo(at + i, at + i + run);
      }
    }
  }

  private void gatherWithAllBytes(
      BytesVector source, int @Nullable [] selection, int first, int count, int at) {
    int bytes = source.dataUsed;
    int start = reserve(bytes);
    System.arraycopy(source.data, 0, data, start, bytes);
    for (int i = 0; i < count; i++) {
      int row = selection == null ? first + i : selection[first + i];
      if (!source.isNull(row)) {
        offsets[at + i] = start + source.offsets[row];
        lengths[at + i] = source.lengths[row];
      }
    }
  }

  /** The bytes that {@link #gather} copies. */
  private long bytesOf(int @Nullable [] selection, int first, int count) {
    long bytes = 0;
    int lastOffset = -1;
    int lastLength = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? first + i : selection[first + i];
      if (!isNull(row) && (offsets[row] != lastOffset || lengths[row] != lastLength)) {
        lastOffset = offsets[row];
        lastLength = lengths[row];
        bytes += lastLength;
      }
    }
    return bytes;
  }

  /** Compares two values as unsigned bytes, which for UTF-8 is code-point order. */
  public static int compare(BytesVector a, int rowA, BytesVector b, int rowB) {
    a.unpack();
    b.unpack();
    return ByteWords.compare(
        a.data, a.offsets[rowA], a.lengths[rowA], b.data, b.offsets[rowB], b.lengths[rowB]);
  }

  /**
   * Makes the rows refer to {@code shared} (which is never written to) by {@link #offsets()} and
   * {@link #lengths()}, which the caller fills.
   */
  public void shareData(byte[] shared) {
    forgetPacked();
    data = shared;
    dataUsed = shared.length;
    isDataShared = true;
    dictionary = null;
    codes = null;
  }

  /** Whether the values have no dictionary, and none is packed. */
  public boolean isPlain() {
    return dictionary == null && !hasPacked();
  }

  /**
   * Replaces the content with the first rows of a {@link #isPlain plain} vector, without a copy of
   * their bytes. These must be shared already, or never change.
   */
  public void shareRows(BytesVector source, int rowCount) {
    clear();
    shareData(source.data);
    System.arraycopy(source.offsets, 0, offsets, 0, rowCount);
    System.arraycopy(source.lengths, 0, lengths, 0, rowCount);
    long[] nulls = source.nulls();
    if (nulls != null) {
      addNulls(nulls, rowCount);
    }
  }

  /** Like {@link #shareData}, for bytes that nobody ever changes, such as a variable's value. */
  public void shareFixed(byte[] shared) {
    shareData(shared);
    fixed = shared;
  }

  /** Whether the {@link #data()} never changes, so that a place in it stands for a value. */
  @SuppressWarnings("ReferenceEquality") // Writing to shared data makes a copy.
  public boolean isFixed() {
    return data == fixed;
  }

  /** Sets a value to a part of bytes that nobody ever changes; the first one needs no copy. */
  public void setFixed(int row, byte[] source, int offset, int length) {
    if (dataUsed > 0 || packed != null) {
      setBytes(row, source, offset, length);
      return;
    }
    shareFixed(source);
    offsets[row] = offset;
    lengths[row] = length;
  }

  /** Makes the first {@code rowCount} rows the values of {@code newCodes}, which it keeps. */
  public void setCodes(Dictionary newDictionary, int[] newCodes, int rowCount) {
    shareData(newDictionary.data());
    int[] starts = newDictionary.offsets();
    int done = 0;
    for (int runs = 0; rowCount - done >= RUN_ROWS_MIN && runs <= 1 + done / RUN_ROWS_MIN; runs++) {
      int code = newCodes[done];
      int end = Runs.end(newCodes, done, rowCount);
      Runs.fill(offsets, done, end, starts[code]);
      Runs.fill(lengths, done, end, starts[code + 1] - starts[code]);
      done = end;
    }
    for (int row = done; row < rowCount; row++) {
      int code = newCodes[row];
      offsets[row] = starts[code];
      lengths[row] = starts[code + 1] - starts[code];
    }
    dictionary = newDictionary;
    codes = newCodes;
  }

  /** Makes the first {@code rowCount} rows, at most a batch, the only value of a dictionary. */
  public void setConstant(Dictionary newDictionary, int rowCount) {
    shareData(newDictionary.data());
    Runs.fill(offsets, 0, rowCount, 0);
    Runs.fill(lengths, 0, rowCount, newDictionary.offsets()[1]);
    dictionary = newDictionary;
    codes = FIRST_CODES;
  }

  /** Appends so many bytes to {@link #data()}, which the caller fills; returns where they begin. */
  public int reserve(int length) {
    if (isDataShared || dictionary != null) {
      data = ByteArrays.copy(data, 0, Math.max(64, Math.addExact(dataUsed, length)));
      isDataShared = false;
      dictionary = null;
      codes = null;
    } else if (data.length - dataUsed < length) {
      data = ByteArrays.grown(data, dataUsed, length);
    }
    int at = dataUsed;
    dataUsed += length;
    return at;
  }

  @Override
  public PhysicalKind kind() {
    return PhysicalKind.BYTES;
  }

  @Override
  public void clear() {
    super.clear();
    forgetPacked();
    if (isDataShared) {
      data = new byte[0];
      isDataShared = false;
    }
    fixed = null;
    dataUsed = 0;
    dictionary = null;
    codes = null;
  }

  @Override
  void moveValues(int from, int to, int count) {
    System.arraycopy(offsets, from, offsets, to, count);
    System.arraycopy(lengths, from, lengths, to, count);
    if (packed != null) {
      System.arraycopy(packed, from, packed, to, count);
    }
    if (codes != null) {
      System.arraycopy(codes, from, codes, to, count);
    }
  }

  @Override
  public void copyFrom(Vector source, int sourceRow, int targetRow) {
    if (source.isNull(sourceRow)) {
      setNull(targetRow);
    } else {
      setNotNull(targetRow);
      takeValue((BytesVector) source, sourceRow, targetRow);
    }
  }

  private void takeValue(BytesVector source, int sourceRow, int row) {
    if (!source.hasPacked()) {
      setBytes(row, source.data, source.offsets[sourceRow], source.lengths[sourceRow]);
      return;
    }
    PackedBytes value = source.packed(sourceRow);
    if (value != null) {
      setPacked(row, value);
    } else {
      synchronized (source) {
        setBytes(row, source.data, source.offsets[sourceRow], source.lengths[sourceRow]);
      }
    }
  }

  @Override
  public long touch(int row) {
    // Another thread may be unpacking values, and a NULL has any offset.
    byte[] bytes = data;
    int offset = offsets[row];
    return lengths[row] + (offset >= 0 && offset < bytes.length ? bytes[offset] : 0L);
  }

  @Override
  public @Nullable Object get(int row) {
    return isNull(row) ? null : getBytes(row);
  }

  @Override
  public void set(int row, @Nullable Object value) {
    if (value == null) {
      setNull(row);
    } else {
      setNotNull(row);
      byte[] bytes = (byte[]) value;
      setBytes(row, bytes, 0, bytes.length);
    }
  }

  /** The part of {@link #retainedBytes} that another vector counts too. */
  @SuppressWarnings("ReferenceEquality") // Equal bytes in another array take heap of their own.
  public long bytesInCommon(BytesVector other) {
    return data == other.data ? data.length : 0;
  }

  @Override
  public long retainedBytes() {
    return data.length + packedBytes + 8L * offsets.length;
  }
}
