-- What a foreign table cannot have or take.
create foreign data wrapper w;
create server s foreign data wrapper w;
create foreign table ft (a int) server s;
create function tf() returns trigger language plpgsql as 'begin return null; end';
create trigger a before insert on ft for each row execute function tf();
create trigger b after insert on ft referencing new table n execute function tf();
--> ERROR | 42809 | "ft" is a foreign table
--> detail: Triggers on foreign tables cannot have transition tables.
create constraint trigger c after insert on ft for each row execute function tf();
--> ERROR | 42809 | "ft" is a foreign table
--> detail: Foreign tables cannot have constraint triggers.
create trigger d instead of insert on ft for each row execute function tf();
--> ERROR | 42809 | "ft" is a foreign table
--> detail: Foreign tables cannot have INSTEAD OF triggers.
create trigger e before truncate on ft execute function tf();
--> ERROR | 42809 | "ft" is a foreign table
--> detail: Foreign tables cannot have TRUNCATE triggers.
create table referring (a int references ft (a));
--> ERROR | 42809 | referenced relation "ft" is not a table
copy ft to stdout;
--> ERROR | 42809 | cannot copy from foreign table "ft"
--> hint: Try the COPY (SELECT ...) TO variant.

-- An index of a partitioned table is valid without a part for a foreign partition.
CREATE FOREIGN DATA WRAPPER idle;
CREATE SERVER idle FOREIGN DATA WRAPPER idle;
CREATE TABLE half_here (a int) PARTITION BY LIST (a);
CREATE TABLE half_here_1 PARTITION OF half_here FOR VALUES IN (1);
CREATE FOREIGN TABLE half_here_2 PARTITION OF half_here FOR VALUES IN (2) SERVER idle;
CREATE INDEX ON half_here (a);
SELECT indisvalid FROM pg_index WHERE indrelid = 'half_here'::regclass;
--> (indisvalid bool)
--> t
CREATE SEQUENCE counter;
MERGE INTO counter USING (SELECT) s ON true WHEN MATCHED THEN DELETE;
--> ERROR | 0A000 | cannot execute MERGE on relation "counter"
--> detail: This operation is not supported for sequences.
ALTER SEQUENCE counter RENAME last_value TO v;
--> ERROR | 42601 | syntax error at or near "last_value"
--> position: 31
CREATE TYPE couple AS (a int);
ALTER TYPE couple REPLICA IDENTITY FULL;
--> ERROR | 42601 | syntax error at or near "REPLICA"
--> position: 19
CREATE OR REPLACE VIEW couple AS SELECT 1;
--> ERROR | 42809 | "couple" is not a view
CREATE FOREIGN TABLE afar (a int) SERVER idle;
MERGE INTO afar USING (SELECT) s ON true WHEN MATCHED THEN DELETE;
--> ERROR | 0A000 | cannot execute MERGE on relation "afar"
--> detail: This operation is not supported for foreign tables.
SELECT * FROM afar TABLESAMPLE SYSTEM (1);
--> ERROR | 0A000 | TABLESAMPLE clause can only be applied to tables and materialized views
--> position: 15
