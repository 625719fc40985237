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

/** Text search dictionaries take their words from files in the data directory. */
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
  void hunspellFilesGiveBaseFormsAndThePartsOfCompounds() throws SQLException, IOException {
    Files.writeString(
        directory.resolve("farm.affix"),
        """
        FLAG long
        COMPOUNDFLAG co
        ONLYINCOMPOUND in
        PFX no Y 1
        PFX no 0 un .
        SFX pl Y 2
        SFX pl y ies [^aeiou]y
        SFX pl 0 s [^y]
        SFX jo N 1
        SFX jo 0 o/in .
        """);
    Files.writeString(
        directory.resolve("farm.dict"),
        "Berry/plco\nstraw/co\nstrawberry/pl\nlock/nopl\nagr/join\nthe\n");

    subject.execute(
        "CREATE TEXT SEARCH DICTIONARY farm"
            + " (TEMPLATE = ispell, DICTFILE = farm, AFFFILE = farm, STOPWORDS = english)",
        "CREATE TEXT SEARCH CONFIGURATION farming (COPY = simple)",
        "ALTER TEXT SEARCH CONFIGURATION farming ALTER MAPPING FOR asciiword WITH farm");

    assertThat(value("SELECT to_tsvector('farming', 'the agr berrys unlocks agroberries')::text"))
        .isEqualTo("'agr':3 'berry':3 'lock':2");
    assertThat(value("SELECT phraseto_tsquery('farming', 'lock the strawberries')::text"))
        .isEqualTo("'lock' <2> ( 'strawberry' | 'straw' & 'berry' )");
  }

  @Test
  void ispellFilesGiveBaseForms() throws SQLException, IOException {
    Files.writeString(
        directory.resolve("old.affix"),
        "prefixes\nflag *A:\n . > RE\nsuffixes\nflag *D:\n [^AEIOU] Y > -Y,IED # tried\n");
    Files.writeString(directory.resolve("old.dict"), "try/AD\nplay/D\n");

    subject.execute(
        "CREATE TEXT SEARCH DICTIONARY old (TEMPLATE = ispell, DICTFILE = old, AFFFILE = old)");

    assertThat(value("SELECT concat(ts_lexize('old', 'Retried'), ts_lexize('old', 'plaied'))"))
        .isEqualTo("{try}");
  }

  @Test
  void aThesaurusReplacesTheLongestPhraseAndNeedsItsDictionary() throws SQLException, IOException {
    Files.writeString(
        directory.resolve("bar.ths"),
        "# drinks\nred : colour\nred wine : *Claret drinks\nglass ? red wine : order\n");

    subject.execute(
        "CREATE TEXT SEARCH DICTIONARY stems"
            + " (TEMPLATE = snowball, LANGUAGE = english, STOPWORDS = english)",
        "CREATE TEXT SEARCH DICTIONARY bar (TEMPLATE = thesaurus, DICTFILE = bar, DICTIONARY ="
            + " stems)",
        "CREATE TEXT SEARCH CONFIGURATION menu (COPY = english)",
        "ALTER TEXT SEARCH CONFIGURATION menu ALTER MAPPING FOR asciiword WITH bar, english_stem");

    assertThat(
            value("SELECT to_tsvector('menu', 'red wines, glasses of red wine, glass red')::text"))
        .isEqualTo("'Claret':1 'colour':5 'drink':2 'glass':4 'order':3");
    assertThat(value("SELECT ts_headline('menu', 'a red wine bar', 'drink'::tsquery)"))
        .isEqualTo("a <b>red</b><b> </b><b>wine</b> bar");
    assertThatThrownBy(() -> subject.execute("DROP TEXT SEARCH DICTIONARY stems"))
        .hasMessageContaining("text search dictionary bar depends on");
    assertThatThrownBy(() -> subject.execute("ALTER TEXT SEARCH DICTIONARY bar (DICTIONARY = bar)"))
        .hasMessageContaining("a thesaurus cannot normalize");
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
    Files.writeString(directory.resolve("large.syn"), " ".repeat((8 << 20) + 1));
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
