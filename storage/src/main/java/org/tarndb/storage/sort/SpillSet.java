package org.tarndb.storage.sort;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A set of byte strings in a temporary file, for lookups that cannot be deferred and sorted. It is a hash table of
 * 128-bit SHA-256 prefixes, whose collisions are far less likely than a hardware error. A lookup reads one bucket, and
 * the table doubles when a bucket is full. Methods fail like those of {@link SpillFile}. Not thread-safe.
 */
public final class SpillSet implements AutoCloseable {
    private static final int DIGEST_BYTES = 16;
    private static final int BUCKET_BYTES = 128 * DIGEST_BYTES;

    private final SortFiles files;
    private final Runnable cancellationCheck;
    private final MessageDigest sha256;
    private SpillFile file;
    /** The number of leading digest bits that select a bucket. */
    private int bits;

    public SpillSet(SortFiles files, Runnable cancellationCheck) {
        this.files = files;
        this.cancellationCheck = cancellationCheck;
        try {
            this.sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM must support SHA-256", e);
        }
        this.file = new SpillFile(files);
    }

    public boolean contains(byte[] key) {
        ByteBuffer digest = digest(key);
        ByteBuffer bucket = read(offset(digest));
        int slot = find(bucket, digest);
        return slot < BUCKET_BYTES && bucket.getLong(slot) != 0;
    }
    /** Adds a key and returns whether it was absent. */
    public boolean add(byte[] key) {
        ByteBuffer digest = digest(key);
        ByteBuffer bucket = read(offset(digest));
        int slot = find(bucket, digest);
        if (slot == BUCKET_BYTES) {
            grow();
            return add(key);
        }
        if (bucket.getLong(slot) != 0) {
            return false;
        }
        file.write(offset(digest), bucket.put(slot, digest, 0, DIGEST_BYTES).array(), 0, BUCKET_BYTES);
        return true;
    }
    /** Returns a digest whose first word is not zero, which marks a free slot. */
    private ByteBuffer digest(byte[] key) {
        ByteBuffer digest = ByteBuffer.wrap(sha256.digest(key));
        return digest.putLong(0, digest.getLong(0) | 1);
    }

    private long offset(ByteBuffer digest) {
        return bits == 0 ? 0 : (digest.getLong(0) >>> (Long.SIZE - bits)) * (SpillFile.HEADER_BYTES + BUCKET_BYTES);
    }

    private ByteBuffer read(long offset) {
        if (file.size() == 0) {
            file.append(new byte[BUCKET_BYTES], 0, BUCKET_BYTES);
        }
        return ByteBuffer.wrap(file.read(offset));
    }
    /** Returns the offset of the digest, or else of the first free slot, or else of the end of the bucket. */
    private static int find(ByteBuffer bucket, ByteBuffer digest) {
        int slot = 0;
        while (slot < BUCKET_BYTES
                && bucket.getLong(slot) != 0
                && (bucket.getLong(slot) != digest.getLong(0)
                        || bucket.getLong(slot + Long.BYTES) != digest.getLong(Long.BYTES))) {
            slot += DIGEST_BYTES;
        }
        return slot;
    }

    private void grow() {
        try (SpillFile old = file) {
            file = new SpillFile(files);
            for (long offset = 0; offset < old.size(); offset += SpillFile.HEADER_BYTES + BUCKET_BYTES) {
                cancellationCheck.run();
                split(ByteBuffer.wrap(old.read(offset)));
            }
            bits++;
        }
    }

    private void split(ByteBuffer bucket) {
        ByteBuffer low = ByteBuffer.allocate(BUCKET_BYTES);
        ByteBuffer high = ByteBuffer.allocate(BUCKET_BYTES);
        for (int slot = 0; slot < BUCKET_BYTES && bucket.getLong(slot) != 0; slot += DIGEST_BYTES) {
            ((bucket.getLong(slot) << bits) < 0 ? high : low).put(bucket.array(), slot, DIGEST_BYTES);
        }
        file.append(low.array(), 0, BUCKET_BYTES);
        file.append(high.array(), 0, BUCKET_BYTES);
    }

    @Override
    public void close() {
        file.close();
    }
}
