package org.tarndb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.storage.error.Plurals;

/** A PostgreSQL database. Tarn reads the definitions that PostgreSQL prints, and the text form of its values. */
final class PostgresSource extends Source {
    private static final long FETCH_BYTES = 8 << 20;

    /** The queries that start every catalog query. They select the objects that belong to the user. */
    private static final String USER_OBJECTS = """
            WITH member AS (SELECT objid FROM pg_depend WHERE deptype = 'e'),
            namespace AS (SELECT * FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema'),
            relation AS (
                SELECT *, oid::regclass AS name FROM pg_class
                WHERE relnamespace IN (SELECT oid FROM namespace) AND oid NOT IN (TABLE member)),
            type AS (
                SELECT *, format_type(oid, NULL) AS name FROM pg_type
                WHERE typnamespace IN (SELECT oid FROM namespace) AND oid NOT IN (TABLE member)),
            routine AS (
                SELECT *, oid::regprocedure AS name FROM pg_proc
                WHERE pronamespace IN (SELECT oid FROM namespace) AND oid NOT IN (TABLE member)
                    AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'i')),
            attribute AS (
                SELECT a.*, format_type(atttypid, atttypmod) AS type, pg_get_expr(adbin, adrelid) AS expression,
                    (SELECT format(' COLLATE %s.%I', collnamespace::regnamespace, collname) FROM pg_collation
                     WHERE oid = attcollation AND oid <> typcollation) AS collation_clause
                FROM pg_attribute a JOIN pg_type t ON t.oid = atttypid
                LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
                WHERE attnum > 0 AND NOT attisdropped),
            sequence AS (
                SELECT r.name, deptype, refobjid::regclass AS owner, attname, attidentity, seqtypid,
                    format('START %s INCREMENT %s MINVALUE %s MAXVALUE %s CACHE %s %s', seqstart, seqincrement, seqmin,
                        seqmax, seqcache, CASE WHEN seqcycle THEN 'CYCLE' END) AS options
                FROM pg_sequence JOIN relation r ON r.oid = seqrelid
                LEFT JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND refobjsubid > 0
                LEFT JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid)
            """;

    PostgresSource(Connection connection) throws SQLException {
        super(connection);
        if (connection.getMetaData().getDatabaseMajorVersion() < 12) {
            throw new SQLException("the source must be PostgreSQL 12 or later", "0A000");
        }
        // An empty path qualifies all names. Without row security, a query fails instead of omitting rows.
        execute("""
                SET search_path = ''; SET row_security = off; SET TIME ZONE 'UTC'; SET intervalstyle = postgres;
                SET extra_float_digits = 3; SET bytea_output = hex; SET standard_conforming_strings = on;
                SET statement_timeout = 0; SET idle_in_transaction_session_timeout = 0; SET jit = off""");
        List<String[]> tables = catalog("SELECT name FROM relation WHERE relkind IN ('r', 'p')");
        connection.setAutoCommit(false);
        execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
        // TRUNCATE and table rewrites ignore snapshots, so the locks precede the first query.
        for (String[] table : tables) {
            execute("LOCK TABLE ONLY " + table[0] + " IN ACCESS SHARE MODE");
        }
    }

    private List<String[]> catalog(String sql, String... parameters) throws SQLException {
        return query(USER_OBJECTS + sql, parameters);
    }

    @Override
    List<Step> before() throws SQLException {
        return steps("postgresql-before.sql");
    }

    @Override
    List<Table> tables() throws SQLException {
        List<Table> tables = new ArrayList<>();
        for (String[] row : catalog("""
                SELECT r.oid, name, 'PARTITION BY ' || pg_get_partkeydef(r.oid),
                    (SELECT format('CONSTRAINT %I %s', conname, pg_get_constraintdef(oid)) FROM pg_constraint
                     WHERE conrelid = r.oid AND contype = 'p'),
                    pg_relation_size(nullif(reltoastrelid, 0)) > 0
                FROM relation r WHERE relkind IN ('r', 'p') ORDER BY r.oid""")) {
            Table table = new Table("ONLY " + row[1], row[1]);
            table.partitioning = row[2];
            table.primaryKey = row[3];
            if (row[4].equals("t")) {
                // The driver keeps a whole fetch in memory.
                String longest = query(
                                "SELECT coalesce(max(octet_length(ROW(t.*)::text)), 1) FROM " + table.sourceName + " t")
                        .get(0)[0];
                table.fetchSize = (int) Math.max(1, Math.min(table.fetchSize, FETCH_BYTES / Long.parseLong(longest)));
            }
            addColumns(table, row[0]);
            tables.add(table);
        }
        return tables;
    }

    private void addColumns(Table table, String oid) throws SQLException {
        for (String[] row : catalog("""
                SELECT quote_ident(attname), type, collation_clause,
                    attnotnull AND NOT EXISTS (SELECT FROM pg_constraint
                        WHERE conrelid = attrelid AND contype = 'n' AND conkey[1] = attnum AND NOT convalidated),
                    CASE WHEN attgenerated <> '' THEN format('GENERATED ALWAYS AS (%s) %s', expression,
                        CASE attgenerated WHEN 's' THEN 'STORED' ELSE 'VIRTUAL' END) END
                FROM attribute WHERE attrelid = ?::oid ORDER BY attnum""", oid)) {
            List<Mapping> mappings = List.of(
                    Mapping.TEXT.as(row[1] + row[2]),
                    row[2].isEmpty()
                            ? Mapping.TEXT.reported()
                            : Mapping.TEXT.as(row[1]).reporting("stored with the default collation"),
                    Mapping.TEXT.reported());
            Column column = new Column(row[0], row[0], ResultSet::getString, mappings);
            column.notNull = row[3].equals("t");
            column.generation = row[4];
            table.columns.add(column);
        }
    }

    @Override
    void copyOtherData(Target target, Monitor monitor) throws SQLException {
        long count = LargeObjectCopier.copy(connection, target.connection, monitor);
        if (count > 0) {
            monitor.report("copied and verified " + Plurals.count(count, "large object"));
        }
    }

    @Override
    List<Step> after() throws SQLException {
        List<Step> steps = steps("postgresql-after.sql");
        for (String[] sequence : catalog("SELECT name FROM sequence")) {
            String[] position = query("SELECT last_value, is_called::text FROM " + sequence[0])
                    .get(0);
            steps.add(new Step(
                    "position of sequence " + sequence[0],
                    "SELECT setval(" + Tokens.literal(sequence[0]) + ", " + position[0] + ", " + position[1] + ")"));
        }
        return steps;
    }

    /** Runs the queries of a resource. Each row has an object and its definition, or null if it is not imported. */
    private List<Step> steps(String resource) throws SQLException {
        List<Step> steps = new ArrayList<>();
        try (InputStream in = Objects.requireNonNull(PostgresSource.class.getResourceAsStream(resource))) {
            for (String sql : new String(in.readAllBytes(), UTF_8).split(";\\s*\\n", 0)) {
                catalog(sql).forEach(row -> steps.add(new Step(row[0], row[1].isEmpty() ? null : row[1])));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return steps;
    }
}
