package org.orrery.sql.function.collation;

import com.ibm.icu.text.Collator;
import com.ibm.icu.text.RawCollationKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.FoldedText;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.CanonicalValue;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Makes keys whose bytes are ordered and equal as texts are under a collation. The key of a text is
 * ICU's, which ends with its only zero byte; under a deterministic collation the text and a zero
 * follow, to part texts that ICU finds equal. The key of an array has a byte 1 and a key for each
 * element, a byte 2 for a NULL, and then a zero and the array's shape.
 *
 * <p>Unique indexes under nondeterministic collations keep these keys in files. Thread: one.
 */
public final class SortKeys {

  /**
   * The key of a text or an array of texts, under the argument's collation. For rows, jsonb and the
   * like, the key is the {@link CanonicalValue}, which tells only what is equal.
   */
  public static final FunctionDef FUNCTION =
      FunctionDef.internal(
          14_960,
          "pg_orrery_sort_key",
          List.of(BuiltinTypes.ANY),
          BuiltinTypes.BYTEA,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          new Kernel(Collation.DEFAULT, BuiltinTypes.TEXT));

  /**
   * The key of a composite value or an array of them, which tells only what is equal. It stays when
   * the type gains a field. The binder replaces fields with collations by their keys.
   */
  public static final FunctionDef OF_FIELDS = ofFields(14_962, "pg_orrery_composite_key");

  /**
   * {@link #OF_FIELDS} as the keys of earlier builds have it: beside a field with a collation, a
   * user's range counts by its text.
   */
  public static final FunctionDef OF_FIELD_TEXTS = ofFields(14_961, "pg_orrery_fields_key");

  private final Collation collation;
  private final SqlType type;
  private final @Nullable Collator collator;
  private final RawCollationKey raw = new RawCollationKey();

  SortKeys(Collation collation, SqlType type) {
    this.collation = collation;
    this.type = type;
    this.collator = collation.isBytewise() ? null : collation.collator();
  }

  private static FunctionDef ofFields(int oid, String name) {
    return FunctionDef.internal(
        oid,
        name,
        List.of(BuiltinTypes.ANY),
        BuiltinTypes.BYTEA,
        true,
        FunctionDef.Volatility.IMMUTABLE,
        Kernels.typed((types, _) -> ofFields(types.getFirst().base())));
  }

  private static ScalarKernel ofFields(SqlType type) {
    if (!CanonicalValue.isNeeded(type)) {
      throw CollatedFunctions.notCollatable(type);
    }
    return Kernels.rows(
        (_, a, row, result) -> result.set(row, CanonicalValue.trimmed(type, a[0], row)));
  }

  /** Computes {@link #FUNCTION} for values of a type under a collation. */
  public static ScalarKernel kernel(Collation collation, SqlType type) {
    return new Kernel(collation, type).forTypes(List.of(type), BuiltinTypes.BYTEA);
  }

  /** The key of one text, which is ordered by its bytes as the text is by a collation. */
  public static byte[] of(Collation collation, SqlType type, byte[] text) {
    return new SortKeys(collation, type).of((BytesVector) Vector.of(type.kind(), text), 0);
  }

  /** The collation under which a function makes keys; null for other functions. */
  public static @Nullable Collation collationOf(FunctionDef function) {
    return function.implementation() instanceof FunctionDef.Implementation.Scalar(Kernel keys)
        ? keys.collation()
        : null;
  }

  /**
   * Whether a function gives equal keys for equal values of a type that has several forms of them.
   */
  public static boolean isCanonical(FunctionDef function, SqlType type) {
    // The keys that earlier builds made of users' types miss some equal values.
    int oid = type.isDefined() ? OF_FIELDS.oid() : FUNCTION.oid();
    return function.oid() == oid && !isCollatable(type) && CanonicalValue.isNeeded(type);
  }

  /** The key that a function which {@link #isCanonical} gives for a value. */
  public static byte[] canonical(SqlType type, Vector values, int row) {
    return type.isDefined()
        ? CanonicalValue.trimmed(type, values, row)
        : CanonicalValue.of(type, values, row);
  }

  /** The text that has a key; null when the key does not tell. */
  public static byte @Nullable [] textOf(Collation collation, byte[] key) {
    int start = key.length - 1;
    while (start > 0 && key[start - 1] != 0) {
      start--;
    }
    if (start <= 0) {
      return null;
    }
    byte[] text = Arrays.copyOfRange(key, start, key.length - 1);
    return Arrays.equals(of(collation, BuiltinTypes.TEXT, text), key) ? text : null;
  }

