package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.HSTORE;
import static org.orrery.data.type.BuiltinTypes.JSON;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.RECORD;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TEXT_ARRAY;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.hstore.Hstore;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.hstore.HstoreCursor.Merge;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.array.TextArrays;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.SharedArgument;
import org.orrery.sql.function.scalar.HstoreSubscripts;

/**
 * {@code hstore}: texts by keys. The functions of its operators and casts come first: {@code
 * operator.tsv} and {@code cast.tsv} name them by OID.
 */
final class HstoreFunctions {

  private HstoreFunctions() {}

  static void declare(FunctionList list) {
    list.pure("hstore_eq", BOOL, HstoreSearches.equality(true), HSTORE, HSTORE);
    list.pure("hstore_ne", BOOL, HstoreSearches.equality(false), HSTORE, HSTORE);
    list.pure("fetchval", TEXT, HstoreSubscripts.FETCH, HSTORE, TEXT);
    list.pure(
        "slice_array",
        TEXT_ARRAY,
        Kernels.rows((_, a, row, to) -> valuesOf(a, row, to)),
        HSTORE,
        TEXT_ARRAY);
    list.pure("exist", BOOL, HstoreSearches.hasKey(false), HSTORE, TEXT);
    list.pure("exists_any", BOOL, HstoreSearches.hasKeys(false), HSTORE, TEXT_ARRAY);
    list.pure("exists_all", BOOL, HstoreSearches.hasKeys(true), HSTORE, TEXT_ARRAY);
    merged(list, "delete", TEXT, Merge.OTHER_KEYS);
    merged(list, "delete", TEXT_ARRAY, Merge.OTHER_KEYS);
    merged(list, "delete", HSTORE, Merge.OTHER_PAIRS);
    merged(list, "hs_concat", HSTORE, Merge.UNION);
    list.pure("hs_contains", BOOL, HstoreSearches.contains(0, 1), HSTORE, HSTORE);
    list.pure("hs_contained", BOOL, HstoreSearches.contains(1, 0), HSTORE, HSTORE);
    texts(list, "hstore_to_array", Part.KEY, Part.VALUE);
    list.pure(
        "hstore_to_matrix",
        TEXT_ARRAY,
        Kernels.rows((_, a, row, to) -> matrix(a, row, to)),
        HSTORE);
    list.kernel(
        "populate_record",
        List.of(required("", ANYELEMENT), required("", HSTORE)),
        ANYELEMENT,
        Volatility.STABLE,
        Kernels.typed((_, type) -> new HstoreRecords.Populating(type)));
    json(list, "hstore_to_json", JSON, false);
    json(list, "hstore_to_jsonb", JSONB, false);
    list.pure(
        "hstore",
        HSTORE,
        Kernels.rows((_, a, row, to) -> Hstore.store(ofPairs(a, row), to, row)),
        TEXT_ARRAY);
    json(list, "hstore_to_json_loose", JSON, true);
    json(list, "hstore_to_jsonb_loose", JSONB, true);
    constructors(list);
    parts(list);
    order(list);
  }

  private static void order(FunctionList list) {
    comparison(list, "hstore_lt", order -> order < 0);
    comparison(list, "hstore_le", order -> order <= 0);
    comparison(list, "hstore_gt", order -> order > 0);
    comparison(list, "hstore_ge", order -> order >= 0);
    ScalarKernel order =
        Kernels.toLong((_, a, row) -> TypeOrder.compare(HSTORE, a[0], row, a[1], row));
    list.pure("hstore_cmp", BuiltinTypes.INT4, order, HSTORE, HSTORE);
  }

