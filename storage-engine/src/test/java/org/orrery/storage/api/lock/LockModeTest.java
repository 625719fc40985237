package org.orrery.storage.api.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The properties of the table of conflicts that the lock table relies on. */
class LockModeTest {

  @Test
  void conflictsAreMutual() {
    for (LockMode held : LockMode.values()) {
      for (LockMode asked : LockMode.values()) {
        assertThat(held.conflictsWith(asked))
            .as("%s, %s", held, asked)
            .isEqualTo(asked.conflictsWith(held));
      }
    }
  }

  /** Else a group could not be granted without a look at the other groups. */
  @Test
  void aModeIsStrongExactlyWhenItConflictsWithAWeakOneAndNoWeakModeIs() {
    List<LockMode> weak = Arrays.stream(LockMode.values()).filter(LockGroup::isWeak).toList();

    assertThat(weak).isNotEmpty().noneMatch(LockGroup::isStrong);
    for (LockMode mode : LockMode.values()) {
      assertThat(LockGroup.isStrong(mode))
          .as("%s", mode)
          .isEqualTo(weak.stream().anyMatch(mode::conflictsWith));
    }
  }
}
