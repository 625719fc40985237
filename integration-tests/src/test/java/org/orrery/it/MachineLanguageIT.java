package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.orrery.bench.process.OrreryServer;

/** A machine that speaks Persian, which has its own digits and decimal point. */
class MachineLanguageIT {
  @Test
  void numbersAreWrittenAsEverywhere() throws Exception {
    try (OrreryServer server =
            OrreryServer.startIn(Map.of("JAVA_TOOL_OPTIONS", "-Duser.language=fa"), "256m");
        Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute("SET log_min_duration_statement = 0");
      statement.execute("CREATE TABLE notes (note text)");

      assertThatThrownBy(() -> statement.execute("SELECT to_date('1-', 'YYYYMM')"))
          .hasMessageContaining("Field requires 4 characters, but only 2 remain.");
      await()
          .untilAsserted(
              () ->
                  assertThat(Files.readString(server.log()))
                      .containsPattern(" pid=[0-9]+ .* millis=[0-9]+\\.[0-9]+ text=CREATE TABLE"));
    }
  }
}
