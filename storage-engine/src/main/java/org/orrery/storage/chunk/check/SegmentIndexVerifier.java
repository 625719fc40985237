package org.orrery.storage.chunk.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.term.Hashes;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermList;
import org.orrery.storage.chunk.container.TermIndexWriter;
import org.orrery.storage.chunk.index.HotTerms;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.BlockDecoder;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentReader;
import org.orrery.storage.segment.SegmentVerifier;

/** Compares the file of a {@link SegmentIndex} with its segment, both from end to end. */
final class SegmentIndexVerifier {

  private SegmentIndexVerifier() {}

  /**
   * Verifies an index.
   *
   * @param columnIds what it is by
   * @throws OrreryException {@code XX001} when it is damaged or does not say what the segment does
   */
  static void verify(
      SegmentReader index, SegmentReader segment, SegmentFile file, List<Integer> columnIds) {
    new SegmentVerifier(index).verify();
    TermKind terms = TermKind.of(columnIds);
    check(
        SegmentIndex.isOf(index, file, columnIds), "index of another segment or of other columns");
    if (terms != null) {
      verifyTerms(index, segment, columnIds.getFirst(), terms);
      return;
    }
    List<SegmentColumn> keys =
        index.columns().stream().filter(each -> each.columnId() != SegmentIndex.ORDINAL).toList();
    check(
        keys.size() == index.columns().size() - 1
            && keys.stream().allMatch(key -> segment.columnIndex(key.columnId()) >= 0),
        "columns of an index");
    check(sum(index, keys) == sum(segment, keys), "an index differs from its segment");
  }

  private static void verifyTerms(
      SegmentReader index, SegmentReader segment, int columnId, TermKind kind) {
    var decoder = new BlockDecoder();
    check(
        index.columns().equals(TermIndexWriter.columns(kind)) && segment.columnIndex(columnId) >= 0,
        "columns of an index");
    var values = new BytesVector(Batch.ROWS_MAX);
    var terms = new TermList(kind);
    var sum = new LongAdder();
    var count = new LongAdder();
    Runnable add =
        () -> {
          for (int i = 0; i < terms.count(); i++) {
            long last = kind.isSpan() ? terms.lasts()[i] : 0;
            sum.add(Hashes.mixed(Hashes.mixed(terms.firsts()[i]) + 31 * last + terms.rows()[i]));
          }
          count.add(terms.count());
        };
    for (int block = 0; block < segment.blockCount(); block++) {
      segment.decode(segment.columnIndex(columnId), block, values, decoder);
      int start = (int) segment.blockStart(block);
      HotTerms.read(kind, values, segment.blockRows(block), start, terms, add);
    }
    add.run();
    long expected = sum.sum();
    var columns = new ArrayList<LongVector>();
    index.columns().forEach(_ -> columns.add(new LongVector(Batch.ROWS_MAX)));
    for (int block = 0; block < index.blockCount(); block++) {
      for (int i = 0; i < columns.size(); i++) {
        index.decode(i, block, columns.get(i), decoder);
      }
      for (int row = 0; row < index.blockRows(block); row++) {
        long last = kind.isSpan() ? columns.get(1).getLong(row) : 0;
        long ordinal = columns.getLast().getLong(row);
        expected -=
            Hashes.mixed(Hashes.mixed(columns.getFirst().getLong(row)) + 31 * last + ordinal);
      }
    }
    // A row without terms has one entry.
    check(
        count.sum() == 0 ? index.rowCount() == 1 : expected == 0,
        "an index differs from its segment");
  }

  /** A sum over all rows, with their ordinals, that does not depend on their order. */
  private static long sum(SegmentReader reader, List<SegmentColumn> keys) {
    var decoder = new BlockDecoder();
    int ordinalColumn = reader.columnIndex(SegmentIndex.ORDINAL);
    var ordinals = new LongVector(Batch.ROWS_MAX);
    long sum = 0;
    for (int block = 0; block < reader.blockCount(); block++) {
      var columns = new Vector[keys.size()];
      for (int i = 0; i < columns.length; i++) {
        columns[i] = Vector.allocate(keys.get(i).kind(), Batch.ROWS_MAX);
        reader.decode(reader.columnIndex(keys.get(i).columnId()), block, columns[i], decoder);
      }
      if (ordinalColumn >= 0) {
        reader.decode(ordinalColumn, block, ordinals, decoder);
      }
      for (int row = 0; row < reader.blockRows(block); row++) {
        long hash = ordinalColumn >= 0 ? ordinals.getLong(row) : reader.blockStart(block) + row;
        for (Vector column : columns) {
          Object value = column.get(row);
          int of = value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value);
          hash = Hashes.mixed(hash * 31 + of);
        }
        sum += hash;
      }
    }
    return sum;
  }

  private static void check(boolean condition, String what) {
    if (!condition) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "%s", what);
    }
  }
}
