package org.orrery.sql.catalog;

import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.CatalogStore;

/**
 * An object or a column, as {@code pg_depend} names it. An entry of the catalog may hold several
 * objects: a table holds its defaults, its CHECK constraints and the type of its rows.
 *
 * @param classOid the catalog that the object is a row of, one of {@link SystemClasses}
 * @param part the attribute number of a column; 0 for a whole object. A default has the OID of its
 *     table and the number of its column.
 */
public record ObjectAddress(int classOid, int oid, int part) {

  /** Orders addresses by OID, each object before its columns. */
  public static final Comparator<ObjectAddress> ORDER =
      Comparator.comparing(ObjectAddress::oid, Integer::compareUnsigned)
          .thenComparingInt(ObjectAddress::classOid)
          .thenComparingInt(ObjectAddress::part);

  /**
   * A default has no OID of its own. It gets one from here on, or one below if its relation's OID
   * is made from a chunk's id.
   */
  private static final int DEFAULT_OID_FIRST = 0x8000_0000;

  private static final int COLUMNS_MAX = 1664;

  /** A whole object. */
  public static ObjectAddress of(int classOid, int oid) {
    return new ObjectAddress(classOid, oid, 0);
  }

  /** The object that an entry stands for; null for an entry that only describes another object. */
  public static @Nullable ObjectAddress ofEntry(CatalogEntry entry) {
    int classOid =
        switch (entry) {
          case IndexEntry _ -> SystemClasses.PG_CLASS;
          case ForeignKeyEntry _ -> SystemClasses.PG_CONSTRAINT;
          case ExtensionEntry _ -> SystemClasses.PG_EXTENSION;
          case TriggerEntry _ -> SystemClasses.PG_TRIGGER;
          case DefaultAclEntry _ -> SystemClasses.PG_DEFAULT_ACL;
          case MaterializedViewEntry _ -> SystemClasses.PG_REWRITE;
          default -> SystemClasses.of(entry);
        };
    return classOid == 0 ? null : of(classOid, entry.oid());
  }

  /** The object that an entry stands for, which must be one. */
  public static ObjectAddress of(CatalogEntry entry) {
    return Objects.requireNonNull(ofEntry(entry));
  }

  /** A table, view, sequence or index. */
  public static ObjectAddress relation(int oid) {
    return of(SystemClasses.PG_CLASS, oid);
  }

  /** A column of a relation. */
  public static ObjectAddress column(int relationOid, int number) {
    return new ObjectAddress(SystemClasses.PG_CLASS, relationOid, number);
  }

  /** The default or the generation expression of a column. */
  public static ObjectAddress columnDefault(int relationOid, int number) {
    return new ObjectAddress(SystemClasses.PG_ATTRDEF, relationOid, number);
  }

  /** A constraint of a table or domain. */
  public static ObjectAddress constraint(int oid) {
    return of(SystemClasses.PG_CONSTRAINT, oid);
  }

  /** A type. */
  public static ObjectAddress type(int oid) {
    return of(SystemClasses.PG_TYPE, oid);
  }

  /** A function, procedure or aggregate. */
  public static ObjectAddress function(int oid) {
    return of(SystemClasses.PG_PROC, oid);
  }

  /** A role. */
  public static ObjectAddress role(int oid) {
    return of(SystemClasses.PG_AUTHID, oid);
  }

  /** Whether this is a column. */
  public boolean isColumn() {
    return classOid == SystemClasses.PG_CLASS && part != 0;
  }

  /** The relation of a column; any other object itself. */
  public ObjectAddress whole() {
    return isColumn() ? relation(oid) : this;
  }

  /** The address as the system catalogs show it, where a default has an OID of its own. */
  public ObjectAddress shown() {
    if (classOid != SystemClasses.PG_ATTRDEF) {
      return this;
    }
    return ChunkNames.isDerived(oid)
        ? of(classOid, CatalogStore.OID_FIRST + (int) ChunkNames.chunkId(oid) * COLUMNS_MAX + part)
        : of(classOid, DEFAULT_OID_FIRST + (oid - CatalogStore.OID_FIRST) * COLUMNS_MAX + part);
  }

  /** The address that the system catalogs show as this one. */
  public ObjectAddress meant() {
    if (classOid != SystemClasses.PG_ATTRDEF) {
      return this;
    }
    boolean isOfChunk = oid > 0;
    int place = oid - (isOfChunk ? CatalogStore.OID_FIRST : DEFAULT_OID_FIRST);
    int relation = place / COLUMNS_MAX;
    return columnDefault(
        isOfChunk ? ChunkNames.oid(relation) : CatalogStore.OID_FIRST + relation,
        place % COLUMNS_MAX);
  }
}
