-- Unlike PostgreSQL, MERGE takes a star for the whole row where its columns do not fit, as earlier versions did.
CREATE TABLE sent (id int, what text);
INSERT INTO sent VALUES (1, 'a');
--> 1 rows
CREATE TABLE logged (line text, copy sent);
CREATE TABLE copies (copy sent, note text);
MERGE INTO logged USING sent s ON false WHEN NOT MATCHED THEN INSERT (line) VALUES (s.*);
--> 1 rows
MERGE INTO copies USING sent s ON false WHEN NOT MATCHED THEN INSERT VALUES (s.*);
--> 1 rows
CREATE PROCEDURE log_sent() BEGIN ATOMIC MERGE INTO logged USING sent s ON false WHEN NOT MATCHED THEN INSERT VALUES (s.*, s.*); END;
CALL log_sent();
DO $$ BEGIN EXECUTE pg_get_functiondef('log_sent'::regproc); END $$;
CALL log_sent();
SELECT line, copy::text FROM logged UNION ALL SELECT note, copy::text FROM copies ORDER BY 1, 2;
--> (line text, copy text)
--> (1,a) | (1,a)
--> (1,a) | (1,a)
--> (1,a) | null
--> null | (1,a)
