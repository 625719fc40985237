package org.orrery.server.rehearsal;

import java.util.List;

/**
 * The part of the {@link Rehearsal} that applications and their tools play: plain tables with keys
 * and indexes, queues, partitions, migrations, and questions about the catalog.
 */
final class ApplicationRehearsal {

  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE rehearsal.owners (id int PRIMARY KEY, name text UNIQUE, visits int DEFAULT"
              + " 0)",
          "INSERT INTO rehearsal.owners SELECT i, 'owner ' || i FROM generate_series(0, 2999) i",
          "CREATE TABLE rehearsal.notes (id bigint PRIMARY KEY, owner int REFERENCES"
              + " rehearsal.owners ON DELETE CASCADE, made timestamptz, title text, tags text[],"
              + " doc jsonb, CHECK (id >= 0))",
          "INSERT INTO rehearsal.notes SELECT i, i % 3000, timestamptz '2020-01-01' + i * 7 % 30000"
              + " * interval '1 minute', 'note ' || i % 700 || ' of ' || i % 7, ARRAY['t' || i %"
              + " 900], jsonb_build_object('n', i) FROM generate_series(0, 29999) i",
          "CREATE INDEX ON rehearsal.notes (owner, made)",
          "CREATE INDEX ON rehearsal.notes USING gin (tags)",
          "CREATE INDEX ON rehearsal.notes USING gin (to_tsvector('english', title))",
          "CREATE TABLE rehearsal.events (id bigserial PRIMARY KEY, made timestamptz DEFAULT now(),"
              + " owner int)",
          "CREATE TABLE rehearsal.bookings (during tstzrange, EXCLUDE USING gist (during WITH &&))",
          "CREATE TABLE rehearsal.parts (id int PRIMARY KEY, value float8) PARTITION BY RANGE (id)",
          "DO $$ BEGIN FOR i IN 0..9 LOOP EXECUTE format('CREATE TABLE rehearsal.part_%s PARTITION"
              + " OF rehearsal.parts FOR VALUES FROM (%s) TO (%s)', i, i * 100, i * 100 + 100); END"
              + " LOOP; END $$",
          "CHECKPOINT");

  /** Short statements, which take the number of the round. */
  private static final List<String> SHORT =
      List.of(
          "SELECT max(made) FROM rehearsal.notes WHERE owner = %1$d",
          "SELECT * FROM rehearsal.notes WHERE owner = %1$d ORDER BY made DESC LIMIT 5",
          "SELECT n.title, o.name FROM rehearsal.notes n LEFT JOIN rehearsal.owners o ON o.id ="
              + " n.owner WHERE n.id > %1$d ORDER BY n.id LIMIT 10",
          "SELECT doc ->> 'n' FROM rehearsal.notes WHERE tags @> ARRAY['t%1$d']",
          "SELECT count(*) FROM rehearsal.notes WHERE to_tsvector('english', title) @@"
              + " to_tsquery('english', 'note & %1$d')",
          "SELECT visits FROM rehearsal.owners WHERE id = %1$d",
          "UPDATE rehearsal.owners SET visits = visits + 1 WHERE id = %1$d",
          "INSERT INTO rehearsal.events (owner) VALUES (%1$d)",
          "BEGIN",
          "INSERT INTO rehearsal.bookings VALUES (tstzrange(timestamptz '1 Jan 2020 08:00 UTC' +"
              + " %1$d * interval '1 day', timestamptz '2020-01-01 9:30 UTC' + interval '%1$d"
              + " days'))",
          "SELECT count(*) FROM rehearsal.bookings WHERE during && tstzrange('2020-01-01', now() -"
              + " interval '%1$d hours')",
          "SELECT id FROM rehearsal.notes WHERE owner = 1000 + %1$d ORDER BY made LIMIT 1 FOR"
              + " UPDATE SKIP LOCKED",
          "SAVEPOINT step",
          "UPDATE rehearsal.notes SET made = now() WHERE id = (SELECT id FROM rehearsal.notes WHERE"
              + " id > %1$d ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id",
          "RELEASE step",
          "INSERT INTO rehearsal.parts VALUES (%1$d, 1.5)",
          "UPDATE rehearsal.parts SET value = value + 1 WHERE id = %1$d",
          "SELECT sum(value) FROM rehearsal.parts WHERE id = %1$d",
          "INSERT INTO rehearsal.owners VALUES (%1$d, 'new %1$d') ON CONFLICT (id) DO UPDATE SET"
              + " visits = owners.visits + 1",
          "DELETE FROM rehearsal.owners WHERE id = %1$d",
          "COMMIT",
          "BEGIN",
          "ALTER TABLE rehearsal.events ADD COLUMN a%1$d int DEFAULT 7",
          "ROLLBACK");

  private static final List<String> LONG =
      List.of(
          "BEGIN",
          "CREATE TEMPORARY TABLE staged AS SELECT %1$d AS id",
          "DROP TABLE staged",
          "ALTER TABLE rehearsal.owners ADD COLUMN a%1$d int DEFAULT 7, ADD COLUMN b%1$d text",
          "ROLLBACK",
          "SELECT n.nspname, c.relname, CASE c.relkind WHEN 'r' THEN 'table' ELSE 'other' END,"
              + " pg_get_userbyid(c.relowner) FROM pg_class c LEFT JOIN pg_namespace n ON n.oid ="
              + " c.relnamespace WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^pg_%1$d' AND"
              + " pg_table_is_visible(c.oid) ORDER BY 1, 2",
          "SELECT attname, format_type(atttypid, atttypmod), (SELECT pg_get_expr(adbin, adrelid,"
              + " true) FROM pg_attrdef WHERE adrelid = attrelid AND adnum = attnum) FROM"
              + " pg_attribute WHERE attrelid = 'rehearsal.owners'::regclass AND attnum > 0 ORDER"
              + " BY attnum",
          "SELECT i.indexrelid::regclass, pg_get_indexdef(i.indexrelid, 0, true),"
              + " pg_get_constraintdef(k.oid, true) FROM pg_index i LEFT JOIN pg_constraint k ON"
              + " k.conindid = i.indexrelid ORDER BY 2",
          "SELECT table_name, column_name, data_type, column_default FROM"
              + " information_schema.columns WHERE table_schema <> 'pg_catalog' ORDER BY 1,"
              + " ordinal_position");

  private ApplicationRehearsal() {}

  /** Makes tables in the schema {@code rehearsal} and uses them. */
  static void run(Rehearsal.Statements statements, int shortRounds, int longRounds) {
    SCHEMA.forEach(sql -> statements.execute(sql, false));
    repeat(SHORT, shortRounds, statements);
    repeat(LONG, longRounds, statements);
  }

  private static void repeat(List<String> texts, int rounds, Rehearsal.Statements statements) {
    for (int round = 0; round < rounds; round++) {
      for (String text : texts) {
        statements.execute(text.formatted(round), round % 2 == 0);
      }
    }
  }
}
