package org.tarndb.snapshots.table;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.expressions.Expressions;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.MetadataLog.Claim;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.iceberg.StagedTable;
import org.tarndb.snapshots.layout.FileLayout;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.publication.TableOwner;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.table.PublishResult.Kind;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.sort.SortOptions;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.snapshot.PublishPhase;

/**
 * One attempt to build the next version of a published table. All files are uploaded before the {@link #claim} is
 * submitted. Not thread-safe.
 */
final class TableUpdate {
    private final PublishContext context;
    private final PublishJob job;
    private final PublishJob.Target target;
    private final SourceTable source;
    private final FileSchema schema;
    private final TableIdentity identity;
    private final PublishedTableOperations operations;
    private final StagedTable staged;
    private final @Nullable TableMetadata base;
    private final FileLayout layout;
    private final SnapshotFiles files;
    private final DataFileWriter output;
    private final TableProgress progress;
    private @Nullable FileChanges fileChanges;
    private Kind kind = Kind.UNCHANGED;

    private TableUpdate(PublishContext context, PublishJob.Target target, PublishedTableOperations operations) {
        this.context = context;
        this.job = context.job();
        this.target = target;
        this.operations = operations;
        this.staged = new StagedTable(operations, context.env().entropy());
        this.base = staged.metadata();
        TableDef table = requireTable(job, target);
        this.source = new SourceTable(
                table,
                requireVersion(job, target).rows(table, column -> true),
                new RowConverter(table, TableIdentity.fieldIds(base)));
        this.schema = source.converter().schema();
        this.identity =
                new TableIdentity(new TableOwner(job.database(), job.version().catalog(), table), schema);
        this.layout = FileLayout.of(target.layout(), table, schema);
        this.files = new SnapshotFiles(context.store(), operations.io());
        this.output = new DataFileWriter(context, operations);
        this.progress = new TableProgress(table.id(), context, output::bytesSoFar);
    }

    /** Starts an attempt from the latest version in the log. */
    static TableUpdate begin(PublishContext context, PublishJob.Target target, MetadataLog log) {
        return new TableUpdate(context, target, new PublishedTableOperations(context.store(), log, target.prefix()));
    }

    private static TableDef requireTable(PublishJob job, PublishJob.Target target) {
        TableDef table = job.version().catalog().table(target.tableId());
        if (table == null) {
            throw noTable(job, target);
        }
        return table;
    }

    private static TableVersion requireVersion(PublishJob job, PublishJob.Target target) {
        TableVersion source = job.version().table(target.tableId());
        if (source == null) {
            throw noTable(job, target);
        }
        return source;
    }

    private static TarnException noTable(PublishJob job, PublishJob.Target target) {
        return new TarnException(
                ErrorCode.UNDEFINED_TABLE,
                "table with ID " + target.tableId() + " for \"" + target.prefix() + "\" does not exist at CSN "
                        + job.version().csn());
    }

    /** Returns a claim that only makes the source table the owner. It replaces {@link #write} and {@link #claim}. */
    Claim claimOwnership(String takeoverId) {
        staged.replace(identity.takeOver(operations, base, takeoverId, staged.nextVersion()));
        return staged.claim();
    }

    /** Writes the changes since the published version. */
    void write(PublishedVersionCache cache) {
        try (output) {
            if (base == null) {
                staged.replace(identity.create(operations));
                layout.prepare(staged.table(), schema);
                begin().replaceAll(List.of());
            } else {
                writeNext(base, cache);
            }
        }
        kind = fileChanges().kind();
        if (kind == Kind.UNCHANGED && (staged.metadata() != base || !operations.hasSameAuthority())) {
            kind = Kind.INCREMENTAL;
        }
    }

    private void writeNext(TableMetadata previous, PublishedVersionCache cache) {
        identity.requireSame(previous);
        identity.requireNotOlder(previous, job.version().csn());
        boolean mustRewrite = identity.requiresRewrite(previous) || !layout.matches(previous);
        layout.prepare(staged.table(), schema);
        staged.replace(identity.adapt(Objects.requireNonNull(staged.metadata())));
        FileChanges next = begin();
        Snapshot snapshot = previous.currentSnapshot();
        boolean isUnchanged = snapshot != null
                && !mustRewrite
                && cache.isUnchanged(
                        operations.location(),
                        snapshot.snapshotId(),
                        source.table().id(),
                        job.version());
        if (!isUnchanged) {
            writeRows(next, snapshot, mustRewrite, cache);
        }
    }

    private void writeRows(
            FileChanges next, @Nullable Snapshot snapshot, boolean mustRewrite, PublishedVersionCache cache) {
        List<LiveFile> published = snapshot == null
                ? List.of()
                : files.list(staged.table(), snapshot.snapshotId(), Expressions.alwaysTrue());
        if (snapshot == null || mustRewrite || next.isFragmented(published)) {
            next.replaceAll(published);
        } else {
            TableVersion cachedRows = cache.cachedRows(operations.location(), snapshot.snapshotId());
            next.writeChanges(published, changes(published, cachedRows));
        }
    }

