package org.orrery.sql.exec.rows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;

class PagedColumnTest {
  @Test
  void runsOfLongStringsShareOneDictionaryAndKeepTheirNulls() {
    var page = new BytesVector(2);
    page.setString(0, "x".repeat(100_000));
    page.setNull(1);
    var column = new PagedColumn(new Vector[] {page}, 2, null);
    var batches = new BytesVector[3];

    for (int i = 0; i < batches.length; i++) {
      batches[i] = new BytesVector(Batch.ROWS_MAX);
      column.copyRuns(new int[] {1, 0}, new int[] {0, 70}, 2, Batch.ROWS_MAX, batches[i]);
    }

    assertThat(batches[0].dictionary()).isNull();
    assertThat(batches[2].dictionary()).isNotNull().isSameAs(batches[1].dictionary());
    for (BytesVector batch : batches) {
      assertThat(batch.isNull(69)).isTrue();
      assertThat(batch.get(Batch.ROWS_MAX - 1)).isEqualTo(page.get(0));
    }
  }
}
