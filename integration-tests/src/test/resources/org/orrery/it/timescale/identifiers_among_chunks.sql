-- A rare value of a hypertable's index is looked up, whatever order another index offers.
CREATE TABLE spans (time int NOT NULL, service int, trace uuid, customer int, note text);
SELECT created FROM create_hypertable('spans', by_range('time', 20000));
--> (created bool)
--> t
CREATE INDEX ON spans (service, time DESC);
CREATE INDEX ON spans (trace);
CREATE INDEX ON spans (customer, time DESC);
INSERT INTO spans SELECT g, g % 4, md5((g / 5)::text)::uuid, g * 7919 % 10007, 'note ' || g FROM generate_series(0, 59999) g;
--> 60000 rows
CHECKPOINT;

SELECT answer, rows_read < 100 AS few FROM unnest(ARRAY[
    $$SELECT time, note FROM spans WHERE trace = md5('77')::uuid ORDER BY time DESC LIMIT 1$$,
    $$SELECT time FROM spans WHERE service = 1 AND trace = md5('77')::uuid ORDER BY time DESC LIMIT 5$$,
    $$SELECT time FROM spans WHERE service = 0 AND customer = 0 ORDER BY time DESC LIMIT 5$$,
    $$SELECT min(time), max(time) FROM spans WHERE trace = md5('5000')::uuid$$,
    $$SELECT DISTINCT ON (customer) time FROM spans WHERE customer IN (0, 7919) ORDER BY customer, time DESC$$]) query,
  work_of(query, 'spans');
--> (answer text, few bool)
--> {"(389,\"note 389\")"} | t
--> {(389),(385)} | t
--> {(40028),(0)} | t
--> {"(25000,25004)"} | t
--> {(50035),(50036)} | t

-- Searches in vain give each chunk a filter, which lets every stored value pass.
CREATE FUNCTION spans_of(wanted uuid) RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT count(*) FROM spans WHERE trace = wanted);
END $$;
SELECT spans_of(md5(g::text)::uuid), count(*) FROM generate_series(-995, 11999, 5) g GROUP BY 1 ORDER BY 1;
--> (spans_of int8, count int8)
--> 0 | 199
--> 5 | 2400
SELECT count(*) FROM spans WHERE trace IN (md5('1')::uuid, md5('-1')::uuid, md5('11999')::uuid, NULL);
--> (count int8)
--> 10

-- Later rows are found too, hot and sealed, and deleted ones are not.
INSERT INTO spans VALUES (3, 0, md5('-1')::uuid, 0, 'late'), (4, 0, NULL, 0, 'without a trace');
--> 2 rows
DELETE FROM spans WHERE trace = md5('1')::uuid;
--> 5 rows
SELECT spans_of(md5('-1')::uuid) AS late, spans_of(md5('1')::uuid) AS deleted;
--> (late int8, deleted int8)
--> 1 | 0
CHECKPOINT;
SELECT spans_of(md5('-1')::uuid) AS late, spans_of(md5('1')::uuid) AS deleted;
--> (late int8, deleted int8)
--> 1 | 0
SELECT note FROM spans WHERE trace IS NULL;
--> (note text)
--> without a trace
