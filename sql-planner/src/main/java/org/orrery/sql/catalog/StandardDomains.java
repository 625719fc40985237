package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** The domains of {@code information_schema}, which every database has, with PostgreSQL's OIDs. */
final class StandardDomains {

  /** The modifier of {@code character varying(3)}. */
  private static final int THREE_CHARACTERS = 7;

  private StandardDomains() {}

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
        base.category() == 'S' ? CollationEntry.C_OID : 0);
  }

  private static TypeEntry.Domain checked(
      TypeEntry.Domain domain, int oid, String name, String condition) {
    return domain.withChecks(List.of(new TableEntry.CheckEntry(oid, name, condition, true, true)));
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
