package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.sql.function.search.StandardSearch;

/** A text search parser. All have the functions of the parser {@code default}, and no owner. */
public record SearchParserEntry(int oid, int schemaOid, String name, boolean hasHeadline)
    implements TextObjectEntry {

  @Override
  public SearchParserEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new SearchParserEntry(oid, newSchemaOid, newName, hasHeadline);
  }

  @Override
  public TextObjects<?> sort() {
    return TextObjects.PARSERS;
  }

  static List<SearchParserEntry> builtIn() {
    return List.of(
        new SearchParserEntry(
            StandardSearch.PARSER_OID, SystemSchemas.PG_CATALOG, "default", true));
  }
}
