package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.tarndb.jdbc.Sql.run;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares every {@code supports} method of {@link DatabaseMetaData} with an attempt to use the feature. */
class CapabilitiesTest {
    /** Features and SQL that succeeds if they are supported, or for those marked with "!" if they are not. */
    private static final String SQL_PROBES = """
            AlterTableWithAddColumn: ALTER TABLE t ADD c int
            AlterTableWithDropColumn: ALTER TABLE t DROP b
            CatalogsInDataManipulation: DELETE FROM tarn.public.t
            CatalogsInIndexDefinitions: CREATE INDEX ON tarn.public.t (b)
            CatalogsInPrivilegeDefinitions: GRANT SELECT ON tarn.public.t TO PUBLIC
            CatalogsInProcedureCalls: {call tarn.pg_catalog.pi()}
            CatalogsInTableDefinitions: CREATE TABLE tarn.public.u (a int)
            ColumnAliasing TableCorrelationNames: SELECT x.a AS c FROM t x
            !DifferentTableCorrelationNames: SELECT * FROM t t
            Convert: SELECT {fn CONVERT(a, SQL_VARCHAR)} FROM t
            CorrelatedSubqueries SubqueriesInExists: SELECT 1 FROM t x WHERE EXISTS (SELECT 1 FROM t WHERE a = x.b)
            SubqueriesInComparisons SubqueriesInIns: SELECT 1 = (SELECT a FROM t), 1 IN (SELECT a FROM t)
            SubqueriesInQuantifieds: SELECT 1 > ALL (SELECT a FROM t)
            DataDefinitionAndDataManipulationTransactions: BEGIN; DELETE FROM t; DROP TABLE t; ROLLBACK; TABLE t
            Transactions !DataManipulationTransactionsOnly: BEGIN; DROP TABLE t; ROLLBACK; TABLE t
            Savepoints: BEGIN; SAVEPOINT s; DROP TABLE t; ROLLBACK TO s; TABLE t
            ExpressionsInOrderBy OrderByUnrelated: SELECT a FROM t ORDER BY b + 1
            OuterJoins LimitedOuterJoins FullOuterJoins: SELECT 1 FROM {oj t FULL JOIN t x ON t.a = x.b}
            GroupBy GroupByBeyondSelect GroupByUnrelated: SELECT a FROM t GROUP BY a, b
            IntegrityEnhancementFacility: CREATE TABLE u (a int DEFAULT 1 REFERENCES t CHECK (a > 0))
            NonNullableColumns: ALTER TABLE t ALTER b SET NOT NULL
            LikeEscapeClause: SELECT 'a' LIKE '!%' {escape '!'}
            MinimumSQLGrammar: INSERT INTO t VALUES (1, 2); UPDATE t SET b = 3; SELECT DISTINCT a FROM t; DROP TABLE t
            MixedCaseIdentifiers: CREATE TABLE T (a int)
            MixedCaseQuotedIdentifiers: CREATE TABLE "T" (a int)
            PositionedDelete: INSERT INTO t VALUES (1); BEGIN; DECLARE c CURSOR FOR TABLE t; MOVE c; DELETE FROM t WHERE CURRENT OF c
            PositionedUpdate ExtendedSQLGrammar: INSERT INTO t VALUES (1); BEGIN; DECLARE c CURSOR FOR TABLE t; MOVE c; UPDATE t SET b = 1 WHERE CURRENT OF c
            ANSI92EntryLevelSQL CoreSQLGrammar: CREATE VIEW v AS SELECT * FROM t WITH CHECK OPTION
            ANSI92IntermediateSQL ANSI92FullSQL: BEGIN; DECLARE c SCROLL CURSOR FOR TABLE t
            RefCursors: SELECT NULL::refcursor
            SchemasInDataManipulation: DELETE FROM public.t
            SchemasInIndexDefinitions: CREATE INDEX ON public.t (b)
            SchemasInPrivilegeDefinitions: GRANT SELECT ON public.t TO PUBLIC
            SchemasInProcedureCalls StoredFunctionsUsingCallSyntax: {call pg_catalog.pi()}
            SchemasInTableDefinitions: CREATE TABLE public.u (a int)
            SelectForUpdate: SELECT * FROM t FOR UPDATE
            StoredProcedures: CREATE PROCEDURE p() LANGUAGE SQL AS 'SELECT 1'
            Union UnionAll: TABLE t UNION TABLE t UNION ALL TABLE t
            """;

    private interface Probe {
        boolean works(Connection connection) throws SQLException;
    }

