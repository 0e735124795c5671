package org.tarndb.planner.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.session.DefaultPortal.Lifetime;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The named statements and portals of a session, which SQL and the protocol share. An unnamed one replaces its predecessor. Not thread-safe. */
final class SessionObjects {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final long ENTRY_BYTES = 1024;

    private final Map<String, DefaultNamedStatement> statements = new HashMap<>();
    private final Map<String, DefaultPortal> portals = new HashMap<>();
    private @Nullable DefaultPortal unnamedPortal;
    private long heapBytes;

    void add(String name, DefaultNamedStatement statement) {
        if (!name.isEmpty()) {
            if (statements.containsKey(name)) {
                throw new TarnException(
                        ErrorCode.DUPLICATE_PREPARED_STATEMENT, "prepared statement \"" + name + "\" already exists");
            }
            reserve(name, statement.heapBytes());
        }
        statements.put(name, statement);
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
        if (statement != null && !name.isEmpty()) {
            release(name, statement.heapBytes());
        }
    }

    void closeNamedStatements() {
        List.copyOf(statements.keySet()).stream()
                .filter(name -> !name.isEmpty())
                .forEach(this::closeStatement);
    }

    void add(String name, DefaultPortal portal) {
        if (name.isEmpty()) {
            closePortal(name);
            unnamedPortal = portal;
            return;
        }
        if (portals.containsKey(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_CURSOR, "cursor \"" + name + "\" already exists");
        }
        reserve(name, portal.heapBytes());
        portals.put(name, portal);
    }

    DefaultPortal portal(String name) {
        DefaultPortal portal = name.isEmpty() ? unnamedPortal : portals.get(name);
        if (portal == null) {
            throw new TarnException(ErrorCode.UNDEFINED_CURSOR, "cursor \"" + name + "\" does not exist");
        }
        return portal;
    }

    void closePortal(String name) {
        DefaultPortal portal = name.isEmpty() ? unnamedPortal : portals.remove(name);
        if (portal == null) {
            return;
        }
        if (name.isEmpty()) {
            unnamedPortal = null;
        } else {
            release(name, portal.heapBytes());
        }
        portal.close();
    }

    void closePortals() {
        closePortal("");
        List.copyOf(portals.keySet()).forEach(this::closePortal);
    }

    /** Closes all portals, except for cursors WITH HOLD that a committed transaction declared. */
    void endTransaction(boolean committed) {
        closePortal("");
        if (!portals.isEmpty()) {
            Map.copyOf(portals).forEach((name, portal) -> {
                if (committed && portal.lifetime() == Lifetime.UNTIL_ROLLBACK) {
                    portal.setLifetime(Lifetime.UNTIL_CLOSED);
                }
                if (portal.lifetime() != Lifetime.UNTIL_CLOSED) {
                    closePortal(name);
                }
            });
        }
    }

    private void reserve(String name, long bytes) {
        long total = heapBytes + ENTRY_BYTES + name.length() + bytes;
        if (total > MAX_BYTES) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "prepared statements and cursors of this session use too much memory")
                    .withHint("Release some with DEALLOCATE or CLOSE.");
        }
        heapBytes = total;
    }

    private void release(String name, long bytes) {
        heapBytes -= ENTRY_BYTES + name.length() + bytes;
    }
}
