package org.tarndb.storage.env;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The random <em>data keys</em> of an encrypted database, which are stored wrapped by the user's secret. Every file and
 * message has its own key, derived from a data key. See docs/internals/encryption.md. Thread-safe.
 */
public final class Encryption {
    /** The unit in which files are sealed. Damage to one byte makes its whole page unreadable. */
    public static final int PAGE_BYTES = 4 << 10;

    static final int ID_BYTES = 16;

    /** The number of bytes that {@link #seal} adds. */
    public static final int OVERHEAD_BYTES = ID_BYTES + Sealer.OVERHEAD_BYTES;

    private static final int KEY_BYTES = 32;
    /** OWASP's recommendation for PBKDF2-HMAC-SHA256. */
    private static final int ITERATIONS = 600_000;
    /** Bounds the time that a forged key file can waste. */
    private static final int MAX_ITERATIONS = 100 * ITERATIONS;
    /** The size of the iteration count and the salt. */
    private static final int PARAMETER_BYTES = Integer.BYTES + ID_BYTES;

    final Entropy entropy;
    private final Consumer<byte[]> store;

    /** The keys, concatenated. The first seals. A node that has joined a cluster also has its original key. */
    private volatile byte[] dataKeys;

    @GuardedBy("this")
    private EncryptionKey key;

    /** The secret that opens {@link #wrapped}. */
    @GuardedBy("this")
    private String secret;

    @GuardedBy("this")
    private byte[] wrapped;

    private Encryption(
            Entropy entropy,
            Consumer<byte[]> store,
            byte[] dataKeys,
            EncryptionKey key,
            String secret,
            byte[] wrapped) {
        this.entropy = entropy;
        this.store = store;
        this.dataKeys = dataKeys;
        this.key = key;
        this.secret = secret;
        this.wrapped = wrapped;
    }

    /**
     * Generates a data key. The caller must store the first {@link #wrappedKeys}.
     *
     * @param store atomically and durably replaces the wrapped keys when they change
     */
    public static Encryption create(EncryptionKey key, Entropy entropy, Consumer<byte[]> store) {
        byte[] dataKey = entropy.nextBytes(KEY_BYTES);
        return new Encryption(entropy, store, dataKey, key, key.current(), wrap(dataKey, key.current(), entropy));
    }

    /**
     * Opens the result of {@link #wrappedKeys} with the current or the previous secret.
     *
     * @param subject the owner of the keys, for the error message
     * @throws TarnException INVALID_ENCRYPTION_KEY
     */
    public static Encryption unwrap(
            byte[] wrapped, @Nullable EncryptionKey key, String subject, Entropy entropy, Consumer<byte[]> store) {
        for (int i = 0; key != null && i < key.secrets.size(); i++) {
            byte[] dataKeys = unwrap(wrapped, key.secrets.get(i), entropy);
            if (dataKeys != null) {
                return new Encryption(entropy, store, dataKeys, key, key.secrets.get(i), wrapped);
            }
        }
        throw invalidKey(subject, key);
    }

    private static byte @Nullable [] unwrap(byte[] wrapped, String secret, Entropy entropy) {
        byte[] parameters = Arrays.copyOf(wrapped, PARAMETER_BYTES);
        return wrapper(secret, parameters, entropy)
                .open(parameters, wrapped, PARAMETER_BYTES, wrapped.length - PARAMETER_BYTES);
    }

    private static byte[] wrap(byte[] dataKeys, String secret, Entropy entropy) {
        byte[] parameters = ByteBuffer.allocate(PARAMETER_BYTES)
                .putInt(EncryptionKey.isRandomKey(secret) ? 1 : ITERATIONS)
                .put(entropy.nextBytes(ID_BYTES))
                .array();
        return wrapper(secret, parameters, entropy).seal(parameters, parameters, dataKeys);
    }

    /** Hashes a secret with PBKDF2 (RFC 8018). */
    private static Sealer wrapper(String secret, byte[] parameters, Entropy entropy) {
        int iterations = Math.max(1, Math.min(ByteBuffer.wrap(parameters).getInt(), MAX_ITERATIONS));
        byte[] salt = Arrays.copyOfRange(parameters, Integer.BYTES, PARAMETER_BYTES);
        try {
            SecretKey hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, iterations, KEY_BYTES * Byte.SIZE));
            return new Sealer(List.of(new SecretKeySpec(hash.getEncoded(), "AES")), entropy);
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Returns a file system that encrypts all files of another one with these keys. */
    public FileSystem protect(FileSystem files) {
        return new EncryptedFileSystem(files.plain(), this);
    }

    /** Returns the data keys in the form that may be stored. The array is replaced when they change. */
    public synchronized byte[] wrappedKeys() {
        return wrapped;
    }

    /** Returns whether a result of {@link #wrappedKeys} yields the key that seals when opened with this secret. */
    public boolean isStoredIn(byte[] other) {
        String own;
        synchronized (this) {
            if (Arrays.equals(other, wrapped)) {
                return true;
            }
            own = secret;
        }
        byte[] keys = unwrap(other, own, entropy);
        return keys != null && Arrays.equals(Arrays.copyOf(keys, KEY_BYTES), exportKey());
    }

