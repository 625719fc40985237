package org.orrery.data.text;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/**
 * bit and varbit. In memory: a character 0 or 1 for each bit, so that the texts sort as the values
 * do. Binary form: int32 number of bits, then the bits in bytes, the last one filled with zeros.
 */
public record BitCodec(boolean isVarying) implements TypeCodec {

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    store(digits(ByteArrays.string(text, offset, length)), typmod, target, row);
  }

  /** The bits that a text means: after {@code x} hexadecimal digits, else zeros and ones. */
  private static String digits(String text) {
    char first = text.isEmpty() ? 0 : text.charAt(0);
    boolean isHexadecimal = first == 'x' || first == 'X';
    String digits = isHexadecimal || first == 'b' || first == 'B' ? text.substring(1) : text;
    var bits = new StringBuilder(digits.length());
    for (int i = 0; i < digits.length(); i = digits.offsetByCodePoints(i, 1)) {
      int digit = Ascii.hexDigit(digits.charAt(i));
      if (digit < 0 || digits.charAt(i) > 'f' || (!isHexadecimal && digit > 1)) {
        throw OrreryException.of(
            SqlState.INVALID_TEXT_REPRESENTATION,
            "\"%s\" is not a valid %s digit",
            digits.substring(i, digits.offsetByCodePoints(i, 1)),
            isHexadecimal ? "hexadecimal" : "binary");
      }
      for (int bit = isHexadecimal ? 3 : 0; bit >= 0; bit--) {
        bits.append((char) ('0' + (digit >> bit & 1)));
      }
    }
    return bits.toString();
  }

  private void store(String bits, int typmod, Vector target, int row) {
    if (typmod > 0 && (isVarying ? bits.length() > typmod : bits.length() != typmod)) {
      throw isVarying
          ? OrreryException.of(
              SqlState.STRING_DATA_RIGHT_TRUNCATION_22001,
              "bit string too long for type bit varying(%d)",
              typmod)
          : OrreryException.of(
              SqlState.STRING_DATA_LENGTH_MISMATCH,
              "bit string length %d does not match type bit(%d)",
              bits.length(),
              typmod);
    }
    target.setNotNull(row);
    ((BytesVector) target).setString(row, bits);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    int count = length < 4 ? -1 : Ascii.readInt(bytes, offset);
    if (count < 0) {
      throw OrreryException.of(
          SqlState.INVALID_BINARY_REPRESENTATION, "invalid length in external bit string");
    }
    TypeErrors.checkLength(length - 4, (int) ((count + 7L) / 8));
    var bits = new StringBuilder(count);
    for (int i = 0; i < count; i++) {
      bits.append((char) ('0' + (bytes[offset + 4 + i / 8] >> (7 - i % 8) & 1)));
    }
    store(bits.toString(), typmod, target, row);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    String bits = ((BytesVector) source).getString(row);
    sink.writeInt(bits.length());
    for (int from = 0; from < bits.length(); from += 8) {
      int octet = 0;
      for (int i = from; i < from + 8; i++) {
        octet = octet << 1 | (i < bits.length() && bits.charAt(i) == '1' ? 1 : 0);
      }
      sink.writeByte(octet);
    }
  }
}
