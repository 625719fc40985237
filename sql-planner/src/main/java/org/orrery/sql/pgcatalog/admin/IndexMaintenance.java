package org.orrery.sql.pgcatalog.admin;

import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;

/**
 * The functions that bring BRIN and GIN indexes up to date. No index here puts work off, so they
 * check their arguments and report that nothing was left to do.
 */
public final class IndexMaintenance {

  /** The number that stands for all blocks; no block has a higher one. */
  private static final long ALL_BLOCKS = 0xffff_ffffL;

  private IndexMaintenance() {}

  public static void addTo(Contributions to) {
    to.count("gin_clean_pending_list(regclass)", (context, a, row) -> done(context, a, row, "gin"));
    to.count(
        "brin_summarize_new_values(regclass)", (context, a, row) -> done(context, a, row, "brin"));
    to.count(
        "brin_summarize_range(regclass,int8)", (context, a, row) -> done(context, a, row, "brin"));
    to.count(
        "brin_desummarize_range(regclass,int8)",
        (context, a, row) -> done(context, a, row, "brin"));
  }

  /** The number of pages or ranges that were worked on. */
  private static long done(EvaluationContext context, Vector[] arguments, int row, String method) {
    long block = arguments.length > 1 ? Kernels.longAt(arguments, 1, row) : 0;
    if (block < 0 || block > ALL_BLOCKS) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "block number out of range: %d", block);
    }
    SessionAccess session = SessionAccess.of(context);
    int oid = Kernels.intAt(arguments, 0, row);
    IndexEntry index = session.catalog().index(oid);
    if (index == null) {
      Relation relation = session.catalog().relation(oid);
      throw relation == null
          ? OrreryException.of(
              SqlState.UNDEFINED_TABLE,
              "could not open relation with OID %s",
              Integer.toUnsignedString(oid))
          : OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not an index", relation.name());
    }
    if (!index.method().equals(method)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not a %s index",
          index.name(),
          method.toUpperCase(Locale.ROOT));
    }
    session.permissions().requireOwner(SecuredObject.of(session.catalog(), index));
    return 0;
  }
}
