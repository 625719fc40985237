-- A function is needed wherever stored text calls it.

CREATE TABLE t (a int UNIQUE, c int[]);
CREATE FUNCTION one() RETURNS int IMMUTABLE RETURN 1;
CREATE VIEW seeded AS SELECT a FROM t TABLESAMPLE system(1) REPEATABLE (one());
CREATE VIEW sorted AS VALUES (1), (2) ORDER BY column1 + one();
CREATE FUNCTION assigns() RETURNS void BEGIN ATOMIC UPDATE t SET c[one()] = 1; END;
CREATE FUNCTION fills() RETURNS void BEGIN ATOMIC INSERT INTO t (c[one()]) VALUES (1); END;
CREATE FUNCTION infers() RETURNS void BEGIN ATOMIC INSERT INTO t (c) VALUES (NULL) ON CONFLICT (a) WHERE a > one() DO NOTHING; END;
DROP FUNCTION one;
--> ERROR | 2BP01 | cannot drop function one() because other objects depend on it
--> detail: view seeded depends on function one()¶view sorted depends on function one()¶function assigns() depends on function one()¶function fills() depends on function one()¶function infers() depends on function one()
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP FUNCTION one CASCADE;
--> NOTICE | 00000 | drop cascades to 5 other objects | drop cascades to view seeded¶drop cascades to view sorted¶drop cascades to function assigns()¶drop cascades to function fills()¶drop cascades to function infers()

CREATE FUNCTION infers() RETURNS void BEGIN ATOMIC INSERT INTO t (c) VALUES (NULL) ON CONFLICT (a) DO NOTHING; END;
ALTER TABLE t DROP COLUMN a;
--> ERROR | 2BP01 | cannot drop column a of table t because other objects depend on it
--> detail: function infers() depends on column a of table t
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
