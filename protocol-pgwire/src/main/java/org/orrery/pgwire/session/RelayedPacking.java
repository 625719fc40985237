package org.orrery.pgwire.session;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.codec.BackendEncoder;
import org.orrery.pgwire.codec.FrameReader;
import org.orrery.pgwire.codec.MessageKind;
import org.orrery.pgwire.codec.PackingOffer;
import org.orrery.pgwire.codec.ValuesOffer;
import org.orrery.pgwire.spi.ValuesPacking;

/** Makes {@link ValuesOffer}s, and takes the answers out of the stream. Thread: the session's. */
final class RelayedPacking implements ValuesPacking {

  private final byte[] key;
  private final BackendEncoder encoder;

  /** The rows that came just before the present message. */
  private byte @Nullable [] rows;

  RelayedPacking(byte[] key, BackendEncoder encoder) {
    this.key = key;
    this.encoder = encoder;
  }

  /** The client's next message, or null when it has gone. */
  FrameReader.@Nullable Frame next(FrameReader frames, int bytesMax) {
    FrameReader.Frame frame = frames.next(bytesMax);
    rows =
        frame != null && frame.kind() == MessageKind.COPY_DATA
            ? PackingOffer.behindKey(key, frame.body())
            : null;
    return rows == null ? frame : frames.next(bytesMax);
  }

  @Override
  public byte @Nullable [] take() {
    byte[] taken = rows;
    rows = null;
    return taken;
  }

  @Override
  public void offer(String head, byte[] recipe) {
    encoder.packingOffer(
        new ValuesOffer(key, head.getBytes(StandardCharsets.UTF_8), recipe).wrapped());
  }
}
