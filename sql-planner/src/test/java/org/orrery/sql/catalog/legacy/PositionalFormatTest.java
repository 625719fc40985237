package org.orrery.sql.catalog.legacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.codec.RecordMapping;
import org.orrery.sql.catalog.codec.StoredRecord;
import org.orrery.sql.catalog.codec.TaggedFormat;
import org.orrery.storage.api.CatalogObject;

/** The old format names the components of today's records, so a rename must not go unnoticed. */
class PositionalFormatTest {

  /** Users' types are not among the objects, so any type stands for them. */
  private static final RecordMapping MAPPING = new RecordMapping(_ -> BuiltinTypes.TEXT);

  private static List<CatalogObject> objects() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(PositionalFormatTest.class.getResourceAsStream("entries.tsv"))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .skip(1)
          .map(line -> line.split("\t", -1))
          .map(PositionalFormatTest::object)
          .toList();
    }
  }

  private static CatalogObject object(String[] row) {
    var key = new CatalogObject.Key(Integer.parseInt(row[0]), Integer.parseInt(row[1]));
    return new CatalogObject(
        key, Integer.parseInt(row[2]), row[3], HexFormat.of().parseHex(row[4]), 1);
  }

  @Test
  void oldEntriesKeepTheirKeysAndSurviveTodaysFormat() throws IOException {
    assertThat(objects()).hasSizeGreaterThan(30);
    for (CatalogObject object : objects()) {
      CatalogEntry entry = MAPPING.load(PositionalFormat.read(object), CatalogEntry.class);
      byte[] rewritten = TaggedFormat.write(RecordMapping.store(entry));

      assertThat(CatalogKeys.of(entry)).isEqualTo(object.key());
      assertThat(MAPPING.load(TaggedFormat.read(rewritten), CatalogEntry.class)).isEqualTo(entry);
    }
  }

  /** So the reader leaves no byte unread, and takes no cut body for a whole one. */
  @Test
  void aBodyThatIsCutAnywhereReadsAsNoWholeEntry() throws IOException {
    for (CatalogObject object : objects()) {
      StoredRecord whole = PositionalFormat.read(object);
      for (int length = 0; length < object.body().length; length++) {
        var cut =
            new CatalogObject(
                object.key(),
                object.namespace(),
                object.name(),
                Arrays.copyOf(object.body(), length),
                1);
        assertThatThrownBy(() -> PositionalFormat.read(cut), "%s, %d bytes", whole, length)
            .isInstanceOf(IOException.class);
      }
    }
  }
}
