package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;

/** Text search dictionaries take synonyms and stop words from files in the data directory. */
class DictionaryFilesIT {

  private Subject subject;
  private Connection connection;
  private Path directory;

  @BeforeEach
  void connect() throws SQLException, IOException {
    subject = Subject.share();
    connection = subject.connect();
    assumeTrue(subject.isOrrery());
    directory = Files.createDirectories(Path.of(value("SHOW data_directory"), "tsearch_data"));
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    subject.close();
  }

  @Test
  void aSynonymTakesThePlaceOfItsWordAndMayBeAPrefix() throws SQLException, IOException {
    Files.writeString(directory.resolve("towns.syn"), "Bombay  Mumbai\r\n\nalone\nkoeln köl* x\n");

    subject.execute(
        "CREATE TEXT SEARCH DICTIONARY towns (TEMPLATE = synonym, SYNONYMS = towns)",
        "CREATE TEXT SEARCH CONFIGURATION travel (COPY = english)",
        "ALTER TEXT SEARCH CONFIGURATION travel"
            + " ALTER MAPPING FOR asciiword WITH towns, english_stem");

    assertThat(value("SELECT to_tsvector('travel', 'BOMBAY trains, alone in Koeln')::text"))
        .isEqualTo("'alon':3 'köl':5 'mumbai':1 'train':2");
    assertThat(value("SELECT to_tsquery('travel', 'koeln & bombay')::text"))
        .isEqualTo("'köl':* & 'mumbai'");
    subject.execute("ALTER TEXT SEARCH DICTIONARY towns (CASESENSITIVE = true)");
    assertThat(value("SELECT concat(ts_lexize('towns', 'Bombay'), ts_lexize('towns', 'bombay'))"))
        .isEqualTo("{Mumbai}");
  }

  @Test
  void aChangedFileCountsOnceTheDictionaryIsAltered() throws SQLException, IOException {
    Files.writeString(directory.resolve("noise.stop"), "Um\n");
    subject.execute("CREATE TEXT SEARCH DICTIONARY quiet (TEMPLATE = simple, STOPWORDS = noise)");
    String words = "SELECT concat(ts_lexize('quiet', 'um'), ts_lexize('quiet', 'er'))";

    Files.writeString(directory.resolve("noise.stop"), "er\n");

    assertThat(value(words)).isEqualTo("{}{er}");
    subject.execute("ALTER TEXT SEARCH DICTIONARY quiet (dummy)");
    assertThat(value(words)).isEqualTo("{um}{}");
  }

  @Test
  void aFileThatCannotBeUsedIsRefused() throws IOException {
    Files.writeString(directory.resolve("large.syn"), " ".repeat((1 << 20) + 1));
    Files.writeString(directory.resolve("wordy.syn"), "a " + "b".repeat(2_047));
    Files.write(directory.resolve("latin.syn"), new byte[] {'a', ' ', (byte) 0xe4});

    assertRefused("missing", "F0000");
    assertRefused("wordy", "54000");
    assertRefused("'../large'", "22023");
    assertRefused("large", "54000");
    assertRefused("latin", "22021");
  }

  private void assertRefused(String file, String state) {
    assertThatThrownBy(
            () ->
                subject.execute(
                    "CREATE TEXT SEARCH DICTIONARY d (TEMPLATE = synonym, SYNONYMS = %s)"
                        .formatted(file)))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  private String value(String query) throws SQLException {
    return String.valueOf(RowSet.of(connection, query).rows().getFirst().getFirst());
  }
}
