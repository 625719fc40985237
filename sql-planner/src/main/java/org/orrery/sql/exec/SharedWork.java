package org.orrery.sql.exec;

import java.util.function.BooleanSupplier;

/** A source of rows that several threads may read together. Each row goes to one of them. */
public interface SharedWork {
  /** Has {@code action} run once, by the reader that finds much to read. */
  void onMuch(Runnable action);

  /** Holds back other threads and nodes until a condition holds, which the only reader tests. */
  void shareOnce(BooleanSupplier condition);

  /** Whether it takes memory itself while the first reader is alone, as a sort does. */
  default boolean holdsRows() {
    return false;
  }

  /** Gives nothing more, so that all readers end soon. */
  void close();
}
