package org.tarndb.planner.session;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.planner.prepare.RetainedMemory.Footprint;
import org.tarndb.planner.session.DefaultPortal.Lifetime;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeOids;

/**
 * The named statements and portals of a session, which SQL and the protocol share. An unnamed one replaces its
 * predecessor. Not thread-safe.
 */
final class SessionObjects {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final long ENTRY_BYTES = 1024;

    /** Smaller unnamed objects are not counted, so ordinary queries do not contend for the shared counter. */
    private static final long MIN_UNNAMED_BYTES = 64 << 10;

    /** The command that created a named object, and the number of portals created by then. */
    private record Origin(String sql, Instant time, boolean fromSql, long number) {}

    private final Map<String, DefaultNamedStatement> statements = new HashMap<>();
    private final Map<String, DefaultPortal> portals = new HashMap<>();
    private @Nullable DefaultPortal unnamedPortal;

    /** The plans of the queries that routines are reading row by row, as in a FOR loop. */
    private final Map<Rows, PlannedStatement> loops = new IdentityHashMap<>(2);

    private final RetainedMemory.Account retained;
    private final IdentityHashMap<Object, Footprint> reservations = new IdentityHashMap<>();
    private final Clock clock;
    private final LargeObjectDescriptors largeObjects = new LargeObjectDescriptors();
    private final IdentityHashMap<Object, Origin> origins = new IdentityHashMap<>();
    private long namedBytes;
    private long lastPortalNumber;
    private long lastGeneratedName;
    /** The number of the newest portal that {@link #withOwnPortals} protects, or -1. */
    private long lastProtectedNumber = -1;

    SessionObjects(RetainedMemory.Account retained, Clock clock) {
        this.clock = clock;
        this.retained = retained;
    }

