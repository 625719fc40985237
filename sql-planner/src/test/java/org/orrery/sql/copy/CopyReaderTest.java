package org.orrery.sql.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.UtilityStatement.Copy;

class CopyReaderTest {

  /** The lines are those that PostgreSQL 15 names. */
  @ParameterizedTest
  @CsvSource({"text, '', 1", "text, 1;, 2", "text, 1;2, 2", "csv, 1;2;, 3"})
  void aClientThatGivesUpIsToldTheLineThatWaited(String format, String lines, int waiting) {
    var copy =
        (Copy) PgParser.parse("COPY t FROM STDIN (FORMAT " + format + ")").getFirst().statement();
    Iterator<byte[]> pieces = List.of(lines.replace(';', '\n').getBytes(UTF_8)).iterator();
    CopyInput input =
        () -> {
          if (!pieces.hasNext()) {
            throw OrreryException.of(SqlState.QUERY_CANCELED, "COPY from stdin failed: no");
          }
          return pieces.next();
        };
    var column = new CopyColumn("a", BuiltinTypes.INT4, -1, FormatSettings.DEFAULT);
    CopyReader reader =
        CopyReader.of("t", List.of(column), input, CopyOptions.read(copy.options(), true));

    OrreryException error = catchThrowableOfType(OrreryException.class, reader::read);

    assertThat(error.context()).isEqualTo("COPY t, line " + waiting);
  }
}
