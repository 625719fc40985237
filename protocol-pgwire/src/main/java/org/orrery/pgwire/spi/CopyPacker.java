package org.orrery.pgwire.spi;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses the data of COPY FROM STDIN and of long INSERTs on the client's node, for a session on
 * another node. Safe for all threads.
 */
@FunctionalInterface
public interface CopyPacker {
  /**
   * Packs batches of rows until the data end, or until anything goes wrong. The session reads the
   * rest itself, so it reports every error.
   *
   * @param recipe what the session gave to {@link ResultSink#copyIn(boolean, int, Supplier)}
   * @param batches takes what {@link ResultSink.CopyInput#nextPacked} will give the session
   * @return the bytes that were taken from {@code data} and are in no batch
   */
  byte[] pack(byte[] recipe, ResultSink.CopyInput data, Consumer<byte[]> batches);

  /**
   * Packs the rows of an INSERT … VALUES. The session gets the text too.
   *
   * @param recipe what the session gave to {@link ValuesPacking#offer}
   * @return what {@link ValuesPacking#take} will give the session; null to leave all to it
   */
  default byte @Nullable [] packValues(byte[] recipe, String sql) {
    return null;
  }
}
