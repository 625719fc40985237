package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.IdentifierList;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.Setting;
import org.orrery.base.setting.SettingWarnings;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.UtilityStatement.SetVariable;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.admin.SnapshotFunctions;
import org.orrery.sql.pgcatalog.admin.WalFunctions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.policy.RowPolicies;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.HiddenSettings;
import org.orrery.sql.session.RoleSwitch;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.DatabaseCounters;
import org.orrery.sql.statistics.ServerStatistics;

/** Functions that tell about the session and the server. */
final class SessionFunctions {

  private static final String PG_CATALOG = "pg_catalog";

  /** What a function gives that returns {@code void}. */
  private static final long VOID = 0;

  /** Settings that the transaction keeps, and only SET reaches. */
  private static final Set<String> TRANSACTION_MODES =
      Set.of("transaction_isolation", "transaction_read_only", "transaction_deferrable");

  private SessionFunctions() {}

  private static void bindStatistics(Contributions to) {
    // Counters are read as they are, never from a snapshot.
    to.nothing("pg_stat_get_snapshot_timestamp()");
    for (String last : List.of("vacuum", "autovacuum", "analyze", "autoanalyze")) {
      to.nothing("pg_stat_get_last_" + last + "_time(oid)");
    }
    for (String name : List.of("pg_stat_clear_snapshot()", "pg_stat_force_next_flush()")) {
      to.count(name, (_, _, _) -> VOID);
    }
    to.count(
        "pg_stat_reset()",
        (context, _, _) -> {
          context.session(DatabaseCounters.class).reset(context.clock().wallMicros());
          return VOID;
        });
    to.count(
        "pg_stat_reset_shared(text)",
        (context, a, row) -> resetShared(context, Kernels.textAt(a, 0, row)));
    to.count(
        "pg_stat_reset_single_function_counters(oid)",
        (context, a, row) -> {
          context
              .session(DatabaseCounters.class)
              .resetRoutine((int) longAt(a, 0, row), context.clock().wallMicros());
          return VOID;
        });
    to.count(
        "pg_stat_reset_single_table_counters(oid)",
        (context, a, row) -> {
          context
              .session(DatabaseCounters.class)
              .resetRelation((int) longAt(a, 0, row), context.clock().wallMicros());
          return VOID;
        });
  }

