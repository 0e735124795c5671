package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.txn.lock.LockMode;

/**
 * Tests of invariant M1: each kind of DDL excludes at least the writers that it excludes in PostgreSQL. The file {@code
 * statements.txt} lists the statements with the locks in PostgreSQL's {@code pg_locks}. The extended tier reads these
 * again from the server, and {@code -Drecord=true} rewrites the file.
 */
class DdlLocksTest {
    private static final Path SCHEMA = Path.of("src/test/locks/schema.sql");
    private static final Path STATEMENTS = Path.of("src/test/locks/statements.txt");
    private static final String SEPARATOR = " --> ";

    /** The existing relations by OID. An index stands for its table. */
    private static final String RELATIONS = """
            SELECT c.oid::text, coalesce(t.relname, c.relname)::text, (t.oid IS NOT NULL)::text
            FROM pg_class c LEFT JOIN pg_index i ON i.indexrelid = c.oid LEFT JOIN pg_class t ON t.oid = i.indrelid
            WHERE c.relkind <> 'c' AND c.relnamespace::regnamespace::text IN ('public', 'other')""";

    private static final String LOCKS =
            "SELECT relation::text, mode FROM pg_locks WHERE locktype = 'relation' AND pid = pg_backend_pid()";

    /** The statements that are not DDL, do not exist in PostgreSQL, or cannot affect a table in a transaction. */
    private static final Set<String> EXEMPT = Set.of("""
            AlterDatabase AlterJob AlterPublication AlterUserSetting Analyze Backup CallProcedure CheckTable Checkpoint
            ChangePublication
            Close CommentOnShared Commit Copy CreateDatabase CreatePublication CreateTableAsExecute CreateTag Deallocate
            Declare Delete Discard DoBlock DropDatabase DropPublication DropTag Execute ExpireSnapshots Explain Fetch
            Insert Listen LockTables Merge Notify OnlineDml Prepare PublishTables Query ReindexAll ReleaseSavepoint
            Rollback Savepoint SetConstraints SetDatabase SetSchema SetTransaction SetVariable ShowCatalog
            ShowSnapshots ShowVariable Shutdown StartTransaction Unlisten Update WithStatement
            AlterLargeObject ChangeLargeObjectPrivileges CommentOnLargeObject CreateOperator""".split("\\s+"));

    private interface Session {
        List<List<String>> run(String sql) throws SQLException;
    }

    /** Returns the recorded locks of each statement, by relation name. */
    private static Map<String, Map<String, LockMode>> recorded() throws IOException {
        Map<String, Map<String, LockMode>> statements = new LinkedHashMap<>();
        for (String line : Files.readAllLines(STATEMENTS)) {
            String[] parts = line.split(SEPARATOR, 2);
            statements.put(
                    parts[0],
                    Stream.of(parts)
                            .skip(1)
                            .flatMap(locks -> Stream.of(locks.split(", ")))
                            .map(lock -> lock.split(" ", 2))
                            .collect(Collectors.toMap(
                                    lock -> lock[0], lock -> LockMode.valueOf(lock[1].replace(' ', '_')))));
        }
        return statements;
    }

    /** Runs each statement in a transaction of its own, and returns its strongest locks that exclude writers. */
    private static Map<String, Map<String, LockMode>> observe(Session session, Runnable beforeReading)
            throws IOException, SQLException {
        for (String sql : Files.readAllLines(SCHEMA)) {
            session.run(sql);
        }
        Map<String, List<String>> relations = new HashMap<>();
        session.run(RELATIONS).forEach(row -> relations.put(row.get(0), row));
        Map<String, Map<String, LockMode>> statements = new LinkedHashMap<>();
        for (String sql : recorded().keySet()) {
            session.run("BEGIN");
            session.run(sql);
            beforeReading.run();
            Map<String, LockMode> locks = new TreeMap<>();
            for (List<String> lock : session.run(LOCKS)) {
                List<String> relation = relations.get(lock.get(0));
                LockMode mode = LockMode.valueOf(lock.get(1)
                        .replaceAll("Lock$", "")
                        .replaceAll("(?<=.)(?=[A-Z])", "_")
                        .toUpperCase(Locale.ROOT));
                if (relation != null && mode.excludesWriters()) {
                    // A lock on an index stops the writers of its table, but not a statement that only reads it.
                    locks.merge(
                            relation.get(1),
                            relation.get(2).equals("true") ? LockMode.SHARE : mode,
                            (first, second) -> first.covers(second) ? first : second);
                }
            }
            session.run("ROLLBACK");
            statements.put(sql, locks);
        }
        return statements;
    }

