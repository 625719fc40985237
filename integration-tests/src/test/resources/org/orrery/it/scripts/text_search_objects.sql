-- Dictionaries.
CREATE TEXT SEARCH DICTIONARY stops (TEMPLATE = pg_catalog.simple, STOPWORDS = english, ACCEPT = false);
CREATE TEXT SEARCH DICTIONARY stems (TEMPLATE = snowball, Language = 'english');
SELECT ts_lexize('stops', 'The'), ts_lexize('stops', 'Cats'), ts_lexize('stems', 'The'), ts_lexize('stems', 'Cats');
--> (ts_lexize _text, ts_lexize _text, ts_lexize _text, ts_lexize _text)
--> {} | NULL | {the} | {cat}
ALTER TEXT SEARCH DICTIONARY stops (ACCEPT);
SELECT ts_lexize('stops', 'Cats');
--> (ts_lexize _text)
--> {cats}
ALTER TEXT SEARCH DICTIONARY stops (ACCEPT = off);
SELECT dictname, dictinitoption FROM pg_ts_dict WHERE dictnamespace = current_schema::regnamespace OR dictname = 'english_stem' ORDER BY 1;
--> (dictname name, dictinitoption text)
--> english_stem | language = 'english', stopwords = 'english'
--> stems | language = 'english'
--> stops | stopwords = 'english', accept = 'off'
CREATE TEXT SEARCH DICTIONARY wrong (STOPWORDS = english);
--> ERROR | 42P17 | text search template is required
CREATE TEXT SEARCH DICTIONARY wrong (TEMPLATE = nope);
--> ERROR | 42704 | text search template "nope" does not exist
CREATE TEXT SEARCH DICTIONARY wrong (TEMPLATE = simple, colour = 1);
--> ERROR | 22023 | unrecognized simple dictionary parameter: "colour"
CREATE TEXT SEARCH DICTIONARY wrong (TEMPLATE = snowball);
--> ERROR | 22023 | missing Language parameter
CREATE TEXT SEARCH DICTIONARY wrong (TEMPLATE = snowball, language = klingon);
--> ERROR | 42704 | no Snowball stemmer available for language "klingon" and encoding "UTF8"

-- Configurations and their mappings.
CREATE TEXT SEARCH CONFIGURATION shop (PARSER = default);
SELECT to_tsvector('shop', 'The cats 12');
--> (to_tsvector tsvector)
--> «»
ALTER TEXT SEARCH CONFIGURATION shop ADD MAPPING FOR asciiword, word WITH stops, stems;
SELECT to_tsvector('shop', 'The 12 cats'), to_tsquery('shop', 'the <-> cats');
--> (to_tsvector tsvector, to_tsquery tsquery)
--> 'cat':2 | 'cat'
SELECT alias, dictionaries, dictionary, lexemes FROM ts_debug('shop', 'The 12 cats');
--> (alias text, dictionaries _regdictionary, dictionary regdictionary, lexemes _text)
--> asciiword | {stops,stems} | stops | {}
--> blank | {} | NULL | NULL
--> uint | {} | NULL | NULL
--> blank | {} | NULL | NULL
--> asciiword | {stops,stems} | stems | {cat}
ALTER TEXT SEARCH CONFIGURATION shop ALTER MAPPING REPLACE stems WITH simple;
ALTER TEXT SEARCH CONFIGURATION shop ALTER MAPPING FOR uint WITH simple;
ALTER TEXT SEARCH CONFIGURATION shop DROP MAPPING IF EXISTS FOR word, url;
--> NOTICE | 00000 | mapping for token type "url" does not exist, skipping
ALTER TEXT SEARCH CONFIGURATION shop DROP MAPPING FOR url;
--> ERROR | 42704 | mapping for token type "url" does not exist
ALTER TEXT SEARCH CONFIGURATION shop ADD MAPPING FOR nope WITH simple;
--> ERROR | 22023 | token type "nope" does not exist
ALTER TEXT SEARCH CONFIGURATION shop ADD MAPPING FOR url WITH nope;
--> ERROR | 42704 | text search dictionary "nope" does not exist
SELECT maptokentype, mapseqno, mapdict::regdictionary FROM pg_ts_config_map WHERE mapcfg = 'shop'::regconfig ORDER BY 1, 2;
--> (maptokentype int4, mapseqno int4, mapdict regdictionary)
--> 1 | 1 | stops
--> 1 | 2 | simple
--> 22 | 1 | simple
CREATE TEXT SEARCH CONFIGURATION wrong (COPY = simple, PARSER = default);
--> ERROR | 42601 | cannot specify both PARSER and COPY options
CREATE TEXT SEARCH CONFIGURATION wrong (COPY = nope);
--> ERROR | 42704 | text search configuration "nope" does not exist

-- Stored expressions follow a configuration, and need it.
CREATE TABLE item (title text, words tsvector GENERATED ALWAYS AS (to_tsvector('shop', title)) STORED);
CREATE INDEX by_title ON item USING gin (to_tsvector('shop', title));
CREATE VIEW found AS SELECT title FROM item WHERE to_tsvector('shop', title) @@ plainto_tsquery('shop', 'CATS');
ALTER TEXT SEARCH CONFIGURATION shop RENAME TO store;
INSERT INTO item VALUES ('The 12 cats') RETURNING words;
--> (words tsvector)
--> '12':2 'cats':3
SELECT * FROM found;
--> (title text)
--> The 12 cats
SELECT pg_get_indexdef('by_title'::regclass), pg_get_viewdef('found');
--> (pg_get_indexdef text, pg_get_viewdef text)
--> CREATE INDEX by_title ON text_search_objects.item USING gin (to_tsvector('store'::regconfig, title)) | « SELECT item.title¶   FROM item¶  WHERE (to_tsvector('store'::regconfig, item.title) @@ plainto_tsquery('store'::regconfig, 'CATS'::text));»
SET default_text_search_config = 'store';
SELECT get_current_ts_config(), to_tsvector('The cats');
--> (get_current_ts_config regconfig, to_tsvector tsvector)
--> store | 'cats':2
RESET default_text_search_config;
DROP TEXT SEARCH DICTIONARY stops;
--> ERROR | 2BP01 | cannot drop text search dictionary stops because other objects depend on it
--> detail: text search configuration store depends on text search dictionary stops¶column words of table item depends on text search configuration store¶index by_title depends on text search configuration store¶view found depends on text search configuration store
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP TEXT SEARCH DICTIONARY stops CASCADE;
--> NOTICE | 00000 | drop cascades to 4 other objects | drop cascades to text search configuration store¶drop cascades to column words of table item¶drop cascades to index by_title¶drop cascades to view found
DROP TEXT SEARCH CONFIGURATION IF EXISTS store;
--> NOTICE | 00000 | text search configuration "store" does not exist, skipping

create text search parser named_parser (start = prsd_start, gettoken = prsd_nexttoken, end = prsd_end, lextypes = prsd_lextype);
select * from ts_parse('Named_Parser', 'a1');
--> (tokid int4, token text)
--> 3 | a1
select * from ts_token_type('"DEFAULT"');
--> ERROR | 42704 | text search parser "DEFAULT" does not exist
select * from ts_token_type('nowhere.default');
--> ERROR | 3F000 | schema "nowhere" does not exist
