package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.WatchedCatalog;
import org.orrery.sql.session.StatementPlanner;

/** Which definitions a plan outlives. Each call of {@link TestEngine#run} is a new session. */
class LastingPlansTest {

  private TestEngine engine;
  private int plannings;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    engine = TestEngine.around(directory, this::counted);
    assertThat(
            engine.run(
                """
                CREATE TABLE devices (id serial PRIMARY KEY, name text);
                CREATE TABLE readings (time timestamptz NOT NULL, device int REFERENCES devices, v int);
                SELECT true FROM create_hypertable('readings', 'time');
                CREATE TABLE other (n int);
                CREATE FUNCTION named(int) RETURNS text STABLE LANGUAGE sql AS 'SELECT name FROM devices WHERE id = $1';
                INSERT INTO devices (name) VALUES ('a')\
                """))
        .containsExactly("t");
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private StatementPlanner counted(StatementPlanner planner) {
    InvocationHandler counting =
        (_, method, arguments) -> {
          plannings += Set.of("plan", "latePart").contains(method.getName()) ? 1 : 0;
          try {
            return method.invoke(planner, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    Class<?>[] types = {StatementPlanner.class};
    return (StatementPlanner) Proxy.newProxyInstance(types[0].getClassLoader(), types, counting);
  }

  private int planningsOf(String statements) {
    int before = plannings;
    assertThat(engine.run(statements)).allMatch(line -> line.length() < 5);
    return plannings - before;
  }

  @Test
  void definitionsOfOtherObjectsLeavePlansAlone() {
    String work =
        """
        INSERT INTO devices (name) VALUES ('b');
        SELECT count(*) FROM readings r JOIN devices d ON d.id = r.device WHERE d.name = 'a';
        UPDATE readings SET v = v + 1 WHERE device = 1; SELECT named(id) FROM devices WHERE false\
        """;
    assertThat(planningsOf(work)).isPositive();

    for (String definition :
        List.of(
            "CREATE TEMP TABLE devices (n serial PRIMARY KEY)",
            "TRUNCATE other",
            "ALTER TABLE other ADD m int; CREATE INDEX ON other (m)",
            "CREATE SCHEMA s; CREATE VIEW s.devices AS SELECT 1",
            "DROP TABLE other")) {
      assertThat(engine.run(definition)).isEmpty();
      assertThat(planningsOf(work)).as(definition).isZero();
    }
  }

  @Test
  void writesToManyPartitionsOutliveOtherDefinitions() {
    engine.run(
        """
        CREATE TABLE parted (n int, v int) PARTITION BY LIST (n);
        DO $$ BEGIN FOR i IN 1..100 LOOP
          EXECUTE format('CREATE TABLE p%s PARTITION OF parted FOR VALUES IN (%s)', i, i);
        END LOOP; END $$\
        """);
    String work =
        "INSERT INTO parted VALUES (7, 1); UPDATE parted SET v = 2; DELETE FROM parted WHERE n = 7";
    assertThat(planningsOf(work)).isPositive();

    engine.run("CREATE TEMP TABLE unrelated ()");
    assertThat(planningsOf(work)).isZero();

    engine.run("ALTER TABLE p7 ADD CHECK (v > 1)");
    assertThat(engine.run(work).getLast()).startsWith("23514");
  }

  @Test
  void aRowTypeLastsAsLongAsItsTableIsUnchanged() {
    String query = "SELECT (jsonb_populate_record(NULL::other, '{}')).*";
    assertThat(planningsOf(query)).isPositive();

    engine.run("CREATE TEMP TABLE unrelated ()");
    assertThat(planningsOf(query)).isZero();

    engine.run("ALTER TABLE other ADD m int");
    assertThat(engine.run(query).getFirst().split("\\|", -1)).hasSize(2);
  }

  @Test
  void aLoopOfDefinitionsPlansItsOtherStatementsOnce() {
    String loop =
        """
        DO $$ DECLARE d record; BEGIN
          FOR i IN 1..%d LOOP
            EXECUTE format('CREATE TEMP TABLE t%%s (n int)', i);
            SELECT * INTO d FROM devices WHERE id = 1;
            INSERT INTO readings SELECT '2026-01-01', d.id, length(named(d.id));
          END LOOP;
          TRUNCATE readings;
        END $$\
        """;

    assertThat(planningsOf(loop.formatted(10))).isEqualTo(planningsOf(loop.formatted(2)));
  }

  @Test
  void aTableThatHasGrownIsPlannedAnewAfterAnyDefinition() {
    String count = "SELECT count(*) FROM other;";
    String load = "INSERT INTO other SELECT generate_series(1, 100); COMMIT;";

    assertThat(planningsOf(count + load + "CREATE TABLE unrelated ();" + count)).isEqualTo(3);
  }

  @Test
  void namesThatLockNothingAreLookedUpAgain() {
    String query = "SELECT 'other'::regclass::text, (NULL::other).*";
    String name = "SELECT relname FROM pg_class WHERE oid = 'other'::regclass";
    assertThat(engine.run(query)).hasSize(1);
    assertThat(engine.run(name)).containsExactly("other");

    engine.run("DROP TABLE other");
    assertThat(engine.run(name)).containsExactly("42P01 relation \"other\" does not exist");

    engine.run("CREATE TABLE other (a int, b int)");
    assertThat(engine.run(name)).containsExactly("other");
    assertThat(engine.run(query).getFirst().split("\\|", -1)).hasSize(3);
  }

  @Test
  void aNewObjectEarlierInThePathHidesAnOldOne() {
    String query = "SET search_path = s, public; SELECT count(*) FROM devices";
    assertThat(engine.run(query)).containsExactly("1");

    engine.run("CREATE SCHEMA s; CREATE TABLE s.devices ()");
    assertThat(engine.run(query)).containsExactly("0");
  }

  @Test
  void whatIsAttachedToATableCounts() {
    String insert = "INSERT INTO other VALUES (7) RETURNING n";
    assertThat(engine.run(insert)).containsExactly("7");

    engine.run("TRUNCATE other; " + insert + "; DELETE FROM other");
    engine.run("ALTER TABLE other ADD FOREIGN KEY (n) REFERENCES devices");
    assertThat(engine.run(insert).getLast()).startsWith("23503");

    engine.run("CREATE RULE r AS ON INSERT TO other DO INSTEAD NOTHING");
    assertThat(engine.run(insert).getLast()).startsWith("0A000");
  }

  @Test
  void theWatchedCatalogPassesOnAllThatTheRealOneAnswersItself() throws NoSuchMethodException {
    for (Method each : Catalog.class.getMethods()) {
      if (!isDefault(CatalogValue.class, each)) {
        assertThat(isDefault(WatchedCatalog.class, each)).as(each.toString()).isFalse();
      }
    }
  }

  private static boolean isDefault(Class<?> type, Method method) throws NoSuchMethodException {
    return type.getMethod(method.getName(), method.getParameterTypes()).isDefault();
  }
}
