package org.orrery.sql.exec.write;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.HashShare;
import org.orrery.sql.exec.plan.TreeTarget.Branch;
import org.orrery.sql.exec.plan.TreeTarget.Edge;
import org.orrery.sql.exec.plan.TreeTarget.KeyPart;
import org.orrery.sql.exec.plan.TreeTarget.Level;
import org.orrery.storage.kernel.PartitionHash;

/**
 * Finds the partitions of rows, level by level. A search in the sorted bounds proposes a partition
 * and the partition's condition decides; only rows that it refuses are tried on all the others.
 */
final class PartitionRouter {

  /** Instead of a part's number. */
  private static final int NONE = -1;

  private static final int UNDECIDED = -2;

  private final Level root;
  private final ExecutionContext context;
  private final ExpressionCompiler compiler;
  private final IdentityHashMap<Branch, Evaluator> conditions = new IdentityHashMap<>(4);
  private final IdentityHashMap<KeyPart, Evaluator> keyParts = new IdentityHashMap<>(2);

  /** The part of each row of the batch, by position. */
  private int[] parts = {};

  /** The first row without a partition, and the table at which its search has ended. */
  private int strayPosition;

  private @Nullable Level strayLevel;

  PartitionRouter(Level root, ExecutionContext context, ExpressionCompiler compiler) {
    this.root = root;
    this.context = context;
    this.compiler = compiler;
  }

  /**
   * Looks for the partitions of the selected rows; {@link #partOf} tells them until the next call.
   *
   * @return the first row that no partition takes; null when there is none
   */
  @Nullable Violation route(Batch rows) {
    if (parts.length < rows.rowCount()) {
      parts = new int[rows.rowCount()];
    }
    for (int i = 0; i < rows.size(); i++) {
      parts[rows.position(i)] = UNDECIDED;
    }
    strayPosition = Integer.MAX_VALUE;
    strayLevel = null;
    route(root, rows);
    Level level = strayLevel;
    if (level == null) {
      return null;
    }
    int index = 0;
    while (rows.position(index) != strayPosition) {
      index++;
    }
    return new Violation(index, noPartition(level, BatchViews.range(rows, index, index + 1)));
  }

  /** The number of the part that takes the row at a position. */
  int partOf(int position) {
    return parts[position];
  }

  private void route(Level level, Batch rows) {
    if (!level.edges().isEmpty()) {
      Vector keys =
          level.modulus() == 0 ? values(level.key().getFirst(), rows) : remainders(level, rows);
      BatchViews.split(
          rows,
          position -> propose(level.edges(), keys, position),
          false,
          (some, branch) -> enter(level.branches().get(branch), some));
    }
    Batch left = undecided(rows);
    for (int i = 0; i < level.branches().size() && left.size() > 0; i++) {
      enter(level.branches().get(i), left);
      left = undecided(left);
    }
    if (left.size() > 0 && left.position(0) < strayPosition) {
      strayPosition = left.position(0);
      strayLevel = level;
    }
    decide(left, NONE);
  }

  private Vector values(KeyPart part, Batch rows) {
    return keyParts
        .computeIfAbsent(part, _ -> compiler.compile(part.value()))
        .evaluate(rows, rows.selection(), rows.size());
  }

  /** What the hash of each row's key leaves when divided by the greatest modulus. */
  private Vector remainders(Level level, Batch rows) {
    var result = new LongVector(rows.rowCount());
    long[] hashes = result.values();
    for (KeyPart part : level.key()) {
      PartitionHash hash = Objects.requireNonNull(PartitionHash.of(part.value().type().base()));
      Vector values = values(part, rows);
      for (int i = 0; i < rows.size(); i++) {
        int row = rows.position(i);
        if (!values.isNull(row)) {
          hashes[row] = HashShare.combined(hashes[row], hash.of(values, row, HashShare.SEED));
        }
      }
    }
    for (int i = 0; i < rows.size(); i++) {
      int row = rows.position(i);
      hashes[row] = Long.remainderUnsigned(hashes[row], level.modulus());
    }
    return result;
  }

  /** The branch of the last edge that is not above a row's key, or of the first edge. */
  private static int propose(List<Edge> edges, Vector keys, int position) {
    if (keys.isNull(position)) {
      return edges.getFirst().branch();
    }
    Object key = keys instanceof LongVector ? null : keys.get(position);
    int low = 0;
    int high = edges.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      Object edge = Objects.requireNonNull(edges.get(middle).low());
      boolean isAbove =
          key == null
              ? (Long) edge > ((LongVector) keys).getLong(position)
              : PlainOrder.compare(edge, key) > 0;
      if (isAbove) {
        high = middle - 1;
      } else {
        low = middle;
      }
    }
    return edges.get(low).branch();
  }

  private void enter(Branch branch, Batch rows) {
    Expr condition = branch.condition();
    Batch own =
        condition == null
            ? rows
            : BatchViews.holding(
                rows, conditions.computeIfAbsent(branch, _ -> compiler.compile(condition)));
    Level below = branch.below();
    if (below == null) {
      decide(own, branch.part());
    } else if (own.size() > 0) {
      route(below, own);
    }
  }

  private Batch undecided(Batch rows) {
    return BatchViews.where(rows, position -> parts[position] == UNDECIDED);
  }

  private void decide(Batch rows, int part) {
    for (int i = 0; i < rows.size(); i++) {
      parts[rows.position(i)] = part;
    }
  }

  private OrreryException noPartition(Level level, Batch row) {
    ErrorSubject table = level.table();
    return OrreryException.of(
            SqlState.CHECK_VIOLATION,
            "no partition of relation \"%s\" found for row",
            String.valueOf(table.table()))
        .withDetail(key(level, row))
        .about(table);
  }

  /** The partition key of a row, as PostgreSQL tells it; null for a role that may not read it. */
  private @Nullable String key(Level level, Batch row) {
    List<KeyPart> key = level.key();
    boolean isReadable =
        context
            .session(ReadableColumns.Source.class)
            .of(level.tableOid())
            .areReadable(key.stream().map(KeyPart::column).toList());
    if (!isReadable) {
      return null;
    }
    var values = new StringJoiner(", ", "(", ").");
    for (KeyPart part : key) {
      Vector value = values(part, row);
      values.add(RowConstraints.shown(part.value().type(), value, row.position(0), context));
    }
    return key.stream()
            .map(KeyPart::sql)
            .collect(
                Collectors.joining(", ", "Partition key of the failing row contains (", ") = "))
        + values;
  }
}
