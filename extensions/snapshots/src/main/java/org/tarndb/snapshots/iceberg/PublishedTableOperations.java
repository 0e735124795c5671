package org.tarndb.snapshots.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.io.LocationProvider;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.MetadataLog.Claim;
import org.tarndb.snapshots.iceberg.MetadataLog.Outcome;
import org.tarndb.snapshots.iceberg.MetadataLog.Version;
import org.tarndb.snapshots.manifest.CommitAuthority;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Iceberg table operations backed by a {@link MetadataLog}.
 *
 * <p>A commit is durable on return. {@link CommitFailedException} means that a concurrent writer won and the commit can
 * be retried. {@link CommitStateUnknownException} means that it may have succeeded. Not thread-safe.
 */
public final class PublishedTableOperations implements TableOperations {
    private final MetadataLog log;
    private final String table;
    private final ObjectStoreFileIO io;
    private @Nullable Version version;
    private @Nullable TableMetadata metadata;
    private boolean isLoaded;

    /** Creates the operations for the table with key prefix {@code table}, which ends with a slash. */
    public PublishedTableOperations(ObjectStore store, MetadataLog log, String table) {
        this.log = log;
        this.table = table;
        this.io = new ObjectStoreFileIO(store, table);
    }

    /** Returns the version of {@link #current}, or null if the table does not exist. */
    public @Nullable Version version() {
        current();
        return version;
    }

    /** Queries the log for the latest version number. Returns 0 if the table does not exist. */
    long latestVersion() {
        return log.latest(table).map(Version::version).orElse(0L);
    }

    /** Returns the table's location without a trailing slash. */
    public String location() {
        return io.location(table.substring(0, table.length() - 1));
    }

    @Override
    public @Nullable TableMetadata current() {
        return isLoaded ? metadata : refresh();
    }

    /**
     * Loads the latest metadata and completes its commit if that was interrupted. A missing file may have expired
     * concurrently, so loading is retried as long as the version advances. Otherwise the table is corrupted.
     */
    @Override
    public @Nullable TableMetadata refresh() {
        TarnException missing = null;
        for (long previousVersion = 0; ; ) {
            Optional<Version> latest = Optional.empty();
            try {
                latest = log.latest(table);
                load(latest);
                if (metadata != null && metadata.properties().containsKey(CommitAuthority.PROPERTY)) {
                    latest.ifPresent(log::repairHint); // the hints of other programs' tables are left alone
                }
                return metadata;
            } catch (TarnException e) {
                long version = latest.map(Version::version).orElse(0L);
                if (e.code() != ErrorCode.SNAPSHOT_NOT_FOUND) {
                    throw e;
                }
                if (missing != null && version <= previousVersion) {
                    throw missingMetadata(e, missing);
                }
                missing = e;
                previousVersion = version;
            }
        }
    }

    private TarnException missingMetadata(TarnException last, TarnException previous) {
        last.addSuppressed(previous);
        return last.wrap(ErrorCode.SNAPSHOT_CORRUPTED, "latest table metadata is missing: " + last.primaryMessage());
    }

    private void load(Optional<Version> latest) {
        if (!isLoaded || latest.map(Version::version).orElse(0L) != (version == null ? 0 : version.version())) {
            metadata = latest.map(this::read).orElse(null);
            version = latest.orElse(null);
        }
        isLoaded = true;
    }

    private TableMetadata read(Version from) {
        TableMetadata found = MetadataJson.read(io.location(from.key()), log.read(from));
        requireOriginalLocation(found);
        return found;
    }

    /** Rejects a copied table. It references the original's files, which expiry would then delete. */
    private void requireOriginalLocation(TableMetadata found) {
        if (!IcebergLocations.normalize(found.location()).equals(IcebergLocations.normalize(location()))) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "table at \"" + location() + "\" was moved or copied from \"" + found.location() + "\"")
                    .withDetail("Its metadata references the files of the original.")
                    .withHint("Use the original location, or publish to a new one.");
        }
    }

    /**
     * Loads an earlier version for reading only.
     *
     * @return false if the version does not exist
     */
    public boolean open(long earlier) {
        Optional<Version> found = log.version(table, earlier);
        load(found);
        return found.isPresent();
    }

    @Override
    public void commit(@Nullable TableMetadata base, TableMetadata changed) {
        if (base != current()) {
            throw new CommitFailedException("base metadata of %s is stale", location());
        }
        Claim claim = claim(version, changed);
        Outcome outcome = log.commit(List.of(claim)).get(0);
        if (outcome instanceof Outcome.Failed failed) {
            throw failed.failure();
        }
        if (outcome instanceof Outcome.Unknown unknown) {
            throw new CommitStateUnknownException(unknown.failure());
        }
        if (outcome instanceof Outcome.Conflict) {
            throw new CommitFailedException(
                    "version %s of %s was written by another writer", claim.version(), location());
        }
        isLoaded = false; // reload lazily so that a read failure cannot fail a successful commit
    }

    Claim claim(@Nullable Version base, TableMetadata changed) {
        requireWritable();
        Map<String, String> authority = log.authority().properties();
        TableMetadata next = changed.properties().entrySet().containsAll(authority.entrySet())
                ? changed
                : TableMetadata.buildFrom(changed).setProperties(authority).build();
        io.sync();
        return new Claim(table, base, MetadataJson.write(next));
    }

    /**
     * Checks that this log may commit to the table.
     *
     * @throws TarnException OBJECT_NOT_IN_STATE if the table requires a manifest store that was not specified
     */
    public void requireWritable() {
        TableMetadata current = current();
        if (current != null) {
            log.authority().checkCanCommit(current.location(), current.properties());
        }
    }

    /** Returns whether the current version was committed through the same kind of store that this log uses. */
    public boolean hasSameAuthority() {
        TableMetadata current = current();
        return current != null && log.authority().matches(current.properties());
    }

    @Override
    public ObjectStoreFileIO io() {
        return io;
    }

    /** Resolves a path relative to the table. */
    public String fileLocation(String path) {
        return io.location(table + path);
    }

    @Override
    public String metadataFileLocation(String fileName) {
        return fileLocation("metadata/" + fileName);
    }

    @Override
    public LocationProvider locationProvider() {
        TableMetadata current = current();
        return LocationProviders.locationsFor(location(), current == null ? Map.of() : current.properties());
    }

    /**
     * The JSON codec for table metadata. It adds a checksum field, which other Iceberg writers drop when they write the
     * next version.
     */
    static final class MetadataJson {
        private static final EmbeddedChecksum CHECKSUM = new EmbeddedChecksum(1, "\"tarn-crc32c\":\"", "\",");

        private MetadataJson() {}

        static byte[] write(TableMetadata metadata) {
            return CHECKSUM.addTo(TableMetadataParser.toJson(metadata).getBytes(UTF_8));
        }

        /**
         * Verifies and parses metadata.
         *
         * @throws TarnException SNAPSHOT_CORRUPTED if either step fails
         */
        static TableMetadata read(String location, byte[] json) {
            if (CHECKSUM.isCorrupted(json)) {
                throw StoreErrors.corrupted(location, "checksum mismatch", null);
            }
            try {
                return TableMetadataParser.fromJson(location, new String(json, UTF_8));
            } catch (RuntimeException e) { // the parser throws various exception types
                throw StoreErrors.corrupted(location, "invalid Iceberg metadata: " + e.getMessage(), e);
            }
        }
    }
}
