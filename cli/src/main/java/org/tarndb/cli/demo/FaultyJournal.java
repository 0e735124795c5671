package org.tarndb.cli.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.txn.Database;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.job.JobOptions;

/**
 * A simulated journal with group commit whose syncs fail on demand. It stores no data. Unlike the file journal, it
 * remains usable after a failure. Thread-safe.
 *
 * <p>A record appended while a failure is being reported may be rolled back and later reported as durable. That is
 * harmless because commit sequence numbers (CSNs) are never reused.
 */
final class FaultyJournal implements Journal {
    /** The simulated duration of a sync, typical of an SSD. */
    private static final long SYNC_NANOS = 500_000;

    private final BooleanSupplier shouldFail;
    private final ExecutorService syncThread = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "tarn-faulty-journal");
        thread.setDaemon(true);
        return thread;
    });
    private final BlockingQueue<Long> pendingCsns = new LinkedBlockingQueue<>();
    private volatile @Nullable Listener listener;

    FaultyJournal(BooleanSupplier shouldFail) {
        this.shouldFail = shouldFail;
    }

    /** Configures the named in-memory database, which must not be open yet, to use a faulty journal. */
    static void install(String databaseName, FaultInjector injector) {
        DatabaseRegistry.registerInMemory(databaseName, (url, options) -> {
            // The journal is created before the database that it inspects.
            AtomicReference<Database> holder = new AtomicReference<>();
            Journal journal = new FaultyJournal(() -> injector.shouldFail(hasPendingBuildStep(holder.get())));
            Database database = Database.withJournal(url, Env.system(), options, JobOptions.DEFAULT, journal);
            holder.set(database);
            return database;
        });
    }

    private static boolean hasPendingBuildStep(@Nullable Database database) {
        return database != null && database.limbo().stream().anyMatch(LimboEntry::local);
    }

    @Override
    public void start(Listener listener) {
        this.listener = listener;
    }

    @Override
    public synchronized void append(long csn, JournalRecord record, Durability durability) {
        if (syncThread.isShutdown()) {
            throw new TarnException(ErrorCode.DATABASE_CLOSED, "journal is closed");
        }
        pendingCsns.add(csn);
        syncThread.execute(this::sync);
    }

    private void sync() {
        if (pendingCsns.isEmpty()) {
            return; // An earlier sync included this record.
        }
        LockSupport.parkNanos(SYNC_NANOS);
        List<Long> group = new ArrayList<>();
        pendingCsns.drainTo(group);
        if (shouldFail.getAsBoolean()) {
            TarnException cause = new TarnException(ErrorCode.IO_ERROR, "could not sync journal: injected failure");
            Objects.requireNonNull(listener).failed(group.get(0), false, cause);
        } else {
            Objects.requireNonNull(listener).durable(group.get(group.size() - 1));
        }
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public long sizeBytes() {
        return 0;
    }

    @Override
    public void releaseUpTo(long csn) {}

    @Override
    public void close() {
        synchronized (this) {
            syncThread.shutdown();
        }
        try {
            syncThread.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
