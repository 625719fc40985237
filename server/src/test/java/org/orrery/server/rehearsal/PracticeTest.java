package org.orrery.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemFileStore;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingSource;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.server.config.BuildInfo;
import org.orrery.server.config.ServerConfig;
import org.orrery.server.engine.SqlEngine;

class PracticeTest {

  private static ServerConfig config(Path directory) throws IOException {
    var registry = SettingsRegistry.standard(new ServerFacts("0.1.0", "UTC", ""));
    var settings =
        ServerSettings.at(
            registry,
            Map.of(SettingSource.COMMAND_LINE, Map.of("default_transaction_read_only", "on")));
    return new ServerConfig(
        directory.toString(),
        SystemFileStore.at(directory),
        settings,
        null,
        BuildInfo.current(),
        () -> {});
  }

  @Test
  void allStatementsRunWhateverTheServersSettingsAndLeaveNoFile(@TempDir Path directory)
      throws IOException {
    Files.createDirectory(directory.resolve(SqlEngine.TEMPORARY));
    try (var practice = new Practice(config(directory), new SystemClock(), () -> false)) {
      assertThat(practice.practise(1, 2)).isGreaterThan(30);
    }

    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(directory.resolve(SqlEngine.TEMPORARY));
    }
  }

  @Test
  void aStandbyStartsNothingMoreOnceItsTurnIsRefused(@TempDir Path directory) throws IOException {
    var turns = new AtomicInteger();

    Standby.rehearse(config(directory), new Practice.NoNodes(), () -> turns.incrementAndGet() < 2);

    assertThat(turns).as("the first engine, its first statement, the second engine").hasValue(3);
  }

  @Test
  void aPracticeThatWaitsForClientsEndsWhenItIsClosed(@TempDir Path directory) throws IOException {
    var practice = new AtomicReference<Practice>();
    BooleanSupplier isBusy =
        () -> {
          Objects.requireNonNull(practice.get()).close();
          return true;
        };
    practice.set(new Practice(config(directory), new SystemClock(), isBusy));

    assertThat(Objects.requireNonNull(practice.get()).practise(1, 1)).isZero();
  }
}
