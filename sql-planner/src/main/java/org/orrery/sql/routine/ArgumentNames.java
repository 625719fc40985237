package org.orrery.sql.routine;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.session.Variables;

/** A routine's arguments by name, as routines in SQL use them: after columns. */
final class ArgumentNames implements Variables {

  private static final Pattern NUMBERED = Pattern.compile("\\$[0-9]{1,9}");

  private final RoutineEntry routine;
  private final List<String> names;
  private final List<SqlType> types;
  private final int collationOid;

  /**
   * Arguments.
   *
   * @param types their actual types
   */
  ArgumentNames(RoutineEntry routine, List<SqlType> types) {
    this(routine, types, 0);
  }

  /** Arguments of a call whose texts have a collation. */
  ArgumentNames(RoutineEntry routine, List<SqlType> types, int collationOid) {
    this.collationOid = collationOid;
    this.routine = routine;
    this.names = routine.arguments().stream().map(RoutineEntry.Parameter::name).toList();
    this.types = types;
  }

  @Override
  public @Nullable Variable find(List<String> name) {
    String first = name.getFirst();
    // A stored body has the argument's number before its name.
    if (name.size() <= 2 && NUMBERED.matcher(first).matches()) {
      int number = Integer.parseInt(first.substring(1));
      return number < 1 || number > types.size() ? null : argument(number - 1);
    }
    boolean isQualified = name.size() == 2 && name.getFirst().equals(routine.name());
    int index = name.size() == 1 || isQualified ? names.indexOf(name.getLast()) : -1;
    return index < 0 || name.getLast().isEmpty() ? null : argument(index);
  }

  @Override
  public List<SqlType> types() {
    return types;
  }

  private Variable argument(int index) {
    SqlType declared = routine.arguments().get(index).type();
    // Stored bodies rely on ARRAY[x] having one more dimension when x is of a domain over an array.
    SqlType type =
        declared.isConstrained() && !declared.base().isArray() ? declared : types.get(index).base();
    return new Variable.Value(
        index, type, -1, SortKeys.isCollatable(type.base()) ? collationOid : 0);
  }

  @Override
  public boolean yieldToColumns() {
    return true;
  }
}
