package org.orrery.sql.copy;

import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.statistics.CopyCounts;

/** The data of a COPY FROM, whose bytes are counted as they arrive. */
record CountedInput(CopyInput source, CopyCounts counts) implements CopyInput {

  @Override
  public byte @Nullable [] next() {
    return counted(source.next());
  }

  @Override
  public byte @Nullable [] nextPacked() {
    return counted(source.nextPacked());
  }

  private byte @Nullable [] counted(byte @Nullable [] piece) {
    counts.addBytes(piece == null ? 0 : piece.length);
    return piece;
  }
}
