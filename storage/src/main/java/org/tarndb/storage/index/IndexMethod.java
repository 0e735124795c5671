package org.tarndb.storage.index;

import java.util.Locale;

/**
 * The method in {@code CREATE INDEX ... USING}. It selects the operator classes and storage parameters. The classes
 * decide whether the index is ordered or inverted.
 */
public enum IndexMethod {
    BTREE(403),
    HASH(405),
    GIST(783),
    GIN(2742),
    SPGIST(4000),
    BRIN(3580),
    HNSW(9990),
    IVFFLAT(9991);

    private final int oid;

    IndexMethod(int oid) {
        this.oid = oid;
    }

    /** Returns the OID in {@code pg_am}. */
    public int oid() {
        return oid;
    }

    /** Returns whether the method exists even if no installed extension has a class for it. */
    public boolean isBuiltIn() {
        return compareTo(BRIN) <= 0;
    }

    public String sqlName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
