package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.planner.session.MigrationWorkload.Unit;

/**
 * A random workload of migrations that copy, split, merge, swap and backfill tables, beside three writers. Each writer
 * has keys of its own, so the writers alone are serializable in commit order. The SQL is valid on PostgreSQL too.
 */
final class DataMigrationWorkload implements MigrationSchedule.Workload {
    private static final int WRITERS = 3;

    private static final String AUDIT_TRIGGER =
            "CREATE TRIGGER audit AFTER INSERT OR UPDATE ON users FOR EACH ROW EXECUTE FUNCTION audit()";
    private static final String FOREIGN_KEY =
            "ALTER TABLE orders ADD CONSTRAINT fk FOREIGN KEY (user_id) REFERENCES users ON DELETE CASCADE";

    /** The columns named {@code n} and {@code token} have generated values, which differ between executions. */
    static final List<String> SETUP = List.of(
            "CREATE TABLE users (id int PRIMARY KEY, name text, score int)",
            "CREATE TABLE orders (id int PRIMARY KEY, user_id int, amount int, n serial UNIQUE)",
            "CREATE TABLE notes (id int PRIMARY KEY, body text)",
            "CREATE TABLE drafts (id int PRIMARY KEY, body text)",
            "CREATE TABLE audit (user_id int, operation text)",
            "CREATE TABLE facts (id int, value bigint)",
            "CREATE TABLE history (version int, n serial)",
            "CREATE INDEX notes_body ON notes (body)",
            "CREATE VIEW large AS SELECT id, amount FROM orders WHERE amount > 1",
            "CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS"
                    + " 'BEGIN INSERT INTO audit VALUES (new.id, tg_op); RETURN NULL; END'",
            "CREATE FUNCTION scores() RETURNS bigint STABLE LANGUAGE plpgsql AS"
                    + " 'BEGIN RETURN (SELECT sum(score) FROM users); END'",
            "CREATE FUNCTION note_count() RETURNS bigint STABLE LANGUAGE sql AS 'SELECT count(*) FROM notes'",
            "INSERT INTO users VALUES (10, 'a', 1), (11, 'b', 2), (12, 'c', 3)",
            "INSERT INTO orders VALUES (10, 10, 1), (11, 11, 2), (12, 12, 3)",
            "INSERT INTO notes VALUES (10, 'p'), (11, 'q'), (12, 'r')",
            FOREIGN_KEY,
            AUDIT_TRIGGER);

