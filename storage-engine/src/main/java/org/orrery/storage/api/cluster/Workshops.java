package org.orrery.storage.api.cluster;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Other nodes that write segments for this one. An order is a pure function of its bytes and of
 * immutable files, so this node can do it itself after any failure. Safe for all threads.
 */
public interface Workshops {
  /** No workshops, for a server that is alone. */
  Workshops NONE =
      new Workshops() {
        @Override
        public long bytesMin() {
          return Long.MAX_VALUE;
        }

        @Override
        public @Nullable Job start(Order order) {
          return null;
        }
      };

  /**
   * The {@link Order#bytes} from which an order pays; {@code Long.MAX_VALUE} while none is taken.
   */
  long bytesMin();

  /** Whether all nodes are known to read all that this one stores. May ask them. */
  default boolean areUpgraded() {
    return true;
  }

  /** Hands an order to a node without waiting; null when no node is free. */
  @Nullable Job start(Order order);

  /**
   * A segment that is to be written.
   *
   * @param readsSegments whether the node needs the chunk's segments
   * @param bytes of the rows in the heap, or of the segments
   * @param pieces give the order's bytes and then null; called on another thread
   */
  record Order(
      long chunkId, boolean readsSegments, long bytes, Supplier<byte @Nullable []> pieces) {}

  /** An order at a node. Every wait is bounded. One thread at a time. */
  interface Job {
    /** Whether {@link #await} would not wait. */
    boolean isDone();

    /**
     * Waits for the node's receipt.
     *
     * @param isStopped asked now and then whether to give up
     * @throws IOException when the node has failed or is too slow, and when stopped
     */
    byte[] await(BooleanSupplier isStopped) throws IOException;

    /** Some bytes of a file that the receipt names; none at its end. Stops as {@link #await}. */
    byte[] read(String name, long offset, BooleanSupplier isStopped) throws IOException;

    /**
     * Lets the node forget the order.
     *
     * @param failure why its work was of no use; null when the node is not to blame
     */
    void close(@Nullable IOException failure);
  }
}
