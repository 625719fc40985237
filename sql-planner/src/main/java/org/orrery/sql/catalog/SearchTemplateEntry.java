package org.orrery.sql.catalog;

import java.util.List;
import java.util.Optional;
import org.orrery.sql.catalog.SearchDictionaryEntry.Template;

/**
 * A text search template. It has the functions of a built-in template, and no owner.
 *
 * @param hasInit whether its dictionaries take options
 */
public record SearchTemplateEntry(
    int oid, int schemaOid, String name, Template functions, boolean hasInit)
    implements TextObjectEntry {

  @Override
  public SearchTemplateEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new SearchTemplateEntry(oid, newSchemaOid, newName, functions, hasInit);
  }

  @Override
  public TextObjects<?> sort() {
    return TextObjects.TEMPLATES;
  }

  private static SearchTemplateEntry of(Template template, int schemaOid) {
    return new SearchTemplateEntry(template.oid(), schemaOid, template.sqlName(), template, true);
  }

  static List<SearchTemplateEntry> builtIn() {
    return Template.builtIn().stream().map(each -> of(each, SystemSchemas.PG_CATALOG)).toList();
  }

  static Optional<SearchTemplateEntry> unaccent(Catalog catalog) {
    int schemaOid = Template.UNACCENT.schemaOid(catalog);
    return schemaOid == 0 ? Optional.empty() : Optional.of(of(Template.UNACCENT, schemaOid));
  }
}