    /** Applies the layout and prepares to write files. The new schema must already be staged. */
    private FileChanges begin() {
        layout.applyTo(staged.table());
        Table iceberg = staged.table();
        LayoutWriter rowOutput = new LayoutWriter(source, layout, iceberg, output, sortOptions(), progress);
        fileChanges = new FileChanges(source, iceberg, files, output, rowOutput, context.options(), progress);
        return fileChanges;
    }

    private SortOptions sortOptions() {
        PublishOptions options = context.options();
        String prefix = "tarn-publish-" + context.env().entropy().nextUuid() + "-";
        SortFiles temporary = SortFiles.in(context.env().files(), options.temporaryDirectory(), prefix);
        return new SortOptions(options.sortMemoryBytes(), temporary, progress::check, bytes -> {});
    }

    private Changes changes(List<LiveFile> published, @Nullable TableVersion cachedRows) {
        return cachedRows != null
                ? new TreeDiffChanges(
                        cachedRows.rows(source.table(), column -> true),
                        source,
                        layout,
                        staged.table().spec(),
                        files,
                        progress)
                : new FileScanChanges(source, files, published, progress);
    }

    private FileChanges fileChanges() {
        FileChanges changes = fileChanges;
        if (changes == null) {
            throw TarnException.internal("files have not been written for " + operations.location());
        }
        return changes;
    }

    /** Returns whether the table needs a new version. */
    boolean hasChanged() {
        return kind != Kind.UNCHANGED;
    }

    /** Returns the ID of the run that wrote the published version, or null unless it had the same tables as this one. */
    @Nullable
    String previousRunOfGroup() {
        Snapshot snapshot = base == null ? null : base.currentSnapshot();
        return snapshot != null && group().equals(snapshot.summary().get(SnapshotProperties.GROUP))
                ? snapshot.summary().get(SnapshotProperties.PUBLICATION)
                : null;
    }

    private String group() {
        List<String> locations = job.targets().stream()
                .map(member -> context.store().location() + member.prefix())
                .sorted()
                .toList();
        return UUID.nameUUIDFromBytes(String.join("\n", locations).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns whether another writer has committed since this attempt started. */
    boolean isStale() {
        return staged.isStale();
    }

    /**
     * Stages the snapshot and returns its claim. Even an unchanged table gets a snapshot, so that it matches the other
     * tables of the run.
     */
    Claim claim() {
        progress.enter(PublishPhase.COMMITTING);
        RowDelta delta = staged.table()
                .newRowDelta()
                .scanManifestsWith(files.executor(base == null ? null : base.currentSnapshot()))
                .set(SnapshotProperties.CSN, String.valueOf(job.version().csn()))
                .set(SnapshotProperties.VERSION, String.valueOf(staged.nextVersion()))
                .set(SnapshotProperties.PUBLICATION, job.id().toString())
                .set(SnapshotProperties.TABLES, String.valueOf(job.targets().size()));
        if (job.targets().size() > 1) {
            delta.set(SnapshotProperties.GROUP, group());
        }
        String takeoverId = staged.table().properties().get(TableOwner.TAKEOVER);
        if (takeoverId != null) {
            delta.set(TableOwner.TAKEOVER, takeoverId);
        }
        identity.newStamp().forEach(delta::set);
        fileChanges().addTo(delta);
        delta.commit();
        return staged.claim();
    }

    /** Updates the cache and returns the result. Called after the claim succeeded or if no commit was needed. */
    PublishResult finish(PublishedVersionCache cache) {
        TableMetadata metadata = staged.metadata();
        Snapshot snapshot = metadata == null ? null : metadata.currentSnapshot();
        if (snapshot == null) {
            throw TarnException.internal("no current snapshot at " + operations.location());
        }
        cache.put(operations.location(), snapshot.snapshotId(), source.table().id(), job.version());
        return new PublishResult(
                versionOf(snapshot),
                snapshot.snapshotId(),
                kind,
                source.rows().size(),
                output.dataFiles().size() + output.deleteFiles().size(),
                output.rowsWritten(),
                fileChanges().rowsDeleted(),
                output.bytesWritten());
    }

    /** Returns the metadata version that added a snapshot. Tagging and expiry may have added later versions. */
    private long versionOf(Snapshot snapshot) {
        String version = snapshot.summary().get(SnapshotProperties.VERSION);
        if (version == null) {
            throw new TarnException(
                            ErrorCode.SNAPSHOT_CORRUPTED,
                            "latest snapshot at \"" + operations.location() + "\" lacks property \""
                                    + SnapshotProperties.VERSION + "\"")
                    .withDetail("The snapshot was created by another program.")
                    .withHint("Publish the table to another location.");
        }
        return Long.parseLong(version);
    }

    /** Deletes the uploaded files. The caller must be certain that the claim did not commit. */
    void discard() {
        for (String key : operations.io().writtenKeys()) {
            try {
                operations.io().deleteFile(operations.io().location(key));
            } catch (UncheckedIOException | TarnException e) {
                // Leave the file to orphan collection so that this failure does not mask the original error.
                continue;
            }
        }
    }

    PublishJob.Target target() {
        return target;
    }
}
