package org.orrery.sql.copy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.packing.Packing;
import org.orrery.storage.api.schema.TableSchema.Dimension;
import org.orrery.storage.kernel.PartitionHash;

/**
 * All that another node needs to parse the data of a COPY as its session would.
 *
 * <pre>
 * recipe   u8 format (3), options, settings of {@link Packing}, u8 shows rows, u8 is logged,
 *          i32 n, n × column, u8 has space, [space]
 * options  text format, u8 delimiter, text null, text header, u8 quote, u8 escape
 * column   text name, i32 type, i32 typmod, u8 required, u8 force not null, u8 force null
 * space    i32 column, text hash, i64 partitions
 * </pre>
 *
 * @param required the names of the columns that take no NULL
 * @param showsRows whether the session may refuse a row for another reason, and then shows its text
 * @param isLogged whether the log takes the packed columns as they are, however many rows come
 * @param space by which batches may be cut into {@link SpaceParts}; null when rows keep their order
 */
record PackingRecipe(
    CopyOptions options,
    FormatSettings settings,
    List<CopyColumn> columns,
    Set<String> required,
    boolean showsRows,
    boolean isLogged,
    @Nullable Dimension space) {

  /** The format's version, for recipes and {@link PackedRows}. */
  private static final int FORMAT = 3;

  /** The recipe's bytes; null when only the session can read the data. */
  byte @Nullable [] encode() {
    if (options.encoding() != null
        || !columns.stream().allMatch(each -> Packing.isPlain(each.type()))) {
      return null;
    }
    var sink = new ByteSink(256);
    sink.writeByte(FORMAT);
    Wire.writeText(options.format().name(), sink);
    sink.writeByte(options.delimiter());
    Wire.writeText(new String(options.nullText(), StandardCharsets.UTF_8), sink);
    Wire.writeText(options.header().name(), sink);
    sink.writeByte(options.quote());
    sink.writeByte(options.escape());
    Packing.write(settings, sink);
    Wire.writeFlag(showsRows, sink);
    Wire.writeFlag(isLogged, sink);
    sink.writeInt(columns.size());
    for (CopyColumn column : columns) {
      Wire.writeText(column.name(), sink);
      sink.writeInt(column.type().oid());
      sink.writeInt(column.typmod());
      Wire.writeFlag(required.contains(column.name()), sink);
      Wire.writeFlag(options.forceNotNull().contains(column.name()), sink);
      Wire.writeFlag(options.forceNull().contains(column.name()), sink);
    }
    Wire.writeFlag(space != null, sink);
    if (space != null) {
      sink.writeInt(space.columnId());
      Wire.writeText(Objects.requireNonNull(space.hash()).name(), sink);
      sink.writeLong(space.size());
    }
    return sink.toByteArray();
  }

  /** Reads a recipe; null when it has another format, or names a zone that this node lacks. */
  static @Nullable PackingRecipe decode(byte[] bytes) {
    ByteBuffer source = ByteBuffer.wrap(bytes);
    if (source.get() != FORMAT) {
      return null;
    }
    var options =
        new CopyOptions(
            CopyOptions.Format.valueOf(Wire.readText(source)),
            source.get(),
            Wire.readText(source).getBytes(StandardCharsets.UTF_8),
            CopyOptions.Header.valueOf(Wire.readText(source)),
            source.get(),
            source.get(),
            Set.of(),
            new HashSet<>(),
            new HashSet<>(),
            null);
    FormatSettings settings = Packing.settings(source);
    if (settings == null) {
      return null;
    }
    boolean showsRows = source.get() != 0;
    boolean isLogged = source.get() != 0;
    var columns = new ArrayList<CopyColumn>();
    var required = new HashSet<String>();
    for (int left = source.getInt(); left > 0; left--) {
      String name = Wire.readText(source);
      columns.add(
          new CopyColumn(name, BuiltinTypes.byOid(source.getInt()), source.getInt(), settings));
      for (Set<String> names : List.of(required, options.forceNotNull(), options.forceNull())) {
        if (source.get() != 0) {
          names.add(name);
        }
      }
    }
    Dimension space =
        source.get() == 0
            ? null
            : new Dimension(
                1, source.getInt(), PartitionHash.valueOf(Wire.readText(source)), source.getLong());
    return new PackingRecipe(options, settings, columns, required, showsRows, isLogged, space);
  }

  /** A new cutter of batches; null when rows keep their order. */
  @Nullable SpaceParts spaceParts() {
    return space == null ? null : new SpaceParts(space, columns);
  }

  /** Whether the session may refuse any row of the batch that the columns hold. */
  boolean mayRefuse() {
    return showsRows
        || columns.stream()
            .anyMatch(each -> each.vector().mayHaveNulls() && required.contains(each.name()));
  }
}
