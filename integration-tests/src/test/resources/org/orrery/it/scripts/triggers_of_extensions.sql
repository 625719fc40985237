-- The extensions insert_username, autoinc, tcn, lo and sslinfo.
CREATE EXTENSION insert_username;
CREATE EXTENSION autoinc;
CREATE SEQUENCE tickets MINVALUE 0 START 0;
CREATE TABLE note (id int, other int, author text, body json, ratio float8);
CREATE TRIGGER who BEFORE INSERT OR UPDATE ON note FOR EACH ROW EXECUTE FUNCTION insert_username(author);
CREATE TRIGGER which BEFORE INSERT OR UPDATE ON note FOR EACH ROW EXECUTE FUNCTION autoinc(id, tickets, other, tickets);
INSERT INTO note VALUES (0, NULL, 'nobody', '{"b": 1,  "a": 2}', '-0'), (7, 0, NULL, NULL, 'NaN') RETURNING id, other, author = current_user, body, ratio;
--> (id int4, other int4, ?column? bool, body json, ratio float8)
--> 1 | 2 | t | {"b": 1,  "a": 2} | -0
--> 7 | 3 | t | NULL | NaN
UPDATE note SET id = NULL, author = '' WHERE id = 7 RETURNING id, other, author = current_user;
--> (id int4, other int4, ?column? bool)
--> 4 | 3 | t
CREATE TABLE wrong (id bigint, author varchar);
CREATE TRIGGER who BEFORE INSERT ON wrong FOR EACH ROW EXECUTE FUNCTION insert_username(author);
DO $$ BEGIN INSERT INTO wrong DEFAULT VALUES; EXCEPTION WHEN triggered_action_exception THEN RAISE NOTICE '%', SQLERRM; END $$;
--> NOTICE | 00000 | attribute "author" of "wrong" must be type TEXT
CREATE OR REPLACE TRIGGER who BEFORE INSERT ON wrong FOR EACH ROW EXECUTE FUNCTION autoinc(id, tickets);
DO $$ BEGIN INSERT INTO wrong DEFAULT VALUES; EXCEPTION WHEN triggered_action_exception THEN RAISE NOTICE '%', SQLERRM; END $$;
--> NOTICE | 00000 | attribute "id" of "wrong" must be type INT4
DROP EXTENSION insert_username;
--> ERROR | 2BP01 | cannot drop extension insert_username because other objects depend on it
--> detail: trigger who on table note depends on function insert_username()
--> hint: Use DROP ... CASCADE to drop the dependent objects too.

CREATE EXTENSION lo;
CREATE TABLE image (title text, raster lo);
CREATE TRIGGER tidy BEFORE INSERT OR UPDATE OR DELETE ON image FOR EACH ROW EXECUTE FUNCTION lo_manage(raster);
INSERT INTO image VALUES ('a', lo_create(70001)), ('b', lo_create(70002)), ('c', lo_create(70003)), ('d', NULL);
--> 4 rows
UPDATE image SET title = upper(title);
--> 4 rows
UPDATE image SET raster = lo_create(70004) WHERE title = 'A';
--> 1 row
UPDATE image SET raster = NULL WHERE title = 'B';
--> 1 row
DELETE FROM image WHERE title = 'D';
--> 1 row
SELECT oid FROM pg_largeobject_metadata ORDER BY 1;
--> (oid oid)
--> 70003
--> 70004
DELETE FROM image RETURNING lo_oid(raster) IS NULL AND false, pg_typeof(raster);
--> (?column? bool, pg_typeof regtype)
--> f | lo
--> f | lo
--> f | lo
SELECT count(*) FROM pg_largeobject_metadata;
--> (count int8)
--> 0
DROP TRIGGER tidy ON image;
DROP EXTENSION lo CASCADE;
--> NOTICE | 00000 | drop cascades to column raster of table image

CREATE EXTENSION tcn;
CREATE TRIGGER tell AFTER INSERT ON note FOR EACH ROW EXECUTE FUNCTION triggered_change_notification();
DO $$ BEGIN INSERT INTO note DEFAULT VALUES; EXCEPTION WHEN trigger_protocol_violated THEN RAISE NOTICE '%', SQLERRM; END $$;
--> NOTICE | 00000 | triggered_change_notification: must be called on a table with a primary key
CREATE TABLE "a""b" ("x'" text, flag bool, rest int, PRIMARY KEY (flag, "x'"));
CREATE TRIGGER tell AFTER INSERT OR UPDATE OR DELETE ON "a""b" FOR EACH ROW EXECUTE FUNCTION triggered_change_notification(changes);
LISTEN changes;
INSERT INTO "a""b" VALUES ('it''s', true, 1);
--> 1 row
UPDATE "a""b" SET flag = false;
--> 1 row
DELETE FROM "a""b";
--> 1 row
UNLISTEN changes;

CREATE EXTENSION sslinfo;
SELECT ssl_is_used(), ssl_version(), ssl_cipher(), ssl_client_cert_present(), ssl_client_serial(), ssl_client_dn(), ssl_issuer_dn();
--> (ssl_is_used bool, ssl_version text, ssl_cipher text, ssl_client_cert_present bool, ssl_client_serial numeric, ssl_client_dn text, ssl_issuer_dn text)
--> f | NULL | NULL | f | NULL | NULL | NULL

-- A user's operator does not run inside an extension's trigger.
CREATE FUNCTION intrude(oid, int) RETURNS bool LANGUAGE plpgsql AS $$ BEGIN RAISE 'called'; END $$;
CREATE OPERATOR <> (LEFTARG = oid, RIGHTARG = int, FUNCTION = intrude);
CREATE TABLE signed (who text);
CREATE TRIGGER sign BEFORE INSERT ON signed FOR EACH ROW EXECUTE FUNCTION insert_username(who);
INSERT INTO signed VALUES (NULL) RETURNING who = current_user;
--> (?column? bool)
--> t
