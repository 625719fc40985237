package org.orrery.sql.catalog;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.search.Lexeme;
import org.orrery.data.text.FoldedText;
import org.orrery.sql.catalog.SearchDictionaryEntry.Option;
import org.orrery.sql.catalog.SearchDictionaryEntry.Template;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.search.Accents;
import org.orrery.sql.function.search.Language;
import org.orrery.sql.function.search.Phrases;
import org.orrery.sql.function.search.SearchDictionary;
import org.orrery.sql.function.search.Spelling;
import org.orrery.sql.function.search.SpellingFiles;

/** Makes a dictionary of a template and its options. */
final class DictionaryOptions {

  private static final String STOP_WORDS = "StopWords";
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private final Template template;

  /** The options' values, by the names that messages use. */
  private final Map<String, String> values = new HashMap<>();

  private DictionaryOptions(Template template, List<Option> options, String sort, String... known) {
    this.template = template;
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

  /** Throws {@code 22023} for an option that the template does not have. */
  static DictionaryOptions of(Template template, List<Option> options) {
    return switch (template) {
      case SIMPLE ->
          new DictionaryOptions(template, options, "simple dictionary", STOP_WORDS, "Accept");
      case SNOWBALL -> new DictionaryOptions(template, options, "Snowball", STOP_WORDS, "Language");
      case SYNONYM ->
          new DictionaryOptions(template, options, "synonym", "Synonyms", "CaseSensitive");
      case ISPELL ->
          new DictionaryOptions(template, options, "Ispell", STOP_WORDS, "DictFile", "AffFile");
      case THESAURUS ->
          new DictionaryOptions(template, options, "Thesaurus", "DictFile", "Dictionary");
      case UNACCENT -> new DictionaryOptions(template, options, "Unaccent", "Rules");
    };
  }

  /** The dictionary with what its entry keeps of the files; throws for a value that is wrong. */
  SearchDictionary dictionary(SearchDictionaryEntry entry, Catalog catalog) {
    Map<String, String> fileWords = entry.fileWords();
    Set<String> stopWords =
        Objects.requireNonNullElse(
            Language.stopWords(values.getOrDefault(STOP_WORDS, "")), fileWords.keySet());
    return switch (template) {
      case SIMPLE -> new SearchDictionary.Simple(stopWords, isOn("Accept", "on"));
      case SNOWBALL -> stemming(stopWords);
      case SYNONYM -> new SearchDictionary.Synonyms(fileWords, isOn("CaseSensitive", "off"));
      case ISPELL ->
          new SearchDictionary.Ispell(Objects.requireNonNull(entry.spelling()), stopWords);
      case THESAURUS -> {
        Phrases phrases = Objects.requireNonNull(entry.phrases());
        SearchDictionaryEntry normalizer =
            TextObjects.DICTIONARIES.find(catalog, phrases.normalizerOid());
        yield new SearchDictionary.Thesaurus(
            phrases, Objects.requireNonNull(normalizer).dictionary(catalog));
      }
      case UNACCENT -> filter();
    };
  }

  /** The words and affixes of an Ispell dictionary; null for other templates. */
  @Nullable Spelling spelling(Function<String, @Nullable List<String>> files) {
    if (template != Template.ISPELL) {
      return null;
    }
    List<String> affixes = lines(files, "affix", required("AffFile"), "affix");
    Spelling spelling =
        SpellingFiles.parse(affixes, lines(files, "dictionary", required("DictFile"), "dict"));
    spelling.words().keySet().forEach(DictionaryOptions::checked);
    return spelling;
  }

  /** The rules of a thesaurus; null for other templates. */
  @Nullable Phrases phrases(
      Function<String, @Nullable List<String>> files,
      Function<String, SearchDictionaryEntry> dictionaries,
      Catalog catalog) {
    if (template != Template.THESAURUS) {
      return null;
    }
    List<String> lines = lines(files, "thesaurus", required("DictFile"), "ths");
    SearchDictionaryEntry normalizer = dictionaries.apply(required("Dictionary"));
    if (normalizer.template() == Template.THESAURUS) {
      throw OrreryException.notSupported("a thesaurus cannot normalize the words of a thesaurus");
    }
    Phrases phrases = Phrases.parse(lines, normalizer.oid(), normalizer.dictionary(catalog));
    phrases.rules().values().stream()
        .flatMap(List::stream)
        .forEach(rule -> rule.substitute().forEach(term -> checked(term.word())));
    return phrases;
  }

  /**
   * The words of the file that the options name; none for a built-in list of stop words.
   *
   * @throws OrreryException {@code F0000} when there is no such file
   */
  Map<String, String> fileWords(Function<String, @Nullable List<String>> files) {
    var words = new HashMap<String, String>();
    String stopWords = values.getOrDefault(STOP_WORDS, "");
    if (template == Template.SYNONYM) {
      boolean keepsCase = isOn("CaseSensitive", "off");
      for (String line : lines(files, "synonym", required("Synonyms"), "syn")) {
        String[] parts = BLANKS.split(keepsCase ? line : FoldedText.of(line), 3);
        if (parts.length > 1) {
          words.putIfAbsent(parts[0], checked(parts[1]));
        }
      }
    } else if (!stopWords.isEmpty() && Language.stopWords(stopWords) == null) {
      for (String line : lines(files, "stop-word", stopWords, "stop")) {
        words.put(BLANKS.split(FoldedText.of(line), 2)[0], "");
      }
    }
    return words;
  }

  /** A longer word would make documents whose text cannot be read again. */
  @CanIgnoreReturnValue
  private static String checked(String word) {
    if (word.getBytes(StandardCharsets.UTF_8).length > Lexeme.WORD_BYTES_MAX) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "word is too long to be indexed");
    }
    return word;
  }

  private static List<String> lines(
      Function<String, @Nullable List<String>> files, String sort, String name, String extension) {
    List<String> lines = isFileName(name) ? files.apply(name + "." + extension) : null;
    if (lines == null) {
      throw noFile(sort, name, extension);
    }
    return lines.stream().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  private boolean isOn(String name, String otherwise) {
    return switch (values.getOrDefault(name, otherwise).toLowerCase(Locale.ROOT)) {
      case "on", "true", "1" -> true;
      case "off", "false", "0" -> false;
      default ->
          throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "%s requires a Boolean value", name.toLowerCase(Locale.ROOT));
    };
  }

  private SearchDictionary stemming(Set<String> stopWords) {
    String name = required("Language");
    for (Language language : Language.values()) {
      if (language.configuration().equalsIgnoreCase(name)) {
        return new SearchDictionary.Stemming(language, stopWords);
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

  /** Any role may name a file, so a name must not lead out of the directory. */
  private static boolean isFileName(String name) {
    return name.matches("[a-z0-9_]*");
  }

  private static OrreryException noFile(String sort, String name, String extension) {
    return isFileName(name)
        ? OrreryException.of(
            SqlState.CONFIG_FILE_ERROR,
            "could not open %s file \"%s.%s\": No such file or directory",
            sort,
            name,
            extension)
        : Errors.invalidParameter("invalid text search configuration file name \"" + name + "\"");
  }
}
