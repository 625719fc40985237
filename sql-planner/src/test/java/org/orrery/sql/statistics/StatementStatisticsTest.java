package org.orrery.sql.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.sql.parser.lexer.QueryShape;

class StatementStatisticsTest {

  @Test
  void longTextsMakeRoomForEachOtherAndTheMostUsedStays() {
    var statistics = new StatementStatistics(0);
    String text = "x".repeat(QueryShape.CHARACTERS_MAX);
    for (int id = 1; id <= 1000; id++) {
      statistics.add(1, 1, new QueryShape(0, text), 1, 0, FileUse.NONE);
      statistics.add(1, 1, new QueryShape(id, text), 1, 0, FileUse.NONE);
    }

    int most = StatementStatistics.CHARACTERS_MAX / text.length();
    assertThat(statistics.all()).hasSizeBetween(most * 9 / 10, most);
    assertThat(statistics.all().values()).anyMatch(each -> each.counts().calls() == 1000);
  }
}
