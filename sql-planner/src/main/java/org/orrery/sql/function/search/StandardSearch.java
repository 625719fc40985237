package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.search.Configuration.Step;

/**
 * A built-in text search configuration with its own dictionary.
 *
 * @param language null for {@code simple}, which only makes letters small
 */
public record StandardSearch(int oid, @Nullable Language language, Configuration configuration) {

  /** OID of the parser {@code default}. */
  public static final int PARSER_OID = 3722;

  private static final int SIMPLE_OID = 3748;
  private static final int FIRST_LANGUAGE_OID = 13_152;
  private static final Step SIMPLE = new Step(3765, new SearchDictionary.Simple(Set.of(), true));

  /** All, by OID. */
  public static final List<StandardSearch> ALL = all();

  private static List<StandardSearch> all() {
    var stems = new EnumMap<Language, Step>(Language.class);
    for (Language language : Language.values()) {
      Set<String> stopWords = Language.stopWords(language.configuration());
      var dictionary =
          new SearchDictionary.Stemming(language, stopWords == null ? Set.of() : stopWords);
      stems.put(language, new Step(FIRST_LANGUAGE_OID + 2 * stems.size() - 1, dictionary));
    }
    var all = new ArrayList<>(List.of(new StandardSearch(SIMPLE_OID, null, of(SIMPLE, SIMPLE))));
    Step english = Objects.requireNonNull(stems.get(Language.ENGLISH));
    stems.forEach(
        (language, own) -> {
          boolean isAsciiForeign = language == Language.RUSSIAN || language == Language.HINDI;
          all.add(
              new StandardSearch(own.oid() + 1, language, of(own, isAsciiForeign ? english : own)));
        });
    return List.copyOf(all);
  }

  private static Configuration of(Step words, Step asciiWords) {
    var mappings = new EnumMap<Token.Kind, List<Step>>(Token.Kind.class);
    for (Token.Kind kind : Token.Kind.values()) {
      switch (kind) {
        case BLANK, TAG, PROTOCOL, ENTITY -> {}
        case ASCIIWORD, ASCIIHWORD, HWORD_ASCIIPART -> mappings.put(kind, List.of(asciiWords));
        case WORD, HWORD, HWORD_PART -> mappings.put(kind, List.of(words));
        default -> mappings.put(kind, List.of(SIMPLE));
      }
    }
    return new Configuration(mappings);
  }

  /** The one whose configuration has an OID, or null. */
  static @Nullable StandardSearch ofConfiguration(long oid) {
    return ALL.stream().filter(each -> each.oid == oid).findFirst().orElse(null);
  }

  /** The one whose dictionary has an OID, or null. */
  static @Nullable StandardSearch ofDictionary(long oid) {
    return ALL.stream().filter(each -> each.dictionaryOid() == oid).findFirst().orElse(null);
  }

  /** The name of the configuration. */
  public String name() {
    return language == null ? "simple" : language.configuration();
  }

  /** {@code simple}, or {@code english_stem} and the like. */
  public String dictionaryName() {
    return language == null ? name() : name() + "_stem";
  }

  /** The OID of the dictionary. */
  public int dictionaryOid() {
    return own().oid();
  }

  /** The dictionary. */
  SearchDictionary dictionary() {
    return own().dictionary();
  }

  private Step own() {
    return configuration.stepsOf(Token.Kind.WORD).getFirst();
  }
}
