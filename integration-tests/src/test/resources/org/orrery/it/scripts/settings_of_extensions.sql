-- The settings of PL/pgSQL and pg_trgm have defaults, types and ranges. PostgreSQL knows them once their library is loaded.
CREATE EXTENSION pg_trgm;
DO $$ BEGIN PERFORM similarity('a', 'b'); END $$;
SELECT name, setting, vartype, min_val, max_val, enumvals FROM pg_settings WHERE name ~ '^(plpgsql|pg_trgm)\.' ORDER BY name;
--> (name text, setting text, vartype text, min_val text, max_val text, enumvals _text)
--> pg_trgm.similarity_threshold | 0.3 | real | 0 | 1 | NULL
--> pg_trgm.strict_word_similarity_threshold | 0.5 | real | 0 | 1 | NULL
--> pg_trgm.word_similarity_threshold | 0.6 | real | 0 | 1 | NULL
--> plpgsql.check_asserts | on | bool | NULL | NULL | NULL
--> plpgsql.extra_errors | none | string | NULL | NULL | NULL
--> plpgsql.extra_warnings | none | string | NULL | NULL | NULL
--> plpgsql.print_strict_params | off | bool | NULL | NULL | NULL
--> plpgsql.variable_conflict | error | enum | NULL | NULL | {error,use_variable,use_column}
SHOW pg_trgm.similarity_threshold;
--> (pg_trgm.similarity_threshold text)
--> 0.3
SET pg_trgm.similarity_threshold = 'high';
--> ERROR | 22023 | invalid value for parameter "pg_trgm.similarity_threshold": "high"
SET pg_trgm.word_similarity_threshold = 1.5;
--> ERROR | 22023 | 1.5 is outside the valid range for parameter "pg_trgm.word_similarity_threshold" (0 .. 1)
SELECT set_limit(2);
--> ERROR | 22023 | 2 is outside the valid range for parameter "pg_trgm.similarity_threshold" (0 .. 1)
SELECT set_limit(0.45), show_limit(), current_setting('pg_trgm.similarity_threshold');
--> (set_limit float4, show_limit float4, current_setting text)
--> 0.45 | 0.45 | 0.45
RESET pg_trgm.similarity_threshold;
SELECT show_limit(), current_setting('pg_trgm.similarity_threshold');
--> (show_limit float4, current_setting text)
--> 0.3 | 0.3
SET plpgsql.variable_conflict = guess;
--> ERROR | 22023 | invalid value for parameter "plpgsql.variable_conflict": "guess"
--> hint: Available values: error, use_variable, use_column.
SET plpgsql.check_asserts = sometimes;
--> ERROR | 22023 | parameter "plpgsql.check_asserts" requires a Boolean value
SET plpgsql.check_asserts = false;
SHOW plpgsql.check_asserts;
--> (plpgsql.check_asserts text)
--> off
DO $$ BEGIN ASSERT false; END $$;
SET plpgsql.extra_warnings = too_many_rows, shadowed_variables;
SHOW plpgsql.extra_warnings;
--> (plpgsql.extra_warnings text)
--> too_many_rows, shadowed_variables
DO $$ DECLARE a int; BEGIN SELECT g INTO a FROM generate_series(1, 2) g; END $$;
--> WARNING | P0003 | query returned more than one row | null | Make sure the query returns a single row, or use LIMIT 1.
SET plpgsql.extra_warnings = 'too_many_row';
--> ERROR | 22023 | invalid value for parameter "plpgsql.extra_warnings": "too_many_row"
--> detail: Unrecognized key word: "too_many_row".
SET plpgsql.extra_errors = 'all, too_many_rows';
--> ERROR | 22023 | invalid value for parameter "plpgsql.extra_errors": "all, too_many_rows"
--> detail: Key word "all" cannot be combined with other key words.
SET plpgsql.extra_errors = 'ALL';
DO $$ DECLARE a int; BEGIN SELECT g INTO a FROM generate_series(1, 2) g; END $$;
--> ERROR | P0003 | query returned more than one row
--> hint: Make sure the query returns a single row, or use LIMIT 1.
--> context: PL/pgSQL function inline_code_block line 1 at SQL statement
SET plpgsql.extra_errors = '';
