package org.orrery.cluster.log;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * The entries of a group that a log must have at a start.
 *
 * @param fromIndex other files hold the group's state up to this index
 * @param durableIndex the entries up to this index are known to have been durable
 */
public record LogNeed(GroupId group, long fromIndex, long durableIndex) {

  /**
   * Does nothing when a log meets the need.
   *
   * @param found the group's entries in the log; null for none
   * @param isMissing whether there is no log at all
   * @throws OrreryException {@code XX001} otherwise
   */
  void requireMet(Path directory, LogRecovery.@Nullable Range found, boolean isMissing) {
    if (isMissing && (fromIndex > 0 || durableIndex > 0)) {
      throw LocalLog.missing();
    }
    if (found != null) {
      found.requireFollows(group, fromIndex);
    }
    long last = found == null ? fromIndex : found.last();
    if (last < durableIndex) {
      throw OrreryException.of(
              SqlState.DATA_CORRUPTED,
              "a file in \"%s\" is missing, has lost its end or is an older copy: the entries %d"
                  + " to %d of group %d are gone",
              directory,
              last + 1,
              durableIndex,
              group.value())
          .withHint("Restore the file, or the node from a backup.");
    }
  }
}
