package org.orrery.sql.function.scalar;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/**
 * The input, output and send functions of built-in types, such as {@code int4in}, {@code int4out}
 * and {@code int4send}.
 */
final class TypeForms {
  /** How the functions' names begin; mostly that is the type's name. */
  private static final String PLAIN =
      """
      bool bytea char name int2 int4 int8 text oid float4 float8 tid xid xid8 cid oidvector \
      int2vector tsvector tsquery regclass regtype regproc regprocedure regoper regoperator \
      regnamespace regrole regcollation regconfig regdictionary date_ uuid_ json_ jsonb_ jsonpath_ \
      inet_ cidr_ macaddr_ macaddr8_ point_ box_ line_ lseg_ path_ poly_ circle_ cash_ pg_lsn_ \
      pg_snapshot_ txid_snapshot_ xml_ cstring_ void_ aclitem\
      """;

  /** The input functions of these types take a modifier too. */
  private static final String MODIFIED =
      "varchar bpchar numeric_ time_ timetz_ timestamp_ timestamptz_ interval_ bit_ varbit_";

  private static final Map<String, String> TYPES = Map.of("poly_", "polygon", "cash_", "money");

  private static final ScalarKernel OUTPUT =
      Kernels.typed(
          (types, _) ->
              Kernels.rows(
                  (context, a, row, result) -> {
                    var text = new ByteSink(32);
                    types.getFirst().codec().formatText(a[0], row, context.format(), text);
                    result.set(row, text.toByteArray());
                  }));

  private static final ScalarKernel SEND =
      Kernels.typed(
          (types, _) ->
              Kernels.rows(
                  (_, a, row, result) -> {
                    var bytes = new ByteSink(32);
                    types.getFirst().codec().formatBinary(a[0], row, bytes);
                    result.set(row, bytes.toByteArray());
                  }));

  private TypeForms() {}

  static void bind(Bindings to) {
    Pattern.compile(" ").splitAsStream(PLAIN).forEach(prefix -> bind(to, prefix, ""));
    Pattern.compile(" ").splitAsStream(MODIFIED).forEach(prefix -> bind(to, prefix, ",oid,int4"));
    for (String kind : List.of("array", "range", "multirange")) {
      to.scalar(OUTPUT, kind + "_out(any" + kind + ")");
      to.scalar(SEND, kind + "_send(any" + kind + ")");
    }
    to.scalar(OUTPUT, "enum_out(anyenum)", "record_out(record)");
    to.scalar(SEND, "enum_send(anyenum)", "record_send(record)");
    for (String kind : List.of("anyarray", "anyenum", "anyrange", "anymultirange")) {
      to.scalar(OUTPUT, kind + "_out(" + kind + ")");
    }
    to.scalar(SEND, "anyarray_send(anyarray)");
    ModifierForms.bind(to);
  }

  private static void bind(Bindings to, String prefix, String more) {
    String name = TYPES.getOrDefault(prefix, prefix.replaceFirst("_$", ""));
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
    to.scalar(OUTPUT, prefix + "out(" + name + ")");
    if (!name.equals("aclitem")) {
      to.scalar(SEND, prefix + "send(" + name + ")");
    }
  }
}
