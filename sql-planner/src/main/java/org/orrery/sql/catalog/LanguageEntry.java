package org.orrery.sql.catalog;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * A language of routines. A user's language has the handler of PL/pgSQL, the only one there is. A
 * built-in language is stored only once it has another owner.
 *
 * @param isTrusted whether others than superusers may write in it
 * @param handlerOid the function that runs its routines; 0 for a language that is not procedural
 * @param inlineOid the function that runs DO; 0 for none
 * @param validatorOid the function that checks a new routine; 0 for none
 */
public record LanguageEntry(
    int oid,
    String name,
    int ownerOid,
    boolean isTrusted,
    int handlerOid,
    int inlineOid,
    int validatorOid)
    implements NamedEntry {

  private static final int OWNER = SystemSchemas.POSTGRES_ROLE;

  /** PostgreSQL's procedural language. */
  public static final LanguageEntry PLPGSQL =
      new LanguageEntry(13_563, RoutineEntry.PLPGSQL, OWNER, true, 13_560, 13_561, 13_562);

  private static final List<LanguageEntry> BUILT_IN =
      List.of(
          new LanguageEntry(12, RoutineEntry.INTERNAL, OWNER, false, 0, 0, 2246),
          new LanguageEntry(13, RoutineEntry.C, OWNER, false, 0, 0, 2247),
          new LanguageEntry(14, RoutineEntry.SQL, OWNER, true, 0, 0, 2248),
          PLPGSQL);

  /** All languages. */
  public static List<LanguageEntry> all(Catalog catalog) {
    return Stream.concat(
            BUILT_IN.stream().filter(each -> catalog.find(LanguageEntry.class, each.oid) == null),
            catalog.all(LanguageEntry.class).stream())
        .toList();
  }

  /** The language of an OID, or null. */
  public static @Nullable LanguageEntry find(Catalog catalog, int oid) {
    return all(catalog).stream().filter(each -> each.oid == oid).findAny().orElse(null);
  }

  /** The language of a name, or null. */
  public static @Nullable LanguageEntry find(Catalog catalog, String name) {
    return all(catalog).stream().filter(each -> each.name.equals(name)).findAny().orElse(null);
  }

  /** The language of a name; {@code 42704} when there is none. */
  public static LanguageEntry require(Catalog catalog, String name) {
    LanguageEntry found = find(catalog, name);
    if (found == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "language \"%s\" does not exist", name);
    }
    return found;
  }

  /** The language after LANGUAGE, where old dumps write the built-in ones in capitals. */
  public static LanguageEntry written(Catalog catalog, String name) {
    LanguageEntry found = find(catalog, name);
    return found == null ? require(catalog, name.toLowerCase(Locale.ROOT)) : found;
  }

  /** The language that a routine was declared in. */
  public static LanguageEntry of(Catalog catalog, RoutineEntry routine) {
    LanguageEntry users = catalog.find(LanguageEntry.class, routine.languageOid());
    return users == null ? require(catalog, routine.language()) : users;
  }

  /** The name of the built-in language that runs its routines. */
  public String runner() {
    return handlerOid == 0 ? name : RoutineEntry.PLPGSQL;
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_LANGUAGE;
  }

  @Override
  public String noun() {
    return "language";
  }

  @Override
  public LanguageEntry withPlace(int newNamespace, String newName, int newOwnerOid) {
    return new LanguageEntry(
        oid, newName, newOwnerOid, isTrusted, handlerOid, inlineOid, validatorOid);
  }
}
