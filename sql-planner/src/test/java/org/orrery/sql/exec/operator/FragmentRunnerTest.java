package org.orrery.sql.exec.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.data.ByteSink;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.exec.FakeSession;
import org.orrery.sql.exec.FakeTables;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.fragment.Fragment;
import org.orrery.sql.exec.fragment.FragmentRun;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.function.FunctionRegistry;

/** The leader learns of a node's fault as such, and not as of a line that was lost. */
class FragmentRunnerTest {
  private static final FunctionRegistry BUILTINS = BuiltinFunctions.with(List.of());

  private static byte[] bytesOf(Object... values) {
    var sink = new ByteSink(64);
    List.of(values).forEach(new PortableWriter(sink, BUILTINS, UnaryOperator.identity())::write);
    return sink.toByteArray();
  }

  private static void assertFault(byte[] request) {
    var runner = new FragmentRunner(BUILTINS, Lab.pool(1 << 20), new FakeSession(), new SimClock());

    assertThatThrownBy(
            () ->
                runner.run(
                    ByteBuffer.wrap(request),
                    _ ->
                        _ -> {
                          throw new AssertionError("no piece was sent");
                        },
                    () -> false))
        .isInstanceOf(OrreryException.class)
        .hasMessageContaining("internal error, see that node's log");
  }

  @Test
  void requestThatCannotBeReadIsAFault() {
    assertFault(bytesOf("no fragment"));
  }

  @Test
  void exceptionOfTheJvmIsAFault() {
    List<SqlType> types = List.of(Lab.BOOL);
    var withoutItsRows =
        new Fragment(new PhysicalPlan.WorkTable(0, types), List.of(types), FormatSettings.DEFAULT);

    assertFault(
        bytesOf(
            bytesOf(withoutItsRows), new FragmentRun(List.of(), List.of(), 0, 0, 1 << 20, false)));
  }

  @Test
  void threadsThatHaveStoppedAreNoFault() {
    List<SqlType> types = List.of(Lab.BOOL);
    var scan = Lab.scan(FakeTables.schema(1, "t", List.of("a"), types), types, null);
    byte[] request =
        bytesOf(
            bytesOf(new Fragment(scan, List.of(), FormatSettings.DEFAULT)),
            new FragmentRun(List.of(), List.of(), 0, 0, 1 << 20, false),
            List.of());
    var runner = new FragmentRunner(BUILTINS, Lab.pool(1 << 20), new FakeSession(), new SimClock());

    assertThatThrownBy(
            () ->
                runner.run(
                    ByteBuffer.wrap(request),
                    _ -> {
                      throw new RejectedExecutionException();
                    },
                    () -> true))
        .hasMessageContaining("the node is shutting down");
  }
}
