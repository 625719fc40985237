package org.orrery.pgwire.spi;

import java.util.function.Consumer;

/**
 * Parses the data of a COPY FROM STDIN on the client's node, for a session on another node. Safe
 * for all threads.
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
}
