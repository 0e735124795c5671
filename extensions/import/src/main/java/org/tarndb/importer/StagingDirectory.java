package org.tarndb.importer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A locked directory in which a database is built before it is renamed to the target. Its name derives from the
 * target's, so that the next import removes what a killed one has left.
 */
final class StagingDirectory implements AutoCloseable {
    private final Path target;
    private final Path root;
    private final FileLease lease;

    private StagingDirectory(Path target, Path root, FileLease lease) {
        this.target = target;
        this.root = root;
        this.lease = lease;
    }

    static StagingDirectory create(Path directory) throws IOException, SQLException {
        Path target = Files.exists(directory)
                ? directory.toRealPath()
                : directory.toAbsolutePath().normalize();
        if (Files.exists(target) && !isEmptyDirectory(target)) {
            throw SqlErrors.of(
                    ErrorCode.DUPLICATE_DATABASE, "\"" + directory + "\" already exists and is not an empty directory");
        }
        Path parent = parent(target);
        while (!Files.exists(parent)) {
            parent = parent(parent);
        }
        if (Files.exists(target) && !Files.getFileStore(target).equals(Files.getFileStore(parent))) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_URL, "\"" + directory + "\" is a mount point; import into a subdirectory");
        }
        Path root = Files.createDirectories(parent.resolve(target.getFileName() + ".tarn-import"));
        try {
            FileLease lease = Env.system().files().lockDirectory(root.resolve("lock"), root.resolve("owner"), "import");
            return new StagingDirectory(target, root, lease).emptied();
        } catch (TarnException e) {
            throw SqlErrors.of(e);
        }
    }

    private StagingDirectory emptied() throws IOException {
        try {
            delete(path());
            return this;
        } catch (IOException e) {
            lease.close();
            throw e;
        }
    }

    Path path() {
        return root.resolve("database");
    }

    /** Renames the closed database to the target, whose permissions it takes if the target exists. */
    void publish() throws IOException {
        Files.createDirectories(parent(target));
        if (isEmptyDirectory(target)) {
            if (Files.getFileStore(target).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(path(), Files.getPosixFilePermissions(target));
            }
            Files.delete(target);
        }
        Files.move(path(), target, StandardCopyOption.ATOMIC_MOVE);
        for (Path parent = parent(target);
                parent != null && parent.startsWith(parent(root));
                parent = parent.getParent()) {
            Env.system().files().syncDirectory(parent);
        }
    }

    @Override
    public void close() throws IOException {
        // An interrupted thread cannot use file channels.
        boolean interrupted = Thread.interrupted();
        try (lease) {
            delete(path());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        Files.deleteIfExists(root.resolve("lock"));
        if (isEmptyDirectory(root)) {
            Files.delete(root);
        }
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private static boolean isEmptyDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
