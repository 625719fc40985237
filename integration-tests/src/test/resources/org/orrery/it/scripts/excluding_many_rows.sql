-- Written rows are compared with the table by their values: alone, by look-ups and by a join.
CREATE TABLE stays (room int, arrives date, leaves date, is_off bool DEFAULT false, EXCLUDE USING gist (int4range(room, room, '[]') WITH =, daterange(arrives, leaves) WITH &&) WHERE (NOT is_off));
INSERT INTO stays SELECT g % 3, date '2020-01-01' + g / 3, date '2020-01-01' + g / 3 + 1 FROM generate_series(0, 2999) g;
--> 3000 rows
INSERT INTO stays VALUES (1, '2020-02-01', '2020-02-02');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_int4range_daterange_excl"
--> detail: Key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([1,2), [2020-02-01,2020-02-02)) conflicts with existing key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([1,2), [2020-02-01,2020-02-02)).
--> schema: excluding_many_rows
--> table: stays
--> constraint: stays_int4range_daterange_excl
INSERT INTO stays VALUES (1, '2020-02-01', '2020-02-02', true), (1, '2020-02-01', '2020-02-02', NULL), (1, '2020-02-01', '2020-02-01', false);
--> 3 rows
INSERT INTO stays VALUES (3, '2020-02-01', '2020-02-02'), (2, NULL, '2020-01-02');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_int4range_daterange_excl"
--> detail: Key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([2,3), (,2020-01-02)) conflicts with existing key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([2,3), [2020-01-01,2020-01-02)).
--> schema: excluding_many_rows
--> table: stays
--> constraint: stays_int4range_daterange_excl
INSERT INTO stays SELECT 4, date '2020-01-01' + g, date '2020-01-01' + g + 1 + (g = 77)::int FROM generate_series(0, 199) g;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_int4range_daterange_excl"
--> detail: Key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([4,5), [2020-03-19,2020-03-20)) conflicts with existing key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([4,5), [2020-03-18,2020-03-20)).
--> schema: excluding_many_rows
--> table: stays
--> constraint: stays_int4range_daterange_excl
UPDATE stays SET is_off = false WHERE is_off;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "stays_int4range_daterange_excl"
--> detail: Key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([1,2), [2020-02-01,2020-02-02)) conflicts with existing key (int4range(room, room, '[]'::text), daterange(arrives, leaves))=([1,2), [2020-02-01,2020-02-02)).
--> schema: excluding_many_rows
--> table: stays
--> constraint: stays_int4range_daterange_excl
INSERT INTO stays VALUES (1, '2020-02-01', '2020-02-02'), (5, '2020-02-01', '2020-02-02') ON CONFLICT DO NOTHING;
--> 1 row
SELECT count(*) FROM stays WHERE daterange(arrives, leaves) && '[2020-02-01,2020-02-02)';
--> (count int8)
--> 6
SELECT count(*) FROM stays WHERE daterange(arrives, leaves) && '[2020-02-01,2020-02-02)' AND NOT is_off;
--> (count int8)
--> 4
-- A constraint that is added to rows finds them too.
CREATE TABLE spans (id int, low int, high int);
INSERT INTO spans SELECT g, g * 10, g * 10 + 5 FROM generate_series(1, 2000) g;
--> 2000 rows
ALTER TABLE spans ADD EXCLUDE USING gist (int4range(low, high + 6 * (id = 7)::int) WITH &&);
--> ERROR | 23P01 | could not create exclusion constraint "spans_int4range_excl"
--> detail: Key (int4range(low, high + 6 * (id = 7)::integer))=([70,81)) conflicts with key (int4range(low, high + 6 * (id = 7)::integer))=([80,85)).
--> schema: excluding_many_rows
--> table: spans
--> constraint: spans_int4range_excl
ALTER TABLE spans ADD CONSTRAINT apart EXCLUDE USING gist (int4range(low, high) WITH &&) DEFERRABLE, ADD CONSTRAINT loose EXCLUDE USING gist (int4range(low, high) WITH -|-);
INSERT INTO spans VALUES (0, 16, 17), (0, 502, 503);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "apart"
--> detail: Key (int4range(low, high))=([502,503)) conflicts with existing key (int4range(low, high))=([500,505)).
--> schema: excluding_many_rows
--> table: spans
--> constraint: apart
INSERT INTO spans VALUES (0, 16, 17), (0, 505, 506);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "loose"
--> detail: Key (int4range(low, high))=([505,506)) conflicts with existing key (int4range(low, high))=([500,505)).
--> schema: excluding_many_rows
--> table: spans
--> constraint: loose
INSERT INTO spans VALUES (0, 505, 506);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "loose"
--> detail: Key (int4range(low, high))=([505,506)) conflicts with existing key (int4range(low, high))=([500,505)).
--> schema: excluding_many_rows
--> table: spans
--> constraint: loose
UPDATE spans SET low = low + 10, high = high + 10;
--> 2000 rows
BEGIN;
SET CONSTRAINTS apart DEFERRED;
INSERT INTO spans VALUES (0, 21, 32), (0, 41, 52);
--> 2 rows
DELETE FROM spans WHERE id = 0;
--> 2 rows
COMMIT;
ALTER TABLE spans ALTER id TYPE bigint;
CREATE TABLE copied_spans (LIKE spans INCLUDING ALL);
INSERT INTO copied_spans SELECT * FROM spans UNION ALL SELECT 0, 31, 32;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "copied_spans_int4range_excl"
--> detail: Key (int4range(low, high))=([31,32)) conflicts with existing key (int4range(low, high))=([30,35)).
--> schema: excluding_many_rows
--> table: copied_spans
--> constraint: copied_spans_int4range_excl
ALTER TABLE spans DROP CONSTRAINT apart;
INSERT INTO spans VALUES (0, 31, 32);
--> 1 row
-- A key is computed under the collation of its column.
CREATE TABLE folded (name text COLLATE "C", EXCLUDE (lower(name) WITH =));
INSERT INTO folded VALUES ('É'), ('é'), ('a');
--> 3 rows
INSERT INTO folded VALUES ('É');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "folded_lower_excl"
--> detail: Key (lower(name))=(É) conflicts with existing key (lower(name))=(É).
--> schema: excluding_many_rows
--> table: folded
--> constraint: folded_lower_excl
INSERT INTO folded VALUES ('b'), ('É');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "folded_lower_excl"
--> detail: Key (lower(name))=(É) conflicts with existing key (lower(name))=(É).
--> schema: excluding_many_rows
--> table: folded
--> constraint: folded_lower_excl
INSERT INTO folded VALUES ('É'), ('A') ON CONFLICT DO NOTHING;
-- Composite values, arrays, and a function of the whole row.
CREATE TYPE tagged AS (n numeric, tag text);
CREATE TABLE tags (t tagged UNIQUE DEFERRABLE, list int[] UNIQUE DEFERRABLE);
INSERT INTO tags SELECT (g, NULL)::tagged, ARRAY[g] FROM generate_series(1, 500) g;
--> 500 rows
INSERT INTO tags (t) VALUES (NULL), (NULL), ((NULL, NULL)::tagged), ((501, 'a')::tagged);
--> 4 rows
INSERT INTO tags (t) VALUES ((502, NULL)::tagged), ((7.0, NULL)::tagged);
--> ERROR | 23505 | duplicate key value violates unique constraint "tags_t_key"
--> detail: Key (t)=((7.0,)) already exists.
--> schema: excluding_many_rows
--> table: tags
--> constraint: tags_t_key
INSERT INTO tags (t) VALUES ((502, NULL)::tagged), ((NULL, NULL)::tagged);
--> ERROR | 23505 | duplicate key value violates unique constraint "tags_t_key"
--> detail: Key (t)=((,)) already exists.
--> schema: excluding_many_rows
--> table: tags
--> constraint: tags_t_key
INSERT INTO tags (list) VALUES ('{501}'), (NULL), ('{7}');
--> ERROR | 23505 | duplicate key value violates unique constraint "tags_list_key"
--> detail: Key (list)=({7}) already exists.
--> schema: excluding_many_rows
--> table: tags
--> constraint: tags_list_key
CREATE TABLE wholes (a int, b int);
CREATE FUNCTION sum_of(wholes) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1.a + $1.b; END';
ALTER TABLE wholes ADD EXCLUDE (sum_of(wholes) WITH =);
INSERT INTO wholes VALUES (1, 2), (2, 2);
--> 2 rows
INSERT INTO wholes VALUES (5, 5), (0, 3);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "wholes_sum_of_excl"
--> detail: Key (sum_of(wholes.*))=(3) conflicts with existing key (sum_of(wholes.*))=(3).
--> schema: excluding_many_rows
--> table: wholes
--> constraint: wholes_sum_of_excl
-- Many equal rows are refused without looking at all their pairs.
CREATE TABLE equals (n int, r int4range);
INSERT INTO equals SELECT 1, '[1,2)' FROM generate_series(1, 60000);
--> 60000 rows
ALTER TABLE equals ADD UNIQUE (n) DEFERRABLE;
--> ERROR | 23505 | could not create unique index "equals_n_key"
--> detail: Key (n)=(1) is duplicated.
--> schema: excluding_many_rows
--> table: equals
--> constraint: equals_n_key
TRUNCATE equals;
ALTER TABLE equals ADD EXCLUDE USING gist (r WITH &&);
INSERT INTO equals SELECT 1, '[1,2)' FROM generate_series(1, 60000);
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "equals_r_excl"
--> detail: Key (r)=([1,2)) conflicts with existing key (r)=([1,2)).
--> schema: excluding_many_rows
--> table: equals
--> constraint: equals_r_excl
-- A few rows are looked up, also among rows that are not committed: only the load reads the table.
CREATE TABLE slots (during int4range, EXCLUDE USING gist (during WITH &&));
CREATE TABLE booked (room int4range, during int4range, EXCLUDE USING gist (room WITH =, during WITH &&));
BEGIN;
INSERT INTO slots SELECT int4range(g, g + 1) FROM generate_series(1, 3000) g;
--> 3000 rows
INSERT INTO slots SELECT int4range(g, g + 1) FROM generate_series(3001, 3020) g;
--> 20 rows
INSERT INTO booked SELECT int4range(g % 5, g % 5 + 1), int4range(g, g + 1) FROM generate_series(1, 3000) g;
--> 3000 rows
INSERT INTO booked VALUES ('[1,2)', '[2,3)'), ('[2,3)', '[1,2)'), (NULL, '[1,2)');
--> 3 rows
SELECT relname, seq_tup_read <= 3000 AS is_read_once FROM pg_stat_xact_user_tables WHERE relid IN ('slots'::regclass, 'booked'::regclass) ORDER BY 1;
--> (relname name, is_read_once bool)
--> booked | t
--> slots | t
COMMIT;
INSERT INTO booked VALUES ('[1,2)', '[3,4)'), ('[2,3)', '[7,8)');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "booked_room_during_excl"
--> detail: Key (room, during)=([2,3), [7,8)) conflicts with existing key (room, during)=([2,3), [7,8)).
--> schema: excluding_many_rows
--> table: booked
--> constraint: booked_room_during_excl
INSERT INTO booked VALUES ('[9,10)', '[3,4)'), ('[9,10)', '[3,4)');
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "booked_room_during_excl"
--> detail: Key (room, during)=([9,10), [3,4)) conflicts with existing key (room, during)=([9,10), [3,4)).
--> schema: excluding_many_rows
--> table: booked
--> constraint: booked_room_during_excl
