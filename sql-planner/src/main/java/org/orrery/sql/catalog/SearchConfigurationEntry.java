package org.orrery.sql.catalog;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.orrery.sql.function.search.Configuration;
import org.orrery.sql.function.search.StandardSearch;

/**
 * A text search configuration.
 *
 * @param ownParserOid a user's parser; 0 for {@code default}
 * @param mappings the OIDs of the dictionaries that tokens go through, by the number of their kind
 */
public record SearchConfigurationEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    int ownParserOid,
    Map<Integer, List<Integer>> mappings)
    implements TextObjectEntry {

  public SearchConfigurationEntry {
    mappings = Map.copyOf(mappings);
  }

  @Override
  public SearchConfigurationEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new SearchConfigurationEntry(
        oid, newSchemaOid, newName, newOwnerOid, ownParserOid, mappings);
  }

  /** {@code pg_ts_config.cfgparser}. */
  public int parserOid() {
    return ownParserOid == 0 ? StandardSearch.PARSER_OID : ownParserOid;
  }

  @Override
  public TextObjects<?> sort() {
    return TextObjects.CONFIGURATIONS;
  }

  @Override
  public void declare(Edges edges) {
    edges.on(TextObjects.PARSERS.address(parserOid()), Dependency.Kind.NORMAL);
    mappings.values().stream()
        .flatMap(List::stream)
        .distinct()
        .forEach(
            dictionary ->
                edges.on(TextObjects.DICTIONARIES.address(dictionary), Dependency.Kind.NORMAL));
  }

  static List<SearchConfigurationEntry> builtIn() {
    return StandardSearch.ALL.stream().map(SearchConfigurationEntry::of).toList();
  }

  private static SearchConfigurationEntry of(StandardSearch search) {
    var mappings = new TreeMap<Integer, List<Integer>>();
    search
        .configuration()
        .mappings()
        .forEach(
            (kind, steps) ->
                mappings.put(kind.number(), steps.stream().map(Configuration.Step::oid).toList()));
    return new SearchConfigurationEntry(
        search.oid(),
        SystemSchemas.PG_CATALOG,
        search.name(),
        SystemSchemas.POSTGRES_ROLE,
        0,
        mappings);
  }
}
