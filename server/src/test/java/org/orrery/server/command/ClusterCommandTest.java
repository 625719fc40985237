package org.orrery.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code orrery cluster}, with processes that stand in for the nodes. */
@Timeout(120)
class ClusterCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter error = new StringWriter();

  /** Logs its arguments, and ends. */
  static final class Brief {
    private Brief() {}

    public static void main(String[] arguments) {
      System.err.println(String.join(" ", arguments));
      System.out.println(ServerCommand.READY + "its port");
    }
  }

  /** Node b is refused; the others would wait for it for ever. */
  static final class OneRefused {
    private OneRefused() {}

    public static void main(String[] arguments) throws InterruptedException {
      if (List.of(arguments).contains("b")) {
        System.err.println("the port is taken");
      } else {
        System.out.println(ServerCommand.READY + "its port");
        new CountDownLatch(1).await();
      }
    }
  }

  private int run(Class<?> program, String... arguments) {
    return new CommandLine(new ClusterCommand(program))
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(error, true))
        .setExecutionExceptionHandler(
            (exception, commands, _) -> {
              commands.getErr().println(exception.getMessage());
              return 1;
            })
        .execute(arguments);
  }

  @Test
  void eachNodeGetsItsPortsAndLogsBehindItsName() {
    int exitCode = run(Brief.class, "-n", "3", "-D", "here");

    assertThat(exitCode).isZero();
    assertThat(out.toString().lines().filter(line -> line.startsWith("orrery ready"))).hasSize(3);
    assertThat(error.toString().lines())
        .contains(
            "b: -D here/b -p 5433 -c orrery.http_port=8433 --node b"
                + " --peers a=127.0.0.1:7432,b=127.0.0.1:7433,c=127.0.0.1:7434");
  }

  @Test
  void aNodeThatDoesNotStartEndsTheOthers() {
    int exitCode = run(OneRefused.class);

    assertThat(exitCode).isOne();
    assertThat(error.toString())
        .containsSubsequence("b: the port is taken", "could not start node \"b\"");
  }

  @ParameterizedTest
  @CsvSource({"-n,2,at least 3", "-n,16,at most 15", "-p,0,1 and 62533", "-p,62534,1 and 62533"})
  void wrongOptionsStartNothing(String option, String value, String message) {
    int exitCode = run(Brief.class, option, value);

    assertThat(exitCode).isOne();
    assertThat(error.toString()).contains(message);
    assertThat(out.toString()).isEmpty();
  }
}
