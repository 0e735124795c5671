package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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
        return replace(key, temporary -> FileCopies.copy(files, file, temporary));
    }

    private ObjectInfo replace(String key, FileCopies.Content content) throws IOException {
        Path path = pathOf(key);
        return LocalFailures.asIoException(() -> {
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
            put(key, temporary -> FileCopies.copy(files, file, temporary));
        }

        private void put(String key, FileCopies.Content content) throws IOException {
            Path path = pathOf(key);
            LocalFailures.asIoException(() -> {
                rename(writeTemporary(path, content, file -> {}), path);
                return unforced.add(path);
            });
        }

        @Override
        public void sync() throws IOException {
            LocalFailures.asIoException(() -> {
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
        return LocalFailures.asIoException(() -> {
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
            if (LocalFailures.isDefiniteFailure(e)) {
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
    private Path writeTemporary(Path path, FileCopies.Content content, Consumer<FileHandle> beforeClose)
            throws NotWrittenException {
        Thread.yield(); // let waiting threads run after the CPU-bound encoding
        Path temporary =
                path.resolveSibling(ObjectKeys.TEMPORARY + env.entropy().nextUuid());
        try {
            files.createDirectories(parent(path));
            try (FileHandle file = files.open(temporary, OpenMode.CREATE)) {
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
        return LocalFailures.asIoException(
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
        return LocalFailures.asIoException(() -> {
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
        LocalFailures.asIoException(() -> {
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
}
