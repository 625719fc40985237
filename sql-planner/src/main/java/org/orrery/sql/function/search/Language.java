package org.orrery.sql.function.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.tartarus.snowball.SnowballStemmer;
import org.tartarus.snowball.ext.ArabicStemmer;
import org.tartarus.snowball.ext.ArmenianStemmer;
import org.tartarus.snowball.ext.BasqueStemmer;
import org.tartarus.snowball.ext.CatalanStemmer;
import org.tartarus.snowball.ext.DanishStemmer;
import org.tartarus.snowball.ext.DutchStemmer;
import org.tartarus.snowball.ext.EnglishStemmer;
import org.tartarus.snowball.ext.FinnishStemmer;
import org.tartarus.snowball.ext.FrenchStemmer;
import org.tartarus.snowball.ext.GermanStemmer;
import org.tartarus.snowball.ext.GreekStemmer;
import org.tartarus.snowball.ext.HindiStemmer;
import org.tartarus.snowball.ext.HungarianStemmer;
import org.tartarus.snowball.ext.IndonesianStemmer;
import org.tartarus.snowball.ext.IrishStemmer;
import org.tartarus.snowball.ext.ItalianStemmer;
import org.tartarus.snowball.ext.LithuanianStemmer;
import org.tartarus.snowball.ext.NepaliStemmer;
import org.tartarus.snowball.ext.NorwegianStemmer;
import org.tartarus.snowball.ext.PortugueseStemmer;
import org.tartarus.snowball.ext.RomanianStemmer;
import org.tartarus.snowball.ext.RussianStemmer;
import org.tartarus.snowball.ext.SerbianStemmer;
import org.tartarus.snowball.ext.SpanishStemmer;
import org.tartarus.snowball.ext.SwedishStemmer;
import org.tartarus.snowball.ext.TamilStemmer;
import org.tartarus.snowball.ext.TurkishStemmer;
import org.tartarus.snowball.ext.YiddishStemmer;

/** The languages whose words are cut to their stems, in the order of their configurations. */
public enum Language {
  ARABIC,
  ARMENIAN,
  BASQUE,
  CATALAN,
  DANISH,
  DUTCH,
  ENGLISH,
  FINNISH,
  FRENCH,
  GERMAN,
  GREEK,
  HINDI,
  HUNGARIAN,
  INDONESIAN,
  IRISH,
  ITALIAN,
  LITHUANIAN,
  NEPALI,
  NORWEGIAN,
  PORTUGUESE,
  ROMANIAN,
  RUSSIAN,
  SERBIAN,
  SPANISH,
  SWEDISH,
  TAMIL,
  TURKISH,
  YIDDISH;

  /** Longer words are taken as they are. */
  private static final int STEMMED_LENGTH_MAX = 1_000;

  /** So many stems are remembered, since most words of a text are among a few thousand. */
  private static final int KNOWN_STEMS = 1 << 14;

  private static final int KNOWN_LENGTH_MAX = 32;

  /** By the word's hash, the stem that was made last in any language. */
  private static final AtomicReferenceArray<@Nullable Stem> STEMS =
      new AtomicReferenceArray<>(KNOWN_STEMS);

  private record Stem(Language language, String word, String stem) {}

  /** Words that say nothing, by language; a line has the language, a tab and its words. */
  private static final Map<String, Set<String>> STOP_WORDS = stopWords();

  private static Map<String, Set<String>> stopWords() {
    try (InputStream in = Language.class.getResourceAsStream("stopwords.tsv")) {
      if (in == null) {
        throw Invariant.broken("missing resource stopwords.tsv");
      }
      Map<String, Set<String>> words = new HashMap<>();
      new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .forEach(
              line -> {
                int tab = line.indexOf('\t');
                words.put(
                    line.substring(0, tab),
                    Set.copyOf(List.of(line.substring(tab + 1).split(" ", -1))));
              });
      return words;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final String configuration = name().toLowerCase(Locale.ROOT);

  /** The name of the configuration. */
  public String configuration() {
    return configuration;
  }

  /** The list of stop words with a name such as {@code english}; null when there is none. */
  public static @Nullable Set<String> stopWords(String name) {
    return STOP_WORDS.get(name);
  }

  /** The stem of a word in lower case. */
  String stem(String word) {
    if (word.length() > STEMMED_LENGTH_MAX) {
      return word;
    }
    int slot = (word.hashCode() + configuration.hashCode()) & (KNOWN_STEMS - 1);
    Stem known = STEMS.get(slot);
    if (known != null && known.language == this && known.word.equals(word)) {
      return known.stem;
    }
    SnowballStemmer stemmer = stemmer();
    stemmer.setCurrent(word);
    stemmer.stem();
    String stem = stemmer.getCurrent();
    if (word.length() <= KNOWN_LENGTH_MAX) {
      STEMS.setRelease(slot, new Stem(this, word, stem));
    }
    return stem;
  }

  private SnowballStemmer stemmer() {
    return switch (this) {
      case ARABIC -> new ArabicStemmer();
      case ARMENIAN -> new ArmenianStemmer();
      case BASQUE -> new BasqueStemmer();
      case CATALAN -> new CatalanStemmer();
      case DANISH -> new DanishStemmer();
      case DUTCH -> new DutchStemmer();
      case ENGLISH -> new EnglishStemmer();
      case FINNISH -> new FinnishStemmer();
      case FRENCH -> new FrenchStemmer();
      case GERMAN -> new GermanStemmer();
      case GREEK -> new GreekStemmer();
      case HINDI -> new HindiStemmer();
      case HUNGARIAN -> new HungarianStemmer();
      case INDONESIAN -> new IndonesianStemmer();
      case IRISH -> new IrishStemmer();
      case ITALIAN -> new ItalianStemmer();
      case LITHUANIAN -> new LithuanianStemmer();
      case NEPALI -> new NepaliStemmer();
      case NORWEGIAN -> new NorwegianStemmer();
      case PORTUGUESE -> new PortugueseStemmer();
      case ROMANIAN -> new RomanianStemmer();
      case RUSSIAN -> new RussianStemmer();
      case SERBIAN -> new SerbianStemmer();
      case SPANISH -> new SpanishStemmer();
      case SWEDISH -> new SwedishStemmer();
      case TAMIL -> new TamilStemmer();
      case TURKISH -> new TurkishStemmer();
      case YIDDISH -> new YiddishStemmer();
    };
  }
}
