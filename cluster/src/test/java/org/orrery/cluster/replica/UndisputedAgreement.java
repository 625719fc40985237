package org.orrery.cluster.replica;

import java.nio.file.Path;

/** The other replicas for a test: they never elect another leader, and never lack room. */
interface UndisputedAgreement extends Agreement {
  @Override
  default void hurry() {}

  @Override
  default void requireLeading() {}

  @Override
  default boolean isOver() {
    return false;
  }

  @Override
  default DiskRoom room() {
    return DiskRoom.UNLIMITED;
  }

  @Override
  default boolean restore(Path file, long bytes, int crc) {
    return false;
  }

  @Override
  default boolean replaceDamaged(Path file) {
    return false;
  }
}