    /** The steps whose first statement locks, in PostgreSQL, everything that the others read. */
    private static final List<String> LOCKED = List.of(
            "ALTER TABLE orders DROP CONSTRAINT fk | CREATE TABLE copy AS SELECT * FROM users | DROP TABLE users"
                    + " | ALTER TABLE copy RENAME TO users | ALTER TABLE users ADD PRIMARY KEY (id) | " + AUDIT_TRIGGER
                    + " | " + FOREIGN_KEY,
            "DROP INDEX notes_body | CREATE TABLE copy AS SELECT * FROM notes | DROP TABLE notes"
                    + " | ALTER TABLE copy RENAME TO notes | ALTER TABLE notes ADD PRIMARY KEY (id)"
                    + " | CREATE INDEX notes_body ON notes (body)",
            "ALTER TABLE users ALTER score TYPE bigint USING score + 1"
                    + " | CREATE TABLE copy AS SELECT user_id::bigint, operation FROM audit | DROP TABLE audit"
                    + " | ALTER TABLE copy RENAME TO audit",
            "CREATE SEQUENCE s$v AS bigint | ALTER TABLE orders ALTER n SET DEFAULT nextval('s$v')"
                    + " | SELECT (setval('s$v', $position) > 0)::text",
            "ALTER TABLE users ALTER score TYPE bigint USING score * 2 | $read(scores())",
            "ALTER TABLE notes ADD c$v int | $read(note_count())",
            "ALTER TABLE users ADD c$v int | $read((SELECT count(*) FROM audit))",
            "ALTER TABLE orders ADD c$v int | UPDATE orders SET c$v = amount * 2",
            "ALTER TABLE orders ADD c$v int | CREATE TABLE large$v AS SELECT * FROM large",
            "ALTER TABLE users ADD c$v int | CREATE TABLE names$v (id int PRIMARY KEY, name text)"
                    + " | INSERT INTO names$v SELECT id, name FROM users | UPDATE users SET name = NULL",
            "ALTER TABLE notes ADD c$v int | ALTER TABLE drafts ADD c$v int"
                    + " | INSERT INTO notes (id, body) SELECT id + 1000 * $v, body FROM drafts | TRUNCATE drafts",
            "ALTER TABLE users ALTER score TYPE bigint USING score - 1 | INSERT INTO users VALUES ($v9, 'm$v', 1)",
            "ALTER TABLE users ALTER score TYPE bigint USING score + 2 | INSERT INTO orders VALUES ($v9, 12, 0, -$v)",
            "ALTER TABLE notes ALTER body TYPE text USING upper(body) | INSERT INTO notes VALUES ($v9, 'm')"
                    + " | ALTER TABLE facts ADD c$v int | $read(note_count())",
            "ALTER TABLE users ADD UNIQUE (name)",
            "ALTER TABLE users ADD CHECK (score < 12)",
            "ALTER TABLE users ALTER score SET NOT NULL",
            "ALTER TABLE drafts ADD FOREIGN KEY (id) REFERENCES notes",
            "ALTER TABLE drafts ADD COLUMN IF NOT EXISTS token uuid DEFAULT gen_random_uuid()",
            "ALTER TABLE drafts ALTER body TYPE varchar(2)",
            "ALTER TABLE orders ALTER id TYPE numeric",
            "CREATE INDEX ON orders (user_id, id)",
            "INSERT INTO history (version) SELECT coalesce(max(version), 0) + 1 FROM history");

    /** The steps that only {@code online_ddl} makes safe. */
    private static final List<String> UNLOCKED = List.of(
            "CREATE TABLE copy AS SELECT * FROM drafts | DROP TABLE drafts | ALTER TABLE copy RENAME TO drafts"
                    + " | ALTER TABLE drafts ADD PRIMARY KEY (id)",
            "CREATE TABLE archive$v (id int, body text) | INSERT INTO archive$v SELECT id, body FROM notes"
                    + " | DELETE FROM notes WHERE id IN (SELECT id FROM archive$v)",
            "ALTER TABLE orders ADD c$v int | UPDATE orders SET c$v = score FROM users WHERE users.id = user_id",
            "CREATE MATERIALIZED VIEW m$v AS SELECT id, amount FROM large | $read((SELECT sum(amount) FROM m$v))"
                    + " | DROP MATERIALIZED VIEW m$v",
            "ALTER TABLE facts ADD c$v bigint DEFAULT scores() | ALTER TABLE facts ALTER c$v DROP DEFAULT",
            "$read(scores())",
            "$read(note_count())",
            "$read((SELECT sum(amount) FROM large))",
            "$read((SELECT count(*) FROM audit))",
            "DELETE FROM users WHERE score > 10",
            "UPDATE users SET score = score + 1 WHERE id = 10",
            "INSERT INTO notes (id, body) VALUES (10, 'm') ON CONFLICT DO NOTHING",
            "DO 'BEGIN INSERT INTO notes (id, body) VALUES (11, ''m''); RAISE division_by_zero; EXCEPTION"
                    + " WHEN division_by_zero THEN NULL; WHEN unique_violation THEN INSERT INTO facts (id) VALUES ($v); END'",
            "DO 'DECLARE r record; BEGIN FOR r IN SELECT id FROM drafts LOOP"
                    + " INSERT INTO facts (id, value) VALUES ($v, r.id); END LOOP; END'");

