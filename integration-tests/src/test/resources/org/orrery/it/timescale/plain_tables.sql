-- What is for hypertables says so of other tables.

CREATE TABLE plain (time timestamptz NOT NULL, dev text);
SELECT set_chunk_time_interval('plain', interval '1 day');
--> ERROR | TS001 | table "plain" is not a hypertable
SELECT add_dimension('plain', by_hash('dev', 2));
--> ERROR | TS001 | table "plain" is not a hypertable
SELECT add_retention_policy('plain', interval '1 day');
--> ERROR | TS001 | "plain" is not a hypertable or a continuous aggregate
--> hint: The operation is only possible on a hypertable or continuous aggregate.
SELECT add_compression_policy('plain', interval '1 day');
--> ERROR | TS001 | "plain" is not a hypertable or a continuous aggregate
--> hint: The operation is only possible on a hypertable or continuous aggregate.

-- PostgreSQL adds the field. Here the stored bounds could not be read afterwards.
CREATE TYPE mark AS (a int);
CREATE TYPE marks AS RANGE (subtype = mark);
CREATE TABLE marked AS SELECT marks('(1)', NULL) AS r;
--> 1 rows
ALTER TYPE mark ADD ATTRIBUTE b int;
--> ERROR | 0A000 | changing the fields or labels of bounds in stored ranges is not supported

-- Stored ranges and partitions rely on this order of documents, which is not PostgreSQL's.
CREATE TYPE document_range AS RANGE (subtype = tsvector);
SELECT document_range('aaa', 'b')::text AS span, ARRAY['aaa'::tsvector] < ARRAY['b'::tsvector] AS is_less;
--> (span text, is_less bool)
--> ['aaa','b') | t
