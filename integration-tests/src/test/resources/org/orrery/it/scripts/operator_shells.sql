-- A commutator or negator that does not exist yet gets a shell, which a later definition fills.
CREATE OPERATOR <<< (LEFTARG = int8, RIGHTARG = int4, FUNCTION = int84lt, COMMUTATOR = >>>, NEGATOR = >>>=);
CREATE OPERATOR === (LEFTARG = int4, RIGHTARG = int4, FUNCTION = int4eq, COMMUTATOR = ===);
CREATE VIEW made AS
  SELECT oid::regoperator::text AS name, oprcode::text, oprresult::regtype::text, oprcom::regoperator::text, oprnegate::regoperator::text
  FROM pg_operator WHERE oprnamespace = current_schema::regnamespace;
SELECT * FROM made ORDER BY name COLLATE "C";
--> (name text, oprcode text, oprresult text, oprcom text, oprnegate text)
--> <<<(bigint,integer) | int84lt | boolean | >>>(integer,bigint) | >>>=(bigint,integer)
--> ===(integer,integer) | int4eq | boolean | ===(integer,integer) | 0
--> >>>(integer,bigint) | - | - | <<<(bigint,integer) | 0
--> >>>=(bigint,integer) | - | - | 0 | <<<(bigint,integer)
SELECT 1 >>> 2::int8;
--> ERROR | 42883 | operator is only a shell: integer >>> bigint
--> position: 10
CREATE OPERATOR >>> (LEFTARG = int4, RIGHTARG = int8, FUNCTION = int48gt, COMMUTATOR = <<<);
CREATE OPERATOR >>> (LEFTARG = int4, RIGHTARG = int8, FUNCTION = int48gt);
--> ERROR | 42723 | operator >>> already exists
SELECT 1 >>> 2::int8;
--> (?column? bool)
--> f
COMMENT ON OPERATOR >>>= (int8, int4) IS 'later';
DROP OPERATOR >>>= (int8, int4);
SELECT * FROM made ORDER BY name COLLATE "C";
--> (name text, oprcode text, oprresult text, oprcom text, oprnegate text)
--> <<<(bigint,integer) | int84lt | boolean | >>>(integer,bigint) | 0
--> ===(integer,integer) | int4eq | boolean | ===(integer,integer) | 0
--> >>>(integer,bigint) | int48gt | boolean | <<<(bigint,integer) | 0

-- A shell goes with its types.
CREATE TYPE mood AS ENUM ('ok');
CREATE FUNCTION same(mood, mood) RETURNS bool RETURN true;
CREATE OPERATOR == (LEFTARG = mood, RIGHTARG = mood, FUNCTION = same, NEGATOR = !==);
DROP FUNCTION same CASCADE;
--> NOTICE | 00000 | drop cascades to operator ==(mood,mood)
DROP TYPE mood;
--> ERROR | 2BP01 | cannot drop type mood because other objects depend on it
--> detail: operator !==(mood,mood) depends on type mood
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TYPE mood CASCADE;
--> NOTICE | 00000 | drop cascades to operator !==(mood,mood)
SELECT count(*) FROM made;
--> (count int8)
--> 3
