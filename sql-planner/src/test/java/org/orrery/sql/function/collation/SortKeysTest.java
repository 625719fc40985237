package org.orrery.sql.function.collation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.array;
import static org.orrery.sql.function.Operand.text;

import com.ibm.icu.text.Collator;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.BytesVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Operand;

/** The bytes of keys are ordered as the collator orders their texts. */
class SortKeysTest {
  private static int order(SortKeys keys, Operand a, Operand b) {
    var values = new BytesVector(2);
    values.set(0, a.value());
    values.set(1, b.value());
    return Integer.signum(Arrays.compareUnsigned(keys.of(values, 0), keys.of(values, 1)));
  }

  @ParameterizedTest
  @CsvSource({"de, true", "sv, true", "und-u-ks-level1, false", "und-u-ks-level1, true"})
  void textsAndArraysAreOrderedByTheirKeys(String locale, boolean isDeterministic) {
    var collation = new Collation(locale, Collation.Letters.OF_LOCALE, isDeterministic);
    Collator collator = collation.collator();
    Comparator<String> byLanguage = collator::compare;
    Comparator<String> order =
        isDeterministic ? byLanguage.thenComparing(Comparator.naturalOrder()) : byLanguage;
    var ofTexts = new SortKeys(collation, BuiltinTypes.TEXT);
    var ofArrays = new SortKeys(collation, BuiltinTypes.TEXT_ARRAY);
    Draws.repeat(
        200,
        draws -> {
          List<String> a = draws.list(1, 3, () -> draws.word("aAäz ", 0, 2));
          List<String> b = draws.list(1, 3, () -> draws.word("aAäz ", 0, 2));

          assertThat(order(ofTexts, text(a.getFirst()), text(b.getFirst())))
              .isEqualTo(Integer.signum(order.compare(a.getFirst(), b.getFirst())));
          assertThat(order(ofArrays, array("text", a), array("text", b)))
              .isEqualTo(
                  Integer.signum(
                      Arrays.compare(a.toArray(String[]::new), b.toArray(String[]::new), order)));
        });
  }
}
