package org.orrery.sql.exec.sort;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.RecordFields;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;

/** A sort key of records as a key for each leading field, so that each record is decoded once. */
final class RankedFields {
  /** Later fields seldom decide, and each takes memory. */
  private static final int FIELDS_MAX = 8;

  private final SqlType type;
  private final RecordFields.Room room = RecordFields.Room.reused();

  /** The pages of a column that is NULL where the record is, and 0 elsewhere. */
  private final Vector[] presence;

  /** The types of the leading fields that have ranks, as the first record has them. */
  private final List<SqlType> fieldTypes = new ArrayList<>();

  /** The pages of each such field. */
  private final List<Vector[]> fields = new ArrayList<>();

  private int fieldCount = -1;

  private RankedFields(SqlType type, int pageCount) {
    this.type = type;
    this.presence = new Vector[pageCount];
  }

  /** Whether a key orders records by their fields' own orders. */
  static boolean suits(SqlType type, SortKey key) {
    return (type == BuiltinTypes.RECORD || type.variety() == SqlType.Variety.COMPOSITE)
        && Oids.isBuiltIn(key.lessThan().oid())
        && key.lessThan().name().equals("record_lt");
  }

  /** Adds the ranks of a key; the last is null if records with equal ranks must be compared. */
  static void addTo(
      List<@Nullable RankedColumn> ranks, RowStore rows, SortKey key, EvaluationContext context) {
    int rowCount = rows.rowCount();
    var records =
        new RankedFields(rows.types().get(key.column()), Math.ceilDiv(rowCount, Batch.ROWS_MAX));
    for (int page = 0; page < records.presence.length && records.fieldCount < 0; page++) {
      records.findTypes((BytesVector) rows.column(page, key.column()), rowsOf(page, rowCount));
    }
    for (int page = 0; page < records.presence.length; page++) {
      context.checkCancelled();
      if (!records.decode(
          page, (BytesVector) rows.column(page, key.column()), rowsOf(page, rowCount))) {
        ranks.add(null);
        return;
      }
    }
    ranks.add(RankedColumn.of(BuiltinTypes.INT8, records.presence, rowCount, key));
    // Inside a record, NULL is greater than all values.
    var ofFields =
        new SortKey(key.column(), key.lessThan(), key.isDescending(), key.isDescending());
    for (int i = 0; i < records.fields.size(); i++) {
      ranks.add(
          RankedColumn.of(records.fieldTypes.get(i), records.fields.get(i), rowCount, ofFields));
    }
    if (records.fields.size() < records.fieldCount) {
      ranks.add(null);
    }
  }

  private static int rowsOf(int page, int rowCount) {
    return Math.min(Batch.ROWS_MAX, rowCount - page * Batch.ROWS_MAX);
  }

  private void findTypes(BytesVector records, int count) {
    for (int row = 0; row < count && fieldCount < 0; row++) {
      if (!records.isNull(row)) {
        var record = new RecordFields(records, row, type);
        fieldCount = record.count();
        while (fields.size() < Math.min(FIELDS_MAX, fieldCount) && isPlain(record.type())) {
          fieldTypes.add(record.type());
          fields.add(new Vector[presence.length]);
          Vector _ = record.next(room);
        }
      }
    }
  }

  private static boolean isPlain(SqlType field) {
    return field.kind() != PhysicalKind.BYTES
        || TypeOrder.isBytewise(field)
        || field == BuiltinTypes.BPCHAR;
  }

  /** Takes a page apart; false if a record has other fields, which a comparison will refuse. */
  private boolean decode(int page, BytesVector records, int count) {
    HeapGuard.require(records.retainedBytes());
    presence[page] = new LongVector(count);
    for (int i = 0; i < fields.size(); i++) {
      fields.get(i)[page] = Vector.allocate(fieldTypes.get(i).kind(), count);
    }
    for (int row = 0; row < count; row++) {
      if (records.isNull(row)) {
        presence[page].setNull(row);
        continue;
      }
      var record = new RecordFields(records, row, type);
      if (record.count() != fieldCount) {
        return false;
      }
      for (int i = 0; i < fields.size(); i++) {
        if (record.type() != fieldTypes.get(i)) {
          return false;
        }
        fields.get(i)[page].copyFrom(record.next(room), 0, row);
      }
    }
    return true;
  }
}
