package org.orrery.sql.function.scalar;

import java.util.function.Function;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;

/** Binds the comparison functions of all types and PostgreSQL's pairs of types. */
final class Comparisons {

  private Comparisons() {}

  static void bind(Bindings to) {
    bindLongs(to);
    family(to, "float4", "(float4,float4)", Comparison::doubles);
    family(to, "float8", "(float8,float8)", Comparison::doubles);
    family(to, "float48", "(float4,float8)", Comparison::doubles);
    family(to, "float84", "(float8,float4)", Comparison::doubles);
    bindBytes(to);
    family(
        to,
        "oidvector",
        "(oidvector,oidvector)",
        c -> c.by((_, a, b, row) -> oidVectors(a, b, row)));
    family(to, "numeric_", "(numeric,numeric)", Comparison::numerics);
    family(to, "interval_", "(interval,interval)", Comparison::intervals);
    bindDates(to);
    bindSorters(to);
    bindExtremes(to);
  }

  private static void family(
      Bindings to, String prefix, String arguments, Function<Comparison, ScalarKernel> kernel) {
    for (Comparison comparison : Comparison.values()) {
      to.scalar(kernel.apply(comparison), prefix + comparison.suffix() + arguments);
    }
  }

  private static void bindLongs(Bindings to) {
    Function<Comparison, ScalarKernel> longs = Comparison::longs;
    family(to, "bool", "(bool,bool)", longs);
    family(to, "int2", "(int2,int2)", longs);
    family(to, "int4", "(int4,int4)", longs);
    family(to, "int8", "(int8,int8)", longs);
    family(to, "int24", "(int2,int4)", longs);
    family(to, "int42", "(int4,int2)", longs);
    family(to, "int28", "(int2,int8)", longs);
    family(to, "int82", "(int8,int2)", longs);
    family(to, "int48", "(int4,int8)", longs);
    family(to, "int84", "(int8,int4)", longs);
    family(to, "oid", "(oid,oid)", longs);
    family(to, "tid", "(tid,tid)", longs);
    family(to, "cash_", "(money,money)", longs);
    family(to, "date_", "(date,date)", longs);
    family(to, "time_", "(time,time)", longs);
    family(to, "timestamp_", "(timestamp,timestamp)", longs);
    family(to, "timestamptz_", "(timestamptz,timestamptz)", longs);
    family(to, "char", "(char,char)", c -> c.by((_, a, b, row) -> character(a, b, row)));
    to.scalar(Comparison.EQ.longs(), "xideq(xid,xid)", "cideq(cid,cid)", "xideqint4(xid,int4)");
    to.scalar(Comparison.NE.longs(), "xidneq(xid,xid)", "xidneqint4(xid,int4)");
  }

  private static void bindBytes(Bindings to) {
    for (Comparison comparison : Comparison.values()) {
      boolean isEquality = comparison == Comparison.EQ || comparison == Comparison.NE;
      String name = (isEquality ? "text" : "text_") + comparison.suffix();
      to.scalar(comparison.bytes(), name + "(text,text)");
    }
    family(to, "name", "(name,name)", Comparison::bytes);
    for (Comparison comparison : Comparison.values()) {
      to.scalar(comparison.bytes(), "name" + comparison.suffix() + "text(name,text)");
      to.scalar(comparison.bytes(), "text" + comparison.suffix() + "name(text,name)");
    }
    family(to, "bpchar", "(bpchar,bpchar)", c -> c.by((_, a, b, row) -> padded(a, b, row)));
    family(to, "bytea", "(bytea,bytea)", Comparison::bytes);
    family(to, "uuid_", "(uuid,uuid)", Comparison::bytes);
    // Bits are text in memory, whose order is theirs.
    family(to, "bit", "(bit,bit)", Comparison::bytes);
    family(to, "varbit", "(varbit,varbit)", Comparison::bytes);
    for (Comparison comparison :
        new Comparison[] {Comparison.LT, Comparison.LE, Comparison.GT, Comparison.GE}) {
      to.scalar(comparison.bytes(), "text_pattern_" + comparison.suffix() + "(text,text)");
      to.scalar(
          comparison.by((_, a, b, row) -> padded(a, b, row)),
          "bpchar_pattern_" + comparison.suffix() + "(bpchar,bpchar)");
    }
  }

  /** One side of a comparison of dates and times of two types, as µs of the finer type. */
  private interface Moment {
    long of(EvaluationContext context, Vector values, int row);
  }

  private static void bindDates(Bindings to) {
    bindMoments(to, "date", (_, values, row) -> fromDate(values, row), "timestamp");
    bindMoments(
        to,
        "date",
        (context, values, row) ->
            Timestamps.dateToMicrosClamped(value(values, row), context.format().timeZone()),
        "timestamptz");
    bindMoments(
        to,
        "timestamp",
        (context, values, row) -> Zones.toUtc(value(values, row), context.format().timeZone()),
        "timestamptz");
  }

  private static void bindMoments(Bindings to, String coarse, Moment ofCoarse, String fine) {
    Moment same = (_, values, row) -> value(values, row);
    bindMomentsInOrder(to, coarse, ofCoarse, fine, same);
    bindMomentsInOrder(to, fine, same, coarse, ofCoarse);
  }

  private static void bindMomentsInOrder(
      Bindings to, String left, Moment ofLeft, String right, Moment ofRight) {
    String rest = "_" + right + "(" + left + "," + right + ")";
    for (Comparison comparison : Comparison.values()) {
      to.scalar(
          comparison.by(
              (context, a, b, row) ->
                  Long.compare(ofLeft.of(context, a, row), ofRight.of(context, b, row))),
          left + "_" + comparison.suffix() + rest);
    }
    to.scalar(
        Kernels.toLong(
            (context, a, row) ->
                Long.compare(ofLeft.of(context, a[0], row), ofRight.of(context, a[1], row))),
        left + "_cmp" + rest);
  }

