package org.tarndb.snapshots.objectstore;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileStatus;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An object store in a local directory.
 *
 * <p>A put writes and syncs a temporary file, links or renames it into place, and syncs the directory. Put-if-absent
 * uses a hard link, which fails atomically if the name exists. {@link PutIfAbsentProbe} rejects file systems without
 * hard links; a lock file would not be a safe substitute because it only constrains cooperating processes.
 *
 * <p>Unlike in other stores, the keys "a" and "a/b" cannot coexist.
 */
public final class LocalObjectStore implements ObjectStore {
    @FunctionalInterface
    private interface Action<T> {
        T run() throws IOException;
    }

    private static final List<String> REJECTION_REASONS =
            List.of("read-only file system", "no space left on device", "quota exceeded");

    private static final int BUFFER_BYTES = 1 << 18;

    /** A producer of a file's content. */
    @FunctionalInterface
    private interface Content {
        void writeTo(FileHandle file) throws IOException;
    }

    /** The age at which a temporary file is assumed to belong to a crashed process. */
    private static final Duration ABANDONED_AGE = Duration.ofDays(1);

    private final Env env;
    private final FileSystem files;
    private final Path root;

    /** Opens a store. The root directory is created on the first put. */
    public LocalObjectStore(Env env, Path root) {
        this.env = env;
        this.files = env.files();
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public URI location() {
        String uri = root.toUri().toString(); // has a trailing slash only if the directory exists
        return URI.create(uri.endsWith("/") ? uri : uri + "/");
    }

    @Override
    public ObjectInfo put(String key, byte[] content) throws IOException {
        return replace(key, temporary -> temporary.write(0, content, 0, content.length));
    }

    @Override
    public ObjectInfo putFile(String key, Path file) throws IOException {
        return replace(key, temporary -> copy(files, file, temporary));
    }

    private ObjectInfo replace(String key, Content content) throws IOException {
        Path path = pathOf(key);
        return asIoException(() -> {
            rename(writeTemporary(path, content, FileHandle::force), path);
            files.syncDirectory(parent(path));
            return stat(key, path);
        });
    }

    private void rename(Path temporary, Path path) {
        try {
            files.rename(temporary, path);
        } catch (TarnException e) {
            discard(temporary);
            throw e;
        }
    }

    @Override
    public PutBatch batch() {
        return new Batch();
    }

    /** A batch that writes all files before syncing any, which lets the file system combine the writes. */
    private final class Batch implements PutBatch {
        private final Queue<Path> unforced = new ConcurrentLinkedQueue<>();

        @Override
        public void put(String key, byte[] content) throws IOException {
            put(key, temporary -> temporary.write(0, content, 0, content.length));
        }

        @Override
        public void putFile(String key, Path file) throws IOException {
            put(key, temporary -> copy(files, file, temporary));
        }

        private void put(String key, Content content) throws IOException {
            Path path = pathOf(key);
            asIoException(() -> {
                rename(writeTemporary(path, content, file -> {}), path);
                return unforced.add(path);
            });
        }

        @Override
        public void sync() throws IOException {
            asIoException(() -> {
                Set<Path> directories = new LinkedHashSet<>();
                for (Path path; (path = unforced.poll()) != null; ) {
                    if (files.exists(path)) { // may have been discarded since the put
                        force(path);
                        directories.add(parent(path));
                    }
                }
                directories.forEach(files::syncDirectory);
                return true;
            });
        }

        private void force(Path path) {
            try (FileHandle file = files.open(path, OpenMode.READ_WRITE)) {
                file.force();
            }
        }
    }

    @Override
    public Optional<ObjectInfo> putIfAbsent(String key, byte[] content) throws IOException {
        Path path = pathOf(key);
        requireNoDirectory(path);
        return asIoException(() -> {
            Path temporary = writeTemporary(path, file -> file.write(0, content, 0, content.length), FileHandle::force);
            try {
                boolean created = link(temporary, path);
                // Sync even if another writer won: an object that is reported as existing must be durable.
                files.syncDirectory(parent(path));
                return created ? Optional.of(stat(key, path)) : Optional.empty();
            } finally {
                discard(temporary);
            }
        });
    }

    /**
     * Creates a hard link. Throws {@link NotWrittenException} only for a definite rejection; after an I/O error the
     * link may exist.
     */
    private boolean link(Path temporary, Path path) throws NotWrittenException {
        try {
            return files.link(temporary, path);
        } catch (TarnException e) {
            if (isDefiniteFailure(e)) {
                throw new NotWrittenException(String.valueOf(e.getMessage()), e);
            }
            throw e;
        }
    }

    /** Rejects a directory at the path, which would otherwise look like a conflict with an invisible object. */
    private void requireNoDirectory(Path path) throws NotWrittenException {
        try {
            if (files.status(path).filter(FileStatus::directory).isEmpty()) {
                return;
            }
        } catch (TarnException e) {
            throw new NotWrittenException(String.valueOf(e.getMessage()), e);
        }
        throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "\"" + path + "\" is a directory")
                .withHint("Remove the directory, or use another location.");
    }

