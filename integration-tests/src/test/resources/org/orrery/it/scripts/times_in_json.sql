-- JSON has times in the form of ISO 8601, with the minutes of the zone's offset.
CREATE VIEW times AS
SELECT to_json(x::timestamptz) AS with_zone, to_jsonb(x::timestamp) AS without_zone,
  row_to_json(ROW(ARRAY[jsonb_build_object('at', x::timestamptz)], ROW(x::date))) AS nested
FROM unnest(ARRAY['2020-01-02 03:04:05.678', '0044-03-15 12:00 BC', '-infinity']) x;
TABLE times;
--> (with_zone json, without_zone jsonb, nested json)
--> "2020-01-02T03:04:05.678+00:00" | "2020-01-02T03:04:05.678" | {"f1":[{"at": "2020-01-02T03:04:05.678+00:00"}],"f2":{"f1":"2020-01-02"}}
--> "0044-03-15T12:00:00+00:00 BC" | "0044-03-15T12:00:00 BC" | {"f1":[{"at": "0044-03-15T12:00:00+00:00 BC"}],"f2":{"f1":"0044-03-15 BC"}}
--> "-infinity" | "-infinity" | {"f1":[{"at": "-infinity"}],"f2":{"f1":"-infinity"}}
SET timezone = 'Asia/Kolkata';
TABLE times;
--> (with_zone json, without_zone jsonb, nested json)
--> "2020-01-02T03:04:05.678+05:30" | "2020-01-02T03:04:05.678" | {"f1":[{"at": "2020-01-02T03:04:05.678+05:30"}],"f2":{"f1":"2020-01-02"}}
--> "0044-03-15T12:00:00+05:53:28 BC" | "0044-03-15T12:00:00 BC" | {"f1":[{"at": "0044-03-15T12:00:00+05:53:28 BC"}],"f2":{"f1":"0044-03-15 BC"}}
--> "-infinity" | "-infinity" | {"f1":[{"at": "-infinity"}],"f2":{"f1":"-infinity"}}
SET timezone = 'America/New_York';
TABLE times;
--> (with_zone json, without_zone jsonb, nested json)
--> "2020-01-02T03:04:05.678-05:00" | "2020-01-02T03:04:05.678" | {"f1":[{"at": "2020-01-02T03:04:05.678-05:00"}],"f2":{"f1":"2020-01-02"}}
--> "0044-03-15T12:00:00-04:56:02 BC" | "0044-03-15T12:00:00 BC" | {"f1":[{"at": "0044-03-15T12:00:00-04:56:02 BC"}],"f2":{"f1":"0044-03-15 BC"}}
--> "-infinity" | "-infinity" | {"f1":[{"at": "-infinity"}],"f2":{"f1":"-infinity"}}
