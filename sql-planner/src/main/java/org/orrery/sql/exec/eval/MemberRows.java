package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Says whether a row is IN the rows of a subquery, by three-valued logic: unknown when only NULLs
 * keep it from being equal to one. Rows with NULLs are found by the columns that neither side has a
 * NULL in, with a hash table for each such set of columns.
 */
final class MemberRows {

  /** The NULLs of a row without any. */
  private static final BitSet NONE = new BitSet(0);

  private final List<SqlType> types;
  private final @Nullable ExecutionContext context;
  private final MemberKeys keys;

  /** Which columns of a key are NULL, as bits, for all keys. */
  private final Set<BitSet> nullsOfKeys = new HashSet<>();

  /** Parts of the keys with certain NULLs, by these and by the columns that are left. */
  private final Map<List<BitSet>, MemberKeys> parts = new HashMap<>();

  private final int[] found = new int[1];

  /**
   * Reads the rows of a subquery.
   *
   * @param context has the files for rows that do not fit; null to keep all in memory
   */
  MemberRows(
      List<SqlType> types, Supplier<@Nullable Batch> rows, @Nullable ExecutionContext context) {
    this.types = types;
    this.context = context;
    this.keys = MemberKeys.of(types, () -> noted(rows.get()), context);
  }

  /** Of rows that are in memory, and stay there. */
  static MemberRows of(RowStore rows) {
    return new MemberRows(rows.types(), rows.reader()::next, null);
  }

  private @Nullable Batch noted(@Nullable Batch rows) {
    BitSet last = null;
    for (int i = 0; rows != null && i < rows.size(); i++) {
      BitSet nulls = nulls(rows.columns(), rows.position(i));
      if (!nulls.equals(last)) {
        nullsOfKeys.add(nulls);
        last = nulls;
      }
    }
    return rows;
  }

  long retainedBytes() {
    return keys.retainedBytes();
  }

  /** The same test by a list, for rows of one column; null when they are many. */
  @Nullable Expr listed(Expr operand) {
    if (!keys.isInMemory() || retainedBytes() > SettledSubqueries.BYTES_MAX) {
      return null;
    }
    var values = new ArrayList<Object>();
    Supplier<@Nullable Batch> all = keys.reader();
    for (Batch batch = all.get(); batch != null; batch = all.get()) {
      for (int i = 0; i < batch.size(); i++) {
        Object value = batch.column(0).get(batch.position(i));
        if (value != null) {
          values.add(value);
        }
      }
    }
    return new Expr.In(operand, values, nullsOfKeys.stream().anyMatch(nulls -> nulls.get(0)));
  }

  /** The columns in which a row is NULL; not to be changed. */
  static BitSet nulls(Vector[] row, int position) {
    BitSet nulls = NONE;
    for (int column = 0; column < row.length; column++) {
      if (row[column].isNull(position)) {
        nulls = nulls.isEmpty() ? new BitSet(row.length) : nulls;
        nulls.set(column);
      }
    }
    return nulls;
  }

  /** Sets 1, 0 or NULL for each selected row of {@code operands}. */
  void test(Vector[] operands, int @Nullable [] selection, int count, Vector result) {
    var numbers = new int[count];
    keys.find(operands, selection, count, numbers);
    boolean haveKeysNulls = nullsOfKeys.size() > (nullsOfKeys.contains(NONE) ? 1 : 0);
    long[] answers = ((LongVector) result).values();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      BitSet nulls = nulls(operands, row);
      boolean isFound = numbers[i] >= 0 && nulls.isEmpty();
      answers[row] = isFound ? 1 : 0;
      result.setNotNull(row);
      if (!isFound && (haveKeysNulls || !nulls.isEmpty()) && isUnknown(operands, row, nulls)) {
        result.setNull(row);
      }
    }
  }

  private boolean isUnknown(Vector[] operands, int row, BitSet nulls) {
    for (BitSet ofKeys : nullsOfKeys) {
      if (!(nulls.isEmpty() && ofKeys.isEmpty()) && hasPart(operands, row, ofKeys, nulls)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a key with these NULLs is equal to the row in the columns where neither is NULL. */
  private boolean hasPart(Vector[] operands, int row, BitSet nullsOfKey, BitSet nulls) {
    var ignored = (BitSet) nulls.clone();
    ignored.or(nullsOfKey);
    List<Integer> columns = new ArrayList<>();
    for (int column = 0; column < operands.length; column++) {
      if (!ignored.get(column)) {
        columns.add(column);
      }
    }
    if (columns.isEmpty()) {
      return true;
    }
    MemberKeys table =
        parts.computeIfAbsent(List.of(nullsOfKey, ignored), _ -> parts(nullsOfKey, columns));
    table.find(part(operands, columns), new int[] {row}, 1, found);
    return found[0] >= 0;
  }

  private MemberKeys parts(BitSet nullsOfKey, List<Integer> columns) {
    Supplier<@Nullable Batch> all = keys.reader();
    return MemberKeys.of(
        columns.stream().map(types::get).toList(),
        () -> parts(all.get(), nullsOfKey, columns),
        context);
  }

  private static @Nullable Batch parts(
      @Nullable Batch keys, BitSet nullsOfKey, List<Integer> columns) {
    if (keys == null) {
      return null;
    }
    Vector[] whole = keys.columns();
    int[] rows =
        IntStream.range(0, keys.size())
            .filter(row -> nulls(whole, row).equals(nullsOfKey))
            .toArray();
    return new Batch(part(whole, columns), keys.size()).at(rows, rows.length);
  }

  private static Vector[] part(Vector[] row, List<Integer> columns) {
    return columns.stream().map(column -> row[column]).toArray(Vector[]::new);
  }
}
