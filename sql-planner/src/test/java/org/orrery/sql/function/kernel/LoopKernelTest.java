package org.orrery.sql.function.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.FakeContext;

class LoopKernelTest {
  @Test
  void aFunctionGetsItsOwnLoopAfterManyRowsAndGivesTheSame() {
    var shared = new RowLoop.OfLong();
    var kernel = new LoopKernel<>(shared, value -> value + 7);
    var result = new LongVector(Batch.ROWS_MAX);

    assertThat(kernel.loopFor(LoopKernel.ROWS_BEFORE_COPY)).isSameAs(shared);
    kernel.evaluate(
        new FakeContext("UTC"),
        new Vector[] {new LongVector(Batch.ROWS_MAX)},
        null,
        Batch.ROWS_MAX,
        result);

    assertThat(result.values()).containsOnly(7);
    assertThat(kernel.loopFor(Batch.ROWS_MAX).getClass().isHidden()).isTrue();
    assertThat(kernel.loopFor(1)).isSameAs(shared);
  }

  @Test
  void everyLoopCanBeCopied() {
    assertThat(RowLoop.class.getDeclaredClasses())
        .isNotEmpty()
        .allMatch(loop -> Objects.requireNonNull(LoopKernel.copyOf(loop)).getClass().isHidden());
  }

  @Test
  void aLoopWithoutItsClassFileIsNotCopied() {
    RowLoop<?> copy =
        Objects.requireNonNull(LoopKernel.copyOf(RowLoop.class.getDeclaredClasses()[0]));
    assertThat(LoopKernel.copyOf(copy.getClass())).isNull();
  }
}
