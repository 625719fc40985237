-- At a month's end a frame starts before that of the row before, which in PostgreSQL it never does.
WITH r AS (SELECT at, extract(epoch FROM at)::bigint * 7919 % 1013 AS v FROM generate_series(timestamp '2026-02-20', '2026-04-03', '5 hours') at)
SELECT count(*) AS frames, count(*) FILTER (WHERE start < start_before) AS moved_back,
       count(*) FILTER (WHERE (most, total) IS DISTINCT FROM (SELECT ROW(max(v), sum(v)) FROM r WHERE r.at BETWEEN f.start AND f.at)) AS wrong
FROM (SELECT at, at - interval '1 month' AS start, lag(at) OVER w - interval '1 month' AS start_before, max(v) OVER w AS most, sum(v) OVER w AS total
      FROM r WINDOW w AS (ORDER BY at RANGE '1 month' PRECEDING)) f;
--> (frames int8, moved_back int8, wrong int8)
--> 202 | 3 | 0
