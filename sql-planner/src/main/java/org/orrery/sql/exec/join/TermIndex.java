package org.orrery.sql.exec.join;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermList;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.Clue.Relation;
import org.orrery.sql.exec.rows.KeyHash;

/**
 * The right rows of a join by hashes of their keys and {@link Clue.Terms terms}. A value that must
 * be contained in its partner goes by its rarest term alone.
 */
final class TermIndex implements ClueIndex {

  /** The term of a right value that has none, and that every left value may contain. */
  private static final long EMPTY = 0x2545F4914F6CDD1DL;

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  /** What a term of a row takes while the index is made. */
  private static final int ENTRY_BYTES = 7 * Integer.BYTES;

  private final Clue.Terms clue;

  /** The hash that each bucket is for, by open addressing; 0 for a free one. */
  private final int[] hashOfBucket;

  private final RowGroups buckets;

  /** The keys whose rows are not all in the buckets. */
  private final BitSet failed;

  TermIndex(Clue.Terms clue, RightRows kept, long bytesMax) {
    this.clue = clue;
    boolean isContained = clue.relation() == Relation.LEFT_CONTAINS;
    var entries = new Entries(bytesMax / ENTRY_BYTES);
    var terms = new Terms(clue.right(), clue.isPadded());
    this.failed =
        kept.read(
            clue.right().value(),
            (row, values, position) -> {
              int count = entries.areTooMany ? 0 : terms.read(values, position);
              for (int i = 0; i < count; i++) {
                entries.add(hash(terms.get(i), kept.keyOfRow()[row]), row);
              }
              if (count == 0 && isContained && !values.isNull(position)) {
                entries.add(hash(EMPTY, kept.keyOfRow()[row]), row);
              }
            });
    if (entries.areTooMany) {
      failed.set(0, kept.keyCount());
      entries.count = 0;
    }
    this.hashOfBucket = RightRows.ints(2 * entries.count + 1);
    for (int i = 0; i < entries.count; i++) {
      if (i % Batch.ROWS_MAX == 0) {
        kept.factory().context().checkCancelled();
      }
      int bucket = bucket(entries.hashes[i]);
      hashOfBucket[bucket] = entries.hashes[i];
      entries.hashes[i] = bucket;
    }
    RowGroups all = bucketsOf(entries);
    if (isContained) {
      entries.keepOneARow(all::size);
    }
    this.buckets = isContained ? bucketsOf(entries) : all;
  }

  private RowGroups bucketsOf(Entries entries) {
    return new RowGroups(
        hashOfBucket.length, entries.count, i -> entries.hashes[i], i -> entries.rows[i]);
  }

  private static int hash(long term, int key) {
    return (int) (((term + key * GOLDEN) * GOLDEN) >>> Integer.SIZE) | 1;
  }

  private int bucket(int hash) {
    int bucket = (int) ((Integer.toUnsignedLong(hash) * hashOfBucket.length) >>> Integer.SIZE);
    while (hashOfBucket[bucket] != hash && hashOfBucket[bucket] != 0) {
      bucket = bucket + 1 == hashOfBucket.length ? 0 : bucket + 1;
    }
    return bucket;
  }

  @Override
  public long retainedBytes() {
    return buckets.retainedBytes() + (long) Integer.BYTES * hashOfBucket.length;
  }

  @Override
  public boolean isFixed() {
    return true;
  }

  @Override
  public Search search(ExpressionCompiler expressions, CandidateRanges found) {
    return new TermSearch(expressions.compile(clue.left().value()), found);
  }

  private final class TermSearch implements Search {
    private final Evaluator ofLeft;
    private final CandidateRanges found;
    private final CandidateRanges.Source source;
    private final Terms terms = new Terms(clue.left(), clue.isPadded());
    private @Nullable Vector values;

    TermSearch(Evaluator ofLeft, CandidateRanges found) {
      this.ofLeft = ofLeft;
      this.found = found;
      this.source = found.source(buckets.rows(), false);
    }

    @Override
    public void begin(Batch left, int @Nullable [] positions, int count) {
      values = RightRows.evaluated(ofLeft, left, positions, count);
    }

