package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random workload of one migrating connection and three writers with disjoint keys and unique values. The migrations
 * reuse and swap the names of tables and columns. The SQL is valid on PostgreSQL too.
 */
final class MigrationWorkload implements MigrationSchedule.Workload {
    static final String ONLINE = " ONLINE";
    /** The statement with which a connection continues after an error. */
    static final String RECOVERY = "ROLLBACK TO failed";

    private static final int WRITERS = 3;

    private static final List<String> SETUP = List.of(
            "CREATE TABLE t " + columns(1),
            "CREATE TABLE u " + columns(2),
            "INSERT INTO t (id, a) VALUES (10, 'p'), (11, 'q'), (12, 'r')",
            "INSERT INTO u (id, a) VALUES (20, 'x'), (21, 'y'), (22, 'z')");

    /** Triggers that change each updated row, and log each change at once and again at the commit. */
    private static final List<String> TRIGGERS = List.of(
            "CREATE TABLE log (id text)",
            "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN"
                    + " INSERT INTO log VALUES (concat_ws(''_'', tg_name, tg_op, old.id, old.n, new.id, new.n));"
                    + " IF tg_name = ''b'' THEN new.n := old.n + 1; END IF; RETURN new; END'",
            "CREATE TRIGGER b BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION note()",
            "CREATE TRIGGER s BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON t EXECUTE FUNCTION note()",
            "CREATE TRIGGER a AFTER INSERT OR UPDATE OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION note()",
            "CREATE CONSTRAINT TRIGGER d AFTER INSERT OR DELETE ON u INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()",
            "ALTER TABLE u ADD UNIQUE (a, b) INITIALLY DEFERRED");

    private static final List<String> TABLES = List.of("t", "u", "previous", "copy", "log");

    /** The statements of one transaction, of which a single one runs in auto-commit mode unless it is in a block. */
    record Unit(List<String> statements, boolean inBlock) {}

    /** A transaction that has started, with the statements that no savepoint has undone and their outcomes. */
    static final class Attempt {
        final List<String> statements = new ArrayList<>();
        final List<String> outcomes = new ArrayList<>();
        /** All statements, including savepoints and what they have undone, and their outcomes. */
        final List<String> sent = new ArrayList<>();

        final List<String> received = new ArrayList<>();
        String failure = "";
        boolean ended;

        @Override
        public String toString() {
            return statements + " -> " + outcomes + " " + failure;
        }
    }

    /** The transactions of one connection. After an error, the connection rolls back and starts the next one. */
    static final class Program {
        final String isolation;
        final List<Attempt> attempts = new ArrayList<>();
        private final List<Unit> units;
        private final Map<String, Integer> savepoints = new HashMap<>();
        private int position;

        Program(String isolation, List<Unit> units) {
            this.isolation = isolation;
            this.units = units;
        }

        boolean isDone() {
            return attempts.size() == units.size() && current().ended;
        }

        Attempt current() {
            return attempts.get(attempts.size() - 1);
        }

        Unit currentUnit() {
            return units.get(attempts.size() - 1);
        }

        /** Returns the transaction to which the next step belongs. */
        Attempt next() {
            if (attempts.isEmpty() || current().ended) {
                attempts.add(new Attempt());
                position = 0;
            }
            return current();
        }

        /** Runs one statement. The connection returns an update count, or an error as {@link Client#outcome} does. */
        void step(UnaryOperator<String> connection) {
            Attempt attempt = next();
            Unit unit = currentUnit();
            if (unit.inBlock && position == 0) {
                String unused = connection.apply("BEGIN");
            }
            String sql = position < unit.statements.size() ? unit.statements.get(position++) : "COMMIT";
            String outcome = connection.apply(sql);
            if (!sql.equals("COMMIT")) {
                attempt.sent.add(sql);
                attempt.received.add(outcome);
            }
            if (sql.startsWith("SAVEPOINT")) {
                savepoints.put(sql.substring("SAVEPOINT".length()), attempt.statements.size());
            } else if (sql.startsWith("ROLLBACK TO")) {
                int savepoint = savepoints.get(sql.substring("ROLLBACK TO".length()));
                attempt.statements.subList(savepoint, attempt.statements.size()).clear();
                attempt.outcomes.subList(savepoint, attempt.outcomes.size()).clear();
            } else if (!sql.equals("COMMIT")) {
                attempt.statements.add(sql);
                attempt.outcomes.add(outcome);
            }
            boolean recovers = outcome.equals(Client.ERROR + "22012")
                    && unit.statements.stream().skip(position).limit(1).anyMatch(RECOVERY::equals);
            if (outcome.startsWith(Client.ERROR) && !recovers) {
                attempt.failure = outcome.substring(Client.ERROR.length());
                if (unit.inBlock) {
                    String unused = connection.apply("ROLLBACK");
                }
            }
            attempt.ended = !unit.inBlock || sql.equals("COMMIT") || !attempt.failure.isEmpty();
        }
    }

