package org.tarndb.txn.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.isolation.TableReads.ScanReads;

/**
 * The keys and ranges that a serializable transaction has read from its snapshot. Uses bounded memory per table and
 * index. Not thread-safe.
 */
public final class ReadSet {
    private static final int MAX_OPEN_SCANS = 32;
    /** The maximum number of changed rows per table that are checked individually, or under the commit latch. */
    private static final long MAX_ROW_CHECKS = 256;

    private final DatabaseVersion snapshot;
    private final List<TableReads> tables = new ArrayList<>();
    /** The scans that have advanced since their ranges were last recorded. */
    private final List<ScanReads> openScans = new ArrayList<>();
    /** The newest version against which validation has succeeded. */
    private DatabaseVersion validated;

    private boolean open = true;

    private @Nullable ReadSet locked;
    private long lockedCount;

    public ReadSet(DatabaseVersion snapshot) {
        this.snapshot = snapshot;
        this.validated = snapshot;
    }

    /** Returns the reads of a table, or null if the transaction created the table after its snapshot. */
    public @Nullable TableReads table(long tableId) {
        for (int i = 0; i < tables.size(); i++) {
            if (tables.get(i).tableId() == tableId) {
                return tables.get(i);
            }
        }
        TableVersion table = snapshot.table(tableId);
        if (table == null) {
            return null;
        }
        TableReads reads = new TableReads(this, tableId, table);
        if (open) {
            tables.add(reads);
        }
        return reads;
    }

    /** Returns the set for a read that a lock protects. That set is validated only after {@link #onRollback}. */
    public ReadSet forLockedRead() {
        lockedCount++;
        if (locked == null) {
            locked = new ReadSet(snapshot);
        }
        return locked;
    }

    /** Returns the number of locked reads so far, which a savepoint passes to {@link #onRollback}. */
    public long lockedCount() {
        return lockedCount;
    }

    /** Adds all locked reads to this set if any follows a savepoint, because their results outlast their locks. */
    public void onRollback(long lockedCountAtSavepoint) {
        if (locked != null && lockedCount > lockedCountAtSavepoint) {
            locked.flushScans();
            for (TableReads read : locked.tables) {
                Objects.requireNonNull(table(read.tableId())).addAll(read);
            }
            locked = null;
        }
    }

    boolean isOpen() {
        return open;
    }

    /** Registers a scan with unrecorded progress. Returns false if the read set is closed. */
    boolean registerScan(ScanReads scan) {
        if (!open) {
            return false;
        }
        if (openScans.size() == MAX_OPEN_SCANS) {
            flushScans();
        }
        openScans.add(scan);
        return true;
    }

    private void flushScans() {
        openScans.forEach(ScanReads::flush);
        openScans.clear();
    }

    /**
     * Checks that everything read is unchanged in {@code version}. This may take as long as the reads did, so it should
     * run outside the commit latch.
     *
     * @throws TarnException SERIALIZATION_FAILURE
     */
    public void validate(DatabaseVersion version) {
        check(version, false);
    }

    /** Acts like {@link #validate} for a transaction that may still read from its snapshot. */
    public void validateSoFar(DatabaseVersion version) {
        validate(version);
        validated = snapshot;
    }

    /**
     * Validates with bounded work, for use under the commit latch.
     *
     * @return false if too many rows have changed since the last validation to decide
     * @throws TarnException SERIALIZATION_FAILURE
     */
    public boolean tryValidate(DatabaseVersion version) {
        return check(version, true);
    }

    private boolean check(DatabaseVersion version, boolean bounded) {
        flushScans();
        for (TableReads read : tables) {
            long tableId = read.tableId();
            TableVersion from = validated.table(tableId);
            TableVersion to = version.table(tableId);
            if (version.catalog() != validated.catalog()) {
                requireSamePartitions(
                        validated.catalog().table(tableId), version.catalog().table(tableId));
            }
            if (from == to) {
                continue;
            }
            TableDef before = snapshot.catalog().table(tableId);
            TableDef now = version.usableCatalog().table(tableId);
            if (before == null) {
                throw TarnException.internal("table " + tableId + " was read but is not in the snapshot's catalog");
            }
            if (from == null || to == null || now == null) {
                throw tableDroppedError(before);
            }
            TableValidation validation = new TableValidation(before, now, read, from, to);
            if (!validation.checkChangedRows(MAX_ROW_CHECKS)) {
                if (bounded) {
                    return false;
                }
                validation.checkReadRanges();
            }
        }
        validated = version;
        return true;
    }

    private static void requireSamePartitions(@Nullable TableDef before, @Nullable TableDef now) {
        if (before != null && now != null && !Objects.equals(before.partitionKey(), now.partitionKey())) {
            throw new TarnException(
                            ErrorCode.SERIALIZATION_FAILURE,
                            "could not serialize access due to concurrent schema change")
                    .withDetail("The partitions of " + now.describe() + " changed after this transaction read it.")
                    .withHint("Retry the transaction.");
        }
    }

    private static TarnException tableDroppedError(TableDef table) {
        return new TarnException(
                        ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent schema change")
                .withDetail("Table \"" + table.name() + "\" was dropped after this transaction read it.")
                .withHint("Retry the transaction.");
    }

    /** Stops tracking. Result sets may still be read after the transaction has ended. */
    public void close() {
        open = false;
        locked = null;
        tables.clear();
        openScans.clear();
    }
}
