package org.orrery.sql.catalog;

import org.orrery.data.type.Oids;

/**
 * A collation, a conversion or an object of text search: it has a schema, and some are built in.
 */
public sealed interface TextObjectEntry extends NamedEntry
    permits CollationEntry,
        ConversionEntry,
        SearchParserEntry,
        SearchTemplateEntry,
        SearchConfigurationEntry,
        SearchDictionaryEntry {

  /** Its schema. */
  int schemaOid();

  @Override
  TextObjectEntry withPlace(int newSchemaOid, String newName, int newOwnerOid);

  /** How such objects are found and called. */
  TextObjects<?> sort();

  @Override
  default int classOid() {
    return sort().classOid();
  }

  @Override
  default int namespace() {
    return schemaOid();
  }

  @Override
  default String describe(ObjectAddress object, ObjectNaming naming) {
    return sort().noun() + " " + naming.qualified(schemaOid(), name());
  }

  @Override
  default String noun() {
    return sort().noun();
  }

  /** Whether it is a part of the server or of an extension, which no statement changes. */
  default boolean isBuiltIn() {
    return Oids.isBuiltIn(oid());
  }
}
