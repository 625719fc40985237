package org.orrery.sql.exec.spread;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When the help of other nodes pays. */
class SampleTest {
  private static final long MILLI = 1_000_000;

  private static Sample tenth(long blocks, long millis) {
    return new Sample(blocks, millis * MILLI, 0.1, Long.MAX_VALUE);
  }

  @Test
  void fewGroupsPayAtOnce() {
    assertThat(tenth(128, 0).paysForGroups(8_000)).isTrue();
    assertThat(tenth(128, 0).paysForGroups(9_000)).isFalse();
  }

  @Test
  void costlyRowsPayForManyGroupsOnceTheirTimeTells() {
    assertThat(tenth(128, 10).paysForGroups(100_000)).isFalse();
    assertThat(tenth(128, 30).paysForGroups(100_000)).isTrue();
    assertThat(tenth(128, 30).paysForGroups(1_000_000)).isFalse();
  }

  @Test
  void rowsMustFitIntoTheAnswers() {
    assertThat(new Sample(128, MILLI, 0.1, 500).paysForRows(500)).isTrue();
    assertThat(new Sample(128, MILLI, 0.1, 500).paysForRows(501)).isFalse();
  }

  @Test
  void largeTablesNeedALongSampleAndALongRest() {
    long delay = Sample.delayNanos(10_000_000, 2);

    assertThat(tenth(128, 10).tellsOf(delay)).isFalse();
    assertThat(tenth(128, 60).tellsOf(delay)).isTrue();
    assertThat(tenth(128, 60).paysAfter(delay)).isTrue();
    assertThat(new Sample(128, 60 * MILLI, 0.5, 0).paysAfter(delay)).isFalse();
  }

  @Test
  void aRestOfUnknownSizeOrNoTablesAlwaysPay() {
    assertThat(new Sample(128, MILLI, 0, 0).paysAfter(1_000 * MILLI)).isTrue();
    assertThat(new Sample(128, MILLI, 1, 0).paysAfter(0)).isTrue();
  }
}
