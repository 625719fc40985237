package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.Meanwhile;
import org.orrery.it.harness.Subject;

/** Sessions that write under an exclusion constraint at the same moment. */
@Timeout(120)
class BookingsIT {

  private static final int WRITERS = 4;
  private static final int ROUNDS = 100;
  private static final String BOOKINGS =
      "CREATE EXTENSION btree_gist; CREATE TABLE b (room int, during int4range,"
          + " EXCLUDE USING gist (room WITH =, during WITH &&))";

  /** What a writer does in a round. */
  private interface Turn {
    void take(Statement statement, int writer, int round) throws SQLException;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ON CONFLICT DO NOTHING"})
  void oneOfOverlappingBookingsIsKept(String clause) throws SQLException {
    Turn book =
        (statement, writer, round) -> {
          int start = 10 * round + writer;
          try {
            statement.execute(
                "INSERT INTO b VALUES (1, '[%d,%d)')".formatted(start, start + WRITERS) + clause);
          } catch (SQLException e) {
            assertThat(clause).isEmpty();
            assertThat(e.getSQLState()).isEqualTo("23P01");
          }
        };
    assertThat(race(book)).isEqualTo(ROUNDS);
  }

  @Test
  void bookingsOfTheSameRoomsInAnyOrderMeetNoDeadlock() throws SQLException {
    Turn book =
        (statement, writer, round) -> {
          int start = WRITERS * round + writer;
          statement.execute("BEGIN");
          for (int room : List.of(writer % 2, 1 - writer % 2)) {
            statement.execute(
                "INSERT INTO b VALUES (%d, '[%d,%d)')".formatted(room, start, start + 1));
          }
          statement.execute("COMMIT");
        };
    assertThat(race(book)).isEqualTo(2 * WRITERS * ROUNDS);
  }

  /** Lets all writers begin each round together; returns how many rows the table has then. */
  private static long race(Turn turn) throws SQLException {
    try (Subject subject = Subject.share();
        Connection connection = subject.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(BOOKINGS);
      var start = new Phaser(WRITERS);
      IntStream.range(0, WRITERS)
          .mapToObj(writer -> Meanwhile.ask(() -> write(subject, writer, start, turn)))
          .toList()
          .forEach(CompletableFuture::join);
      try (ResultSet rows = statement.executeQuery("SELECT count(*) FROM b")) {
        assertThat(rows.next()).isTrue();
        return rows.getLong(1);
      }
    }
  }

  private static boolean write(Subject subject, int writer, Phaser start, Turn turn)
      throws SQLException {
    try (Connection connection = subject.connect();
        Statement statement = connection.createStatement()) {
      for (int round = 0; round < ROUNDS; round++) {
        start.arriveAndAwaitAdvance();
        turn.take(statement, writer, round);
      }
      return true;
    } finally {
      start.arriveAndDeregister();
    }
  }
}
