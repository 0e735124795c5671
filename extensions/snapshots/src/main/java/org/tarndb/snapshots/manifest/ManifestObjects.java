package org.tarndb.snapshots.manifest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.TarnException;

/** Object store operations on table-relative paths. I/O failures are reported as OBJECT_STORE_FAILED. */
final class ManifestObjects {
    private ManifestObjects() {}

    static Optional<ObjectInfo> head(ManifestTable table, String path) {
        return perform("stat", table, path, () -> table.objects().head(table.key(path)));
    }

    /** Returns the object's content, or empty if it does not exist. */
    static Optional<byte[]> get(ManifestTable table, String path) {
        return perform("read", table, path, () -> {
            try {
                return Optional.of(table.objects().get(table.key(path)));
            } catch (ObjectNotFoundException e) {
                return Optional.empty();
            }
        });
    }

    static void put(ManifestTable table, String path, byte[] content) {
        perform("write", table, path, () -> table.objects().put(table.key(path), content));
    }

    /** Creates the object, or returns empty if it already exists. */
    static Optional<ObjectInfo> putIfAbsent(ManifestTable table, String path, byte[] content) {
        return perform("write", table, path, () -> table.objects().putIfAbsent(table.key(path), content));
    }

    static void delete(ManifestTable table, String path) {
        perform("delete", table, path, () -> {
            table.objects().delete(table.key(path));
            return true;
        });
    }

    /** Lists the objects under a path prefix. The returned keys are relative to the store, not the table. */
    static List<ObjectInfo> list(ManifestTable table, String pathPrefix) {
        return perform("list", table, pathPrefix, () -> table.objects().list(table.key(pathPrefix)));
    }

    /** Finds a version's final manifest under the table's naming scheme or one of its alternatives. */
    static Optional<ManifestLocation> findFinal(ManifestTable table, long version, @Nullable String sha256) {
        for (ManifestNaming naming : table.naming().alternatives()) {
            String path = naming.finalPath(version);
            Optional<ObjectInfo> object = head(table, path);
            if (object.isPresent()) {
                return Optional.of(location(version, path, sha256, object.get()));
            }
        }
        return Optional.empty();
    }

    static ManifestLocation location(long version, String path, @Nullable String sha256, ObjectInfo object) {
        return new ManifestLocation(version, path, object.sizeBytes(), sha256, object.eTag());
    }

    /** Lists the finalized versions, excluding detached ones. */
    static SortedSet<Long> versions(ManifestTable table) {
        return new TreeSet<>(listFinal(table).keySet());
    }

    /** Finds the latest manifest by listing objects. */
    static Optional<ManifestLocation> latest(ManifestTable table) {
        return Optional.ofNullable(listFinal(table).lastEntry()).map(Map.Entry::getValue);
    }

    /** Lists the final manifests by version, excluding detached ones and preferring the table's own naming scheme. */
    private static NavigableMap<Long, ManifestLocation> listFinal(ManifestTable table) {
        List<ObjectInfo> objects = list(table, table.naming().versionsPrefix());
        NavigableMap<Long, ManifestLocation> found = new TreeMap<>();
        for (ManifestNaming naming : table.naming().alternatives()) {
            for (ObjectInfo object : objects) {
                String path = table.path(object.key());
                OptionalLong version = naming.versionOf(path);
                if (version.isPresent() && version.getAsLong() > 0) {
                    found.putIfAbsent(version.getAsLong(), location(version.getAsLong(), path, null, object));
                }
            }
        }
        return found;
    }

    /**
     * Reads and verifies a manifest.
     *
     * @throws TarnException SNAPSHOT_NOT_FOUND; SNAPSHOT_CORRUPTED on a size or hash mismatch
     */
    static Manifest read(ManifestTable table, ManifestLocation location) {
        byte[] content = get(table, location.path())
                .orElseThrow(() -> ProtocolErrors.notFound(table, location.version(), location.path()));
        checkContent(table, location.version(), location.path(), content, location.sizeBytes(), location.sha256());
        return new Manifest(location, content);
    }

    static void checkContent(
            ManifestTable table, long version, String path, byte[] content, long sizeBytes, @Nullable String sha256) {
        checkSize(table, version, path, content.length, sizeBytes);
        if (sha256 != null && !sha256.equals(Sha256.of(content))) {
            throw ProtocolErrors.corrupted(
                    table, version, path, "SHA-256 mismatch: expected " + sha256 + ", found " + Sha256.of(content));
        }
    }

    /** Verifies a size. A negative recorded size means unknown. */
    static void checkSize(ManifestTable table, long version, String path, long found, long recorded) {
        if (recorded >= 0 && found != recorded) {
            throw ProtocolErrors.corrupted(
                    table, version, path, "manifest size mismatch: expected " + recorded + " bytes, found " + found);
        }
    }

    /**
     * Deletes the hint, the final manifests and then the staging objects. Versions are deleted oldest first so that the
     * latest stays readable until the end.
     */
    static void deleteAll(ManifestTable table) {
        table.naming().hintPath().ifPresent(hint -> delete(table, hint));
        for (long version : versions(table)) {
            deleteFinal(table, version);
        }
        List<String> remaining = new ArrayList<>();
        for (ObjectInfo object : list(table, table.naming().directory())) {
            String path = table.path(object.key());
            for (ManifestNaming naming : table.naming().alternatives()) {
                if (naming.versionOf(path).isPresent()
                        || naming.stagedVersionOf(path).isPresent()) {
                    remaining.add(path);
                    break;
                }
            }
        }
        remaining.forEach(path -> delete(table, path));
    }

    /** Rejects deletion of the latest version. {@code versions} must be in ascending order. */
    static void requireNotLatest(long version, List<Long> versions) {
        boolean old =
                ManifestNaming.isDetached(version) || versions.isEmpty() || version < versions.get(versions.size() - 1);
        if (!old) {
            throw new IllegalArgumentException("cannot delete latest version " + version);
        }
    }

    /** Deletes a version's manifest under every applicable naming scheme. */
    static void deleteFinal(ManifestTable table, long version) {
        for (ManifestNaming naming : table.naming().alternatives()) {
            delete(table, naming.finalPath(version));
        }
    }

    private interface Action<T> {
        T run() throws IOException;
    }

    private static <T> T perform(String operation, ManifestTable table, String path, Action<T> action) {
        try {
            return action.run();
        } catch (IOException e) {
            throw StoreErrors.ioFailure(operation + " \"" + path + "\"", table, e);
        }
    }
}