    /** The steps that run as stages. */
    private static final List<String> BACKFILLS = List.of(
            "ALTER TABLE orders ADD c$v text | UPDATE orders SET c$v = name FROM users WHERE users.id = user_id",
            "UPDATE orders o SET amount = (SELECT sum(amount) FROM orders p WHERE p.user_id = o.user_id)",
            "UPDATE notes SET body = body || '$v'",
            "UPDATE notes SET body = upper(body) | CREATE INDEX ON notes (body, id)",
            "UPDATE notes SET body = id | ALTER TABLE notes ALTER body TYPE text USING body || 'x'",
            "DELETE FROM users WHERE score > 10 OR id = 11",
            "DELETE FROM users a USING users b WHERE a.name = b.name AND a.id > b.id",
            "DELETE FROM notes WHERE id NOT IN (SELECT min(id) FROM notes GROUP BY length(body))",
            "INSERT INTO facts (id, value) SELECT user_id, sum(amount) FROM orders GROUP BY user_id",
            "INSERT INTO drafts (id, body) SELECT id + 10000 * $v, body FROM notes | DELETE FROM notes WHERE id > 11",
            "INSERT INTO notes (id, body) SELECT -id, name FROM users ON CONFLICT (id) DO UPDATE SET body = 'again'",
            "INSERT INTO notes (id, body) SELECT id, name FROM users ON CONFLICT (id) DO UPDATE SET body = excluded.body",
            "INSERT INTO notes (id, body) VALUES (10, 'm'), (11, 'm') ON CONFLICT (id) DO UPDATE SET body = 'seed'",
            "CREATE TABLE names$v (id int PRIMARY KEY, name text) | INSERT INTO names$v SELECT id, name FROM users",
            "CREATE TABLE sales$v AS SELECT o.id, name, amount FROM orders o LEFT JOIN users u ON u.id = user_id",
            "SAVEPOINT s | UPDATE notes SET body = 'undone' | DELETE FROM orders | ROLLBACK TO s",
            "UPDATE notes SET body = body || 'y' | SAVEPOINT s | SELECT count(*) FROM notes | ROLLBACK TO s",
            "UPDATE orders SET amount = amount + 1 | $read((SELECT sum(amount) FROM large))");

    /** The steps that change the partitions of {@link #partitionedSetup}. */
    private static final List<String> PARTITIONS = List.of(
            "CREATE TABLE notes_$v PARTITION OF notes FOR VALUES FROM (200) TO (300)",
            "ALTER TABLE notes DETACH PARTITION notes_low",
            "DROP TABLE notes_low",
            "ALTER TABLE notes DETACH PARTITION notes_mid | UPDATE notes_mid SET body = 'detached'"
                    + " | ALTER TABLE notes ATTACH PARTITION notes_mid FOR VALUES FROM (11) TO (100)",
            "ALTER TABLE notes DETACH PARTITION notes_rest | ALTER TABLE notes ATTACH PARTITION notes_rest FOR VALUES FROM (100) TO (180)",
            "CREATE TABLE old$v (body text, id int NOT NULL) | INSERT INTO old$v SELECT body, id + 5000 FROM drafts"
                    + " | ALTER TABLE notes ATTACH PARTITION old$v FOR VALUES FROM (5000) TO (6000)",
            "CREATE TABLE split$v (id int PRIMARY KEY, body text) PARTITION BY RANGE (id)"
                    + " | CREATE TABLE low$v PARTITION OF split$v FOR VALUES FROM (MINVALUE) TO (100)"
                    + " | CREATE TABLE high$v PARTITION OF split$v DEFAULT | INSERT INTO split$v SELECT id, body FROM drafts"
                    + " | DROP TABLE drafts | ALTER TABLE split$v RENAME TO drafts",
            "CREATE TABLE by_score$v (score int, name text) PARTITION BY LIST (score)"
                    + " | CREATE TABLE one$v PARTITION OF by_score$v FOR VALUES IN (1, NULL)"
                    + " | CREATE TABLE other$v PARTITION OF by_score$v DEFAULT | INSERT INTO by_score$v SELECT score, name FROM users",
            "INSERT INTO notes (id, body) SELECT id, body FROM drafts",
            "INSERT INTO orders (id, user_id, amount) SELECT id + 1000 * $v, id, score FROM users",
            "ALTER TABLE notes ADD c$v text | UPDATE notes SET c$v = id || body | CREATE UNIQUE INDEX ON notes (c$v, id)",
            "UPDATE notes SET id = id + 1000 * $v WHERE id > 100",
            "CREATE INDEX ON notes_odd (id, body) | UPDATE notes SET body = 'all'",
            "UPDATE notes_odd SET body = 'odd' | $read((SELECT count(*) FROM notes WHERE body = 'odd'))",
            "ALTER TABLE drafts ENABLE ROW LEVEL SECURITY | CREATE POLICY p$v ON drafts USING (id IN (SELECT id FROM notes) OR id % 2 = 0)"
                    + " | SET LOCAL ROLE pg_read_all_data | SELECT set_config('m.seen', count(*)::text, true) FROM drafts"
                    + " | RESET ROLE | $read(current_setting('m.seen')::int)",
            "ALTER TABLE orders ENABLE ROW LEVEL SECURITY | CREATE POLICY p$v ON orders USING (id <> 11)"
                    + " | SET LOCAL ROLE pg_read_all_data | SELECT count(*) FROM orders | RESET ROLE",
            "TRUNCATE notes_mid | $read(note_count())",
            "ALTER TABLE notes ADD CHECK (length(body) < 3)");

