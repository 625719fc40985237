package org.orrery.base.setting;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;

/** Warnings about values of settings that are valid but do not go together. */
public final class SettingWarnings {

  private static final String OPEN_CHUNKS = "timescaledb.max_open_chunks_per_insert";
  private static final String CACHED_CHUNKS = "timescaledb.max_cached_chunks_per_hypertable";
  private static final Set<String> CHUNK_CACHES = Set.of(OPEN_CHUNKS, CACHED_CHUNKS);

  private SettingWarnings() {}

  /** The warning that follows a change of {@code name}, or null. */
  public static @Nullable Notice after(String name, SettingView settings) {
    if (!CHUNK_CACHES.contains(SettingsRegistry.key(name))) {
      return null;
    }
    long open = settings.number(OPEN_CHUNKS);
    long cached = settings.number(CACHED_CHUNKS);
    return open <= cached
        ? null
        : Notice.warning(
                SqlState.WARNING, "insert cache size is larger than hypertable chunk cache size")
            .withDetail(
                "insert cache size is %d, hypertable chunk cache size is %d"
                    .formatted(open, cached));
  }
}
