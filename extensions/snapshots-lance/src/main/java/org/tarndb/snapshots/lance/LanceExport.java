package org.tarndb.snapshots.lance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;
import org.lance.CommitBuilder;
import org.lance.Dataset;
import org.lance.FragmentMetadata;
import org.lance.Transaction;
import org.lance.operation.Overwrite;
import org.tarndb.snapshots.format.TableExport;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.publication.PublishProgress;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.snapshot.PublishPhase;
import org.tarndb.txn.snapshot.PublishedTable;

/**
 * Publishes one version of a table: writes the data files, then commits a dataset version that contains only those
 * files. After a conflict, it checks the dataset again and retries with the same files. Single-use and not thread-safe.
 */
final class LanceExport {
    private static final int MAX_ATTEMPTS = 10;
    /** Disables Lance's retry loop, which retries every kind of error and can take minutes. */
    private static final int ONE_ATTEMPT = 1;

    /** An arbitrary table ID; the namespace contains only one dataset. */
    private static final List<String> TABLE = List.of("dataset");

    private final TableExport export;
    private final DatasetLocation place;
    private final ManifestLogNamespace namespace;
    private final RowConverter fileRows;
    private final SortedStore rows;
    private final DatasetIdentity identity;
    private final Schema schema;
    private final DataFiles files;
    private final BufferAllocator allocator;
    private final RowBatches.Limits limits;

    LanceExport(TableExport export, BufferAllocator allocator, RowBatches.Limits limits) {
        this.export = export;
        this.allocator = allocator;
        this.limits = limits;
        this.place = DatasetLocation.of(export.target());
        this.namespace = new ManifestLogNamespace(
                export.target(), export.manifests(), export.call().env());
        this.fileRows = new RowConverter(export.table());
        this.rows = requireVersion(export).rows(export.table(), column -> true);
        this.identity = new DatasetIdentity(export, fileRows.schema());
        this.schema = ArrowSchemas.of(fileRows.schema().columns(), identity.metadata(Map.of()));
        this.files = new DataFiles(export.call().env().files(), place);
    }

    private static TableVersion requireVersion(TableExport export) {
        TableVersion version = export.version().table(export.table().id());
        if (version == null) {
            throw new TarnException(
                            ErrorCode.UNDEFINED_TABLE,
                            "table \"" + export.table().name() + "\" does not exist")
                    .withDetail("The table was dropped before it could be published to " + export.target() + ".");
        }
        return version;
    }

    PublishedTable publish() {
        // Lance's native code accesses the subdirectories directly, not through the checked object store.
        export.call().access().directoryToWrite(place.uri(), export.call().env().files());
        PublishedTable published = null;
        try {
            for (int attempt = 0; attempt < MAX_ATTEMPTS && published == null; attempt++) {
                published = attempt();
            }
        } finally {
            boolean mayBeReferenced = namespace.published() != null || !namespace.allOutcomesKnown();
            if (!mayBeReferenced) {
                files.discard();
            }
        }
        if (published == null) {
            throw new TarnException(
                            ErrorCode.PUBLICATION_CONFLICT,
                            "could not publish to " + export.target() + " because of concurrent writers")
                    .withDetail("All " + MAX_ATTEMPTS + " attempts conflicted.");
        }
        return published;
    }

    /** Attempts the commit. Returns null if another writer committed first. */
    private @Nullable PublishedTable attempt() {
        if (export.manifests().getLatestManifestLocation(export.target()).isEmpty()) {
            export.target().requireNoOtherFormat();
            return commit(new CommitBuilder(place.uri(), allocator), 0, Map.of());
        }
        try (Dataset base = Dataset.open()
                .allocator(allocator)
                .namespaceClient(namespace)
                .tableId(TABLE)
                .build()) {
            Map<String, String> published = base.getSchema().getCustomMetadata();
            identity.checkCanReplace(published);
            return commit(new CommitBuilder(base), base.version(), published);
        }
    }

    private @Nullable PublishedTable commit(CommitBuilder builder, long baseVersion, Map<String, String> published) {
        Schema next = ArrowSchemas.of(fileRows.schema().columns(), identity.metadata(published));
        Overwrite operation =
                Overwrite.builder().fragments(write()).schema(next).build();
        // Lance would otherwise overwrite a concurrently created dataset, whose identity has not been checked.
        namespace.acceptOnly(baseVersion + 1);
        export.call().cancellation().throwIfCancelled();
        reportProgress(PublishPhase.COMMITTING, rows.size());
        try (Transaction transaction = new Transaction.Builder()
                        .readVersion(baseVersion)
                        .operation(operation)
                        .build();
                Dataset committed = builder.namespaceClient(namespace)
                        .tableId(TABLE)
                        .namespaceClientManagedVersioning(true)
                        .maxRetries(ONE_ATTEMPT)
                        .execute(transaction)) {
            return result(committed.version(), files.count(), files.sizeBytes());
        } catch (Exception e) { // Native code throws undeclared checked exceptions.
            return afterFailure(e, baseVersion);
        }
    }

    private @Nullable PublishedTable afterFailure(Exception lanceError, long baseVersion) {
        ManifestLocation published = namespace.published();
        if (published != null) {
            return result(published.version(), files.count(), files.sizeBytes());
        }
        TarnException failure = namespace.failure();
        if (failure != null) {
            failure.addSuppressed(lanceError);
            throw failure;
        }
        Optional<ManifestLocation> latest = export.manifests().getLatestManifestLocation(export.target());
        if (latest.isPresent() && latest.get().version() > baseVersion) {
            return null;
        }
        throw failed(export, lanceError);
    }

    /** Wraps an exception from Lance. */
    static TarnException failed(TableExport export, Exception lanceError) {
        return new TarnException(
                ErrorCode.OBJECT_STORE_FAILED,
                "could not publish table \"" + export.table().name() + "\" to " + export.target() + ": "
                        + lanceError.getMessage(),
                lanceError);
    }

    private List<FragmentMetadata> write() {
        reportProgress(PublishPhase.WRITING, 0);
        try (RowBatches batches = new RowBatches(
                allocator,
                schema,
                fileRows,
                rows,
                limits,
                done -> reportProgress(PublishPhase.WRITING, done),
                export.call().cancellation())) {
            return files.write(allocator, batches, rows.isEmpty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void reportProgress(PublishPhase phase, long rowsDone) {
        export.listener()
                .onProgress(new PublishProgress(export.table().id(), phase, rowsDone, rows.size(), files.sizeBytes()));
    }

    private PublishedTable result(long version, long filesWritten, long bytesWritten) {
        String prefix = export.target().prefix();
        String uri = export.target()
                .objects()
                .uriOf(prefix.substring(0, prefix.length() - 1))
                .toString();
        return new PublishedTable(
                export.table().name().toString(), uri, version, filesWritten, rows.size(), bytesWritten);
    }
}
