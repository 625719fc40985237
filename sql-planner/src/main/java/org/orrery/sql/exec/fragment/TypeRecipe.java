package org.orrery.sql.exec.fragment;

import java.util.List;
import java.util.Objects;
import org.orrery.data.type.DefinedTypes;
import org.orrery.data.type.EnumLabels;
import org.orrery.data.type.SqlType;

/**
 * How a node makes a user's type anew. It cannot ask its catalog, which it has only as files, and
 * which may be newer or older than the plan.
 */
sealed interface TypeRecipe {

  SqlType make();

  /**
   * The recipe of an enum, a composite type, or an array of one.
   *
   * @throws NotPortable for other types
   */
  static TypeRecipe of(SqlType type) {
    SqlType element = type.element();
    SqlType array = type.array();
    EnumLabels labels = EnumLabels.of(type);
    if (element != null && type.equals(element.array())) {
      return new Array(element);
    }
    if (array != null && labels != null) {
      return new Enumeration(type.oid(), type.name(), labels.all(), array.oid(), array.name());
    }
    if (array != null && type.variety() == SqlType.Variety.COMPOSITE) {
      return new Composite(type.oid(), type.name(), type.attributes(), array.oid(), array.name());
    }
    throw new NotPortable("type " + type.name() + " is not built in");
  }

  record Enumeration(
      int oid, String name, List<EnumLabels.Label> labels, int arrayOid, String arrayName)
      implements TypeRecipe {
    @Override
    public SqlType make() {
      return DefinedTypes.enumeration(oid, name, new EnumLabels(labels), arrayOid, arrayName);
    }
  }

  record Composite(
      int oid, String name, List<SqlType.Attribute> attributes, int arrayOid, String arrayName)
      implements TypeRecipe {
    @Override
    public SqlType make() {
      return DefinedTypes.composite(oid, name, attributes, arrayOid, arrayName);
    }
  }

  record Array(SqlType element) implements TypeRecipe {
    @Override
    public SqlType make() {
      return Objects.requireNonNull(element.array());
    }
  }
}
