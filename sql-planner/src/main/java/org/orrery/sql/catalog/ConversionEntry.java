package org.orrery.sql.catalog;

import java.util.List;

/**
 * A conversion between two encodings, which have PostgreSQL's numbers. Its function is always the
 * built-in one for them, so no conversion changes a text's bytes.
 */
public record ConversionEntry(
    int oid, int schemaOid, String name, int ownerOid, Way way, boolean isDefault)
    implements TextObjectEntry {

  /** From which encoding to which, and by which function. */
  public record Way(int source, int target, int functionOid) {}

  @Override
  public ConversionEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new ConversionEntry(oid, newSchemaOid, newName, newOwnerOid, way, isDefault);
  }

  @Override
  public TextObjects<?> sort() {
    return TextObjects.CONVERSIONS;
  }

  static List<ConversionEntry> builtIn() {
    return Resources.rows("conversion.tsv").stream()
        .map(
            row ->
                new ConversionEntry(
                    Integer.parseInt(row[0]),
                    SystemSchemas.PG_CATALOG,
                    row[1],
                    SystemSchemas.POSTGRES_ROLE,
                    new Way(
                        Integer.parseInt(row[2]),
                        Integer.parseInt(row[3]),
                        Integer.parseInt(row[4])),
                    true))
        .toList();
  }
}
