package org.orrery.sql.pgcatalog.function;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.information.CatalogQueries;

/** The functions that {@code functions.sql} defines. */
final class QueriedFunctions {

  /** Stands behind the signature of a function that gives rows. */
  private static final String ROWS = " rows";

  private QueriedFunctions() {}

  static void addTo(Contributions to) {
    var queries = new CatalogQueries("functions.sql");
    for (String name : queries.names()) {
      String signature = name.replace(ROWS, "");
      String sql = Objects.requireNonNull(queries.text(name));
      List<SqlType> types = parameters(signature);
      if (name.endsWith(ROWS)) {
        to.set(
            signature,
            (context, a, _) -> rows(CatalogQueries.run(context, sql, types, Arrays.asList(a))));
      } else {
        to.scalar(signature, value(sql, types));
      }
    }
  }

  private static List<SqlType> parameters(String signature) {
    return Stream.of(
            signature.substring(signature.indexOf('(') + 1, signature.length() - 1).split(","))
        .filter(name -> !name.isEmpty())
        .map(name -> Objects.requireNonNull(BuiltinTypes.byName(name)))
        .toList();
  }

  private static SetFunction.Rows rows(CatalogQueries.Result result) {
    var rows = new RowsOf(result.columns().stream().map(ResultColumn::type).toList());
    result.rows().forEach(rows::add);
    return rows.rows();
  }

  private static ScalarKernel value(String sql, List<SqlType> types) {
    return Kernels.rows(
        (context, arguments, row, result) -> {
          var values = new ArrayList<@Nullable Object>();
          Stream.of(arguments).forEach(each -> values.add(each.get(row)));
          List<@Nullable Object[]> found = CatalogQueries.run(context, sql, types, values).rows();
          result.set(row, found.isEmpty() ? null : found.getFirst()[0]);
        });
  }
}
