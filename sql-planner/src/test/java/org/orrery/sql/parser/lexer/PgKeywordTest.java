package org.orrery.sql.parser.lexer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.data.form.QuotedNames;

/** The parser and the writer of names agree about key words. */
class PgKeywordTest {

  @Test
  void aKeyWordIsQuotedUnlessItIsUnreserved() {
    for (PgKeyword keyword : PgKeyword.values()) {
      String word = keyword.word();
      assertThat(QuotedNames.of(word))
          .isEqualTo(keyword.category() == PgKeyword.Category.UNRESERVED ? word : '"' + word + '"');
    }
  }
}
