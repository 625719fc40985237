package org.orrery.sql.catalog;

import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.collation.CollatedFunctions;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.deparse.Deparser;

/** The collations that columns and domains are declared with: OIDs, with 0 for the default one. */
public final class ColumnCollations {

  /** Stands for implicit collations that conflict, in a query's column. */
  public static final int INDETERMINATE = -1;

  private ColumnCollations() {}

  /** The collation of a domain or an array of one; 0 for other types. */
  public static int ofType(Catalog catalog, SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    TypeEntry entry = catalog.definedType((element == null ? type : element).oid());
    return entry != null && entry.definition() instanceof TypeEntry.Domain domain
        ? domain.collationOid()
        : 0;
  }

  /** The collation that a COLLATE clause names; without a clause, the type's. */
  public static int declared(
      Catalog catalog, SearchPath path, SqlType type, @Nullable QualifiedName clause) {
    if (clause == null) {
      return ofType(catalog, type);
    }
    try {
      int oid = TextObjects.COLLATIONS.require(catalog, path, clause.parts()).oid();
      if (!SortKeys.isCollatable(type)) {
        throw CollatedFunctions.notCollatable(type);
      }
      return oid == CollationEntry.DEFAULT_OID ? 0 : oid;
    } catch (OrreryException e) {
      throw e.at(clause.position());
    }
  }

  /** The entry of such an OID. */
  public static CollationEntry entry(Catalog catalog, int oid) {
    return Objects.requireNonNull(
        TextObjects.COLLATIONS.find(catalog, oid == 0 ? CollationEntry.DEFAULT_OID : oid));
  }

  /** What the collation of such an OID does. */
  public static Collation of(Catalog catalog, int oid) {
    return oid == 0 ? Collation.DEFAULT : entry(catalog, oid).collation();
  }

  /** Whether a field of a type, at any depth, is under a nondeterministic collation. */
  public static boolean hasLooseField(Catalog catalog, SqlType type) {
    SqlType row = type.isArray() ? Objects.requireNonNull(type.element()).base() : type;
    return row.attributes().stream()
        .anyMatch(
            field ->
                !of(catalog, ofAttribute(catalog, row, field.name())).isDeterministic()
                    || hasLooseField(catalog, field.type()));
  }

  /** The collation of an attribute of a composite type, or of a relation's row type. */
  public static int ofAttribute(Catalog catalog, SqlType composite, String name) {
    Relation relation =
        RowTypes.isOid(composite.oid())
            ? catalog.relation(RowTypes.relationOid(composite.oid()))
            : null;
    TypeEntry entry =
        relation == null ? catalog.definedType(composite.oid()) : RowTypes.entry(relation);
    return entry != null && entry.definition() instanceof TypeEntry.Composite shape
        ? shape.fields().stream()
            .filter(field -> field.name().equals(name))
            .mapToInt(TypeEntry.Field::collationOid)
            .sum()
        : 0;
  }

  /** The clause COLLATE as stored text has it; nothing for 0. */
  public static String clause(Catalog catalog, int collationOid) {
    return collationOid == 0
        ? ""
        : TextObjects.COLLATIONS.storedName(entry(catalog, collationOid)).stream()
            .map(Deparser::identifier)
            .collect(Collectors.joining(".", " COLLATE ", ""));
  }
}
