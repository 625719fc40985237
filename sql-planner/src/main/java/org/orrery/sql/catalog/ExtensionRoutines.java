package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef.Volatility;

/**
 * The routines of extensions that are written in SQL or PL/pgSQL. Their OIDs count up from the
 * extension's first, and are stored: new ones go to the end.
 */
final class ExtensionRoutines {

  /** Sets the column that its argument names to the time of the transaction. */
  private static final String MODIFICATION_TIME =
      """
      DECLARE
        stamp pg_catalog.oid;
      BEGIN
        IF TG_LEVEL <> 'ROW' OR TG_WHEN <> 'BEFORE' OR TG_OP <> 'UPDATE' OR TG_NARGS <> 1 THEN
          RAISE internal_error USING MESSAGE =
            'moddatetime: must be fired before update, for each row, with one argument';
        END IF;
      %s
        RETURN pg_catalog.jsonb_populate_record(NEW,
          pg_catalog.jsonb_build_object(TG_ARGV[0], pg_catalog.now()));
      END\
      """
          .formatted(requiring("TG_ARGV[0]", "'1114', '1184'", "TIMESTAMP or TIMESTAMPTZ"));

  /** Sets the column that its argument names to the current user. */
  private static final String USER_NAME =
      """
      DECLARE
        stamp pg_catalog.oid;
      BEGIN
        IF TG_LEVEL <> 'ROW' OR TG_WHEN <> 'BEFORE' OR TG_OP = 'DELETE' OR TG_NARGS <> 1 THEN
          RAISE internal_error USING MESSAGE =
            'insert_username: must be fired before insert or update, for each row, with one argument';
        END IF;
      %s
        RETURN pg_catalog.jsonb_populate_record(NEW,
          pg_catalog.jsonb_build_object(TG_ARGV[0], CURRENT_USER));
      END\
      """
          .formatted(requiring("TG_ARGV[0]", "'25'", "TEXT"));

  /** Given pairs of a column and a sequence, numbers the columns that are NULL or 0. */
  private static final String AUTOMATIC_NUMBER =
      """
      DECLARE
        stamp pg_catalog.oid;
        number pg_catalog.int4;
      BEGIN
        IF TG_LEVEL <> 'ROW' OR TG_WHEN <> 'BEFORE' OR TG_OP = 'DELETE' OR TG_NARGS = 0
            OR TG_NARGS %% 2 <> 0 THEN
          RAISE internal_error USING MESSAGE =
            'autoinc: must be fired before insert or update, for each row, with pairs of arguments';
        END IF;
        FOR i IN 0 .. TG_NARGS - 1 BY 2 LOOP
      %s
          EXECUTE pg_catalog.format('SELECT ($1).%%I', TG_ARGV[i]) INTO number USING NEW;
          CONTINUE WHEN number <> 0;
          LOOP
            number := pg_catalog.nextval(TG_ARGV[i + 1]);
            EXIT WHEN number <> 0;
          END LOOP;
          NEW := pg_catalog.jsonb_populate_record(NEW,
            pg_catalog.jsonb_build_object(TG_ARGV[i], number));
        END LOOP;
        RETURN NEW;
      END\
      """
          .formatted(requiring("TG_ARGV[i]", "'23'", "INT4"));

  /** Removes the large object of the column that its argument names when a row gives it up. */
  private static final String OBJECT_REMOVAL =
      """
      DECLARE
        former pg_catalog.oid;
        present pg_catalog.oid;
      BEGIN
        IF TG_LEVEL <> 'ROW' OR TG_NARGS = 0 THEN
          RAISE internal_error USING MESSAGE =
            pg_catalog.concat(TG_NAME, ': must be fired for each row, with the name of a column');
        END IF;
        IF TG_OP <> 'INSERT' THEN
          EXECUTE pg_catalog.format('SELECT ($1).%1$I, ($2).%1$I', TG_ARGV[0])
            INTO former, present USING OLD, NEW;
          IF former IS NOT NULL AND former IS DISTINCT FROM present THEN
            PERFORM pg_catalog.lo_unlink(former);
          END IF;
        END IF;
        IF TG_OP = 'DELETE' THEN
          RETURN OLD;
        END IF;
        RETURN NEW;
      END\
      """;

