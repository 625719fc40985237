package org.orrery.it.catalog;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;
import org.orrery.sql.pgcatalog.information.CatalogQueries;

/** A built-in function that is a query hands its values on as they are, so the types must agree. */
class QueriedFunctionsIT {

  private static final Pattern PARAMETER = Pattern.compile("\\$(\\d)");

  @Test
  void eachQueryGivesTheTypesThatItsFunctionDeclares() throws SQLException {
    var queries = new CatalogQueries("functions.sql");
    Map<String, List<String>> given = new TreeMap<>();
    Map<String, List<String>> declared = new TreeMap<>();
    try (Subject subject = Subject.share();
        Connection connection = subject.connectSimply()) {
      Assumptions.assumeTrue(subject.isOrrery(), "skipped: the queries are Orrery's");
      for (String name : queries.names()) {
        String signature = name.replace(" rows", "");
        String query = withNulls(requireNonNull(queries.text(name)), signature);
        given.put(
            signature,
            RowSet.of(connection, "SELECT * FROM (%s) q LIMIT 0".formatted(query))
                .columns()
                .stream()
                .map(column -> column.substring(column.lastIndexOf(' ') + 1))
                .toList());
        declared.put(signature, declaredTypes(connection, signature));
      }
    }

    assertThat(given).isNotEmpty().containsExactlyInAnyOrderEntriesOf(declared);
  }

  private static List<String> declaredTypes(Connection connection, String signature)
      throws SQLException {
    String sql =
        """
        SELECT typname FROM pg_proc p,
          unnest(coalesce(proallargtypes[pronargs + 1:], ARRAY[prorettype])) WITH ORDINALITY AS r(oid, n)
          JOIN pg_type t USING (oid)
        WHERE p.oid = '%s'::regprocedure ORDER BY n\
        """
            .formatted(signature);
    return RowSet.of(connection, sql).rows().stream()
        .map(row -> requireNonNull(row.getFirst()))
        .toList();
  }

  private static String withNulls(String query, String signature) {
    String[] types = signature.substring(signature.indexOf('(') + 1).split("[,)]", -1);
    return PARAMETER
        .matcher(query)
        .replaceAll(each -> "(NULL::" + types[Integer.parseInt(each.group(1)) - 1] + ")");
  }
}
