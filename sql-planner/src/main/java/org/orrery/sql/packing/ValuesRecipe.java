package org.orrery.sql.packing;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.ConstantColumn;

/**
 * All that another node needs to read the rows of an INSERT … VALUES as its session would.
 *
 * <pre>
 * recipe  u8 format (1), u8 backslashes, settings of {@link Packing}, i32 n, n × column
 * column  i32 type, i32 typmod, i32 m, m × text of the name in casts
 * </pre>
 */
record ValuesRecipe(
    boolean hasBackslashes, FormatSettings settings, List<ConstantColumn.Shape> columns) {

  /** The format's version, for recipes and {@link PackedValues}. */
  private static final int FORMAT = 1;

  /** The recipe's bytes, which are the same at all times; null when only the session can read. */
  byte @Nullable [] encode() {
    if (!columns.stream().allMatch(each -> Packing.isPlain(each.type()))) {
      return null;
    }
    var sink = new ByteSink(256);
    sink.writeByte(FORMAT);
    Wire.writeFlag(hasBackslashes, sink);
    Packing.write(settings.at(0), sink);
    sink.writeInt(columns.size());
    for (ConstantColumn.Shape column : columns) {
      sink.writeInt(column.type().oid());
      sink.writeInt(column.typmod());
      sink.writeInt(column.castName().size());
      column.castName().forEach(part -> Wire.writeText(part, sink));
    }
    return sink.toByteArray();
  }

  /** Reads a recipe; null when it has another format, or names a zone that this node lacks. */
  static @Nullable ValuesRecipe decode(byte[] bytes) {
    ByteBuffer source = ByteBuffer.wrap(bytes);
    if (source.get() != FORMAT) {
      return null;
    }
    boolean hasBackslashes = source.get() != 0;
    FormatSettings settings = Packing.settings(source);
    if (settings == null) {
      return null;
    }
    var columns = new ArrayList<ConstantColumn.Shape>();
    for (int left = source.getInt(); left > 0; left--) {
      SqlType type = BuiltinTypes.byOid(source.getInt());
      int typmod = source.getInt();
      var castName = new ArrayList<String>();
      for (int parts = source.getInt(); parts > 0; parts--) {
        castName.add(Wire.readText(source));
      }
      columns.add(new ConstantColumn.Shape(type, typmod, castName));
    }
    return new ValuesRecipe(hasBackslashes, settings, columns);
  }
}
