package org.tarndb.cli.workload;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The indexes that the workload can build. */
public enum OrderIndex {
    UNIQUE("orders_reference", "o_reference", null),
    PLAIN("orders_customer", "o_custkey", null),
    PARTIAL("orders_open", "o_custkey", "o_orderstatus = 'O'"),
    EXPRESSION("orders_lower", "lower(o_reference)", null),
    /** An inverted index of the words of each order. The reference is the word that writers change. */
    TEXT("orders_text", "to_tsvector('english', o_reference || ' ' || o_comment)", null);

    private final String indexName;
    private final String keyExpression;
    private final @Nullable String predicate;

    OrderIndex(String indexName, String keyExpression, @Nullable String predicate) {
        this.indexName = indexName;
        this.keyExpression = keyExpression;
        this.predicate = predicate;
    }

    public String indexName() {
        return indexName;
    }

    public String createSql(Target target) {
        return (this == UNIQUE ? "CREATE UNIQUE INDEX " : "CREATE INDEX ") + indexName + " ON " + target.table()
                + (this == TEXT ? " USING gin (" : " (") + keyExpression + ")"
                + (predicate == null ? "" : " WHERE " + predicate)
                + (target.online() ? " ONLINE" : "");
    }

    /** Returns a query that looks up one index key, passed as a parameter. */
    String lookupSql(Target target) {
        return "SELECT o_orderkey FROM " + target.table() + " WHERE " + keyExpression
                + (this == TEXT ? " @@ plainto_tsquery('english', ?)" : " = ?")
                + (predicate == null ? "" : " AND " + predicate);
    }

    boolean includes(OrderValues order) {
        return this != PARTIAL || order.status() == OrderValues.OPEN;
    }

    Object keyOf(OrderValues order) {
        return switch (this) {
            case UNIQUE, TEXT -> order.reference();
            case PLAIN, PARTIAL -> order.customer();
            case EXPRESSION -> order.reference().toLowerCase(Locale.ROOT);
        };
    }
}
