package org.tarndb.storage.format;

import java.util.function.Supplier;

/** A callback that takes over the decoding of the records, sealed types and {@link StoredAs} classes in some input. */
@FunctionalInterface
public interface Substitution {
    /**
     * Reads one value of a declared type.
     *
     * @param standard reads the value as {@link RecordCodec} would, still applying this callback to its components
     */
    Object read(ByteReader in, Class<?> type, Supplier<Object> standard);
}
