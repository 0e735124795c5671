package org.tarndb.storage.run;

/** A single-pass cursor over entries in ascending unsigned key order. It starts before the first entry. */
public interface EntrySource {
    /** Advances to the next entry. Returns false at the end. */
    boolean next();

    /** Returns the current key, which must not be modified. */
    byte[] key();

    /** Returns the current value, which must not be modified. */
    byte[] value();
}
