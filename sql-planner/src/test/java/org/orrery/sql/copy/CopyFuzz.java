package org.orrery.sql.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.UtilityStatement.Copy;

/**
 * Reads bytes as the data of a COPY FROM; the first byte says in which format, the second in pieces
 * of which size they arrive. The pieces make no difference to the outcome.
 */
public final class CopyFuzz {

  private static final List<SqlType> TYPES =
      List.of(
          BuiltinTypes.INT4,
          BuiltinTypes.TEXT,
          BuiltinTypes.TIMESTAMPTZ,
          BuiltinTypes.NUMERIC,
          BuiltinTypes.BYTEA);

  private static final List<String> OPTIONS =
      List.of(
          "(format text)",
          "(format csv)",
          "(format binary)",
          "(format csv, header match, quote '''', escape '!', null 'x', force_null (c1, c3))",
          "(format text, delimiter '|', null '', header)");

  private CopyFuzz() {}

  public static void fuzzerTestOneInput(byte[] input) {
    if (input.length < 2) {
      return;
    }
    var copy =
        (Copy)
            PgParser.parse("COPY t FROM STDIN " + OPTIONS.get((input[0] & 0xff) % OPTIONS.size()))
                .getFirst()
                .statement();
    CopyOptions options = CopyOptions.read(copy.options(), true);
    assertThat(outcome(input, 1 + (input[1] & 0xff), options))
        .isEqualTo(outcome(input, input.length, options));
  }

  /** The texts of the rows, or the error. */
  private static List<String> outcome(byte[] input, int pieceBytes, CopyOptions options) {
    List<CopyColumn> columns = new ArrayList<>();
    for (SqlType type : TYPES) {
      columns.add(new CopyColumn("c" + columns.size(), type, -1, FormatSettings.DEFAULT));
    }
    List<byte[]> pieces = new ArrayList<>();
    for (int at = 2; at < input.length; at += pieceBytes) {
      pieces.add(Arrays.copyOfRange(input, at, Math.min(input.length, at + pieceBytes)));
    }
    Iterator<byte[]> next = pieces.iterator();
    CopyInput data = () -> next.hasNext() ? next.next() : null;
    List<String> rows = new ArrayList<>();
    try {
      CopyReader reader = CopyReader.of("t", columns, data, options);
      while (reader.read()) {
        for (int row = 0; row < reader.rowCount; row++) {
          rows.add(reader.contextOfRow(row));
        }
      }
      return rows;
    } catch (OrreryException e) {
      if (e.state() == SqlState.INTERNAL_ERROR) {
        throw e;
      }
      return List.of(e.code() + " " + e.message() + " " + e.context());
    }
  }
}
