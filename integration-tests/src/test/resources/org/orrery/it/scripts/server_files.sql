-- COPY with files of the server, and who may
CREATE TABLE t (a int, b text);
COPY t FROM '/nonexistent/file';
--> ERROR | 58P01 | could not open file "/nonexistent/file" for reading: No such file or directory
--> hint: COPY FROM instructs the PostgreSQL server process to read a file. You may want a client-side facility such as psql's \copy.
COPY t TO '/nonexistent/file';
--> ERROR | 58P01 | could not open file "/nonexistent/file" for writing: No such file or directory
--> hint: COPY TO instructs the PostgreSQL server process to write a file. You may want a client-side facility such as psql's \copy.
COPY t TO 'relative';
--> ERROR | 42602 | relative path not allowed for COPY to file
COPY missing FROM '/nonexistent/file';
--> ERROR | 42P01 | relation "missing" does not exist
CREATE ROLE server_files_user;
GRANT ALL ON t TO server_files_user;
GRANT ALL ON SCHEMA server_files TO server_files_user;
SET ROLE server_files_user;
COPY t FROM '/nonexistent/file';
--> ERROR | 42501 | must be superuser or have privileges of the pg_read_server_files role to COPY from a file
--> hint: Anyone can COPY to stdout or from stdin. psql's \copy command also works for anyone.
COPY t TO '/nonexistent/file';
--> ERROR | 42501 | must be superuser or have privileges of the pg_write_server_files role to COPY to a file
--> hint: Anyone can COPY to stdout or from stdin. psql's \copy command also works for anyone.
COPY t FROM PROGRAM 'true';
--> ERROR | 42501 | must be superuser or have privileges of the pg_execute_server_program role to COPY to or from an external program
--> hint: Anyone can COPY to stdout or from stdin. psql's \copy command also works for anyone.
RESET ROLE;
GRANT pg_read_server_files TO server_files_user;
SET ROLE server_files_user;
COPY t FROM '/nonexistent/file';
--> ERROR | 58P01 | could not open file "/nonexistent/file" for reading: No such file or directory
--> hint: COPY FROM instructs the PostgreSQL server process to read a file. You may want a client-side facility such as psql's \copy.
RESET ROLE;
DROP OWNED BY server_files_user;
DROP ROLE server_files_user;
-- Functions that read files
SELECT pg_read_file('/nonexistent/file');
--> ERROR | 58P01 | could not open file "/nonexistent/file" for reading: No such file or directory
SELECT pg_read_binary_file('/nonexistent/file', 0, 1, true), pg_stat_file('/nonexistent/file', true);
--> (pg_read_binary_file bytea, pg_stat_file record)
--> NULL | NULL
SELECT pg_read_file('/nonexistent/file', 0, -1);
--> ERROR | 22023 | requested length cannot be negative
SELECT pg_read_file('/');
--> ERROR | 42809 | could not read file "/": Is a directory
SELECT pg_stat_file('/nonexistent/file');
--> ERROR | 58P01 | could not stat file "/nonexistent/file": No such file or directory
SELECT pg_ls_dir('/nonexistent');
--> ERROR | 58P01 | could not open directory "/nonexistent": No such file or directory
SELECT pg_ls_dir('/nonexistent', true, true);
--> (pg_ls_dir text)
SELECT isdir FROM pg_stat_file('.');
--> (isdir bool)
--> t
