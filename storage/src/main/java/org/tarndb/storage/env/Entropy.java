package org.tarndb.storage.env;

import java.security.SecureRandom;
import java.util.UUID;

/** A source of random identifiers and salts. Tests substitute a seeded generator. Thread-safe. */
@FunctionalInterface
public interface Entropy {
    long nextLong();

    /** Returns a random version 4 UUID (RFC 9562). */
    default UUID nextUuid() {
        long high = (nextLong() & ~0xF000L) | 0x4000L;
        long low = (nextLong() & ~(3L << 62)) | (2L << 62);
        return new UUID(high, low);
    }

    /** Returns a source backed by {@link SecureRandom}. The security providers are loaded on first use. */
    static Entropy system() {
        class Holder {
            static final SecureRandom RANDOM = new SecureRandom();
        }
        return () -> Holder.RANDOM.nextLong();
    }
}
