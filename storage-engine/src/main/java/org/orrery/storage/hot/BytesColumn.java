package org.orrery.storage.hot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.PackedBytes;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

/**
 * Byte strings. A slab is dictionary-coded while the column has few distinct values, else its bytes
 * lie back to back. The int of a row is its code, or where its bytes end in the slab's. Large
 * values lie elsewhere and are empty here.
 */
final class BytesColumn extends HotColumn {

  /** A slab that starts with more distinct values than this is not coded. */
  static final int DISTINCT_MAX = 8192;

  private static final byte[] NO_BYTES = {};

  private final SeriesDictionary dictionary = new SeriesDictionary();
  private final IntSlabs ints = new IntSlabs();
  private final LargeValues large = new LargeValues();

  /** Bytes of slabs that are not coded; null for coded slabs. */
  private volatile byte[] @Nullable [] raw = new byte[0] @Nullable [];

  private long rawBytes;

  BytesColumn(int columnId) {
    super(columnId);
  }

  @Override
  public PhysicalKind kind() {
    return PhysicalKind.BYTES;
  }

  @Override
  void append(int at, Vector source, int @Nullable [] positions, int from, int count) {
    var vector = (BytesVector) source;
    nulls.append(at, source, positions, from, count);
    int done = 0;
    while (done < count) {
      int row = at + done;
      int run = Math.min(count - done, Slabs.SLAB_ROWS - (row & Slabs.SLAB_MASK));
      if ((row & Slabs.SLAB_MASK) == 0) {
        startSlab(row >> Slabs.SLAB_BITS);
      }
      if (raw[row >> Slabs.SLAB_BITS] == null) {
        appendCoded(row, vector, positions, from + done, run);
      } else {
        appendRaw(row, vector, positions, from + done, run);
      }
      done += run;
    }
    dictionary.publish();
  }

  private void startSlab(int slab) {
    byte[] @Nullable [] directory = Arrays.copyOf(raw, slab + 1);
    directory[slab] = dictionary.size() <= DISTINCT_MAX ? null : NO_BYTES;
    raw = directory;
  }

  private void appendCoded(
      int at, BytesVector source, int @Nullable [] positions, int from, int count) {
    int[] known = source.codes();
    Dictionary theirs = source.dictionary();
    if (known != null && theirs != null && theirs.size() <= 4 * count) {
      appendCodes(at, source, known, new int[theirs.size()], positions, from, count);
    } else {
      appendValues(at, source, positions, from, count);
    }
  }

  /**
   * Translates codes of another dictionary.
   *
   * @param ours for each of those codes, ours + 1 once it is known
   */
  private void appendCodes(
      int at,
      BytesVector source,
      int[] known,
      int[] ours,
      int @Nullable [] positions,
      int from,
      int count) {
    for (int i = 0; i < count; i++) {
      int position = positions == null ? from + i : positions[from + i];
      if (source.isNull(position) || isLarge(at + i, source, position)) {
        ints.set(at + i, 0);
        continue;
      }
      int code = known[position];
      if (ours[code] == 0) {
        ours[code] = 1 + codeOf(source, position);
      }
      ints.set(at + i, ours[code] - 1);
    }
  }

  private void appendValues(
      int at, BytesVector source, int @Nullable [] positions, int from, int count) {
    int last = -1;
    // Rows repeat a value, or go through all series in the order in which they first came.
    int step = 0;
    for (int i = 0; i < count; i++) {
      int position = positions == null ? from + i : positions[from + i];
      if (source.isNull(position) || isLarge(at + i, source, position)) {
        ints.set(at + i, 0);
        continue;
      }
      int length = source.lengths()[position];
      byte[] data;
      int offset = 0;
      if (source.hasPacked()) {
        data = new byte[length];
        source.copyValue(position, data, 0);
      } else {
        data = source.data();
        offset = source.offsets()[position];
      }
      int code = last + step;
      if (code < 0
          || code >= dictionary.size()
          || !dictionary.isEqual(code, data, offset, length)) {
        code = dictionary.codeOf(data, offset, length);
        step = code == last + 1 ? 1 : 0;
      }
      last = code;
      ints.set(at + i, last);
    }
  }

