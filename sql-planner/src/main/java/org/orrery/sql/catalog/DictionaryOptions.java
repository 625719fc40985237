package org.orrery.sql.catalog;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.SearchDictionaryEntry.Option;
import org.orrery.sql.catalog.SearchDictionaryEntry.Template;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.search.Accents;
import org.orrery.sql.function.search.Language;
import org.orrery.sql.function.search.SearchDictionary;

/** Makes a dictionary of a template and its options. The only files are the built-in lists. */
final class DictionaryOptions {

  private static final String STOP_WORDS = "StopWords";

  /** The options' values, by the names that messages use. */
  private final Map<String, String> values = new HashMap<>();

  private DictionaryOptions(List<Option> options, String sort, String... known) {
    for (Option option : options) {
      String name =
          Arrays.stream(known)
              .filter(each -> each.toLowerCase(Locale.ROOT).equals(option.name()))
              .findFirst()
              .orElseThrow(
                  () ->
                      Errors.invalidParameter(
                          "unrecognized " + sort + " parameter: \"" + option.name() + "\""));
      if (values.put(name, option.value()) != null) {
        throw Errors.invalidParameter("multiple " + name + " parameters");
      }
    }
  }

  /** Throws {@code 22023} for an option that is wrong, {@code F0000} for an unknown file. */
  static SearchDictionary dictionary(Template template, List<Option> options) {
    return switch (template) {
      case SIMPLE ->
          new DictionaryOptions(options, "simple dictionary", STOP_WORDS, "Accept").simple();
      case SNOWBALL ->
          new DictionaryOptions(options, "Snowball", STOP_WORDS, "Language").stemming();
      case UNACCENT -> new DictionaryOptions(options, "Unaccent", "Rules").filter();
    };
  }

  private SearchDictionary simple() {
    return new SearchDictionary.Simple(
        stopWords(),
        switch (values.getOrDefault("Accept", "on").toLowerCase(Locale.ROOT)) {
          case "on", "true", "1" -> true;
          case "off", "false", "0" -> false;
          default ->
              throw OrreryException.of(SqlState.SYNTAX_ERROR, "accept requires a Boolean value");
        });
  }

  private SearchDictionary stemming() {
    String name = required("Language");
    for (Language language : Language.values()) {
      if (language.configuration().equalsIgnoreCase(name)) {
        return new SearchDictionary.Stemming(language, stopWords());
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "no Snowball stemmer available for language \"%s\" and encoding \"UTF8\"",
        name);
  }

  private SearchDictionary filter() {
    if (!required("Rules").equals("unaccent")) {
      throw noFile("unaccent", required("Rules"), "rules");
    }
    return new SearchDictionary.Filter(Accents::removed);
  }

  private String required(String name) {
    String value = values.get(name);
    if (value == null) {
      throw Errors.invalidParameter("missing " + name + " parameter");
    }
    return value;
  }

  private Set<String> stopWords() {
    String name = values.getOrDefault(STOP_WORDS, "");
    Set<String> words = name.isEmpty() ? Set.of() : Language.stopWords(name);
    if (words == null) {
      throw noFile("stop-word", name, "stop");
    }
    return words;
  }

  private static OrreryException noFile(String sort, String name, String extension) {
    return name.matches("[a-z0-9_]*")
        ? OrreryException.of(
            SqlState.CONFIG_FILE_ERROR,
            "could not open %s file \"%s.%s\": No such file or directory",
            sort,
            name,
            extension)
        : Errors.invalidParameter("invalid text search configuration file name \"" + name + "\"");
  }
}
