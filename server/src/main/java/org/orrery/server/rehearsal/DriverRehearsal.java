package org.orrery.server.rehearsal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The part of the {@link Rehearsal} in which rows come as drivers send them: in batches, and as
 * long VALUES.
 */
final class DriverRehearsal {

  private static final String SCHEMA =
      """
      CREATE TABLE rehearsal.sent (time timestamptz NOT NULL, device int, value float8,
        state varchar(9), UNIQUE (device, time));
      SELECT create_hypertable('rehearsal.sent', 'time')
      """;

  private static final String INSERT = "INSERT INTO rehearsal.sent VALUES ";

  private static final List<String> BATCHED =
      List.of(
          INSERT + "($1, $2, $3, $4)",
          INSERT
              + "($1, $2, $3, $4) ON CONFLICT (device, time) DO UPDATE SET value = excluded.value",
          "UPDATE rehearsal.sent SET value = $3, state = $4 WHERE time = $1 AND device = $2");

  private static final int BATCH_ROWS = 20;

  /** Enough for the binder to take them column by column. */
  private static final int LISTED_ROWS = 70;

  private DriverRehearsal() {}

  /** Makes a table in the schema {@code rehearsal}, and fills it while {@code goesOn} says so. */
  static void run(RehearsalClient client, int rounds, BooleanSupplier goesOn) {
    for (int round = 0; round < rounds && goesOn.getAsBoolean(); round++) {
      if (round == 0) {
        client.execute(SCHEMA, false);
      }
      for (String sql : BATCHED) {
        client.executeBatch(sql, rows(2 * round, BATCH_ROWS));
      }
      list(client, rows(2 * round + 1, LISTED_ROWS + round / 2), round % 2 == 0);
    }
  }

  private static void list(RehearsalClient client, List<List<String>> rows, boolean hasParameters) {
    var sql = new StringJoiner("), (", INSERT + "(", ")");
    var parameters = new ArrayList<String>();
    for (List<String> row : rows) {
      int last = parameters.size();
      if (hasParameters) {
        sql.add(
            "$" + (last + 1) + ", $" + (last + 2) + "::int, $" + (last + 3) + ", $" + (last + 4));
        parameters.addAll(row);
      } else {
        sql.add(
            "'" + row.get(0) + "', " + row.get(1) + ", " + row.get(2) + ", '" + row.get(3) + "'");
      }
    }
    client.executeBatch(sql.toString(), List.of(parameters));
  }

  private static List<List<String>> rows(int second, int count) {
    String time = Instant.ofEpochSecond(second).toString();
    return IntStream.range(0, count)
        .mapToObj(
            device ->
                List.of(
                    time,
                    Integer.toString(device),
                    (second + device) % 97 + ".25",
                    "state " + device % 3))
        .toList();
  }
}
