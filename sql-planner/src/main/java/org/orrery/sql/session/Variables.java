package org.orrery.sql.session;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Relation;

/**
 * The names that a statement of a routine may use besides its tables' columns. What they stand for
 * becomes parameters of its plan.
 */
public interface Variables {

  /** What a name of one or more parts stands for; null when the name is not a variable. */
  @Nullable Variable find(List<String> name);

  /** The types of the parameters that are there whether or not a statement names them. */
  default List<SqlType> types() {
    return List.of();
  }

  /** Throws the error of a name that is neither a column nor a variable, if there is one to say. */
  default void refuse(List<String> name) {}

  /** Whether a column wins over a variable of its name; else such a name is {@code 42702}. */
  boolean yieldToColumns();

  /** Whether a variable wins over a column of its name. */
  default boolean hideColumns() {
    return false;
  }

  /** The rows that a name without a schema stands for in a trigger's function, or null. */
  default @Nullable Relation rows(String name) {
    return null;
  }

  /** A variable. */
  sealed interface Variable {

    /** The type of its value. */
    SqlType type();

    /**
     * One value.
     *
     * @param parameter number of the plan's parameter, from 0
     * @param collationOid 0 for the default one, and for types without one
     */
    record Value(int parameter, SqlType type, int typmod, int collationOid) implements Variable {}

    /** A value that differs between the rows of a query around: that query's column of a name. */
    record Column(String name, SqlType type) implements Variable {}

    /** A row whose fields are known; its type is composite or {@code record}. */
    record Row(List<String> names, List<Value> fields, SqlType type) implements Variable {
      public Row {
        names = List.copyOf(names);
        fields = List.copyOf(fields);
      }
    }
  }
}
