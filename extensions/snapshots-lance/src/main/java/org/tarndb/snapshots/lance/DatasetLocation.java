package org.tarndb.snapshots.lance;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The local directory of a dataset. In namespace calls, Lance uses absolute paths without the leading slash. */
final class DatasetLocation {
    private final Path directory;
    private final String base;

    private DatasetLocation(Path directory) {
        this.directory = directory;
        this.base = directory.toString().substring(1) + "/";
    }

    /**
     * Returns the location of a table.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if it is not a local directory
     */
    static DatasetLocation of(ManifestTable table) {
        URI location = table.objects().location();
        if (!"file".equals(location.getScheme())) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "cannot write a Lance dataset to " + table)
                    .withHint("Publish to a local directory, or omit the \"format\" option.");
        }
        return new DatasetLocation(Path.of(location).resolve(table.prefix()));
    }

    Path directory() {
        return directory;
    }

    /** Returns the location in the form that Lance opens. */
    String uri() {
        return directory.toString();
    }

    Path dataFile(String name) {
        return directory.resolve("data").resolve(name);
    }

    /** Syncs the files that a manifest can refer to, and their directories, because Lance does not. */
    void sync(FileSystem files) {
        for (String name : List.of("data", "_deletions", "_indices", "_transactions")) {
            sync(files, directory.resolve(name));
        }
        files.syncDirectory(directory);
        files.syncDirectory(directory.resolve("..").normalize());
    }

    private static void sync(FileSystem files, Path path) {
        try {
            if (files.isDirectory(path)) {
                files.list(path).forEach(entry -> sync(files, entry));
                files.syncDirectory(path);
            } else if (files.exists(path)) {
                try (FileHandle handle = files.open(path, OpenMode.READ)) {
                    handle.force();
                }
            }
        } catch (TarnException e) {
            if (files.exists(path)) { // Otherwise another writer has renamed or deleted it.
                throw e;
            }
        }
    }

    /** Converts a dataset-relative path to Lance's form. */
    String toLance(String path) {
        return base + path;
    }

    /**
     * Converts a path in Lance's form to a dataset-relative path.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if the path is outside the dataset's main branch
     */
    String fromLance(String path) {
        if (!path.startsWith(base)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "Lance branches are not supported")
                    .withDetail("Manifest /" + path + " is outside " + directory + ".");
        }
        return path.substring(base.length());
    }
}
