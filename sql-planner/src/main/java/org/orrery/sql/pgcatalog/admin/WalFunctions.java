package org.orrery.sql.pgcatalog.admin;

import java.util.List;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.storage.api.TableAccess;

/**
 * Positions in the log, recovery and times of commits. The answers are those of a primary server
 * that keeps no commit timestamps. Monitoring tools name the functions of standbys too, in branches
 * that a primary does not take.
 */
public final class WalFunctions {
  /** The default of {@code wal_segment_size}, which PostgreSQL's names of files count in. */
  static final long SEGMENT_BYTES = 16 << 20;

  private static final long SEGMENTS_PER_ID = (1L << 32) / SEGMENT_BYTES;

  private WalFunctions() {}

  public static void addTo(Contributions to) {
    for (String kind : List.of("", "_insert", "_flush")) {
      to.count(
          "pg_current_wal" + kind + "_lsn()",
          (context, _, _) -> context.session(TableAccess.class).durableLsn());
    }
    to.text("pg_walfile_name(pg_lsn)", (_, a, row) -> fileName(Kernels.longAt(a, 0, row)));
    to.set(
        "pg_walfile_name_offset(pg_lsn)",
        (_, a, _) -> {
          long lsn = (Long) Objects.requireNonNull(a[0]);
          return new RowsOf(List.of(BuiltinTypes.TEXT, BuiltinTypes.INT4))
              .add(fileName(lsn), (int) Long.remainderUnsigned(lsn, SEGMENT_BYTES))
              .rows();
        });
    ControlFunctions.addTo(to);
    to.answer("pg_is_in_recovery()", (_, _, _) -> false);
    to.nothing(
        "pg_last_wal_receive_lsn()", "pg_last_wal_replay_lsn()", "pg_last_xact_replay_timestamp()");
    refuse(
        to,
        "recovery is not in progress",
        "Recovery control functions can only be executed during recovery.",
        "pg_is_wal_replay_paused()",
        "pg_get_wal_replay_pause_state()",
        "pg_wal_replay_pause()",
        "pg_wal_replay_resume()",
        "pg_promote(bool,int4)");
    refuse(
        to,
        "could not get commit timestamp data",
        "Orrery keeps no commit timestamps.",
        "pg_xact_commit_timestamp(xid)",
        "pg_xact_commit_timestamp_origin(xid)",
        "pg_last_committed_xact()");
  }

  /** PostgreSQL's name, on the first timeline, of the segment with the byte before a position. */
  private static String fileName(long lsn) {
    long segment = Long.divideUnsigned(lsn - 1, SEGMENT_BYTES);
    return "00000001%08X%08X".formatted(segment / SEGMENTS_PER_ID, segment % SEGMENTS_PER_ID);
  }

  private static void refuse(Contributions to, String message, String hint, String... signatures) {
    for (String signature : signatures) {
      to.scalar(
          signature,
          Kernels.rows(
              (_, _, _, _) -> {
                throw OrreryException.of(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "%s", message)
                    .withHint(hint);
              }));
    }
  }
}
