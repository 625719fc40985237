package org.orrery.sql.function.scalar;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.network.InetText;
import org.orrery.data.network.InetValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.text.FormatString;
import org.orrery.sql.function.text.Quoting;
import org.orrery.sql.function.text.TextFunctions;

/**
 * Functions of values of any type: {@code concat}, {@code format}, {@code pg_typeof}, and {@code
 * ||} of text with something else. The arguments of {@code VARIADIC "any"} come one by one.
 */
final class AnyFunctions {

  private static final int UUID_BYTES = 16;

  private AnyFunctions() {}

  static void bind(Bindings to) {
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toBytes(
                    (context, a, row, sink) -> concatenate(context, types, a, row, 0, sink))),
        "concat(any)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toBytes(
                    (context, a, row, sink) ->
                        !a[0].isNull(row) && concatenate(context, types, a, row, 1, sink))),
        "concat_ws(text,any)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toBytes((context, a, row, sink) -> append(context, types, a, row, sink))),
        "textanycat(text,anynonarray)",
        "anytextcat(anynonarray,text)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toBytes(
                    (context, a, row, sink) ->
                        !a[0].isNull(row)
                            && QuotedNames.shown(
                                context.format().names(),
                                () -> format(context, types, a, row, sink)))),
        "format(text,any)",
        "format(text)");
    to.scalar(
        Kernels.typed(
            (types, _) -> {
              long oid = Integer.toUnsignedLong(types.getFirst().oid());
              return Kernels.toLong((_, _, _) -> oid);
            }),
        "pg_typeof(any)");
    bindStorage(to);
    to.scalar(Kernels.toLong((_, a, row) -> nulls(a, row)), "num_nulls(any)");
    to.scalar(Kernels.toLong((_, a, row) -> a.length - nulls(a, row)), "num_nonnulls(any)");
    to.scalar(
        Kernels.rows((context, _, row, result) -> randomUuid(context, (BytesVector) result, row)),
        "gen_random_uuid()");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toText(
                    (context, a, row) ->
                        Quoting.literal(cast(context, types.getFirst(), a[0], row)))),
        "quote_literal(anyelement)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toText(
                    (context, a, row) ->
                        a[0].isNull(row)
                            ? "NULL"
                            : Quoting.literal(cast(context, types.getFirst(), a[0], row)))),
        "quote_nullable(anyelement)");
  }

  private static long nulls(Vector[] arguments, int row) {
    long count = 0;
    for (Vector argument : arguments) {
      count += argument.isNull(row) ? 1 : 0;
    }
    return count;
  }

  private static void randomUuid(EvaluationContext context, BytesVector target, int row) {
    byte[] bytes = new byte[UUID_BYTES];
    context.rng().secretBytes(bytes);
    bytes[6] = (byte) ((bytes[6] & 0x0f) | 0x40);
    bytes[8] = (byte) ((bytes[8] & 0x3f) | 0x80);
    target.setBytes(row, bytes, 0, bytes.length);
  }

  private static String text(EvaluationContext context, SqlType type, Vector vector, int row) {
    var sink = new ByteSink(32);
    type.codec().formatText(vector, row, context.format(), sink);
    return sink.toString();
  }

  /** Joins the arguments from {@code from} on; one that stands before them is the separator. */
  private static boolean concatenate(
      EvaluationContext context,
      List<SqlType> types,
      Vector[] arguments,
      int row,
      int from,
      ByteSink sink) {
    boolean isFirst = true;
    for (int i = from; i < arguments.length; i++) {
      if (arguments[i].isNull(row)) {
        continue;
      }
      if (!isFirst && from > 0) {
        ((BytesVector) arguments[0]).writeTo(row, sink);
      }
      isFirst = false;
      types.get(i).codec().formatText(arguments[i], row, context.format(), sink);
    }
    return true;
  }

  /** Joins a text and another value; the text, which may be long, is not decoded. */
  private static boolean append(
      EvaluationContext context, List<SqlType> types, Vector[] arguments, int row, ByteSink sink) {
    for (int i = 0; i < arguments.length; i++) {
      if (types.get(i) == BuiltinTypes.TEXT && arguments[i] instanceof BytesVector text) {
        text.writeTo(row, sink);
      } else if (types.get(i).kind() != PhysicalKind.BYTES
          && types.get(i).base() != BuiltinTypes.BOOL) {
        types.get(i).codec().formatText(arguments[i], row, context.format(), sink);
      } else {
        sink.writeString(cast(context, types.get(i), arguments[i], row));
      }
    }
    return true;
  }

  /** The text that a cast gives, which for a few types is not their text form. */
  private static String cast(EvaluationContext context, SqlType type, Vector vector, int row) {
    SqlType base = type.base();
    if (base == BuiltinTypes.BOOL) {
      return ((LongVector) vector).getLong(row) == 0 ? "false" : "true";
    }
    if (base == BuiltinTypes.INET) {
      InetValue value = InetValue.read(vector, row);
      return InetText.address(value.address()) + "/" + value.bits();
    }
    String text = text(context, type, vector, row);
    return base == BuiltinTypes.BPCHAR ? TextFunctions.stripBlanks(text) : text;
  }

  private static boolean format(
      EvaluationContext context, List<SqlType> types, Vector[] arguments, int row, ByteSink sink) {
    var values = new ArrayList<byte @Nullable []>(arguments.length);
    for (int i = 1; i < arguments.length; i++) {
      if (arguments[i].isNull(row)) {
        values.add(null);
      } else {
        types.get(i).codec().formatText(arguments[i], row, context.format(), sink);
        values.add(sink.toByteArray());
        sink.truncate(0);
      }
    }
    FormatString.format(Kernels.bytesAt(arguments, 0, row), values, sink);
    return true;
  }

  private static void bindStorage(Bindings to) {
    to.scalar(
        Kernels.typed((types, _) -> DatumSizes.stored(types.getFirst())), "pg_column_size(any)");
    to.scalar(
        Kernels.typed(
            (types, _) -> {
              SqlType type = types.getFirst();
              if (type == BuiltinTypes.UNKNOWN) {
                return Kernels.toText((_, _, _) -> null);
              }
              SqlType element = type.isArray() ? type.element() : null;
              if ((element == null ? type : element).category() != 'S') {
                throw OrreryException.of(
                    SqlState.DATATYPE_MISMATCH,
                    "collations are not supported by type %s",
                    TypeNames.format(type, -1));
              }
              String collation = type == BuiltinTypes.NAME ? "\"C\"" : "\"default\"";
              return Kernels.toText((_, _, _) -> collation);
            }),
        "pg_collation_for(any)");
  }
}
