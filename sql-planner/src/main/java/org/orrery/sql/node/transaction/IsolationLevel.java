package org.orrery.sql.node.transaction;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;
import org.orrery.storage.api.Transaction.Isolation;

/** SQL's isolation levels. */
public enum IsolationLevel {
  READ_UNCOMMITTED(Isolation.READ_COMMITTED),
  READ_COMMITTED(Isolation.READ_COMMITTED),
  REPEATABLE_READ(Isolation.REPEATABLE_READ),
  SERIALIZABLE(Isolation.SERIALIZABLE);

  private static final IsolationLevel[] ALL = values();

  private final Isolation storage;
  private final String shown = name().toLowerCase(Locale.ROOT).replace('_', ' ');

  IsolationLevel(Isolation storage) {
    this.storage = storage;
  }

  /** What storage does in a transaction that may write. */
  public Isolation storage() {
    return storage;
  }

  /** The level as settings show it: {@code read committed}. */
  public String shown() {
    return shown;
  }

  /** The level of a setting's text, or null. */
  public static @Nullable IsolationLevel of(String text) {
    for (IsolationLevel level : ALL) {
      if (level.shown.equalsIgnoreCase(text)) {
        return level;
      }
    }
    return null;
  }

  /** How storage runs a transaction of this level, by its session's settings. */
  Isolation storage(SessionSettings settings, boolean isReadOnly) {
    if (this != SERIALIZABLE) {
      return storage();
    }
    if (settings.text("orrery.serializable_as").equals("snapshot")) {
      return Isolation.REPEATABLE_READ;
    }
    if (!isReadOnly) {
      return Isolation.SERIALIZABLE;
    }
    return settings.isOn("transaction_deferrable")
        ? Isolation.SERIALIZABLE_DEFERRABLE
        : Isolation.SERIALIZABLE_READ_ONLY;
  }
}
