package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.ReadWaits;
import org.orrery.base.seam.system.SystemFileStore;

/** A statement's timeout ends its wait for a segment whose keepers do not answer. */
class HangingKeepersTest {

  private static final List<String> STATEMENTS =
      List.of(
          "SELECT sum(v) FROM t",
          "SELECT v FROM t FOR UPDATE",
          "UPDATE t SET v = 0",
          "DELETE FROM t WHERE v = 7",
          "INSERT INTO t VALUES (5, 0) ON CONFLICT (k) DO UPDATE SET v = 0",
          "CREATE TABLE other AS SELECT * FROM t",
          "CREATE INDEX ON t (v)",
          "ALTER TABLE t ADD CHECK (v % 1000 >= 0)",
          "ANALYZE t");

  private volatile boolean isHanging;
  private volatile boolean isUncancelled;

  @Test
  void noStatementWaitsBeyondItsTimeout(@TempDir Path directory) throws IOException {
    try (var engine = new TestEngine(directory)) {
      var _ =
          engine.run(
              """
              CREATE TABLE t (k int PRIMARY KEY, v int);
              INSERT INTO t SELECT k, k FROM generate_series(1, 100) k
              """);
      assertThat(engine.run("CHECKPOINT")).isEmpty();
    }
    try (var engine = TestEngine.on(hanging(SystemFileStore.at(directory)))) {
      isHanging = true;
      for (String statement : STATEMENTS) {
        assertThat(engine.run("SET statement_timeout = 200; " + statement))
            .as(statement)
            .containsExactly("57014 canceling statement due to statement timeout");
        assertThat(isUncancelled).as(statement).isFalse();
      }
      isHanging = false;

      assertThat(engine.run("UPDATE t SET v = v + 1; SELECT sum(v) FROM t"))
          .containsExactly("5150");
    }
  }

  private FileStore hanging(FileStore files) {
    return (FileStore)
        Proxy.newProxyInstance(
            FileStore.class.getClassLoader(),
            new Class<?>[] {FileStore.class},
            (_, method, arguments) -> {
              if (isHanging
                  && method.getName().equals("open")
                  && arguments[0] instanceof Path file
                  && file.toString().endsWith(".oseg")) {
                var answer = new CompletableFuture<>().orTimeout(20, TimeUnit.SECONDS);
                if (!ReadWaits.isCancelledBefore(answer) && answer.isDone()) {
                  isUncancelled = true;
                }
                throw DiskErrors.unreachable(file, "");
              }
              try {
                return method.invoke(files, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }
}