    @Override
    public boolean find(int position, int key) {
      Vector all = values;
      if (all == null || failed.get(key)) {
        return false;
      }
      int count = terms.read(all, position);
      if (clue.relation() == Relation.RIGHT_CONTAINS) {
        if (count > 0) {
          add(rarest(count, key));
        }
        return count > 0 || all.isNull(position);
      }
      for (int i = 0; i < count; i++) {
        add(bucket(hash(terms.get(i), key)));
      }
      if (clue.relation() == Relation.LEFT_CONTAINS && !all.isNull(position)) {
        add(bucket(hash(EMPTY, key)));
      }
      return true;
    }

    private int rarest(int count, int key) {
      int rarest = bucket(hash(terms.get(0), key));
      for (int i = 1; i < count; i++) {
        int bucket = bucket(hash(terms.get(i), key));
        rarest = buckets.size(bucket) < buckets.size(rarest) ? bucket : rarest;
      }
      return rarest;
    }

    private void add(int bucket) {
      found.add(source, buckets.from(bucket), buckets.to(bucket));
    }
  }

  /** Hashes, later their buckets in their places, with their rows, which ascend. */
  private static final class Entries {
    private final long countMax;
    private int[] hashes = new int[64];
    private int[] rows = new int[64];
    private int count;
    private boolean areTooMany;

    Entries(long countMax) {
      this.countMax = Math.min(countMax, Integer.MAX_VALUE / 4);
    }

    void add(int hash, int row) {
      if (count >= countMax) {
        areTooMany = true;
        return;
      }
      if (count == rows.length) {
        HeapGuard.require(4L * Integer.BYTES * count);
        hashes = Arrays.copyOf(hashes, 2 * count);
        rows = Arrays.copyOf(rows, hashes.length);
      }
      hashes[count] = hash;
      rows[count++] = row;
    }

    /** Keeps of each row the hash that the fewest entries have. */
    void keepOneARow(IntUnaryOperator frequency) {
      int kept = 0;
      for (int i = 0; i < count; i++) {
        if (kept == 0 || rows[kept - 1] != rows[i]) {
          hashes[kept] = hashes[i];
          rows[kept++] = rows[i];
        } else if (frequency.applyAsInt(hashes[i]) < frequency.applyAsInt(hashes[kept - 1])) {
          hashes[kept - 1] = hashes[i];
        }
      }
      count = kept;
    }
  }

  /** The terms of one value after the other. */
  private static final class Terms {
    private final Clue.Side side;
    private final KeyHash hash;
    private final Vector[] hashed = new Vector[1];
    private final TermList ofJson = new TermList(TermKind.JSON_PATHS);
    private long[] terms = new long[1];

    Terms(Clue.Side side, boolean isPadded) {
      this.side = side;
      // The type matters for strings alone, which count by their bytes.
      this.hash = new KeyHash(List.of(isPadded ? BuiltinTypes.BPCHAR : BuiltinTypes.TEXT), 0);
    }

    /** Reads the value at a position; returns how many terms it has. */
    int read(Vector values, int position) {
      if (values.isNull(position) && side.reading() != Clue.Reading.VALUE_OR_NULL) {
        return 0;
      }
      return switch (side.reading()) {
        case VALUE, VALUE_OR_NULL -> {
          hashed[0] = values;
          terms[0] = hash.of(hashed, position);
          yield 1;
        }
        case ELEMENTS -> readArray((BytesVector) values, position);
        case JSON -> readJson((BytesVector) values, position);
      };
    }

    private int readArray(BytesVector arrays, int position) {
      SqlType type = Objects.requireNonNull(side.value().type().element());
      ArrayValue array = ArrayValue.read(type, arrays, position);
      int length = array.count();
      if (terms.length < length) {
        terms = new long[2 * length];
      }
      hashed[0] = array.elements();
      int count = 0;
      for (int i = 0; i < length; i++) {
        if (!hashed[0].isNull(i)) {
          terms[count++] = hash.of(hashed, i);
        }
      }
      return count;
    }

    private int readJson(BytesVector documents, int position) {
      ofJson.clear();
      TermKind.JSON_PATHS.read(
          documents.data(), documents.offsets()[position], documents.lengths()[position], ofJson);
      terms = ofJson.firsts();
      return ofJson.count();
    }

    long get(int index) {
      return terms[index];
    }
  }
}
