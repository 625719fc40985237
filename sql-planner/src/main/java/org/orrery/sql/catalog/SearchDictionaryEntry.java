package org.orrery.sql.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.search.Language;
import org.orrery.sql.function.search.Phrases;
import org.orrery.sql.function.search.SearchDictionary;
import org.orrery.sql.function.search.Spelling;
import org.orrery.sql.function.search.StandardSearch;

/**
 * A text search dictionary: a template with options.
 *
 * @param ownTemplateOid a user's template with the functions of {@code template}; 0 for none
 * @param fileWords the words of the file that its options name, as they were when the dictionary
 *     was last defined; each with its synonym, or with an empty text for a stop word
 * @param spelling what the files of an Ispell dictionary said at that time
 * @param phrases what the file of a thesaurus said at that time
 */
public record SearchDictionaryEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    Template template,
    int ownTemplateOid,
    List<Option> options,
    Map<String, String> fileWords,
    @Nullable Spelling spelling,
    @Nullable Phrases phrases)
    implements TextObjectEntry {

  /** OID of the dictionary that the extension {@code unaccent} brings. */
  static final int UNACCENT_OID = AvailableExtension.UNACCENT.oidFirst() + 91;

  /** OID of {@code pg_ts_dict}. */
  public static final int CLASS_OID = 3600;

  public SearchDictionaryEntry {
    options = List.copyOf(options);
    fileWords = Map.copyOf(fileWords);
  }

  /** A dictionary without files. */
  public SearchDictionaryEntry(
      int oid,
      int schemaOid,
      String name,
      int ownerOid,
      Template template,
      int ownTemplateOid,
      List<Option> options) {
    this(oid, schemaOid, name, ownerOid, template, ownTemplateOid, options, Map.of(), null, null);
  }

  /** The kinds of dictionaries. */
  public enum Template {
    SIMPLE(3727),
    SNOWBALL(13_150),
    SYNONYM(3730),
    ISPELL(3733),
    THESAURUS(3742),
    /** The template of the extension {@code unaccent}. */
    UNACCENT(AvailableExtension.UNACCENT.oidFirst() + 90);

    private final int oid;

    Template(int oid) {
      this.oid = oid;
    }

    /** The templates that need no extension, by OID. */
    public static List<Template> builtIn() {
      return List.of(SIMPLE, SYNONYM, ISPELL, THESAURUS, SNOWBALL);
    }

    /** Its OID in {@code pg_ts_template}. */
    public int oid() {
      return oid;
    }

    /** Its schema; 0 when its extension has not been created. */
    public int schemaOid(Catalog catalog) {
      ExtensionEntry extension = catalog.extension(sqlName());
      return this != UNACCENT
          ? SystemSchemas.PG_CATALOG
          : extension == null ? 0 : extension.schemaOid();
    }

    /** The name of its function {@code init} or {@code lexize}. */
    public String function(String role) {
      return (this == UNACCENT || this == THESAURUS ? "" : "d") + sqlName() + "_" + role;
    }

    /** Its name in SQL. */
    public String sqlName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** An option with its value. */
  public record Option(String name, String value) {}

  @Override
  public SearchDictionaryEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new SearchDictionaryEntry(
        oid,
        newSchemaOid,
        newName,
        newOwnerOid,
        template,
        ownTemplateOid,
        options,
        fileWords,
        spelling,
        phrases);
  }

  /**
   * A copy with other options, and with the words that their file has now.
   *
   * @param files gives the lines of a file by its name; null when there is no such file
   * @param dictionaries gives a dictionary by its name
   */
  public SearchDictionaryEntry withOptions(
      List<Option> newOptions,
      Function<String, @Nullable List<String>> files,
      Function<String, SearchDictionaryEntry> dictionaries,
      Catalog catalog) {
    DictionaryOptions given = DictionaryOptions.of(template, newOptions);
    return new SearchDictionaryEntry(
        oid,
        schemaOid,
        name,
        ownerOid,
        template,
        ownTemplateOid,
        newOptions,
        given.fileWords(files),
        given.spelling(files),
        given.phrases(files, dictionaries, catalog));
  }

  /** {@code pg_ts_dict.dicttemplate}. */
  public int templateOid() {
    return ownTemplateOid == 0 ? template.oid() : ownTemplateOid;
  }

  @Override
  public TextObjects<?> sort() {
    return TextObjects.DICTIONARIES;
  }

  /** The dictionary at work; throws when its options are wrong. */
  public SearchDictionary dictionary(Catalog catalog) {
    return DictionaryOptions.of(template, options).dictionary(this, catalog);
  }

  @Override
  public void declare(Edges edges) {
    edges.on(TextObjects.TEMPLATES.address(templateOid()), Dependency.Kind.NORMAL);
    if (phrases != null) {
      edges.on(TextObjects.DICTIONARIES.address(phrases.normalizerOid()), Dependency.Kind.NORMAL);
    }
  }

  static Optional<SearchDictionaryEntry> unaccent(Catalog catalog) {
    int schemaOid = Template.UNACCENT.schemaOid(catalog);
    String name = Template.UNACCENT.sqlName();
    return schemaOid == 0
        ? Optional.empty()
        : Optional.of(
            new SearchDictionaryEntry(
                UNACCENT_OID,
                schemaOid,
                name,
                ExtensionEntry.ownerOfBuiltIn(
                    catalog,
                    TextObjects.DICTIONARIES.address(UNACCENT_OID).classOid(),
                    UNACCENT_OID),
                Template.UNACCENT,
                0,
                List.of(new Option("rules", name))));
  }

  static List<SearchDictionaryEntry> builtIn() {
    return StandardSearch.ALL.stream()
        .map(
            each ->
                new SearchDictionaryEntry(
                    each.dictionaryOid(),
                    SystemSchemas.PG_CATALOG,
                    each.dictionaryName(),
                    SystemSchemas.POSTGRES_ROLE,
                    each.language() == null ? Template.SIMPLE : Template.SNOWBALL,
                    0,
                    options(each)))
        .toList();
  }

  private static List<Option> options(StandardSearch search) {
    var language = new Option("language", search.name());
    if (Language.stopWords(search.name()) != null) {
      return List.of(language, new Option("stopwords", search.name()));
    }
    return search.language() == null ? List.of() : List.of(language);
  }
}
