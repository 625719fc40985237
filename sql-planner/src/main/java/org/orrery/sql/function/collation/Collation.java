package org.orrery.sql.function.collation;

import static java.util.Objects.requireNonNull;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.text.Collator;
import com.ibm.icu.util.ULocale;
import com.ibm.icu.util.VersionInfo;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * The behaviour of a collation.
 *
 * @param locale the ICU locale that orders texts; null for the order of code points
 * @param isDeterministic whether only the same bytes are equal
 */
public record Collation(@Nullable String locale, Letters letters, boolean isDeterministic) {

  /** The database's collation, {@code C.UTF-8}. */
  public static final Collation DEFAULT = new Collation(null, Letters.UNICODE, true);

  private static final int COLLATORS_MAX = 64;

  /** Frozen collators by locale. To copy one costs far less than to read a locale's keywords. */
  private static final Map<String, Collator> COLLATORS = new ConcurrentHashMap<>();

  /** Which characters have a case and a class. */
  public enum Letters {
    /** The letters of ASCII. */
    ASCII,
    /** All, and one character changes into one. */
    UNICODE,
    /** All, by the rules of the locale: ß becomes SS. */
    OF_LOCALE
  }

  /** Whether texts are in the order of their bytes. */
  public boolean isBytewise() {
    return locale == null;
  }

  /** Whether ICU has a locale of this language, such as {@code de_DE}. */
  public static boolean isKnown(String locale) {
    return Arrays.asList(ULocale.getAvailableLocales()).contains(new ULocale(locale));
  }

  /** A collator for one thread; {@code 22023} for a locale with a wrong keyword. */
  Collator collator() {
    if (COLLATORS.size() > COLLATORS_MAX) {
      COLLATORS.clear();
    }
    return COLLATORS.computeIfAbsent(requireNonNull(locale), Collation::open).cloneAsThawed();
  }

  /** The language's order of texts, in which different ones may be equal; for one thread. */
  public Comparator<String> order() {
    return collator()::compare;
  }

  private static Collator open(String locale) {
    try {
      return Collator.getInstance(new ULocale(locale)).freeze();
    } catch (IllegalArgumentException | UnsupportedOperationException e) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "could not open collator for locale \"%s\": U_ILLEGAL_ARGUMENT_ERROR",
              locale)
          .causedBy(e);
    }
  }

  /** The version of the order, which changes when the order may; null for the order of bytes. */
  public @Nullable String version() {
    if (locale == null) {
      return null;
    }
    VersionInfo version = collator().getVersion();
    return version.toString().replaceFirst("(\\.0){1,2}$", "");
  }

  /** {@code lower}, {@code upper} or {@code initcap} by ICU. */
  String changeCase(String function, String text) {
    var language = new ULocale(locale);
    return switch (function) {
      case "lower" -> UCharacter.toLowerCase(language, text);
      case "upper" -> UCharacter.toUpperCase(language, text);
      default -> UCharacter.toTitleCase(language, text, null);
    };
  }
}
