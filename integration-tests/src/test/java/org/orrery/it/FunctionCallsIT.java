package org.orrery.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;
import org.postgresql.PGConnection;
import org.postgresql.fastpath.Fastpath;
import org.postgresql.fastpath.FastpathArg;
import org.postgresql.largeobject.LargeObject;
import org.postgresql.largeobject.LargeObjectManager;

/** The protocol's message FunctionCall, by which drivers read and write large objects. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("deprecation") // The driver has no other way to send the message.
class FunctionCallsIT {

  private final Subject subject = Subject.share();
  private final Connection connection = subject.connect();
  private final LargeObjectManager objects =
      connection.unwrap(PGConnection.class).getLargeObjectAPI();
  private final Fastpath calls = connection.unwrap(PGConnection.class).getFastpathAPI();

  FunctionCallsIT() throws SQLException {
    subject.execute(
        "CREATE TABLE notes (n int CHECK (n > 0))",
        "CREATE FUNCTION note(n int) RETURNS int LANGUAGE sql AS 'INSERT INTO notes VALUES (n)"
            + " RETURNING n'");
  }

  @AfterEach
  void leaveBlock() throws SQLException {
    if (!connection.getAutoCommit()) {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  @AfterAll
  void close() throws SQLException {
    connection.close();
    subject.close();
  }

  @Test
  void aLargeObjectIsWrittenSoughtAndCut() throws SQLException {
    var bytes = new byte[100_000];
    new Random(1).nextBytes(bytes);
    connection.setAutoCommit(false);
    long oid = objects.createLO();
    try (LargeObject object = objects.open(oid)) {
      object.write(bytes);
      object.seek64(70_000, LargeObject.SEEK_SET);
      object.write("changed".getBytes(UTF_8));
      object.truncate64(70_010);
    }
    connection.commit();

    try (LargeObject object = objects.open(oid, LargeObjectManager.READ)) {
      assertThat(object.size64()).isEqualTo(70_010);
      assertThat(bytes).startsWith(object.read(70_000));
      assertThat(object.read(100)).hasSize(10).startsWith("changed".getBytes(UTF_8));
      assertThat(object.read(100)).isEmpty();
    }
  }

  @Test
  void aCallOutsideABlockIsATransaction() throws SQLException {
    assertThat(calls.getInteger(named("note(int)"), arguments(7))).isEqualTo(7);
    assertFails("23514", named("note(int)"), arguments(-1));

    try (Connection other = subject.connect()) {
      assertThat(RowSet.of(other, "TABLE notes").rows()).containsExactly(List.of("7"));
    }
  }

  @Test
  void aFailedCallFailsItsBlock() throws SQLException {
    String division = named("int4div(int, int)");
    connection.setAutoCommit(false);

    assertFails("22012", division, arguments(1, 0));
    assertFails("25P02", division, arguments(4, 2));
    connection.rollback();

    assertThat(calls.getInteger(division, arguments(4, 2))).isEqualTo(2);
  }

  @Test
  void aResultMayBeNull() throws SQLException {
    assertThat(calls.fastpath(named("pg_get_indexdef(oid)"), arguments(0))).isNull();
  }

  @Test
  void wrongCallsAreRefused() throws SQLException {
    calls.addFunction("missing", 1);

    assertFails("42883", "missing", arguments());
    assertFails("08P01", named("int4abs(int)"), arguments(1, 2));
    assertFails("22P03", named("int2abs(int2)"), arguments(1));
  }

  private void assertFails(String state, String function, FastpathArg[] arguments) {
    assertThatThrownBy(() -> calls.fastpath(function, arguments))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  /** Tells the driver the OID of a function. */
  private String named(String signature) throws SQLException {
    RowSet oid = RowSet.of(connection, "SELECT '%s'::regprocedure::oid".formatted(signature));
    calls.addFunction(
        signature,
        Integer.parseUnsignedInt(Objects.requireNonNull(oid.rows().getFirst().getFirst())));
    return signature;
  }

  private static FastpathArg[] arguments(int... values) {
    return Arrays.stream(values).mapToObj(FastpathArg::new).toArray(FastpathArg[]::new);
  }
}
