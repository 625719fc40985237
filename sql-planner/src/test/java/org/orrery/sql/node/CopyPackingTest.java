package org.orrery.sql.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.tier.Lengthy;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.copy.RowPacker;

/** A COPY that another node packs ends exactly as the same COPY that the session parses. */
class CopyPackingTest {
  private static final long SEED = Long.getLong("orrery.seed", 21);
  private static final byte[] NOISE = "\t\n\r\\.,\"Nx-\0\u00e4".getBytes(UTF_8);

  private final Random random = new Random(SEED);
  private final TestClient plain = client();
  private final TestClient relayed = client();
  private UnaryOperator<byte[]> network = batch -> batch;
  private long packedRows;

  private static TestClient client() {
    return TestClient.of(TestClient.node(new FakeStorage(), TestClient.MANAGING));
  }

  @BeforeEach
  void createTables() {
    both("CREATE TABLE t (a int NOT NULL, b text, c float8, d numeric(9, 2), e timestamptz)");
    both("CREATE TABLE c (a int CHECK (a > 0), b text, c float8, d numeric(9, 2), e timestamptz)");
  }

  private void both(String sql) {
    assertThat(List.of(plain.run(sql), relayed.run(sql))).noneMatch(each -> each.contains("ERROR"));
  }

  /** Runs a COPY both ways; the packer is interrupted after {@code stop} bytes. */
  private String copy(String table, String rest, byte[] data, int stop) {
    relayed.packWith(recipe -> packed(recipe, data, stop));
    String sql = "COPY " + table + " FROM STDIN " + rest;

    String answer = relayed.copyIn(sql, data);

    assertThat(answer).as("seed %d, %s", SEED, sql).isEqualTo(plain.copyIn(sql, data));
    String all = "COPY " + table + " TO STDOUT (FORMAT binary)";
    assertThat(relayed.copyOut(all)).as("seed %d, %s", SEED, sql).isEqualTo(plain.copyOut(all));
    both("TRUNCATE " + table);
    return answer;
  }

  private String copy(String table, String rest, String data) {
    return copy(table, rest, data.getBytes(UTF_8), Integer.MAX_VALUE);
  }

  private CopyInput packed(byte[] recipe, byte[] data, int stop) {
    ByteBuffer source = ByteBuffer.wrap(data);
    CopyInput cut =
        () -> {
          if (source.position() >= stop) {
            throw OrreryException.of(SqlState.PROTOCOL_VIOLATION, "interrupted");
          }
          var piece = new byte[Math.min(source.remaining(), 1 + random.nextInt(300))];
          source.get(piece);
          return piece.length == 0 ? null : piece;
        };
    var batches = new ArrayDeque<byte[]>();
    byte[] rest =
        new RowPacker(rows -> packedRows += rows)
            .pack(recipe, cut, batch -> batches.add(network.apply(batch)));
    var pieces =
        new ArrayDeque<>(List.of(rest, Arrays.copyOfRange(data, source.position(), data.length)));
    return new CopyInput() {
      @Override
      public byte @Nullable [] nextPacked() {
        return batches.poll();
      }

      @Override
      public byte @Nullable [] next() {
        return pieces.poll();
      }
    };
  }

  private static String rows(int count, String format) {
    var text = new StringBuilder();
    for (int row = 1; row <= count; row++) {
      text.append(format.formatted(row, row % 60));
    }
    return text.toString();
  }

  @Test
  void damagedDataGiveTheSameRowsOrTheSameErrorWhereverThePackerStops() {
    String text = rows(2_200, "%d\tä\\t%1$d\t%1$d.5\t\\N\t2024-01-02 03:04:%02d+01\n");
    var _ = plain.copyIn("COPY t FROM STDIN", text);
    Map<String, byte[]> formats = new LinkedHashMap<>();
    formats.put("(FORMAT binary)", plain.copyOut("COPY t TO STDOUT (FORMAT binary)"));
    both("TRUNCATE t");
    formats.put("", (text + "\\.\nignored").getBytes(UTF_8));
    formats.put("(HEADER)", text.replace("\n", "\r\n").getBytes(UTF_8));
    formats.put(
        "(FORMAT csv, HEADER MATCH, FORCE_NULL (d), FORCE_NOT_NULL (b))",
        ("a,b,c,d,e\n" + rows(2_200, "%d,\"x\n\"\"%d\",1e3,\"\",\n%1$d,,,1.005,epoch\n"))
            .getBytes(UTF_8));

    formats.forEach(
        (options, sound) -> {
          for (int round = 0; round < 25; round++) {
            byte[] data = sound.clone();
            if (round > 0) {
              data[random.nextInt(data.length)] = NOISE[random.nextInt(NOISE.length)];
            }
            int length = round % 5 == 4 ? random.nextInt(data.length) : data.length;
            int stop = round % 3 == 2 ? random.nextInt(data.length) : Integer.MAX_VALUE;
            copy(round % 2 == 0 ? "t" : "c", options, Arrays.copyOf(data, length), stop);
          }
        });

    assertThat(packedRows).isGreaterThan(100_000);
  }

