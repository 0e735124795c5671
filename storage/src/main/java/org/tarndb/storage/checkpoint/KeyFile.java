package org.tarndb.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/** The wrapped data keys of an encrypted database. The file holds two copies, because losing them loses all data. */
public final class KeyFile {
    static final String FILE_NAME = "tarn.key";
    static final String TEMPORARY_NAME = FILE_NAME + ".tmp";

    private static final SectionType SECTION_TYPE = new SectionType("TARN-KEY", 1, "key file");
    private static final int COPY_BYTES = 4 << 10;

    private KeyFile() {}

    /**
     * Returns the environment for an existing database, without writing anything. With a key, it always encrypts.
     *
     * @throws TarnException INVALID_ENCRYPTION_KEY if the key is wrong or missing, or the database is not encrypted
     */
    public static Env unlock(Env env, Path database, @Nullable EncryptionKey key) {
        FileSystem files = env.files().plain();
        Path directory = keyDirectory(files, database);
        Path path = directory.resolve(FILE_NAME);
        if (!files.exists(path)) {
            if (key == null) {
                return env;
            }
            if (!files.isDirectory(directory)) {
                DatabaseFiles.requireExists(files, directory);
            }
            DatabaseFiles.requireFinished(files, directory);
            requireNotLost(files, directory);
            throw Encryption.notEncrypted(subject(directory))
                    .withDetail(
                            "File \"" + path + "\" does not exist. If the database is encrypted and has lost this file,"
                                    + " copy encryption/" + FILE_NAME + " from a backup.");
        }

        Encryption encryption = Encryption.unwrap(
                decode(path, read(files, path)),
                key,
                subject(directory),
                env.entropy(),
                keys -> write(files, directory, keys));
        return env.withFiles(encryption.protect(files));
    }

    /** Throws INVALID_ENCRYPTION_KEY if a database that has no key file is encrypted. */
    static void requireNotLost(FileSystem files, Path directory) {
        if (DatabaseIdentity.isEncrypted(files, directory)) {
            throw new TarnException(
                            ErrorCode.INVALID_ENCRYPTION_KEY,
                            subject(directory) + " is encrypted, but its key file is missing")
                    .withHint("Copy encryption/" + FILE_NAME + " from a backup to the main database's directory.");
        }
    }

    private static byte[] read(FileSystem files, Path path) {
        byte[] content = new byte[2 * COPY_BYTES];
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            file.read(0, content, 0, content.length);
        }
        return content;
    }

    /** Throws FILE_CORRUPTED if the file exists and either copy is damaged. */
    public static void verify(FileSystem files, Path directory) {
        if (exists(files, directory)) {
            Path path = directory.resolve(FILE_NAME);
            byte[] content = read(files.plain(), path);
            int offset = Arrays.mismatch(content, encode(decode(path, content)));
            if (offset >= 0) {
                throw FileErrors.corruptedAt(path, offset, "one of two copies is damaged")
                        .withHint("Change the encryption key, which rewrites the file.");
            }
        }
    }

    /** Behaves like {@link #unlock}, but first creates the key file if the directory has no database yet. */
    public static Env unlockOrCreate(Env env, Path directory, EncryptionKey key) {
        if (isNew(env.files(), directory)) {
            try (FileLease lease = DatabaseFiles.lockUsable(env.files(), directory)) {
                // Another process may have created the database in the meantime.
                if (isNew(env.files(), directory)) {
                    writeIfMain(withNewKey(env, key).files(), directory);
                }
            }
        }
        return unlock(env, directory, key);
    }

    private static boolean isNew(FileSystem files, Path directory) {
        return !isEncrypted(files, directory) && !files.exists(directory.resolve(DatabaseIdentity.FILE_NAME));
    }

    /** Returns an environment with a new data key, which is not stored. */
    public static Env withNewKey(Env env, EncryptionKey key) {
        return env.withFiles(Encryption.create(key, env.entropy(), keys -> {}).protect(env.files()));
    }

    /**
     * Returns the environment for a restored or salvaged copy. The copy gets a new data key, unless it becomes a
     * database of an encrypted server.
     */
    public static Env forCopy(Env env, Path directory, @Nullable EncryptionKey key) {
        if (!keyDirectory(env.files(), directory).equals(directory)) {
            return unlock(env, directory, key);
        }
        return key == null ? env.plain() : withNewKey(env, key);
    }

    /** Returns the main database's directory for another database of an encrypted server, or else the argument. */
    private static Path keyDirectory(FileSystem files, Path directory) {
        Path main = DatabaseFiles.mainDirectoryOf(directory);
        return main != null && exists(files, main) && !exists(files, directory) ? main : directory;
    }

    /** Returns whether a database has a key file, or belongs to a server that has one. */
    static boolean isEncrypted(FileSystem files, Path directory) {
        return exists(files, keyDirectory(files, directory));
    }

    private static boolean exists(FileSystem files, Path directory) {
        return files.exists(directory.resolve(FILE_NAME));
    }

    static String subject(Path directory) {
        return "database \"" + directory + "\"";
    }

    /** Durably writes the keys of an encrypted file system, unless the database uses those of its server. */
    static void writeIfMain(FileSystem files, Path directory) {
        Encryption encryption = files.encryption();
        if (encryption != null && keyDirectory(files, directory).equals(directory)) {
            write(files.plain(), directory, encryption.wrappedKeys());
        }
    }

    private static void write(FileSystem files, Path directory, byte[] wrappedKeys) {
        DatabaseFiles.writeAtomically(files, directory, FILE_NAME, encode(wrappedKeys));
    }

    /** Returns the content of the file. */
    public static byte[] encode(byte[] wrappedKeys) {
        byte[] section = FileSection.encode(SECTION_TYPE, wrappedKeys);
        return ByteBuffer.allocate(2 * COPY_BYTES)
                .put(0, section)
                .put(COPY_BYTES, section)
                .array();
    }

    /** Returns the wrapped keys in either copy. Throws FILE_CORRUPTED or FILE_FORMAT_UNKNOWN. */
    public static byte[] decode(Path path, byte[] content) {
        try {
            return FileSection.decodeAt(SECTION_TYPE, path, content, 0);
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            return FileSection.decodeAt(SECTION_TYPE, path, content, COPY_BYTES);
        }
    }
}
