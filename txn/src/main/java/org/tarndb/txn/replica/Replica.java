package org.tarndb.txn.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.RecordSpool;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.StoreTransitions;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.backup.Archiver;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.ClusterLineage;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.recovery.Checkpointer;
import org.tarndb.txn.recovery.FormatUpgrade;
import org.tarndb.txn.recovery.Replay;
import org.tarndb.txn.recovery.StateTransfer;
import org.tarndb.txn.schema.TransientObjects;
import org.tarndb.txn.shared.DatabaseContext;

/**
 * One node's copy of the database, as its {@link ReplicatedLog} sees it. Thread-safe, except that calls to {@link
 * #apply}, {@link #found}, {@link #markCopied} and {@link #install} must not overlap.
 */
public final class Replica {
    /** The epochs skipped after losing a majority, which may have used terms that this node never saw. */
    private static final long LOST_EPOCHS = 1000;

    private final ReentrantLock promotionLock = new ReentrantLock();
    private final DatabaseContext context;
    private final CommitPipeline pipeline;
    private final ReplicatedJournal journal;
    private final Checkpointer checkpointer;
    private final Archiver archiver;
    private final Consumer<DatabaseVersion> beforeInstall;
    private final DatabaseFiles files;
    private final @Nullable Encryption encryption;
    private final Replay replay;
    private final RecordSpool fragments;
    private final Cancellation closing = new Cancellation();

    /** The last applied entry. It is ahead of the pipeline's position while a record is incomplete. */
    private volatile @Nullable LogPosition applied;

    private volatile @Nullable TarnException failure;

    /** The read error of a run that has interrupted {@link #apply}. */
    private volatile @Nullable TarnException applyDamage;

    /** The last term in which this node can no longer start leading. Guarded by the commit latch. */
    private long spentTerm;

    public Replica(
            DatabaseContext context,
            ReplicatedJournal journal,
            Checkpointer checkpointer,
            Archiver archiver,
            DatabaseFiles files,
            Consumer<DatabaseVersion> beforeInstall) {
        this.beforeInstall = beforeInstall;
        this.archiver = archiver;
        this.context = context;
        this.pipeline = context.pipeline;
        this.journal = journal;
        this.checkpointer = checkpointer;
        this.files = files;
        this.encryption = context.env.files().encryption();
        this.replay = new Replay(context.sorts, true);
        this.fragments = context.sorts.newSpool();

        this.applied = pipeline.position();
        pipeline.stepDown(followerError(null));
        resumePurge();
    }

    private void resumePurge() {
        if (pipeline.confirmed().catalog().properties().containsKey(Checkpointer.PURGE)) {
            checkpointer.requestRewrite(table -> true);
        }
    }

    /** Returns the position that a checkpoint would record now, or null if the node belongs to no cluster yet. */
    public @Nullable LogPosition position() {
        return pipeline.position();
    }

    /** Returns the index of the last applied entry, or -1. */
    public long appliedIndex() {
        LogPosition last = applied;
        return last == null ? -1 : last.index();
    }

    /** Returns the CSN of the confirmed version, which is 0 for a database that was never written. */
    public long csn() {
        return pipeline.confirmed().csn();
    }

    /** Returns the term in which this node accepts writes, or -1. */
    public long leaderTerm() {
        SendQueue queue = journal.queue();
        return queue == null || !pipeline.isLeader() ? -1 : queue.term();
    }

    /** Throws READ_ONLY_TRANSACTION, naming the leader, unless this node accepts writes. */
    public void requireLeader() {
        pipeline.requireWritable();
    }

    /** Returns the error that has stopped this node, or null. */
    public @Nullable TarnException failure() {
        return failure;
    }

    /** Returns the read error of a run that the database still needs, or null. {@link #install} repairs the damage. */
    public @Nullable TarnException damage() {
        TarnException error = applyDamage;
        if (error != null || !context.stores.directory().hasReadErrors()) {
            return error;
        }
        return runs().stream()
                .map(Run::readError)
                .filter(Objects::nonNull)
                .findAny()
                .orElse(null);
    }

    /** Returns whether damage has interrupted {@link #apply}, which cannot continue until {@link #install}. */
    public boolean isBlockedByDamage() {
        return applyDamage != null;
    }

    /** Reads one block of each run, so that {@link #damage} reports truncated files and forgets temporary errors. */
    public void probeRuns() {
        try (Pin pin = context.stores.pin()) {
            runs().forEach(Run::probe);
        }
    }

    /** Reads all runs completely, up to the first {@link #damage}. */
    public void verifyRuns() {
        try (Pin pin = context.stores.pin()) {
            runs().forEach(run -> run.verify(null, () -> {}));
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
        }
    }

