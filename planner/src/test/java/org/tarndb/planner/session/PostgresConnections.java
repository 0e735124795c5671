package org.tarndb.planner.session;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.postgresql.PGConnection;
import org.tarndb.storage.testkit.PostgresServer;

/** Connections to an empty schema on PostgreSQL, which take turns. Outcomes have the form of {@link Client#outcome}. */
final class PostgresConnections implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Object, Connection> connections = new HashMap<>();
    private final Map<Object, CompletableFuture<?>> lastTurns = new HashMap<>();
    private final Connection observer = connect();

    PostgresConnections() {
        outcome("DROP SCHEMA IF EXISTS schedule CASCADE; CREATE SCHEMA schedule");
        outcome(NestingFunctions.PLPGSQL);
    }

    private static Connection connect() {
        try {
            return DriverManager.getConnection(PostgresServer.url() + "&currentSchema=schedule&preferQueryMode=simple");
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Queues an action on a connection, and returns when every connection is idle or waits for a lock. */
    <T> CompletableFuture<T> turn(Object name, Function<UnaryOperator<String>, T> action) {
        Connection connection = connections.computeIfAbsent(name, absent -> connect());
        CompletableFuture<T> turn = lastTurns
                .getOrDefault(name, CompletableFuture.completedFuture(""))
                .thenApplyAsync(previous -> action.apply(sql -> outcome(connection, sql)), threads);
        lastTurns.put(name, turn);
        while (!isSettled()) {
            Thread.yield();
        }
        return turn;
    }

    /** Treats two connections that block each other as running, because PostgreSQL will abort one of them. */
    private boolean isSettled() {
        StringBuilder query = new StringBuilder("SELECT (true");
        connections.forEach((name, connection) -> {
            if (!lastTurns
                    .getOrDefault(name, CompletableFuture.completedFuture(""))
                    .isDone()) {
                query.append((" AND EXISTS (SELECT FROM unnest(pg_blocking_pids(%s)) AS blocker"
                                + " WHERE %<s <> ALL (pg_blocking_pids(blocker)))")
                        .formatted(((PGConnection) connection).getBackendPID()));
            }
        });
        return outcome(query + ")::text").equals("[[true]]");
    }

    /** Runs a statement on a separate connection. */
    String outcome(String sql) {
        return outcome(observer, sql);
    }

    private static String outcome(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return Integer.toString(statement.getUpdateCount());
            }
            List<List<String>> rows = new ArrayList<>();
            for (ResultSet result = statement.getResultSet(); result.next(); ) {
                List<String> row = new ArrayList<>();
                while (row.size() < result.getMetaData().getColumnCount()) {
                    row.add(result.getString(row.size() + 1));
                }
                rows.add(row);
            }
            return rows.toString();
        } catch (SQLException e) {
            return Client.ERROR + e.getSQLState();
        }
    }

    @Override
    public void close() throws SQLException {
        threads.shutdownNow();
        observer.close();
        for (Connection connection : connections.values()) {
            connection.close();
        }
    }
}
