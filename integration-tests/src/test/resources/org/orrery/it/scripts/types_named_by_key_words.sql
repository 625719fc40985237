-- A type whose name is a key word is written in quotes, so that definitions can be read again.

CREATE TYPE "order" AS ENUM ('a');
CREATE TABLE "user" (a "order", b "order"[]);
CREATE TABLE t (a "user", b "user"[]);
SELECT format_type(atttypid, atttypmod), atttypid::regtype FROM pg_attribute WHERE attrelid IN ('t'::regclass, '"user"'::regclass) AND attnum > 0 ORDER BY 1;
--> (format_type text, atttypid regtype)
--> "order" | "order"
--> "order"[] | "order"[]
--> "user" | "user"
--> "user"[] | "user"[]
CREATE VIEW v AS SELECT 'a'::"order" AS o;
SELECT pg_get_viewdef('v');
--> (pg_get_viewdef text)
--> « SELECT 'a'::"order" AS o;»
CREATE FUNCTION f(x "order") RETURNS SETOF "user" LANGUAGE sql AS 'TABLE "user"';
SELECT pg_get_function_arguments('f'::regproc), pg_get_function_result('f'::regproc), 'f'::regproc::regprocedure;
--> (pg_get_function_arguments text, pg_get_function_result text, regprocedure regprocedure)
--> x "order" | SETOF "user" | f("order")
SELECT 1::"order";
--> ERROR | 42846 | cannot cast type integer to "order"
--> position: 9
SELECT 'b'::"order";
--> ERROR | 22P02 | invalid input value for enum "order": "b"
--> position: 8
SET search_path = public;
SELECT 'types_named_by_key_words.order'::regtype, 'types_named_by_key_words.user[]'::regtype;
--> (regtype regtype, regtype regtype)
--> types_named_by_key_words."order" | types_named_by_key_words."user"[]