  /** Keeps a value elsewhere that is too long for the slab. */
  private boolean isLarge(int row, BytesVector source, int position) {
    int length = source.lengths()[position];
    if (length < LargeValues.BYTES_MIN) {
      return false;
    }
    large.add(row, source, position);
    return true;
  }

  private int codeOf(BytesVector source, int position) {
    return dictionary.codeOf(source.data(), source.offsets()[position], source.lengths()[position]);
  }

  private void appendRaw(
      int at, BytesVector source, int @Nullable [] positions, int from, int count) {
    int slab = at >> Slabs.SLAB_BITS;
    int end = (at & Slabs.SLAB_MASK) == 0 ? 0 : ints.get(at - 1);
    long total = 0;
    for (int i = 0; i < count; i++) {
      int position = positions == null ? from + i : positions[from + i];
      int length = source.isNull(position) ? 0 : source.lengths()[position];
      total += length < LargeValues.BYTES_MIN ? length : 0;
    }
    byte[] target = roomFor(slab, end, total);
    for (int i = 0; i < count; i++) {
      int position = positions == null ? from + i : positions[from + i];
      if (!source.isNull(position) && !isLarge(at + i, source, position)) {
        source.copyValue(position, target, end);
        end += source.lengths()[position];
      }
      ints.set(at + i, end);
    }
  }

