package org.tarndb.planner.session;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeOids;

/** The prepared statements of a session, which SQL and the protocol share. Not thread-safe. */
final class NamedStatements {
    private record Origin(String sql, Instant time, boolean fromSql) {}

    private final RetainedMemory.Account retained;
    private final Clock clock;
    private final Map<String, DefaultNamedStatement> statements = new HashMap<>();
    private final Map<DefaultNamedStatement, Origin> origins = new IdentityHashMap<>();

    NamedStatements(RetainedMemory.Account retained, Clock clock) {
        this.retained = retained;
        this.clock = clock;
    }

    void add(String name, DefaultNamedStatement statement, String sql, boolean fromSql) {
        if (name.isEmpty()) {
            closeStatement(name);
        } else if (statements.containsKey(name)) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_PREPARED_STATEMENT, "prepared statement \"" + name + "\" already exists");
        }
        retained.reserve(name, statement, statement.footprint());
        statements.put(name, statement);
        if (!name.isEmpty()) {
            origins.put(statement, new Origin(sql, clock.now(), fromSql));
        }
    }

    List<SessionServices.Prepared> listStatements() {
        List<SessionServices.Prepared> list = new ArrayList<>();
        statements.forEach((name, statement) -> {
            Origin origin = origins.get(statement);
            if (origin != null) {
                list.add(new SessionServices.Prepared(
                        name,
                        origin.sql,
                        origin.time,
                        origin.fromSql,
                        IntStream.range(0, statement.parameterTypes().size())
                                .mapToObj(i -> (long) statement.parameterOid(i))
                                .toList(),
                        !statement.returnsRows()
                                ? null
                                : statement.columns().stream()
                                        .map(column -> column.domain() == null
                                                ? TypeOids.of(column.type())
                                                : column.domain().oid())
                                        .toList(),
                        statement.genericPlans,
                        statement.customPlans));
            }
        });
        return list;
    }

    DefaultNamedStatement statement(String name) {
        DefaultNamedStatement statement = statements.get(name);
        if (statement == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_PREPARED_STATEMENT, "prepared statement \"" + name + "\" does not exist");
        }
        return statement;
    }

    void closeStatement(String name) {
        DefaultNamedStatement statement = statements.remove(name);
        if (statement != null) {
            origins.remove(statement);
            retained.release(name, statement);
        }
    }

    void discardLiterals() {
        statements.values().stream()
                .map(DefaultNamedStatement::prepared)
                .filter(Objects::nonNull)
                .forEach(DefaultPreparedSql::discardLiterals);
    }

    void closeNamedStatements() {
        for (String name : List.copyOf(statements.keySet())) {
            if (!name.isEmpty()) {
                closeStatement(name);
            }
        }
    }

    void close() {
        closeStatement("");
        closeNamedStatements();
    }
}
