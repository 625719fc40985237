package org.orrery.sql.function.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.system.AclItem;
import org.orrery.data.text.FoldedText;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.storage.kernel.PartitionHash;

/**
 * Hashes of arrays, rows, ranges, jsonb and a few rare types, made of the hashes of their parts as
 * PostgreSQL makes them. Storage knows nothing of these values, so a space dimension keeps their
 * hashes beside the rows.
 */
public final class NestedHashes {

  private static final int FACTOR = 31;
  private static final long OF_ARRAY = 0x4000_0000_4000_0000L;
  private static final long OF_OBJECT = 0x2000_0000_2000_0000L;

  private static final Set<SqlType> OTHERS =
      Set.of(
          BuiltinTypes.JSONB,
          BuiltinTypes.CITEXT,
          BuiltinTypes.TIMETZ,
          BuiltinTypes.PG_LSN,
          BuiltinTypes.TID,
          BuiltinTypes.OIDVECTOR,
          BuiltinTypes.MACADDR,
          BuiltinTypes.MACADDR8);

  private NestedHashes() {}

  /** Whether values of a type have a hash. */
  public static boolean isHashable(SqlType declared) {
    SqlType type = declared.base();
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null) {
      return isHashable(element);
    }
    if (type.variety() == SqlType.Variety.COMPOSITE) {
      return type.attributes().stream().allMatch(each -> isHashable(each.type()));
    }
    if (type.subtype() != null) {
      return isHashable(type.boundType());
    }
    return OTHERS.contains(type) || plain(type) != null;
  }

  /** The hash of a type whose values have no parts; null when there is none. */
  private static @Nullable PartitionHash plain(SqlType type) {
    boolean isLikeOid =
        type == BuiltinTypes.XID
            || type == BuiltinTypes.CID
            || (!type.isDefined() && type.name().startsWith("reg"));
    return PartitionHash.of(
        isLikeOid ? BuiltinTypes.OID : type == BuiltinTypes.XID8 ? BuiltinTypes.INT8 : type);
  }

  /** The hash of a value of such a type, with its sign; 0 for NULL. */
  public static int of(SqlType declared, Vector vector, int row) {
    return (int) of(declared, vector, row, 0);
  }

  /** PostgreSQL's extended hash. With seed 0 its lower half is the plain hash. */
  public static long of(SqlType declared, Vector vector, int row, long seed) {
    if (vector.isNull(row)) {
      return 0;
    }
    SqlType type = declared.base();
    if (type == BuiltinTypes.TID || type == BuiltinTypes.OIDVECTOR) {
      return scalar(BuiltinTypes.BYTEA, image(type, vector, row), seed);
    }
    if (type == BuiltinTypes.ACLITEM) {
      AclItem item = AclItem.of(((BytesVector) vector).getBytes(row));
      int sum =
          item.privileges() + (item.options() << Short.SIZE) + item.grantee() + item.grantor();
      return seed == 0 ? Integer.toUnsignedLong(sum) : scalar(BuiltinTypes.INT4, (long) sum, seed);
    }
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null) {
      ArrayValue array = ArrayValue.read(element, (BytesVector) vector, row);
      long hash = 1;
      for (int i = 0; i < array.count(); i++) {
        hash = FACTOR * hash + of(element, array.elements(), i, seed);
      }
      return hash;
    }
    if (type.isRow()) {
      RecordValue fields = RecordValue.read((BytesVector) vector, row).named(type);
      List<SqlType> types =
          type == BuiltinTypes.RECORD
              ? fields.types()
              : type.attributes().stream().map(SqlType.Attribute::type).toList();
      long hash = 0;
      for (int i = 0; i < types.size(); i++) {
        SqlType field = types.get(i);
        hash = FACTOR * hash + of(field, fields.field(i, field), 0, seed);
      }
      return hash;
    }
    if (type.subtype() != null) {
      return ranges(type, vector, row, seed);
    }
    if (type == BuiltinTypes.TIMETZ) {
      ByteBuffer parts = ByteBuffer.wrap(((BytesVector) vector).getBytes(row));
      return scalar(BuiltinTypes.INT8, parts.getLong(), seed)
          ^ scalar(BuiltinTypes.INT4, (long) parts.getInt(), seed);
    }
    if (type == BuiltinTypes.CITEXT) {
      return scalar(BuiltinTypes.TEXT, FoldedText.bytes((BytesVector) vector, row), seed);
    }
    if (type == BuiltinTypes.PG_LSN) {
      return PartitionHash.BIGINT.of(vector, row, seed);
    }
    if (type == BuiltinTypes.MACADDR || type == BuiltinTypes.MACADDR8) {
      var bytes = new ByteSink(Long.BYTES);
      type.codec().formatBinary(vector, row, bytes);
      return scalar(BuiltinTypes.BYTEA, bytes.toByteArray(), seed);
    }
    if (type == BuiltinTypes.JSONB) {
      String text = new String(((BytesVector) vector).getBytes(row), StandardCharsets.UTF_8);
      return json(JsonParser.parse(text), seed);
    }
    PartitionHash plain = plain(type);
    if (plain == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "could not identify a hash function for type %s",
          TypeNames.format(type, Typmods.NONE));
    }
    return plain.of(vector, row, seed);
  }

  /** A {@code tid} or an {@code oidvector} as it lies in PostgreSQL's memory. */
  private static byte[] image(SqlType type, Vector vector, int row) {
    if (type == BuiltinTypes.TID) {
      long tid = ((LongVector) vector).getLong(row);
      return ByteBuffer.allocate(3 * Short.BYTES)
          .order(ByteOrder.LITTLE_ENDIAN)
          .putShort((short) (tid >>> Integer.SIZE))
          .putShort((short) (tid >>> Short.SIZE))
          .putShort((short) tid)
          .array();
    }
    ArrayValue oids = ArrayValue.read(BuiltinTypes.OID, (BytesVector) vector, row);
    var bytes = ByteBuffer.allocate(oids.count() * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < oids.count(); i++) {
      bytes.putInt((int) ((LongVector) oids.elements()).getLong(i));
    }
    return bytes.array();
  }

  private static long ranges(SqlType type, Vector vector, int row, long seed) {
    SqlType bound = type.boundType();
    if (type.variety() == SqlType.Variety.RANGE) {
      return range(bound, RangeValue.read(bound, vector, row), seed);
    }
    long hash = 1;
    for (RangeValue range : RangeValue.all(type, vector, row)) {
      hash = FACTOR * hash + range(bound, range, seed);
    }
    return hash;
  }

  private static long range(SqlType bound, RangeValue range, long seed) {
    long flags = scalar(BuiltinTypes.INT4, (long) range.flags(), seed);
    return rotated(flags ^ scalar(bound, range.lower().value(), seed))
        ^ scalar(bound, range.upper().value(), seed);
  }

  private static long json(JsonValue value, long seed) {
    return switch (value) {
      case JsonArray array -> array.elements().isEmpty() ? seed : with(0, value, seed);
      case JsonObject object -> object.members().isEmpty() ? seed : with(0, value, seed);
      // PostgreSQL keeps a lone scalar as an array of one.
      default -> with(OF_ARRAY, value, seed);
    };
  }

  /** A hash with one more value in it. */
  private static long with(long before, JsonValue value, long seed) {
    return switch (value) {
      case JsonArray(List<JsonValue> elements) -> {
        long hash = before ^ OF_ARRAY;
        for (JsonValue element : elements) {
          hash = with(hash, element, seed);
        }
        yield hash;
      }
      case JsonObject object -> {
        long hash = before ^ OF_OBJECT;
        for (Map.Entry<String, JsonValue> member : object.members().entrySet()) {
          hash = with(with(hash, new JsonString(member.getKey()), seed), member.getValue(), seed);
        }
        yield hash;
      }
      case JsonString(String text) ->
          rotated(before) ^ scalar(BuiltinTypes.TEXT, text.getBytes(StandardCharsets.UTF_8), seed);
      case JsonNumber(Numeric number) ->
          rotated(before) ^ scalar(BuiltinTypes.NUMERIC, number, seed);
      case JsonBoolean(boolean isTrue) when seed == 0 -> rotated(before) ^ (isTrue ? 2 : 4);
      case JsonBoolean(boolean isTrue) ->
          rotated(before) ^ scalar(BuiltinTypes.BOOL, isTrue ? 1L : 0L, seed);
      case JsonNull _ -> rotated(before) ^ (seed + 1);
    };
  }

  /** Rotates each half by one bit. */
  private static long rotated(long hash) {
    return ((long) Integer.rotateLeft((int) (hash >>> 32), 1) << 32)
        | Integer.toUnsignedLong(Integer.rotateLeft((int) hash, 1));
  }

  private static long scalar(SqlType type, @Nullable Object value, long seed) {
    Vector vector = Vector.of(type.kind(), value);
    return of(type, vector, 0, seed);
  }
}
