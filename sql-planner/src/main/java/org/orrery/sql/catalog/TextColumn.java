package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;

/**
 * A column of an item of FROM in stored text.
 *
 * @param origin the relation's column; null for a column that a query or function computes
 * @param isField whether the name is a type's field, not an alias
 * @param source the relation's column whose values it passes on, also through queries
 * @param type null where {@link TextTypes} cannot tell it
 */
record TextColumn(
    String name,
    @Nullable ObjectAddress origin,
    boolean isField,
    @Nullable ObjectAddress source,
    @Nullable SqlType type) {

  /** A field of a row type. */
  TextColumn(String name, ObjectAddress origin, @Nullable SqlType type) {
    this(name, origin, true, origin, type);
  }

  /** A computed column. */
  TextColumn(String name, @Nullable SqlType type) {
    this(name, null, false, null, type);
  }

  /** Columns of which the first have other names. */
  static List<TextColumn> renamed(List<TextColumn> columns, List<String> names) {
    var result = new ArrayList<TextColumn>();
    for (int i = 0; i < Math.max(columns.size(), names.size()); i++) {
      TextColumn own = i < columns.size() ? columns.get(i) : new TextColumn("", null);
      result.add(
          i < names.size()
              ? new TextColumn(names.get(i), own.origin(), false, own.source(), own.type())
              : own);
    }
    return result;
  }

  /**
   * The columns of a union, with the names of its first part and the first types that are known.
   */
  static List<TextColumn> united(List<TextColumn> first, List<TextColumn> second) {
    var result = new ArrayList<TextColumn>();
    for (int i = 0; i < first.size(); i++) {
      TextColumn own = first.get(i);
      boolean isOpen = own.type() == null && i < second.size();
      result.add(new TextColumn(own.name(), isOpen ? second.get(i).type() : own.type()));
    }
    return result;
  }

  static List<TextColumn> of(Relation relation) {
    return Each.mapped(
        relation.columns(),
        each ->
            new TextColumn(
                each.name(), ObjectAddress.column(relation.oid(), each.number()), each.type()));
  }

  /** The fields of a type; none unless it is a type of rows. */
  static List<TextColumn> fields(Catalog catalog, @Nullable SqlType type) {
    if (type == null) {
      return List.of();
    }
    TypeEntry entry = catalog.definedType(type.oid());
    if (entry != null && entry.definition() instanceof TypeEntry.Composite composite) {
      return composite.fields().stream()
          .map(
              each ->
                  new TextColumn(
                      each.name(),
                      ObjectAddress.column(composite.relationOid(), each.number()),
                      catalog.type(each.typeOid())))
          .toList();
    }
    Relation relation = RowTypes.relation(catalog, type);
    return relation == null ? List.of() : of(relation);
  }

  static List<TextColumn> named(List<TextColumn> columns, String name) {
    return Each.kept(columns, each -> each.name().equals(name));
  }

  static @Nullable SqlType typeOf(List<TextColumn> meant) {
    return meant.stream().findFirst().map(TextColumn::type).map(SqlType::base).orElse(null);
  }
}
