package org.orrery.data.term;

import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** Terms of arrays: a hash of each element that is not NULL, or that there is none. */
final class Elements {

  /** The term of an array without elements that are not NULL. */
  private static final long NONE = 1;

  /** Types whose equal values have equal bytes. */
  private static final Set<SqlType> PLAIN =
      Set.of(
          BuiltinTypes.BOOL,
          BuiltinTypes.BYTEA,
          BuiltinTypes.CIDR,
          BuiltinTypes.DATE,
          BuiltinTypes.INET,
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.NAME,
          BuiltinTypes.OID,
          BuiltinTypes.TEXT,
          BuiltinTypes.TIME,
          BuiltinTypes.TIMESTAMP,
          BuiltinTypes.TIMESTAMPTZ,
          BuiltinTypes.UUID,
          BuiltinTypes.VARCHAR);

  private Elements() {}

  /** Whether terms are known of arrays of a type. */
  static boolean areKnown(SqlType array) {
    SqlType element = array.element() == null ? null : array.element().stored();
    return element != null
        && (PLAIN.contains(element)
            || element == BuiltinTypes.NUMERIC
            || element == BuiltinTypes.BPCHAR
            || element == BuiltinTypes.FLOAT4
            || element == BuiltinTypes.FLOAT8);
  }

  static void read(byte[] data, int offset, int length, TermList target) {
    ByteBuffer in = ByteBuffer.wrap(data, offset, length);
    int dimensions = in.getInt();
    int type = in.getInt(offset + 8);
    in.position(offset + ArrayValue.HEADER_BYTES + 8 * dimensions);
    while (in.hasRemaining()) {
      int size = in.getInt();
      if (size >= 0) {
        target.add(term(type, data, in.position(), size));
        in.position(in.position() + size);
      }
    }
    if (target.isWithout()) {
      target.add(NONE);
    }
  }

  private static long term(int type, byte[] data, int from, int size) {
    if (type == BuiltinTypes.NUMERIC.oid()) {
      // All but the number of digits that are shown.
      return Hashes.joined(Hashes.of(data, from, from + 6), Hashes.of(data, from + 8, from + size));
    }
    int end = from + size;
    if (type == BuiltinTypes.BPCHAR.oid()) {
      end = from + CharacterTypes.trimmedLength(data, from, size);
    } else if (type == BuiltinTypes.FLOAT4.oid() || type == BuiltinTypes.FLOAT8.oid()) {
      boolean isSingle = size == Float.BYTES;
      ByteBuffer in = ByteBuffer.wrap(data, from, size);
      double value = isSingle ? in.getFloat() : in.getDouble();
      // Zero has two signs, and what is no number many forms.
      return Hashes.joined(0, Double.doubleToLongBits(value + 0.0));
    }
    return Hashes.of(data, from, end);
  }

  /** What an operator asks with an array at its right. */
  static @Nullable TermQuery query(String operator, byte[] array) {
    var terms = new TermList(TermKind.ELEMENTS);
    terms.begin(0);
    read(array, 0, array.length, terms);
    terms.end();
    boolean isNone = terms.count() == 1 && terms.firsts()[0] == NONE;
    return switch (operator) {
      case "=" -> TermQuery.all(terms);
      case "@>" -> isNone ? null : TermQuery.all(terms);
      case "&&" -> isNone ? TermQuery.NOTHING : TermQuery.any(terms);
      default -> {
        terms.begin(0);
        terms.add(NONE);
        yield TermQuery.any(terms);
      }
    };
  }
}
