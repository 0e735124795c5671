package org.tarndb.snapshots.catalog;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.BaseMetastoreCatalog;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.ProtocolListener;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectKeys;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A read-only Iceberg catalog of the tables that Tarn has published below one location. Table {@code a.b} is in the
 * directory {@code a/b}. Loading a table resolves its latest version by the manifest protocol, and completes the commit
 * of a publisher that crashed. Thread-safe after {@link #initialize}.
 *
 * <p>The catalog has these properties:
 *
 * <ul>
 *   <li>{@code warehouse}: the parent location of the tables. Required.
 *   <li>{@code manifest_store}: the address of the publishers' manifest store. Without it, a table is one version
 *       behind while a commit is unfinished.
 *   <li>{@code object_store.OPTION}: an option of the object store, such as {@code region}.
 * </ul>
 *
 * <p>Store failures are reported as {@link TarnException}, and changes as {@link UnsupportedOperationException}.
 */
public final class TarnCatalog extends BaseMetastoreCatalog implements SupportsNamespaces {
    private static final System.Logger LOGGER = System.getLogger(TarnCatalog.class.getName());
    private static final String MANIFEST_STORE = "manifest_store";
    private static final String OBJECT_STORE_PREFIX = "object_store.";

    /** Matches the key of a final or staged manifest, and captures the table's directory. */
    private static final Pattern MANIFEST_KEY = Pattern.compile("(.+)/metadata/v\\d+\\.metadata\\.json[^/]*");

    private final ReentrantLock lock = new ReentrantLock();
    private String name = "tarn";
    private String manifestStore = ManifestStores.NONE;
    private @Nullable ReadOnlyFileIO io;

    /** The open manifest store if it is remote. A local one is not kept open, because it could lock out publishers. */
    @GuardedBy("lock")
    private @Nullable ExternalManifestStore remoteManifests;

    /** Creates a catalog that must be {@linkplain #initialize initialized}. */
    public TarnCatalog() {}

    /** Validates the properties without connecting. Throws INVALID_PARAMETER_VALUE if they are invalid. */
    @Override
    public void initialize(String catalogName, Map<String, String> properties) {
        String warehouse = properties.getOrDefault(CatalogProperties.WAREHOUSE_LOCATION, "");
        if (warehouse.isBlank()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "catalog \"" + catalogName + "\" requires property \"warehouse\"");
        }
        // Spark adds its application ID. Its cache wraps this catalog, and expires only tables that no query reads.
        if (properties.containsKey(CatalogProperties.APP_ID)
                && !properties.containsKey(CatalogProperties.CACHE_ENABLED)) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "catalog \"" + catalogName + "\" requires property \"cache-enabled\"")
                    .withHint("Set it to false. Otherwise Spark keeps reading the version that it loaded first.");
        }
        Map<String, String> options = new HashMap<>();
        properties.forEach((key, value) -> {
            if (key.startsWith(OBJECT_STORE_PREFIX)) {
                options.put(key.substring(OBJECT_STORE_PREFIX.length()), value);
            }
        });
        name = catalogName;
        io = new ReadOnlyFileIO(UserPath.toUri(warehouse), options);
        manifestStore = properties.getOrDefault(MANIFEST_STORE, ManifestStores.NONE);
        if (!manifestStore.equals(ManifestStores.NONE)) {
            ManifestStores.check(manifestStore);
        }
    }

    @Override
    public String name() {
        return name;
    }

    private ReadOnlyFileIO io() {
        return Objects.requireNonNull(io, "the catalog is not initialized");
    }

    /** Returns the latest metadata of a table, or null if it does not exist. */
    private @Nullable TableMetadata load(String prefix) {
        ObjectStore objects = io().store();
        Env env = Env.system();
        if (manifestStore.equals(ManifestStores.NONE)) {
            return load(prefix, ProtocolMetadataLog.of(objects, env, TarnCatalog::warn));
        }
        boolean isRemote = ManifestStores.isRemote(manifestStore);
        try (ExternalManifestStore local = isRemote ? null : ManifestStores.open(manifestStore, env)) {
            ExternalManifestStore manifests = local != null ? local : remoteManifests(env);
            return load(prefix, ProtocolMetadataLog.with(manifests, objects, env, TarnCatalog::warn));
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.MANIFEST_STORE_FAILED, "could not open manifest store: " + e.getMessage(), e);
        }
    }

    private @Nullable TableMetadata load(String prefix, MetadataLog log) {
        return new PublishedTableOperations(io().store(), log, prefix).current();
    }

    private ExternalManifestStore remoteManifests(Env env) throws IOException {
        lock.lock();
        try {
            if (remoteManifests == null) {
                remoteManifests = ManifestStores.open(manifestStore, env);
            }
            return remoteManifests;
        } finally {
            lock.unlock();
        }
    }

    private static void warn(ManifestTable table, long version, ProtocolListener.Step step, TarnException cause) {
        LOGGER.log(
                System.Logger.Level.WARNING,
                () -> "could not complete step " + step + " for version " + version + " of " + table + ": "
                        + cause.primaryMessage());
    }

    private static String prefix(Namespace namespace) {
        return namespace.isEmpty() ? "" : String.join("/", namespace.levels()) + "/";
    }

    private static String prefix(TableIdentifier table) {
        return prefix(table.namespace()) + table.name() + "/";
    }

    /** Returns whether a prefix is empty or a path within the warehouse. */
    private static boolean isValid(String prefix) {
        try {
            ObjectKeys.check(prefix + "metadata");
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    protected boolean isValidIdentifier(TableIdentifier table) {
        return isValid(prefix(table));
    }

    @Override
    protected TableOperations newTableOps(TableIdentifier table) {
        Operations operations = new Operations(prefix(table));
        FilterCheck.watch(fullTableName(name, table), operations);
        return operations;
    }

    /** Returns the directories that contain manifests, at any depth below a namespace. This lists all their files. */
    private List<TableIdentifier> tablesBelow(Namespace namespace) {
        String prefix = prefix(namespace);
        try {
            List<TableIdentifier> tables = !isValid(prefix)
                    ? List.of()
                    : io().store().list(prefix).stream()
                            .map(object -> MANIFEST_KEY.matcher(object.key()))
                            .filter(Matcher::matches)
                            .map(key -> key.group(1))
                            .distinct()
                            .sorted()
                            .map(directory -> TableIdentifier.of(directory.split("/", -1)))
                            .filter(table -> table.namespace().length() >= namespace.length())
                            .toList();
            if (tables.isEmpty() && !namespace.isEmpty()) {
                throw new NoSuchNamespaceException("namespace \"%s\" does not exist", namespace);
            }
            return tables;
        } catch (IOException e) {
            throw StoreErrors.ioFailure("list tables", io().store().location(), e);
        }
    }

    @Override
    public List<TableIdentifier> listTables(Namespace namespace) {
        return tablesBelow(namespace).stream()
                .filter(table -> table.namespace().equals(namespace) && load(prefix(table)) != null)
                .toList();
    }

    @Override
    public List<Namespace> listNamespaces(Namespace parent) {
        return tablesBelow(parent).stream()
                .map(table -> table.namespace().levels())
                .filter(levels -> levels.length > parent.length())
                .map(levels -> Namespace.of(Arrays.copyOf(levels, parent.length() + 1)))
                .distinct()
                .toList();
    }

    @Override
    public Map<String, String> loadNamespaceMetadata(Namespace namespace) {
        tablesBelow(namespace);
        return Map.of();
    }

    @Override
    protected String defaultWarehouseLocation(TableIdentifier table) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public boolean dropTable(TableIdentifier table, boolean purge) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public void renameTable(TableIdentifier from, TableIdentifier to) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public void createNamespace(Namespace namespace, Map<String, String> metadata) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public boolean dropNamespace(Namespace namespace) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public boolean setProperties(Namespace namespace, Map<String, String> properties) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public boolean removeProperties(Namespace namespace, Set<String> properties) {
        throw ReadOnlyFileIO.readOnly();
    }

    @Override
    public void close() throws IOException {
        ExternalManifestStore opened;
        lock.lock();
        try {
            opened = remoteManifests;
            remoteManifests = null;
        } finally {
            lock.unlock();
        }
        try (FileIO files = io;
                ExternalManifestStore manifests = opened) {
            super.close();
        }
    }

    /** The read-only operations of one table. Thread-safe. */
    private final class Operations implements TableOperations {
        private final String prefix;
        private final ReentrantLock refreshLock = new ReentrantLock();
        private volatile @Nullable TableMetadata current;

        Operations(String prefix) {
            this.prefix = prefix;
            this.current = load(prefix);
        }

        @Override
        public @Nullable TableMetadata current() {
            return current;
        }

        @Override
        public TableMetadata refresh() {
            refreshLock.lock();
            try {
                return loadLatest();
            } finally {
                refreshLock.unlock();
            }
        }

        private TableMetadata loadLatest() {
            TableMetadata latest = load(prefix);
            if (latest == null) {
                throw new NoSuchTableException("no table is published in directory \"%s\"", prefix);
            }
            TableMetadata previous = current;
            if (previous != null
                    && previous.metadataFileLocation().equals(latest.metadataFileLocation())
                    && previous.uuid().equals(latest.uuid())) {
                return previous; // Iceberg compares metadata by identity
            }
            current = latest;
            return latest;
        }

        @Override
        public void commit(TableMetadata base, TableMetadata changed) {
            throw ReadOnlyFileIO.readOnly();
        }

        @Override
        public FileIO io() {
            return TarnCatalog.this.io();
        }

        @Override
        public String metadataFileLocation(String fileName) {
            throw ReadOnlyFileIO.readOnly();
        }

        @Override
        public LocationProvider locationProvider() {
            TableMetadata metadata = Objects.requireNonNull(current);
            return LocationProviders.locationsFor(metadata.location(), metadata.properties());
        }
    }
}
