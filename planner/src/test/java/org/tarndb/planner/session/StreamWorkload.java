package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Random transactions and migrations for the tests of change streams. A statement may fail. */
public final class StreamWorkload {
    static final List<String> TABLES = List.of("a", "b", "c", "p");

    public static final List<String> SETUP = List.of(
            "CREATE TABLE a (id int PRIMARY KEY, v int, u int UNIQUE, s text)",
            "CREATE TABLE b (id int, v int, s text)",
            "CREATE TABLE c (id int PRIMARY KEY, v int, s text, parent int REFERENCES a ON DELETE CASCADE ON UPDATE CASCADE)",
            "CREATE TABLE p (id int PRIMARY KEY, v int, s text) PARTITION BY RANGE (id)",
            "CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (MINVALUE) TO (30)",
            "CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (30) TO (MAXVALUE)",
            "INSERT INTO a SELECT i, i, i, 's' FROM generate_series(1, 60) i",
            "INSERT INTO b SELECT id % 9, 1, s FROM a",
            "INSERT INTO c SELECT id, v, s, id FROM a",
            "INSERT INTO p SELECT id, v, s FROM a");

    private StreamWorkload() {}

    /** Returns statements that leave no transaction open. */
    public static List<String> next(Random random) {
        List<String> statements = new ArrayList<>();
        String table = TABLES.get(random.nextInt(TABLES.size()));
        statements.add("SET online_ddl = " + (random.nextBoolean() ? "prefer" : "off"));
        statements.add("SET online_dml = " + random.nextBoolean());
        if (random.nextInt(6) == 0) {
            List<String> online = List.of(
                    "ALTER TABLE @ ALTER v TYPE bigint USING v + 1 ONLINE",
                    "ALTER TABLE @ ADD x float8 DEFAULT random() ONLINE",
                    "UPDATE @ SET v = v + 3 ONLINE",
                    "ALTER TABLE a ALTER u TYPE bigint USING u + 1 ONLINE",
                    "CHECKPOINT",
                    "VACUUM");
            statements.add(online.get(random.nextInt(online.size())).replace("@", table));
            return statements;
        }
        boolean inBlock = random.nextInt(4) > 0;
        statements.add(inBlock ? "BEGIN" : "SELECT 1");
        for (int i = random.nextInt(4); i >= 0; i--) {
            String sql = random.nextInt(3) == 0 ? definition(random) : write(random);
            statements.addAll(List.of(sql.replace("@", table)
                    .replace("#", Integer.toString(random.nextInt(70)))
                    .split("; ")));
            table = random.nextInt(3) == 0 ? TABLES.get(random.nextInt(TABLES.size())) : table;
        }
        statements.add(random.nextInt(8) == 0 ? "ROLLBACK" : "COMMIT");
        return statements;
    }

    private static String write(Random random) {
        List<String> all = List.of(
                "INSERT INTO @ (id, v, s) SELECT i, #, repeat('s', i) FROM generate_series(#, # + 40) i ON CONFLICT DO NOTHING",
                "INSERT INTO @ (id, s) VALUES (# + 200, repeat(md5('#'), 2000)) ON CONFLICT DO NOTHING",
                "INSERT INTO @ (id) VALUES (999); DELETE FROM @ WHERE id = 999",
                "DELETE FROM @ WHERE id = #; INSERT INTO @ (id) VALUES (#); DELETE FROM @ WHERE id = #;"
                        + " INSERT INTO @ (id) VALUES (#)",
                "UPDATE @ SET v = v + 1",
                "UPDATE @ SET s = s || '#' WHERE id % 7 = # % 7",
                "UPDATE @ SET id = id + 100 WHERE id = #",
                "UPDATE a SET u = -1 WHERE id = # + 1; UPDATE a SET u = # + 1 WHERE id = #; UPDATE a SET u = # WHERE u = -1",
                "UPDATE a SET u = 61 - u",
                "UPDATE p SET id = 61 - id",
                "UPDATE @ SET id = id + 1",
                "UPDATE @ SET v = # WHERE length(s) > 10000; UPDATE @ SET id = id + 300 WHERE length(s) > 10000",
                "DELETE FROM @ WHERE id % 11 = # % 11",
                "SAVEPOINT s; DELETE FROM @; ROLLBACK TO s",
                "SELECT pg_logical_emit_message(true, 'p', '#')");
        return all.get(random.nextInt(all.size()));
    }

    private static String definition(Random random) {
        List<String> all = List.of(
                "ALTER TABLE @ ADD x int DEFAULT #",
                "ALTER TABLE @ ADD x text; UPDATE @ SET x = 'x' || id",
                "ALTER TABLE @ ADD x int",
                "ALTER TABLE @ DROP IF EXISTS x; ALTER TABLE @ ADD x int",
                "ALTER TABLE c ALTER id TYPE numeric; ALTER TABLE c ALTER id TYPE int",
                "ALTER TABLE p DETACH PARTITION p2; TRUNCATE p; ALTER TABLE p ATTACH PARTITION p2 DEFAULT",
                "ALTER TABLE b RENAME TO swap; DELETE FROM swap WHERE id = # % 9; ALTER TABLE swap RENAME TO b",
                "ALTER TABLE @ DROP IF EXISTS x",
                "ALTER TABLE @ DROP IF EXISTS y; ALTER TABLE @ RENAME x TO y",
                "ALTER TABLE @ ALTER v TYPE numeric USING v * 1.0",
                "ALTER TABLE @ ALTER v TYPE int USING v % 100",
                "ALTER TABLE c ALTER id TYPE bigint USING id + 1",
                "ALTER TABLE c DROP CONSTRAINT c_pkey",
                "ALTER TABLE c ADD CONSTRAINT c_pkey PRIMARY KEY (id)",
                "CREATE INDEX ON @ (v)",
                "TRUNCATE @ CASCADE; INSERT INTO @ (id, v, s) SELECT i, i, 't' FROM generate_series(1, 50) i",
                "TRUNCATE p1",
                "ALTER TABLE p DETACH PARTITION p1; ALTER TABLE p DETACH PARTITION p2; ALTER TABLE p ATTACH PARTITION p2 DEFAULT;"
                        + " INSERT INTO p TABLE p1; TRUNCATE p1",
                "INSERT INTO p1 TABLE p2 ON CONFLICT DO NOTHING; DELETE FROM p1 WHERE id >= 30; DELETE FROM p2 WHERE id < 30;"
                        + " ALTER TABLE p ATTACH PARTITION p1 FOR VALUES FROM (MINVALUE) TO (30)",
                "ALTER TABLE p DETACH PARTITION p1; INSERT INTO p1 TABLE p2; DELETE FROM p1 WHERE id >= 30;"
                        + " ALTER TABLE p ATTACH PARTITION p1 FOR VALUES FROM (MINVALUE) TO (30)",
                "ALTER TABLE p DETACH PARTITION p2",
                "ALTER TABLE p ATTACH PARTITION p2 FOR VALUES FROM (30) TO (MAXVALUE)",
                "DROP TABLE IF EXISTS copy; CREATE TABLE copy AS SELECT id, v + 1 AS v, s FROM b; DROP TABLE b; ALTER TABLE copy RENAME TO b",
                "ALTER TABLE b RENAME TO swap; ALTER TABLE swap RENAME TO b");
        return all.get(random.nextInt(all.size()));
    }
}
