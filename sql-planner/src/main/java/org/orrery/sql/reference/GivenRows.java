package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** The parameters of a statement that reads values of a constraint's columns as relations. */
final class GivenRows {
  final List<SqlType> types = new ArrayList<>();
  final List<Object> values = new ArrayList<>();
  private final ComparedRows constraint;

  GivenRows(ComparedRows constraint) {
    this.constraint = constraint;
  }

  /**
   * Adds consecutive rows; returns their {@linkplain ComparedRows#rows() relation}, with their
   * numbers as ids.
   */
  String add(KeySet rows) {
    int before = types.size();
    if (rows.size() == 1) {
      // A join with such a relation is planned as a filter, which starts much sooner.
      types.addAll(rows.types());
      values.addAll(KeySet.values(rows.store(), rows.row(0)));
      return constraint.givenRow(before, add(rows.row(0)));
    }
    rows.types().forEach(type -> types.add(KeySet.arrayOf(type)));
    values.addAll(rows.arrays(rows.store()));
    types.addAll(List.of(BuiltinTypes.INT8, BuiltinTypes.INT8));
    values.addAll(List.of((long) rows.row(0), (long) rows.row(rows.size() - 1)));
    return constraint.givenRows(before);
  }

  /** Adds a number; returns its parameter. */
  String add(long number) {
    types.add(BuiltinTypes.INT8);
    values.add(number);
    return "$" + types.size();
  }
}
