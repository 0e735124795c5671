package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.sort.SortFiles;

/** A backup store in a local or mounted directory. Not thread-safe. */
final class DirectoryStore implements BackupStore {
    /** The suffix of an unfinished put. */
    static final String TEMPORARY_SUFFIX = ".tmp";

    /** Each piece is forced, because one large fsync would stall journal fsyncs on the same disk. */
    private static final int PIECE_BYTES = 1 << 20;

    private final Env env;
    private final FileSystem files;
    private final Path root;
    private final Cancellation cancellation;
    private boolean synced;

    DirectoryStore(Env env, Path root, Cancellation cancellation) {
        this.env = env;
        this.files = env.files();
        this.root = root;
        this.cancellation = cancellation;
    }

    /** Returns a place for temporary files on the store's volume. The caller must hold the repository's lock. */
    SortFiles temporaryFiles() {
        SortFiles.deleteLeftovers(files, root.resolve("tmp"));
        return SortFiles.in(files, root.resolve("tmp"));
    }

    Path pathOf(String key) {
        return root.resolve(key);
    }

    @Override
    public Map<String, Long> list(String folder) {
        Map<String, Long> sizes = new TreeMap<>();
        for (Path path : files.list(root.resolve(folder))) {
            files.status(path).ifPresent(status -> sizes.put(String.valueOf(path.getFileName()), status.sizeBytes()));
        }
        return sizes;
    }

    @Override
    public void put(String key, byte[] content) {
        write(key, pieces -> pieces.accept(content));
    }

    @Override
    public void putFile(String key, Path file) {
        write(key, pieces -> readFile(files, file, cancellation, pieces));
    }

    private void write(String key, Consumer<Consumer<byte[]>> content) {
        Path target = root.resolve(key);
        Path folder = Objects.requireNonNull(target.getParent());
        Path temporary = root.resolve(key + "." + env.entropy().nextUuid() + TEMPORARY_SUFFIX);
        files.createPrivateRoot(root);
        files.createDirectories(folder);
        if (!synced) {
            files.makeEntriesPrivate(root);
            // A killed process may have left names that are visible but not durable.
            Stream.concat(Stream.of(root), files.list(root).stream())
                    .filter(files::isDirectory)
                    .forEach(files::syncDirectory);
            synced = true;
        }
        try {
            writeFile(files, temporary, true, content);
            files.rename(temporary, target);
        } catch (TarnException e) {
            try {
                deleteIfExists(temporary);
            } catch (TarnException cleanup) {
                e.addSuppressed(cleanup);
            }
            throw e;
        }
        files.syncDirectory(folder);
    }

    /** Creates a file from the pieces that a producer passes to its argument. */
    static void writeFile(FileSystem files, Path path, boolean force, Consumer<Consumer<byte[]>> content) {
        try (FileHandle file = files.open(path, OpenMode.CREATE)) {
            content.accept(piece -> {
                file.write(file.size(), piece, 0, piece.length);
                if (force) {
                    file.force();
                }
            });
        }
    }

    /** Copies the content of a file to a new one, which may have another encryption. */
    static void copyFile(
            FileSystem source, Path from, FileSystem target, Path to, boolean force, Cancellation cancellation) {
        writeFile(target, to, force, pieces -> readFile(source, from, cancellation, pieces));
    }

    static void readFile(FileSystem files, Path path, Cancellation cancellation, Consumer<byte[]> pieces) {
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            for (long offset = 0, size = file.size(); offset < size; offset += PIECE_BYTES) {
                cancellation.throwIfCancelled();
                byte[] piece = new byte[(int) Math.min(PIECE_BYTES, size - offset)];
                if (file.read(offset, piece, 0, piece.length) < piece.length) {
                    throw FileErrors.corruptedAt(path, offset, "file was truncated while it was being read");
                }
                pieces.accept(piece);
            }
        }
    }

    @Override
    public void read(String key, Consumer<byte[]> pieces) {
        Path path = root.resolve(key);
        try {
            readFile(files, path, cancellation, pieces);
        } catch (TarnException e) {
            throw e.code() == ErrorCode.IO_ERROR && files.status(path).isEmpty()
                    ? FileErrors.missing(path, "The file belongs to a backup.")
                    : e;
        }
    }

    @Override
    public void delete(String key) {
        Path path = root.resolve(key);
        deleteIfExists(path);
        files.syncDirectory(Objects.requireNonNull(path.getParent()));
    }

    /** Deletes a file that another node may be renaming or deleting. */
    private void deleteIfExists(Path path) {
        try {
            if (files.exists(path)) {
                files.delete(path);
            }
        } catch (TarnException e) {
            if (files.exists(path)) {
                throw e;
            }
        }
    }

    @Override
    public void close() {}
}