    /** Writes a temporary file. Every failure is definite because the object is not visible yet. */
    private Path writeTemporary(Path path, Content content, Consumer<FileHandle> beforeClose)
            throws NotWrittenException {
        Thread.yield(); // let waiting threads run after the CPU-bound encoding
        Path temporary =
                path.resolveSibling(ObjectKeys.TEMPORARY + env.entropy().nextUuid());
        try {
            files.createSharedDirectories(parent(path));
            try (FileHandle file = files.createShared(temporary)) {
                content.writeTo(file);
                beforeClose.accept(file);
            }
            return temporary;
        } catch (TarnException | IOException e) {
            discard(temporary);
            throw new NotWrittenException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Tries to delete a temporary file. */
    private void discard(Path temporary) {
        try {
            if (files.status(temporary).isPresent()) {
                files.delete(temporary);
            }
        } catch (TarnException e) {
            // Must not mask the outcome of the put. A later list() deletes the file.
        }
    }

    private ObjectInfo stat(String key, Path path) throws IOException {
        FileStatus status = files.status(path).orElseThrow(() -> new ObjectNotFoundException(uriOf(key)));
        return info(key, status);
    }

    @Override
    public Optional<ObjectInfo> head(String key) throws IOException {
        Path path = pathOf(key);
        return asIoException(
                () -> files.status(path).filter(status -> !status.directory()).map(status -> info(key, status)));
    }

    @Override
    public byte[] get(String key) throws IOException {
        try (ObjectReader reader = open(key)) {
            byte[] content = new byte[Math.toIntExact(reader.sizeBytes())];
            reader.readFully(0, content, 0, content.length);
            return content;
        }
    }

    @Override
    public ObjectReader open(String key) throws IOException {
        Thread.yield(); // let waiting threads run between files
        Path path = pathOf(key);
        if (head(key).isEmpty()) {
            throw new ObjectNotFoundException(uriOf(key));
        }
        try {
            return new LocalObjectReader(path, files.open(path, OpenMode.READ));
        } catch (TarnException e) {
            if (head(key).isEmpty()) {
                throw new ObjectNotFoundException(uriOf(key));
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public List<ObjectInfo> list(String prefix) throws IOException {
        String directory = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        if (!directory.isEmpty()) {
            ObjectKeys.check(directory.substring(0, directory.length() - 1));
        }
        List<ObjectInfo> found = new ArrayList<>();
        return asIoException(() -> {
            walk(directory, prefix, found);
            return found;
        });
    }

    private void walk(String directory, String prefix, List<ObjectInfo> found) {
        for (Path path : files.list(root.resolve(directory))) {
            String name = String.valueOf(path.getFileName());
            Optional<FileStatus> status = files.status(path); // empty if deleted concurrently
            if (status.isEmpty()) {
                continue;
            }
            String key = directory + name;
            if (name.startsWith(ObjectKeys.TEMPORARY)) {
                removeIfAbandoned(path, status.get());
            } else if (status.get().directory()) {
                if (key.startsWith(prefix) || prefix.startsWith(key + "/")) {
                    walk(key + "/", prefix, found);
                }
            } else if (key.startsWith(prefix)) {
                found.add(info(key, status.get()));
            }
        }
    }

    private void removeIfAbandoned(Path temporary, FileStatus status) {
        if (status.modified().isBefore(env.clock().now().minus(ABANDONED_AGE))) {
            discard(temporary);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        Path path = pathOf(key);
        asIoException(() -> {
            if (head(key).isPresent()) {
                deleteExisting(key, path);
            }
            return true;
        });
    }

    private void deleteExisting(String key, Path path) throws IOException {
        try {
            files.delete(path);
        } catch (TarnException e) {
            if (head(key).isPresent()) {
                throw e;
            }
        }
        files.syncDirectory(parent(path));
    }

    @Override
    public void close() {}

    private Path pathOf(String key) {
        return root.resolve(ObjectKeys.check(key));
    }

    private Path parent(Path path) {
        Path parent = path.getParent();
        return parent == null ? root : parent;
    }

    private static ObjectInfo info(String key, FileStatus status) {
        return new ObjectInfo(key, status.sizeBytes(), status.modified(), null);
    }

    /** A reader over an open file. Replacing or deleting the object does not affect it. */
    private static final class LocalObjectReader implements ObjectReader {
        private final Path path;
        private final FileHandle file;
        private final long sizeBytes;

        LocalObjectReader(Path path, FileHandle file) {
            this.path = path;
            this.file = file;
            this.sizeBytes = file.size();
        }

        @Override
        public long sizeBytes() {
            return sizeBytes;
        }

        @Override
        public void readFully(long position, byte[] target, int offset, int length) throws IOException {
            int read = asIoException(() -> file.read(position, target, offset, length));
            if (read < length) {
                throw new EOFException("cannot read " + length + " bytes at offset " + position + " of " + path + " ("
                        + sizeBytes + " bytes)");
            }
        }

        @Override
        public void close() throws IOException {
            asIoException(() -> {
                file.close();
                return true;
            });
        }
    }

    private static void copy(FileSystem files, Path from, FileHandle to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (FileHandle source = files.open(from, OpenMode.READ)) {
            long position = 0;
            for (int count; (count = source.read(position, buffer, 0, buffer.length)) > 0; position += count) {
                to.write(position, buffer, 0, count);
                Thread.yield(); // let waiting threads run; kernel I/O may not be preempted
            }
        }
    }

    /**
     * Returns whether the operating system rejected a call without any effect (EACCES, EROFS, ENOSPC or EDQUOT). The
     * JDK has no exception types for the last three, so their English messages are matched. Returns false if in doubt.
     */
    private static boolean isDefiniteFailure(TarnException e) {
        if (!(e.getCause() instanceof FileSystemException failure)) {
            return false;
        }
        String reason = String.valueOf(failure.getReason()).toLowerCase(Locale.ROOT);
        return failure instanceof AccessDeniedException
                || REJECTION_REASONS.stream().anyMatch(reason::contains);
    }

    private static <T> T asIoException(Action<T> action) throws IOException {
        try {
            return action.run();
        } catch (TarnException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
