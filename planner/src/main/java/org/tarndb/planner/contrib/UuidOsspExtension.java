package org.tarndb.planner.contrib;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.type.SqlType;

/** The extension {@code uuid-ossp}, which generates the UUIDs of RFC 9562. */
public final class UuidOsspExtension extends BundledExtension {
    /** The number of 100-nanosecond intervals from 1582-10-15 to 1970-01-01. */
    private static final long GREGORIAN_OFFSET = 122_192_928_000_000_000L;

    /** The bit that distinguishes a random node from a network address. */
    private static final long MULTICAST = 1L << 40;

    public UuidOsspExtension() {
        super("uuid-ossp", "1.1", "UUIDs of versions 1, 3, 4 and 5");
    }

    @Override
    public void declare(Declarations d) {
        d.scalar(
                        "uuid_generate_v1 uuid_generate_v1mc() -> uuid",
                        "Time-based UUID with a random node.",
                        UuidOsspExtension::timeBased)
                .random();
        d.scalar(
                "uuid_generate_v3(namespace uuid, name text) -> uuid",
                "Name-based UUID that uses MD5.",
                a -> nameBased(a, DigestUtils.getMd5Digest(), 3));
        d.scalar("uuid_generate_v4() -> uuid", "Random UUID.", a -> a.context().randomUuid())
                .random();
        d.scalar(
                "uuid_generate_v5(namespace uuid, name text) -> uuid",
                "Name-based UUID that uses SHA-1.",
                a -> nameBased(a, DigestUtils.getSha1Digest(), 5));
        d.scalar("uuid_nil() -> uuid", "The UUID of zeros.", a -> new UUID(0, 0));
        Map.of("dns", 0, "url", 1, "oid", 2, "x500", 4).forEach((name, digit) -> {
            UUID namespace = UUID.fromString("6ba7b81" + digit + "-9dad-11d1-80b4-00c04fd430c8");
            d.scalar("uuid_ns_" + name + "() -> uuid", "A standard namespace.", a -> namespace);
        });
    }

    private static UUID timeBased(Arguments a) {
        long time = GREGORIAN_OFFSET + 10 * a.context().session().services().ascendingMicros();
        long high = (time << 32) | ((time >>> 16) & 0xFFFF0000L) | (time >>> 48);
        return withVersion(high, a.context().entropy().nextLong() | MULTICAST, 1);
    }

    private static UUID nameBased(Arguments a, MessageDigest digest, int version) {
        digest.update(SqlType.UUID.encode(a.value(0)));
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(a.text(1).getBytes(StandardCharsets.UTF_8)));
        return withVersion(hash.getLong(), hash.getLong(), version);
    }

    private static UUID withVersion(long high, long low, long version) {
        return new UUID((high & ~0xF000L) | (version << 12), (low & ~(3L << 62)) | (2L << 62));
    }
}
