package org.orrery.storage.chunk.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.KeyBits;
import org.orrery.storage.chunk.container.KeySieve;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.index.KeyRanges;

/**
 * Takes out of a look-up the keys that a segment's {@link KeySieve} rules out, and tells the sieve
 * of searches in vain. It serves keys that most segments lack: a unique one, or an identifier among
 * many chunks.
 *
 * @param columnCount the sieve is of so many first columns, of which only the last has a list
 */
record KeySifting(KeySieve sieve, KeyRanges wanted, int columnCount, boolean isUnique) {

  /**
   * Null if no sieve serves the look-up.
   *
   * @param hasRivals whether the chunk has further segments
   */
  static @Nullable KeySifting of(
      TableSchema schema, SealedRows rows, KeyRanges wanted, boolean hasRivals) {
    boolean isRare =
        schema.partitioning() != null
            && (wanted.columns().size() == 1 || !wanted.isOne(0))
            && isOfIdentifiers(rows, wanted);
    boolean isUnique = (hasRivals || isRare) && isOfUniqueKey(schema, wanted);
    if (!isRare && !isUnique) {
      return null;
    }
    int count = isUnique ? wanted.columns().size() : 1;
    KeySieve sieve =
        KeySieve.of(rows, wanted.index().subList(0, count), wanted.columns().subList(0, count));
    return sieve == null ? null : new KeySifting(sieve, wanted, count, isUnique);
  }

  /** Whether an index is asked for values of a column that has no part in the order of the rows. */
  static boolean isOfIdentifiers(SealedRows rows, KeyRanges wanted) {
    return wanted.isOfValues(0)
        && wanted.ranges().getFirst().low() != null
        && !rows.meta().isSortedBy(wanted.index().getFirst());
  }

  private static boolean isOfUniqueKey(TableSchema schema, KeyRanges wanted) {
    return wanted.isOfValues()
        && wanted.leading().columns().size() == wanted.index().size()
        && Each.any(schema.uniqueKeys(), key -> key.columnIds().equals(wanted.index()));
  }

  /** The wanted keys that the segment may have; null for none. */
  @Nullable KeyRanges passing() {
    KeyBits bits = sieve.bits();
    if (bits == null) {
      return wanted;
    }
    long hash = 0;
    for (int i = 0; i < columnCount - 1; i++) {
      hash = KeyBits.hash(hash, wanted.ranges().get(i).low());
    }
    long before = hash;
    ScanRequest.ColumnRange last = wanted.ranges().get(columnCount - 1);
    if (last.anyOf() == null) {
      return bits.mayHave(KeyBits.hash(before, last.low())) ? wanted : null;
    }
    List<Object> passing =
        Each.kept(last.anyOf(), value -> bits.mayHave(KeyBits.hash(before, value)));
    return passing.isEmpty() ? null : wanted.withList(columnCount - 1, passing);
  }

  /** Notes how many rows the search has found. Further columns may have left out a key's rows. */
  void found(int rowCount, SealedRows.Reader reader) {
    if (sieve.bits() == null && (rowCount == 0 || columnCount == wanted.columns().size())) {
      sieve.missed(countWithinBounds(reader) - rowCount, isUnique, reader);
    }
  }

  /** How many keys lie between the segment's extremes, so that a block is read for them. */
  private int countWithinBounds(SealedRows.Reader reader) {
    int count = 1;
    for (int i = 0; i < columnCount; i++) {
      ScanRequest.ColumnRange range = wanted.ranges().get(i);
      List<Object> values =
          range.anyOf() != null
              ? range.anyOf()
              : range.low() == null ? List.of() : List.of(range.low());
      count *=
          reader.summary(wanted.columns().get(i).columnId())
                      instanceof ScanCursor.BlockStatistics(int _, var min, var max)
                  && min != null
                  && max != null
              ? RowLookup.placeOf(values, max) - RowLookup.placeOf(values, min)
              : values.size();
    }
    return count;
  }
}