    private final List<Program> programs = new ArrayList<>();
    private final List<String> setup = new ArrayList<>(SETUP);
    private final Random random;
    private final boolean readCommitted;
    private final boolean copies;
    private final boolean online;
    private int lastValue = 2;

    /**
     * @param copies whether writers also copy rows between the tables
     * @param online whether the migrations include every kind of task, and use ONLINE outside transaction blocks
     * @param triggers whether the tables have triggers, which the migrations also change
     */
    MigrationWorkload(Random random, boolean readCommitted, boolean copies, boolean online, boolean triggers) {
        this.copies = copies;
        this.online = online;
        this.random = random;
        this.readCommitted = readCommitted;
        List<Unit> migrations = new ArrayList<>();
        repeat(2).forEach(i -> migrations.addAll(online && random.nextInt(4) > 0 ? jobs() : migration()));
        if (triggers) {
            setup.addAll(TRIGGERS);
            String change = pick(
                    "CREATE TRIGGER n AFTER INSERT OR UPDATE ON u FOR EACH ROW EXECUTE FUNCTION note()",
                    "ALTER TABLE t DISABLE TRIGGER USER",
                    "DROP TRIGGER IF EXISTS a ON t");
            migrations.add(random.nextInt(migrations.size() + 1), new Unit(List.of(change), random.nextBoolean()));
        }
        programs.add(new Program(isolation(), migrations));
        for (int writer = 0; writer < WRITERS; writer++) {
            int owner = writer;
            programs.add(new Program(
                    isolation(), repeat(2).mapToObj(i -> writes(owner)).toList()));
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
        return TABLES.stream()
                .map(table -> connection.apply("SELECT to_jsonb(r)::text FROM " + table + " r ORDER BY id"))
                .toList();
    }

    @Override
    public boolean mayConflict(Program program) {
        return online && program != programs.get(0);
    }

    @Override
    public boolean startsJobs() {
        return online;
    }

    private static String columns(int value) {
        return "(id int, a text, b text, n int DEFAULT " + value + ", CONSTRAINT k" + value + " PRIMARY KEY (id))";
    }

    private IntStream repeat(int atMost) {
        return IntStream.rangeClosed(0, random.nextInt(atMost));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String isolation() {
        return readCommitted ? "READ COMMITTED" : pick("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");
    }

    private Unit writes(int owner) {
        if (random.nextBoolean()) {
            return new Unit(List.of(write(owner)), false);
        }
        List<String> statements = new ArrayList<>();
        repeat(2).forEach(i -> statements.add(write(owner)));
        if (random.nextInt(4) == 0) {
            statements.addAll(
                    random.nextInt(statements.size() + 1), List.of("SAVEPOINT s", write(owner), "ROLLBACK TO s"));
        }
        return new Unit(statements, true);
    }

    private String write(int owner) {
        int value = ++lastValue;
        // A read snapshot does not show a migration's changes to the source, on PostgreSQL either.
        boolean copiesRow = copies && readCommitted && random.nextBoolean();
        String copy = "INSERT INTO $t (id, a, n) SELECT $new, a, n FROM $source WHERE id = $old";
        return (copiesRow
                        ? copy.replace("$source", pick("t", "u"))
                        : pick(
                                "INSERT INTO $t (id, a) VALUES ($new, 'v$value')",
                                "INSERT INTO $t (id, b) VALUES ($new, 'v$value')",
                                "INSERT INTO $t (id, c) VALUES ($new, 'v$value')",
                                "INSERT INTO $t (id, a) VALUES ($old, 'v$value') ON CONFLICT (id) DO UPDATE SET a = excluded.a",
                                "UPDATE $t SET a = 'v$value' WHERE id = $old",
                                "UPDATE $t SET n = n + $value WHERE id % 10 = $owner",
                                "UPDATE $t SET id = $new WHERE id = $old",
                                "DELETE FROM $t WHERE id = $old"))
                .replace("$t", pick("t", "t", "u"))
                .replace("$new", value + "" + owner)
                .replace("$old", pick("1", "2") + owner)
                .replace("$value", Integer.toString(value))
                .replace("$owner", Integer.toString(owner));
    }

    private List<Unit> jobs() {
        String table = pick("t", "t", "u");
        List<String> statements = new ArrayList<>();
        repeat(3)
                .forEach(i -> statements.add(
                        "ALTER TABLE " + table + " " + action().replace("$value", Integer.toString(++lastValue))));
        if (random.nextBoolean()) {
            return statements.stream()
                    .map(sql -> new Unit(
                            List.of(sql + (sql.contains("UNIQUE") ? ", ALTER n DROP NOT NULL" : "") + ONLINE), false))
                    .toList();
        }
        if (random.nextInt(3) == 0) {
            statements.add(random.nextInt(statements.size()), "SAVEPOINT s");
            statements.add(statements.indexOf("SAVEPOINT s") + 2, "ROLLBACK TO s");
        }
        if (random.nextBoolean()) {
            statements.add(1 + random.nextInt(statements.size()), "UPDATE " + table + " SET n = n + 1");
        }
        return List.of(new Unit(statements, true));
    }

    private String action() {
        return pick(
                "ALTER n TYPE bigint USING n * 2",
                "ALTER a TYPE varchar(9) USING upper(a), ALTER n SET NOT NULL",
                "ALTER id TYPE numeric",
                "ALTER id TYPE int USING id + 1000",
                "ALTER a SET NOT NULL",
                "ADD CHECK (n < 12)",
                "ADD g$value text GENERATED ALWAYS AS (b || '!') STORED",
                "ADD CONSTRAINT u$value UNIQUE (a, b)",
                "DROP CONSTRAINT IF EXISTS k1, DROP CONSTRAINT IF EXISTS k2, ADD PRIMARY KEY (id, n)",
                "ADD r$value int REFERENCES u, DROP b");
    }

    private List<Unit> migration() {
        String script = pick(
                "ALTER TABLE $x RENAME TO previous; CREATE TABLE $x $columns;"
                        + " INSERT INTO $x SELECT id, a, b, n FROM previous; DROP TABLE previous",
                "ALTER TABLE $x ADD c text; UPDATE $x SET c = a || '.'; ALTER TABLE $x DROP a;"
                        + " ALTER TABLE $x RENAME c TO a",
                "ALTER TABLE $x RENAME TO copy; ALTER TABLE $y RENAME TO $x; ALTER TABLE copy RENAME TO $y",
                "ALTER TABLE $x RENAME a TO c; ALTER TABLE $x RENAME b TO a; ALTER TABLE $x RENAME c TO b",
                "ALTER TABLE $x ADD c text DEFAULT 'd$value'; UPDATE $x SET c = a",
                "ALTER TABLE $x ALTER n SET DEFAULT $value; CREATE INDEX i$value ON $x (n)",
                "ALTER TABLE $x ALTER n TYPE bigint USING n * 2; ALTER TABLE $x ADD CHECK (id < 90)",
                "LOCK $x; CREATE TABLE copy $columns; INSERT INTO copy SELECT id, a, b, n FROM $x; DROP TABLE $x;"
                        + " ALTER TABLE copy RENAME TO $x",
                // A read snapshot does not show rows that move into a table, on PostgreSQL either.
                readCommitted
                        ? "LOCK t, u; INSERT INTO $y (id, a) SELECT id, a FROM $x; TRUNCATE $x"
                        : "LOCK $x; UPDATE $x SET n = n * 3");
        String table = pick("t", "t", "u");
        int value = ++lastValue;
        List<String> statements = List.of(script.replace("$x", table)
                .replace("$y", table.equals("t") ? "u" : "t")
                .replace("$columns", columns(value))
                .replace("$value", Integer.toString(value))
                .split("; "));
        // For the same reason, only READ COMMITTED writers can use a new table before it is filled.
        if (script.startsWith("LOCK") || random.nextInt(3) > 0 || (!readCommitted && script.contains("INSERT"))) {
            return List.of(new Unit(statements, true));
        }
        // A backfill or copy is serializable with concurrent writers only under a lock.
        return statements.stream()
                .map(sql -> sql.matches("(UPDATE|INSERT).*")
                        ? new Unit(Stream.of("LOCK " + table, sql).toList(), true)
                        : new Unit(List.of(sql), false))
                .toList();
    }
}
