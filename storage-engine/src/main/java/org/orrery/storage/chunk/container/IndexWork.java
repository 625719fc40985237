package org.orrery.storage.chunk.container;

import java.util.function.LongConsumer;
import org.orrery.base.actor.Crew;

/**
 * How the index files of a segment are written.
 *
 * @param check runs before each segment and each block, on any thread; throws to stop the work
 * @param rowsDone takes the rows of each segment that is done, on any thread
 * @param crew the threads that may share one file
 * @param isOptional whether an index that the heap has no room for is left out; scans then go
 *     without it, and ask for it again
 */
public record IndexWork(Runnable check, LongConsumer rowsDone, Crew crew, boolean isOptional) {

  /** In the background: on one thread, and to the end. */
  public static final IndexWork PLAIN = new IndexWork(() -> {}, _ -> {}, Crew.NONE, true);
}
