package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.LabelTypes.LQUERY;
import static org.orrery.data.type.LabelTypes.LQUERY_ARRAY;
import static org.orrery.data.type.LabelTypes.LTREE;
import static org.orrery.data.type.LabelTypes.LTREE_ARRAY;
import static org.orrery.data.type.LabelTypes.LTXTQUERY;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.label.BooleanFormula;
import org.orrery.data.label.LabelPath;
import org.orrery.data.label.LabelPattern;
import org.orrery.data.label.PathPattern;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.KeptParses;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code ltree}: paths in trees. The functions of its operators come first: {@code operator.tsv}
 * names them by OID.
 */
final class Ltree {

  /** The most paths that {@code lca} takes without an array. */
  private static final int ANCESTOR_ARGUMENTS_MAX = 8;

  private static final KeptParses<PathPattern> PATTERNS = new KeptParses<>(PathPattern::parse);

  private static final KeptParses<BooleanFormula<LabelPattern>> CONDITIONS =
      new KeptParses<>(BooleanFormula::ofLabels);

  private Ltree() {}

  static void declare(FunctionList list) {
    comparison(list, "ltree_eq", order -> order == 0);
    comparison(list, "ltree_ne", order -> order != 0);
    comparison(list, "ltree_lt", order -> order < 0);
    comparison(list, "ltree_le", order -> order <= 0);
    comparison(list, "ltree_gt", order -> order > 0);
    comparison(list, "ltree_ge", order -> order >= 0);
    list.pure(
        "ltree_isparent",
        BOOL,
        Kernels.test((_, a, row) -> LabelPath.leadsTo(textAt(a, 0, row), textAt(a, 1, row))),
        LTREE,
        LTREE);
    list.pure(
        "ltree_risparent",
        BOOL,
        Kernels.test((_, a, row) -> LabelPath.leadsTo(textAt(a, 1, row), textAt(a, 0, row))),
        LTREE,
        LTREE);
    ScalarKernel joined =
        Kernels.toText(
            (_, a, row) ->
                joined(LabelPath.checked(textAt(a, 0, row)), LabelPath.checked(textAt(a, 1, row))));
    list.pure("ltree_addltree", LTREE, joined, LTREE, LTREE);
    list.pure("ltree_addtext", LTREE, joined, LTREE, TEXT);
    list.pure("ltree_textadd", LTREE, joined, TEXT, LTREE);
    searches(list, "ltq_regex", "ltq_rregex", LTREE, LQUERY, Ltree::fitting);
    searches(list, "lt_q_regex", "lt_q_rregex", LTREE, LQUERY_ARRAY, Ltree::fitting);
    searches(list, "ltxtq_exec", "ltxtq_rexec", LTREE, LTXTQUERY, Ltree::labelled);
    searches(list, "_ltree_isparent", "_ltree_r_isparent", LTREE_ARRAY, LTREE, Ltree::above);
    searches(list, "_ltree_risparent", "_ltree_r_risparent", LTREE_ARRAY, LTREE, Ltree::below);
    searches(list, "_ltq_regex", "_ltq_rregex", LTREE_ARRAY, LQUERY, Ltree::fitting);
    searches(list, "_lt_q_regex", "_lt_q_rregex", LTREE_ARRAY, LQUERY_ARRAY, Ltree::fitting);
    searches(list, "_ltxtq_exec", "_ltxtq_rexec", LTREE_ARRAY, LTXTQUERY, Ltree::labelled);
    first(list, "_ltree_extract_isparent", LTREE, Ltree::above);
    first(list, "_ltree_extract_risparent", LTREE, Ltree::below);
    first(list, "_ltq_extract_regex", LQUERY, Ltree::fitting);
    first(list, "_ltxtq_extract_exec", LTXTQUERY, Ltree::labelled);
    parts(list);
  }

  private static void parts(FunctionList list) {
    list.pure("nlevel", INT4, Kernels.toLong((_, a, row) -> labels(a, 0, row).size()), LTREE);
    list.pure(
        "subltree",
        LTREE,
        Kernels.toText(
            (_, a, row) -> between(labels(a, 0, row), intAt(a, 1, row), intAt(a, 2, row))),
        LTREE,
        INT4,
        INT4);
    list.pure("subpath", LTREE, Kernels.toText((_, a, row) -> subpath(a, row)), LTREE, INT4);
    list.pure("subpath", LTREE, Kernels.toText((_, a, row) -> subpath(a, row)), LTREE, INT4, INT4);
    list.pure("index", INT4, Kernels.toLong((_, a, row) -> index(a, row)), LTREE, LTREE);
    list.pure("index", INT4, Kernels.toLong((_, a, row) -> index(a, row)), LTREE, LTREE, INT4);
    list.pure(
        "text2ltree",
        LTREE,
        Kernels.toText((_, a, row) -> LabelPath.checked(textAt(a, 0, row))),
        TEXT);
    list.pure("ltree2text", TEXT, Kernels.identity(), LTREE);
    list.pure(
        "ltree_cmp",
        INT4,
        Kernels.toLong((_, a, row) -> Integer.signum(compare(a, row))),
        LTREE,
        LTREE);
    list.pure(
        "lca",
        LTREE,
        Kernels.toText((_, a, row) -> ancestor(values(LTREE_ARRAY, a, 0, row))),
        LTREE_ARRAY);
    for (int count = 2; count <= ANCESTOR_ARGUMENTS_MAX; count++) {
      list.pure(
          "lca",
          LTREE,
          Kernels.toText(
              (_, a, row) ->
                  ancestor(IntStream.range(0, a.length).mapToObj(i -> textAt(a, i, row)).toList())),
          Collections.nCopies(count, LTREE).toArray(SqlType[]::new));
    }
  }

