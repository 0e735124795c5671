CREATE TABLE setting AS SELECT current_setting('online_ddl') AS value;
