package org.orrery.sql.contrib;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.RowsOf;

/**
 * {@code crosstab}: turns rows of a name, a category and a value into one row for each run of a
 * name. Without a query of categories the values fill the columns from the left; with one, each
 * value goes to its category's column. Values reach their columns through their text.
 *
 * @param columns the result's columns, as the calling query lists them
 */
record Crosstab(List<SqlType.Attribute> columns) implements SetFunction {

  /** The name, the category and the value. */
  private static final int SOURCE_COLUMNS_MIN = 3;

  @Override
  public SetFunction forRow(List<SqlType.Attribute> listed) {
    return new Crosstab(listed);
  }

  @Override
  public Rows call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    if (columns.isEmpty()) {
      throw OrreryException.notSupported(
          "function returning record called in context that cannot accept type record");
    }
    Map<String, Integer> categories =
        arguments.length > 1 && arguments[1] instanceof byte[] sql
            ? categories(new GivenQuery(context, Kernels.text(sql)))
            : null;
    var source = new GivenQuery(context, Kernels.text(arguments[0]));
    var table = new Table(context, source.types(), categories);
    source.read(table::add);
    return table.rows();
  }

  /** The place of each category among the columns of values. */
  private static Map<String, Integer> categories(GivenQuery query) {
    var places = new HashMap<String, Integer>();
    query.read(
        row -> {
          if (row.length != 1) {
            throw noCategories();
          } else if (row[0] == null) {
            throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "provided \"categories\" SQL must not return NULL values");
          } else if (places.put(row[0], places.size()) != null) {
            throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "duplicate category name");
          }
        });
    return places;
  }

  private static OrreryException noCategories() {
    return OrreryException.of(
        SqlState.SYNTAX_ERROR,
        "provided \"categories\" SQL must return 1 column of at least one row");
  }

  /** The result of one call, while it grows. */
  private final class Table {
    private final EvaluationContext context;
    private final List<SqlType> source;
    private final @Nullable Map<String, Integer> categories;
    private final RowsOf rows =
        new RowsOf(columns.stream().map(each -> each.type().base()).toList());

    /** The texts of the row that is being filled; null before the first. */
    private @Nullable String @Nullable [] current;

    /** How many source rows {@link #current} has taken. */
    private int taken;

    Table(
        EvaluationContext context,
        List<SqlType> source,
        @Nullable Map<String, Integer> categories) {
      this.context = context;
      this.source = source;
      this.categories = categories;
    }

    void add(@Nullable String[] row) {
      // The columns between the name and the category come from a name's first row.
      int leading = row.length - 2;
      if (current == null) {
        check();
      }
      if (current == null || !Objects.equals(current[0], row[0])) {
        flush();
        current = new @Nullable String[columns.size()];
        System.arraycopy(row, 0, current, 0, leading);
        taken = 0;
      }
      Integer place = categories == null ? (Integer) taken : categories.get(row[leading]);
      taken++;
      if (place != null && leading + place < current.length) {
        current[leading + place] = row[leading + 1];
      }
    }

    /**
     * Compares the source with the result. As in PostgreSQL, a source without rows may have any
     * columns.
     */
    private void check() {
      if (categories == null) {
        checkInOrder();
        return;
      }
      int count = source.size() - 2 + categories.size();
      if (categories.isEmpty()) {
        throw noCategories();
      } else if (source.size() < SOURCE_COLUMNS_MIN) {
        throw badSource("The provided SQL must return 3  columns; rowid, category, and values.");
      } else if (count != columns.size()) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid return type")
            .withDetail(
                "Query-specified return tuple has %d columns but crosstab returns %d."
                    .formatted(columns.size(), count));
      }
    }

    private void checkInOrder() {
      if (source.size() != SOURCE_COLUMNS_MIN) {
        throw badSource("The provided SQL must return 3 columns: rowid, category, and values.");
      } else if (columns.getFirst().type().base() != source.getFirst().base()) {
        throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "invalid return type")
            .withDetail("SQL rowid datatype does not match return rowid datatype.");
      } else if (columns.stream()
          .skip(1)
          .anyMatch(each -> each.type().base() != source.getLast().base())) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR, "return and sql tuple descriptions are incompatible");
      }
    }

    private static OrreryException badSource(String detail) {
      return OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "invalid source data SQL statement")
          .withDetail(detail);
    }

    private void flush() {
      if (current != null) {
        var values = new Vector[current.length];
        for (int i = 0; i < values.length; i++) {
          values[i] = ValueTexts.parse(context, columns.get(i), current[i]);
        }
        rows.add(values);
      }
    }

    Rows rows() {
      flush();
      return rows.rows();
    }
  }
}
