package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ConversionEntry;
import org.orrery.sql.catalog.SearchConfigurationEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry.Template;
import org.orrery.sql.catalog.SearchParserEntry;
import org.orrery.sql.catalog.SearchTemplateEntry;
import org.orrery.sql.catalog.TextObjectEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.text.Quoting;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.UncallableFunctions;

/**
 * Collations, conversions, and the parsers, templates, dictionaries and configurations of text
 * search.
 */
final class SearchRows {

  private static final int UTF8 = 6;

  private SearchRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_collation", SearchRows::collations);
    to.pg("pg_ts_config", SearchRows::configurations);
    to.pg("pg_ts_config_map", SearchRows::mappings);
    to.pg("pg_ts_dict", SearchRows::dictionaries);
    to.pg("pg_ts_parser", SearchRows::parsers);
    to.pg("pg_conversion", SearchRows::conversions);
    to.pg("pg_ts_template", SearchRows::templates);
  }

  private static RowWriter row(RowWriter rows, String prefix, TextObjectEntry entry) {
    rows.row()
        .set("oid", entry.oid())
        .set(prefix + "name", entry.name())
        .set(prefix + "namespace", entry.schemaOid());
    return entry.ownerOid() == 0 ? rows : rows.set(prefix + "owner", entry.ownerOid());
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
      row(rows, "cfg", each).set("cfgparser", each.parserOid());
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
          .set("dicttemplate", each.templateOid())
          .set("dictinitoption", options.isEmpty() ? null : options);
    }
  }

  private static void parsers(Catalog catalog, RowWriter rows) {
    for (SearchParserEntry each : TextObjects.PARSERS.all(catalog)) {
      row(rows, "prs", each)
          .set("prsstart", UncallableFunctions.oid("prsd_start"))
          .set("prstoken", UncallableFunctions.oid("prsd_nexttoken"))
          .set("prsend", UncallableFunctions.oid("prsd_end"))
          .set("prsheadline", each.hasHeadline() ? UncallableFunctions.oid("prsd_headline") : 0)
          .set("prslextype", UncallableFunctions.oid("prsd_lextype"));
    }
  }

  private static void templates(Catalog catalog, RowWriter rows) {
    for (SearchTemplateEntry each : TextObjects.TEMPLATES.all(catalog)) {
      Template functions = each.functions();
      row(rows, "tmpl", each)
          .set("tmplinit", each.hasInit() ? UncallableFunctions.oid(functions.function("init")) : 0)
          .set("tmpllexize", UncallableFunctions.oid(functions.function("lexize")));
    }
  }

  private static void conversions(Catalog catalog, RowWriter rows) {
    for (ConversionEntry each : TextObjects.CONVERSIONS.all(catalog)) {
      row(rows, "con", each)
          .set("conforencoding", each.way().source())
          .set("contoencoding", each.way().target())
          .set("conproc", each.way().functionOid())
          .set("condefault", each.isDefault());
    }
  }
}
