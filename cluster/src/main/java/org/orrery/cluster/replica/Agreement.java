package org.orrery.cluster.replica;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** The other replicas, as the engine that leads sees them. */
interface Agreement {

  /**
   * Proposes a change. Changes are made in the order of the calls.
   *
   * @return done when most replicas have the change for good and the files here are changed; fails
   *     when another replica leads, after which every further one fails
   */
  CompletableFuture<?> propose(Change change);

  /**
   * Says that somebody waits for the proposals until now. Else the files here change in batches.
   */
  void hurry();

  /**
   * Done when most replicas have all proposed changes for good. The files here may be behind. Fails
   * as a proposal does.
   */
  CompletableFuture<?> whenDurable();

  /**
   * Checks that no other replica leads by now.
   *
   * @throws org.orrery.base.error.OrreryException {@code 57P01} when one may
   */
  void requireLeading();

  /** Whether this node knows that it leads no more. Never waits. */
  boolean isOver();

  /** How much more the others can take. */
  DiskRoom room();

  /** As {@link org.orrery.base.seam.FileStore#restore}. */
  boolean restore(Path file, long bytes, int crc);

  /** As {@link org.orrery.base.seam.FileStore#replaceDamaged}. */
  boolean replaceDamaged(Path file);
}
