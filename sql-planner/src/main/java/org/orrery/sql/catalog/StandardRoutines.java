package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.function.FunctionDef.Volatility;

/** Functions that PostgreSQL has in every database, written in its languages. */
public final class StandardRoutines {

  private static final int COMMON_COMBINATIONS_OID = 3427;

  /** Leaves updates out that change no byte: equal values may still differ in their form. */
  private static final RoutineEntry SUPPRESS_REDUNDANT_UPDATES =
      trigger(
          1291,
          "suppress_redundant_updates_trigger",
          """
          BEGIN
            IF NEW OPERATOR(pg_catalog.*=) OLD THEN
              RETURN NULL;
            END IF;
            RETURN NEW;
          END\
          """);

  /**
   * Keeps a document of the texts of columns. Its arguments name the document, the configuration
   * (or its column), and the columns.
   */
  private static final String TSVECTOR_UPDATE =
      """
      DECLARE
        fields pg_catalog.jsonb := pg_catalog.to_jsonb(NEW);
        document pg_catalog.text := '';
        configuration pg_catalog.text := TG_ARGV[1];
      BEGIN
        IF TG_NARGS < 3 THEN
          RAISE internal_error USING MESSAGE = 'tsvector_update_trigger: arguments must be tsvector_field, '
            'ts_config, text_field1, ...)';
        ELSIF NOT fields OPERATOR(pg_catalog.?) TG_ARGV[0] THEN
          RAISE undefined_column USING MESSAGE =
            pg_catalog.format('tsvector column "%s" does not exist', TG_ARGV[0]);
        END IF;
        CONFIGURATION
        FOR i IN 2 .. TG_NARGS - 1 LOOP
          IF NOT fields OPERATOR(pg_catalog.?) TG_ARGV[i] THEN
            RAISE undefined_column USING MESSAGE =
              pg_catalog.format('column "%s" does not exist', TG_ARGV[i]);
          END IF;
          document := pg_catalog.concat_ws(' ', document, fields ->> TG_ARGV[i]);
        END LOOP;
        RETURN pg_catalog.jsonb_populate_record(NEW, pg_catalog.jsonb_build_object(TG_ARGV[0],
          pg_catalog.to_tsvector(configuration::pg_catalog.regconfig, document)::pg_catalog.text));
      END\
      """;

  private static final RoutineEntry BY_NAMED_CONFIGURATION =
      trigger(3752, "tsvector_update_trigger", TSVECTOR_UPDATE.replace("CONFIGURATION", ""));

  private static final RoutineEntry BY_CONFIGURATION_COLUMN =
      trigger(
          3753,
          "tsvector_update_trigger_column",
          TSVECTOR_UPDATE.replace(
              "CONFIGURATION",
              """
              configuration := fields ->> TG_ARGV[1];
              IF configuration IS NULL THEN
                RAISE null_value_not_allowed USING MESSAGE =
                  pg_catalog.format('configuration column "%s" must not be null', TG_ARGV[1]);
              END IF;\
              """));

  /** Given a column and its type, the type behind a domain. */
  private static final RoutineEntry TRUE_TYPE =
      ofColumn(
          14_908,
          "_pg_truetypid",
          BuiltinTypes.OID,
          "SELECT CASE $2.typtype WHEN 'd' THEN $2.typbasetype ELSE $1.atttypid END");

  /** Gives a column's modifier, or the modifier of the base type where the column has a domain. */
  private static final RoutineEntry TRUE_MODIFIER =
      ofColumn(
          14_909,
          "_pg_truetypmod",
          BuiltinTypes.INT4,
          "SELECT CASE $2.typtype WHEN 'd' THEN $2.typtypmod ELSE $1.atttypmod END");

  /** Given an index and the number of a table's column, the column's place in the index. */
  private static final RoutineEntry INDEX_POSITION =
      query(
          14_940,
          "_pg_index_position",
          List.of(input(BuiltinTypes.OID), input(BuiltinTypes.INT2)),
          BuiltinTypes.INT4,
          Volatility.STABLE,
          "SELECT pg_catalog.array_position(indkey::pg_catalog.int2[], $2) + 1"
              + " FROM pg_catalog.pg_index WHERE indexrelid = $1");

