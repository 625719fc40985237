package org.orrery.sql.session;

import org.orrery.base.setting.SettingView;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.parser.Dialect;

/**
 * The settings that say what a text means. Parsing and planning read settings only from here, so
 * plans that were made under equal values mean the same. Plans read all other settings when they
 * run, and many applications set some in every transaction.
 *
 * @param format the forms of constants, without a session's time and names
 * @param isReplica whether the rules for replicas hold
 * @param checksBodies false while a dump is restored
 */
public record PlanSettings(
    String searchPath,
    Dialect dialect,
    FormatSettings format,
    boolean hasRowSecurity,
    boolean isReplica,
    boolean checksBodies) {

  /** The values that a session has now. */
  public static PlanSettings of(SettingView settings, FormatSettings format) {
    return new PlanSettings(
        settings.text("search_path"),
        new Dialect(
            !settings.isOn("standard_conforming_strings"),
            settings.isOn("transform_null_equals"),
            settings.text("backslash_quote").equals("off"),
            settings.isOn("escape_string_warning")),
        format,
        settings.isOn("row_security"),
        settings.text("session_replication_role").equals("replica"),
        settings.isOn("check_function_bodies"));
  }

  /** Leaves out what is most often the same. */
  @Override
  public int hashCode() {
    return searchPath.hashCode();
  }
}
