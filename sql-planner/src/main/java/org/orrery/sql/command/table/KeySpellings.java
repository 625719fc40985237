package org.orrery.sql.command.table;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.QualifiedName;

/** The ways to write one key of an index, of partitions or of statistics. */
final class KeySpellings {

  private KeySpellings() {}

  /**
   * An element in its simplest spelling: COLLATE around the whole expression belongs to the key,
   * and {@code t.a} and {@code (t).a} are the column {@code a}.
   */
  static IndexElement plain(TableEntry table, IndexElement element) {
    Expression written = element.expression();
    if (written instanceof Expression.Collate(var operand, var parts, int at)) {
      QualifiedName collation =
          Objects.requireNonNullElse(element.collation(), new QualifiedName(parts, at));
      return plain(table, element.with(operand, collation));
    }
    String name = written == null ? null : qualifiedColumn(table, written);
    return name == null || table.column(name) == null
        ? element
        : element.with(
            new Expression.ColumnRef(List.of(name), false, element.position()),
            element.collation());
  }

  /** The name that an expression takes from the table's row; null for other expressions. */
  private static @Nullable String qualifiedColumn(TableEntry table, Expression written) {
    return switch (written) {
      case Expression.ColumnRef(List<String> names, boolean isStar, int _)
          when !isStar && names.size() == 2 && names.getFirst().equals(table.name()) ->
          names.getLast();
      case Expression.FieldSelection(Expression.ColumnRef row, String field, _, _)
          when row.names().equals(List.of(table.name()))
              && (row.star() || table.column(table.name()) == null) ->
          field;
      default -> null;
    };
  }
}