  /** Notifies of the table, the operation and the primary key that a row had, or else has. */
  private static final String CHANGE_NOTIFICATION =
      """
      DECLARE
        payload pg_catalog.text;
        field pg_catalog.name;
        value pg_catalog.text;
      BEGIN
        IF TG_LEVEL <> 'ROW' OR TG_WHEN <> 'AFTER' OR TG_NARGS > 1 THEN
          RAISE trigger_protocol_violated USING MESSAGE = 'triggered_change_notification: must '
            || CASE WHEN TG_WHEN <> 'AFTER' THEN 'be called after the change'
                    WHEN TG_LEVEL <> 'ROW' THEN 'be called for each row'
                    ELSE 'not be called with more than one parameter' END;
        END IF;
        payload := pg_catalog.format('"%s",%s',
          pg_catalog.replace(TG_TABLE_NAME, '"', '""'), pg_catalog.left(TG_OP, 1));
        FOR field IN
          SELECT attname FROM pg_catalog.pg_constraint,
              pg_catalog.unnest(conkey) WITH ORDINALITY AS k (number, place), pg_catalog.pg_attribute
            WHERE conrelid = TG_RELID AND contype = 'p' AND attrelid = TG_RELID AND attnum = number
            ORDER BY place
        LOOP
          EXECUTE pg_catalog.format('SELECT pg_catalog.concat(($1).%I)', field) INTO value
            USING CASE TG_OP WHEN 'INSERT' THEN NEW ELSE OLD END;
          payload := pg_catalog.format('%s,"%s"=''%s''', payload,
            pg_catalog.replace(field, '"', '""'), pg_catalog.replace(value, '''', ''''''));
        END LOOP;
        IF NOT FOUND THEN
          RAISE trigger_protocol_violated USING MESSAGE =
            'triggered_change_notification: must be called on a table with a primary key';
        END IF;
        PERFORM pg_catalog.pg_notify(COALESCE(TG_ARGV[0], 'tcn'), payload);
        RETURN NULL;
      END\
      """;

  private final List<RoutineEntry> routines = new ArrayList<>();
  private final int oidFirst;
  private final int schemaOid;

  private ExtensionRoutines(int oidFirst, int schemaOid) {
    this.oidFirst = oidFirst;
    this.schemaOid = schemaOid;
  }

  static List<RoutineEntry> of(AvailableExtension extension, int schemaOid) {
    var all = new ExtensionRoutines(extension.oidFirst(), schemaOid);
    switch (extension) {
      case MODDATETIME -> all.trigger("moddatetime", MODIFICATION_TIME);
      case INSERT_USERNAME -> all.trigger("insert_username", USER_NAME);
      case AUTOINC -> all.trigger("autoinc", AUTOMATIC_NUMBER);
      case TCN -> all.trigger("triggered_change_notification", CHANGE_NOTIFICATION);
      case LO -> {
        all.trigger("lo_manage", OBJECT_REMOVAL);
        all.query(
            "lo_oid",
            List.of(BuiltinTypes.OID),
            BuiltinTypes.OID,
            Volatility.IMMUTABLE,
            "SELECT $1");
      }
      case SSLINFO -> {
        all.ofConnection("ssl_is_used", BuiltinTypes.BOOL, "ssl");
        all.ofConnection("ssl_version", BuiltinTypes.TEXT, "version");
        all.ofConnection("ssl_cipher", BuiltinTypes.TEXT, "cipher");
        all.ofConnection("ssl_client_cert_present", BuiltinTypes.BOOL, "client_dn IS NOT NULL");
        all.ofConnection("ssl_client_serial", BuiltinTypes.NUMERIC, "client_serial");
        all.ofConnection("ssl_client_dn", BuiltinTypes.TEXT, "client_dn");
        all.ofConnection("ssl_issuer_dn", BuiltinTypes.TEXT, "issuer_dn");
      }
      default -> {
        // The other extensions' functions are in the registry.
      }
    }
    return all.routines;
  }

  /**
   * Statements that refuse a trigger's column unless it has one of some types.
   *
   * @param typeOids in quotes: with a number, a user's operator for {@code oid} and {@code int4}
   *     would fit better than the built-in one, and run with the rights of whoever writes
   */
  private static String requiring(String column, String typeOids, String typeNames) {
    return """
      SELECT atttypid INTO stamp FROM pg_catalog.pg_attribute
        WHERE attrelid = TG_RELID AND attname = COLUMN::pg_catalog.name AND attnum > 0;
      IF NOT FOUND THEN
        RAISE triggered_action_exception USING MESSAGE =
          pg_catalog.format('"%s" has no attribute "%s"', TG_TABLE_NAME, COLUMN);
      ELSIF stamp NOT IN (OIDS) THEN
        RAISE triggered_action_exception USING MESSAGE = pg_catalog.format(
          'attribute "%s" of "%s" must be type TYPES', COLUMN, TG_TABLE_NAME);
      END IF;\
    """
        .replace("COLUMN", column)
        .replace("OIDS", typeOids)
        .replace("TYPES", typeNames);
  }

  private void trigger(String name, String source) {
    add(StandardRoutines.trigger(oidFirst + routines.size(), name, source));
  }

  private void ofConnection(String name, SqlType result, String value) {
    query(
        name,
        List.of(),
        result,
        Volatility.STABLE,
        "SELECT " + value + " FROM pg_catalog.pg_stat_ssl WHERE pid = pg_catalog.pg_backend_pid()");
  }

  private void query(
      String name, List<SqlType> types, SqlType result, Volatility volatility, String source) {
    var parameters = types.stream().map(StandardRoutines::input).toList();
    add(
        StandardRoutines.query(
            oidFirst + routines.size(), name, parameters, result, volatility, source));
  }

  private void add(RoutineEntry routine) {
    routines.add(routine.with(schemaOid, routine.name(), SystemSchemas.POSTGRES_ROLE));
  }
}
