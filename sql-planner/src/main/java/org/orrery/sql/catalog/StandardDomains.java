package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.SqlType;

/**
 * The domains of {@code information_schema}, which every database has, with PostgreSQL's OIDs; and
 * the domains of extensions.
 */
final class StandardDomains {

  /** The modifier of {@code character varying(3)}. */
  private static final int THREE_CHARACTERS = 7;

  static final int EARTH_OID = 11_321;
  static final int LO_OID = 11_849;

  private StandardDomains() {}

  /** The domain of the extension {@code lo}. */
  static TypeEntry largeObject(int schemaOid) {
    return new TypeEntry(
        LO_OID,
        schemaOid,
        "lo",
        SystemSchemas.POSTGRES_ROLE,
        LO_OID - 1,
        "_lo",
        of(BuiltinTypes.OID, -1));
  }

  /** The domain of the extension {@code earthdistance}: the points on the earth's surface. */
  static TypeEntry earth(int schemaOid) {
    var domain =
        of(GeometricTypes.CUBE, -1)
            .withChecks(
                List.of(
                    check(11_322, "not_point", "public.cube_is_point(VALUE)"),
                    check(11_323, "not_3d", "(public.cube_dim(VALUE) <= 3)"),
                    check(
                        11_324,
                        "on_surface",
                        "(abs(((public.cube_distance(VALUE, '(0)') / public.earth())"
                            + " - '1'::double precision)) < '1e-06'::double precision)")));
    return new TypeEntry(
        EARTH_OID,
        schemaOid,
        "earth",
        SystemSchemas.POSTGRES_ROLE,
        EARTH_OID - 1,
        "_earth",
        domain);
  }

  private static TableEntry.CheckEntry check(int oid, String name, String condition) {
    return new TableEntry.CheckEntry(oid, name, condition, true, true);
  }

  static List<TypeEntry> all() {
    return List.of(
        domain(
            13_221,
            "cardinal_number",
            checked(
                of(BuiltinTypes.INT4, -1), 13_222, "cardinal_number_domain_check", "(value >= 0)")),
        domain(13_224, "character_data", of(BuiltinTypes.VARCHAR, -1)),
        domain(13_226, "sql_identifier", of(BuiltinTypes.NAME, -1)),
        domain(
            13_232,
            "time_stamp",
            of(BuiltinTypes.TIMESTAMPTZ, 2).withDefault("CURRENT_TIMESTAMP(2)")),
        domain(
            13_234,
            "yes_or_no",
            checked(
                of(BuiltinTypes.VARCHAR, THREE_CHARACTERS),
                13_235,
                "yes_or_no_check",
                "((value)::text = ANY ((ARRAY['YES'::character varying, 'NO'::character"
                    + " varying])::text[]))")));
  }

  private static TypeEntry.Domain of(SqlType base, int typmod) {
    return new TypeEntry.Domain(
        base.oid(),
        typmod,
        false,
        null,
        List.of(),
        base.category() == 'S' ? CollationEntry.C_OID : 0,
        0);
  }

  private static TypeEntry.Domain checked(
      TypeEntry.Domain domain, int oid, String name, String condition) {
    return domain.withChecks(List.of(check(oid, name, condition)));
  }

  private static TypeEntry domain(int oid, String name, TypeEntry.Domain domain) {
    return new TypeEntry(
        oid,
        SystemSchemas.INFORMATION_SCHEMA,
        name,
        SystemSchemas.POSTGRES_ROLE,
        oid - 1,
        "_" + name,
        domain);
  }
}
