package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.SettingSource;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoleSettingsEntry;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.RoleSwitch;

/**
 * What a session begins with: the settings of ALTER DATABASE and ALTER ROLE, then the settings of
 * the start-up packet. The client is warned of a stored value that cannot be used; one of its own
 * fails the log-in.
 */
final class InitialSettings {

  /** One value. Only the start-up packet's are asked for by the client. */
  private record Value(String name, String text, SettingSource source) {
    boolean isAsked() {
      return source == SettingSource.CLIENT;
    }
  }

  private final SessionSettings settings;
  private final ClientChannel client;
  private final List<Value> values = new ArrayList<>();

  InitialSettings(
      SessionSettings settings,
      Catalog catalog,
      RoleEntry role,
      Map<String, String> parameters,
      ClientChannel client) {
    this.settings = settings;
    this.client = client;
    int database = catalog.database().oid();
    var stored = catalog.authorizations();
    add(stored.settings(0, 0), SettingSource.DATABASE);
    add(stored.settings(database, 0), SettingSource.DATABASE);
    add(stored.settings(0, role.oid()), SettingSource.USER);
    add(stored.settings(database, role.oid()), SettingSource.DATABASE_USER);
    parameters.forEach(this::add);
  }

  private void add(@Nullable RoleSettingsEntry entry, SettingSource source) {
    if (entry != null) {
      entry.values().forEach((name, text) -> values.add(new Value(name, text, source)));
    }
  }

  private void add(String name, String text) {
    switch (name.toLowerCase(Locale.ROOT)) {
      case "user", "database", "options", "replication" -> {}
      default -> {
        if (!name.startsWith("_pq_.")) {
          values.add(new Value(name, text, SettingSource.CLIENT));
        }
      }
    }
  }

  /** Sets all but who the session is. */
  void apply() {
    for (Value value : values) {
      if (!RoleSwitch.isAbout(value.name())) {
        set(value, () -> settings.setInitial(value.name(), value.text(), value.source()));
      }
    }
  }

  /**
   * Sets the role that the session begins with, if it may become that role. Nothing but the log-in
   * says what {@code session_user} is at first; a value that asks for another one is only refused.
   */
  void applyRole(SessionInfo session) {
    for (Value value : values) {
      if (RoleSwitch.isAbout(value.name())) {
        set(value, () -> become(session, value));
      }
    }
  }

  private void become(SessionInfo session, Value value) {
    int role = RoleSwitch.check(session, value.name(), value.text());
    if (value.name().toLowerCase(Locale.ROOT).equals(RoleSwitch.ROLE)) {
      settings.setIdentity(RoleSwitch.ROLE, value.text(), role, value.source());
    }
  }

  private void set(Value value, Runnable action) {
    try {
      action.run();
    } catch (OrreryException e) {
      if (value.isAsked()) {
        throw e;
      }
      client.notice(Notice.warning(e.state(), e.message()));
    }
  }
}
