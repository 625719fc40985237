package org.orrery.sql.function.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.orrery.data.ByteSink;
import org.orrery.sql.function.EvaluationContext;

/** Searches that take the product of two lengths look for a cancel, however short the text is. */
class LongSearchesTest {

  private static final byte[] TEXT = "a".repeat(5_000).getBytes(UTF_8);

  private final AtomicInteger checks = new AtomicInteger();
  private final EvaluationContext context =
      (EvaluationContext)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {EvaluationContext.class},
              (_, method, _) -> {
                assertThat(method.getName()).isEqualTo("checkCancelled");
                return checks.incrementAndGet();
              });

  @Test
  void likeWithLongPattern() {
    byte[] pattern = ("%" + "a_".repeat(1_000) + "b%").getBytes(UTF_8);
    var matcher = new LikeMatcher(context, false);

    assertThat(matcher.matches(TEXT, 0, TEXT.length, pattern, 0, pattern.length)).isFalse();
    assertThat(checks.get()).isBetween(2, 200);
  }

  @Test
  void translateWithLongList() {
    byte[] from = "b".repeat(2_000).getBytes(UTF_8);
    var sink = new ByteSink(0);

    TextFunctions.translate(context, TEXT, from, from, IntUnaryOperator.identity(), sink);

    assertThat(sink.toByteArray()).isEqualTo(TEXT);
    assertThat(checks.get()).isBetween(2, 200);
  }
}
