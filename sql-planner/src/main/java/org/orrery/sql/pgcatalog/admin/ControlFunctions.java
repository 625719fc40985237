package org.orrery.sql.pgcatalog.admin;

import java.util.Objects;
import java.util.stream.Stream;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SessionInfo;

/**
 * What PostgreSQL reads from its control file, for tools that monitor a server. There is no such
 * file: a fact that holds here too is given, and every other column is NULL.
 */
final class ControlFunctions {
  private static final int TIMELINE = 1;

  private ControlFunctions() {}

  static void addTo(Contributions to) {
    to.set("pg_control_system()", (_, _, _) -> of("int4 int4 int8 timestamptz").add().rows());
    to.set(
        "pg_control_checkpoint()",
        (_, _, _) ->
            of("pg_lsn pg_lsn text int4 int4 bool text oid xid xid xid oid xid xid oid xid xid"
                    + " timestamptz")
                .add(null, null, null, TIMELINE, TIMELINE)
                .rows());
    to.set(
        "pg_control_recovery()",
        (_, _, _) -> of("pg_lsn int4 pg_lsn pg_lsn bool").add(0L, 0, 0L, 0L, false).rows());
    to.set(
        "pg_control_init()",
        (context, _, _) ->
            of("int4 int4 int4 int4 int4 int4 int4 int4 int4 bool int4")
                .add(
                    null,
                    setting(context, "block_size"),
                    null,
                    setting(context, "wal_block_size"),
                    WalFunctions.SEGMENT_BYTES,
                    setting(context, "max_identifier_length") + 1,
                    setting(context, "max_index_keys"))
                .rows());
  }

  private static RowsOf of(String types) {
    return new RowsOf(
        Stream.of(types.split(" "))
            .map(name -> Objects.requireNonNull(BuiltinTypes.byName(name)))
            .toList());
  }

  private static int setting(EvaluationContext context, String name) {
    return Integer.parseInt(SessionInfo.of(context).settings().text(name));
  }
}
