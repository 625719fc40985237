-- pg_trgm: likeness of texts.

CREATE EXTENSION IF NOT EXISTS pg_trgm schema public;
SELECT show_trgm('Hello, World a1_b'), show_trgm(''), show_trgm('ab');
--> (show_trgm _text, show_trgm _text, show_trgm _text)
--> {"  a","  b","  h","  w"," a1"," b "," he"," wo","a1 ",ell,hel,"ld ",llo,"lo ",orl,rld,wor} | {} | {"  a"," ab","ab "}
SELECT similarity('word','two words'), similarity('a','b'), similarity('','') , similarity('abc','ABC'), similarity('hello world','hello wrld');
--> (similarity float4, similarity float4, similarity float4, similarity float4, similarity float4)
--> 0.36363637 | 0 | 0 | 1 | 0.64285713
SELECT word_similarity('word', 'two words'), strict_word_similarity('word', 'two words'), word_similarity('words','word'), strict_word_similarity('word','words'), word_similarity('abc def','xx abc yy def zz');
--> (word_similarity float4, strict_word_similarity float4, word_similarity float4, strict_word_similarity float4, word_similarity float4)
--> 0.8 | 0.5714286 | 0.6666667 | 0.5714286 | 0.72727275
SELECT 'word' % 'words', 'abc' <-> 'abd', 'word' <% 'two words', 'two words' %> 'word', 'word' <<-> 'two words', 'two words' <->> 'word', 'word' <<% 'two words', 'word' <<<-> 'two words';
--> (?column? bool, ?column? float4, ?column? bool, ?column? bool, ?column? float4, ?column? float4, ?column? bool, ?column? float4)
--> t | 0.6666666 | t | t | 0.19999999 | 0.19999999 | t | 0.4285714
SELECT show_limit();
--> (show_limit float4)
--> 0.3
SET pg_trgm.similarity_threshold = 0.9;
SELECT 'word' % 'words', show_limit();
--> (?column? bool, show_limit float4)
--> f | 0.9
SELECT set_limit(0.1);
--> (set_limit float4)
--> 0.1
SELECT 'word' % 'wxxx', current_setting('pg_trgm.similarity_threshold');
--> (?column? bool, current_setting text)
--> t | 0.1
RESET pg_trgm.similarity_threshold;
CREATE TABLE tg(n text);
CREATE INDEX tgi ON tg USING gin (n gin_trgm_ops);
CREATE INDEX tgk ON tg USING gist (n gist_trgm_ops);
INSERT INTO tg VALUES ('hello'),('help'),('world');
--> 3 rows
SELECT n, similarity(n,'hel') s FROM tg WHERE n % 'hel' ORDER BY s DESC, n;
--> (n text, s float4)
--> help | 0.5
--> hello | 0.42857143
SELECT n FROM tg ORDER BY n <-> 'wrld', n LIMIT 1;
--> (n text)
--> world
SELECT n FROM tg WHERE n ILIKE '%EL%';
--> (n text)
--> hello
--> help
SELECT indexdef FROM pg_indexes WHERE tablename='tg' ORDER BY 1;
--> (indexdef text)
--> CREATE INDEX tgi ON trigrams.tg USING gin (n gin_trgm_ops)
--> CREATE INDEX tgk ON trigrams.tg USING gist (n gist_trgm_ops)
DROP TABLE tg;

-- Letters are lowered one by one, and vowel signs and rare letters belong to their words.
CREATE TABLE places(n text);
INSERT INTO places SELECT 'p' || i FROM generate_series(1, 3000) i;
--> 3000 rows
INSERT INTO places VALUES ('İstanbul'), ('EDİRNE'), ('ΒΟΛΟΣ'), ('दिल्ली'), ('मुंबई'), ('𠮷野家'), ('𐐀𐐁𐐂');
--> 7 rows
CREATE INDEX ON places USING gin (n gin_trgm_ops);
SELECT show_trgm('EDİRNE'), similarity('ΒΟΛΟΣ', 'βολοσ'), similarity('दिल्ली', 'दाल'), similarity('𠮷野家', '野家');
--> (show_trgm _text, similarity float4, similarity float4, similarity float4)
--> {"  e"," ed",dir,edi,irn,"ne ",rne} | 1 | 0.1 | 0.16666667
SELECT n FROM places WHERE n % 'istanbul' AND similarity(n, 'istanbul') = 1;
--> (n text)
--> İstanbul
SELECT n FROM places WHERE 'rne' <% n;
--> (n text)
SELECT n FROM places WHERE n % 'दिल्ली';
--> (n text)
--> दिल्ली
SELECT n FROM places WHERE n % '𐐨𐐩𐐪';
--> (n text)
--> 𐐀𐐁𐐂
