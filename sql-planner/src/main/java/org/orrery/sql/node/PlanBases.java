package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;

/**
 * Gives a session's {@link org.orrery.sql.session.SessionAccess#planBasis}: the same object until
 * the role changes, or a setting that says what a text means. Plans read other settings only when
 * they run, and many applications set some in every transaction. Thread: the session's.
 */
final class PlanBases {

  /** The settings that parsing and planning read. */
  private static final List<String> READ_BY_PLANNING =
      List.of(
          // What names mean, and which rules and policies hold.
          "search_path",
          "row_security",
          "session_replication_role",
          "check_function_bodies",
          // The parser's dialect.
          "standard_conforming_strings",
          "transform_null_equals",
          "backslash_quote",
          "escape_string_warning",
          // The forms of constants; see SessionFormats.
          "TimeZone",
          "timezone_abbreviations",
          "DateStyle",
          "IntervalStyle",
          "extra_float_digits",
          "bytea_output",
          "array_nulls",
          "xmloption",
          "xmlbinary");

  private record Basis(List<String> values, int roleOid) {
    /** Reads no settings: there are many, and few bases of one role. */
    @Override
    public int hashCode() {
      return roleOid;
    }
  }

  private final SessionSettings settings;
  private Basis known = new Basis(List.of(), 0);

  /** The versions of the settings that {@link #known} was last compared with. */
  private @Nullable Object knownVersion;

  private @Nullable Object knownServerVersion;

  PlanBases(SessionSettings settings) {
    this.settings = settings;
  }

  /** The basis of plans that are made now for a role. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  Object current(int roleOid) {
    Object version = settings.version();
    Object serverVersion = settings.server().version();
    if (version != knownVersion || serverVersion != knownServerVersion) {
      var values = new ArrayList<String>(READ_BY_PLANNING.size());
      READ_BY_PLANNING.forEach(name -> values.add(settings.text(name)));
      known = values.equals(known.values) ? known : new Basis(values, roleOid);
      knownVersion = version;
      knownServerVersion = serverVersion;
    }
    if (known.roleOid != roleOid) {
      known = new Basis(known.values, roleOid);
    }
    return known;
  }
}
