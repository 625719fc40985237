package org.orrery.sql.timeseries.internal;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.RECORD;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.NestedHashes;
import org.orrery.storage.kernel.PartitionHash;

/** The hashes that cut space dimensions into parts. */
final class PartitionHashes {

  private PartitionHashes() {}

  static void declare(FunctionList list) {
    List<FunctionList.Parameter> value = List.of(required("val", ANYELEMENT));
    list.strict(
        "get_partition_hash",
        value,
        INT4,
        Volatility.IMMUTABLE,
        Kernels.typed(
            (types, _) -> {
              SqlType type = hashable(types.getFirst());
              return Kernels.toLong(
                  (_, a, row) -> NestedHashes.of(type, a[0], row) & Integer.MAX_VALUE);
            }));
    list.strict(
        "get_partition_for_key",
        value,
        INT4,
        Volatility.IMMUTABLE,
        Kernels.typed(
            (types, _) ->
                Kernels.toLong(
                    (_, a, row) -> PartitionHash.BYTES.of(text(types.getFirst(), a[0], row)))));
  }

  private static SqlType hashable(SqlType type) {
    // Only the values of a record know their fields, which are checked as they are hashed.
    if (!type.equals(RECORD) && !NestedHashes.isHashable(type)) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "could not find hash function for type %s",
          TypeNames.format(type, Typmods.NONE));
    }
    return type;
  }

  private static byte[] text(SqlType type, Vector vector, int row) {
    var text = new ByteSink(32);
    type.codec().formatText(vector, row, FormatSettings.DEFAULT, text);
    return text.toByteArray();
  }
}
