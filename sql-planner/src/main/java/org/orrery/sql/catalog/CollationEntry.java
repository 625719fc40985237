package org.orrery.sql.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.Collation.Letters;

/**
 * A collation. The locales of the C library are imitated: locales of languages order as ICU's do.
 *
 * @param collate the locale that orders texts
 * @param ctype the locale that knows letters; for ICU the same as {@code collate}
 * @param isOfAnyEncoding whether its name is for databases of all encodings, not only UTF-8
 * @param version the version of the order when the collation was made or refreshed
 */
public record CollationEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    Provider provider,
    String collate,
    String ctype,
    boolean isDeterministic,
    boolean isOfAnyEncoding,
    @Nullable String version)
    implements TextObjectEntry {

  /** OID of {@code "default"}, the database's collation. */
  public static final int DEFAULT_OID = 100;

  /** OID of {@code "C"}. */
  public static final int C_OID = 950;

  /** Columns keep these OIDs, so further collations must come at the end. */
  private static final int LOCALES_OID_FIRST = 12_340;

  /** Where the rules come from. */
  public enum Provider {
    DEFAULT,
    LIBC,
    ICU
  }

  /** What it does. */
  public Collation collation() {
    return switch (provider) {
      case DEFAULT -> Collation.DEFAULT;
      case ICU -> new Collation(collate, Letters.OF_LOCALE, isDeterministic);
      case LIBC ->
          new Collation(language(collate), isAscii(ctype) ? Letters.ASCII : Letters.UNICODE, true);
    };
  }

  private static boolean isAscii(String locale) {
    return locale.equals("C") || locale.equals("POSIX");
  }

  /** A locale of the C library without its encoding; null for one that orders by code points. */
  public static @Nullable String language(String locale) {
    String language = locale.replaceFirst("(?i)\\.utf-?8$", "");
    return isAscii(language) ? null : language;
  }

  @Override
  public CollationEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new CollationEntry(
        oid,
        newSchemaOid,
        newName,
        newOwnerOid,
        provider,
        collate,
        ctype,
        isDeterministic,
        isOfAnyEncoding,
        version);
  }

  /** The same rules under an OID, with the version that their order has now. */
  public CollationEntry refreshed(int newOid) {
    return new CollationEntry(
        newOid,
        schemaOid,
        name,
        ownerOid,
        provider,
        collate,
        ctype,
        isDeterministic,
        isOfAnyEncoding,
        collation().version());
  }

  @Override
  public TextObjects<?> sort() {
    return TextObjects.COLLATIONS;
  }

  /**
   * PostgreSQL's collations, the collations of ICU's locales, and American English of the C
   * library.
   */
  static List<CollationEntry> builtIn() {
    var all = new ArrayList<CollationEntry>();
    all.add(builtIn(DEFAULT_OID, "default", Provider.DEFAULT, ""));
    all.add(builtIn(C_OID, "C", Provider.LIBC, "C"));
    all.add(builtIn(C_OID + 1, "POSIX", Provider.LIBC, "POSIX"));
    int oid = LOCALES_OID_FIRST;
    all.add(builtIn(oid++, "ucs_basic", Provider.LIBC, "C"));
    all.add(builtIn(oid++, "C.utf8", Provider.LIBC, "C.utf8"));
    try (InputStream in = CollationEntry.class.getResourceAsStream("icu-locales.txt")) {
      String locales =
          new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      for (var tags = new StringTokenizer(locales); tags.hasMoreTokens(); ) {
        String tag = tags.nextToken();
        all.add(builtIn(oid++, tag + "-x-icu", Provider.ICU, tag));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    all.add(builtIn(oid++, "en_US.utf8", Provider.LIBC, "en_US.utf8"));
    all.add(builtIn(oid, "en_US", Provider.LIBC, "en_US.utf8"));
    return all;
  }

  private static CollationEntry builtIn(int oid, String name, Provider provider, String locale) {
    return new CollationEntry(
        oid,
        SystemSchemas.PG_CATALOG,
        name,
        SystemSchemas.POSTGRES_ROLE,
        provider,
        locale,
        locale,
        true,
        provider != Provider.LIBC || oid < LOCALES_OID_FIRST,
        null);
  }
}
