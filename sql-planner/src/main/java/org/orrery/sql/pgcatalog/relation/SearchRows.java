package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.SearchConfigurationEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry.Template;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TextObjectEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.search.StandardSearch;
import org.orrery.sql.function.text.Quoting;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;

/** Collations, and the parser, templates, dictionaries and configurations of text search. */
final class SearchRows {

  private static final int UTF8 = 6;

  private SearchRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_collation", SearchRows::collations);
    to.pg("pg_ts_config", SearchRows::configurations);
    to.pg("pg_ts_config_map", SearchRows::mappings);
    to.pg("pg_ts_dict", SearchRows::dictionaries);
    to.pg("pg_ts_parser", (_, rows) -> parsers(rows));
    to.pg("pg_ts_template", SearchRows::templates);
  }

  private static RowWriter row(RowWriter rows, String prefix, TextObjectEntry entry) {
    return rows.row()
        .set("oid", entry.oid())
        .set(prefix + "name", entry.name())
        .set(prefix + "namespace", entry.schemaOid())
        .set(prefix + "owner", entry.ownerOid());
  }

  private static void collations(Catalog catalog, RowWriter rows) {
    for (CollationEntry each : TextObjects.COLLATIONS.all(catalog)) {
      boolean isLibc = each.provider() == CollationEntry.Provider.LIBC;
      boolean isIcu = each.provider() == CollationEntry.Provider.ICU;
      row(rows, "coll", each)
          .set("collprovider", isLibc ? 'c' : isIcu ? 'i' : 'd')
          .set("collisdeterministic", each.isDeterministic())
          .set("collencoding", each.isOfAnyEncoding() ? -1 : UTF8)
          .set("collcollate", isLibc ? each.collate() : null)
          .set("collctype", isLibc ? each.ctype() : null)
          .set("colliculocale", isIcu ? each.collate() : null)
          .set("collversion", each.version());
    }
  }

  private static void configurations(Catalog catalog, RowWriter rows) {
    for (SearchConfigurationEntry each : TextObjects.CONFIGURATIONS.all(catalog)) {
      row(rows, "cfg", each).set("cfgparser", StandardSearch.PARSER_OID);
    }
  }

  private static void mappings(Catalog catalog, RowWriter rows) {
    for (SearchConfigurationEntry each : TextObjects.CONFIGURATIONS.all(catalog)) {
      for (var mapping : new TreeMap<>(each.mappings()).entrySet()) {
        List<Integer> dictionaries = mapping.getValue();
        for (int i = 0; i < dictionaries.size(); i++) {
          rows.row()
              .set("mapcfg", each.oid())
              .set("maptokentype", mapping.getKey().intValue())
              .set("mapseqno", i + 1)
              .set("mapdict", dictionaries.get(i).intValue());
        }
      }
    }
  }

  private static void dictionaries(Catalog catalog, RowWriter rows) {
    for (SearchDictionaryEntry each : TextObjects.DICTIONARIES.all(catalog)) {
      String options =
          each.options().stream()
              .map(
                  option ->
                      option.name()
                          + " = "
                          + (option.value().matches("[0-9]+")
                              ? option.value()
                              : Quoting.literal(option.value())))
              .collect(Collectors.joining(", "));
      row(rows, "dict", each)
          .set("dicttemplate", each.template().oid())
          .set("dictinitoption", options.isEmpty() ? null : options);
    }
  }

  private static void parsers(RowWriter rows) {
    rows.row()
        .set("oid", StandardSearch.PARSER_OID)
        .set("prsname", "default")
        .set("prsnamespace", SystemSchemas.PG_CATALOG);
  }

  private static void templates(Catalog catalog, RowWriter rows) {
    for (Template each : Template.values()) {
      if (each.schemaOid(catalog) != 0) {
        rows.row()
            .set("oid", each.oid())
            .set("tmplname", each.sqlName())
            .set("tmplnamespace", each.schemaOid(catalog));
      }
    }
  }
}
