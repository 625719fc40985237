package org.orrery.sql.catalog;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.codec.StoredIfSet;

/**
 * A database.
 *
 * @param number what its objects are stored under; 0 for the first, small and used again
 * @param isTemplate whether anybody who may create databases may copy it
 * @param allowsConnections whether sessions may use it
 * @param connectionLimit sessions it may have at once; -1 for any number
 * @param tablespaceOid where its relations are listed unless they are placed elsewhere
 * @param locale the names that it was created with; null for {@link Locales#USUAL}
 */
public record DatabaseEntry(
    int oid,
    String name,
    int ownerOid,
    int number,
    boolean isTemplate,
    boolean allowsConnections,
    int connectionLimit,
    int tablespaceOid,
    @StoredIfSet @Nullable Locales locale)
    implements CatalogEntry {
  /** Names of the locales for order and for case. All of them order by code points. */
  public record Locales(String collate, String ctype) {
    public static final Locales USUAL = new Locales("C.UTF-8", "C.UTF-8");
  }

  /** The greatest {@link #number}. */
  public static final int NUMBER_MAX = 0x7fff;

  /** The database that there is before any other. */
  static final DatabaseEntry POSTGRES =
      new DatabaseEntry(
          SystemSchemas.POSTGRES_DATABASE,
          SystemSchemas.POSTGRES,
          SystemSchemas.POSTGRES_ROLE,
          0,
          false,
          true,
          -1,
          0,
          null);

  /** What new databases are copies of. */
  static final DatabaseEntry TEMPLATE1 =
      new DatabaseEntry(1, "template1", SystemSchemas.POSTGRES_ROLE, 1, true, true, -1, 0, null);

  /** The template that stays as a new database was at the beginning. */
  static final DatabaseEntry TEMPLATE0 =
      new DatabaseEntry(4, "template0", SystemSchemas.POSTGRES_ROLE, 2, true, false, -1, 0, null);

  public DatabaseEntry {
    // Former releases kept none.
    tablespaceOid = tablespaceOid == 0 ? TablespaceEntry.DEFAULT.oid() : tablespaceOid;
    // Older nodes can read an entry without it.
    locale = Locales.USUAL.equals(locale) ? null : locale;
  }

  /** What {@code pg_database} and the settings {@code lc_collate} and {@code lc_ctype} show. */
  public Locales shownLocale() {
    return locale == null ? Locales.USUAL : locale;
  }

  /** {@code 3D000 database "x" does not exist}. */
  public static OrreryException undefined(@Nullable String name) {
    return OrreryException.of(
        SqlState.INVALID_CATALOG_NAME, "database \"%s\" does not exist", String.valueOf(name));
  }

  /** A copy under another name. */
  public DatabaseEntry withName(String newName) {
    return new DatabaseEntry(
        oid,
        newName,
        ownerOid,
        number,
        isTemplate,
        allowsConnections,
        connectionLimit,
        tablespaceOid,
        locale);
  }

  /** A copy with another owner. */
  public DatabaseEntry withOwner(int newOwner) {
    return new DatabaseEntry(
        oid,
        name,
        newOwner,
        number,
        isTemplate,
        allowsConnections,
        connectionLimit,
        tablespaceOid,
        locale);
  }

  /** A copy with other options. */
  public DatabaseEntry with(boolean template, boolean connections, int limit, int tablespace) {
    return new DatabaseEntry(
        oid, name, ownerOid, number, template, connections, limit, tablespace, locale);
  }
}
