package org.tarndb.snapshots.provider;

import static org.tarndb.snapshots.iceberg.IcebergErrors.translate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.format.TableExport;
import org.tarndb.snapshots.format.TableFormat;
import org.tarndb.snapshots.layout.FileLayout;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.OrphanCollector;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.snapshots.publication.PublicationBackend;
import org.tarndb.snapshots.publication.PublicationScheduler;
import org.tarndb.snapshots.publication.PublishRequest;
import org.tarndb.snapshots.publication.TableOwner;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.table.PublishJob;
import org.tarndb.snapshots.table.PublishOptions;
import org.tarndb.snapshots.table.PublishResult;
import org.tarndb.snapshots.table.TableSnapshotWriter;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotInfo;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.snapshot.VersionSelector;

/** The entry point of this module, through which the engine publishes and reads table snapshots. Thread-safe. */
public final class DefaultSnapshotProvider implements SnapshotProvider, PublicationBackend {
    private final Map<Env, StoreCache> stores = new ConcurrentHashMap<>();

    private StoreCache stores(SnapshotCall call) {
        return stores.computeIfAbsent(call.env(), StoreCache::new);
    }

    @Override
    public PublicationService attach(PublicationService.Source source) {
        return new PublicationScheduler(source, this);
    }

    @Override
    public void release(Env env) {
        StoreCache released = stores.remove(env);
        if (released != null) {
            released.close();
        }
    }

    @Override
    public List<PublishedTable> publish(PublishRequest request) {
        return translate(request.location(), () -> publishTables(request));
    }

    private List<PublishedTable> publishTables(PublishRequest request) {
        TableOptions options = TableOptions.of(request.location());
        options.requireKnownTables(
                request.tables().stream().map(DefaultSnapshotProvider::nameOf).toList());
        List<TableLocation> tableLocations =
                tableLocations(request.call().access(), request.location(), request.tables());
        if (request.takeoverId() != null) {
            forEachRegistered(
                    request.call(), request.location(), request.tables(), DefaultSnapshotProvider::adoptLatest);
        }
        if (!tableLocations.get(0).isIceberg()) {
            return new FormatPublisher(format(tableLocations.get(0), options), stores(request.call()), request)
                    .publish(tableLocations);
        }
        List<PublishJob.Target> targets = new ArrayList<>();
        for (int i = 0; i < tableLocations.size(); i++) {
            TableDef table = request.tables().get(i);
            targets.add(
                    new PublishJob.Target(table.id(), tableLocations.get(i).prefix(), options.layoutOf(nameOf(table))));
        }
        UUID id = request.call().env().entropy().nextUuid();
        PublishJob job = new PublishJob(id, request.database(), request.version(), targets, request.takeoverId());
        try (TableHandle target =
                TableHandle.openForWrite(request.call(), tableLocations.get(0), stores(request.call()))) {
            PublishOptions publishOptions = PublishOptions.in(request.temporaryDirectory());
            List<PublishResult> published = new TableSnapshotWriter(
                            request.call().env(),
                            target.store(),
                            target.log(),
                            publishOptions,
                            request.cache(),
                            request.tipCsn())
                    .publish(job, request.listener(), request.call().cancellation());
            List<PublishedTable> results = new ArrayList<>();
            for (int i = 0; i < published.size(); i++) {
                results.add(result(request.tables().get(i), published.get(i), target, tableLocations.get(i)));
            }
            return results;
        }
    }

    /** Registers the highest version, which a manifest store lacks if it was restored from a backup or bypassed. */
    private static void adoptLatest(ManifestLog log, ManifestTable table) {
        List<Long> versions = log.versions(table);
        if (!versions.isEmpty()) {
            log.getManifestLocation(table, versions.get(versions.size() - 1));
        }
    }

    @Override
    public void authorize(ExternalAccess access, List<TableDef> tables, SnapshotLocation destination) {
        tableLocations(access, destination, tables);
    }

    @Override
    public void check(ExternalAccess access, List<TableDef> tables, SnapshotLocation destination) {
        TableOptions options = TableOptions.of(destination);
        options.requireKnownTables(
                tables.stream().map(DefaultSnapshotProvider::nameOf).toList());
        TableLocation target = tableLocations(access, destination, tables).get(0);
        ObjectStores.check(target.root(), target.storeOptions());
        String manifestStore = target.manifestStoreAddress();
        if (manifestStore != null) {
            ManifestStores.check(manifestStore);
        }
        if (!target.isIceberg()) {
            format(target, options);
            return;
        }
        for (TableDef table : tables) {
            FileLayout.of(options.layoutOf(nameOf(table)), table, FileSchema.of(table));
        }
    }

