package org.orrery.storage.api;

import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Picks among the rows that a {@link Snapshot} sees. Any thread. */
public interface RowSieve {

  /** Which rows of a chunk are read, by their ids; null for all. */
  @Nullable LongPredicate of(long chunkId);
}
