-- Random unique keys in several segments: searches in vain build filters, which must let every stored key pass.
CREATE TABLE tokens (id uuid PRIMARY KEY, serial bigint UNIQUE, realm int, name text, n int, UNIQUE NULLS NOT DISTINCT (realm, name));
CREATE FUNCTION tokens_of(low int, high int, step int) RETURNS SETOF tokens LANGUAGE sql AS $$
  SELECT md5(g::text)::uuid, nullif(g, 7) * 2654435761 % 4294967291, nullif(g % 3, 0), left(md5('n' || nullif(g, 8)), 12 + g % 9), g
  FROM generate_series(low, high, step) g $$;
INSERT INTO tokens SELECT * FROM tokens_of(1, 20000, 1);
--> 20000 rows
CHECKPOINT;
INSERT INTO tokens SELECT * FROM tokens_of(20001, 40000, 1);
--> 20000 rows
CHECKPOINT;
DO $$ BEGIN
  FOR g IN 40001..40200 LOOP
    INSERT INTO tokens SELECT * FROM tokens_of(g, g, 1);
  END LOOP;
END $$;

-- Each key alone finds its rows.
INSERT INTO tokens (id, name) SELECT id, n FROM tokens_of(1, 40210, 1) ON CONFLICT DO NOTHING;
--> 10 rows
INSERT INTO tokens (id, serial, name) SELECT gen_random_uuid(), serial, 's' || n FROM tokens_of(1, 40210, 1) ON CONFLICT DO NOTHING;
--> 11 rows
INSERT INTO tokens (id, realm, name) SELECT gen_random_uuid(), realm, name FROM tokens_of(1, 40210, 1) ON CONFLICT DO NOTHING;
--> 10 rows
INSERT INTO tokens (id) VALUES (md5('20000')::uuid);
--> ERROR | 23505 | duplicate key value violates unique constraint "tokens_pkey"
--> detail: Key (id)=(d9798cdf-31c0-2d86-b8b8-1cc119d94836) already exists.
--> schema: random_keys
--> table: tokens
--> constraint: tokens_pkey
INSERT INTO tokens (id, realm) VALUES (gen_random_uuid(), 2);
--> ERROR | 23505 | duplicate key value violates unique constraint "tokens_realm_name_key"
--> detail: Key (realm, name)=(2, null) already exists.
--> schema: random_keys
--> table: tokens
--> constraint: tokens_realm_name_key
DO $$
DECLARE
  t tokens;
  total bigint := 0;
BEGIN
  FOR t IN SELECT * FROM tokens_of(1, 50000, 97) LOOP
    total := total + (SELECT count(*) FROM tokens WHERE id = t.id) + (SELECT count(*) FROM tokens WHERE serial = t.serial)
      + (SELECT count(*) FROM tokens WHERE realm = t.realm AND name = t.name)
      + (SELECT count(*) FROM tokens WHERE realm IS NULL AND name = t.name);
  END LOOP;
  RAISE NOTICE '%', total;
END $$;
--> NOTICE | 00000 | 1245
SELECT n FROM tokens WHERE realm = 2 AND name IS NULL;
--> (n int4)
--> 8
SELECT n FROM tokens WHERE serial IS NULL AND n > 0;
--> (n int4)
--> 7
SELECT sum(n) FROM tokens WHERE id = ANY (array(SELECT id FROM tokens_of(1, 50000, 1999)));
--> (sum int8)
--> 419811
SELECT sum(n) FROM tokens WHERE realm IN (1, 2) AND name = ANY (array(SELECT name FROM tokens_of(1, 50000, 1999)));
--> (sum int8)
--> 265881
SELECT sum(t.n) FROM tokens_of(1, 50000, 1999) JOIN tokens t USING (serial);
--> (sum int8)
--> 419811

-- A deleted key is free again.
DELETE FROM tokens WHERE n % 1000 = 0;
--> 40 rows
INSERT INTO tokens SELECT * FROM tokens_of(500, 40000, 500) ON CONFLICT DO NOTHING;
--> 40 rows

-- Many references are checked in the key's order, but the error names the first bad row.
CREATE TABLE uses (id uuid REFERENCES tokens, name text, realm bigint,
  FOREIGN KEY (name, realm) REFERENCES tokens (name, realm) DEFERRABLE INITIALLY DEFERRED);
INSERT INTO uses SELECT id, name, realm FROM tokens_of(1, 40000, 7);
--> 5715 rows
INSERT INTO uses SELECT id FROM tokens_of(1, 45000, 7);
--> ERROR | 23503 | insert or update on table "uses" violates foreign key constraint "uses_id_fkey"
--> detail: Key (id)=(a8225fc4-1204-4a06-c16c-f142c105e33d) is not present in table "tokens".
--> schema: random_keys
--> table: uses
--> constraint: uses_id_fkey
INSERT INTO uses SELECT NULL, name, realm FROM tokens_of(1, 45000, 7);
--> ERROR | 23503 | insert or update on table "uses" violates foreign key constraint "uses_name_realm_fkey"
--> detail: Key (name, realm)=(4f8ca7eac8d906a5, 1) is not present in table "tokens".
--> schema: random_keys
--> table: uses
--> constraint: uses_name_realm_fkey
