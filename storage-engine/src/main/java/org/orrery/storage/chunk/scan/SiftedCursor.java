package org.orrery.storage.chunk.scan;

import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor;

/** The rows of another cursor whose ids pass a test. It shares its blocks with no other reader. */
public final class SiftedCursor implements ScanCursor {

  private final ScanCursor all;
  private final LongPredicate isWanted;
  private final int[] wanted = new int[Batch.ROWS_MAX];
  private int count;

  public SiftedCursor(ScanCursor all, LongPredicate isWanted) {
    this.all = all;
    this.isWanted = isWanted;
  }

  @Override
  public boolean next() {
    count = 0;
    while (count == 0 && all.next()) {
      long[] ids = all.rowIds();
      int[] visible = all.visible();
      for (int i = 0; i < all.visibleCount(); i++) {
        int position = visible == null ? i : visible[i];
        if (isWanted.test(ids[position])) {
          wanted[count++] = position;
        }
      }
    }
    return count > 0;
  }

  @Override
  public int rowCount() {
    return all.rowCount();
  }

  @Override
  public int @Nullable [] visible() {
    return count == all.rowCount() ? null : wanted;
  }

  @Override
  public int @Nullable [] gaps() {
    return count == all.visibleCount() ? all.gaps() : null;
  }

  @Override
  public long proofs() {
    return all.proofs();
  }

  @Override
  public int visibleCount() {
    return count;
  }

  @Override
  public Vector column(int index) {
    return all.column(index);
  }

  @Override
  public Vector column(int index, @Nullable RowSelection some) {
    return all.column(index, some);
  }

  @Override
  public @Nullable BlockStatistics statistics(int index) {
    return all.statistics(index);
  }

  @Override
  public long[] rowIds() {
    return all.rowIds();
  }

  @Override
  public Object naming() {
    return all.naming();
  }

  @Override
  public void close() {
    all.close();
  }
}
