package org.tarndb.txn.statement;

import java.io.Reader;
import java.lang.ref.SoftReference;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.shared.KeyMoves;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;

/**
 * The versions that a transaction reads, and its views of their rows and catalogs, which include its own changes. Not
 * thread-safe.
 */
public final class ReadViews {
    private final TransactionState transaction;

    private @Nullable DatabaseVersion snapshot;

    /** Null unless the transaction is serializable and may write. */
    private @Nullable ReadSet reads;

    /**
     * At READ COMMITTED, the prepared version that this transaction's changes are based on. Statements read it until it
     * is confirmed, because the write set over an older version would expose part of another transaction.
     */
    private @Nullable DatabaseVersion minimumVersion;

    /** The tip's catalog before the first write. Every statement has enforced the foreign keys in it. */
    private @Nullable Catalog firstCatalog;

    /** The tables that this transaction has altered, and whose newest rows are missing from its read snapshot. */
    private Set<Long> staleTables = Set.of();

    private KeyMoves.@Nullable Epoch keyMovesEpoch;

    /** The key moves since the read snapshot. */
    private KeyMoves.@Nullable Reader snapshotMoves;

    // Created by the first DDL statement.
    private @Nullable CatalogCaches catalogs;

    ReadViews(TransactionState transaction) {
        this.transaction = transaction;
    }

    private CommitPipeline pipeline() {
        return transaction.context().pipeline;
    }

    @Nullable
    DatabaseVersion snapshot() {
        return snapshot;
    }

    public @Nullable ReadSet reads() {
        return reads;
    }

    public @Nullable Catalog firstCatalog() {
        return firstCatalog;
    }

    /**
     * Sets {@link #firstCatalog} unless it is set. Call this before reading the definition that a row is written
     * for, because the commit checks only the constraints that are newer than that catalog.
     */
    public void beforeRowChange() {
        if (firstCatalog == null) {
            firstCatalog = pipeline().tipFor(transaction).catalog();
        }
    }

    /** Returns the version that a new statement reads. The first call takes the read snapshot, if any. */
    public DatabaseVersion versionToRead() {
        if (transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            return newestToRead();
        }
        DatabaseVersion version = snapshot;
        if (version == null) {
            SoftReference<KeyMoves.Node> start = transaction.isReadOnly() ? null : readKeyMoves();
            version = pipeline().confirmed();
            setSnapshot(version);
            snapshotMoves =
                    transaction.isReadOnly() ? null : transaction.context().keyMoves.new Reader(start, version.csn());
        }
        return version;
    }

    /** Returns the version for an attempt to run a writing statement. A READ COMMITTED restart reads the tip. */
    public DatabaseVersion versionForAttempt(boolean restart) {
        Objects.requireNonNull(transaction.frame()).keyMovesStart = readKeyMoves();
        return restart && transaction.isolation() == IsolationLevel.READ_COMMITTED
                ? pipeline().tipFor(transaction)
                : versionToRead();
    }

    /** Returns the confirmed version, or the prepared version that the changes are based on if that is newer. */
    public DatabaseVersion newestToRead() {
        DatabaseVersion prepared = transaction.owner().requiredCsn() == 0 ? minimumVersion : minimumVersion();
        DatabaseVersion confirmed = pipeline().confirmed();
        if (prepared != null && prepared.csn() > confirmed.csn()) {
            return prepared;
        }
        minimumVersion = null;
        return confirmed;
    }

    /** Returns the prepared version that the transaction's changes or locks require it to read (I12), or null. */
    public @Nullable DatabaseVersion minimumVersion() {
        long required = transaction.owner().takeRequiredCsn();
        if (required > 0
                && required > newestToRead().csn()
                && transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            minimumVersion = pipeline().tipFor(transaction);
        }
        return minimumVersion;
    }

    /** Ensures that later READ COMMITTED statements read this version or a newer one, because changes depend on it. */
    public void advanceReadVersion(DatabaseVersion version) {
        if (transaction.isolation() == IsolationLevel.READ_COMMITTED
                && version.csn() > newestToRead().csn()) {
            minimumVersion = version;
        }
    }

    /** Sets the read snapshot. Without the key moves since then, any changed row counts as moved. */
    public void setSnapshot(DatabaseVersion version) {
        snapshot = version;
        reads = transaction.isolation() == IsolationLevel.SERIALIZABLE && !transaction.isReadOnly()
                ? new ReadSet(version)
                : null;
    }

    /** Discards the read snapshot and returns true if the running statement has taken it. */
    public boolean discardOwnSnapshot() {
        StatementFrame frame = transaction.frame();
        boolean ownsSnapshot = frame != null && frame.ownsSnapshot;
        if (ownsSnapshot) {
            discardSnapshot();
        }
        return ownsSnapshot;
    }

    private void discardSnapshot() {
        snapshot = null;
        if (reads != null) {
            reads.close();
        }
    }

