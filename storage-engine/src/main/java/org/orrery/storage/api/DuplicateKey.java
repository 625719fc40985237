package org.orrery.storage.api;

import org.jspecify.annotations.Nullable;
import org.orrery.data.form.FormatSettings;

/**
 * The cause of a {@code 23505} of storage, whose message says nothing of the key: storage does not
 * know who may read it.
 */
public final class DuplicateKey extends RuntimeException {

  /** A key that is not written yet, since only the session knows its time zone and styles. */
  @FunctionalInterface
  public interface Text {
    /** {@code (a, b)=(1, x)}. */
    String in(FormatSettings settings);
  }

  private final int indexOid;
  private final @Nullable Text key;

  /**
   * Without a stack trace, which the error has.
   *
   * @param indexOid the unique index
   * @param key null when it cannot be shown
   */
  public DuplicateKey(int indexOid, @Nullable Text key) {
    super("duplicate key", null, false, false);
    this.indexOid = indexOid;
    this.key = key;
  }

  /** The unique index. */
  public int indexOid() {
    return indexOid;
  }

  /** The key's columns and values, for roles that may read them. */
  public @Nullable String key(FormatSettings settings) {
    return key == null ? null : key.in(settings);
  }
}
