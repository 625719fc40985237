package org.orrery.sql.node;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.data.type.DefinedTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.parser.Dialect;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;

/**
 * A prepared statement on its way to the next leader. That one plans it at its next use, and checks
 * the result's columns then, as after any change of the catalog.
 *
 * <pre>
 * text | has backslashes u8, has null tests u8 | is from SQL u8 | created i64
 * declared types' OIDs, 0 for none | parameters' OIDs | has columns u8, columns
 * </pre>
 */
record CarriedStatement(PreparedStatement prepared) {

  byte[] encode() {
    return Wire.encode(
        sink -> {
          Wire.writeText(prepared.sql(), sink);
          Wire.writeFlag(prepared.dialect().hasBackslashes(), sink);
          Wire.writeFlag(prepared.dialect().hasNullTests(), sink);
          Wire.writeFlag(prepared.isFromSql(), sink);
          sink.writeLong(prepared.createdMicros());
          sink.writeInt(prepared.declaredTypes().size());
          prepared.declaredTypes().forEach(type -> sink.writeInt(type == null ? 0 : type.oid()));
          Wire.writeList(prepared.parameterTypes(), (type, to) -> to.writeInt(type.oid()), sink);
          List<ResultColumn> columns = prepared.columns();
          Wire.writeFlag(columns != null, sink);
          if (columns != null) {
            Wire.writeList(columns, CarriedStatement::write, sink);
          }
        });
  }

  private static void write(ResultColumn column, ByteSink sink) {
    Wire.writeText(column.name(), sink);
    sink.writeInt(column.tableOid());
    sink.writeInt(column.attributeNumber());
    sink.writeInt(column.type().oid());
    sink.writeInt(column.typmod());
    sink.writeInt(column.collationOid());
    sink.writeInt(column.declared().oid());
  }

  /** Reads what {@link #encode} made. */
  static PreparedStatement read(String name, ByteBuffer source, Catalog catalog) {
    String sql = Wire.readText(source);
    var dialect = new Dialect(Wire.readFlag(source), Wire.readFlag(source));
    boolean isFromSql = Wire.readFlag(source);
    long createdMicros = source.getLong();
    var declaredTypes = new ArrayList<@Nullable SqlType>();
    for (int oid : Wire.readList(source, ByteBuffer::getInt)) {
      declaredTypes.add(oid == 0 ? null : type(oid, catalog));
    }
    List<SqlType> parameterTypes = Wire.readList(source, from -> type(from.getInt(), catalog));
    List<ResultColumn> columns =
        Wire.readFlag(source) ? Wire.readList(source, from -> column(from, catalog)) : null;

    List<ParsedStatement> parsed = PgParser.parse(sql, dialect);
    Statement statement =
        isFromSql
            ? preparedIn(parsed, name)
            : parsed.isEmpty() ? null : parsed.getFirst().statement();
    return new PreparedStatement(
        name,
        sql,
        dialect,
        statement,
        declaredTypes,
        columns,
        parameterTypes,
        isFromSql,
        createdMicros,
        new PreparedStatement.LatestPlan());
  }

  private static Statement preparedIn(List<ParsedStatement> parsed, String name) {
    for (ParsedStatement each : parsed.reversed()) {
      if (each.statement() instanceof UtilityStatement.Prepare prepare
          && prepare.name().equals(name)) {
        return prepare.statement();
      }
    }
    throw OrreryException.notSupported("prepared statement \"%s\" has no text of its own", name);
  }

  private static ResultColumn column(ByteBuffer source, Catalog catalog) {
    return new ResultColumn(
        Wire.readText(source),
        source.getInt(),
        source.getInt(),
        type(source.getInt(), catalog),
        source.getInt(),
        (short) 0,
        source.getInt(),
        type(source.getInt(), catalog));
  }

  /** Of a dropped type only the OID is left. The statement then fails when it is used. */
  private static SqlType type(int oid, Catalog catalog) {
    SqlType type = catalog.type(oid);
    return type != null ? type : DefinedTypes.shell(oid, "???", 0, "_???");
  }
}