    private Set<Run> runs() {
        return StoreTransitions.reachableRuns(NamedStore.storesOf(List.of(pipeline.confirmed())));
    }

    /** Returns the error of the most recent checkpoint, dump or compaction, or null if it succeeded. */
    public @Nullable TarnException checkpointError() {
        return checkpointer.lastError();
    }

    /** Returns the next entry to append, or null. One thread must call this and append the entries in order. */
    public @Nullable Proposal nextEntry() {
        SendQueue queue = journal.queue();
        if (queue == null) {
            return null;
        }
        try {
            return queue.poll();
        } catch (TarnException e) {
            if (queue.isClosed()) {
                return null; // Stepping down has deleted the file of a large record.
            }
            throw e;
        }
    }

    /**
     * Applies a committed entry, in log order. Entries that were applied before are skipped.
     *
     * @param content the bytes of a {@link Proposal}, or null for an entry that the log created itself
     * @throws TarnException if the entry cannot be applied, in which case no part of it is; this stops the node, unless
     *     the cause is {@link #damage}
     */
    public void apply(long term, long index, byte @Nullable [] content) {
        throwIfFailed();
        throwIfPresent(applyDamage);
        LogPosition previous = Objects.requireNonNull(applied);
        if (index <= previous.index()) {
            return;
        }
        try {
            if (index != previous.index() + 1) {
                throw TarnException.internal("log entry " + index + " follows entry " + previous.index());
            }
            if (term != previous.term()) {
                stepDown(term - 1);
                fragments.close();
            }
            DatabaseVersion before = pipeline.confirmed();
            LogPosition position = previous.at(term, index);
            boolean former = content != null && encryption == null && LogEntry.isFormer(content);
            byte[] bytes = former && content != null ? FormatUpgrade.get().logEntry(content, position, csn()) : content;
            LogEntry entry = bytes == null ? null : LogEntry.decode(bytes, encryption, position.clusterId());
            if (entry != null && content != null && followsOn(entry, position)) {
                // A former checkpoint lacks the epoch of its commit, so former entries leave it unchanged on all nodes.
                position = entry.complete() && !former ? position.withCommit() : position;
                apply(entry, position);
                journal.onApplied(entry, content.length);
            }
            // A checkpoint must not skip the fragments of an incomplete record.
            LogPosition recorded = fragments.sizeBytes() == 0 ? position : Objects.requireNonNull(position());
            pipeline.underLatch(() -> pipeline.setPosition(recorded));
            applied = position;
            context.afterCommitsSince(before, content == null ? 0 : content.length);
        } catch (RuntimeException | Error e) {
            applyDamage = damage();
            throwIfPresent(applyDamage);
            fail(e);
            throwIfFailed();
        }
    }

    /**
     * Returns whether an entry was prepared on the current state. Every node reaches the same answer.
     *
     * <p>An epoch has one leader, so an epoch and a CSN identify a whole history. A new entry that names another one
     * shows that this node's log has been changed, or that the node has diverged.
     */
    private boolean followsOn(LogEntry entry, LogPosition position) {
        boolean repeated = position.commitEpoch() == position.epoch() && entry.previousCsn() < csn();
        if (entry.term() != position.term() || repeated) {
            return false;
        }
        if (entry.previousCsn() != csn() || entry.previousEpoch() != position.commitEpoch()) {
            throw FileErrors.corrupted("log entry follows CSN " + entry.previousCsn() + " of epoch "
                    + entry.previousEpoch() + ", but this node is at CSN " + csn() + " of epoch "
                    + position.commitEpoch());
        }
        return entry.offsetBytes() == fragments.sizeBytes();
    }

    private void apply(LogEntry entry, LogPosition position) {
        // The leader keeps the fragments too, because it may step down before the last one commits.
        if (entry.isFragment()) {
            entry.items().get(0).record().parts().forEach(fragments::add);
        }
        if (!entry.complete()) {
            return;
        }
        List<LogEntry.Item> items =
                entry.isFragment() ? List.of(new LogEntry.Item(entry.lastCsn(), fragments.record())) : entry.items();
        archiver.append(records -> items.forEach(item -> records.accept(item.csn(), item.record())));
        if (!confirm(entry, position)) {
            execute(items, position);
        }
        fragments.close();
    }

    /** Confirms the entry's prepared commits. Returns false if they are not in this node's limbo. */
    private boolean confirm(LogEntry entry, LogPosition position) {
        pipeline.holdLatch();
        try {
            if (leaderTerm() != entry.term()) {
                return false;
            }
            pipeline.durable(entry.lastCsn());
            pipeline.setPosition(position);
            return true;
        } finally {
            pipeline.releaseLatch();
        }
    }