    private static boolean works(Probe probe) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:capabilities;keep_open=false")) {
            run(connection, "CREATE TABLE t (a int PRIMARY KEY, b int)");
            try {
                return probe.works(connection);
            } catch (SQLException e) {
                assertNotEquals("XX000", e.getSQLState());
                return false;
            }
        }
    }

    private static Map<String, Probe> apiProbes() {
        return Map.of(
                "BatchUpdates",
                        c -> {
                            Statement s = c.createStatement();
                            s.addBatch("DELETE FROM t");
                            return s.executeBatch().length == 1;
                        },
                "GetGeneratedKeys",
                        c -> {
                            Statement s = c.createStatement();
                            s.execute("INSERT INTO t VALUES (1)", new int[] {1});
                            return s.getGeneratedKeys().next();
                        },
                "MultipleResultSets MultipleOpenResults",
                        c -> {
                            Statement s = c.createStatement();
                            s.execute("SELECT 1; SELECT 2");
                            ResultSet first = s.getResultSet();
                            return s.getMoreResults(Statement.KEEP_CURRENT_RESULT) && first.next();
                        },
                "MultipleTransactions",
                        c -> {
                            try (Connection other =
                                    DriverManager.getConnection(c.getMetaData().getURL())) {
                                run(other, "BEGIN; INSERT INTO t VALUES (1)");
                                return run(c, "INSERT INTO t VALUES (2)") == 1;
                            }
                        },
                "NamedParameters",
                        c -> {
                            c.prepareCall("{call pg_sleep(?)}").setInt("seconds", 0);
                            return true;
                        },
                "OpenCursorsAcrossCommit OpenStatementsAcrossCommit", c -> survives(c, "COMMIT"),
                "OpenCursorsAcrossRollback OpenStatementsAcrossRollback", c -> survives(c, "ROLLBACK"),
                "Sharding", c -> new TarnDataSource().createShardingKeyBuilder() != null,
                "StatementPooling",
                        c -> {
                            Statement first = c.prepareStatement("TABLE t");
                            first.close();
                            return c.prepareStatement("TABLE t") == first;
                        });
    }

    private static boolean survives(Connection connection, String end) throws SQLException {
        connection.setAutoCommit(false);
        ResultSet rows = connection.createStatement().executeQuery("SELECT 1");
        run(connection, end);
        return !rows.isClosed() && rows.next();
    }

    @Test
    void answersMatchBehavior() throws Exception {
        Map<String, Probe> probes = new HashMap<>(apiProbes());
        SQL_PROBES
                .lines()
                .map(line -> line.split(": ", 2))
                .forEach(parts -> probes.put(parts[0], c -> {
                    c.createStatement().execute(parts[1]);
                    return true;
                }));
        Map<String, Boolean> observed = new HashMap<>();
        for (Map.Entry<String, Probe> probe : probes.entrySet()) {
            boolean works = works(probe.getValue());
            for (String name : probe.getKey().split(" ", -1)) {
                observed.put("supports" + name.replace("!", ""), works != name.startsWith("!"));
            }
        }
        List<String> wrong = new ArrayList<>();
        try (Connection connection = Sql.connect()) {
            for (Method method : DatabaseMetaData.class.getMethods()) {
                if (method.getName().startsWith("supports")
                        && method.getParameterCount() == 0
                        && !Objects.equals(observed.get(method.getName()), method.invoke(connection.getMetaData()))) {
                    wrong.add(method.getName());
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void optionsMatchBehavior() throws SQLException {
        try (Connection connection = Sql.connect()) {
            DatabaseMetaData metadata = connection.getMetaData();
            for (int type : List.of(
                    ResultSet.TYPE_FORWARD_ONLY, ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.TYPE_SCROLL_SENSITIVE)) {
                for (int concurrency : List.of(ResultSet.CONCUR_READ_ONLY, ResultSet.CONCUR_UPDATABLE)) {
                    ResultSet rows =
                            connection.createStatement(type, concurrency).executeQuery("SELECT 1");
                    assertEquals(rows.getType() == type, metadata.supportsResultSetType(type));
                    assertEquals(
                            rows.getType() == type && rows.getConcurrency() == concurrency,
                            metadata.supportsResultSetConcurrency(type, concurrency));
                }
            }
            for (int option : List.of(0, 1, 2, 3, 4, 8)) {
                assertEquals(
                        works(c -> {
                            c.setTransactionIsolation(option);
                            return c.getTransactionIsolation() >= option;
                        }),
                        metadata.supportsTransactionIsolationLevel(option));
                assertEquals(
                        works(c -> {
                            c.setHoldability(option);
                            return survives(c, "COMMIT") == (option == ResultSet.HOLD_CURSORS_OVER_COMMIT);
                        }),
                        metadata.supportsResultSetHoldability(option));
            }
        }
    }

    @Test
    @Tag("slow")
    void conversionsMatchBehavior() throws SQLException {
        try (Connection connection = Sql.connect()) {
            List<String> wrong = new ArrayList<>();
            for (JDBCType from : JDBCType.values()) {
                for (JDBCType to : JDBCType.values()) {
                    boolean works = works(c -> c.createStatement()
                            .execute("SELECT {fn CONVERT({fn CONVERT(NULL, " + from + ")}, " + to + ")}"));
                    if (works
                            != connection
                                    .getMetaData()
                                    .supportsConvert(from.getVendorTypeNumber(), to.getVendorTypeNumber())) {
                        wrong.add(from + " to " + to);
                    }
                }
            }
            assertEquals(List.of(), wrong);
        }
    }
}
