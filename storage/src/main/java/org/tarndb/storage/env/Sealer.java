package org.tarndb.storage.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * AES-256-GCM (NIST SP 800-38D) for the messages of one file or object. A sealed message is the nonce, the ciphertext
 * and the tag. It opens only with the same <em>context</em>, which is authenticated but not stored. Not thread-safe.
 *
 * <p>Each instance counts its nonces from a random 96-bit value. No nonce depends on stored state, so a crash, a
 * truncation or a copied directory cannot repeat one.
 */
public final class Sealer {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int TAG_BITS = TAG_BYTES * Byte.SIZE;

    private static final String ALGORITHM = "AES/GCM/NoPadding";

    /** The number of bytes by which a sealed message exceeds its content. */
    public static final int OVERHEAD_BYTES = NONCE_BYTES + TAG_BYTES;

    /** The first key seals, and any of them opens. */
    private final List<SecretKey> keys;

    private final Entropy entropy;
    private final Cipher cipher;
    private @Nullable ByteBuffer nonce;

    Sealer(List<SecretKey> keys, Entropy entropy) {
        this.keys = keys;
        this.entropy = entropy;
        try {
            this.cipher = Cipher.getInstance(ALGORITHM);
        } catch (GeneralSecurityException e) {
            throw Encryption.unavailable(e);
        }
    }

    /** Seals a part of an array into another array, and returns the offset after the message. */
    public int seal(byte[] context, byte[] source, int from, int length, byte[] target, int to) {
        WarmUp.before(length);
        if (nonce == null) {
            nonce = ByteBuffer.wrap(entropy.nextBytes(NONCE_BYTES));
        }
        byte[] next =
                nonce.putLong(Integer.BYTES, nonce.getLong(Integer.BYTES) + 1).array();
        System.arraycopy(next, 0, target, to, NONCE_BYTES);
        try {
            cipher.init(Cipher.ENCRYPT_MODE, keys.get(0), new GCMParameterSpec(TAG_BITS, next));
            cipher.updateAAD(context);
            return to + NONCE_BYTES + cipher.doFinal(source, from, length, target, to + NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw Encryption.unavailable(e);
        }
    }

    /** Returns a prefix followed by a sealed message. */
    byte[] seal(byte[] prefix, byte[] context, byte[] content) {
        byte[] sealed = Arrays.copyOf(prefix, prefix.length + content.length + OVERHEAD_BYTES);
        seal(context, content, 0, content.length, sealed, prefix.length);
        return sealed;
    }

    /** Writes the content of a message to a range that does not overlap it. Returns false if it is not authentic. */
    boolean open(byte[] context, byte[] source, int from, int length, byte[] target, int to) {
        WarmUp.before(length);
        for (int i = 0; i < keys.size() && length >= OVERHEAD_BYTES; i++) {
            try {
                cipher.init(
                        Cipher.DECRYPT_MODE, keys.get(i), new GCMParameterSpec(TAG_BITS, source, from, NONCE_BYTES));
                cipher.updateAAD(context);
                cipher.doFinal(source, from + NONCE_BYTES, length - NONCE_BYTES, target, to);
                return true;
            } catch (AEADBadTagException e) {
                continue;
            } catch (GeneralSecurityException e) {
                throw Encryption.unavailable(e);
            }
        }
        return false;
    }

    /** Returns the content of the message in a part of an array, or null if it is not authentic. */
    public byte @Nullable [] open(byte[] context, byte[] source, int from, int length) {
        byte[] content = new byte[Math.max(0, length - OVERHEAD_BYTES)];
        return open(context, source, from, length, content, 0) ? content : null;
    }

    /**
     * Calls that make the JIT compile the cipher. The JDK uses the processor's AES instructions only in methods that
     * have been called thousands of times, and is 20 times slower before, so large messages alone would stay slow for
     * seconds. The calls accompany the first real messages. If they all came first, the JVM would discard the compiled
     * code as soon as a real message takes another branch.
     */
    private static final class WarmUp {
        private static final int BYTES_PER_CALL = 64;
        private static final int MAX_CALLS_PER_MESSAGE = 10_000;

        /** Smaller messages cause enough calls themselves. */
        private static final int MIN_MESSAGE_BYTES = 1024;

        private static final ReentrantLock LOCK = new ReentrantLock();

        /** Encrypts zeros with a key of zeros, and shares no state with a real cipher. */
        @GuardedBy("LOCK")
        private static @Nullable Cipher cipher;

        private static volatile int remainingCalls = 400_000;

        static void before(int messageBytes) {
            if (messageBytes >= MIN_MESSAGE_BYTES && remainingCalls > 0 && LOCK.tryLock()) {
                try {
                    run(Math.min(messageBytes / BYTES_PER_CALL, MAX_CALLS_PER_MESSAGE));
                } finally {
                    LOCK.unlock();
                }
            }
        }

        @GuardedBy("LOCK")
        private static void run(int calls) {
            remainingCalls -= calls;
            byte[] block = new byte[TAG_BYTES];
            byte[] discarded = new byte[2 * TAG_BYTES];
            try {
                if (cipher == null) {
                    Cipher created = Cipher.getInstance(ALGORITHM);
                    created.init(
                            Cipher.ENCRYPT_MODE,
                            new SecretKeySpec(block, "AES"),
                            new GCMParameterSpec(TAG_BITS, block));
                    cipher = created;
                }
                for (int i = 0; i < calls; i++) {
                    cipher.update(block, 0, block.length, discarded, 0);
                }
            } catch (GeneralSecurityException e) {
                throw Encryption.unavailable(e);
            }
        }
    }
}
