package org.orrery.cluster.rpc;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves a socket's bytes into a {@link Tunnel}, on the thread that runs the tunnel's end. */
@FunctionalInterface
public interface Pump {
  /** Changes nothing. */
  Pump PLAIN =
      (source, target) -> {
        for (ByteBuffer bytes = source.get(); bytes != null; bytes = source.get()) {
          target.accept(bytes);
        }
      };

  /**
   * Runs until the source ends.
   *
   * @param source waits until the socket has bytes and the tunnel has room; null at the end
   * @param target sends bytes without waiting, and keeps their array
   */
  void run(Supplier<@Nullable ByteBuffer> source, Consumer<ByteBuffer> target);
}
