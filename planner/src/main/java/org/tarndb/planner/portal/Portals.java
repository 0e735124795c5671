package org.tarndb.planner.portal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.portal.DefaultPortal.Lifetime;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.planner.prepare.RetainedMemory.Footprint;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.memory.SessionMemory;

/**
 * The portals of a session, which SQL and the protocol share. An unnamed one replaces its
 * predecessor. Not thread-safe.
 */
public final class Portals {

    /** The command that created a named portal, and the number of portals created by then. */
    private record Origin(String sql, Instant time, boolean fromSql, long number) {}

    private final Map<String, DefaultPortal> portals = new HashMap<>();
    private @Nullable DefaultPortal unnamedPortal;

    /** The plans of the queries that routines are reading row by row, as in a FOR loop. */
    private final Map<Rows, PlannedStatement> loops = new IdentityHashMap<>(2);

    private final RetainedMemory.Account retained;
    private final Clock clock;
    private final LargeObjectDescriptors largeObjects = new LargeObjectDescriptors();
    private final SessionMemory memory;
    private final IdentityHashMap<Object, Origin> origins = new IdentityHashMap<>();
    private long lastPortalNumber;
    private long lastGeneratedName;
    /** The number of the newest portal that {@link #withOwnPortals} protects, or -1. */
    private long lastProtectedNumber = -1;

    public Portals(RetainedMemory.Account retained, SessionMemory memory, Clock clock) {
        this.memory = memory;
        this.clock = clock;
        this.retained = retained;
    }

    public List<SessionServices.Cursor> listCursors() {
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

    public void add(String name, DefaultPortal portal, String sql, boolean fromSql) {
        if (name.isEmpty()) {
            closePortal(name);
            retained.reserve(name, portal, portal.footprint());
            unnamedPortal = portal;
            return;
        }
        if (portals.containsKey(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_CURSOR, "cursor \"" + name + "\" already exists");
        }
        retained.reserve(name, portal, portal.footprint());
        Object batches = new Object();
        portal.reportBatchesTo(bytes -> {
            retained.release(name, batches);
            if (bytes > 0) {
                retained.reserve(name, batches, new Footprint(bytes, null, 0));
            }
        });
        portals.put(name, portal);
        origins.put(portal, new Origin(sql, clock.now(), fromSql, ++lastPortalNumber));
    }

    public DefaultPortal portal(String name) {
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
    public void withOwnPortals(Runnable action) {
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

    public boolean isOpen(String name, DefaultPortal portal) {
        return portals.get(name) == portal;
    }

    /** Returns a view of a routine's query, which counts as an open cursor until it is closed. */
    public Rows asLoop(Rows rows, PlannedStatement query) {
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
    public boolean usesTable(long id) {
        return (!portals.isEmpty() && portals.values().stream().anyMatch(portal -> portal.usesTable(id)))
                || (!loops.isEmpty() && loops.values().stream().anyMatch(query -> query.usesTable(id)));
    }

    public LargeObjectDescriptors largeObjects() {
        return largeObjects;
    }

    /** Numbers something that closes with the portals that are opened at this point. */
    public long nextPortalNumber() {
        return ++lastPortalNumber;
    }

    /** Returns an unused name for a cursor that a routine opens. */
    public String newPortalName() {
        String name;
        do {
            name = "<unnamed portal " + ++lastGeneratedName + ">";
        } while (portals.containsKey(name));
        return name;
    }

    public void closePortal(String name) {
        DefaultPortal portal = name.isEmpty() ? unnamedPortal : portals.remove(name);
        if (portal == null) {
            return;
        }
        if (name.isEmpty()) {
            unnamedPortal = null;
        }
        origins.remove(portal);
        retained.release(name, portal);
        portal.close();
    }

    /** Executes CLOSE, which a cursor's own query must not do. */
    public void closeCursor(String name) {
        if (portal(name).isActive()) {
            throw new TarnException(ErrorCode.INVALID_CURSOR_STATE, "cannot drop active portal \"" + name + "\"");
        }
        closePortal(name);
    }

    /** Closes the portals that are not computing rows. */
    public void closePortals() {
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
    public long lastPortalNumber() {
        return lastPortalNumber;
    }

    public boolean isOpenedAfter(DefaultPortal portal, long number) {
        Origin origin = origins.get(portal);
        return origin != null && origin.number > number;
    }

    public void closePortalsAfter(long number) {
        largeObjects.closeAfter(number);
        for (var portal : Map.copyOf(portals).entrySet()) {
            if (isOpenedAfter(portal.getValue(), number)) { // Closing one portal can close another.
                closePortal(portal.getKey());
            }
        }
    }

    /** Replaces the remaining rows of a portal with a copy, which depends on no transaction or settings. */
    public void buffer(DefaultPortal portal) {
        portal.buffer(memory);
    }

    /** Computes the remaining rows of the new cursors WITH HOLD, and returns whether there were any. */
    public boolean bufferHeldCursors(Cancellation cancellation) {
        if (portals.isEmpty()) {
            return false;
        }
        boolean found = false;
        for (DefaultPortal portal : List.copyOf(portals.values())) { // A query can open and close cursors.
            if (portal.lifetime() == Lifetime.UNTIL_ROLLBACK && !portal.isBuffered()) {
                try (Cancellation.Registration link = portal.cancellation().follow(cancellation)) {
                    buffer(portal);
                }
                found = true;
            }
        }
        return found;
    }

    /** Closes all portals, except for cursors WITH HOLD that a committed transaction declared and completed. */
    public void endTransaction(boolean committed) {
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

    public void close() {

        closePortal("");
        closePortalsAfter(0);
    }
}
