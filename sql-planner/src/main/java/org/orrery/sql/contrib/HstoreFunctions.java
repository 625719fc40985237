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

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.hstore.Hstore;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.array.TextArrays;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.scalar.HstoreSubscripts;
import org.orrery.sql.pgcatalog.RowsOf;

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
        Kernels.rows(
            (_, a, row, result) -> {
              Hstore value = at(a, row);
              ArrayValue keys = ArrayValue.read(TEXT, (BytesVector) a[1], row);
              List<@Nullable String> texts = new ArrayList<>();
              TextArrays.texts(a, 1, row).forEach(key -> texts.add(get(value, key)));
              new ArrayValue(TEXT, keys.sizes(), keys.lowerBounds(), elements(texts))
                  .store((BytesVector) result, row);
            }),
        HSTORE,
        TEXT_ARRAY);
    list.pure("exist", BOOL, HstoreSearches.hasKey(false), HSTORE, TEXT);
    list.pure("exists_any", BOOL, HstoreSearches.hasKeys(false), HSTORE, TEXT_ARRAY);
    list.pure("exists_all", BOOL, HstoreSearches.hasKeys(true), HSTORE, TEXT_ARRAY);
    changed(list, "delete", TEXT, (value, a) -> value.pairs().remove(textAt(a.vectors, 1, a.row)));
    changed(list, "delete", TEXT_ARRAY, (value, a) -> keys(a).forEach(value.pairs()::remove));
    changed(list, "delete", HSTORE, (value, a) -> value.pairs().entrySet().removeAll(entries(a)));
    changed(list, "hs_concat", HSTORE, (value, a) -> value.pairs().putAll(hstore(a, 1).pairs()));
    list.pure("hs_contains", BOOL, HstoreSearches.contains(0, 1), HSTORE, HSTORE);
    list.pure("hs_contained", BOOL, HstoreSearches.contains(1, 0), HSTORE, HSTORE);
    texts(list, "hstore_to_array", HstoreFunctions::flat);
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
    texts(list, "akeys", value -> List.copyOf(value.pairs().keySet()));
    texts(list, "avals", value -> new ArrayList<>(value.pairs().values()));
    set(list, "skeys", value -> value.pairs().keySet());
    set(list, "svals", value -> value.pairs().values());
    list.strictly()
        .pureTable(
            "each",
            List.of(required("hs", HSTORE)),
            List.of(new OutputColumn("key", TEXT), new OutputColumn("value", TEXT)),
            (_, a, _) -> {
              var rows = new RowsOf(List.of(TEXT, TEXT));
              of(a[0]).pairs().forEach((key, value) -> rows.add(bytes(key), bytes(value)));
              return rows.rows();
            });
    list.pure("isexists", BOOL, HstoreSearches.hasKey(false), HSTORE, TEXT);
    list.pure("defined", BOOL, HstoreSearches.hasKey(true), HSTORE, TEXT);
    list.pure("isdefined", BOOL, HstoreSearches.hasKey(true), HSTORE, TEXT);
    changed(
        list,
        "slice",
        TEXT_ARRAY,
        (value, a) -> value.pairs().keySet().retainAll(keys(a).toList()));
  }

  /** The arguments of a call for one row. */
  private record Arguments(Vector[] vectors, int row) {}

  private static void comparison(FunctionList list, String name, IntPredicate holds) {
    ScalarKernel kernel =
        Kernels.test((_, a, row) -> holds.test(TypeOrder.compare(HSTORE, a[0], row, a[1], row)));
    list.pure(name, BOOL, kernel, HSTORE, HSTORE);
  }

  /** Declares a function that gives its first argument with a change. */
  private static void changed(
      FunctionList list, String name, SqlType second, BiConsumer<Hstore, Arguments> change) {
    list.pure(
        name,
        HSTORE,
        Kernels.rows(
            (_, a, row, to) -> {
              Hstore value = at(a, row);
              change.accept(value, new Arguments(a, row));
              Hstore.store(value, to, row);
            }),
        HSTORE,
        second);
  }

  private static void texts(
      FunctionList list, String name, Function<Hstore, List<@Nullable String>> texts) {
    ScalarKernel kernel = Kernels.rows((_, a, row, to) -> store(texts.apply(at(a, row)), to, row));
    list.pure(name, TEXT_ARRAY, kernel, HSTORE);
  }

  private static void set(
      FunctionList list, String name, Function<Hstore, Collection<@Nullable String>> texts) {
    list.strictly()
        .set(
            name,
            List.of(required("", HSTORE)),
            TEXT,
            Volatility.IMMUTABLE,
            (_, a, _) -> {
              var rows = new RowsOf(List.of(TEXT));
              texts.apply(of(a[0])).forEach(text -> rows.add(bytes(text)));
              return rows.rows();
            });
  }

  private static void json(FunctionList list, String name, SqlType type, boolean isLoose) {
    list.pure(
        name,
        type,
        Kernels.rows(
            (context, a, row, to) -> {
              byte[] text = at(a, row).toJson(isLoose).getBytes(StandardCharsets.UTF_8);
              type.codec().parseText(text, 0, text.length, Typmods.NONE, context.format(), to, row);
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

  private static List<@Nullable String> flat(Hstore value) {
    var texts = new ArrayList<@Nullable String>();
    value
        .pairs()
        .forEach(
            (key, text) -> {
              texts.add(key);
              texts.add(text);
            });
    return texts;
  }

  private static void matrix(Vector[] a, int row, Vector to) {
    List<@Nullable String> texts = flat(at(a, row));
    Vector elements = elements(texts);
    int count = texts.size() / 2;
    ArrayValue matrix =
        count == 0
            ? ArrayValue.of(TEXT, elements, 0)
            : new ArrayValue(TEXT, new int[] {count, 2}, new int[] {1, 1}, elements);
    matrix.store((BytesVector) to, row);
  }

  private static Vector elements(List<@Nullable String> texts) {
    var elements = new BytesVector(Math.max(1, texts.size()));
    for (int i = 0; i < texts.size(); i++) {
      elements.set(i, bytes(texts.get(i)));
    }
    return elements;
  }

  private static byte @Nullable [] bytes(@Nullable String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  private static @Nullable String get(Hstore value, @Nullable String key) {
    return key == null ? null : value.pairs().get(key);
  }

  private static Hstore of(@Nullable Object value) {
    byte[] bytes = (byte[]) Objects.requireNonNull(value);
    return Hstore.read(bytes, 0, bytes.length);
  }

  private static Hstore at(Vector[] a, int row) {
    return hstore(new Arguments(a, row), 0);
  }

  private static Hstore hstore(Arguments a, int index) {
    return HstoreSubscripts.read((BytesVector) a.vectors[index], a.row);
  }

  private static Collection<Map.Entry<String, @Nullable String>> entries(Arguments a) {
    return hstore(a, 1).pairs().entrySet();
  }

  private static Stream<String> keys(Arguments a) {
    return TextArrays.texts(a.vectors, 1, a.row).stream()
        .filter(Objects::nonNull)
        .map(Objects::requireNonNull);
  }

  private static void store(List<? extends @Nullable String> texts, Vector to, int row) {
    TextArrays.storeTexts(texts, (BytesVector) to, row);
  }
}
