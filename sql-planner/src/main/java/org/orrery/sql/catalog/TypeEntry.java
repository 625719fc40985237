package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.EnumLabels;

/**
 * A type that a user defined. It names other types by OID; {@link CatalogTypes} derives the form of
 * its values.
 *
 * @param arrayOid OID of its array type
 * @param arrayName name of its array type
 */
public record TypeEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    int arrayOid,
    String arrayName,
    Definition definition)
    implements CatalogEntry {

  /** What sort of type it is. */
  public sealed interface Definition {}

  /** An enum with its values in their order. */
  public record Enumeration(List<EnumLabels.Label> labels) implements Definition {
    public Enumeration {
      labels = List.copyOf(labels);
    }
  }

  /**
   * A domain.
   *
   * @param overOid the type it is over, maybe a domain
   * @param typmod modifier of that type, -1 for none
   * @param isNotNull whether it refuses NULL
   * @param defaultSql its DEFAULT; null for none
   * @param checks conditions over {@code VALUE}
   * @param collationOid its collation; 0 for the default one and for none
   * @param dimensions the pairs of brackets behind its type, which limit nothing
   */
  public record Domain(
      int overOid,
      int typmod,
      boolean isNotNull,
      @Nullable String defaultSql,
      List<TableEntry.CheckEntry> checks,
      int collationOid,
      int dimensions)
      implements Definition {
    public Domain {
      checks = List.copyOf(checks);
    }

    /** A copy with or without NOT NULL. */
    public Domain withNotNull(boolean newNotNull) {
      return new Domain(overOid, typmod, newNotNull, defaultSql, checks, collationOid, dimensions);
    }

    /** A copy with another default; null for none. */
    public Domain withDefault(@Nullable String sql) {
      return new Domain(overOid, typmod, isNotNull, sql, checks, collationOid, dimensions);
    }

    /** A copy with other conditions. */
    public Domain withChecks(List<TableEntry.CheckEntry> newChecks) {
      return new Domain(
          overOid, typmod, isNotNull, defaultSql, newChecks, collationOid, dimensions);
    }
  }

  /**
   * A composite type.
   *
   * @param relationOid OID of its row in {@code pg_class}
   * @param fields by number
   * @param lastNumber highest number of a field ever used
   */
  public record Composite(int relationOid, List<Field> fields, int lastNumber)
      implements Definition {
    public Composite {
      fields = List.copyOf(fields);
    }
  }

  /**
   * A range type.
   *
   * @param differenceOid function that tells how far two bounds are apart; 0 for none
   */
  public record Range(
      int subtypeOid, int multirangeOid, int collationOid, int operatorClassOid, int differenceOid)
      implements Definition {}

  /** The multirange type that came with a range type. */
  public record Multirange(int rangeOid) implements Definition {}

  /** A name that functions may use before the type is defined. */
  public record Shell() implements Definition {}

  /**
   * A base type whose input and output functions are other names of a built-in type's.
   *
   * @param likeOid that built-in type
   * @param receiveOid its function for binary input; 0 for none, as for {@code sendOid}
   * @param defaultText what columns hold when nothing is written; null for NULL
   * @param functions the OIDs of its further functions, by the options that name them, such as
   *     {@code typmod_in}
   * @param storage {@code pg_type.typstorage}; null for that of the built-in type
   */
  public record Base(
      int likeOid,
      int inputOid,
      int outputOid,
      int receiveOid,
      int sendOid,
      char category,
      boolean isPreferred,
      @Nullable String defaultText,
      Map<String, Integer> functions,
      @Nullable String storage)
      implements Definition {
    public Base {
      functions = Map.copyOf(functions);
    }

    /** Whether it takes the modifiers of the built-in type. */
    public boolean hasModifiers() {
      return functions.containsKey("typmod_in");
    }
  }

  /**
   * A field of a composite type; {@code typmod} is -1 for none, {@code collationOid} as a column's.
   */
  public record Field(int number, String name, int typeOid, int typmod, int collationOid) {}

  /** OIDs of the types that it is made of. */
  List<Integer> parts() {
    return switch (definition) {
      case Enumeration _, Shell _, Base _ -> List.of();
      case Range range -> List.of(range.subtypeOid());
      case Multirange multirange -> List.of(multirange.rangeOid());
      case Domain domain -> List.of(domain.overOid());
      case Composite composite -> {
        var parts = new ArrayList<Integer>();
        composite.fields().forEach(field -> parts.add(field.typeOid()));
        yield parts;
      }
    };
  }

  /** A copy with another definition. */
  public TypeEntry with(Definition changed) {
    return new TypeEntry(oid, schemaOid, name, ownerOid, arrayOid, arrayName, changed);
  }

  /** A copy under other names, in another schema or of another owner. */
  public TypeEntry withPlace(
      int newSchemaOid, String newName, String newArrayName, int newOwnerOid) {
    return new TypeEntry(
        oid, newSchemaOid, newName, newOwnerOid, arrayOid, newArrayName, definition);
  }
}