  private static void bindSorters(Bindings to) {
    to.scalar(
        Kernels.longs((a, b) -> Long.compare(a, b)),
        "btint4cmp(int4,int4)",
        "btint8cmp(int8,int8)",
        "btint42cmp(int4,int2)",
        "btint24cmp(int2,int4)",
        "btint48cmp(int4,int8)",
        "btint84cmp(int8,int4)",
        "btint28cmp(int2,int8)",
        "btint82cmp(int8,int2)",
        "btboolcmp(bool,bool)",
        "btoidcmp(oid,oid)",
        "bttidcmp(tid,tid)",
        "cash_cmp(money,money)",
        "date_cmp(date,date)",
        "time_cmp(time,time)",
        "timestamp_cmp(timestamp,timestamp)",
        "timestamptz_cmp(timestamptz,timestamptz)");
    to.scalar(Kernels.longs((a, b) -> a - b), "btint2cmp(int2,int2)");
    to.scalar(
        Kernels.longs((a, b) -> Long.compareUnsigned(a, b)),
        "pg_lsn_cmp(pg_lsn,pg_lsn)",
        "xid8cmp(xid8,xid8)");
    to.scalar(Kernels.longs((a, b) -> (a & 0xff) - (b & 0xff)), "btcharcmp(char,char)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toLong(
                    (_, a, row) ->
                        Integer.signum(TypeOrder.compare(types.getFirst(), a[0], row, a[1], row)))),
        "bttextcmp(text,text)",
        "bttext_pattern_cmp(text,text)",
        "btnamecmp(name,name)",
        "btnametextcmp(name,text)",
        "bttextnamecmp(text,name)",
        "bpcharcmp(bpchar,bpchar)",
        "btbpchar_pattern_cmp(bpchar,bpchar)",
        "btfloat4cmp(float4,float4)",
        "btfloat8cmp(float8,float8)",
        "btfloat48cmp(float4,float8)",
        "btfloat84cmp(float8,float4)",
        "numeric_cmp(numeric,numeric)",
        "interval_cmp(interval,interval)",
        "byteacmp(bytea,bytea)",
        "uuid_cmp(uuid,uuid)",
        "bitcmp(bit,bit)",
        "varbitcmp(varbit,varbit)",
        "network_cmp(inet,inet)",
        "macaddr_cmp(macaddr,macaddr)",
        "macaddr8_cmp(macaddr8,macaddr8)",
        "btoidvectorcmp(oidvector,oidvector)",
        "btarraycmp(anyarray,anyarray)");
  }

  private static void bindExtremes(Bindings to) {
    to.scalar(
        extreme(true),
        "array_larger(anyarray,anyarray)",
        "network_larger(inet,inet)",
        "timetz_larger(timetz,timetz)");
    to.scalar(
        extreme(false),
        "array_smaller(anyarray,anyarray)",
        "network_smaller(inet,inet)",
        "timetz_smaller(timetz,timetz)");
    for (String type : new String[] {"text", "bpchar"}) {
      String arguments = "(" + type + "," + type + ")";
      to.scalar(extreme(true), type + "_larger" + arguments);
      to.scalar(extreme(false), type + "_smaller" + arguments);
    }
    to.scalar(
        Kernels.longs(Math::max),
        "date_larger(date,date)",
        "time_larger(time,time)",
        "timestamp_larger(timestamp,timestamp)",
        "timestamptz_larger(timestamptz,timestamptz)",
        "oidlarger(oid,oid)",
        "cashlarger(money,money)",
        "int2larger(int2,int2)",
        "int4larger(int4,int4)",
        "int8larger(int8,int8)");
    to.scalar(
        Kernels.longs(Math::min),
        "date_smaller(date,date)",
        "time_smaller(time,time)",
        "timestamp_smaller(timestamp,timestamp)",
        "timestamptz_smaller(timestamptz,timestamptz)",
        "oidsmaller(oid,oid)",
        "cashsmaller(money,money)",
        "int2smaller(int2,int2)",
        "int4smaller(int4,int4)",
        "int8smaller(int8,int8)");
  }

  /** The greater or the lesser of two values; blanks at the end of {@code bpchar} do not count. */
  private static ScalarKernel extreme(boolean isMax) {
    return Kernels.typed(
        (types, _) ->
            Kernels.rows(
                (_, a, row, result) -> {
                  int order = TypeOrder.compare(types.getFirst(), a[0], row, a[1], row);
                  result.copyFrom(a[isMax == order >= 0 ? 0 : 1], row, row);
                }));
  }

  private static long value(Vector vector, int row) {
    return ((LongVector) vector).values()[row];
  }

  /** The shorter vector comes first. */
  private static int oidVectors(Vector a, Vector b, int row) {
    int order = Integer.compare(((BytesVector) a).lengths()[row], ((BytesVector) b).lengths()[row]);
    return order == 0 ? BytesVector.compare((BytesVector) a, row, (BytesVector) b, row) : order;
  }

  private static long fromDate(Vector vector, int row) {
    return Timestamps.dateToMicrosClamped(((LongVector) vector).values()[row]);
  }

  private static int character(Vector a, Vector b, int row) {
    return Integer.compare((int) value(a, row) & 0xff, (int) value(b, row) & 0xff);
  }

  private static int padded(Vector a, Vector b, int row) {
    return CharacterTypes.comparePadded((BytesVector) a, row, (BytesVector) b, row);
  }
}
