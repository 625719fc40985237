package org.orrery.sql.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.DefinedTypes;
import org.orrery.data.type.SqlType;

/**
 * The types of tables' and views' rows, made when they are asked for. A row type's OID is its
 * relation's OID with bit 30 set; its array type's OID has bit 29 set as well; a relation whose OID
 * has one of the bits 28 to 30 has none. Thread-safe.
 */
public final class RowTypes {

  private static final int TYPE_BITS = 0x7000_0000;
  private static final int ROW_FLAG = 1 << 30;
  private static final int ARRAY_FLAG = 1 << 29;
  private static final int LETTER_BYTES_MAX = 4;

  private final Map<Integer, SqlType> types = new ConcurrentHashMap<>();

  /** Keeps the types of relations that do not change. */
  RowTypes() {}

  /** The OID of the type of a relation's rows; 0 for a relation that has none. */
  public static int oid(Relation relation) {
    boolean hasRoom = relation.oid() != 0 && (relation.oid() & TYPE_BITS) == 0;
    boolean hasRows =
        relation instanceof TableEntry
            || relation instanceof ChunkRelation
            || relation instanceof ViewEntry
            || relation instanceof SystemRelation;
    return hasRoom && hasRows ? relation.oid() | ROW_FLAG : 0;
  }

  /** The OID of the type of a built-in relation's rows. */
  static int ofRelation(int relationOid) {
    return relationOid | ROW_FLAG;
  }

  /** The OID of the array type of a row type; 0 when there is none. */
  public static int arrayOid(int oid) {
    return oid == 0 ? 0 : oid | ARRAY_FLAG;
  }

  /** Whether an OID belongs to a row type or to an array of one. */
  public static boolean isOid(int oid) {
    return (oid & ROW_FLAG) != 0 && relationOid(oid) != 0;
  }

  /** The relation of a row type or of an array of one. */
  public static int relationOid(int oid) {
    return oid & ~TYPE_BITS;
  }

  /** The relation whose rows a type, or its elements, are; null for other types. */
  public static @Nullable Relation relation(Catalog catalog, SqlType type) {
    return isOid(type.oid()) ? catalog.relation(relationOid(type.oid())) : null;
  }

  /** What stands for a row type where it is stored: a type without a shape. */
  static SqlType stored(int oid) {
    return (oid & ARRAY_FLAG) == 0 ? BuiltinTypes.RECORD : BuiltinTypes.RECORD_ARRAY;
  }

  /** Whether a key's type only stands for a row type, which its expression tells. */
  public static boolean isRowKey(IndexEntry.Key key) {
    return key.type() == BuiltinTypes.RECORD || key.type() == BuiltinTypes.RECORD_ARRAY;
  }

  /** The indexes of a table that may have its whole row as a key, without naming its type. */
  public static List<IndexEntry> indexesOfRows(Catalog catalog, int tableOid) {
    return catalog.indexes(tableOid).stream()
        .filter(index -> index.keys().stream().anyMatch(RowTypes::isRowKey))
        .toList();
  }

  /** What stands for a row type until its relation is known: without attributes. */
  static SqlType unresolved(int oid) {
    int row = oid & ~ARRAY_FLAG;
    SqlType type = DefinedTypes.composite(row, "record", List.of(), arrayOid(row), "_record");
    SqlType array = type.array();
    return row == oid || array == null ? type : array;
  }

  /** The type of an OID, whose relation is given; null when there is none. */
  @Nullable SqlType find(int oid, @Nullable Relation relation) {
    if (relation == null || oid(relation) == 0) {
      return null;
    }
    // Chunks come and go without a new version of the catalog.
    SqlType row =
        relation instanceof ChunkRelation
            ? create(oid & ~ARRAY_FLAG, relation)
            : types.computeIfAbsent(oid & ~ARRAY_FLAG, each -> create(each, relation));
    return (oid & ARRAY_FLAG) == 0 ? row : row.array();
  }

  /** A relation's row type as if a user had defined it. */
  static TypeEntry entry(Relation relation) {
    List<TypeEntry.Field> fields =
        relation.columns().stream()
            .map(
                each ->
                    new TypeEntry.Field(
                        each.number(),
                        each.name(),
                        each.declaredOid(),
                        each.declaredTypmod(),
                        each.collationOid()))
            .toList();
    int oid = oid(relation);
    return new TypeEntry(
        oid,
        relation.schemaOid(),
        relation.name(),
        0,
        arrayOid(oid),
        arrayName(relation),
        new TypeEntry.Composite(relation.oid(), fields, 0));
  }

  private static SqlType create(int oid, Relation relation) {
    var attributes = new ArrayList<SqlType.Attribute>();
    for (ColumnEntry column : relation.columns()) {
      attributes.add(
          new SqlType.Attribute(
              column.number(),
              column.name(),
              column.type(),
              column.typmod(),
              column.declaredOid()));
    }
    return DefinedTypes.composite(
        oid, relation.name(), attributes, arrayOid(oid), arrayName(relation));
  }

  /** The name of the type of arrays of a relation's rows. */
  public static String arrayName(Relation relation) {
    return ChunkNames.cut("_" + relation.name());
  }

  /** The relation whose array type has a name that was cut; the oldest of several, or null. */
  static @Nullable Relation ofCutArrayName(Catalog catalog, int schemaOid, String name) {
    boolean hasRoom = name.getBytes(UTF_8).length + LETTER_BYTES_MAX <= Typmods.NAME_BYTES_MAX;
    return hasRoom
        ? null
        : catalog.relations().stream()
            .filter(each -> each.schemaOid() == schemaOid && oid(each) != 0)
            .filter(each -> arrayName(each).equals(name))
            .min(Comparator.comparingInt(Relation::oid))
            .orElse(null);
  }

  /** A type as a version of the catalog has it; the given one when it is gone. */
  public static SqlType current(Catalog catalog, SqlType type) {
    SqlType now = type.isDefined() ? catalog.type(type.oid()) : null;
    return now == null ? type : now;
  }

  /**
   * Whether anything may name the type of a table's rows, or of arrays of them. A series of changes
   * to the table does not derive its edges each time: its own texts are searched for the OIDs.
   */
  public static boolean mayBeUsed(CatalogValue catalog, TableEntry table) {
    var texts = new StringBuilder();
    table.columns().forEach(column -> texts.append(column.defaultSql()));
    table.checks().forEach(check -> texts.append(check.conditionSql()));
    Dependencies graph = catalog.dependenciesBeside(table);
    for (int type : new int[] {oid(table), arrayOid(oid(table))}) {
      if (texts.indexOf(Integer.toUnsignedString(type)) >= 0
          || graph.isNeeded(ObjectAddress.type(type))) {
        return true;
      }
    }
    return !indexesOfRows(catalog, table.oid()).isEmpty();
  }

  /** The composite type whose row of {@code pg_class} has an OID; null when there is none. */
  public static @Nullable TypeEntry composite(Catalog catalog, int relationOid) {
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Composite composite
          && composite.relationOid() == relationOid) {
        return type;
      }
    }
    return null;
  }
}
