package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.label.BooleanFormula;
import org.orrery.data.label.LabelPath;
import org.orrery.data.label.PathPattern;
import org.orrery.data.text.CharacterTypes;

/** The types of the extensions {@code ltree} and {@code intarray}. A value is kept as its text. */
public final class LabelTypes {

  /** {@code ltree}: {@link LabelPath}. Dots sort before labels, so texts sort as paths do. */
  public static final SqlType LTREE = type(11_640, "ltree", LabelPath::checked);

  /** {@code _ltree}. */
  public static final SqlType LTREE_ARRAY = TypeRegistry.array(11_641, LTREE);

  /** {@code lquery}: {@link PathPattern}. */
  public static final SqlType LQUERY =
      type(11_642, "lquery", text -> PathPattern.parse(text).toString());

  /** {@code _lquery}. */
  public static final SqlType LQUERY_ARRAY = TypeRegistry.array(11_643, LQUERY);

  /** {@code ltxtquery}: a condition on the labels of a path, wherever they stand. */
  public static final SqlType LTXTQUERY =
      type(11_644, "ltxtquery", text -> BooleanFormula.ofLabels(text).toString());

  /** {@code _ltxtquery}. */
  public static final SqlType LTXTQUERY_ARRAY = TypeRegistry.array(11_645, LTXTQUERY);

  /** {@code query_int}: a condition on the elements of an array of integers. */
  public static final SqlType QUERY_INT =
      type(11_780, "query_int", text -> BooleanFormula.ofIntegers(text).toString());

  /** {@code _query_int}. */
  public static final SqlType QUERY_INT_ARRAY = TypeRegistry.array(11_781, QUERY_INT);

  private LabelTypes() {}

  private static SqlType type(int oid, String name, UnaryOperator<String> normal) {
    return TypeRegistry.base(
        oid, name, 'U', false, -1, PhysicalKind.BYTES, new Codec(name, normal));
  }

  /** The binary form is the version 1 in a byte, then the text. */
  private record Codec(String name, UnaryOperator<String> normal) implements TypeCodec {

    @Override
    public void parseText(
        byte[] text,
        int offset,
        int length,
        int typmod,
        FormatSettings settings,
        Vector target,
        int row) {
      target.set(
          row,
          normal.apply(ByteArrays.string(text, offset, length)).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
      ((BytesVector) source).writeTo(row, sink);
    }

    @Override
    public void parseBinary(
        byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
      if (length < 1) {
        throw TypeErrors.insufficientData();
      } else if (bytes[offset] != 1) {
        throw OrreryException.of(
            SqlState.INVALID_BINARY_REPRESENTATION,
            "unsupported %s version number %d",
            name,
            bytes[offset]);
      }
      CharacterTypes.checkUtf8(bytes, offset + 1, length - 1);
      parseText(bytes, offset + 1, length - 1, typmod, FormatSettings.DEFAULT, target, row);
    }

    @Override
    public void formatBinary(Vector source, int row, ByteSink sink) {
      sink.writeByte(1);
      formatText(source, row, FormatSettings.DEFAULT, sink);
    }
  }
}
