package org.orrery.sql.timeseries.toolkit;

import java.io.ByteArrayOutputStream;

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

  /** What another node needs to go on with; more than the value if that is rounded. */
  default byte[] state() {
    return encode();
  }

  /** The parts of a state, one after the other. */
  static byte[] joined(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  /** Bytes of heap held, roughly. */
  long retainedBytes();
}