  private static long resetShared(EvaluationContext context, String part) {
    if (!Set.of("archiver", "bgwriter", "recovery_prefetch", "wal").contains(part)) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "unrecognized reset target: \"%s\"", part)
          .withHint(
              "Target must be \"archiver\", \"bgwriter\", \"recovery_prefetch\", or \"wal\".");
    }
    context.session(ServerStatistics.class).reset(part, context.clock().wallMicros());
    return VOID;
  }

  static void addTo(Contributions to) {
    to.text("current_user()", (context, _, _) -> SessionInfo.of(context).currentUser());
    to.text("getpgusername()", (context, _, _) -> SessionInfo.of(context).currentUser());
    to.text("session_user()", (context, _, _) -> SessionInfo.of(context).sessionUser());
    to.text("current_database()", (context, _, _) -> SessionInfo.of(context).databaseName());
    to.text("current_schema()", (context, _, _) -> currentSchema(context));
    to.scalar(
        "current_schemas(bool)",
        Kernels.rows(
            (context, a, row, result) ->
                RowWriter.put(
                    BuiltinTypes.NAME_ARRAY,
                    schemas(context, boolAt(a, 0, row)),
                    (BytesVector) result,
                    row)));
    to.text("version()", (context, _, _) -> version(context));
    to.count("pg_backend_pid()", (context, _, _) -> (long) SessionInfo.of(context).processId());
    to.count(
        "pg_postmaster_start_time()",
        (context, _, _) -> context.session(ServerStatistics.class).startMicros());
    to.count(
        "pg_conf_load_time()",
        (context, _, _) ->
            Math.max(
                context.session(ServerStatistics.class).startMicros(),
                SessionInfo.of(context).settings().server().reloadMicros()));
    to.text("current_query()", (context, _, _) -> activity(context).query());
    to.scalar("inet_client_addr()", address(SessionActivity::clientAddress));
    to.count("inet_client_port()", (context, _, _) -> port(activity(context).clientPort()));
    to.scalar("inet_server_addr()", address(SessionActivity::serverAddress));
    to.count("inet_server_port()", (context, _, _) -> port(activity(context).serverPort()));
    to.count(
        "pg_trigger_depth()",
        (context, _, _) -> (long) Routines.of(SessionAccess.of(context)).triggerDepth());
    to.nothing("pg_current_logfile()", "pg_current_logfile(text)");
    bindStatistics(to);
    // No number stands for several transactions.
    to.count("mxid_age(xid)", (_, _, _) -> 0L);
    // Blocks of columns are compressed, never one value by itself.
    to.nothing("pg_column_compression(any)");
    // No one file holds a relation, and the order of C.UTF-8 has no versions.
    to.nothing("pg_relation_filepath(regclass)", "pg_database_collation_actual_version(oid)");
    to.answer("pg_reload_conf()", (context, _, _) -> reload(context));
    to.answer(
        "row_security_active(oid)",
        (context, a, row) -> isFiltered(context, (int) longAt(a, 0, row)));
    to.answer(
        "row_security_active(text)",
        (context, a, row) -> isFiltered(context, Lookups.relation(context, textAt(a, 0, row))));
    WalFunctions.addTo(to);
    SnapshotFunctions.addTo(to);
    to.count("pg_my_temp_schema()", (context, _, _) -> temporarySchema(context));
    to.answer("pg_is_other_temp_schema(oid)", (_, _, _) -> false);
    to.answer("pg_jit_available()", (_, _, _) -> false);
    to.text("pg_export_snapshot()", (context, _, _) -> SessionInfo.of(context).exportSnapshot());
    to.text("getdatabaseencoding()", (_, _, _) -> "UTF8");
    to.text(
        "pg_client_encoding()",
        (context, _, _) -> SessionInfo.of(context).settings().text("client_encoding"));
    to.text(
        "current_setting(text)",
        (context, a, row) -> HiddenSettings.show(SessionInfo.of(context), textAt(a, 0, row)));
    to.scalar("pg_settings_get_flags(text)", flags());
    to.text("current_setting(text,bool)", SessionFunctions::settingIfKnown);
    to.text("set_config(text,text,bool)", SessionFunctions::setConfig);
  }

  private static ScalarKernel flags() {
    return Kernels.rows(
        (context, a, row, result) ->
            RowWriter.put(BuiltinTypes.TEXT_ARRAY, flags(context, textAt(a, 0, row)), result, row));
  }

  /** PostgreSQL's flags of a setting; null when there is no such setting. */
  private static @Nullable List<String> flags(EvaluationContext context, String name) {
    Setting setting = SessionInfo.of(context).settings().registry().find(name);
    return setting == null
        ? null
        : Resources.rows("setting_flag.tsv").stream()
            .filter(line -> line[0].equals(setting.name()))
            .map(line -> line[1])
            .toList();
  }

  /** Clients read the leading {@code PostgreSQL} and number; the rest says what it really is. */
  private static String version(EvaluationContext context) {
    return "PostgreSQL " + SessionInfo.of(context).settings().text("server_version");
  }

  private static long temporarySchema(EvaluationContext context) {
    SessionInfo session = SessionInfo.of(context);
    SchemaEntry schema = session.searchPath().schema(session.catalog(), TemporaryObjects.ALIAS);
    return schema == null ? 0 : Integer.toUnsignedLong(schema.oid());
  }

  private static @Nullable String currentSchema(EvaluationContext context) {
    List<String> schemas = schemas(context, false);
    return schemas.isEmpty() ? null : schemas.getFirst();
  }

  /** The existing schemas of the search path, with {@code pg_catalog} even when not named there. */
  private static List<String> schemas(EvaluationContext context, boolean withImplicit) {
    SessionInfo session = SessionInfo.of(context);
    List<String> named = IdentifierList.split(session.settings().text("search_path"));
    List<String> known = named == null ? List.of() : named;
    var schemas = new ArrayList<String>();
    for (int oid : session.searchPath().schemaOids()) {
      SchemaEntry schema = session.catalog().schema(oid);
      boolean isImplicit =
          schema != null
              && ((TemporaryObjects.isTemporary(schema) && !known.contains(TemporaryObjects.ALIAS))
                  || (schema.name().equals(PG_CATALOG) && !known.contains(PG_CATALOG)));
      if (schema != null && (withImplicit || !isImplicit)) {
        schemas.add(SqlNames.schema(session.catalog(), oid));
      }
    }
    return schemas;
  }

  private static @Nullable String settingIfKnown(
      EvaluationContext context, Vector[] arguments, int row) {
    SessionInfo session = SessionInfo.of(context);
    String name = textAt(arguments, 0, row);
    return boolAt(arguments, 1, row) && session.settings().find(name) == null
        ? null
        : HiddenSettings.show(session, name);
  }

  private static boolean reload(EvaluationContext context) {
    SessionInfo.of(context).settings().server().reload();
    return true;
  }

  private static String setConfig(EvaluationContext context, Vector[] arguments, int row) {
    if (arguments[0].isNull(row)) {
      throw OrreryException.of(SqlState.NULL_VALUE_NOT_ALLOWED, "SET requires parameter name");
    }
    String name = textAt(arguments, 0, row);
    boolean isLocal = !arguments[2].isNull(row) && boolAt(arguments, 2, row);
    SessionSettings settings = SessionInfo.of(context).settings();
    if (RoleSwitch.isAbout(name)) {
      SessionInfo session = SessionInfo.of(context);
      if (arguments[1].isNull(row)) {
        RoleSwitch.reset(session, name, isLocal);
      } else {
        RoleSwitch.set(session, name, textAt(arguments, 1, row), isLocal);
      }
    } else if (arguments[1].isNull(row)) {
      settings.reset(name, isLocal);
    } else if (TRANSACTION_MODES.contains(name.toLowerCase(Locale.ROOT))) {
      Expression value = new Expression.StringLiteral(textAt(arguments, 1, row), -1);
      var set = new SetVariable(false, name, List.of(value), false, false, -1);
      var _ = SessionAccess.of(context).runner().run(set, "", Given.NOTHING);
    } else {
      settings.set(name, textAt(arguments, 1, row), isLocal);
    }
    if (name.indexOf('.') < 0) {
      // A routine's later statements use the new forms of values. Custom settings change none.
      SessionInfo.of(context).settingsChanged();
    }
    Notice warning = SettingWarnings.after(name, settings);
    if (warning != null) {
      context.notice(warning);
    }
    return settings.find(name) == null ? "" : settings.show(name);
  }

  /** What the session itself does. */
  private static SessionActivity activity(EvaluationContext context) {
    int processId = SessionInfo.of(context).processId();
    SessionActivity activity = context.session(SessionDirectory.class).activity(processId);
    return activity == null ? SessionActivity.NONE : activity;
  }

  private static ScalarKernel address(Function<SessionActivity, @Nullable String> which) {
    return Kernels.rows(
        (context, _, row, result) ->
            RowWriter.put(BuiltinTypes.INET, which.apply(activity(context)), result, row));
  }

  private static @Nullable Long port(int port) {
    return port < 0 ? null : Long.valueOf(port);
  }

  private static boolean isFiltered(EvaluationContext context, int relationOid) {
    SessionInfo session = SessionInfo.of(context);
    var reader = new RowReader(session.currentRole().oid(), false);
    return session.catalog().relation(relationOid) instanceof TableEntry table
        && RowPolicies.of(session.catalog(), table, reader) != null;
  }
}
