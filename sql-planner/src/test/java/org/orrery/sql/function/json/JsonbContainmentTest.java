package org.orrery.sql.function.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.BytesVector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.CancelCheck;

/** Containment of arrays takes the product of their lengths. */
class JsonbContainmentTest {

  @Test
  void aCancelEndsTheComparisonOfLongArrays() {
    var cancelled =
        (EvaluationContext)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {EvaluationContext.class},
                (_, _, _) -> {
                  throw new CancellationException();
                });
    byte[] text = IntStream.range(0, 2_000).boxed().toList().toString().getBytes(UTF_8);
    var array = new BytesVector(1);
    array.setBytes(0, text, 0, text.length);
    var containment = new JsonbContainment(new CancelCheck(cancelled));

    assertThatThrownBy(() -> containment.contains(array, array, 0))
        .isInstanceOf(CancellationException.class);
  }
}
