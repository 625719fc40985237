package org.orrery.cluster.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** What is built can be read. */
class EntryBuilderTest {

  @Test
  void theReaderFindsEachOperation() {
    var entry = new EntryBuilder(16).ownerDrop(7).stageDelete(7, 1, 0, new long[] {3, 4}, 0, 2);

    var reader = new EntryReader(entry.build());

    assertThat(reader.next()).isEqualTo(EntryKind.OWNER_DROP);
    reader.skip();
    assertThat(reader.next()).isEqualTo(EntryKind.STAGE_DELETE);
    reader.skip();
    assertThat(reader.hasNext()).isFalse();
  }

  @Test
  void anEntryWithHalfAnOperationIsRefused() {
    var entry = new EntryBuilder(16);

    assertThatThrownBy(() -> entry.stageDelete(7, 1, 0, new long[1], 0, 2))
        .isInstanceOf(IndexOutOfBoundsException.class);

    assertThatThrownBy(entry::build).hasMessageContaining("unfinished");
    assertThatThrownBy(() -> entry.abort(1)).hasMessageContaining("unfinished");
  }
}
