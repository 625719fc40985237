-- Migrations keep adding values beside the same label. Dumps list them by enumsortorder.
CREATE TYPE kind AS ENUM ('none', 'some', 'many', 'other');
DO $$ BEGIN
  FOR i IN 1..60 LOOP
    EXECUTE format('ALTER TYPE kind ADD VALUE %L BEFORE %L', 'b' || i, 'other');
    EXECUTE format('ALTER TYPE kind ADD VALUE %L AFTER %L', 'a' || i, 'none');
  END LOOP;
END $$;
ALTER TYPE kind ADD VALUE 'between' AFTER 'b50';
SELECT enum_range('b49'::kind, 'b52') AS late, enum_range('none'::kind, 'a58') AS early, enum_range('a2'::kind, 'b2') AS middle;
--> (late _kind, early _kind, middle _kind)
--> {b49,b50,between,b51,b52} | {none,a60,a59,a58} | {a2,a1,some,many,b1,b2}
SELECT count(DISTINCT enumsortorder) AS places, array_agg(enumlabel::text ORDER BY enumsortorder) = enum_range(NULL::kind)::text[] AS in_order
  FROM pg_enum WHERE enumtypid = 'kind'::regtype;
--> (places int8, in_order bool)
--> 125 | t
