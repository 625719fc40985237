package org.orrery.sql.function.scalar;

import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.type.TypeCodec;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Kernels;

/** Values in the binary form of their type, as {@code bytea}: {@code int8send} and the like. */
final class BinaryForms {

  private static final String[] SIGNATURES = {
    "array_send(anyarray)",
    "bit_send(bit)",
    "boolsend(bool)",
    "box_send(box)",
    "bpcharsend(bpchar)",
    "byteasend(bytea)",
    "cash_send(money)",
    "charsend(char)",
    "cidr_send(cidr)",
    "cidsend(cid)",
    "circle_send(circle)",
    "date_send(date)",
    "enum_send(anyenum)",
    "float4send(float4)",
    "float8send(float8)",
    "inet_send(inet)",
    "int2send(int2)",
    "int4send(int4)",
    "int8send(int8)",
    "interval_send(interval)",
    "json_send(json)",
    "jsonb_send(jsonb)",
    "jsonpath_send(jsonpath)",
    "line_send(line)",
    "lseg_send(lseg)",
    "macaddr8_send(macaddr8)",
    "macaddr_send(macaddr)",
    "multirange_send(anymultirange)",
    "namesend(name)",
    "numeric_send(numeric)",
    "oidsend(oid)",
    "path_send(path)",
    "pg_lsn_send(pg_lsn)",
    "pg_snapshot_send(pg_snapshot)",
    "point_send(point)",
    "poly_send(polygon)",
    "range_send(anyrange)",
    "record_send(record)",
    "regclasssend(regclass)",
    "regtypesend(regtype)",
    "textsend(text)",
    "tidsend(tid)",
    "time_send(time)",
    "timestamp_send(timestamp)",
    "timestamptz_send(timestamptz)",
    "timetz_send(timetz)",
    "tsquerysend(tsquery)",
    "tsvectorsend(tsvector)",
    "uuid_send(uuid)",
    "varbit_send(varbit)",
    "varcharsend(varchar)",
    "xid8send(xid8)",
    "xidsend(xid)",
    "xml_send(xml)",
  };

  private BinaryForms() {}

  static void bind(Bindings to) {
    to.scalar(
        Kernels.typed(
            (types, _) -> {
              TypeCodec codec = types.getFirst().codec();
              return Kernels.rows(
                  (_, a, row, result) -> {
                    var sink = new ByteSink(32);
                    codec.formatBinary(a[0], row, sink);
                    ((BytesVector) result).setBytes(row, sink.array(), 0, sink.length());
                  });
            }),
        SIGNATURES);
  }
}
