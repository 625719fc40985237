package org.orrery.sql.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.UtilityStatement.Copy;

/** Pieces that other threads parse give the rows, lines and errors of the session's own reader. */
class PiecesAheadTest {
  private static final byte[] NOISE = "\t\n\r\\.,\"Nx-\0\u00e4".getBytes(UTF_8);
  private static final int ROWS = 5_000;
  private static final int PIECE_BYTES = 700;

  /** Options of COPY, and the format of a row from its number. */
  private record Form(String options, String row) {
    byte[] text() {
      return IntStream.range(0, ROWS)
          .mapToObj(row::formatted)
          .collect(Collectors.joining())
          .getBytes(UTF_8);
    }
  }

  private static final Form PLAIN = new Form("", "%d\tä\\t%1$d\t%1$d.5\n");

  private static final List<Form> FORMS =
      List.of(
          PLAIN,
          new Form("(HEADER)", "%d\t\\N\t1e3\r\n"),
          new Form("", "%d\tx\t2\r"),
          // Each of these has line ends in its values, with a whole row on either side.
          new Form("", "%d\tx\\\n1\\\tx\t2\n"),
          new Form("(FORMAT csv)", "%d,\"x,2\n1,x,2\n1,\"\"x\",2\n"),
          new Form("(FORMAT csv, ESCAPE '\\')", "%d,\"x\\\",2\n1,\\\\\",2\r\n"),
          new Form("(FORMAT csv, HEADER, FORCE_NULL (b))", "%d,\"\",\n"));

  private long rowsAhead;

  /**
   * Each row with its CONTEXT, then how the data ended.
   *
   * @param failsAt so many bytes arrive before the client gives up
   */
  private List<String> read(
      Form form, byte[] data, int failsAt, Executor pool, IntSupplier threads, int pieceBytes) {
    var copy = (Copy) PgParser.parse("COPY t FROM STDIN " + form.options).getFirst().statement();
    CopyOptions options = CopyOptions.read(copy.options(), true);
    FormatSettings settings = FormatSettings.DEFAULT;
    List<CopyColumn> columns =
        List.of(
            new CopyColumn("a", BuiltinTypes.INT4, -1, settings),
            new CopyColumn("b", BuiltinTypes.TEXT, -1, settings),
            new CopyColumn("c", BuiltinTypes.FLOAT8, -1, settings));
    var recipe = new PackingRecipe(options, settings, columns, Set.of(), true, false, null);
    CopyInput source = source(data, failsAt);
    CopyReader reader = CopyReader.of("t", columns, source, options);
    var packed = new PackedRows(source, reader, true);
    var seen = new ArrayList<String>();
    try (var ahead = new PiecesAhead(reader, packed, recipe::encode, pool, threads, pieceBytes)) {
      while (!packed.read()) {
        if (ahead.read()) {
          rowsAhead += reader.rowCount;
        } else if (!reader.read()) {
          break;
        }
        note(reader, packed, seen);
      }
      seen.add("end");
    } catch (OrreryException e) {
      note(reader, packed, seen);
      seen.add(e.getMessage() + " at " + e.context());
    }
    return seen;
  }

  private List<String> readAlone(Form form, byte[] data, int failsAt) {
    return read(form, data, failsAt, Runnable::run, () -> 1, PIECE_BYTES);
  }

  private List<String> readShared(Form form, byte[] data, int failsAt) {
    return read(form, data, failsAt, ForkJoinPool.commonPool(), () -> 4, PIECE_BYTES);
  }

  private static CopyInput source(byte[] data, int failsAt) {
    ByteBuffer rest = ByteBuffer.wrap(data);
    return () -> {
      if (rest.position() >= failsAt) {
        throw OrreryException.of(SqlState.QUERY_CANCELED, "the client gave up");
      }
      var piece = new byte[Math.min(rest.remaining(), 257)];
      rest.get(piece);
      return piece.length == 0 ? null : piece;
    };
  }

  private static void note(CopyReader reader, PackedRows packed, List<String> seen) {
    for (int row = 0; row < reader.rowCount; row++) {
      var text = new StringBuilder(packed.contextOfRow(row));
      for (CopyColumn column : reader.columns) {
        Object value = column.vector().get(row);
        text.append('|').append(value instanceof byte[] bytes ? new String(bytes, UTF_8) : value);
      }
      seen.add(text.toString());
    }
  }

  @Test
  void damagedDataGiveTheSameRowsAndTheSameErrorWhereverTheyAreCut() {
    List<byte[]> texts = FORMS.stream().map(Form::text).toList();

    Draws.repeat(
        120,
        draws -> {
          int choice = draws.between(0, FORMS.size() - 1);
          byte[] data = texts.get(choice).clone();
          for (int left = draws.between(0, 2); left > 0; left--) {
            data[draws.between(0, data.length - 1)] = NOISE[draws.between(0, NOISE.length - 1)];
          }
          data = draws.oneIn(4) ? Arrays.copyOf(data, draws.between(0, data.length)) : data;
          Executor pool = draws.<Executor>oneOf(ForkJoinPool.commonPool(), Runnable::run, _ -> {});
          IntSupplier threads = () -> draws.between(0, 9);
          int pieceBytes = draws.oneOf(draws.between(2, 60), draws.between(60, 6_000));
          Form form = FORMS.get(choice);

          assertThat(read(form, data, Integer.MAX_VALUE, pool, threads, pieceBytes))
              .isEqualTo(readAlone(form, data, Integer.MAX_VALUE));
        });

    assertThat(rowsAhead).isGreaterThan(20_000);
  }

  @Test
  void soundDataAreParsedAheadAfterTheFirstBatch() {
    assertThat(readShared(PLAIN, PLAIN.text(), Integer.MAX_VALUE)).hasSize(ROWS + 1);
    assertThat(rowsAhead).isBetween(ROWS - 1_100L, ROWS - 1_024L);
  }

  @Test
  void nothingCountsAfterTheEndMarkerWhereverItStandsInItsPiece() {
    String text = new String(PLAIN.text(), UTF_8);

    for (int row = 2_000; row < 2_050; row++) {
      byte[] data = text.replace("\n" + row + "\t", "\n\\.\n" + row + "\t").getBytes(UTF_8);

      assertThat(readShared(PLAIN, data, Integer.MAX_VALUE)).hasSize(row + 1).endsWith("end");
    }
  }

  @Test
  void aBadLineComesBeforeALaterFailureOfTheClient() {
    String text = new String(PLAIN.text(), UTF_8);
    byte[] data = text.replace("\n3000\t", "\nx\t").getBytes(UTF_8);
    int badAt = text.substring(0, text.indexOf("\n3000\t")).getBytes(UTF_8).length;

    for (int failsAt = badAt - 3_000; failsAt < badAt + 5_000; failsAt += 257) {
      assertThat(readShared(PLAIN, data, failsAt)).isEqualTo(readAlone(PLAIN, data, failsAt));
    }
    assertThat(readShared(PLAIN, data, badAt + 600).getLast()).contains("line 3001, column a");
  }
}
