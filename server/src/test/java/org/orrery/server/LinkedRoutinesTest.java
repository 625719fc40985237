package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;

/** A definition makes callable anew only the routines that it concerns. */
class LinkedRoutinesTest {

  private TestEngine engine;

  @BeforeEach
  void createFunctions(@TempDir Path directory) throws IOException {
    engine = new TestEngine(directory);
    run("CREATE SCHEMA kit");
    run("CREATE TABLE device (id int)");
    run("CREATE FUNCTION kit.of_row(device) RETURNS int LANGUAGE sql AS 'SELECT 1'");
    run("CREATE FUNCTION kit.of_number(int) RETURNS int LANGUAGE sql AS 'SELECT 1'");
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void anotherTableLeavesTheRegistry() {
    FunctionRegistry before = functions();

    run("CREATE TABLE other (id int)");

    assertThat(functions()).isSameAs(before);
  }

  @Test
  void anotherFunctionLeavesTheFunctions() {
    FunctionDef ofRow = function("of_row");

    run("CREATE FUNCTION other() RETURNS int LANGUAGE sql AS 'SELECT 1'");

    assertThat(function("of_row")).isSameAs(ofRow);
  }

  @Test
  void aChangedTableReachesOnlyTheFunctionsOfItsRows() {
    FunctionDef ofNumber = function("of_number");

    run("ALTER TABLE device RENAME id TO serial_number");

    assertThat(function("of_row").argumentTypes().getFirst().attributes())
        .extracting(SqlType.Attribute::name)
        .containsExactly("serial_number");
    assertThat(function("of_number")).isSameAs(ofNumber);
  }

  @Test
  void aRenamedSchemaReachesItsFunctions() {
    run("ALTER SCHEMA kit RENAME TO tools");

    assertThat(function("of_number").schema()).isEqualTo("tools");
  }

  private void run(String sql) {
    assertThat(engine.run(sql)).isEmpty();
  }

  private FunctionRegistry functions() {
    return engine.sql().catalog().current().functions();
  }

  private FunctionDef function(String name) {
    return functions().functions(name).getFirst();
  }
}