    /** Looks up a plugin format. Plugin formats do not support layout options. */
    private static TableFormat format(TableLocation target, TableOptions options) {
        if (!options.options().isEmpty()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "format \"" + target.format() + "\" does not support options "
                            + new TreeSet<>(options.options().keySet()));
        }
        return TableFormat.find(target.format());
    }

    private static PublishedTable result(
            TableDef table, PublishResult published, TableHandle handle, TableLocation target) {
        return new PublishedTable(
                table.name().toString(),
                handle.uriOf(target.prefix()),
                published.version(),
                published.filesAdded(),
                published.rows(),
                published.bytesWritten());
    }

    private static String nameOf(TableDef table) {
        return table.name().name().toLowerCase(Locale.ROOT);
    }

    /** Resolves the location of each table, ignoring layout options. */
    private static List<TableLocation> tableLocations(
            ExternalAccess access, SnapshotLocation destination, List<TableDef> tables) {
        SnapshotLocation location = TableOptions.of(destination).location();
        if (tables.size() == 1 && !location.isParent()) {
            return List.of(TableLocation.ofTable(access, location));
        }
        List<TableLocation> tableLocations = new ArrayList<>();
        for (TableDef table : tables) {
            TableLocation target = TableLocation.resolve(access, location, nameOf(table));
            if (tableLocations.stream().anyMatch(other -> other.prefix().equals(target.prefix()))) {
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "table \"" + table.name() + "\" would share directory \"" + target.prefix() + "\" in \""
                                        + destination + "\" with another table")
                        .withHint("Publish the tables to different locations.");
            }
            tableLocations.add(target);
        }
        return tableLocations;
    }

    /** Resolves a location for reading, tagging or expiry, which only Iceberg tables support. */
    private static TableLocation resolveIceberg(ExternalAccess access, SnapshotLocation location) {
        checkIsIceberg(location);
        return TableLocation.ofTable(access, location);
    }

    private static void checkIsIceberg(SnapshotLocation location) {
        String format = TableLocation.formatOf(location);
        if (!format.equals(TableFormat.ICEBERG)) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "format \"" + format + "\" of table at \"" + location + "\" supports only publishing")
                    .withHint("Use the format's own tools to read, tag or expire versions.");
        }
    }

    @Override
    public void checkExpirable(SnapshotLocation location) {
        checkIsIceberg(location);
    }

    @Override
    public List<SnapshotInfo> list(SnapshotCall call, SnapshotLocation location) {
        return translate(location, () -> {
            try (TableHandle target =
                    TableHandle.openForRead(call, resolveIceberg(call.access(), location), stores(call))) {
                return TableHistory.read(target).infos();
            }
        });
    }

    @Override
    public SnapshotTable open(SnapshotCall call, SnapshotLocation location, VersionSelector version) {
        return open(call, location, version, List.of());
    }

    @Override
    public SnapshotTable open(
            SnapshotCall call, SnapshotLocation location, VersionSelector version, List<SnapshotTable> others) {
        return translate(location, () -> openTable(call, location, version, others));
    }

    private SnapshotTable openTable(
            SnapshotCall call, SnapshotLocation location, VersionSelector version, List<SnapshotTable> others) {
        TableHandle target = TableHandle.openForRead(call, resolveIceberg(call.access(), location), stores(call));
        try {
            return IcebergSnapshotTable.open(call, target, version, others);
        } catch (RuntimeException e) {
            target.close();
            throw e;
        }
    }

    @Override
    public void tag(SnapshotCall call, SnapshotLocation location, String tag, VersionSelector version) {
        changeTags(call, location, tags -> tags.set(tag, version));
    }

    @Override
    public void untag(SnapshotCall call, SnapshotLocation location, String tag, boolean ifExists) {
        changeTags(call, location, tags -> tags.drop(tag, ifExists));
    }

    private void changeTags(SnapshotCall call, SnapshotLocation location, Consumer<TableTags> change) {
        translate(location, () -> {
            try (TableHandle target =
                    TableHandle.openForWrite(call, resolveIceberg(call.access(), location), stores(call))) {
                return ConflictRetry.run(target, () -> {
                    TableTags tags = new TableTags(target, TableHistory.read(target));
                    call.cancellation().throwIfCancelled();
                    change.accept(tags);
                    return true;
                });
            }
        });
    }

    @Override
    public ExpiredSnapshots expire(
            SnapshotCall call, SnapshotLocation location, RetentionPolicy policy, @Nullable Duration orphansOlderThan) {
        return expire(call, location, policy, orphansOlderThan, null);
    }

    @Override
    public ExpiredSnapshots expire(
            SnapshotCall call,
            SnapshotLocation location,
            RetentionPolicy policy,
            @Nullable Duration orphansOlderThan,
            @Nullable TableOwner owner) {
        // A publication passes all its options, so strip the layout options.
        SnapshotLocation table = TableOptions.of(location).location();
        requireOrphanAge(orphansOlderThan);
        return translate(location, () -> {
            try (TableHandle target =
                    TableHandle.openForWrite(call, resolveIceberg(call.access(), table), stores(call))) {
                SnapshotExpiry expiry = new SnapshotExpiry(call, target, owner);
                try {
                    return translate(
                            location, () -> ConflictRetry.run(target, () -> expiry.expire(policy, orphansOlderThan)));
                } catch (TarnException e) {
                    if (!expiry.hasRemovedVersions()) {
                        throw e;
                    }
                    // Corruption keeps its code, because repeating the statement would not help.
                    ErrorCode code =
                            e.code() == ErrorCode.SNAPSHOT_CORRUPTED ? e.code() : ErrorCode.PUBLICATION_OUTCOME_UNKNOWN;
                    throw e.wrap(code, "versions have expired, but some files remain: " + e.primaryMessage());
                }
            }
        });
    }

    /** Validates the orphan age up front, before any version is deleted. */
    private static void requireOrphanAge(@Nullable Duration orphansOlderThan) {
        if (orphansOlderThan != null && orphansOlderThan.compareTo(OrphanCollector.MIN_AGE) < 0) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "option \"orphans_older_than\" must be at least INTERVAL '1' HOUR")
                    .withHint("Choose an age that exceeds the duration of any publication run.");
        }
    }

    @Override
    public void finalizePending(SnapshotCall call, SnapshotLocation destination, List<TableDef> tables) {
        forEachRegistered(call, destination, tables, ManifestLog::getLatestManifestLocation);
    }

    @Override
    public void unregister(SnapshotCall call, SnapshotLocation destination, List<TableDef> tables) {
        forEachRegistered(call, destination, tables, ManifestLog::unregister);
    }

    /** Applies an action to each table that uses a manifest store, and repairs its version hint. */
    private void forEachRegistered(
            SnapshotCall call,
            SnapshotLocation destination,
            List<TableDef> tables,
            BiConsumer<ManifestLog, ManifestTable> action) {
        if (!TableLocation.namesManifestStore(destination)) {
            return;
        }
        for (TableLocation tableLocation : tableLocations(call.access(), destination, tables)) {
            ManifestNaming naming = tableLocation.isIceberg()
                    ? ManifestNaming.ICEBERG_PATHS
                    : TableFormat.find(tableLocation.format()).naming();
            try (TableHandle target = TableHandle.openForRead(call, tableLocation, stores(call))) {
                action.accept(target.manifests(), target.table(tableLocation.prefix(), naming));
                if (tableLocation.isIceberg()) {
                    target.log().latest(tableLocation.prefix()).ifPresent(target.log()::repairHint);
                }
            } catch (TarnException e) {
                // If the latest row has lost its manifest or has been overtaken, nothing is left to finalize.
                if (e.code() != ErrorCode.SNAPSHOT_NOT_FOUND && e.code() != ErrorCode.MANIFEST_STORE_BYPASSED) {
                    throw e;
                }
            }
            call.cancellation().throwIfCancelled();
        }
    }

    /**
     * A publisher for plugin table formats. Tables are published one at a time from the same database version. After a
     * failure, earlier tables stay published and a retry completes the rest.
     */
    private static final class FormatPublisher {
        private final TableFormat format;
        private final StoreCache stores;
        private final PublishRequest request;

        FormatPublisher(TableFormat format, StoreCache stores, PublishRequest request) {
            this.format = format;
            this.stores = stores;
            this.request = request;
        }

        /** Publishes each table of the request to the corresponding location. */
        List<PublishedTable> publish(List<TableLocation> locations) {
            SnapshotCall call = request.call();
            // The format may use its own threads, but warnings must be delivered in the calling thread.
            Queue<String> warnings = new ConcurrentLinkedQueue<>();
            SnapshotCall collecting = new SnapshotCall(call.env(), call.access(), warnings::add, call.cancellation());
            List<PublishedTable> published = new ArrayList<>();
            try (TableHandle handle = TableHandle.openForWrite(collecting, locations.get(0), stores)) {
                publish(locations, collecting, handle, published);
                return published;
            } catch (TarnException e) {
                throw published.isEmpty() || e.code() == ErrorCode.PUBLICATION_OUTDATED
                        ? e
                        : e.wrap(
                                ErrorCode.PUBLICATION_OUTCOME_UNKNOWN,
                                "only some tables were published: " + e.primaryMessage());
            } finally {
                warnings.forEach(call.warnings());
            }
        }

        private void publish(
                List<TableLocation> locations, SnapshotCall call, TableHandle handle, List<PublishedTable> published) {
            UUID id = call.env().entropy().nextUuid();
            for (int i = 0; i < locations.size(); i++) {
                published.add(format.publish(new TableExport(
                        call,
                        request.database(),
                        request.takeoverId(),
                        id,
                        locations.size(),
                        request.version(),
                        request.tables().get(i),
                        handle.table(locations.get(i).prefix(), format.naming()),
                        handle.manifests(),
                        locations.get(i).authority(),
                        request.listener())));
            }
        }
    }
}
