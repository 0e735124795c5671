package org.tarndb.txn.backup;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;

/**
 * The place of a backup repository.
 *
 * @param address a directory or a URI
 * @param objectStore the name of the connection's object store, or null for the defaults
 */
public record BackupLocation(String address, @Nullable String objectStore) {
    /** Returns the location of a database's archive, or null if it does not archive. */
    static @Nullable BackupLocation ofArchive(Catalog catalog) {
        String address = catalog.property(DatabaseProperty.ARCHIVE);
        return address == null
                ? null
                : new BackupLocation(address, catalog.property(DatabaseProperty.ARCHIVE_OBJECT_STORE));
    }

    /** Returns the place within this one for another database of the server. */
    BackupLocation ofDatabase(String oid) {
        return new BackupLocation(
                address + (address.endsWith("/") ? "" : "/") + DatabaseFiles.DATABASES_NAME + "/" + oid, objectStore);
    }

    /**
     * Checks that a policy allows the location, and returns it with an absolute path or a URI of a remote store.
     *
     * @throws TarnException INSUFFICIENT_PRIVILEGE or INVALID_PARAMETER_VALUE
     */
    public BackupLocation authorize(ExternalAccess access, FileSystem files) {
        String path = address;
        if (UserPath.hasScheme(address)) {
            URI uri = parse();
            if (!uri.getScheme().equalsIgnoreCase("file")) {
                access.requireUri(uri);
                return this;
            }
            path = new File(uri).getPath();
        }
        if (objectStore != null) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "a directory cannot have an object store");
        }
        return new BackupLocation(access.directoryToRead(path, files).toString(), null);
    }

    /** The error omits the address, which may contain credentials. */
    private URI parse() {
        TarnException invalid = new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid backup location")
                .withHint("Specify a directory, or a URI such as s3://bucket/path without credentials or a query.");
        try {
            URI uri = URI.create(address);
            String authority = Objects.requireNonNullElse(uri.getRawAuthority(), "");
            if (uri.isOpaque()
                    || uri.getRawQuery() != null
                    || uri.getRawFragment() != null
                    || authority.contains("@")
                    || (uri.getScheme().equalsIgnoreCase("file") && !authority.isEmpty())) {
                throw invalid;
            }
            return uri;
        } catch (IllegalArgumentException e) {
            throw invalid;
        }
    }

    /** Opens the store of an {@linkplain #authorize authorized} location. */
    BackupStore open(ExternalAccess access, Env env, Cancellation cancellation) {
        if (!UserPath.hasScheme(address)) {
            return new DirectoryStore(env, Path.of(address), cancellation);
        }
        Map<String, String> options = objectStore == null ? Map.of() : access.objectStore(objectStore);
        return ServiceLoader.load(BackupStore.Provider.class, BackupStore.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED, "backups to object stores are not available")
                        .withHint("Add org.tarndb:tarn-snapshots-s3 to the class path."))
                .open(parse(), options, env, cancellation);
    }
}