  @Test
  void dataThatEndAtAnyByteGiveTheSameAnswer() {
    byte[] data = "h\r\n1\tx\t2\t3\tepoch\r\n2\t\\N\t4\t5\tinfinity\r\n\\.\r\nx".getBytes(UTF_8);

    for (int length = 0; length <= data.length; length++) {
      copy("t", "(HEADER)", Arrays.copyOf(data, length), Integer.MAX_VALUE);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Lengthy
  void aLongCopyIsPackedQuicklyUnlessAKeySendsItThroughTheLog(boolean hasKey) {
    both("CREATE TABLE w (name text" + (hasKey ? " UNIQUE" : "") + ", filler char(1))");
    var sizes = new ArrayList<Integer>();
    network =
        batch -> {
          sizes.add(batch.length);
          return batch;
        };

    copy("w", "", rows(4 * 1024, "host_1%04d\t" + " ".repeat(2800) + "\n"));

    assertThat(sizes).hasSize(4);
    assertThat(sizes.getLast() > 2 * sizes.getFirst()).isEqualTo(!hasKey);
  }

  @Test
  void aRefusedRowIsShownWithItsLineAndText() {
    String before = rows(1_500, "%d,\"x\ny\",1,1,\n");
    String longText = "€".repeat(200);

    assertThat(copy("c", "(FORMAT csv)", before + "-1," + longText + ",1,1,\n"))
        .startsWith("ERROR 23514")
        .endsWith("line 3001: \"-1," + "€".repeat(97) + "...\"]");
    assertThat(copy("t", "(FORMAT csv)", before + ",x,1,1,\n"))
        .startsWith("ERROR 23502")
        .endsWith("line 3001: \",x,1,1,\"]");
    assertThat(packedRows).isEqualTo(2 * 1_501);
  }

  private static List<String> sortedRows(TestClient client) {
    return Arrays.stream(client.run("SELECT * FROM h").split(" / ")).sorted().toList();
  }

  /** Copies four full batches and a short one both ways; the number of messages that they took. */
  private int copyPartitioned(String format, String last, String answer) {
    var count = new AtomicInteger();
    network =
        batch -> {
          count.incrementAndGet();
          return batch;
        };
    byte[] data = (rows(2_100, format) + last).getBytes(UTF_8);
    relayed.packWith(recipe -> packed(recipe, data, Integer.MAX_VALUE));
    String sql = "COPY h (a, b, e) FROM STDIN";

    assertThat(relayed.copyIn(sql, data)).isEqualTo(plain.copyIn(sql, data)).startsWith(answer);
    assertThat(sortedRows(relayed)).isEqualTo(sortedRows(plain));
    return count.get();
  }

  @ParameterizedTest
  @CsvSource({"int, %2$d", "text, host%2$d", "numeric, %2$d.5", "interval, %2$d days"})
  void fullBatchesAreCutBySpacePartitions(String type, String value) {
    both("CREATE TABLE h (e timestamptz, f date, b " + type + ", a int NOT NULL)");
    both("SELECT create_hypertable('h', 'e', 'b', 3)");
    String format = "%1$d\t" + value + "\tepoch\n-%1$d\t\\N\t2024-01-01\n";

    assertThat(copyPartitioned(format, "", "COPY 4200")).isEqualTo(4 * 3 + 1);
    assertThat(copyPartitioned(format, "x\n", "ERROR 22P02")).isEqualTo(4 * 3);
  }

  @Test
  void theSessionsSettingsCount() {
    both("CREATE TABLE s (t timestamptz, d date, i interval, a text[], v varchar(3), j jsonb)");
    both("SET DateStyle = 'ISO, DMY'; SET IntervalStyle = sql_standard; SET array_nulls = off");
    both("SET timezone_abbreviations = 'Australia'");
    String rest = "\t01/02/2024\t-1 2:03:04\t{NULL}\tab     \t{\"b\": 1, \"a\": []}\n";
    List<String> zones = List.of("'Asia/Kolkata'", "-7.5", "'ABC3DEF'", "'posix/Europe/Rome'");

    for (String zone : zones) {
      both("SET TIME ZONE " + zone);
      assertThat(copy("s", "", "03/07/2024 12:00" + rest + "03/07/2024 12:00 EAST" + rest))
          .isEqualTo("COPY 2");
    }

    assertThat(packedRows).isEqualTo(2L * zones.size());
  }

  @Test
  void whatOnlyTheSessionCanReadIsNotPacked() {
    both("CREATE TABLE x (a xml)");

    assertThat(copy("x", "", "<a/>\n")).isEqualTo("COPY 1");
    assertThat(copy("t", "(ENCODING 'LATIN1')", "1\tä\t1\t1\t\\N\n")).isEqualTo("COPY 1");
    assertThat(packedRows).isZero();
  }

  @Test
  void longRowsAreLeftToTheSession() {
    String data = rows(1_030, "%d\tx\t1\t1\t\\N\n") + "1\t" + "x".repeat(4_300_000) + "\t1\t1\t\\N";

    assertThat(copy("t", "", data)).isEqualTo("COPY 1031");
    assertThat(packedRows).isEqualTo(1_024);
  }

  @Test
  void aBatchThatIsCutShortFailsOnlyItsStatement() {
    byte[] data = rows(5, "%d\tx%d\t1.5\t2\tepoch\n").getBytes(UTF_8);
    relayed.packWith(recipe -> packed(recipe, data, Integer.MAX_VALUE));
    var answers = new ArrayList<String>();

    for (int length = 0; length < 200; length++) {
      int kept = length;
      network = batch -> Arrays.copyOf(batch, Math.min(kept, batch.length));
      answers.add(relayed.copyIn("COPY t FROM STDIN", data));
    }

    assertThat(answers).allMatch(each -> each.startsWith("ERROR XX001") || each.equals("COPY 5"));
    assertThat(answers.getFirst()).startsWith("ERROR");
    assertThat(answers.getLast()).isEqualTo("COPY 5");
  }
}
