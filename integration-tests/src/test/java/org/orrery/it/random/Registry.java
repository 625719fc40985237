package org.orrery.it.random;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Everything that an expression can call, as the catalogs of a running server list it. */
public final class Registry {

  /** How something is called. */
  enum Kind {
    FUNCTION,
    PROCEDURE,
    AGGREGATE,
    ORDERED_AGGREGATE,
    WINDOW,
    OPERATOR,
    CAST
  }

  /**
   * A function, operator or cast.
   *
   * @param name as a statement writes it; the target type of a cast
   * @param arguments names of types
   * @param optional how many of the last arguments may be left out
   * @param direct arguments of an ordered-set aggregate before WITHIN GROUP
   */
  public record Callable(
      Kind kind,
      String name,
      List<String> arguments,
      int optional,
      int direct,
      boolean isVariadic) {

    @Override
    public String toString() {
      return kind + " " + name + arguments;
    }
  }

  /** Functions that end or delay sessions, write files or change the whole server. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "pg_terminate_backend",
          "pg_cancel_backend",
          "pg_reload_conf",
          "pg_rotate_logfile",
          "pg_promote",
          "pg_orrery_add_nodes",
          "pg_orrery_remove_node",
          "pg_orrery_drain",
          "pg_orrery_update",
          "pg_sleep",
          "pg_sleep_for",
          "pg_sleep_until",
          "lo_export");

  /** But for the functions of operators, which are called by these. */
  private static final String FUNCTIONS =
      """
      SELECT CASE WHEN p.prokind = 'a' AND a.aggkind <> 'n' THEN 'o' ELSE p.prokind::text END,
        quote_ident(n.nspname) || '.' || quote_ident(p.proname), p.proname,
        ARRAY(SELECT format_type(t, NULL) FROM unnest(p.proargtypes::oid[]) WITH ORDINALITY u(t, i)
          ORDER BY i),
        p.pronargdefaults, coalesce(a.aggnumdirectargs, 0), p.provariadic <> 0
      FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace
        LEFT JOIN pg_aggregate a ON a.aggfnoid = p.oid
      ORDER BY 2, 4, p.oid\
      """;

  private static final String OPERATORS =
      """
      SELECT DISTINCT oprname,
        CASE WHEN oprleft = 0 THEN ARRAY[format_type(oprright, NULL)]
          ELSE ARRAY[format_type(oprleft, NULL), format_type(oprright, NULL)] END
      FROM pg_operator ORDER BY 1, 2\
      """;

  private static final String CASTS =
      """
      SELECT format_type(casttarget, NULL), ARRAY[format_type(castsource, NULL)]
      FROM pg_cast ORDER BY 1, 2\
      """;

  private Registry() {}

  /** Reads the catalogs. */
  public static List<Callable> read(Connection connection) throws SQLException {
    var callables = new ArrayList<Callable>();
    try (Statement statement = connection.createStatement()) {
      try (ResultSet rows = statement.executeQuery(FUNCTIONS)) {
        while (rows.next()) {
          if (!LEFT_OUT.contains(rows.getString(3))) {
            callables.add(
                new Callable(
                    kind(rows.getString(1)),
                    rows.getString(2).replaceFirst("^(pg_catalog|public)\\.", ""),
                    types(rows.getArray(4)),
                    rows.getInt(5),
                    rows.getInt(6),
                    rows.getBoolean(7)));
          }
        }
      }
      read(statement, OPERATORS, Kind.OPERATOR, callables);
      read(statement, CASTS, Kind.CAST, callables);
    }
    return callables;
  }

  private static void read(Statement statement, String query, Kind kind, List<Callable> callables)
      throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        callables.add(new Callable(kind, rows.getString(1), types(rows.getArray(2)), 0, 0, false));
      }
    }
  }

  private static Kind kind(String letter) {
    return switch (letter) {
      case "a" -> Kind.AGGREGATE;
      case "o" -> Kind.ORDERED_AGGREGATE;
      case "w" -> Kind.WINDOW;
      case "p" -> Kind.PROCEDURE;
      default -> Kind.FUNCTION;
    };
  }

  private static List<String> types(Array array) throws SQLException {
    return List.of((String[]) array.getArray());
  }
}