  private static void constructors(FunctionList list) {
    list.kernel(
        "hstore",
        List.of(required("", TEXT), required("", TEXT)),
        HSTORE,
        Volatility.IMMUTABLE,
        Kernels.rows(
            (_, a, row, to) -> {
              if (a[0].isNull(row)) {
                to.setNull(row);
              } else {
                var value = new Hstore();
                value.pairs().put(textAt(a, 0, row), a[1].isNull(row) ? null : textAt(a, 1, row));
                Hstore.store(value, to, row);
              }
            }));
    list.kernel(
        "hstore",
        List.of(required("", TEXT_ARRAY), required("", TEXT_ARRAY)),
        HSTORE,
        Volatility.IMMUTABLE,
        Kernels.rows(
            (_, a, row, to) -> {
              if (a[0].isNull(row)) {
                to.setNull(row);
                return;
              }
              List<@Nullable String> keys = TextArrays.texts(a, 0, row);
              List<@Nullable String> texts =
                  a[1].isNull(row)
                      ? Collections.nCopies(keys.size(), null)
                      : TextArrays.texts(a, 1, row);
              Hstore.store(zipped(keys, texts), to, row);
            }));
    list.kernel(
        "hstore",
        List.of(required("", RECORD)),
        HSTORE,
        Volatility.IMMUTABLE,
        Kernels.typed((types, _) -> new HstoreRecords.Reading(types.getFirst())));
  }

  private static void parts(FunctionList list) {
    texts(list, "akeys", Part.KEY);
    texts(list, "avals", Part.VALUE);
    List<FunctionList.Parameter> unnamed = List.of(required("", HSTORE));
    list.strictly().set("skeys", unnamed, TEXT, Volatility.IMMUTABLE, rows(Part.KEY));
    list.strictly().set("svals", unnamed, TEXT, Volatility.IMMUTABLE, rows(Part.VALUE));
    list.strictly()
        .pureTable(
            "each",
            List.of(required("hs", HSTORE)),
            List.of(new OutputColumn("key", TEXT), new OutputColumn("value", TEXT)),
            rows(Part.KEY, Part.VALUE));
    list.pure("isexists", BOOL, HstoreSearches.hasKey(false), HSTORE, TEXT);
    list.pure("defined", BOOL, HstoreSearches.hasKey(true), HSTORE, TEXT);
    list.pure("isdefined", BOOL, HstoreSearches.hasKey(true), HSTORE, TEXT);
    merged(list, "slice", TEXT_ARRAY, Merge.SAME_KEYS);
  }

  /** One of the two texts of a pair. */
  private enum Part {
    KEY,
    VALUE;

    void store(HstoreCursor pair, Vector target, int row) {
      if (this == KEY) {
        pair.storeKey((BytesVector) target, row);
      } else {
        pair.storeValue((BytesVector) target, row);
      }
    }
  }

  private static void comparison(FunctionList list, String name, IntPredicate holds) {
    ScalarKernel kernel =
        Kernels.test((_, a, row) -> holds.test(TypeOrder.compare(HSTORE, a[0], row, a[1], row)));
    list.pure(name, BOOL, kernel, HSTORE, HSTORE);
  }

  /** Declares a function of an hstore and a second one, or keys that stand for one. */
  private static void merged(FunctionList list, String name, SqlType second, Merge how) {
    ScalarKernel kernel =
        Kernels.forBatch(
            _ -> {
              var keys = new SharedArgument<>(1, (a, row) -> ofKeys(second, a, row));
              return Kernels.toBytes(
                  (_, a, row, sink) -> {
                    HstoreCursor other =
                        second == HSTORE
                            ? HstoreCursor.of((BytesVector) a[1], row)
                            : HstoreCursor.of(keys.of(a, row), 0);
                    pairsAt(a, row).merge(how, other, sink);
                    return true;
                  });
            });
    list.pure(name, HSTORE, kernel, HSTORE, second);
  }

  /** One hstore with the keys that the second argument names. */
  private static BytesVector ofKeys(SqlType type, Vector[] a, int row) {
    var value = new Hstore();
    for (String key : type == TEXT ? List.of(textAt(a, 1, row)) : TextArrays.texts(a, 1, row)) {
      if (key != null) {
        value.pairs().put(key, null);
      }
    }
    var keys = new BytesVector(1);
    Hstore.store(value, keys, 0);
    return keys;
  }

  private static void texts(FunctionList list, String name, Part... parts) {
    ScalarKernel kernel =
        Kernels.rows(
            (_, a, row, to) -> {
              int count = parts.length * pairsAt(a, row).pairCount();
              ArrayValue.of(TEXT, elements(a, row, parts), count).store((BytesVector) to, row);
            });
    list.pure(name, TEXT_ARRAY, kernel, HSTORE);
  }

