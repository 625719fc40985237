package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.Bundle;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.exec.rows.VectorCopy;

/** Reads the parameters of a Bind message and spreads its format codes. */
final class Parameters {

  private static final short BINARY = 1;

  private Parameters() {}

  /**
   * The parameters' values as given by {@link Vector#get}.
   *
   * @param types the parameters' types as they are now
   */
  static List<@Nullable Object> read(
      String portal,
      PreparedStatement prepared,
      List<SqlType> types,
      short[] formats,
      List<byte @Nullable []> values,
      FormatSettings settings) {
    if (formats.length > 1 && formats.length != values.size()) {
      throw OrreryException.of(
          SqlState.PROTOCOL_VIOLATION,
          "bind message has %d parameter formats but %d parameters",
          formats.length,
          values.size());
    }
    if (values.size() != types.size()) {
      throw OrreryException.of(
          SqlState.PROTOCOL_VIOLATION,
          "bind message supplies %d parameters, but prepared statement \"%s\" requires %d",
          values.size(),
          prepared.name(),
          types.size());
    }
    var result = new ArrayList<@Nullable Object>(values.size());
    for (int i = 0; i < values.size(); i++) {
      byte[] value = values.get(i);
      short format = format(formats, i);
      try {
        result.add(value == null ? null : value(types.get(i), value, format, settings));
      } catch (OrreryException e) {
        throw e.withContext(context(portal, i + 1, format));
      }
    }
    return result;
  }

  /** PostgreSQL shows values in text format as cut to nothing, unless told otherwise. */
  private static String context(String portal, int number, short format) {
    String name = portal.isEmpty() ? "unnamed portal" : "portal \"" + portal + "\"";
    return name + " parameter $" + number + (format == BINARY ? "" : " = '...'");
  }

  private static @Nullable Object value(
      SqlType type, byte[] bytes, short format, FormatSettings settings) {
    Vector vector = Vector.allocate(type.kind(), 1);
    read(type, bytes, format, settings, vector, 0);
    return vector.get(0);
  }

  /** A row for each execution of a bundle; null if one has too many values or too few. */
  static @Nullable Batch rows(
      List<SqlType> types, List<Bundle.Binding> bindings, FormatSettings settings) {
    if (Each.any(bindings, each -> each.values().size() != types.size())) {
      return null;
    }
    Vector[] columns = VectorCopy.allocate(types, bindings.size());
    for (int i = 0; i < columns.length; i++) {
      for (int row = 0; row < bindings.size(); row++) {
        Bundle.Binding binding = bindings.get(row);
        byte[] value = binding.values().get(i);
        if (value == null) {
          columns[i].setNull(row);
        } else {
          read(types.get(i), value, format(binding.formats(), i), settings, columns[i], row);
        }
      }
    }
    return new Batch(columns, bindings.size());
  }

  private static void read(
      SqlType type, byte[] bytes, short format, FormatSettings settings, Vector vector, int row) {
    switch (format) {
      case 0 -> {
        CharacterTypes.checkUtf8(bytes, 0, bytes.length);
        type.codec().parseText(bytes, 0, bytes.length, -1, settings, vector, row);
      }
      case BINARY -> type.codec().parseBinary(bytes, 0, bytes.length, -1, vector, row);
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "unsupported format code: %d", format);
    }
  }

  private static short format(short[] formats, int column) {
    return formats.length == 0 ? 0 : formats.length == 1 ? formats[0] : formats[column];
  }

  /** Columns with the formats asked for. */
  static List<ResultColumn> formats(List<ResultColumn> columns, short[] formats) {
    if (formats.length > 1 && formats.length != columns.size()) {
      throw OrreryException.of(
          SqlState.PROTOCOL_VIOLATION,
          "bind message has %d result formats but query has %d columns",
          formats.length,
          columns.size());
    }
    boolean areAsAsked = true;
    for (int i = 0; i < columns.size(); i++) {
      short format = format(formats, i);
      if (format != 0 && format != BINARY) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "unsupported format code: %d", format);
      }
      areAsAsked &= columns.get(i).format() == format;
    }
    if (areAsAsked) {
      return columns;
    }
    var result = new ArrayList<ResultColumn>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      result.add(columns.get(i).in(format(formats, i)));
    }
    return result;
  }
}
