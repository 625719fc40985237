package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.FLOAT4;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TEXT_ARRAY;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.doubleAt;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.text.SimilarityLimit;

/**
 * {@code pg_trgm}: likeness of texts. The functions of its operators come first: {@code
 * operator.tsv} names them by OID.
 */
final class PgTrgm {

  private static final List<FunctionList.Parameter> TWO =
      List.of(required("", TEXT), required("", TEXT));

  private PgTrgm() {}

  /** How much alike two texts are. */
  @FunctionalInterface
  private interface Likeness {
    float of(TrigramSimilarity texts, EvaluationContext context);
  }

  /** The likeness of a row's arguments, in their order or exchanged, for the rows of one batch. */
  private static Kernels.RowToDouble ofRows(Likeness likeness, boolean isExchanged) {
    var texts = new TrigramSimilarity();
    int first = isExchanged ? 1 : 0;
    return (context, a, row) -> likeness.of(texts.of(a[first], a[1 - first], row), context);
  }

  static void declare(FunctionList list) {
    Likeness similarity = (texts, _) -> texts.ofWhole();
    Likeness word = (texts, context) -> texts.ofPart(false, new CancelCheck(context));
    Likeness strict = (texts, context) -> texts.ofPart(true, new CancelCheck(context));
    operators(list, "similarity", similarity, SimilarityLimit.WHOLE);
    operators(list, "word_similarity", word, SimilarityLimit.WORD);
    operators(list, "strict_word_similarity", strict, SimilarityLimit.STRICT_WORD);
    number(list, "similarity", similarity);
    number(list, "word_similarity", word);
    number(list, "strict_word_similarity", strict);
    list.strict(
        "show_trgm",
        List.of(required("", TEXT)),
        TEXT_ARRAY,
        Volatility.IMMUTABLE,
        Kernels.rows((_, a, row, result) -> show((BytesVector) a[0], (BytesVector) result, row)));
    list.strict(
        "show_limit",
        List.of(),
        FLOAT4,
        Volatility.STABLE,
        Kernels.toDouble((context, _, _) -> (float) SimilarityLimit.WHOLE.in(context)));
    list.strict(
        "set_limit",
        List.of(required("", FLOAT4)),
        FLOAT4,
        Volatility.VOLATILE,
        Kernels.toDouble((context, a, row) -> setLimit(context, doubleAt(a, 0, row))));
  }

  /** The functions of an operator and of its distance, then the same with operands exchanged. */
  private static void operators(
      FunctionList list, String name, Likeness likeness, SimilarityLimit limit) {
    for (boolean isExchanged : new boolean[] {false, true}) {
      if (isExchanged && name.equals("similarity")) {
        return;
      }
      String suffix = isExchanged ? "_commutator_op" : "_op";
      list.strict(
          name + suffix,
          TWO,
          BOOL,
          Volatility.STABLE,
          Kernels.forBatch(
              context -> {
                Kernels.RowToDouble of = ofRows(likeness, isExchanged);
                float least = (float) limit.in(context);
                return Kernels.test((_, a, row) -> of.apply(context, a, row) >= least);
              }));
      list.strict(
          name + distanceSuffix(name, isExchanged),
          TWO,
          FLOAT4,
          Volatility.IMMUTABLE,
          Kernels.forBatch(
              context -> {
                Kernels.RowToDouble of = ofRows(likeness, isExchanged);
                return Kernels.toDouble((_, a, row) -> (float) (1.0 - of.apply(context, a, row)));
              }));
    }
  }

  private static String distanceSuffix(String name, boolean isExchanged) {
    return name.equals("similarity") ? "_dist" : isExchanged ? "_dist_commutator_op" : "_dist_op";
  }

  private static void number(FunctionList list, String name, Likeness likeness) {
    list.strict(
        name,
        TWO,
        FLOAT4,
        Volatility.IMMUTABLE,
        Kernels.forBatch(_ -> Kernels.toDouble(ofRows(likeness, false))));
  }

  private static void show(BytesVector texts, BytesVector result, int row) {
    var trigrams = new TextTrigrams();
    trigrams.read(texts, row);
    int count = trigrams.distinctCount();
    Vector elements = Vector.allocate(TEXT.kind(), Math.max(1, count));
    for (int i = 0; i < count; i++) {
      elements.set(i, trigrams.text(i).getBytes(StandardCharsets.UTF_8));
    }
    ArrayValue.of(TEXT, elements, count).store(result, row);
  }

  private static double setLimit(EvaluationContext context, double limit) {
    context
        .session(SessionSettings.class)
        .set("pg_trgm.similarity_threshold", Float.toString((float) limit), false);
    return limit;
  }
}
