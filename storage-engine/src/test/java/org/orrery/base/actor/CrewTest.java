package org.orrery.base.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

class CrewTest {
  @Test
  void theCallerDoesNotWaitForThreadsThatAreBusy() {
    var neverRun = new ArrayList<Runnable>();
    var done = new ArrayList<Integer>();

    new Crew(neverRun::add, () -> 3).deal(3, done::add);
    neverRun.forEach(Runnable::run);

    assertThat(done).containsExactly(0, 1, 2);
  }

  @Test
  void aFailureIsThrownOnceAllWorkHasEnded() {
    Set<Integer> done = ConcurrentHashMap.newKeySet();
    var crew = new Crew(ForkJoinPool.commonPool(), () -> 4);

    assertThatThrownBy(() -> crew.deal(4, number -> done.add(6 / number)))
        .isInstanceOf(ArithmeticException.class);
    assertThat(done).containsExactlyInAnyOrder(6, 3, 2);
  }
}