  private StandardRoutines() {}

  static List<RoutineEntry> all() {
    return List.of(
        SUPPRESS_REDUNDANT_UPDATES,
        BY_NAMED_CONFIGURATION,
        BY_CONFIGURATION_COLUMN,
        TRUE_TYPE,
        TRUE_MODIFIER,
        INDEX_POSITION,
        commonCombinations());
  }

  /** Whether a routine is in every database. */
  static boolean isOne(RoutineEntry routine) {
    return Oids.isBuiltIn(routine.oid());
  }

  /**
   * Whether a function of {@code pg_catalog} takes other types than PostgreSQL's does. A program
   * may have its own function of that signature.
   */
  public static boolean hasOwnSignature(int functionOid) {
    return functionOid == COMMON_COMBINATIONS_OID;
  }

  static RoutineEntry trigger(int oid, String name, String source) {
    return new RoutineEntry(
        oid,
        SystemSchemas.PG_CATALOG,
        name,
        SystemSchemas.POSTGRES_ROLE,
        false,
        RoutineEntry.PLPGSQL,
        0,
        List.of(),
        BuiltinTypes.TRIGGER,
        false,
        Volatility.VOLATILE,
        false,
        false,
        false,
        's',
        1,
        0,
        List.of(),
        source,
        null,
        null);
  }

  /** Reads {@code stxdmcv}: for each combination its two shares, then its values. */
  private static RoutineEntry commonCombinations() {
    return new RoutineEntry(
        COMMON_COMBINATIONS_OID,
        SystemSchemas.PG_CATALOG,
        "pg_mcv_list_items",
        SystemSchemas.POSTGRES_ROLE,
        false,
        RoutineEntry.SQL,
        0,
        List.of(
            new Parameter('i', "mcv_list", BuiltinTypes.TEXT, null),
            new Parameter('o', "index", BuiltinTypes.INT4, null),
            new Parameter('o', "values", BuiltinTypes.TEXT_ARRAY, null),
            new Parameter('o', "nulls", BuiltinTypes.BOOL_ARRAY, null),
            new Parameter('o', "frequency", BuiltinTypes.FLOAT8, null),
            new Parameter('o', "base_frequency", BuiltinTypes.FLOAT8, null)),
        BuiltinTypes.RECORD,
        true,
        Volatility.STABLE,
        true,
        false,
        false,
        's',
        1,
        1000,
        List.of(),
        """
        SELECT i - 1, ARRAY(SELECT pg_catalog.unnest(a[i:i][3:])),
          ARRAY(SELECT v IS NULL FROM pg_catalog.unnest(a[i:i][3:]) AS v),
          a[i][1]::pg_catalog.float8, a[i][2]::pg_catalog.float8
        FROM (SELECT $1::pg_catalog.text[]) AS list (a), pg_catalog.generate_subscripts(a, 1) AS i\
        """,
        null,
        null);
  }

  /** A function of rows of pg_attribute and pg_type. */
  private static RoutineEntry ofColumn(int oid, String name, SqlType result, String source) {
    List<Parameter> rows = List.of(row(SystemClasses.PG_ATTRIBUTE), row(SystemClasses.PG_TYPE));
    return query(oid, name, rows, result, Volatility.IMMUTABLE, source);
  }

  /** A strict function in SQL. */
  static RoutineEntry query(
      int oid,
      String name,
      List<Parameter> parameters,
      SqlType result,
      Volatility volatility,
      String source) {
    return new RoutineEntry(
        oid,
        SystemSchemas.INFORMATION_SCHEMA,
        name,
        SystemSchemas.POSTGRES_ROLE,
        false,
        RoutineEntry.SQL,
        0,
        parameters,
        result,
        false,
        volatility,
        true,
        false,
        false,
        's',
        100,
        0,
        List.of(),
        source,
        null,
        null);
  }

  private static Parameter row(int relationOid) {
    return input(RowTypes.unresolved(RowTypes.ofRelation(relationOid)));
  }

  static Parameter input(SqlType type) {
    return new Parameter('i', "", type, null);
  }
}