    void addStaleTable(long tableId) {
        staleTables = new HashSet<>(staleTables);
        staleTables.add(tableId);
    }

    /** Returns whether a row of the read snapshot may since have been deleted or given another primary key. */
    public boolean mayHaveMoved(LockKey row) {
        return snapshotMoves == null || snapshotMoves.mayHaveMoved(row);
    }

    /** Returns the current start of the log of key moves, which stays valid until the transaction ends. */
    SoftReference<KeyMoves.Node> readKeyMoves() {
        if (keyMovesEpoch == null) {
            keyMovesEpoch = transaction.context().keyMoves.pin();
        }
        return keyMovesEpoch.start();
    }

    /** Returns a view for DDL, which takes no locks and supports only scans of the stored rows. */
    public VersionReadView viewOf(DatabaseVersion version) {
        return new VersionReadView(
                version,
                viewCatalog(version, version.usableCatalog()),
                transaction.changes().writeSet(),
                transaction.recentChanges().writeSet().isEmpty() ? VersionReadView.NO_INDEXES : transaction,
                reads);
    }

    /** Returns a writing statement's view, which rejects stale tables so that a backfill or copy misses no row. */
    public VersionReadView viewForWriting(DatabaseVersion version) {
        return guardedView(version, staleTables);
    }

    public VersionReadView viewForReading(DatabaseVersion version) {
        return guardedView(version, Set.of());
    }

    private VersionReadView guardedView(DatabaseVersion version, Set<Long> stale) {
        WriteSet writeSet = transaction.changes().writeSet();
        boolean hasDdl = !transaction.recentChanges().catalogChanges().isEmpty();
        Catalog declared = version.catalog();
        Catalog catalog = hasDdl ? viewCatalog(version, version.usableCatalog()) : version.usableCatalog();
        Catalog newest = snapshot == null ? declared : pipeline().tip().catalog();
        if (firstCatalog != null && (firstCatalog != declared || newest != declared)) {
            catalog = orSandbox(catalogs().read).withUncheckedKeys(catalog, declared, firstCatalog, newest, writeSet);
        }
        return new VersionReadView(
                version,
                catalog,
                writeSet,
                writeSet.isEmpty() ? VersionReadView.NO_INDEXES : transaction,
                reads,
                stale,
                hasDdl || transaction.deferred() != DeferredWork.NONE ? bases() : null,
                transaction.opened());
    }

    private TableBases bases() {
        return new TableBases(transaction.recentChanges(), transaction.deferred(), transaction.recorder() == null);
    }

    /**
     * Returns the catalog of a version with this transaction's transaction.recentChanges(). An index that the transaction creates or
     * rebuilds is marked as building unless it has the entries for the rows of that version.
     */
    public Catalog viewCatalog(DatabaseVersion version) {
        return viewCatalog(version, version.catalog());
    }

    private Catalog viewCatalog(DatabaseVersion version, Catalog base) {
        if (transaction.recentChanges().catalogChanges().isEmpty()) {
            return base;
        }

        TableBases bases = bases();
        DatabaseVersion tip = pipeline().tip();
        return orSandbox(catalogs().read)
                .readable(
                        version.catalog(),
                        base,
                        transaction.recentChanges().catalogChanges(),
                        id -> bases.hasEntries(version, tip, id.tableId(), id.indexId()));
    }

    /** Returns the tip's catalog with this transaction's transaction.recentChanges(). */
    public Catalog withOwnChanges(Catalog tip) {
        if (transaction.recentChanges().catalogChanges().isEmpty()) {
            return tip;
        }

        return orSandbox(catalogs().tip).of(tip, transaction.recentChanges().catalogChanges());
    }

    /** Returns the tip's catalog with the changes up to a mark. */
    public Catalog withChangesUpTo(TransactionState.Mark mark, Catalog tip) {
        return catalogs().earlier.of(tip, mark.changes().catalogChanges());
    }

    private ChangedCatalog orSandbox(ChangedCatalog cache) {
        return transaction.isInSandbox() ? catalogs().earlier : cache;
    }

    /** @param earlier for sandboxes and marks, whose earlier changes would keep invalidating the other two */
    private record CatalogCaches(ChangedCatalog read, ChangedCatalog tip, ChangedCatalog earlier) {}

    private CatalogCaches catalogs() {
        if (catalogs == null) {
            catalogs = new CatalogCaches(new ChangedCatalog(), new ChangedCatalog(), new ChangedCatalog());
        }
        return catalogs;
    }

    /** Discards the read snapshot and its read set for good. */
    void readNewestVersions() {
        discardSnapshot();
        reads = null;
        staleTables = Set.of();
    }

    /** Drops the references to versions. */
    void clear() {
        transaction.owner().takeRequiredCsn();
        minimumVersion = null;
        discardSnapshot();
    }

    void unpinKeyMoves() {
        if (keyMovesEpoch != null) {
            keyMovesEpoch.unpin();
            keyMovesEpoch = null;
        }
    }
}
