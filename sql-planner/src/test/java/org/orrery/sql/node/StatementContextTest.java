package org.orrery.sql.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.orrery.data.json.JsonCursor;
import org.orrery.sql.function.EvaluationContext;

class StatementContextTest {

  private final TestClient client = TestClient.of(TestClient.node(new FakeStorage()));

  @Test
  void anIdleSessionHoldsNoJsonThatItsStatementsLookedInto() {
    client.run("SELECT 1");
    EvaluationContext statement = client.session().access().statement();
    WeakReference<byte[]> value = lookedInto(statement);

    client.run("SELECT 1");
    System.gc();

    assertThat(value.refersTo(null)).isTrue();
    assertThat(lookedInto(statement)).as("the context is still in use").isNotNull();
  }

  private static WeakReference<byte[]> lookedInto(EvaluationContext statement) {
    byte[] array = ("[" + "1, ".repeat(999) + "1]").getBytes(StandardCharsets.UTF_8);
    var cursor = new JsonCursor();
    cursor.shareWith(statement.listedJson());
    cursor.reset(array, 0, array.length);
    assertThat(cursor.count()).isEqualTo(1000);
    return new WeakReference<>(array);
  }
}