    /** Returns the user's secrets. */
    public synchronized EncryptionKey key() {
        return key;
    }

    /**
     * Checks a user's secrets. If only the previous one matches, durably wraps the data keys with the current one.
     *
     * @throws TarnException INVALID_ENCRYPTION_KEY, DISK_FULL or IO_ERROR
     */
    public synchronized void authorize(@Nullable EncryptionKey offered, String subject) {
        int index = offered == null ? -1 : offered.indexOf(secret);
        if (offered == null || index < 0) {
            throw invalidKey(subject, offered);
        }
        if (index > 0) {
            replace(dataKeys, offered.current());
            key = offered;
        }
    }

    /** Returns the unwrapped key that seals, for another node of the cluster. */
    public byte[] exportKey() {
        return Arrays.copyOf(dataKeys, KEY_BYTES);
    }

    /** Durably makes the result of another node's {@link #exportKey} the key that seals. */
    public synchronized void importKey(byte[] dataKey) {
        if (!Arrays.equals(dataKey, exportKey())) {
            replace(
                    ByteBuffer.allocate(KEY_BYTES + dataKeys.length)
                            .put(dataKey)
                            .put(dataKeys)
                            .array(),
                    secret);
        }
    }

    @GuardedBy("this")
    private void replace(byte[] newKeys, String newSecret) {
        byte[] newWrapped = wrap(newKeys, newSecret, entropy);
        store.accept(newWrapped);
        wrapped = newWrapped;
        secret = newSecret;
        dataKeys = newKeys;
    }

    /** Returns the sealer for a file or object whose ID is unique among those with the same purpose. */
    public Sealer sealer(String purpose, byte[] id) {
        byte[] keys = dataKeys;
        List<SecretKey> derived = new ArrayList<>();
        for (int offset = 0; offset < keys.length; offset += KEY_BYTES) {
            derived.add(new SecretKeySpec(derive(keys, offset, purpose, id), "AES"));
        }
        return new Sealer(derived, entropy);
    }

    /** Computes one block of HKDF-Expand (RFC 5869) with SHA-256. */
    private static byte[] derive(byte[] keys, int offset, String purpose, byte[] id) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(keys, offset, KEY_BYTES, mac.getAlgorithm()));
            mac.update((purpose + "\0").getBytes(UTF_8));
            mac.update(id);
            return mac.doFinal(new byte[] {1});
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Seals a single message under a key of its own. */
    public byte[] seal(String context, byte[] content) {
        byte[] id = entropy.nextBytes(ID_BYTES);
        return sealer("message", id).seal(id, context.getBytes(UTF_8), content);
    }

    /**
     * Returns the content of a result of {@link #seal}.
     *
     * @throws TarnException FILE_CORRUPTED if the message has changed or has another context
     */
    public byte[] open(String context, byte[] sealed) {
        byte[] content = sealer("message", Arrays.copyOf(sealed, ID_BYTES))
                .open(context.getBytes(UTF_8), sealed, ID_BYTES, sealed.length - ID_BYTES);
        if (content == null) {
            throw notAuthentic(context + " is corrupted");
        }
        return content;
    }

    /** Returns a keyed hash in hexadecimal, to replace a name that depends on content. */
    public String conceal(String name) {
        return HexFormat.of().formatHex(derive(dataKeys, 0, "name", name.getBytes(UTF_8)));
    }

    /** Returns the size that a file with the specified content size occupies. */
    public static long storedBytes(long contentBytes) {
        return contentBytes + (contentBytes + PAGE_BYTES - 1) / PAGE_BYTES * OVERHEAD_BYTES;
    }

    /** Creates the error for data that fails authentication. */
    public static TarnException notAuthentic(String message) {
        return new TarnException(ErrorCode.FILE_CORRUPTED, message + ": authentication failed")
                .withDetail("The encrypted data is damaged or has been tampered with.")
                .withHint("No data was modified. Keep a copy of the database directory and restore from a backup.");
    }

    /** Creates the error for a key that is used with plain files. Ignoring the key would accept forged ones. */
    public static TarnException notEncrypted(String subject) {
        return new TarnException(ErrorCode.INVALID_ENCRYPTION_KEY, subject + " is not encrypted")
                .withHint("Omit the encryption key. To encrypt existing data, restore a backup with the option"
                        + " encryption = 'add'.");
    }

    /** Creates the error for a wrong or missing key. */
    public static TarnException invalidKey(String subject, @Nullable EncryptionKey key) {
        return new TarnException(
                        ErrorCode.INVALID_ENCRYPTION_KEY,
                        (key == null ? "missing" : "wrong") + " encryption key for " + subject)
                .withHint("Set connection property \"encryption_key\", or TARN_ENCRYPTION_KEY for the tarn command.");
    }

    static TarnException unavailable(GeneralSecurityException cause) {
        return new TarnException(ErrorCode.INTERNAL_ERROR, "the JVM's security provider failed: " + cause, cause);
    }
}
