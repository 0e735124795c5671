package org.tarndb.storage.env;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A source of random identifiers and salts. Tests substitute a seeded generator. Thread-safe. */
@FunctionalInterface
public interface Entropy {
    long nextLong();

    default byte[] nextBytes(int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count + Long.BYTES);
        while (bytes.position() < count) {
            bytes.putLong(nextLong());
        }
        return Arrays.copyOf(bytes.array(), count);
    }

    /** Returns a random version 4 UUID (RFC 9562). */
    default UUID nextUuid() {
        long high = (nextLong() & ~0xF000L) | 0x4000L;
        long low = (nextLong() & ~(3L << 62)) | (2L << 62);
        return new UUID(high, low);
    }

    /** Returns a supplier of one random UUID, which it draws on first use. */
    default Supplier<UUID> lazyUuid() {
        AtomicReference<@Nullable UUID> drawn = new AtomicReference<>();
        return () -> {
            if (drawn.get() == null) {
                drawn.compareAndSet(null, nextUuid());
            }
            return Objects.requireNonNull(drawn.get());
        };
    }

    /** Returns a source backed by {@link SecureRandom}. The security providers are loaded on first use. */
    static Entropy system() {
        class Holder {
            static final SecureRandom RANDOM = new SecureRandom();
        }
        return () -> Holder.RANDOM.nextLong();
    }
}
