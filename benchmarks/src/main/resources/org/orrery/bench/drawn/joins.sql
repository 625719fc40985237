-- A shop with integer keys. :n is 1,000 at scale 1.
CREATE TABLE users (id int PRIMARY KEY, name text, country text, boss int, born date);
INSERT INTO users SELECT g, left(md5(g::text), 16), 'c' || g % 41, nullif(g / 5, 0),
  date '1960-01-01' + (g * 7919 % 15000)::int FROM generate_series(1::int8, 200 * :n) g;
CREATE INDEX ON users (boss);
CREATE INDEX ON users (name);

CREATE TABLE orders (id int PRIMARY KEY, buyer int, total numeric(12, 2), at timestamp, state text);
INSERT INTO orders SELECT g, 1 + g * 7919 % (190 * :n + 1), g * 104729 % 9999 / 7.0,
  timestamp '2024-01-01' - (1000 * :n - g) * interval '100 s', 's' || g % 5 FROM generate_series(1::int8, 1000 * :n) g;
CREATE INDEX ON orders (buyer, at);
CREATE INDEX ON orders (at);

CREATE TABLE items (id bigint PRIMARY KEY, sale int NOT NULL, product int NOT NULL, pieces int, price numeric(10, 2), note text);
INSERT INTO items SELECT g, (g + 1) / 2, 1 + g * 7919 % (25 * :n - 1), 1 + g % 7, g * 31 % 5000 / 10.0,
  CASE WHEN g % 10 = 0 THEN 'note ' || g % 1000 END FROM generate_series(1::int8, 2000 * :n) g;
CREATE INDEX ON items (sale);
CREATE INDEX ON items (product);

CREATE TABLE products (id int PRIMARY KEY, code varchar(20) UNIQUE, name text, cost numeric(8, 2), active bool);
INSERT INTO products SELECT g, 'p' || g, md5(g::text), g % 300 + 0.5, g % 10 <> 0 FROM generate_series(1, 25 * :n) g;

CREATE TABLE payments (id bigint, sale int, day date, amount numeric(10, 2), way text, PRIMARY KEY (id, day)) PARTITION BY RANGE (day);
CREATE TABLE payments_1 PARTITION OF payments FOR VALUES FROM (MINVALUE) TO ('2022-01-01');
CREATE TABLE payments_2 PARTITION OF payments FOR VALUES FROM ('2022-01-01') TO ('2023-01-01');
CREATE TABLE payments_3 PARTITION OF payments FOR VALUES FROM ('2023-01-01') TO ('2023-12-01');
CREATE TABLE payments_4 PARTITION OF payments FOR VALUES FROM ('2023-12-01') TO (MAXVALUE);
INSERT INTO payments SELECT id, id, at::date, total, 'w' || id % 3 FROM orders WHERE id % 7 <> 0;
CREATE INDEX ON payments (sale);
CREATE INDEX ON payments (day);

-- Tenants with UUIDs as keys.
CREATE TABLE tenants (id uuid PRIMARY KEY, slug text UNIQUE, plan text, seats int);
INSERT INTO tenants SELECT md5(g::text)::uuid, 't' || g, 'p' || g % 4, g % 97 FROM generate_series(1, 4 * :n) g;

CREATE TABLE projects (id uuid PRIMARY KEY, tenant uuid NOT NULL, name text, made timestamp, size int, gone bool);
INSERT INTO projects SELECT md5(g::text)::uuid, md5((1 + g * 11 % (4 * :n - 1))::text)::uuid, 'project' || g,
  timestamp '2024-01-01' - g * interval '20 min', g % 313, g % 17 = 0 FROM generate_series(1, 100 * :n) g;
CREATE INDEX ON projects (tenant);
CREATE INDEX ON projects (made);

CREATE TABLE tasks (id uuid PRIMARY KEY, project uuid NOT NULL, owner int, state text, due timestamp, points int);
INSERT INTO tasks SELECT md5(g::text)::uuid, md5((1 + g * 7919 % (95 * :n + 1))::text)::uuid, nullif(g * 37 % (180 * :n + 1), 0),
  CASE WHEN g % 41 = 0 THEN 'open' WHEN g % 5 = 0 THEN 'late' ELSE 'done' END,
  timestamp '2024-01-01' - g * 104729 % (800 * :n + 7) * interval '2 min', g % 13 FROM generate_series(1::int8, 800 * :n) g;
CREATE INDEX ON tasks (project, due);
CREATE INDEX ON tasks (owner);
CREATE INDEX ON tasks (due);

-- Series: many short ones, and few long ones.
CREATE TABLE clicks (time timestamptz NOT NULL, visitor int, kind text, url text);
CREATE INDEX ON clicks (time DESC);
SELECT create_hypertable('clicks', 'time');
CREATE INDEX ON clicks (visitor, time);
INSERT INTO clicks SELECT timestamptz '2024-01-01' + g * interval '3.37 s', 1 + g * 7919 % (25 * :n), 'k' || g % 7 % 5,
  '/products/' || g * 31 % 9000 || '?from=r' || g % 37 || '&page=1' FROM generate_series(1::int8, 800 * :n) g;

CREATE TABLE devices (id int PRIMARY KEY, name text UNIQUE, site int, kind text);
INSERT INTO devices SELECT g, 'd' || g, g % 20, 'k' || g % 3 FROM generate_series(1, 200) g;

CREATE TABLE readings (time timestamptz NOT NULL, device int NOT NULL, value float8, level int, state text);
CREATE INDEX ON readings (time DESC);
SELECT create_hypertable('readings', 'time');
CREATE INDEX ON readings (device, time DESC);
INSERT INTO readings SELECT timestamptz '2024-01-01' + g / 200 * interval '5 min', g % 200 + 1,
  CASE WHEN g % 97 <> 0 THEN g * 104729 % 10007 / 100.0 END, g * 7919 % 1009, 's' || g / 1700 % 4
  FROM generate_series(0::int8, 2000 * :n - 1) g;
