-- Values are looked up by an index in a sealed table of less than a block.
CREATE TABLE devices (id int PRIMARY KEY, name text, rack int);
CREATE INDEX ON devices (name);
CREATE INDEX ON devices (rack);
INSERT INTO devices SELECT i, nullif('device_' || i * 7 % 500, 'device_70'), i % 4 FROM generate_series(1, 500) i;
--> 500 rows
CHECKPOINT;
DELETE FROM devices WHERE name = 'device_14';
--> 1 row
UPDATE devices SET name = 'device_7' WHERE name = 'device_21';
--> 1 row
SELECT id FROM devices WHERE name = 'device_7' ORDER BY id;
--> (id int4)
--> 1
--> 3
SELECT id, name FROM devices WHERE name IN ('device_14', 'device_21', 'device_28', 'device_499', 'none') ORDER BY id;
--> (id int4, name text)
--> 4 | device_28
--> 357 | device_499
SELECT id FROM devices WHERE name IS NULL;
--> (id int4)
--> 10
SELECT count(*) FROM devices WHERE rack = 1;
--> (count int8)
--> 125
SELECT id FROM devices WHERE rack = 1 AND name = 'device_35';
--> (id int4)
--> 5
