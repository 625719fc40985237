-- Units and zones that change from row to row.
SET timezone = 'UTC';
SELECT date_trunc(unit, at), date_trunc(unit, at::timestamp), date_trunc(unit, at, zone), at AT TIME ZONE zone, at::timestamp AT TIME ZONE zone FROM (VALUES ('hour', 'Asia/Tokyo'), ('hour', 'Asia/Dubai'), (NULL, NULL), ('year', 'Asia/Dubai'), ('week', 'CET')) v (unit, zone), (VALUES (timestamptz '2026-03-04 05:06Z')) t (at);
--> (date_trunc timestamptz, date_trunc timestamp, date_trunc timestamptz, timezone timestamp, timezone timestamptz)
--> 2026-03-04 05:00:00+00 | 2026-03-04 05:00:00 | 2026-03-04 05:00:00+00 | 2026-03-04 14:06:00 | 2026-03-03 20:06:00+00
--> 2026-03-04 05:00:00+00 | 2026-03-04 05:00:00 | 2026-03-04 05:00:00+00 | 2026-03-04 09:06:00 | 2026-03-04 01:06:00+00
--> NULL | NULL | NULL | NULL | NULL
--> 2026-01-01 00:00:00+00 | 2026-01-01 00:00:00 | 2025-12-31 20:00:00+00 | 2026-03-04 09:06:00 | 2026-03-04 01:06:00+00
--> 2026-03-02 00:00:00+00 | 2026-03-02 00:00:00 | 2026-03-01 23:00:00+00 | 2026-03-04 06:06:00 | 2026-03-04 04:06:00+00
SELECT date_trunc(unit, timestamp '2026-03-04') FROM (VALUES ('hour'), ('oops')) v (unit);
--> ERROR | 22023 | unit "oops" not recognized for type timestamp without time zone