    /** A step that directs the trigger to a copy of its table. */
    private static final String REDIRECT = "CREATE TABLE audit$v AS SELECT * FROM audit"
            + " | CREATE OR REPLACE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS"
            + " 'BEGIN INSERT INTO audit$v VALUES (new.id, tg_op); RETURN NULL; END'";

    /** The ways in which the value {@code $e} reaches a table. */
    private static final List<String> READS = List.of(
            "INSERT INTO facts (id, value) SELECT $v, $e",
            "INSERT INTO facts (id, value) VALUES (-$v, 0), ($v, $e)",
            "SELECT set_config('m.value', coalesce($e, 0)::text, true)"
                    + " | INSERT INTO facts (id, value) VALUES ($v, current_setting('m.value')::bigint)",
            "DO 'BEGIN IF $e % 2 = 0 THEN INSERT INTO facts (id) VALUES ($v); END IF; END'",
            "DO 'DECLARE x bigint; BEGIN BEGIN x := $e; RAISE division_by_zero; EXCEPTION WHEN OTHERS THEN NULL; END;"
                    + " INSERT INTO facts (id, value) VALUES ($v, x); END'");

    private final Random random;
    private final List<Program> programs = new ArrayList<>();
    private int lastValue = 2;
    private boolean replacesSequence;
    private boolean redirects;
    private final boolean backfills;
    private final List<String> setup;

    /** Returns the {@link #SETUP} with partitions for the notes and orders, and optionally for the users. */
    static List<String> partitionedSetup(boolean users) {
        List<String> statements = new ArrayList<>();
        for (String sql : SETUP) {
            String table = sql.startsWith("CREATE TABLE") ? sql.split(" ", -1)[2] : "";
            if (table.equals("notes")) {
                statements.addAll(List.of(
                        sql + " PARTITION BY RANGE (id)",
                        "CREATE TABLE notes_low PARTITION OF notes FOR VALUES FROM (MINVALUE) TO (11)",
                        "CREATE TABLE notes_mid PARTITION OF notes FOR VALUES FROM (11) TO (100) PARTITION BY HASH (id)",
                        "CREATE TABLE notes_even PARTITION OF notes_mid FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
                        "CREATE TABLE notes_odd (body text, id int NOT NULL)",
                        "ALTER TABLE notes_mid ATTACH PARTITION notes_odd FOR VALUES WITH (MODULUS 2, REMAINDER 1)",
                        "CREATE TABLE notes_rest PARTITION OF notes DEFAULT"));
            } else if (table.equals("orders") || (users && table.equals("users"))) {
                statements.addAll(List.of(
                        sql.replace(" UNIQUE", "") + " PARTITION BY LIST (id)",
                        "CREATE TABLE " + table + "_first PARTITION OF " + table + " FOR VALUES IN (10, 12)",
                        "CREATE TABLE " + table + "_rest PARTITION OF " + table + " DEFAULT"));
            } else {
                statements.add(sql);
            }
        }
        return statements;
    }

