-- Ranges over types whose values need all 64 bits.

CREATE TYPE addresses AS RANGE (subtype = macaddr8);
CREATE TYPE places AS RANGE (subtype = pg_lsn);
SELECT addresses('08:00:2b:01:02:03:04:05', 'f8:00:2b:01:02:03:04:05') @> '88:00:00:00:00:00:00:00'::macaddr8;
--> (?column? bool)
--> t
SELECT places('FFFFFFFF/1', '0/1');
--> ERROR | 22000 | range lower bound must be less than or equal to range upper bound
SELECT '{[F0000000/0,F0000001/0),[0/1,0/2),[0/2,90000000/0)}'::places_multirange;
--> (places_multirange places_multirange)
--> {[0/1,90000000/0),[F0000000/0,F0000001/0)}
CREATE TABLE t (r places UNIQUE);
INSERT INTO t VALUES ('[F0000000/0,)'), ('[0/1,90000000/0)'), ('[0/1,0/2)');
--> 3 rows
SELECT r, r && '[80000000/0,80000001/0)' FROM t ORDER BY r;
--> (r places, ?column? bool)
--> [0/1,0/2) | f
--> [0/1,90000000/0) | t
--> [F0000000/0,) | f
