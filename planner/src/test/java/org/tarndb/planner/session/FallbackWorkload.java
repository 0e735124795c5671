package org.tarndb.planner.session;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.planner.session.MigrationWorkload.Unit;

/**
 * A random workload for invariants M4 to M7: migrations that read before their first DDL, use the clock, leave ties
 * open, number rows, and call functions that cannot stay online once a writer has added a row. Each of the three writers
 * has keys of its own. No statement reveals a time, a row's number or the choice among ties, which differ between
 * executions.
 */
final class FallbackWorkload implements MigrationSchedule.Workload {
    private static final int WRITERS = 3;
    private static final Pattern ROW = Pattern.compile("\\{[^}]*}");
    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\": \"?([^,\"}]*)");
    private static final Pattern TIME = Pattern.compile("\\d{4}-.*T.*");

    /** The condition for the keys that writers add. The migrations add higher ones. */
    private static final String IS_NEW = "BETWEEN 13 AND 9999";

    private static final List<String> SETUP = List.of(
            "CREATE TABLE orders (id int PRIMARY KEY, v int, n serial UNIQUE,"
                    + " created timestamptz DEFAULT now() CHECK (created <= now()),"
                    + " updated timestamptz DEFAULT now(), CHECK (updated >= created))",
            "CREATE TABLE users (id int PRIMARY KEY, v int, created timestamptz DEFAULT now())",
            "CREATE TABLE tags (tag int PRIMARY KEY, v int, weight int)",
            "CREATE INDEX ON tags (v, weight)",
            "CREATE TABLE facts (id int, v bigint)",
            "CREATE TABLE audit (id int, n serial)",
            function("touch() RETURNS trigger", "new.updated := now(); RETURN new"),
            "CREATE TRIGGER touch BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION touch()",
            "INSERT INTO orders VALUES (10, 1), (11, 2), (12, 3)",
            "INSERT INTO users VALUES (10, 1), (11, 2), (12, 3)",
            "INSERT INTO tags VALUES (1, 0, 1), (2, 0, 2), (3, 1, 3), (4, 1, 4), (5, 2, 5), (6, 12, 6)");

    /** The statements that may precede the first DDL. In all steps, {@code $t} and {@code $u} are the two tables. */
    private static final List<String> READS = List.of(
            "SELECT count(*) FROM $t",
            "SELECT count(*) FROM $t WHERE v IS NULL",
            "SELECT v FROM $t WHERE id = 10",
            "SELECT v FROM $t WHERE id = 11 FOR UPDATE",
            "SELECT count(*) FROM $t WHERE created > now()",
            "DO 'BEGIN PERFORM count(*) FROM $t WHERE created > now(); END'",
            "DO 'BEGIN IF EXISTS (SELECT FROM $t WHERE v IS NULL) THEN RAISE ''nulls''; END IF; END'",
            "DO 'BEGIN PERFORM set_config(''m.sum'', (SELECT sum(v) FROM $t)::text, true); END'"
                    + " | INSERT INTO facts SELECT $v, nullif(current_setting('m.sum'), '')::bigint",
            "INSERT INTO facts SELECT $v, sum(v) FROM $t",
            "INSERT INTO audit (id) VALUES ($v)",
            "INSERT INTO $t (id, v) VALUES ($v0000, 1)",
            "UPDATE $t SET v = 0 WHERE v IS NULL",
            "UPDATE $t SET v = v + 1 WHERE id = 12 RETURNING v");

    private static final List<String> COUNTS = List.of(
            "UPDATE $t SET v = v + 1",
            "UPDATE $t SET v = v - 1 WHERE id = 10 AND v < 10",
            "DELETE FROM $t WHERE v > 10",
            "UPDATE $t SET v = 0 WHERE v IS NULL | ALTER TABLE $t ALTER v SET NOT NULL",
            "UPDATE $t SET v = $u.v FROM $u WHERE $u.id = $t.id",
            "INSERT INTO facts SELECT id, v FROM $t",
            "ALTER TABLE $t ADD c$v int | UPDATE $t SET c$v = v WHERE v > 1",
            "ALTER TABLE $t ADD c$v int | UPDATE $u SET v = v * 2 WHERE v > 1",
            "SAVEPOINT s | ALTER TABLE $t ADD c$v int | ROLLBACK TO s | DELETE FROM $t WHERE v = 2",
            "DO 'DECLARE n int; BEGIN UPDATE $t SET v = v + 1; GET DIAGNOSTICS n = ROW_COUNT;"
                    + " INSERT INTO facts VALUES ($v, n); END'");

    /** The ways to store the time in two new columns. */
    private static final List<String> PAIRS = List.of(
            "ALTER TABLE $t ADD c$v timestamptz, ADD d$v timestamptz | UPDATE $t SET c$v = now() | UPDATE $t SET d$v = now()",
            "ALTER TABLE $t ADD c$v timestamptz, ADD d$v timestamptz | UPDATE $t SET d$v = now() | UPDATE $t SET c$v = d$v",
            "ALTER TABLE $t ADD c$v timestamptz DEFAULT now() | ALTER TABLE $t ADD d$v timestamptz DEFAULT now()"
                    + " | ALTER TABLE $t ALTER c$v DROP DEFAULT, ALTER d$v DROP DEFAULT");

    private static final List<String> TIMES = List.of(
            "ALTER TABLE $t ADD c$v timestamptz | UPDATE $t SET c$v = now()",
            "ALTER TABLE $t ADD c$v timestamptz NOT NULL DEFAULT now()",
            "ALTER TABLE $t ADD c$v timestamptz DEFAULT now() | ALTER TABLE $t ADD CHECK (c$v >= created)",
            "ALTER TABLE $t ADD c$v timestamptz DEFAULT now() | DELETE FROM $t WHERE c$v < now()",
            "ALTER TABLE $t ADD c$v bool | UPDATE $t SET c$v = created < now()",
            "ALTER TABLE $t ADD c$v int | ALTER TABLE $t ALTER c$v TYPE bool USING created <= now()",
            "ALTER TABLE $t ADD CHECK (created <= now())",
            "ALTER TABLE $t ADD c$v int | DELETE FROM $t WHERE created > $now",
            "DELETE FROM $t WHERE created > $now",
            "CREATE TABLE past$v AS SELECT id, created, now() AS copied FROM $t WHERE created <= $now",
            "CREATE TABLE past$v AS SELECT id FROM $t WHERE created <= now() | DELETE FROM $t WHERE created <= now() AND v > 2",
            "ALTER TABLE $t ADD c$v timestamptz DEFAULT '2000-01-01Z' | UPDATE $t SET c$v = now() WHERE v > 1"
                    + " | DELETE FROM $t WHERE c$v < now()",
            "ALTER TABLE $t ADD c$v timestamptz | UPDATE $t SET c$v = now()"
                    + " | INSERT INTO facts SELECT $v, count(DISTINCT c$v) FROM $t",
            "ALTER TABLE $t ADD c$v timestamptz | UPDATE $t SET c$v = now() | SELECT count(*) FROM $t WHERE c$v = now()",
            "ALTER TABLE $t ADD c$v timestamptz | ALTER TABLE $u ADD c$v timestamptz | UPDATE $t SET c$v = now()"
                    + " | UPDATE $u SET c$v = now() | CREATE TABLE same$v AS SELECT id FROM $t JOIN $u USING (id, c$v)",
            "ALTER TABLE orders ADD c$v bool | UPDATE orders SET v = v WHERE v > 1 | UPDATE orders SET c$v = updated = now()",
            "ALTER TABLE orders ADD c$v int | UPDATE orders SET c$v = v WHERE v > 2 | DELETE FROM orders WHERE updated < now()",
            "$pair | ALTER TABLE $t ADD CHECK (c$v = d$v)",
            "$pair | ALTER TABLE $t ADD e$v bool GENERATED ALWAYS AS (c$v = d$v) STORED",
            "$pair | ALTER TABLE $t ALTER c$v TYPE bool USING c$v = d$v",
            "$pair | ALTER TABLE $t ALTER c$v TYPE bool USING c$v = now()",
            "$pair | CREATE TABLE groups$v AS SELECT count(*) FROM $t GROUP BY c$v",
            "$pair | CREATE TABLE times$v AS SELECT DISTINCT c$v FROM $t",
            "$pair | CREATE TABLE times$v AS SELECT c$v FROM $t UNION SELECT now()",
            "$pair | CREATE TABLE times$v (at timestamptz UNIQUE) | INSERT INTO times$v SELECT c$v FROM $t ON CONFLICT DO NOTHING",
            "$pair | CREATE TABLE times$v AS SELECT id, c$v AS at FROM $t | DELETE FROM times$v WHERE at < now()",
            "$pair | CREATE VIEW view$v AS SELECT id, c$v AS at FROM $t | DELETE FROM $t WHERE id IN (SELECT id FROM view$v WHERE at < now())",
            "CREATE TABLE times$v AS SELECT DISTINCT now() AS at FROM $t",
            "CREATE TABLE times$v (at timestamptz UNIQUE) | INSERT INTO times$v SELECT now() FROM $t ON CONFLICT DO NOTHING",
            "CREATE TABLE runs$v (at timestamptz PRIMARY KEY) | INSERT INTO runs$v VALUES (now())"
                    + " | CREATE TABLE items$v (id int, at timestamptz REFERENCES runs$v) | INSERT INTO items$v SELECT id, now() FROM $t",
            "CREATE TABLE mark$v AS SELECT now() AS at | DELETE FROM $t WHERE created > (SELECT at FROM mark$v)",
            "ALTER TABLE $t ADD c$v int | DO 'DECLARE at timestamptz := now(); BEGIN DELETE FROM $t WHERE created > at; END'",
            "CREATE TABLE log$v (id int, created timestamptz, at timestamptz DEFAULT now() CHECK (at >= created))"
                    + " | INSERT INTO log$v SELECT id, created FROM $t");

    /**
     * The positions in which a statement can use the time. Each leaves {@code x = 1} in those rows of {@code $b} whose
     * ID is the position of a one in the time's microseconds, so two statements agree only if they have one time.
     */
    private static final List<String> POSITIONS = List.of(
            "CREATE TABLE $b AS SELECT id, x FROM $s WHERE $bit(now()) = 1",
            "CREATE TABLE $b AS SELECT id, $bit(now()) AS x FROM $s",
            "CREATE TABLE $b AS SELECT id, x FROM $s, now() at WHERE $bit(at) = 1",
            "CREATE TABLE $b AS SELECT id, x FROM $s LEFT JOIN (SELECT now() AS at) n ON true WHERE $bit(at) = 1",
            "CREATE TABLE $b AS SELECT id, $bit(at) AS x FROM (SELECT id, now() AS at FROM $s) n",
            "CREATE TABLE $b AS SELECT id, max($bit(now())) AS x FROM $s GROUP BY id",
            "$copy | DELETE FROM $b WHERE $bit(now()) = 0",
            "$copy | DELETE FROM $b WHERE id IN (SELECT id FROM $s WHERE $bit(now()) = 0)",
            "$copy | UPDATE $b SET x = CASE WHEN $bit(now()) = 0 THEN NULL ELSE x END",
            "$copy | UPDATE $b SET x = x * $bit(now())",
            "$copy | UPDATE $b SET x = $bit((SELECT now()))",
            "$copy | ALTER TABLE $b ALTER x TYPE bigint USING $bit(now())",
            "$copy | ALTER TABLE $b ADD at timestamptz DEFAULT now() | UPDATE $b SET x = $bit(at)",
            "$copy | ALTER TABLE $b ADD at timestamptz | UPDATE $b SET at = (SELECT now()) | UPDATE $b SET x = $bit(at)",
            "$copy | DO 'DECLARE at timestamptz := now(); BEGIN UPDATE $b SET x = $bit(at); END'",
            "$copy | ALTER TABLE $b ADD PRIMARY KEY (id), ADD at timestamptz | INSERT INTO $b SELECT id, 1, now() FROM $s"
                    + " ON CONFLICT (id) DO UPDATE SET x = (extract(microseconds FROM excluded.at)::int >> excluded.id) & 1",
            "$copy | " + function("f$b(id int) RETURNS int", "RETURN $bit(now())") + " | UPDATE $b SET x = f$b(id)",
            "$copy | "
                    + function(
                            "f$b() RETURNS trigger",
                            "new.x := (extract(microseconds FROM now())::int >> new.id) & 1; RETURN new")
                    + " | CREATE TRIGGER f BEFORE UPDATE ON $b FOR EACH ROW EXECUTE FUNCTION f$b() | UPDATE $b SET x = 1");

    private static final List<String> TIES = List.of(
            "DELETE FROM tags WHERE tag IN (SELECT tag FROM (SELECT tag, row_number() OVER (PARTITION BY v) AS r FROM tags) s WHERE r > 1)",
            "DELETE FROM tags WHERE tag NOT IN (SELECT DISTINCT ON (v) tag FROM tags ORDER BY v)",
            "DELETE FROM tags a WHERE tag <> (SELECT tag FROM tags b WHERE b.v = a.v LIMIT 1)",
            "WITH d AS MATERIALIZED (SELECT tag, v FROM tags WHERE v >= 0) DELETE FROM tags WHERE tag IN"
                    + " (SELECT tag FROM (SELECT tag, lag(v) OVER (PARTITION BY v) AS p FROM d) s WHERE p IS NOT NULL)",
            "DELETE FROM tags WHERE tag NOT IN (SELECT (array_agg(tag))[1] FROM tags GROUP BY v)",
            "CREATE TABLE kept$v AS SELECT DISTINCT ON (v) tag, v FROM tags | DELETE FROM tags WHERE tag NOT IN (SELECT tag FROM kept$v)",
            "CREATE TABLE kept$v (v int PRIMARY KEY, tag int) | INSERT INTO kept$v SELECT v, tag FROM tags ON CONFLICT DO NOTHING"
                    + " | DELETE FROM tags WHERE NOT EXISTS (SELECT FROM kept$v k WHERE k.tag = tags.tag)",
            "UPDATE tags SET weight = r FROM (SELECT tag, row_number() OVER (PARTITION BY v) AS r FROM tags) s WHERE s.tag = tags.tag"
                    + " | CREATE TABLE ranks$v AS SELECT v, weight AS r FROM tags");

    /** A sequence named {@code dense$v} fills the column {@code n$v}, and no writer draws from it. */
    private static final List<String> NUMBERS = List.of(
            "CREATE SEQUENCE dense$v | ALTER TABLE $t ADD n$v int | UPDATE $t SET n$v = nextval('dense$v')",
            "CREATE SEQUENCE dense$v | ALTER TABLE $t ADD n$v int | UPDATE $t SET n$v = nextval('dense$v') WHERE v < 10"
                    + " | CREATE UNIQUE INDEX ON $t (n$v)",
            "CREATE SEQUENCE dense$v | ALTER TABLE $t ADD n$v int | UPDATE $t SET n$v = nextval('dense$v') WHERE v < 3"
                    + " | UPDATE $t SET n$v = nextval('dense$v') WHERE n$v IS NULL",
            "CREATE SEQUENCE dense$v | ALTER TABLE $t ADD n$v int DEFAULT nextval('dense$v') | ALTER TABLE $t ALTER n$v DROP DEFAULT",
            "CREATE SEQUENCE dense$v MAXVALUE 4 | ALTER TABLE $t ADD n$v int | UPDATE $t SET n$v = nextval('dense$v')",
            "CREATE SEQUENCE dense$v | CREATE TABLE numbered$v (n$v int PRIMARY KEY DEFAULT nextval('dense$v'), id int, v int)"
                    + " | INSERT INTO numbered$v (id, v) SELECT id, v FROM $t",
            "CREATE SEQUENCE dense$v | CREATE TABLE numbered$v AS SELECT nextval('dense$v') AS n$v, v FROM $t GROUP BY v"
                    + " | INSERT INTO numbered$v VALUES (nextval('dense$v'), -1)",
            "CREATE SEQUENCE dense$v | CREATE TABLE ordered$v AS SELECT nextval('dense$v') AS r, id FROM $t ORDER BY id",
            "CREATE SEQUENCE dense$v | ALTER TABLE $t ADD n$v int | UPDATE $t SET n$v = nextval('dense$v')"
                    + " | SELECT setval('dense$v', (SELECT count(*) + 1 FROM $t), false)",
            "CREATE SEQUENCE dense$v | ALTER TABLE $t ADD n$v int | UPDATE $t SET n$v = nextval('dense$v') + 0 * $f",
            "CREATE SEQUENCE dense$v | CREATE TABLE numbered$v AS SELECT nextval('dense$v') AS r FROM $t"
                    + " | DELETE FROM numbered$v WHERE r > 3",
            "CREATE SEQUENCE dense$v START 9 INCREMENT -2 MINVALUE -9999 MAXVALUE 9 | SELECT nextval('dense$v')"
                    + " | CREATE TABLE numbered$v AS SELECT nextval('dense$v') AS r FROM $t | SELECT nextval('dense$v')",
            "CREATE SEQUENCE dense$v | CREATE TABLE numbered$v AS SELECT nextval('dense$v') AS r FROM $t"
                    + " | ALTER SEQUENCE dense$v RESTART 2 | INSERT INTO numbered$v SELECT nextval('dense$v') FROM $u",
            "CREATE SEQUENCE dense$v | CREATE TABLE numbered$v (r int DEFAULT nextval('dense$v') CHECK (r < 8))"
                    + " | INSERT INTO numbered$v SELECT FROM $t | INSERT INTO numbered$v SELECT FROM $u",
            "CREATE SEQUENCE dense$v | CREATE TABLE numbered$v (n$v int DEFAULT nextval('dense$v'), v int UNIQUE)"
                    + " | INSERT INTO numbered$v (v) SELECT v FROM $t ON CONFLICT DO NOTHING"
                    + " | SELECT setval('dense$v', 5000)", // Skipped rows may leave fewer gaps than in a serial run.
            "ALTER TABLE $t ADD n$v serial | INSERT INTO facts SELECT $v, max(n$v) - count(*) FROM $t",
            "ALTER TABLE $t ADD n$v int GENERATED BY DEFAULT AS IDENTITY",
            "ALTER TABLE orders ADD c$v int | UPDATE orders SET n = nextval('orders_n_seq') WHERE v > 1",
            "INSERT INTO audit (id) SELECT id FROM $t");

    /** The steps with state that a replay must restore. */
    private static final List<String> SESSION = List.of(
            "CREATE TEMP TABLE kept$v ON COMMIT DROP AS SELECT id FROM $t WHERE v > 2 | DELETE FROM $u WHERE id IN (TABLE kept$v)",
            "SET LOCAL m.step = 1 | UPDATE $t SET v = v + current_setting('m.step')::int | SET LOCAL m.step = 2",
            function("g$v() RETURNS trigger", "INSERT INTO facts VALUES (new.id, $v); RETURN NULL")
                    + " | CREATE TABLE checked$v (id int) | CREATE CONSTRAINT TRIGGER g AFTER INSERT ON checked$v"
                    + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION g$v() | INSERT INTO checked$v VALUES (1)",
            "CREATE TABLE parent$v (id int PRIMARY KEY) | CREATE TABLE child$v (id int REFERENCES parent$v INITIALLY DEFERRED)"
                    + " | INSERT INTO child$v SELECT id FROM $t | INSERT INTO parent$v SELECT id FROM $t",
            "DO 'BEGIN ALTER TABLE $t ALTER v SET NOT NULL; EXCEPTION WHEN not_null_violation THEN INSERT INTO facts VALUES ($v); END'"
                    + " | ALTER TABLE $t ALTER v DROP NOT NULL",
            "DO 'BEGIN UPDATE $t SET v = v + 1; RAISE division_by_zero; EXCEPTION WHEN OTHERS THEN INSERT INTO facts VALUES ($v); END'",
            "LOCK TABLE $t IN EXCLUSIVE MODE",
            "TRUNCATE audit");

    /** The steps that call {@code $f}, which has one of the {@link #EFFECTS} for a row that a writer has added. */
    private static final List<String> LATE_FALLBACKS = List.of(
            "ALTER TABLE $t ADD c$v bigint | UPDATE $t SET c$v = $f",
            "UPDATE $t SET v = v + 0 * $f",
            "CREATE TABLE called$v AS SELECT id, $f AS v FROM $t",
            "ALTER TABLE $t ADD c$v bigint | ALTER TABLE $t ALTER c$v TYPE bigint USING $f",
            "ALTER TABLE $t ADD c$v bigint | DO 'BEGIN UPDATE $t SET c$v = $f; END'",
            "ALTER TABLE $t ADD c$v bigint | " + function("g$v() RETURNS trigger", "new.c$v := f$v(new.id); RETURN new")
                    + " | CREATE TRIGGER g BEFORE UPDATE ON $t FOR EACH ROW EXECUTE FUNCTION g$v()"
                    + " | UPDATE $t SET v = v + 1 | DROP TRIGGER g ON $t");

    private static final List<String> EFFECTS = List.of(
            "INSERT INTO audit (id) VALUES (i)",
            "INSERT INTO facts VALUES (i, $v)",
            "UPDATE $u SET v = v + 1 WHERE id = 10",
            "i := i + (SELECT count(*) FROM $u)",
            "PERFORM pg_advisory_xact_lock(i)");

    private final Random random;
    private final List<Program> programs = new ArrayList<>();
    private final List<String> setup = new ArrayList<>(SETUP);
    private final boolean onlineDml;
    private int lastValue = 2;

    /** @param pairs whether each migration has two statements that must agree on the time */
    FallbackWorkload(Random random, boolean pairs) {
        this.random = random;
        if (pairs) {
            setup.add("CREATE TABLE bits0 AS SELECT generate_series(0, 15) AS id, 1 AS x");
            setup.add("CREATE TABLE bits1 AS TABLE bits0");
        }
        onlineDml = random.nextBoolean();
        if (random.nextInt(100) == 0) { // A large statement starts a migration by itself, or blocks.
            setup.add("INSERT INTO users SELECT i, 5 FROM generate_series(9000001, 9001100) i");
        }
        programs.add(new Program(isolation(), some(1, 2, pairs ? this::pair : this::migration)));
        for (int writer = 0; writer < WRITERS; writer++) {
            int owner = writer;
            programs.add(new Program(isolation(), some(2, 6, () -> writes(owner))));
        }
    }

    private static String function(String signature, String body) {
        return "CREATE FUNCTION " + signature + " LANGUAGE plpgsql AS 'BEGIN " + body + "; END'";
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
    public boolean onlineDml() {
        return onlineDml;
    }

    @Override
    public boolean mayConflict(Program program) {
        return true;
    }

    @Override
    public boolean startsJobs() {
        return false;
    }

    @Override
    public List<String> contents(UnaryOperator<String> connection) {
        Map<String, Long> dense = new HashMap<>(MigrationSchedule.positions(connection));
        dense.keySet().removeIf(name -> !name.startsWith("dense"));
        List<String> lines = new ArrayList<>();
        dense.forEach((name, position) -> lines.add(name + " " + position));
        for (String table : MigrationSchedule.tables(connection)) {
            Set<String> numbers = new HashSet<>();
            lines.add(table);
            if (table.matches("(first|second)\\d+")) {
                String ones = "SELECT id FROM %s WHERE x = 1 ORDER BY id";
                String other = table.replace("second", "first");
                lines.add(table + " agrees: "
                        + connection.apply(ones.formatted(table)).equals(connection.apply(ones.formatted(other))));
                continue;
            }
            ROW.matcher(connection.apply("SELECT to_jsonb(r)::text FROM " + table + " r"))
                    .results()
                    .forEach(row -> lines.add(table + describe(row.group(), numbers, dense)));
        }
        return lines.stream().sorted().toList();
    }

    /** Returns a row with the properties that its times and numbers have in every execution. */
    private static String describe(String json, Set<String> numbers, Map<String, Long> dense) {
        Map<String, String> row = new TreeMap<>();
        for (Matcher field = FIELD.matcher(json); field.find(); ) {
            row.put(field.group(1), field.group(2));
        }
        row.keySet().removeAll(List.of("tag", "weight"));
        String created = row.remove("created");
        row.replaceAll((column, value) -> {
            if (TIME.matcher(value).matches()) {
                return created != null && OffsetDateTime.parse(value).isBefore(OffsetDateTime.parse(created))
                        ? "before its row"
                        : "time";
            }
            if (column.matches("n\\d*") && !value.equals("null")) {
                long last = dense.getOrDefault("dense" + column.substring(1), Long.MAX_VALUE);
                return numbers.add(column + " " + value) && Long.parseLong(value) <= last ? "number" : "repeats";
            }
            return value;
        });
        return row.toString();
    }

    private <T> List<T> some(int least, int most, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(least, most + 1)).toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String isolation() {
        return random.nextInt(4) > 0 ? "READ COMMITTED" : pick(List.of("REPEATABLE READ", "SERIALIZABLE"));
    }

    private Unit migration() {
        List<String> statements = new ArrayList<>();
        some(0, random.nextInt(3), () -> step(READS)).forEach(statements::addAll);
        for (int steps = random.nextInt(1, 4); steps > 0; steps--) {
            List<String> kind = pick(List.of(
                    READS,
                    COUNTS,
                    TIMES,
                    TIMES,
                    TIMES,
                    NUMBERS,
                    TIES,
                    NUMBERS,
                    SESSION,
                    LATE_FALLBACKS,
                    LATE_FALLBACKS));
            List<String> step = new ArrayList<>(step(kind));
            if (kind == TIES) {
                step.add(0, "ALTER TABLE tags ADD c" + ++lastValue + " int");
            }
            switch (step.contains("SAVEPOINT s") ? -1 : random.nextInt(12)) {
                case 0 -> {
                    step.add(0, "SAVEPOINT s");
                    step.add("ROLLBACK TO s");
                }
                case 1 -> step.add(random.nextInt(step.size() + 1), "SAVEPOINT s");
                case 2 ->
                    step.addAll(
                            random.nextInt(step.size() + 1),
                            List.of("SAVEPOINT failed", "SELECT 1 / 0", MigrationWorkload.RECOVERY));
                default -> {}
            }
            statements.addAll(step);
        }
        // Without DDL that lasts, the transaction would be an ordinary one.
        if (statements.contains("ROLLBACK TO s") || statements.stream().noneMatch(MigrationSchedule::isDdl)) {
            statements.add("CREATE TABLE empty" + ++lastValue + " (id int)");
        }
        return new Unit(statements, true);
    }

    /** Returns a migration with two uses of the time. The locks of the other statements may replace it. */
    private Unit pair() {
        List<String> lock = List.of("ALTER TABLE $t ADD c$v int");
        List<String> statements = new ArrayList<>(random.nextBoolean() ? step(lock) : List.of());
        int number = ++lastValue;
        for (String table : List.of("first", "second")) {
            statements.addAll(step(List.of(pick(POSITIONS)
                    .replace("$copy", "CREATE TABLE $b AS TABLE $s")
                    .replaceAll(
                            "\\$bit\\((at|now\\(\\)|\\(SELECT now\\(\\)\\))\\)",
                            "((extract(microseconds FROM $1)::int >> id) & 1)")
                    .replace("$b", table + number)
                    .replace("$s", "bits" + random.nextInt(2)))));
            statements.addAll(step(lock));
        }
        return new Unit(statements, true);
    }

    private List<String> step(List<String> choices) {
        String script = pick(choices).replace("$pair", pick(PAIRS));
        if (script.contains("$f") || script.contains("f$v")) {
            script = function(
                            "f$v(i int) RETURNS bigint",
                            "IF i " + IS_NEW + " THEN " + pick(EFFECTS) + "; END IF; RETURN i")
                    + " | " + script.replace("$f", "f$v(id)");
        }
        boolean isOrders = random.nextBoolean();
        return List.of(script.replace("$t", isOrders ? "orders" : "users")
                .replace("$u", isOrders ? "users" : "orders")
                .replace("$now", pick(List.of("now()", "localtimestamp", "statement_timestamp()", "'now'")))
                .replace("$v", Integer.toString(++lastValue))
                .split(" \\| "));
    }

    private Unit writes(int owner) {
        boolean inBlock = random.nextInt(3) == 0;
        return new Unit(some(1, inBlock ? 3 : 1, () -> write(owner)), inBlock);
    }

    /** Returns a write. Those on tags change any one row of a group, so they do not depend on the choice among ties. */
    private String write(int owner) {
        String anyTag = "tag = (SELECT " + pick(List.of("min", "max")) + "(tag) FROM tags WHERE v = $owner)";
        return pick(List.of(
                        "INSERT INTO $t (id, v) VALUES ($new, 2)",
                        "INSERT INTO $t (id, v) VALUES ($new, $value)",
                        "INSERT INTO $t (id, v) VALUES ($new, nullif($value % 3, 0))",
                        "UPDATE $t SET v = v + 10 WHERE id = 1$owner",
                        "UPDATE $t SET v = v WHERE id = 1$owner",
                        "UPDATE $t SET v = 1 WHERE id % 10 = $owner AND id < 10000",
                        "DELETE FROM $t WHERE id = 1$owner",
                        "DELETE FROM $t WHERE id % 10 = $owner AND id " + IS_NEW,
                        "INSERT INTO audit (id) VALUES ($new)",
                        "INSERT INTO tags (tag, v, weight) VALUES (" + pick(List.of("", "-")) + "$new, $owner, 0)",
                        "UPDATE tags SET " + pick(List.of("weight = $value", "v = 1$owner")) + " WHERE " + anyTag,
                        "DELETE FROM tags WHERE " + anyTag))
                .replace("$t", pick(List.of("orders", "users")))
                .replace("$new", ++lastValue + "$owner")
                .replace("$owner", Integer.toString(owner))
                .replace("$value", Integer.toString(lastValue));
    }
}
