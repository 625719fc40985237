package org.orrery.sql.plan.bounds;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PrefixConditionTest {

  private static @Nullable String of(String pattern) {
    String prefix = PrefixCondition.LIKE.in(pattern);
    String high = PrefixCondition.after(prefix);
    return prefix.isEmpty() ? null : prefix + ".." + (high == null ? "" : high);
  }

  @Test
  void whatComesBeforeTheFirstWildcardBoundsTheStrings() {
    assertThat(of("abc%")).isEqualTo("abc..abd");
    assertThat(of("a_c")).isEqualTo("a..b");
    assertThat(of("abc")).isEqualTo("abc..abd");
    assertThat(of("%abc")).isNull();
    assertThat(of("")).isNull();
  }

  @Test
  void escapedWildcardsAreCharacters() {
    assertThat(of("a\\%b%")).isEqualTo("a%b..a%c");
    assertThat(of("a\\")).isNull();
  }

  @Test
  void theUpperBoundIsAStringToo() {
    assertThat(of("a\uD7FF%")).isEqualTo("a\uD7FF..a\uE000");
    assertThat(of("a\uDBFF\uDFFF%")).isEqualTo("a\uDBFF\uDFFF..b");
    assertThat(of("\uDBFF\uDFFF%")).isEqualTo("\uDBFF\uDFFF..");
  }
}
