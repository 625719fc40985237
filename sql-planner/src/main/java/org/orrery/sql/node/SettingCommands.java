package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.BooleanWords;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.Setting;
import org.orrery.base.setting.SettingWarnings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.SearchConfigurationEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.RandomNumbers;
import org.orrery.sql.node.portal.Execution;
import org.orrery.sql.node.portal.UtilityExecution;
import org.orrery.sql.node.transaction.IsolationLevel;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.ast.UtilityStatement.ResetVariable;
import org.orrery.sql.parser.ast.UtilityStatement.SetVariable;
import org.orrery.sql.parser.ast.UtilityStatement.ShowVariable;
import org.orrery.sql.parser.ast.UtilityStatement.VariableStatement;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.HiddenSettings;
import org.orrery.sql.session.RoleSwitch;
import org.orrery.sql.session.SettingTexts;

/** SET, RESET and SHOW. */
final class SettingCommands {

  private final SqlSession session;
  private final SessionTransaction transaction;

  SettingCommands(SqlSession session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  Execution run(VariableStatement statement) {
    SessionSettings settings = session.settings();
    if (statement instanceof SetVariable set
        && set.local()
        && !transaction.outlastsStatement()
        && !session.access().routines().isRunning()) {
      session
          .access()
          .notice(
              Notice.warning(
                  SqlState.NO_ACTIVE_SQL_TRANSACTION,
                  "SET LOCAL can only be used in transaction blocks"));
    }
    switch (statement) {
      case SetVariable set when set.fromCurrent() ->
          settings.set(set.name(), settings.text(set.name()), set.local());
      case SetVariable set when set.toDefault() -> reset(set.name(), set.local());
      case SetVariable set -> set(set);
      case ResetVariable(var name, int _) when name == null -> settings.resetAll();
      case ResetVariable reset -> reset(String.valueOf(reset.name()), false);
    }
    session.access().refresh();
    String changed = statement.name();
    Notice warning = changed == null ? null : SettingWarnings.after(changed, settings);
    if (warning != null) {
      session.access().notice(warning);
    }
    return UtilityExecution.done(statement instanceof SetVariable ? "SET" : "RESET");
  }

  private void reset(String name, boolean isLocal) {
    switch (name.toLowerCase(Locale.ROOT)) {
      case "transaction_isolation" ->
          transaction.modes().changeIsolation(IsolationLevel.READ_COMMITTED);
      case "transaction_read_only" -> transaction.modes().changeReadOnly(false);
      case RoleSwitch.ROLE, RoleSwitch.SESSION -> RoleSwitch.reset(session.access(), name, isLocal);
      default -> session.settings().reset(name, isLocal);
    }
  }

  private void set(SetVariable set) {
    List<String> parts = SettingTexts.parts(set);
    switch (set.name().toLowerCase(Locale.ROOT)) {
      case "transaction_isolation" ->
          transaction.modes().changeIsolation(isolation(set.name(), parts.getFirst()));
      case "transaction_read_only" ->
          transaction.modes().changeReadOnly(isOn(session.settings(), set.name(), parts));
      case "transaction_deferrable" ->
          transaction.modes().changeDeferrable(isOn(session.settings(), set.name(), parts));
      case "default_transaction_isolation" -> {
        isolation(set.name(), parts.getFirst());
        session.settings().set(set.name(), parts, set.local());
      }
      case RoleSwitch.ROLE, RoleSwitch.SESSION ->
          RoleSwitch.set(session.access(), set.name(), parts.getFirst(), set.local());
      case "seed" -> seed(parts.getFirst());
      case "default_table_access_method" -> {
        requireTableMethod(set.name(), parts.getFirst());
        session.settings().set(set.name(), parts, set.local());
      }
      case "default_text_search_config" ->
          session
              .settings()
              .set(set.name(), configuration(set.name(), parts.getFirst()), set.local());
      default -> session.settings().set(set.name(), parts, set.local());
    }
  }

  private void requireTableMethod(String setting, String name) {
    AccessMethodEntry method = AccessMethodEntry.find(session.access().catalog(), name);
    if (method != null && method.indexMethod() != null) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "access method \"%s\" is not of type TABLE",
          name);
    }
    if (!name.isEmpty() && method == null) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid value for parameter \"%s\": \"%s\"",
              setting,
              name)
          .withDetail("Table access method \"" + name + "\" does not exist.");
    }
  }

  /** SET SEED, which is {@code setseed()} and leaves no value behind. */
  private void seed(String text) {
    double seed;
    try {
      seed = Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid value for parameter \"seed\": \"%s\"",
              text)
          .causedBy(e);
    }
    if (!(seed >= -1 && seed <= 1)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "%s is outside the valid range for parameter \"seed\" (-1 .. 1)",
          text);
    }
    session.access().planning().evaluation().session(RandomNumbers.class).seed(seed);
  }

  /** The name of a text search configuration with its schema, so that the path does not matter. */
  private String configuration(String setting, String name) {
    Catalog catalog = session.access().catalog();
    long oid =
        session
            .access()
            .planning()
            .evaluation()
            .format()
            .names()
            .oidOf(BuiltinTypes.REGCONFIG, name);
    SearchConfigurationEntry found = TextObjects.CONFIGURATIONS.find(catalog, (int) oid);
    if (found == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for parameter \"%s\": \"%s\"",
          setting,
          name);
    }
    return SqlNames.qualified(catalog, found.schemaOid(), found.name());
  }

  private IsolationLevel isolation(String setting, String text) {
    IsolationLevel level = IsolationLevel.of(text);
    if (level == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for parameter \"%s\": \"%s\"",
          setting,
          text);
    }
    return transaction.modes().checked(level);
  }

  static boolean isOn(SessionSettings settings, String name, List<String> parts) {
    return BooleanWords.isOn(settings.text(name, parts));
  }

  Execution show(ShowVariable show) {
    String name = show.name();
    List<List<@Nullable String>> rows = new ArrayList<>();
    SessionSettings settings = session.settings();
    if (name == null) {
      for (Setting setting : settings.listed()) {
        if (!HiddenSettings.isHidden(session.access(), setting.name())) {
          rows.add(List.of(setting.name(), settings.show(setting.name()), setting.description()));
        }
      }
    } else {
      rows.add(List.of(HiddenSettings.show(session.access(), settingName(name))));
    }
    return UtilityExecution.texts("SHOW", columns(show), rows);
  }

  List<ResultColumn> columns(ShowVariable show) {
    String name = show.name();
    if (name == null) {
      return List.of(
          ResultColumn.of("name", BuiltinTypes.TEXT),
          ResultColumn.of("setting", BuiltinTypes.TEXT),
          ResultColumn.of("description", BuiltinTypes.TEXT));
    }
    return List.of(
        ResultColumn.of(session.settings().setting(settingName(name)).name(), BuiltinTypes.TEXT));
  }

  /** The spellings of SHOW that are more than one word. */
  private static String settingName(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "time zone" -> "TimeZone";
      case "transaction isolation level" -> "transaction_isolation";
      case "session authorization" -> "session_authorization";
      default -> name;
    };
  }
}
