package org.orrery.bench.drawn;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.bench.report.Answer;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;

/**
 * Asks several targets drawn queries: first all for their answers, which warms the targets up, then
 * each by turns for its best time. The first target is the reference. A query counts only if the
 * reference answers it soon, since a missing short cut shows there.
 */
public final class DrawnWorkload implements AutoCloseable {
  /** The other targets are given so long, which then counts as their time. */
  private static final int OTHERS_MILLIS_MAX = 3_000;

  private static final String CANCELLED = "57014";

  private final List<Target> targets;
  private final List<Connection> sessions = new ArrayList<>();
  private final Set<String> loadedScripts = new HashSet<>();

  /** Opens a session on each target; the reference has so many milliseconds for a query. */
  public DrawnWorkload(List<Target> targets, int referenceMillisMax) throws SQLException {
    this.targets = targets;
    for (Target target : targets) {
      int millisMax = sessions.isEmpty() ? referenceMillisMax : OTHERS_MILLIS_MAX;
      sessions.add(target.connect());
      Jdbc.execute(sessions.getLast(), "SET TimeZone = 'UTC'", "SET jit = off");
      // Starting its workers takes PostgreSQL longer than most of these queries.
      if (sessions.size() == 1) {
        Jdbc.execute(sessions.getLast(), "SET max_parallel_workers_per_gather = 0");
      }
      Jdbc.execute(sessions.getLast(), "SET statement_timeout = " + millisMax);
    }
  }

  /**
   * Makes a family's tables on all targets, unless another family has. At scale 1 the largest have
   * 2 million rows.
   */
  public void load(QueryFamily family, double scale, boolean withIndexes)
      throws SQLException, IOException {
    if (!loadedScripts.add(family.scriptName())) {
      return;
    }
    for (Target target : targets) {
      family.load(target, scale, withIndexes);
    }
  }

  /**
   * Draws so many queries, and times each so often.
   *
   * @throws IllegalStateException when answers differ
   */
  public DrawnTimes run(QueryFamily family, long seed, int count, int runs) throws SQLException {
    var draws = new Draws(seed);
    var answered = new ArrayList<DrawnQuery>();
    for (int i = 0; i < count; i++) {
      DrawnQuery query = family.draw(draws);
      Answer expected = answer(0, query);
      if (expected != null) {
        compare(query, expected);
        answered.add(query);
      }
    }
    var times = new DrawnTimes(targets.stream().map(Target::name).toList());
    for (DrawnQuery query : answered) {
      times.add(query.sql(), bestMillis(query, runs));
    }
    return times;
  }

  private void compare(DrawnQuery query, Answer expected) throws SQLException {
    for (int target = 1; target < targets.size(); target++) {
      Answer given = answer(target, query);
      Optional<String> difference =
          given == null ? Optional.empty() : given.differenceFrom(expected);
      if (difference.isPresent()) {
        throw new IllegalStateException(
            targets.get(target).name() + " says " + difference.get() + ": " + query.sql());
      }
    }
  }

  private List<Double> bestMillis(DrawnQuery query, int runs) throws SQLException {
    var best = new Double[targets.size()];
    Arrays.fill(best, Double.POSITIVE_INFINITY);
    var unread = new DrawnQuery(query.sql(), 0);
    for (int run = 0; run < runs; run++) {
      for (int target = 0; target < best.length; target++) {
        long begin = System.nanoTime();
        Answer _ = answer(target, unread);
        best[target] = Math.min(best[target], (System.nanoTime() - begin) / 1e6);
      }
    }
    return List.of(best);
  }

  /** Null when the target's time is up. */
  private @Nullable Answer answer(int target, DrawnQuery query) throws SQLException {
    try (Statement statement = sessions.get(target).createStatement();
        ResultSet rows = statement.executeQuery(query.sql())) {
      return Answer.read(rows, query.comparedColumns());
    } catch (SQLException e) {
      if (CANCELLED.equals(e.getSQLState())) {
        return null;
      }
      throw new SQLException(targets.get(target).name() + " fails: " + query.sql(), e);
    }
  }

  @Override
  public void close() throws SQLException {
    for (Connection session : sessions) {
      session.close();
    }
  }
}