  /**
   * Tests the order of two texts, which is negative, zero or positive. The kernel serves one
   * thread.
   */
  public static ScalarKernel comparison(Collation collation, IntPredicate holds) {
    var keys = new SortKeys(collation, BuiltinTypes.TEXT);
    return Kernels.toLong(
        (_, a, row) ->
            holds.test(keys.compare((BytesVector) a[0], row, (BytesVector) a[1], row)) ? 1 : 0);
  }

  /** Whether values of a type are texts with a collation, or arrays of them. */
  public static boolean isCollatable(SqlType type) {
    SqlType base = type.base();
    SqlType element = base.isArray() ? base.element() : null;
    return (element == null ? base : element).category() == 'S';
  }

  /** Computes keys; a row with the text of the row before it shares that row's key. */
  record Kernel(Collation collation, SqlType type) implements ScalarKernel {

    @Override
    public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
      SqlType given = argumentTypes.getFirst().base();
      if (!isCollatable(given) && CanonicalValue.isNeeded(given)) {
        return Kernels.rows(
            (_, a, row, result) -> result.set(row, CanonicalValue.of(given, a[0], row)));
      } else if (!isCollatable(given)) {
        throw CollatedFunctions.notCollatable(given);
      }
      return new Kernel(collation, argumentTypes.getFirst().base());
    }

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      var keys = new SortKeys(collation, type);
      var texts = (BytesVector) arguments[0];
      var target = (BytesVector) result;
      for (int i = 0, last = -1; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (last >= 0 && BytesVector.compare(texts, last, texts, row) == 0) {
          target.offsets()[row] = target.offsets()[last];
          target.lengths()[row] = target.lengths()[last];
        } else {
          byte[] key = keys.of(texts, row);
          target.setBytes(row, key, 0, key.length);
        }
        last = row;
      }
    }
  }

  /** Compares two values as their keys do. ICU stops at the first difference of two texts. */
  int compare(BytesVector a, int rowA, BytesVector b, int rowB) {
    if (collator == null || (type != BuiltinTypes.TEXT && type != BuiltinTypes.VARCHAR)) {
      return Arrays.compareUnsigned(ofOrder(a, rowA), ofOrder(b, rowB));
    }
    int order = collator.compare(a.getString(rowA), b.getString(rowB));
    return order == 0 && collation.isDeterministic()
        ? BytesVector.compare(a, rowA, b, rowB)
        : order;
  }

  /** The key that orders a value. Stored keys of a citext keep its case; this key does not. */
  private byte[] ofOrder(BytesVector values, int row) {
    if (type != BuiltinTypes.CITEXT) {
      return of(values, row);
    }
    byte[] folded = FoldedText.bytes(values, row);
    return of((BytesVector) Vector.of(type.kind(), folded), 0);
  }

  byte[] of(BytesVector values, int row) {
    var key = new ByteSink(64);
    SqlType element = type.isArray() ? type.element() : null;
    if (element == null) {
      write(type, values, row, key);
      return key.toByteArray();
    }
    ArrayValue array = ArrayValue.read(element, values, row);
    for (int i = 0; i < array.count(); i++) {
      key.writeByte(array.elements().isNull(i) ? 2 : 1);
      if (!array.elements().isNull(i)) {
        write(element, (BytesVector) array.elements(), i, key);
      }
    }
    key.writeByte(0);
    key.writeByte(array.dimensions());
    for (int i = 0; i < array.dimensions(); i++) {
      key.writeInt(array.sizes()[i]);
      key.writeInt(array.lowerBounds()[i] ^ Integer.MIN_VALUE);
    }
    return key.toByteArray();
  }

  private void write(SqlType textType, BytesVector values, int row, ByteSink key) {
    byte[] data = values.data();
    int start = values.offsets()[row];
    int length = values.lengths()[row];
    if (textType == BuiltinTypes.BPCHAR) {
      length = CharacterTypes.trimmedLength(data, start, length);
    }
    if (collator != null) {
      // A character can stand for a whole phrase.
      HeapGuard.requireObjects(length / 2);
      collator.getRawCollationKey(new String(data, start, length, StandardCharsets.UTF_8), raw);
      key.writeBytes(raw.bytes, 0, raw.size);
    }
    if (collation.isDeterministic()) {
      key.writeBytes(data, start, length);
      key.writeByte(0);
    }
  }
}