  /** A row for each pair, with a column for each part. */
  private static SetFunction rows(Part... parts) {
    return (_, a, _) -> {
      var pairs = HstoreCursor.of((BytesVector) Vector.of(HSTORE.kind(), a[0]), 0);
      int capacity = Math.min(Batch.ROWS_MAX, pairs.pairCount());
      return () -> {
        var columns = new Vector[parts.length];
        Arrays.setAll(columns, _ -> new BytesVector(capacity));
        int count = 0;
        for (; count < capacity && pairs.next(); count++) {
          for (int i = 0; i < parts.length; i++) {
            parts[i].store(pairs, columns[i], count);
          }
        }
        return count == 0 ? null : new Batch(columns, count);
      };
    };
  }

  private static void json(FunctionList list, String name, SqlType type, boolean isLoose) {
    list.pure(
        name,
        type,
        Kernels.rows(
            (context, a, row, to) -> {
              var text = new ByteSink(256);
              pairsAt(a, row).writeJson(isLoose, text);
              if (type == JSON) {
                ((BytesVector) to).setBytes(row, text);
              } else {
                type.codec()
                    .parseText(
                        text.array(), 0, text.length(), Typmods.NONE, context.format(), to, row);
              }
            }),
        HSTORE);
  }

  private static Hstore ofPairs(Vector[] a, int row) {
    int[] sizes = ArrayValue.read(TEXT, (BytesVector) a[0], row).sizes();
    if (sizes.length > 2) {
      throw Errors.wrongSubscripts();
    } else if (sizes.length == 2 && sizes[1] != 2) {
      throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "array must have two columns");
    }
    List<@Nullable String> texts = TextArrays.texts(a, 0, row);
    if (texts.size() % 2 != 0) {
      throw OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "array must have even number of elements");
    }
    var value = new Hstore();
    for (int i = 0; i < texts.size(); i += 2) {
      put(value, texts.get(i), texts.get(i + 1));
    }
    return value;
  }

  private static Hstore zipped(List<@Nullable String> keys, List<@Nullable String> texts) {
    if (keys.size() != texts.size()) {
      throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "arrays must have same bounds");
    }
    var value = new Hstore();
    for (int i = 0; i < keys.size(); i++) {
      put(value, keys.get(i), texts.get(i));
    }
    return value;
  }

  private static void put(Hstore value, @Nullable String key, @Nullable String text) {
    if (key == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for hstore key");
    }
    if (!value.pairs().containsKey(key)) {
      value.pairs().put(key, text);
    }
  }

  private static void matrix(Vector[] a, int row, Vector to) {
    Vector elements = elements(a, row, Part.KEY, Part.VALUE);
    int count = pairsAt(a, row).pairCount();
    ArrayValue matrix =
        count == 0
            ? ArrayValue.of(TEXT, elements, 0)
            : new ArrayValue(TEXT, new int[] {count, 2}, new int[] {1, 1}, elements);
    matrix.store((BytesVector) to, row);
  }

  /** The parts of one pair after the other. */
  private static Vector elements(Vector[] a, int row, Part... parts) {
    HstoreCursor pairs = pairsAt(a, row);
    var elements = new BytesVector(parts.length * pairs.pairCount());
    elements.expect(((BytesVector) a[0]).lengths()[row]);
    int count = 0;
    while (pairs.next()) {
      for (Part part : parts) {
        part.store(pairs, elements, count++);
      }
    }
    return elements;
  }

  /** The values of an array of keys, in its shape. */
  private static void valuesOf(Vector[] a, int row, Vector to) {
    ArrayValue array = ArrayValue.read(TEXT, (BytesVector) a[1], row);
    var keys = (BytesVector) array.elements();
    var values = new BytesVector(array.count());
    var pairs = new HstoreCursor();
    for (int i = 0; i < array.count(); i++) {
      pairs.reset((BytesVector) a[0], row);
      if (!keys.isNull(i) && pairs.find(keys, i)) {
        pairs.storeValue(values, i);
      } else {
        values.setNull(i);
      }
    }
    new ArrayValue(TEXT, array.sizes(), array.lowerBounds(), values).store((BytesVector) to, row);
  }

  private static HstoreCursor pairsAt(Vector[] a, int row) {
    return HstoreCursor.of((BytesVector) a[0], row);
  }
}
