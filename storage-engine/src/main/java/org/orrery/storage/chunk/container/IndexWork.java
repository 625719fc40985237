package org.orrery.storage.chunk.container;

import org.orrery.base.actor.Crew;

/**
 * How the index files of a segment are written.
 *
 * @param check runs before each segment and each block, on any thread; throws to stop the work
 * @param crew the threads that may share one file
 */
public record IndexWork(Runnable check, Crew crew) {

  /** On one thread, and to the end. */
  public static final IndexWork PLAIN = new IndexWork(() -> {}, Crew.NONE);
}
