package org.tarndb.snapshots.iceberg;

import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.io.LocationProvider;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.MetadataLog.Claim;
import org.tarndb.snapshots.iceberg.MetadataLog.Version;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.TarnException;

/**
 * Uncommitted changes to one table that together form its next version.
 *
 * <p>Iceberg operations commit to this object in memory and stay invisible until the {@link #claim} succeeds. The
 * changes are never rebased onto a concurrent writer's version. Not thread-safe.
 */
public final class StagedTable {
    private final PublishedTableOperations operations;
    private final @Nullable Version base;
    private final Entropy entropy;
    private @Nullable TableMetadata staged;

    /**
     * Starts from the latest version of a table, which need not exist yet.
     *
     * @throws TarnException OBJECT_NOT_IN_STATE if the table requires a manifest store that was not specified
     */
    public StagedTable(PublishedTableOperations operations, Entropy entropy) {
        operations.requireWritable();
        this.operations = operations;
        this.base = operations.version();
        this.staged = operations.current();
        this.entropy = entropy;
    }

    public long nextVersion() {
        return base == null ? 1 : base.version() + 1;
    }

    /** Returns whether another writer has already committed {@link #nextVersion}. */
    public boolean isStale() {
        return operations.latestVersion() >= nextVersion();
    }

    /** Returns the staged metadata, or null for a table that has not been created. */
    public @Nullable TableMetadata metadata() {
        return staged;
    }

    /** Stages metadata derived from {@link #metadata}. */
    public void replace(TableMetadata changed) {
        staged = changed;
    }

    /** Returns an Iceberg table whose commits are staged in this object. */
    public Table table() {
        return new BaseTable(new Staging(), operations.location());
    }

    /** Makes the written files durable and returns the claim for the next version. */
    public Claim claim() {
        TableMetadata changed = staged;
        if (changed == null) {
            throw TarnException.internal("no metadata is staged for " + operations.location());
        }
        return operations.claim(base, changed);
    }

    private final class Staging implements TableOperations {
        @Override
        public TableMetadata current() {
            TableMetadata current = staged;
            if (current == null) {
                throw TarnException.internal("table " + operations.location() + " does not exist");
            }
            return current;
        }

        @Override
        public TableMetadata refresh() {
            return current();
        }

        @Override
        public void commit(TableMetadata from, TableMetadata changed) {
            if (from != staged) {
                throw new CommitFailedException("%s was changed by two operations", operations.location());
            }
            staged = changed;
        }

        @Override
        public ObjectStoreFileIO io() {
            return operations.io();
        }

        @Override
        public String metadataFileLocation(String fileName) {
            return operations.metadataFileLocation(fileName);
        }

        @Override
        public LocationProvider locationProvider() {
            return operations.locationProvider();
        }

        @Override
        public long newSnapshotId() {
            return entropy.nextLong() & Long.MAX_VALUE;
        }
    }
}
