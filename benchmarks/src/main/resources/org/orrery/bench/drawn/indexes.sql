-- Four weeks of alerts with many indexes, as a plain table and as a hypertable. :n is 1,000 at scale 1.
CREATE TABLE machines (id int PRIMARY KEY, name text UNIQUE, site int);
INSERT INTO machines SELECT g, 'm' || g, g % 40 FROM generate_series(1, 2000) g;

CREATE TABLE alerts (id bigint PRIMARY KEY, time timestamptz NOT NULL, tenant int, machine int, name text, state text,
  cost numeric(8, 2), score int, amount int, tags text[], facts jsonb);
INSERT INTO alerts SELECT g, timestamptz '2024-01-01' + g * (interval '4800 s' / :n), a % 20 + 1, b % 2000 + 1, 'm' || b % 2000 + 1,
  CASE WHEN c % 500 = 0 THEN 'lost' WHEN c % 5000 <> 1 THEN 's' || c % 4 + 1 END, a / 20 % 1000000 / 100.0, b / 2000 % 1000,
  c / 5000 % 100000, ARRAY['t' || 1 + a % 30 * (b % 31), 't' || 1 + c % 8], jsonb_build_object('level', c % 7, 'user', a % 49999)
  FROM generate_series(0::int8, 500 * :n - 1) g,
    LATERAL (SELECT hashint8(g) & 2147483647 AS a, hashint8(g * 3 + 1) & 2147483647 AS b, hashint8(g * 7 + 2) & 2147483647 AS c) h;
CREATE INDEX ON alerts (time);

CREATE TABLE chunked_alerts (LIKE alerts);
CREATE INDEX ON chunked_alerts (time);
SELECT create_hypertable('chunked_alerts', 'time');
INSERT INTO chunked_alerts SELECT * FROM alerts ORDER BY time;
CHECKPOINT;
CREATE INDEX ON chunked_alerts (id);

CREATE INDEX ON alerts (tenant, amount);
CREATE INDEX ON alerts (machine, time);
CREATE INDEX ON alerts (name, time);
CREATE INDEX ON alerts (state);
CREATE INDEX ON alerts (cost);
CREATE INDEX ON alerts (score);
CREATE INDEX ON alerts USING gin (tags);
CREATE INDEX ON alerts USING gin (facts);

CREATE INDEX ON chunked_alerts (tenant, amount);
CREATE INDEX ON chunked_alerts (machine, time);
CREATE INDEX ON chunked_alerts (name, time);
CREATE INDEX ON chunked_alerts (state);
CREATE INDEX ON chunked_alerts (cost);
CREATE INDEX ON chunked_alerts (score);
CREATE INDEX ON chunked_alerts USING gin (tags);
CREATE INDEX ON chunked_alerts USING gin (facts);
