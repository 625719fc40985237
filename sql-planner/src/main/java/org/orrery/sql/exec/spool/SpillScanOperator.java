package org.orrery.sql.exec.spool;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.SpillFile;

/** Reads a temporary file once, which goes away when this closes. */
public final class SpillScanOperator implements Operator {

  private final SpillFile file;
  private final SpillFile.Reader reader;

  public SpillScanOperator(SpillFile file) {
    this.file = file;
    this.reader = file.reader();
  }

  @Override
  public @Nullable Batch next() {
    return reader.next();
  }

  @Override
  public void close() {
    file.close();
  }
}