    void add(String name, DefaultNamedStatement statement, String sql, boolean fromSql) {
        if (name.isEmpty()) {
            closeStatement(name);
        } else if (statements.containsKey(name)) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_PREPARED_STATEMENT, "prepared statement \"" + name + "\" already exists");
        }
        reserve(name, statement, statement.footprint());
        statements.put(name, statement);
        if (!name.isEmpty()) {
            origins.put(statement, new Origin(sql, clock.now(), fromSql, lastPortalNumber));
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

    List<SessionServices.Cursor> listCursors() {
        List<SessionServices.Cursor> list = new ArrayList<>();
        portals.forEach((name, portal) -> {
            Origin origin = Objects.requireNonNull(origins.get(portal));
            list.add(new SessionServices.Cursor(
                    name,
                    origin.sql,
                    origin.time,
                    portal.lifetime() != Lifetime.UNTIL_TRANSACTION_END,
                    origin.fromSql && portal.isBinary(0),
                    portal.isScrollable()));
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
            release(name, statement);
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

    void add(String name, DefaultPortal portal, String sql, boolean fromSql) {
        if (name.isEmpty()) {
            closePortal(name);
            reserve(name, portal, portal.footprint());
            unnamedPortal = portal;
            return;
        }
        if (portals.containsKey(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_CURSOR, "cursor \"" + name + "\" already exists");
        }
        reserve(name, portal, portal.footprint());
        Object batches = new Object();
        portal.reportBatchesTo(bytes -> {
            release(name, batches);
            if (bytes > 0) {
                reserve(name, batches, new Footprint(bytes, null, 0));
            }
        });
        portals.put(name, portal);
        origins.put(portal, new Origin(sql, clock.now(), fromSql, ++lastPortalNumber));
    }

    DefaultPortal portal(String name) {
        DefaultPortal portal = name.isEmpty() ? unnamedPortal : portals.get(name);
        if (portal == null) {
            throw new TarnException(ErrorCode.UNDEFINED_CURSOR, "cursor \"" + name + "\" does not exist");
        }
        if (isProtected(portal)) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE,
                    "cannot use cursor \"" + name + "\" within security-restricted operation");
        }
        return portal;
    }

    /** Runs a security-restricted operation, which can neither use the existing cursors nor leave one open. */
    void withOwnPortals(Runnable action) {
        long outer = lastProtectedNumber;
        long last = lastPortalNumber;
        lastProtectedNumber = last;
        try {
            action.run();
        } finally {
            lastProtectedNumber = outer;
            if (lastPortalNumber != last) {
                closePortalsAfter(last);
            }
        }
    }

    private boolean isProtected(DefaultPortal portal) {
        return lastProtectedNumber >= 0 && !isOpenedAfter(portal, lastProtectedNumber);
    }

    boolean isOpen(String name, DefaultPortal portal) {
        return portals.get(name) == portal;
    }

    /** Returns a view of a routine's query, which counts as an open cursor until it is closed. */
    Rows asLoop(Rows rows, PlannedStatement query) {
        loops.put(rows, query);
        return new ForwardingRows(rows) {
            @Override
            public boolean next() {
                return rows.next();
            }

            @Override
            public void close() {
                loops.remove(rows);
                rows.close();
            }
        };
    }

    /** Returns whether an open cursor or loop reads a table. As in PostgreSQL, it does even after its last row. */
    boolean usesTable(long id) {
        return (!portals.isEmpty() && portals.values().stream().anyMatch(portal -> portal.usesTable(id)))
                || (!loops.isEmpty() && loops.values().stream().anyMatch(query -> query.usesTable(id)));
    }

    LargeObjectDescriptors largeObjects() {
        return largeObjects;
    }

    /** Numbers something that closes with the portals that are opened at this point. */
    long nextPortalNumber() {
        return ++lastPortalNumber;
    }

    /** Returns an unused name for a cursor that a routine opens. */
    String newPortalName() {
        String name;
        do {
            name = "<unnamed portal " + ++lastGeneratedName + ">";
        } while (portals.containsKey(name));
        return name;
    }

    void closePortal(String name) {
        DefaultPortal portal = name.isEmpty() ? unnamedPortal : portals.remove(name);
        if (portal == null) {
            return;
        }
        if (name.isEmpty()) {
            unnamedPortal = null;
        }
        release(name, portal);
        portal.close();
    }

    /** Executes CLOSE, which a cursor's own query must not do. */
    void closeCursor(String name) {
        if (portal(name).isActive()) {
            throw new TarnException(ErrorCode.INVALID_CURSOR_STATE, "cannot drop active portal \"" + name + "\"");
        }
        closePortal(name);
    }

    /** Closes the portals that are not computing rows. */
    void closePortals() {
        if (unnamedPortal != null && !unnamedPortal.isActive() && !isProtected(unnamedPortal)) {
            closePortal("");
        }
        Map.copyOf(portals).forEach((name, portal) -> {
            if (!portal.isActive() && !isProtected(portal)) {
                closePortal(name);
            }
        });
    }

    /** Returns the number of the newest named portal, for {@link #closePortalsAfter}. */
    long lastPortalNumber() {
        return lastPortalNumber;
    }

    boolean isOpenedAfter(DefaultPortal portal, long number) {
        Origin origin = origins.get(portal);
        return origin != null && origin.number > number;
    }

    void closePortalsAfter(long number) {
        largeObjects.closeAfter(number);
        for (var portal : Map.copyOf(portals).entrySet()) {
            if (isOpenedAfter(portal.getValue(), number)) { // Closing one portal can close another.
                closePortal(portal.getKey());
            }
        }
    }

    /** Computes the remaining rows of the new cursors WITH HOLD, and returns whether there were any. */
    boolean bufferHeldCursors(UnaryOperator<Rows> materialize, Cancellation cancellation) {
        if (portals.isEmpty()) {
            return false;
        }
        boolean found = false;
        for (DefaultPortal portal : List.copyOf(portals.values())) { // A query can open and close cursors.
            if (portal.lifetime() == Lifetime.UNTIL_ROLLBACK && !portal.isBuffered()) {
                try (Cancellation.Registration link = portal.cancellation().follow(cancellation)) {
                    portal.buffer(materialize);
                }
                found = true;
            }
        }
        return found;
    }

    /** Closes all portals, except for cursors WITH HOLD that a committed transaction declared and completed. */
    void endTransaction(boolean committed) {
        largeObjects.endTransaction();
        closePortal("");
        if (!loops.isEmpty()) {
            loops.clear(); // A loop that outlasts its transaction has read all its rows.
        }
        if (!portals.isEmpty()) {
            Map.copyOf(portals).forEach((name, portal) -> {
                if (committed && portal.lifetime() == Lifetime.UNTIL_ROLLBACK && !portal.hasFailed()) {
                    portal.setLifetime(Lifetime.UNTIL_CLOSED);
                }
                if (portal.lifetime() != Lifetime.UNTIL_CLOSED) {
                    closePortal(name);
                }
            });
        }
    }

    void close() {
        closeStatement("");
        closeNamedStatements();
        closePortal("");
        closePortalsAfter(0);
    }

    private void reserve(String name, Object object, Footprint content) {
        if (name.isEmpty() && content.totalBytes() < MIN_UNNAMED_BYTES) {
            return;
        }
        Footprint size = content.plus(ENTRY_BYTES + name.length());
        long total = namedBytes + (name.isEmpty() ? 0 : size.totalBytes());
        if (total > MAX_BYTES) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "prepared statements and cursors of this session use too much memory")
                    .withHint("Release some with DEALLOCATE or CLOSE.");
        }
        retained.reserve(size);
        reservations.put(object, size);
        namedBytes = total;
    }

    private void release(String name, Object object) {
        origins.remove(object);
        Footprint size = reservations.remove(object);
        if (size != null) {
            retained.release(size);
            namedBytes -= name.isEmpty() ? 0 : size.totalBytes();
        }
    }
}
