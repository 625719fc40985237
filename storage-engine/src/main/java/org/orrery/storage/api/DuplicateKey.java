package org.orrery.storage.api;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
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
    String in(FormatSettings settings, Expressions expressions);
  }

  /** Computes a key's expressions, of whose values storage may keep only what makes them equal. */
  @FunctionalInterface
  public interface Expressions {
    /**
     * The value of a part of the key.
     *
     * @param part its place in the index, from 0
     * @param row one row of the table's columns
     */
    @Nullable Object value(int part, Batch row);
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
  public @Nullable String key(FormatSettings settings, Expressions expressions) {
    return key == null ? null : key.in(settings, expressions);
  }
}
