package org.orrery.sql.pgcatalog.admin;

import static org.orrery.sql.function.kernel.Kernels.bytesAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.largeobject.LargeObjects;
import org.orrery.sql.pgcatalog.Contributions;

/** {@code lo_…}. */
public final class LargeObjectFunctions {

  /** The one value of {@code void}. */
  private static final long VOID = 0;

  private LargeObjectFunctions() {}

  public static void addTo(Contributions to) {
    to.count("lo_creat(int4)", (context, _, _) -> oid(objects(context).create(0)));
    to.count(
        "lo_create(oid)",
        (context, a, row) -> oid(objects(context).create((int) longAt(a, 0, row))));
    to.count(
        "lo_unlink(oid)",
        (context, a, row) -> {
          objects(context).remove((int) longAt(a, 0, row));
          return 1L;
        });
    to.count(
        "lo_from_bytea(oid,bytea)",
        (context, a, row) -> {
          int created = objects(context).create((int) longAt(a, 0, row));
          objects(context).put(created, 0, bytesAt(a, 1, row));
          return oid(created);
        });
    to.scalar(
        "lo_get(oid)",
        bytes(
            (context, a, row) ->
                objects(context).get((int) longAt(a, 0, row), 0, Integer.MAX_VALUE)));
    to.scalar(
        "lo_get(oid,int8,int4)",
        bytes(
            (context, a, row) ->
                objects(context)
                    .get((int) longAt(a, 0, row), longAt(a, 1, row), intAt(a, 2, row))));
    to.count(
        "lo_put(oid,int8,bytea)",
        (context, a, row) -> {
          objects(context).put((int) longAt(a, 0, row), longAt(a, 1, row), bytesAt(a, 2, row));
          return VOID;
        });
    for (String file : new String[] {"lo_import(text)", "lo_import(text,oid)"}) {
      to.count(file, (_, _, _) -> refuseFile());
    }
    to.count("lo_export(oid,text)", (_, _, _) -> refuseFile());
    bindDescriptors(to);
  }

  private static void bindDescriptors(Contributions to) {
    to.count(
        "lo_open(oid,int4)",
        (context, a, row) ->
            (long) objects(context).open((int) longAt(a, 0, row), intAt(a, 1, row)));
    to.count(
        "lo_close(int4)",
        (context, a, row) -> {
          objects(context).close(intAt(a, 0, row));
          return 0L;
        });
    to.scalar(
        "loread(int4,int4)",
        bytes((context, a, row) -> objects(context).read(intAt(a, 0, row), intAt(a, 1, row))));
    to.count(
        "lowrite(int4,bytea)",
        (context, a, row) -> (long) objects(context).write(intAt(a, 0, row), bytesAt(a, 1, row)));
    to.count(
        "lo_lseek(int4,int4,int4)",
        (context, a, row) ->
            small(
                objects(context).seek(intAt(a, 0, row), intAt(a, 1, row), intAt(a, 2, row)),
                "lo_lseek"));
    to.count(
        "lo_lseek64(int4,int8,int4)",
        (context, a, row) ->
            objects(context).seek(intAt(a, 0, row), longAt(a, 1, row), intAt(a, 2, row)));
    to.count(
        "lo_tell(int4)",
        (context, a, row) -> small(objects(context).position(intAt(a, 0, row)), "lo_tell"));
    to.count("lo_tell64(int4)", (context, a, row) -> objects(context).position(intAt(a, 0, row)));
    for (String name : new String[] {"lo_truncate(int4,int4)", "lo_truncate64(int4,int8)"}) {
      to.count(
          name,
          (context, a, row) -> {
            objects(context).truncate(intAt(a, 0, row), longAt(a, 1, row));
            return 0L;
          });
    }
  }

  /** Bytes for a row. */
  @FunctionalInterface
  private interface RowToBytes {
    byte[] apply(EvaluationContext context, Vector[] arguments, int row);
  }

  private static ScalarKernel bytes(RowToBytes function) {
    return Kernels.rows(
        (context, arguments, row, result) ->
            result.set(row, function.apply(context, arguments, row)));
  }

  private static LargeObjects objects(EvaluationContext context) {
    return context.session(LargeObjects.class);
  }

  private static Long oid(int oid) {
    return Integer.toUnsignedLong(oid);
  }

  private static Long small(long position, String function) {
    if (position > Integer.MAX_VALUE) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "%s result out of range for large-object descriptor",
          function);
    }
    return position;
  }

  private static Long refuseFile() {
    throw OrreryException.notSupported("large objects in files on the server are not supported")
        .withHint("psql's \\lo_import and \\lo_export read and write files of the client.");
  }
}