  private static void comparison(FunctionList list, String name, IntPredicate test) {
    list.pure(name, BOOL, Kernels.test((_, a, row) -> test.test(compare(a, row))), LTREE, LTREE);
  }

  private static int compare(Vector[] a, int row) {
    return BytesVector.compare((BytesVector) a[0], row, (BytesVector) a[1], row);
  }

  /**
   * Declares whether any path is found by any query, with the paths first and with the queries
   * first.
   */
  private static void searches(
      FunctionList list,
      String name,
      String commuted,
      SqlType paths,
      SqlType queries,
      Function<String, Predicate<String>> search) {
    for (int side : new int[] {0, 1}) {
      ScalarKernel kernel =
          Kernels.test(
              1 - side,
              (a, row) -> Each.mapped(values(queries, a, 1 - side, row), search),
              (tests, a, row) ->
                  Each.any(
                      values(paths, a, side, row),
                      path -> Each.any(tests, test -> test.test(path))));
      list.pure(
          side == 0 ? name : commuted,
          BOOL,
          kernel,
          side == 0 ? paths : queries,
          side == 0 ? queries : paths);
    }
  }

  /** Declares the first path of an array that a query finds. */
  private static void first(
      FunctionList list, String name, SqlType query, Function<String, Predicate<String>> search) {
    list.pure(
        name,
        LTREE,
        Kernels.toText(
            (_, a, row) ->
                values(LTREE_ARRAY, a, 0, row).stream()
                    .filter(search.apply(textAt(a, 1, row)))
                    .findFirst()
                    .orElse(null)),
        LTREE_ARRAY,
        query);
  }

  private static Predicate<String> above(String descendant) {
    return path -> LabelPath.leadsTo(path, descendant);
  }

  private static Predicate<String> below(String ancestor) {
    return path -> LabelPath.leadsTo(ancestor, path);
  }

  private static Predicate<String> fitting(String query) {
    PathPattern pattern = PATTERNS.of(query);
    return path -> pattern.matches(LabelPath.labels(path));
  }

  private static Predicate<String> labelled(String query) {
    BooleanFormula<LabelPattern> condition = CONDITIONS.of(query);
    return path -> condition.holds(term -> Each.any(LabelPath.labels(path), term::matches));
  }

  /** The elements of an array, or a single value. */
  private static List<String> values(SqlType type, Vector[] a, int index, int row) {
    SqlType element = type.element();
    if (element == null) {
      return List.of(textAt(a, index, row));
    }
    ArrayValue array = IntArrays.withoutNulls(element, a[index], row);
    if (array.dimensions() > 1) {
      throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "array must be one-dimensional");
    }
    return IntStream.range(0, array.count())
        .mapToObj(((BytesVector) array.elements())::getString)
        .toList();
  }

  private static List<String> labels(Vector[] a, int index, int row) {
    return LabelPath.labels(textAt(a, index, row));
  }

  private static String joined(String left, String right) {
    return LabelPath.checked(left.isEmpty() || right.isEmpty() ? left + right : left + "." + right);
  }

  private static String between(List<String> labels, long start, long end) {
    if (start < 0 || start >= labels.size() || start > end) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid positions");
    }
    return String.join(".", labels.subList((int) start, (int) Math.min(end, labels.size())));
  }

  /** A negative offset counts from the end, and a negative length leaves labels off the end. */
  private static String subpath(Vector[] a, int row) {
    List<String> labels = labels(a, 0, row);
    long offset = intAt(a, 1, row);
    long start = offset < 0 ? labels.size() + offset : offset;
    long length = a.length > 2 ? intAt(a, 2, row) : labels.size();
    return between(labels, start, length < 0 ? labels.size() + length : start + length);
  }

  private static int index(Vector[] a, int row) {
    List<String> labels = labels(a, 0, row);
    List<String> wanted = labels(a, 1, row);
    int offset = a.length > 2 ? intAt(a, 2, row) : 0;
    int start = Math.clamp(offset < 0 ? labels.size() + offset : offset, 0, labels.size());
    int found =
        wanted.isEmpty()
            ? -1
            : Collections.indexOfSubList(labels.subList(start, labels.size()), wanted);
    return found < 0 ? -1 : start + found;
  }

  /**
   * The longest path that is a proper ancestor of all; null when one is empty, or there are none.
   */
  private static @Nullable String ancestor(List<String> paths) {
    if (paths.isEmpty() || paths.contains("")) {
      return null;
    }
    List<String> common = LabelPath.labels(paths.getFirst());
    for (String path : paths) {
      List<String> labels = LabelPath.labels(path);
      int count = 0;
      while (count < Math.min(common.size(), labels.size() - 1)
          && common.get(count).equals(labels.get(count))) {
        count++;
      }
      common = common.subList(0, count);
    }
    return String.join(".", common);
  }
}
