package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.base.error.OrreryException;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.pgwire.spi.ValuesPacking;
import org.orrery.sql.copy.RowPacker;
import org.orrery.sql.node.NoRows;
import org.orrery.sql.node.SilentClient;
import org.orrery.sql.node.SqlSession;

/** An INSERT whose rows another node has read ends exactly as one that the session reads. */
class PackedValuesTest {

  private static final String HEAD = "INSERT INTO t (a, b, c, d, e) VALUES ";
  private static final String ROW =
      "(%d, 'ä''\\n%1$d', -%1$d.5, 1.005, '2024-01-02 03:04'::timestamptz)";
  private static final String TABLE =
      """
      CREATE TABLE t (
        n serial, a int PRIMARY KEY, b varchar(12), c float8 CHECK (c < 9), d numeric(9, 2),
        e timestamptz)
      """;

  private static TestEngine engine;
  private static int databases;

  private final Node node = new Node();
  private final SqlSession plain = open(new SilentClient());
  private final SqlSession relayed = open(node);

  /** Packs by the last offer, whatever has happened since. */
  private static final class Node extends SilentClient implements ValuesPacking {
    private byte @Nullable [] recipe;
    private byte @Nullable [] packed;
    private int offers;

    void receive(String sql) {
      packed = recipe == null ? null : new RowPacker(_ -> {}).packValues(recipe, sql);
    }

    @Override
    public ValuesPacking valuesPacking() {
      return this;
    }

    @Override
    public byte @Nullable [] take() {
      return packed;
    }

    @Override
    public void offer(String head, byte[] newRecipe) {
      assertThat(HEAD).startsWith(head);
      recipe = newRecipe;
      offers++;
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    engine = new TestEngine(directory);
  }

  @AfterAll
  static void stop() {
    engine.close();
  }

  private static SqlSession open(ClientChannel client) {
    String name = "d" + databases++;
    assertThat(engine.run("CREATE DATABASE " + name)).isEmpty();
    SqlSession session = engine.sql().open(Map.of("user", "postgres", "database", name), client);
    session.simpleQuery(TABLE, new NoRows());
    return session;
  }

  @AfterEach
  void close() {
    plain.close();
    relayed.close();
  }

  private static String insert(int rowCount) {
    return IntStream.range(0, rowCount)
        .mapToObj(ROW::formatted)
        .collect(Collectors.joining(",", HEAD, ""));
  }

  private static List<String> outcome(SqlSession session, String sql) {
    var lines = new TestEngine.Lines();
    try {
      session.simpleQuery(sql, lines);
      session.simpleQuery("DELETE FROM t RETURNING *", lines);
      return lines.lines;
    } catch (OrreryException e) {
      session.failed(e);
      return List.of("%s %s at %d".formatted(e.state().code(), e.message(), e.position()));
    }
  }

  private List<String> both(String sql) {
    node.receive(sql);
    List<String> outcome = outcome(relayed, sql);
    assertThat(outcome).isEqualTo(outcome(plain, sql));
    return outcome;
  }

  @Test
  void rowsArePackedFromTheSecondStatementOn() {
    assertThat(both(insert(200))).hasSize(200);
    assertThat(node.packed).isNull();

    assertThat(both(insert(2_100) + " -- and\n;")).hasSize(2_100);
    assertThat(both(insert(200) + ", (7, NULL, 1, 2, NULL) ON CONFLICT DO NOTHING RETURNING b"))
        .hasSize(400);

    assertThat(node.packed).isNotNull();
    assertThat(node.offers).isOne();
  }

  @Test
  void errorsKeepTheirPlaces() {
    var _ = both(insert(200));
    for (String tail :
        List.of(
            " RETURNING nothing",
            ", (1, '', 0, 0, NULL)",
            ", (-1, '', 10, 0, NULL)",
            ", (-1, 'far too long a text', 0, 0, NULL)",
            ", (-1, '', 0, 0, 'never')",
            ", (-1)",
            "; SELECT 1 / 0",
            ",")) {
      assertThat(both(insert(200) + tail)).singleElement().asString().contains(" at ");
    }
  }

  @Test
  void rowsThatWereReadByAnOlderRecipeAreReadAgain() {
    var _ = both(insert(200));
    for (String change :
        List.of(
            "SET TimeZone = 'Asia/Tokyo'",
            "SET DateStyle = DMY",
            "ALTER TABLE t ALTER d TYPE numeric(9, 1)",
            "ALTER TABLE t ALTER c TYPE float4",
            "SET escape_string_warning = off; SET standard_conforming_strings = off",
            "CREATE DOMAIN public.timestamptz AS date; SET search_path = public, pg_catalog")) {
      var _ = both(change);
      assertThat(both(insert(200))).as(change).hasSize(200);
      assertThat(node.packed).as(change).isNotNull();
    }
  }

  @Test
  void triggersAndRulesGetAllRows() {
    var _ =
        both(
            """
            CREATE FUNCTION twice() RETURNS trigger LANGUAGE plpgsql
              AS 'BEGIN NEW.c := 2 * NEW.c; RETURN NEW; END';
            CREATE TRIGGER twice BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION twice();
            CREATE TABLE seen (a int);
            CREATE RULE sees AS ON INSERT TO t DO ALSO INSERT INTO seen VALUES (NEW.a)
            """);
    var _ = both(insert(200));

    assertThat(both(insert(200))).hasSize(200);
    assertThat(node.packed).isNotNull();
    assertThat(both("SELECT count(*), sum(a) FROM seen")).containsExactly("400|39800");
  }

  @Test
  void onlyTheSessionReadsThePresentTime() {
    var _ = both(insert(200));

    node.receive(insert(200) + ", (-1, '', 0, 0, 'today')");

    assertThat(node.packed).isNull();
  }

  @Test
  void timeWithoutAnOffsetGetsTheOffsetOfToday() {
    // This zone was two hours ahead in January 2000, and has been three all year since 2016.
    var _ = both("SET TimeZone = 'Europe/Istanbul'; ALTER TABLE t ALTER e TYPE timetz");
    String sql = insert(300).replace("'2024-01-02 03:04'::timestamptz", "'03:04'");
    var _ = both(sql);
    assertThat(both(sql)).hasSize(300);
  }

  @Test
  void routinesDoNotTakeTheRowsOfTheClientsStatement() {
    var _ = both(insert(200));
    var _ =
        both(
            """
            CREATE TABLE seen (LIKE t);
            CREATE FUNCTION sees() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              EXECUTE 'INSERT INTO seen (n, a) VALUES (0, 0)' || repeat(', (0, 1)', 1100);
              RETURN NULL;
            END $$;
            CREATE TRIGGER sees AFTER INSERT ON t EXECUTE FUNCTION sees()
            """);
    // The session takes no rows for a short text, which in bytes may be long enough for the node.
    assertThat(both(insert(2))).hasSize(2);
    assertThat(node.packed).isNotNull();
    assertThat(both("SELECT count(*) FROM seen")).containsExactly("1101");
  }

  @Test
  void damagedTextsEndAlike() {
    var random = new Random(Long.getLong("orrery.seed", 21));
    String noise = "(),'-.e0 ;:$\\/*";
    var _ = both(insert(150));
    for (int round = 0; round < 40; round++) {
      var text = new StringBuilder(insert(150));
      text.setCharAt(random.nextInt(text.length()), noise.charAt(random.nextInt(noise.length())));
      var _ = both(text.toString());
    }
  }
}
