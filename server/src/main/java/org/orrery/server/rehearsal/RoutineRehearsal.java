package org.orrery.server.rehearsal;

import java.util.List;

/**
 * The part of the {@link Rehearsal} that users' routines play: loops over rows, statements in
 * loops, a queue, a function in SQL and a trigger. One call runs hundreds of short statements, so
 * routines lose most while their paths are not compiled.
 */
final class RoutineRehearsal {

  private static final String SCHEMA =
      """
      CREATE TABLE rehearsal.tasks (id bigint PRIMARY KEY, step text NOT NULL, made timestamptz, \
        price numeric(8, 2), details jsonb)
      INSERT INTO rehearsal.tasks SELECT i, 'open', timestamptz '2020-01-01' + i * interval '1 s', \
        i % 1000 / 8.0, '{}' FROM generate_series(1, 3000) i
      CREATE INDEX ON rehearsal.tasks (made) WHERE step = 'open'
      CREATE TABLE rehearsal.tallies (name text PRIMARY KEY, tally bigint)
      INSERT INTO rehearsal.tallies SELECT 'tally ' || i, 0 FROM generate_series(0, 99) i
      CREATE TABLE rehearsal.entries (id int, note text)
      CREATE FUNCTION rehearsal.count_entry() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        IF NEW.note IS NOT NULL THEN \
          UPDATE rehearsal.tallies SET tally = tally + 1 WHERE name = 'tally 1'; \
        END IF; RETURN NEW; END $$
      CREATE TRIGGER count_entry AFTER INSERT ON rehearsal.entries \
        FOR EACH ROW EXECUTE FUNCTION rehearsal.count_entry()
      CREATE FUNCTION rehearsal.work(count int) RETURNS void LANGUAGE plpgsql AS $$ \
        DECLARE taken bigint; BEGIN FOR i IN 1..count LOOP \
          SELECT id INTO taken FROM rehearsal.tasks WHERE step = 'open' \
            ORDER BY made LIMIT 1 FOR UPDATE SKIP LOCKED; \
          EXIT WHEN NOT FOUND; \
          UPDATE rehearsal.tasks SET step = 'closed' WHERE id = taken; \
        END LOOP; END $$
      CREATE FUNCTION rehearsal.total(most int) RETURNS numeric LANGUAGE plpgsql AS $$ \
        DECLARE task record; total numeric := 0; steps text := ''; BEGIN \
        FOR task IN SELECT * FROM rehearsal.tasks WHERE id <= most LOOP \
          total := total + task.price; \
          IF task.id % 100 = 0 THEN steps := steps || task.step; END IF; \
        END LOOP; RETURN total + length(steps); END $$
      CREATE FUNCTION rehearsal.price_of(int) RETURNS numeric STABLE LANGUAGE sql \
        AS 'SELECT sum(price) FROM rehearsal.tasks WHERE id = $1'
      """;

  /** Each round leaves the queue as it was. */
  private static final String SCRIPT =
      """
      BEGIN
      SELECT rehearsal.work(250)
      INSERT INTO rehearsal.entries SELECT i, 'entry' FROM generate_series(1, 150) i
      ROLLBACK
      SELECT sum(rehearsal.total(600 * i)) FROM generate_series(1, 5) i
      SELECT sum(rehearsal.price_of(i)) FROM generate_series(1, 200) i
      """;

  private RoutineRehearsal() {}

  /** Makes tables and routines in the schema {@code rehearsal} and uses them. */
  static void run(Rehearsal.Statements statements, int rounds) {
    SCHEMA.lines().forEach(sql -> statements.execute(sql, false));
    List<String> script = SCRIPT.lines().toList();
    for (int round = 0; round < rounds; round++) {
      for (String sql : script) {
        statements.execute(sql, round % 2 == 1);
      }
    }
  }
}
