package org.orrery.storage.chunk.container;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The directories in which index files have got their names, so that one sync of each serves the
 * files of many segments. One thread.
 */
public final class UnsyncedNames {

  private final Set<SegmentFiles> directories = new LinkedHashSet<>();

  void add(SegmentFiles directory) {
    directories.add(directory);
  }

  /**
   * Makes the names durable.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53100}, {@code 58030}
   */
  public void sync() {
    directories.forEach(SegmentFiles::syncNames);
    directories.clear();
  }
}