    /** Under {@code online_ddl}, the locks are read after the cut-over. */
    @ParameterizedTest
    @ValueSource(strings = {"off", "prefer"})
    void excludesTheWritersThatPostgresExcludes(String onlineDdl) throws IOException, SQLException {
        try (InMemoryDatabase db = new InMemoryDatabase();
                Client client = db.connect()) {
            client.run("SET online_ddl = " + onlineDdl);
            Map<String, Map<String, LockMode>> actual = observe(
                    sql -> sql.startsWith("SELECT")
                            ? client.rows(sql).stream()
                                    .map(row ->
                                            row.stream().map(String::valueOf).toList())
                                    .toList()
                            : List.of(List.of(Long.toString(client.run(sql)))),
                    () -> client.session().transaction().current().migrations().cutOver(Cancellation.never()));
            List<String> missing = new ArrayList<>();
            recorded()
                    .forEach((sql, locks) -> locks.forEach((relation, mode) -> {
                        LockMode held = Objects.requireNonNull(actual.get(sql)).get(relation);
                        if (held == null || !held.covers(mode)) {
                            missing.add(sql + " has " + held + " instead of " + mode + " on " + relation + "\n");
                        }
                    }));
            assertEquals(List.of(), missing);
        }
    }

    @Test
    @Tag("interop")
    void recordedLocksAreThoseOfPostgres() throws IOException, SQLException {
        try (Connection admin = DriverManager.getConnection(PostgresServer.url());
                Statement server = admin.createStatement()) {
            server.execute("CREATE DATABASE ddl_locks");
            try (Connection connection =
                            DriverManager.getConnection(PostgresServer.url().replace("/postgres?", "/ddl_locks?"));
                    Statement statement = connection.createStatement()) {
                Map<String, Map<String, LockMode>> actual = observe(sql -> rowsOf(statement, sql), () -> {});
                if (Boolean.getBoolean("record")) {
                    Files.write(
                            STATEMENTS,
                            actual.entrySet().stream().map(DdlLocksTest::format).toList());
                }
                assertEquals(recorded(), actual);
            } finally {
                server.execute("DROP DATABASE ddl_locks");
                server.execute("DROP ROLE IF EXISTS lock_owner");
            }
        }
    }

    private static String format(Map.Entry<String, Map<String, LockMode>> statement) {
        return statement.getKey()
                + (statement.getValue().isEmpty() ? "" : SEPARATOR)
                + statement.getValue().entrySet().stream()
                        .map(lock -> lock.getKey() + " " + lock.getValue())
                        .collect(Collectors.joining(", "));
    }

    private static List<List<String>> rowsOf(Statement statement, String sql) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        for (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
                result != null && result.next(); ) {
            List<String> row = new ArrayList<>();
            while (row.size() < result.getMetaData().getColumnCount()) {
                row.add(result.getString(row.size() + 1));
            }
            rows.add(row);
        }
        return rows;
    }

    /** A new kind of statement must be added to the file, or be exempt. */
    @Test
    void coversEveryKindOfDdl() throws IOException {
        Set<Class<?>> covered = new HashSet<>();
        for (String sql : recorded().keySet()) {
            Object statement = new SqlParser().parse(sql);
            covered.add(statement.getClass());
            if (statement instanceof AlterTable alter) {
                alter.actions().forEach(action -> covered.add(action.getClass()));
            }
        }
        assertEquals(
                List.of(),
                Stream.concat(statementKinds(), implementations(AlterTableAction.class))
                        .filter(kind -> !covered.contains(kind))
                        .map(Class::getSimpleName)
                        .filter(name -> !EXEMPT.contains(name))
                        .sorted()
                        .toList());
    }

    private static Stream<Class<?>> statementKinds() {
        return new ClassFileImporter()
                .importPackages("org.tarndb.parser").stream()
                        .filter(type -> type.isAssignableTo(org.tarndb.parser.ast.statement.Statement.class))
                        .<Class<?>>map(JavaClass::reflect)
                        .filter(StatementTable::contains);
    }

    private static Stream<Class<?>> implementations(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(DdlLocksTest::implementations)
                : Stream.of(type);
    }
}
