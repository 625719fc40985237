package org.orrery.sql.exec.spool;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Reruns;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/** WITH RECURSIVE: repeats the recursive part over the rows of the last round until none come. */
public final class RecursiveUnionOperator implements Operator {

  private final PhysicalPlan.RecursiveUnion union;
  private final Operators factory;
  private final List<SqlType> types;
  private final Reruns rounds;
  private final QueryMemory.Share memory;
  private final QueryMemory.Share known;
  private final List<Integer> keys;
  private final @Nullable KeyTable seen;
  private @Nullable Operator current;

  /** Whether the first rows have been read, and {@link #current} reads the rounds. */
  private boolean isRecursive;

  private RowStore round;

  public RecursiveUnionOperator(PhysicalPlan.RecursiveUnion union, Operators factory) {
    this.union = union;
    this.factory = factory;
    this.types = union.types();
    List<SqlType> given = union.initial().types();
    int firstKey = given.size() > types.size() ? types.size() : 0;
    this.keys = IntStream.range(firstKey, given.size()).boxed().toList();
    this.seen =
        union.isAll() || types.isEmpty()
            ? null
            : new KeyTable(given.subList(firstKey, given.size()));
    this.rounds = factory.context().reruns(union.recursive());
    this.memory = factory.context().memory().share("WITH RECURSIVE");
    this.known = factory.context().memory().share("WITH RECURSIVE");
    this.current = factory.create(union.initial());
    this.round = new RowStore(types);
  }

  @Override
  public @Nullable Batch next() {
    while (current != null) {
      factory.context().checkCancelled();
      Batch batch = current.next();
      if (batch == null) {
        startRound();
        continue;
      }
      Batch fresh = seen == null ? batch : unseen(seen, batch);
      if (fresh.size() > 0) {
        round.append(fresh);
        memory.hold(round);
        known.set(seen == null ? 0 : seen.retainedBytes());
        return fresh;
      }
    }
    return null;
  }

  private void startRound() {
    Operator last = current;
    current = null;
    if (round.rowCount() > 0) {
      factory.context().store(union.number(), round, null);
      round = new RowStore(types);
      if (isRecursive && rounds.mayRewind() && last != null && last.rewind()) {
        current = last;
        return;
      }
      isRecursive = true;
      current = factory.create(union.recursive());
    }
    if (last != null) {
      last.close();
    }
  }

  private Batch unseen(KeyTable known, Batch batch) {
    int next = known.count();
    var numbers = new int[batch.size()];
    var selection = new int[batch.size()];
    known.assign(batch.columns(keys), batch.selection(), batch.size(), numbers);
    int kept = 0;
    for (int i = 0; i < batch.size(); i++) {
      if (numbers[i] == next) {
        next++;
        selection[kept++] = batch.position(i);
      }
    }
    var fresh = new Batch(Arrays.copyOf(batch.columns(), types.size()), batch.rowCount());
    fresh.select(selection, kept);
    return fresh;
  }

  @Override
  public void close() {
    if (current != null) {
      current.close();
      current = null;
    }
    round.close();
    memory.close();
    known.close();
  }
}
