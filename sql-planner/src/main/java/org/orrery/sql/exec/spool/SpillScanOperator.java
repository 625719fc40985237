package org.orrery.sql.exec.spool;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.SpillFile;

/** Reads a temporary file once. */
public final class SpillScanOperator implements Operator {

  private final SpillFile file;
  private final SpillFile.Reader reader;

  private final boolean removesFile;

  /** The file goes away when this closes. */
  public SpillScanOperator(SpillFile file) {
    this(file, true);
  }

  private SpillScanOperator(SpillFile file, boolean removesFile) {
    this.file = file;
    this.reader = file.reader();
    this.removesFile = removesFile;
  }

  /** A reader that leaves the file for further readers. */
  public static SpillScanOperator keeping(SpillFile file) {
    return new SpillScanOperator(file, false);
  }

  @Override
  public @Nullable Batch next() {
    return reader.next();
  }

  @Override
  public void close() {
    if (removesFile) {
      file.close();
    }
  }
}
