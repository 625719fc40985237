package org.orrery.sql.exec.write;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.storage.api.RowLock;

/**
 * Takes out of a write's input the rows that another write in the statement's WITH has changed. It
 * also takes the statement's {@link Claims}.
 */
public final class UntouchedRows {
  private final Write write;
  private final int width;
  private final @Nullable Claims claims;

  /** For one run of a write. */
  public UntouchedRows(Write write) {
    this.write = write;
    this.width = write.plan().target().columnTypes().size();
    this.claims = Claims.of(write.plan(), write.context());
  }

  /** Whether rows are claimed as they come. They must then come from one thread. */
  public boolean areClaimed() {
    return claims != null;
  }

  /** Those of some rows of the input that are to be written. */
  public Batch of(Batch given) {
    Modify plan = write.plan();
    Batch rows = given;
    Claims own = claims;
    if (own != null) {
      RowLock lock = plan.kind() == Kind.DELETE ? RowLock.UPDATE : RowLock.NO_KEY_UPDATE;
      Batch unchanged = kept(rows, (writer, some) -> writer.claimed(some, own, lock));
      rows = own.isLost() ? BatchViews.range(rows, 0, 0) : unchanged;
    }
    boolean isChange = plan.kind() == Kind.UPDATE || plan.kind() == Kind.DELETE;
    return isChange && write.context().hasSeveralWrites() && !plan.target().isWrittenByTriggers()
        ? kept(rows, (writer, some) -> writer.unchanged(some, width))
        : rows;
  }

  /** Leaves out the stored rows that a filter of their table drops. */
  private Batch kept(Batch rows, BiFunction<TableWriter, Batch, Batch> filter) {
    boolean[] isKept = new boolean[rows.rowCount()];
    write.byTable(
        write.stored(rows),
        false,
        (writer, some) -> {
          Batch kept = filter.apply(writer, some);
          for (int i = 0; i < kept.size(); i++) {
            isKept[kept.position(i)] = true;
          }
        });
    Vector chunks = rows.column(width + Modify.CHUNK_AT);
    return BatchViews.where(rows, position -> isKept[position] || chunks.isNull(position));
  }

  /** The input has ended; fails if the statement must run again. */
  public void finish() {
    if (claims != null) {
      claims.finish();
    }
  }
}
