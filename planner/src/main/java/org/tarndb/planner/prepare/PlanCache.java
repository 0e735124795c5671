package org.tarndb.planner.prepare;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.LruCache;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;

/** A bounded cache of statements and their plans, keyed by search path, SQL text and parameter types. Thread-safe. */
public final class PlanCache {
    /** Longer statements are not cached: they use much memory and are rarely repeated. */
    private static final int MAX_SQL_LENGTH = 1 << 16;

    /** At up to 64 bytes per character of SQL, 512 slots take at most 1/16 of the heap. */
    private static final long SLOT_CHARS = Math.max(1, Runtime.getRuntime().maxMemory() / 16 / 512 / 64);

    private record Key(
            SearchPath path,
            String sql,
            List<@Nullable ColumnDef> parameterTypes,
            @Nullable Variables variables) {}

    private final LruCache<Key, ParsedStatement> statements;

    /** The cache that all forks of a template fall back on, or null. It holds only portable plans. */
    private final @Nullable PlanCache forkCache;

    public PlanCache(int capacity) {
        this(capacity, null);
    }

    /** @param forkCache the cache that the forks of a template share, or null unless the database is a fork */
    public PlanCache(int capacity, @Nullable PlanCache forkCache) {
        this.forkCache = forkCache;
        statements = new LruCache<>(
                capacity,
                key -> slots(
                        key.path,
                        key.sql,
                        key.parameterTypes.size()
                                + (key.variables == null
                                        ? 0
                                        : key.variables.names().size())));
    }

    /** Returns how much of a cache's capacity a statement takes. */
    public static int slots(SearchPath path, String sql, int parameterCount) {
        return (int) (1 + (sql.length() + path.schemas().size() + parameterCount) / SLOT_CHARS);
    }

    public @Nullable ParsedStatement get(SearchPath path, String sql, List<@Nullable ColumnDef> parameterTypes) {
        Key key = new Key(path, sql, parameterTypes, null);
        ParsedStatement own = statements.get(key);
        ParsedStatement other = own != null || forkCache == null ? null : forkCache.statements.get(key);
        return other == null ? own : add(other.copy());
    }

    /** Adds a statement and returns it, or returns the existing entry if another thread added one first. */
    public ParsedStatement add(ParsedStatement statement) {
        if (statement.sql().length() > MAX_SQL_LENGTH) {
            return statement;
        }
        Key key = new Key(statement.path(), statement.sql(), statement.parameterTypes(), statement.variables());
        if (forkCache != null) {
            statement.shareWith(forkCache.add(statement.copy()));
        }
        return statements.add(key, statement);
    }

    /** Returns the number of entries. */
    public long size() {
        return statements.size();
    }
}