    static DataMigrationWorkload ofPartitions(Random random, List<String> setup) {
        return new DataMigrationWorkload(random, true, false, random.nextBoolean(), setup);
    }

    /** Returns a workload whose migrations consist mostly of stages. */
    static DataMigrationWorkload ofBackfills(Random random) {
        return new DataMigrationWorkload(random, true, false, true, SETUP);
    }

    /**
     * @param online whether the migrations may rely on {@code online_ddl}
     * @param redirects whether the first migration ends by replacing the trigger function
     */
    DataMigrationWorkload(Random random, boolean online, boolean redirects) {
        this(random, online, redirects, false, SETUP);
    }

    private DataMigrationWorkload(
            Random random, boolean online, boolean redirects, boolean backfills, List<String> setup) {
        this.setup = setup;
        this.backfills = backfills;
        this.redirects = redirects;
        this.random = random;
        // Without online_ddl, a read snapshot misses rows in PostgreSQL too.
        programs.add(new Program(
                online ? isolation() : "READ COMMITTED",
                repeat(2).mapToObj(i -> migration(online)).toList()));
        for (int writer = 0; writer < WRITERS; writer++) {
            int owner = writer;
            programs.add(new Program(
                    isolation(),
                    IntStream.range(0, 3 + random.nextInt(3))
                            .mapToObj(i -> writes(owner))
                            .toList()));
        }
    }

    @Override
    public List<String> setup() {
        return setup;
    }

    @Override
    public List<Program> programs() {
        return programs;
    }

    @Override
    public List<String> contents(UnaryOperator<String> connection) {
        return MigrationSchedule.tables(connection).stream()
                .map(table -> table
                        + connection.apply(
                                "SELECT (to_jsonb(r) - 'n' - 'token')::text FROM " + table + " r ORDER BY 1"))
                .toList();
    }

    /** A migration may fail only because of a read before its first DDL. */
    @Override
    public boolean mayConflict(Program program) {
        return program != programs.get(0)
                || !program.currentUnit().statements().get(0).matches("(ALTER|CREATE|DROP).*")
                // The outcome of undone DDL is a read, which can go stale.
                || program.currentUnit().statements().stream().anyMatch(sql -> sql.startsWith("ROLLBACK TO"));
    }

    @Override
    public boolean startsJobs() {
        return false;
    }

    private boolean isPartitioned() {
        return !setup.equals(SETUP);
    }

