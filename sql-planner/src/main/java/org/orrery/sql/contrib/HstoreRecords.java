package org.orrery.sql.contrib;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.hstore.Hstore;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.scalar.HstoreSubscripts;

/** Rows as {@code hstore} and back. */
final class HstoreRecords {

  private HstoreRecords() {}

  /** {@code hstore(record)}: the texts of fields by their names. */
  record Reading(SqlType type) implements ScalarKernel.ByRow {

    @Override
    public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
      var value = new Hstore();
      if (arguments[0].isNull(row)) {
        type.attributes().forEach(field -> value.pairs().put(field.name(), null));
        Hstore.store(value, result, row);
        return;
      }
      RecordValue record = RecordValue.read((BytesVector) arguments[0], row).named(type);
      for (int field = 0; field < record.types().size(); field++) {
        String text =
            ValueTexts.format(context, record.types().get(field), record.values().get(field), 0);
        List<String> names = record.names();
        value.pairs().put(names.isEmpty() ? "f" + (field + 1) : names.get(field), text);
      }
      Hstore.store(value, result, row);
    }
  }

  /** {@code populate_record}: a row with the fields that an hstore has texts of. */
  record Populating(SqlType type) implements ScalarKernel.ByRow {

    @Override
    public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
      List<SqlType.Attribute> columns =
          type == BuiltinTypes.RECORD && !arguments[0].isNull(row)
              ? fieldsOf(RecordValue.read((BytesVector) arguments[0], row))
              : type.attributes();
      if (columns.isEmpty()) {
        throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "first argument must be a rowtype");
      }
      if (arguments[1].isNull(row)) {
        result.copyFrom(arguments[0], row, row);
        return;
      }
      RecordValue base =
          arguments[0].isNull(row) ? null : RecordValue.read((BytesVector) arguments[0], row);
      Hstore texts = HstoreSubscripts.read((BytesVector) arguments[1], row);
      var values = new ArrayList<Vector>();
      for (int at = 0; at < columns.size(); at++) {
        values.add(field(context, columns.get(at), at, texts, base));
      }
      var sink = new ByteSink(64);
      RecordValue.write(columns.stream().map(SqlType.Attribute::type).toList(), values, 0, sink);
      RecordValue.writeNames(columns.stream().map(SqlType.Attribute::name).toList(), sink);
      result.setNotNull(row);
      ((BytesVector) result).setBytes(row, sink);
    }

    private static List<SqlType.Attribute> fieldsOf(RecordValue record) {
      return IntStream.range(0, record.types().size())
          .mapToObj(
              i ->
                  SqlType.Attribute.of(
                      i + 1,
                      record.names().isEmpty() ? "f" + (i + 1) : record.names().get(i),
                      record.types().get(i),
                      -1))
          .toList();
    }

    private static Vector field(
        EvaluationContext context,
        SqlType.Attribute column,
        int at,
        Hstore texts,
        @Nullable RecordValue base) {
      if (!texts.pairs().containsKey(column.name()) && base != null) {
        return base.field(at, column.type());
      }
      return ValueTexts.parse(context, column, texts.pairs().get(column.name()));
    }
  }
}
