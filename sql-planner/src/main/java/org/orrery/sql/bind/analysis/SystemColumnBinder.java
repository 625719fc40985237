package org.orrery.sql.bind.analysis;

import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.privilege.Privilege;

/** Binds the columns that a table has without listing them, such as {@code ctid}. */
final class SystemColumnBinder {

  /** Attribute number of {@code tableoid}. */
  private static final int TABLE_OID = -6;

  private final Scope reader;
  private final Scope.Found found;
  private final Item item;
  private final Analysis analysis;

  /** Binds columns of an item as the scope {@code reader} sees them. */
  SystemColumnBinder(Scope reader, Scope.Found found) {
    this.reader = reader;
    this.found = found;
    this.item = found.item();
    this.analysis = reader.analysis;
  }

  /** The column's value; null when the item has no system column of that name. */
  Bound.@Nullable Value bind(String name, int position) {
    Relation relation = item.relation();
    if (relation == null || relation instanceof ViewEntry) {
      return null;
    }
    for (Column column : item.facts().unlisted()) {
      if (column.name().equals(name)) {
        return value(column, position);
      }
    }
    return switch (name) {
      case "tableoid" -> tableOid(relation, position);
      case "ctid" -> {
        RexNode rowName = item.rowName();
        RexNode chunkId = item.chunkId();
        if (rowName == null || chunkId == null) {
          throw unsupported(name, position);
        }
        List<RexNode> ids =
            Stream.of(rowName, chunkId)
                .map(each -> value(systemColumn(name, each, BuiltinTypes.INT8, -1), position).rex())
                .toList();
        RexNode id = analysis.call(TupleId.FUNCTION, BuiltinTypes.TID, ids);
        yield new Bound.Value(id, BuiltinTypes.TID, -1, position);
      }
      case "xmin" -> {
        RexNode writer = item.writer();
        if (writer == null) {
          throw unsupported(name, position);
        }
        yield value(systemColumn(name, writer, BuiltinTypes.XID, -2), position);
      }
      case "xmax" -> {
        RexNode updater = found.owner().updater();
        if (updater == null) {
          // Other sessions do not learn which transaction is about to change a row.
          yield nobody(-4, BuiltinTypes.XID, position);
        }
        var column = systemColumn(name, updater, BuiltinTypes.INT8, -4);
        RexNode id = value(column, position).rex();
        yield new Bound.Value(
            analysis.relabel(id, BuiltinTypes.XID), BuiltinTypes.XID, -1, position);
      }
      case "cmin" -> nobody(-3, BuiltinTypes.CID, position);
      case "cmax" -> nobody(-5, BuiltinTypes.CID, position);
      default -> null;
    };
  }

  /** A column that all tables have; it has the origin of the table's own. */
  private Column systemColumn(String name, RexNode value, SqlType type, int number) {
    return new Column(name, value, type, -1, origin(), number);
  }

  /** The relation that a privilege is needed on to read the item; 0 for none. */
  private int origin() {
    return item.columns().isEmpty() ? 0 : item.columns().getFirst().tableOid();
  }

  private Bound.Value nobody(int number, SqlType type, int position) {
    analysis.accesses.needs(origin(), number, Privilege.SELECT);
    return new Bound.Value(analysis.constant(type, 0L), type, -1, position);
  }

  private static OrreryException unsupported(String systemColumn, int position) {
    return OrreryException.notSupported("system column \"%s\" is not supported here", systemColumn)
        .at(position);
  }

  /** The OID of the table that a row is in: of a hypertable's the chunk. */
  private Bound.Value tableOid(Relation relation, int position) {
    RexNode chunk = item.chunk();
    if (chunk == null) {
      analysis.accesses.needs(origin(), TABLE_OID, Privilege.SELECT);
      RexNode oid = analysis.constant(BuiltinTypes.OID, Integer.toUnsignedLong(relation.oid()));
      return reader.whereJoined(found, new Bound.Value(oid, BuiltinTypes.OID, -1, position));
    }
    boolean isOid = chunk.getType().equals(analysis.relType(BuiltinTypes.OID));
    SqlType type = isOid ? BuiltinTypes.OID : BuiltinTypes.INT8;
    Column column = systemColumn("tableoid", chunk, type, TABLE_OID);
    Bound.Value place = value(column, position);
    return isOid ? place : chunkOid(place);
  }

  /** The OID of the chunk of a number. */
  private Bound.Value chunkOid(Bound.Value chunkId) {
    RexNode oid =
        analysis.call(
            ChunkOid.function(analysis.catalog), BuiltinTypes.OID, List.of(chunkId.rex()));
    return new Bound.Value(oid, BuiltinTypes.OID, -1, chunkId.position());
  }

  private Bound.Value value(Column column, int position) {
    return reader.value(found.owner(), item, column, position);
  }
}
