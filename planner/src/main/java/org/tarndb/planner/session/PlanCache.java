package org.tarndb.planner.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.SqlType;

/** A bounded cache of statements and their plans, keyed by search path, SQL text and parameter types. Thread-safe. */
final class PlanCache {
    /** Longer statements are not cached: they use much memory and are rarely repeated. */
    private static final int MAX_SQL_LENGTH = 1 << 16;

    private record Key(SearchPath path, String sql, List<@Nullable SqlType> parameterTypes) {}

    private final Cache<Key, ParsedStatement> statements;

    PlanCache(int capacity) {
        // Evict on the calling thread, so that the cache needs no background thread.
        statements = Caffeine.newBuilder()
                .maximumSize(capacity)
                .executor(Runnable::run)
                .build();
    }

    @Nullable
    ParsedStatement get(SearchPath path, String sql, List<@Nullable SqlType> parameterTypes) {
        return statements.getIfPresent(new Key(path, sql, parameterTypes));
    }

    /** Adds a statement and returns it, or returns the existing entry if another thread added one first. */
    ParsedStatement add(ParsedStatement statement) {
        if (statement.sql().length() > MAX_SQL_LENGTH) {
            return statement;
        }
        Key key = new Key(statement.path(), statement.sql(), statement.parameterTypes());
        ParsedStatement existing = statements.asMap().putIfAbsent(key, statement);
        return existing == null ? statement : existing;
    }

    /** Completes pending evictions and returns the number of entries. */
    long size() {
        statements.cleanUp();
        return statements.estimatedSize();
    }
}