    private void execute(List<LogEntry.Item> items, LogPosition position) {
        context.awaitWriteCapacity(closing);
        if (!pipeline.runningSteps().isEmpty()) {
            items.stream()
                    .filter(item -> !CommitRecord.isFormer(item.record()))
                    .forEach(item -> CommitRecord.catalogChanges(item.csn(), item.record())
                            .forEach(this::awaitCopyStep));
        }
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion before = pipeline.tip();
            List<Replay.Commit> first = replay(before, items);
            first.forEach(commit -> context.awaitJobs(commit.rows(), closing));
            // The wait lets a job install its step, and a large entry must not be replayed under the latch for that.
            DatabaseVersion base = pipeline.tip();
            List<Replay.Commit> optimistic = base == before ? first : replay(base, items);
            pipeline.underLatch(() -> {
                // Only a local change can have moved a follower's tip.
                List<Replay.Commit> commits = pipeline.tip() == base ? optimistic : replay(pipeline.tip(), items);
                commits.forEach(commit -> pipeline.applyCommitted(commit.version(), commit.id()));
                pipeline.setPosition(position);
                commits.forEach(commit -> commit.changes().catalogChanges().forEach(this::followPurge));
            });
        }
    }

    /** Erases this node's copies of the values that the leader has purged. Requires the latch. */
    private void followPurge(CatalogChange change) {
        if (change instanceof CatalogChange.ForgetMigrations forget && forget.purgedTableIds() != null) {
            changeLocally(catalog -> catalog.withProperty(Checkpointer.PURGE, Long.toString(csn())));
            context.history.restartAt(pipeline.confirmed());
            checkpointer.requestRewrite(forget::purges);
        }
    }

    /** Lets a job install the rows that it has copied, which a cut-over would otherwise have to copy again. */
    private void awaitCopyStep(CatalogChange change) {
        TableDef table = change instanceof CatalogChange.CutOver
                ? pipeline.tip().catalog().table(change.tableId())
                : null;
        for (JobDef job : table == null ? List.<JobDef>of() : table.jobs()) {
            for (JobDef.Task task : job.tasks()) {
                Runnable awaitEnd = pipeline.runningSteps().get(task.index().id());
                if (awaitEnd != null && task.kind() == JobDef.Task.Kind.COPY) {
                    awaitEnd.run();
                }
            }
        }
    }

    private List<Replay.Commit> replay(DatabaseVersion base, List<LogEntry.Item> items) {
        List<Replay.Commit> commits = new ArrayList<>();
        DatabaseVersion version = base;
        for (LogEntry.Item item : items) {
            Replay.Commit commit = replay.apply(version, item.csn(), item.record());
            commits.add(commit);
            version = commit.version();
        }
        return commits;
    }

    /**
     * Starts accepting writes, if the last applied entry is of this term and the node has not stepped down from it.
     * After an error, the node remains a follower.
     */
    public void promote(long term) {
        promotionLock.lock();
        try {
            if (pipeline.isLeader()) {
                return;
            }
            try (Pin pin = context.stores.pin()) {
                context.reseed();
            }
            pipeline.underLatch(() -> {
                LogPosition position = Objects.requireNonNull(position());
                if (term > spentTerm && term == position.term()) {
                    spentTerm = term;
                    journal.setQueue(new SendQueue(position, csn(), encryption));
                    try {
                        pipeline.promote(position.epoch(), () -> takeOver(position.epoch()));
                    } catch (RuntimeException | Error e) {
                        stepDown(term);
                        throw e;
                    }
                }
            });
        } finally {
            promotionLock.unlock();
        }
    }

    /** Prepares the commits that must precede all work of a new leader. */
    private void takeOver(long epoch) {
        CatalogChange first = ClusterLineage.promotion(
                pipeline.tip(), epoch, context.env.entropy().nextLong());
        pipeline.prepare(Changes.ofCatalog(first), Durability.DEFAULT, null);
        TransientObjects.dropAll(pipeline);
        context.migrations.failInterrupted();
    }

    /** Ends this node's leadership of a term and of all earlier terms. May run concurrently with {@link #apply}. */
    public void stepDown(long term) {
        pipeline.underLatch(() -> {
            spentTerm = Math.max(spentTerm, term);
            SendQueue queue = journal.queue();
            if (queue != null && queue.term() <= term) {
                journal.setQueue(null);
                pipeline.stepDown(followerError(null), queue.close());
            }
        });
    }

    /** Sets the description of the leader that rejected writers receive. Null means that no leader is known. */
    public void setLeader(@Nullable String leader) {
        if (pipeline.isLeader()) {
            return; // A committer may hold the latch while it waits for a hung disk.
        }
        pipeline.underLatch(() -> {
            if (!pipeline.isLeader()) {
                pipeline.stepDown(followerError(leader));
            }
        });
    }

    private static TarnException followerError(@Nullable String leader) {
        return new TarnException(
                        ErrorCode.READ_ONLY_TRANSACTION,
                        "cannot write on a follower; "
                                + (leader == null ? "no leader is known" : "the leader is " + leader))
                .withHint("Retry the transaction on the leader.");
    }

    /** Stops the node until the database is reopened. Only stale reads remain possible. */
    public void fail(Throwable cause) {
        if (failure == null) {
            TarnException error = new TarnException(
                            ErrorCode.NODE_STOPPED,
                            "cluster node has stopped: "
                                    + (cause instanceof TarnException e ? e.primaryMessage() : cause),
                            cause)
                    .withHint("Fix the cause and restart the node.");
            failure = error;
            stepDown(Long.MAX_VALUE);
            pipeline.close(error);
        }
    }

    /** Throws NODE_STOPPED if the node has {@linkplain #fail failed}. */
    public void throwIfFailed() {
        throwIfPresent(failure);
    }

    private static void throwIfPresent(@Nullable TarnException error) {
        if (error != null) {
            throw error.wrap(error.code(), error.primaryMessage());
        }
    }

    /** Makes the confirmed version the initial state of a new cluster. Durable after the next {@link #checkpoint}. */
    public void found(UUID clusterId, long index) {
        LogPosition old = position();
        long baseEpoch = old != null
                ? old.epoch() + LOST_EPOCHS
                : files.incrementOpenCount(
                        context.env.files(),
                        pipeline.confirmedState().outcomes().lastEpoch());
        LogPosition first = new LogPosition(
                clusterId, old == null ? files.databaseId() : old.databaseId(), baseEpoch, 0, index, baseEpoch);
        fragments.close();
        pipeline.underLatch(() -> {
            spentTerm = 0;
            changeLocally(catalog -> old == null
                    ? ClusterLineage.founded(catalog, archiver.lineage)
                    : ClusterLineage.recovered(pipeline.tip()));
            pipeline.setPosition(first);
        });
        applied = first;
    }

    /**
     * Durably records that this node continues from copied files, whose log ends in a term. If it is elected next, the
     * cluster is a copy, and loses the backup repositories and published tables of the original.
     */
    public void markCopied(long term) {
        long epoch = Objects.requireNonNull(position()).baseEpoch() + term;
        pipeline.underLatch(() -> changeLocally(catalog -> ClusterLineage.copied(catalog, epoch)));
        checkpoint();
    }

    private void changeLocally(UnaryOperator<Catalog> change) {
        DatabaseVersion version = pipeline.tip();
        pipeline.applyCommitted(version.withCatalog(change.apply(version.catalog())), null);
    }

    /** Starts copying the confirmed state to another node, or throws the damage. The caller must close the result. */
    public StateTransfer export() {
        throwIfPresent(damage());
        Pin pin = context.stores.pin();
        return new StateTransfer(pipeline.confirmedState(), pin, encryption);
    }

    /**
     * Replaces the database with a newer state, once all of it has arrived intact. Durable after the next {@link
     * #checkpoint}. A failure leaves the database unchanged.
     *
     * @param chunks supplies the chunks of another node's {@link #export}
     * @param beforeSwap receives the new position before any checkpoint can record it
     */
    public void install(Supplier<byte[]> chunks, Consumer<LogPosition> beforeSwap) {
        try (Pin pin = context.stores.pin()) {
            ConfirmedState state = StateTransfer.receive(chunks, context.stores, encryption);
            LogPosition position = Objects.requireNonNull(state.position());
            if (position.index() >= appliedIndex()) {
                beforeSwap.accept(position);
                fragments.close();
                pipeline.underLatch(() -> {
                    context.history.restartAt(state.version());
                    beforeInstall.accept(state.version());
                    pipeline.install(state);
                });
                applied = position;
                applyDamage = null;
                resumePurge();
            }
        }
    }

    /** Writes a checkpoint and waits until it is durable. */
    public void checkpoint() {
        checkpointer.checkpoint();
    }

    /** Deletes the damaged database that opening has set aside, if any. Call once its replacement is durable. */
    public void deleteDamagedFiles() {
        files.deleteDamaged(context.env.files());
    }

    /** Gives the prepared commits time to finish, and leaves the cluster. Writes must already be rejected. */
    public void close() {
        pipeline.underLatch(() -> spentTerm = Long.MAX_VALUE);
        PendingCommit last = pipeline.lastPendingUpTo(Long.MAX_VALUE);
        if (last != null) {
            last.awaitWithinTimeout(context.env.waits());
        }
        stepDown(Long.MAX_VALUE);
        closing.cancel(new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed"));
        journal.close();
        fragments.close();
    }
}
