package org.orrery.sql.timeseries.toolkit;

/**
 * A summary of many values, small enough to be kept. Mutable; one thread.
 *
 * @param <S> the summary's own class
 */
interface Summary<S> {

  /** Adds what another one knows, which is not used afterwards. */
  void merge(S other);

  /** The value of the summary's type. */
  byte[] encode();

  /** Bytes of heap held, roughly. */
  long retainedBytes();
}
