package org.orrery.sql.catalog;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;

/**
 * A transform of a type for a language. As in PostgreSQL, neither SQL nor PL/pgSQL calls one.
 *
 * @param fromSqlOid the function that hands a value to the language; 0 for none
 * @param toSqlOid the function that takes a value back; 0 for none
 */
public record TransformEntry(int oid, int typeOid, int languageOid, int fromSqlOid, int toSqlOid)
    implements ObjectEntry {

  /** The transform of a type for a language, or null. */
  public static @Nullable TransformEntry find(Catalog catalog, int typeOid, int languageOid) {
    return catalog.find(TransformEntry.class, 0, name(typeOid, languageOid));
  }

  /** The transform of a type for a language; {@code 42704} when there is none. */
  public static TransformEntry require(Catalog catalog, SqlType type, LanguageEntry language) {
    TransformEntry found = find(catalog, type.oid(), language.oid());
    if (found == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "transform for type %s language \"%s\" does not exist",
          TypeNames.format(type, -1),
          language.name());
    }
    return found;
  }

  private static String name(int typeOid, int languageOid) {
    return Integer.toUnsignedString(typeOid) + " " + Integer.toUnsignedString(languageOid);
  }

  @Override
  public String name() {
    return name(typeOid, languageOid);
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_TRANSFORM;
  }

  @Override
  public void declare(Edges edges) {
    edges
        .on(ObjectAddress.of(SystemClasses.PG_LANGUAGE, languageOid), Dependency.Kind.NORMAL)
        .onType(typeOid)
        .onFunction(fromSqlOid)
        .onFunction(toSqlOid);
  }
}
