package org.orrery.sql.function.scalar;

import java.util.List;
import java.util.Objects;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.TypeCodec;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Kernels;

/**
 * The input and output functions of built-in base types, such as {@code int4in} and {@code
 * int4out}.
 */
final class TextForms {
  /** Types whose functions are called like them, with {@code in} and {@code out} behind. */
  private static final List<String> JOINED =
      List.of(
          "bool", "bytea", "char", "name", "int2", "int4", "int8", "text", "oid", "float4",
          "float8", "tid", "xid", "cid");

  /** Types whose functions have {@code _in} and {@code _out} behind their names. */
  private static final List<String> APART =
      List.of(
          "date", "uuid", "json", "jsonb", "inet", "cidr", "macaddr", "point", "box", "pg_lsn",
          "xml");

  /** Types whose input functions take a modifier too. */
  private static final List<String> MODIFIED =
      List.of(
          "varchar",
          "bpchar",
          "numeric_",
          "time_",
          "timetz_",
          "timestamp_",
          "timestamptz_",
          "interval_",
          "bit_",
          "varbit_");

  private TextForms() {}

  static void bind(Bindings to) {
    JOINED.forEach(name -> bind(to, name, name, ""));
    APART.forEach(name -> bind(to, name, name + "_", ""));
    MODIFIED.forEach(prefix -> bind(to, prefix.replace("_", ""), prefix, ",oid,int4"));
  }

  private static void bind(Bindings to, String name, String prefix, String more) {
    TypeCodec codec = Objects.requireNonNull(BuiltinTypes.byName(name)).codec();
    to.scalar(
        Kernels.rows(
            (context, a, row, result) -> {
              var text = (BytesVector) a[0];
              int typmod = a.length > 1 ? (int) ((LongVector) a[2]).getLong(row) : -1;
              codec.parseText(
                  text.data(),
                  text.offsets()[row],
                  text.lengths()[row],
                  typmod,
                  context.format(),
                  result,
                  row);
            }),
        prefix + "in(cstring" + more + ")");
    to.scalar(
        Kernels.rows(
            (context, a, row, result) -> {
              var text = new ByteSink(32);
              codec.formatText(a[0], row, context.format(), text);
              result.set(row, text.toByteArray());
            }),
        prefix + "out(" + name + ")");
  }
}
