package org.orrery.sql.catalog;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.Dependency.Kind;

/**
 * Collects the objects that one entry holds and what they need. {@link #object} names an object;
 * the calls after it add that object's edges. Edges to objects that every database has for good,
 * and to OID 0, are left out.
 */
public final class Edges {

  private final Catalog catalog;
  private final List<ObjectAddress> objects = new ArrayList<>();
  private final Set<Dependency> edges = new LinkedHashSet<>();
  private ObjectAddress dependent = ObjectAddress.of(0, 0);

  Edges(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The catalog that has the entry. */
  public Catalog catalog() {
    return catalog;
  }

  /** Begins the edges of an object that the entry holds. */
  @CanIgnoreReturnValue
  public Edges object(ObjectAddress object) {
    objects.add(object);
    return from(object);
  }

  /** Begins the edges of a column, or of an object that another entry holds. */
  @CanIgnoreReturnValue
  public Edges from(ObjectAddress object) {
    dependent = object;
    return this;
  }

  /** The object needs another one. */
  @CanIgnoreReturnValue
  public Edges on(ObjectAddress referenced, Kind kind) {
    if (referenced.oid() != 0 && !isPinned(referenced)) {
      edges.add(new Dependency(dependent, referenced, kind));
      // Chunks are not entries, so an object that needs a chunk needs its hypertable directly.
      if (referenced.classOid() == SystemClasses.PG_CLASS
          && catalog.relation(referenced.oid()) instanceof ChunkRelation chunk) {
        on(ObjectAddress.column(chunk.table().oid(), referenced.part()), kind);
      }
    }
    return this;
  }

  /** The object needs other ones. */
  @CanIgnoreReturnValue
  public Edges on(Collection<ObjectAddress> referenced, Kind kind) {
    referenced.forEach(each -> on(each, kind));
    return this;
  }

  /** The object needs columns of a relation; number 0 stands for none. */
  @CanIgnoreReturnValue
  public Edges onColumns(int relationOid, List<Integer> numbers, Kind kind) {
    for (int number : numbers) {
      if (number != 0) {
        on(ObjectAddress.column(relationOid, number), kind);
      }
    }
    return this;
  }

  /** The object needs a type. */
  @CanIgnoreReturnValue
  public Edges onType(int typeOid) {
    return on(ObjectAddress.type(typeOid), Kind.NORMAL);
  }

  /** The object needs a function. */
  @CanIgnoreReturnValue
  public Edges onFunction(int functionOid) {
    return on(ObjectAddress.function(functionOid), Kind.NORMAL);
  }

  /** The object is in a schema. */
  @CanIgnoreReturnValue
  public Edges inSchema(int schemaOid) {
    return on(ObjectAddress.of(SystemClasses.PG_NAMESPACE, schemaOid), Kind.NORMAL);
  }

  /** A role owns the object. */
  @CanIgnoreReturnValue
  public Edges ownedBy(int roleOid) {
    return on(ObjectAddress.role(roleOid), Kind.OWNER);
  }

  /** The object needs what a stored expression over the columns of a relation names. */
  @CanIgnoreReturnValue
  public Edges onExpression(@Nullable String sql, @Nullable Relation over) {
    boolean namesNothing = sql == null || sql.chars().allMatch(Character::isDigit);
    return namesNothing ? this : on(references(over).expression(sql).found(), Kind.NORMAL);
  }

  /** The object needs what stored queries or other statements name. */
  @CanIgnoreReturnValue
  public Edges onStatements(List<String> statements) {
    TextReferences references = references(null);
    statements.forEach(references::statements);
    return on(references.found(), Kind.NORMAL);
  }

  /** A search for names in stored text, whose bare columns, OLD and NEW belong to a relation. */
  public TextReferences references(@Nullable Relation over) {
    return new TextReferences(catalog, over);
  }

  private static boolean isPinned(ObjectAddress object) {
    int oid = object.oid();
    int classOid = object.classOid();
    if (classOid == SystemClasses.PG_TYPE && RowTypes.isOid(oid)) {
      return isPinned(ObjectAddress.relation(RowTypes.relationOid(oid)));
    }
    return Oids.isBuiltIn(oid)
        && switch (classOid) {
          case SystemClasses.PG_NAMESPACE ->
              oid != SystemSchemas.PUBLIC
                  && !SystemSchemas.isTimescaledb(oid)
                  && oid != SystemSchemas.TOOLKIT.oid();
          case SystemClasses.PG_CLASS -> ExtensionViews.extension(oid) == null;
          case SystemClasses.PG_TYPE -> AvailableExtension.ofType(oid) == null;
          case SystemClasses.PG_PROC ->
              oid <= SystemSchemas.INFORMATION_SCHEMA && AvailableExtension.ofBuiltIn(oid) == null;
          case SystemClasses.PG_EXTENSION, SystemClasses.PG_LANGUAGE -> false;
          case SystemClasses.PG_OPERATOR, SystemClasses.PG_OPCLASS, SystemClasses.PG_OPFAMILY ->
              AvailableExtension.ofBuiltIn(oid) == null;
          default -> AvailableExtension.ofBuiltIn(oid) != AvailableExtension.UNACCENT;
        };
  }

  List<ObjectAddress> objects() {
    return List.copyOf(objects);
  }

  List<Dependency> edges() {
    return List.copyOf(edges);
  }
}
