package org.tarndb.storage.catalog;

/** An edge of the catalog's dependency graph, which corresponds to a row of PostgreSQL's {@code pg_depend}. */
public record Dependency(ObjectAddress dependent, ObjectAddress referenced, Type type) {
    /** The effect of dropping the referenced object. */
    public enum Type {
        /** The dependent object is dropped too, which requires CASCADE. */
        NORMAL,
        /** The dependent object is dropped too, even without CASCADE. */
        AUTOMATIC,
        /** Like {@link #AUTOMATIC}, but the dependent object cannot be dropped by itself. */
        INTERNAL,

        /** Like {@link #INTERNAL}, but the dependent part is also dropped with its own table, which is a partition. */
        PARTITION,
        /** The membership of a type or function in an extension. Only {@code pg_depend} has such edges. */
        EXTENSION
    }

    /** Returns the same value in every JVM, unlike an enum's hash code. */
    @Override
    public int hashCode() {
        return (dependent.hashCode() * 31 + referenced.hashCode()) * 31 + type.ordinal();
    }
}
