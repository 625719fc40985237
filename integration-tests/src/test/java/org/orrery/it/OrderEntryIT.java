package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.orrery.bench.orders.OrderEntry;
import org.orrery.bench.target.UrlTarget;

/** Sessions enter, pay and deliver orders in one warehouse, so they often wait for each other. */
class OrderEntryIT extends HypertableSession {
  @Test
  void theSumsOfAllTablesAgree() throws Exception {
    var entry = new OrderEntry(1, 150, 2_000);
    var target = new UrlTarget("orrery", subject().url());
    entry.load(target);
    execute("CHECKPOINT");
    var before = rows("SELECT count(*) FROM order_lines");

    entry.run(target, 4, Duration.ofSeconds(2), 1);

    assertThat(rows("SELECT count(*) FROM order_lines")).isNotEqualTo(before);
    assertThat(rows("SELECT rule FROM broken_rules")).isEmpty();
  }
}