    private IntStream repeat(int atMost) {
        return IntStream.rangeClosed(0, random.nextInt(atMost));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private String isolation() {
        return random.nextInt(4) > 0 ? "READ COMMITTED" : pick("REPEATABLE READ", "SERIALIZABLE");
    }

    private Unit migration(boolean online) {
        List<String> statements = new ArrayList<>();
        if (backfills) {
            statements.add("DROP TABLE IF EXISTS missing"); // A small statement starts no migration.
            if (random.nextInt(3) == 0) { // Many stages change the way in which rounds run.
                statements.add("DO 'BEGIN FOR i IN 1..9 LOOP DELETE FROM history WHERE version < 0; END LOOP; END'");
            }
        }
        repeat(4)
                .forEach(i -> statements.addAll(step(
                        isPartitioned() && random.nextBoolean()
                                ? PARTITIONS
                                : backfills && random.nextInt(5) > 0
                                        ? BACKFILLS
                                        : online && random.nextInt(3) == 0 ? UNLOCKED : LOCKED)));
        if (redirects) {
            redirects = false;
            statements.addAll(step(List.of(online ? REDIRECT : "ALTER TABLE users ADD c$v int | " + REDIRECT)));
        }
        if (online && statements.stream().noneMatch(sql -> sql.matches("(ALTER|CREATE|DROP).*"))) {
            if (++lastValue % 2 == 0) {
                statements.add(0, "DROP TABLE IF EXISTS missing"); // After a read, it would start no migration.
            } else {
                statements.add("CREATE TABLE empty" + lastValue + " (id int)");
            }
        }
        if (!backfills && random.nextInt(8) == 0) {
            statements.addAll(
                    random.nextInt(statements.size() + 1),
                    List.of("SAVEPOINT s", "ALTER TABLE users ADD UNIQUE (name)", "ROLLBACK TO s"));
        }
        if (random.nextInt(8) == 0) {
            statements.add("SELECT 1 / 0");
        }
        return new Unit(statements, true);
    }

    private List<String> step(List<String> choices) {
        String script = pick(choices);
        if (script.contains("$position")) {
            if (replacesSequence) {
                return step(choices);
            }
            replacesSequence = true;
        }
        int read = script.indexOf("$read(");
        if (read >= 0) {
            int end = script.indexOf(" | ", read) < 0 ? script.length() : script.indexOf(" | ", read);
            String reader = pick(READS);
            String value = script.substring(read + "$read(".length(), end - 1);
            script = script.substring(0, read)
                    + reader.replace("$e", reader.startsWith("DO '") ? value.replace("'", "''") : value)
                    + script.substring(end);
        }
        return List.of(
                script.replace("$position", pick("nextval('orders_n_seq')", "(SELECT last_value FROM orders_n_seq)"))
                        .replace("$v", Integer.toString(++lastValue))
                        .split(" \\| "));
    }

    private Unit writes(int owner) {
        if (random.nextBoolean()) {
            return new Unit(List.of(write(owner)), false);
        }
        return new Unit(repeat(3).mapToObj(i -> write(owner)).toList(), true);
    }

    private String write(int owner) {
        int value = ++lastValue;
        if (backfills && random.nextInt(4) == 0) { // An ORM can save a row without changing it.
            return "UPDATE " + pick("notes SET body = body", "notes SET id = id", "orders SET amount = amount")
                    + " WHERE id = 1" + owner;
        }
        if (isPartitioned() && random.nextInt(8) == 0) {
            return "UPDATE notes SET id = " + value + owner + " WHERE id = 1" + owner;
        }
        return pick(
                        "INSERT INTO users (id, name, score) VALUES ($new, 'u$value', 1)",
                        "INSERT INTO users (id, name) VALUES ($new, '$name') ON CONFLICT DO NOTHING",
                        "UPDATE users SET score = score + 10 WHERE id = $old",
                        "INSERT INTO orders (id, user_id, amount) VALUES ($new, $old, $value)",
                        "INSERT INTO orders (id, amount) VALUES ($new, $value)",
                        "UPDATE orders SET amount = amount + 1 WHERE id = $old",
                        "INSERT INTO notes (id, body) VALUES ($new, 'n$value')",
                        "INSERT INTO drafts (id, body) VALUES ($new, 'd$value')",
                        "UPDATE notes SET body = 'n$value' WHERE id = $old",
                        random.nextBoolean()
                                ? "DELETE FROM notes WHERE id = $old"
                                : "DELETE FROM users WHERE id = $old")
                .replace("$new", value + "" + owner)
                .replace("$old", "1" + owner)
                .replace("$name", Character.toString('a' + owner))
                .replace("$value", Integer.toString(value));
    }
}
