package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.sql.exec.PlanMeasures.NodeWork;

class PlanMeasuresTest {

  @Test
  void aScanThatRunsRepeatedlyHasOneSumForEachNodeAndRefusal() {
    var scan = new PlanMeasures.Measure();

    for (int loop = 0; loop < 3; loop++) {
      scan.add(new NodeWork("b", 1, 10, 100, 0, null));
      scan.add(new NodeWork("a", 2, 20, 200, 7, null));
      scan.add(new NodeWork("a", 1, 0, 0, 0, "no answer in time"));
      scan.add(new NodeWork(null, 0, 0, 0, 0, "type mood is not built in"));
    }

    assertThat(scan.nodes())
        .containsExactly(
            new NodeWork("b", 3, 30, 300, 0, null),
            new NodeWork("a", 6, 60, 600, 21, null),
            new NodeWork("a", 3, 0, 0, 0, "no answer in time"),
            new NodeWork(null, 0, 0, 0, 0, "type mood is not built in"));
  }
}
