package org.orrery.pgwire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** A client hears nothing of a commit before its answer is released. */
class HeldAnswersTest {

  @Test
  void theNextRequestWaitsForTheReleaseAndIsAnsweredInOrder() throws Exception {
    try (var server = new TestServer();
        RawClient client = server.raw()) {
      client.login();
      client.send(RawClient.query("hold"));
      client.send(RawClient.query("series 2"));
      // The answer that was left behind, and the session with its next request.
      Eventually.holds(() -> server.backend.release.getNumberOfDependents() == 2);
      assertThat(server.backend.rowsProduced).isZero();

      server.backend.release.complete(true);

      assertThat(RawClient.tags(client.untilReady())).isEqualTo("CZ");
      assertThat(RawClient.tags(client.untilReady())).isEqualTo("TDDCZ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hold", "hold; series 1000", "hold; notice hello", "hold; fail 1"})
  void anAnswerThatIsNeverReleasedIsDroppedAndTheSessionEnds(String sql) throws Exception {
    try (var server = new TestServer();
        RawClient client = server.raw()) {
      client.login();
      client.send(RawClient.query(sql));
      Eventually.holds(() -> server.backend.release.getNumberOfDependents() > 0);

      server.backend.release.completeExceptionally(
          OrreryException.of(SqlState.TRANSACTION_RESOLUTION_UNKNOWN, "unknown"));

      RawClient.Reply reply = client.read();
      assertThat(reply.tag()).isEqualTo('E');
      assertThat(new String(reply.body(), UTF_8)).contains("FATAL", "08007");
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  @Test
  void theSessionOfAClientThatLeavesIsClosedOnlyAfterTheRelease() throws Exception {
    try (var server = new TestServer()) {
      try (RawClient client = server.raw()) {
        client.login();
        client.send(RawClient.query("hold"));
      }
      Eventually.holds(() -> server.backend.release.getNumberOfDependents() == 2);
      assertThat(server.backend.openSessions).hasValue(1);

      server.backend.release.complete(true);

      Eventually.holds(() -> server.backend.openSessions.get() == 0);
      Eventually.holds(() -> server.server().outbound().bytes() == 0);
    }
  }
}