  private byte[] roomFor(int slab, int used, long more) {
    byte[] bytes = raw[slab];
    if (bytes == null) {
      bytes = NO_BYTES;
    }
    if (used + more <= bytes.length) {
      return bytes;
    }
    if (used + more > Integer.MAX_VALUE - 8) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "values of a column exceed 2 GB in one hot slab");
    }
    long wanted = Math.min(Integer.MAX_VALUE - 8, Math.max(used + more, 2L * bytes.length));
    byte[] @Nullable [] directory = raw.clone();
    byte[] grown = Arrays.copyOf(bytes, (int) wanted);
    directory[slab] = grown;
    rawBytes += wanted - bytes.length;
    raw = directory;
    return grown;
  }

  @Override
  public void read(int from, int count, Vector target) {
    read(from, count, null, target);
  }

  @Override
  public void read(int from, int count, @Nullable RowSelection wanted, Vector target) {
    target.clear();
    var vector = (BytesVector) target;
    byte[] bytes = raw[from >> Slabs.SLAB_BITS];
    if (bytes != null) {
      readRaw(bytes, from, count, vector);
    } else {
      Dictionary values = dictionary.dictionary();
      if (values.size() > 0) {
        int[] codes = new int[vector.capacity()];
        ints.copyTo(from, count, codes);
        vector.setCodes(values, codes, count);
      } else {
        // Only NULLs so far: code 0 has no value yet.
        vector.shareData(NO_BYTES);
        Arrays.fill(vector.offsets(), 0, count, 0);
        Arrays.fill(vector.lengths(), 0, count, 0);
      }
    }
    nulls.copyTo(from, count, target);
    large.copyTo(from, count, wanted, vector);
  }

  private void readRaw(byte[] bytes, int from, int count, BytesVector target) {
    target.shareData(bytes);
    int[] offsets = target.offsets();
    int[] lengths = target.lengths();
    int start = (from & Slabs.SLAB_MASK) == 0 ? 0 : ints.get(from - 1);
    ints.copyTo(from, count, lengths);
    for (int i = 0; i < count; i++) {
      int end = lengths[i];
      offsets[i] = start;
      lengths[i] = end - start;
      start = end;
    }
  }

  @Override
  public void gather(int[] rows, int from, int count, Vector target) {
    Dictionary values = dictionary.dictionary();
    boolean isCoded = values.size() > 0;
    for (int i = 0; isCoded && i < count; i++) {
      isCoded = raw[rows[from + i] >> Slabs.SLAB_BITS] == null;
    }
    if (!isCoded) {
      gatherSmall(values, rows, from, count, (BytesVector) target);
      large.gather(rows, from, count, (BytesVector) target);
      return;
    }
    int[] codes = new int[target.capacity()];
    for (int i = 0; i < count; i++) {
      codes[i] = ints.get(rows[from + i]);
    }
    ((BytesVector) target).setCodes(values, codes, count);
    for (int i = 0; i < count; i++) {
      if (isNull(rows[from + i])) {
        target.setNull(i);
      }
    }
    large.gather(rows, from, count, (BytesVector) target);
  }

  /** Each step is a loop of its own, so that the cache misses of many rows overlap. */
  private void gatherSmall(Dictionary values, int[] rows, int from, int count, BytesVector target) {
    byte[] @Nullable [] slabs = raw;
    int[] offsets = target.offsets();
    int[] lengths = target.lengths();
    var starts = new int[count];
    ints.gather(rows, from, count, lengths);
    nulls.gather(rows, from, count, target);
    int total = 0;
    for (int i = 0; i < count; i++) {
      int row = rows[from + i];
      if (slabs[row >> Slabs.SLAB_BITS] != null) {
        starts[i] = (row & Slabs.SLAB_MASK) == 0 ? 0 : ints.get(row - 1);
        lengths[i] -= starts[i];
      } else if (!target.isNull(i) && large.get(row) == null) {
        starts[i] = values.offsets()[lengths[i]];
        lengths[i] = values.offsets()[lengths[i] + 1] - starts[i];
      }
      offsets[i] = total;
      total += lengths[i];
    }
    Invariant.check(target.reserve(total) == 0, "rows are gathered into a clear vector");
    byte[] data = target.data();
    for (int i = 0; i < count; i++) {
      byte[] slab = slabs[rows[from + i] >> Slabs.SLAB_BITS];
      if (slab != null && lengths[i] > 0) {
        data[offsets[i]] = slab[starts[i]];
      }
    }
    for (int i = 0; i < count; i++) {
      byte[] slab = slabs[rows[from + i] >> Slabs.SLAB_BITS];
      System.arraycopy(
          slab == null ? values.data() : slab, starts[i], data, offsets[i], lengths[i]);
    }
  }

  @Override
  public void readRow(int row, Vector target, int targetRow) {
    PackedBytes value = large.get(row);
    if (value == null) {
      readSmall(row, target, targetRow);
    } else {
      target.setNotNull(targetRow);
      LargeValues.set(value, (BytesVector) target, targetRow);
    }
  }

  /** Reads a row whose value is not a large one. */
  private void readSmall(int row, Vector target, int targetRow) {
    if (isNull(row)) {
      target.setNull(targetRow);
      return;
    }
    target.setNotNull(targetRow);
    byte[] bytes = raw[row >> Slabs.SLAB_BITS];
    int value = ints.get(row);
    if (bytes == null) {
      Dictionary values = dictionary.dictionary();
      int start = values.offsets()[value];
      ((BytesVector) target)
          .setBytes(targetRow, values.data(), start, values.offsets()[value + 1] - start);
    } else {
      int start = (row & Slabs.SLAB_MASK) == 0 ? 0 : ints.get(row - 1);
      ((BytesVector) target).setBytes(targetRow, bytes, start, value - start);
    }
  }

  /** Compares a small value where it lies. */
  @Override
  public int compare(int row, Vector values, int valueRow, Vector room) {
    if (large.get(row) != null) {
      return super.compare(row, values, valueRow, room);
    }
    var other = (BytesVector) values;
    int from = other.offsets()[valueRow];
    int to = from + other.lengths()[valueRow];
    byte[] bytes = raw[row >> Slabs.SLAB_BITS];
    int value = ints.get(row);
    if (bytes == null) {
      return dictionary.compare(value, other.data(), from, to);
    }
    int start = (row & Slabs.SLAB_MASK) == 0 ? 0 : ints.get(row - 1);
    return ByteWords.compare(bytes, start, value - start, other.data(), from, to - from);
  }

  @Override
  long bytes() {
    return 4 * ints.capacity() + dictionary.bytes() + rawBytes + nulls.bytes() + large.bytes();
  }
}
