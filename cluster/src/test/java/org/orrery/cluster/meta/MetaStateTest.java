package org.orrery.cluster.meta;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;

class MetaStateTest {

  private static final int STORAGES = 50_000;

  @Test
  void aChunkThatIsFoundByItsRangeIsKnownByItsId() {
    var state = new MetaState(1);
    var adding =
        CompletableFuture.runAsync(
            () -> {
              for (long storage = 1; storage <= STORAGES; storage++) {
                var _ = state.ensureChunk(new MetaEntry.EnsureChunk(storage, 0));
              }
            });
    long storage = 1;
    while (storage <= STORAGES && !adding.isCompletedExceptionally()) {
      ChunkIndex index = state.index(storage);
      ChunkPlace found = index == null ? null : index.find(0);
      if (found != null) {
        if (state.place(found.info().chunkId()) == null) {
          break;
        }
        storage++;
      }
    }
    adding.join();
    assertThat(storage).as("the first storage whose chunk was unknown").isGreaterThan(STORAGES);
  }
}
