-- A key that USING computes is not shown by a name that a result hides, as it is in PostgreSQL 15.
CREATE TABLE t (id int, a int);
CREATE TABLE u (id int);
CREATE VIEW listed AS SELECT DISTINCT ON (1) id AS k, a AS id FROM t FULL JOIN u USING (id) ORDER BY 1;
CREATE VIEW unlisted (id) AS SELECT a FROM t FULL JOIN u USING (id) ORDER BY id;
SELECT pg_get_viewdef('listed'), pg_get_viewdef('unlisted');
--> (pg_get_viewdef text, pg_get_viewdef text)
-->  SELECT DISTINCT ON (1) id AS k, ¶     t.a AS id ¶    FROM (t ¶      FULL JOIN u USING (id)) ¶   ORDER BY 1; |  SELECT t.a AS id ¶    FROM (t ¶      FULL JOIN u USING (id)) ¶   ORDER BY COALESCE(id);
