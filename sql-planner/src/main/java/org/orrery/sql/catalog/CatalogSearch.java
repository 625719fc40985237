package org.orrery.sql.catalog;

import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.IdentifierList;
import org.orrery.sql.function.search.Configuration;
import org.orrery.sql.function.search.Configuration.Step;
import org.orrery.sql.function.search.SearchDictionary;
import org.orrery.sql.function.search.SearchObjects;
import org.orrery.sql.function.search.Token;

/** Puts the configurations and dictionaries of a catalog to work. */
public record CatalogSearch(Catalog catalog, SearchPath path) implements SearchObjects {

  @Override
  public @Nullable Configuration configuration(int oid) {
    SearchConfigurationEntry entry = TextObjects.CONFIGURATIONS.find(catalog, oid);
    if (entry == null) {
      return null;
    }
    var mappings = new EnumMap<Token.Kind, List<Step>>(Token.Kind.class);
    for (Token.Kind kind : Token.Kind.values()) {
      mappings.put(
          kind,
          entry.mappings().getOrDefault(kind.number(), List.of()).stream()
              .map(each -> new Step(each, Objects.requireNonNull(dictionary(each))))
              .toList());
    }
    return new Configuration(mappings);
  }

  @Override
  public @Nullable SearchDictionary dictionary(int oid) {
    SearchDictionaryEntry entry = TextObjects.DICTIONARIES.find(catalog, oid);
    return entry == null ? null : entry.dictionary(catalog);
  }

  @Override
  public boolean hasParser(int oid) {
    return TextObjects.PARSERS.find(catalog, oid) != null;
  }

  @Override
  public void requireParser(String name) {
    List<String> parts = IdentifierList.splitQualified(name);
    if (parts == null || parts.isEmpty()) {
      throw OrreryException.of(SqlState.INVALID_NAME, "invalid name syntax");
    }
    var _ = TextObjects.PARSERS.require(catalog, path, parts);
  }
}
