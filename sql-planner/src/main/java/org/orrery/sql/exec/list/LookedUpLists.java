package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.list.ListDemand.WantedKey;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeyTuples;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;

/**
 * The rows of an input that have the keys of each {@linkplain OuterSlice owner}. One scan looks up
 * the keys of all owners.
 */
final class LookedUpLists implements Operator {

  private final PhysicalPlan input;
  private final List<Integer> keyColumns;
  private final Operator keys;
  private final @Nullable WholeInput whole;
  private final OuterSlice slice;
  private final Operators factory;
  private @Nullable KeyChains chains;
  private int @Nullable [] keyOfOwner;

  /** How many rows are still to be given, and the next of them. */
  private int left;

  private int owner;
  private int row;

  /**
   * Lists of an input that reads no outer row.
   *
   * @param whole null if an index finds the keys
   */
  LookedUpLists(
      PhysicalPlan input,
      List<WantedKey> keys,
      @Nullable WholeInput whole,
      ListOperators operators) {
    this.input = input;
    this.keyColumns = Each.mapped(keys, WantedKey::column);
    this.keys = operators.ofOwners(Each.mapped(keys, WantedKey::value));
    this.whole = whole;
    this.slice = operators.slice();
    this.factory = operators.factory();
  }

  @Override
  public @Nullable Batch next() {
    if (keyOfOwner == null) {
      keyOfOwner = find(slice.valuesOf(keys));
    }
    KeyChains found = Objects.requireNonNull(chains);
    int count = Math.min(left, Batch.ROWS_MAX);
    if (count == 0) {
      return null;
    }
    left -= count;
    var owners = new long[count];
    var chosen = new int[count];
    for (int i = 0; i < count; i++) {
      while (row < 0) {
        row = found.first(keyOfOwner[++owner]);
      }
      owners[i] = owner;
      chosen[i] = row;
      row = found.next(row);
    }
    return found.copy(owners, chosen);
  }

  /** Reads the rows for the owners' values, and returns the numbers of their keys. */
  private int[] find(Batch wanted) {
    KeyChains all = whole == null ? null : whole.rows(input, keyColumns, factory);
    KeyChains found = all == null ? new KeyChains(input.types(), keyColumns) : all;
    int[] numbers = all == null ? found.assign(wanted) : all.find(wanted);
    if (all == null && input instanceof TableScan scan) {
      lookUp(scan, found);
    } else if (all == null) {
      GivenUp.unless(whole == null);
      lookUpComputed(wanted, found);
    }
    long count = 0;
    for (int key : numbers) {
      count += found.size(key);
    }
    slice.made(all == null ? count - found.rowCount() : count);
    chains = found;
    owner = -1;
    row = -1;
    left = (int) count;
    return numbers;
  }

  private void lookUp(TableScan scan, KeyChains found) {
    List<KeyFilter> filters = found.filters();
    if (Each.any(filters, KeyFilter::isEmpty)) {
      return;
    }
    ScanSplits splits =
        TableScanOperator.splits(
            KeyTuples.asked(scan, filters, factory.context()),
            factory,
            KeyFilter.ranges(filters, scan));
    try (var rows = new TableScanOperator(scan, factory, splits, filters)) {
      while (!rows.isAtEnd()) {
        long before = factory.context().scannedRows();
        Batch batch = rows.nextOfBlock();
        slice.searched(whole == null ? factory.context().scannedRows() - before : 0);
        if (batch != null) {
          add(batch, found);
        }
      }
    }
  }

  /** The usual operators find the index of a key that is computed. */
  private void lookUpComputed(Batch wanted, KeyChains found) {
    List<SqlType> types = input.types();
    List<Expr> columns =
        Stream.concat(keyColumns.stream(), IntStream.range(0, types.size()).boxed())
            .<Expr>map(column -> new Expr.Input(column, types.get(column)))
            .toList();
    Predicate<Batch> reader =
        batch -> {
          add(
              OuterSlice.like(
                  batch, Arrays.copyOfRange(batch.columns(), keyColumns.size(), columns.size())),
              found);
          return true;
        };
    GivenUp.unless(
        factory.readListed(
            new PhysicalPlan.Project(input, columns),
            wanted.columns(),
            wanted.selection(),
            wanted.size(),
            false,
            reader));
  }

  private void add(Batch batch, KeyChains found) {
    slice.made(found.addKnown(batch));
    slice.holds(found.retainedBytes());
  }

  @Override
  public boolean rewind() {
    forget();
    return keys.rewind();
  }

  private void forget() {
    keyOfOwner = null;
    chains = null;
  }

  @Override
  public void close() {
    forget();
    keys.close();
  }
}
