package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;

/** A fixture that adds a foreign key online. The build thread runs only when the test allows it. */
final class OnlineForeignKeyFixture implements AutoCloseable {
    final ForeignKeyFixture tables;
    final TestDatabase db;
    private @Nullable Call<Job> start;

    OnlineForeignKeyFixture(ForeignKeyFixture.KeyOptions key) {
        this(key, new TestDatabase(1, JobOptions.DEFAULT));
    }

    OnlineForeignKeyFixture(ForeignKeyFixture.KeyOptions key, TestDatabase db) {
        this.db = db;
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        tables = ForeignKeyFixture.withoutKey(key, db);
    }

    /** Starts the registration, and confirms it unless it is queued behind another prepared commit. */
    void register() {
        Call<Job> call = db.scheduler
                .actor("ADD FOREIGN KEY")
                .call(() -> db.database
                        .jobs()
                        .startForeignKey(
                                tables.table(ForeignKeyFixture.CHILD),
                                tables.foreignKey(),
                                new TreeMap<>(),
                                Cancellation.never()));
        start = call;
        if (db.journal.pendingCsns().size() <= 1) {
            confirmAll();
        }
        tables.settle();
    }

    Call<Job> registration() {
        return Objects.requireNonNull(start);
    }

    Job build() {
        Call<Job> call = start;
        assertNotNull(call);
        return call.result();
    }

    boolean isRegistered() {
        Call<Job> call = start;
        return call != null && call.isDone();
    }

    void confirmAll() {
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
    }

    /** Runs the build thread until it blocks. */
    void run() {
        Actor thread = db.scheduler.background("tarn-job");
        thread.proceed();
        tables.settle();
    }

    /** Builds the supporting index and leaves its activation prepared but unconfirmed. */
    void prepareIndex() {
        run();
        assertTrue(isIndexed(db.database.pipeline().tip()));
        assertFalse(isIndexed(db.database.confirmedVersion()));
    }

    /** Returns whether no index of the referencing table is being built. */
    static boolean isIndexed(DatabaseVersion version) {
        return Objects.requireNonNull(version.catalog().table(ForeignKeyFixture.CHILD)).indexes().stream()
                .allMatch(IndexDef::isActive);
    }

    /** Advances until the supporting index is active, stopping before any row is validated. */
    void buildIndex() {
        if (!isIndexed(db.database.confirmedVersion())) {
            prepareIndex();
            JobPauses.pause(build());
            confirmAll();
            run();
            JobPauses.resume(build());
        }
        assertEquals(ForeignKeyState.VALIDATING, state(db.database.confirmedVersion()));
    }

    @Nullable
    ForeignKeyState state(DatabaseVersion version) {
        ForeignKeyDef key = key(version);
        return key == null ? null : key.state();
    }

    @Nullable
    ForeignKeyDef key(DatabaseVersion version) {
        TableDef child = version.catalog().table(ForeignKeyFixture.CHILD);
        return child == null || child.foreignKeys().isEmpty()
                ? null
                : child.foreignKeys().get(0);
    }

    /** Runs the build to its end, confirming all commits, and checks the phase and the catalog. */
    void finish(JobPhase expected) {
        for (int i = 0; i < 100 && !(isRegistered() && build().isEnded()); i++) {
            confirmAll();
            if (isRegistered()) {
                run();
            }
        }
        confirmAll();
        assertEquals(
                expected,
                build().status().phase(),
                () -> String.valueOf(build().status().error()));
        DatabaseVersion version = db.database.confirmedVersion();
        if (expected == JobPhase.DONE) {
            assertEquals(ForeignKeyState.ACTIVE, state(version));
        } else {
            assertNull(key(version), "the foreign key must be removed");
            TableDef child = version.catalog().table(ForeignKeyFixture.CHILD);
            assertFalse(
                    child != null && child.indexes().stream().anyMatch(IndexDef::constraint),
                    "the supporting index must be removed");
        }
    }

    /** Asserts that the build fails with an error that names the child row and the missing key. */
    void finishWithOrphan(long child, String key) {
        finish(JobPhase.FAILED);
        String error = String.valueOf(build().status().error());
        assertTrue(error.contains("(ID)=(" + child + ")") && error.contains(key), error);
    }

    /** Runs {@code body} in a transaction and commits it. */
    void commit(Consumer<Transaction> body) {
        db.run("commit", () -> {
            Transaction transaction = db.begin();
            body.accept(transaction);
            transaction.commit();
        });
    }

    /** Asserts that {@code body} fails with {@code code} in a new transaction. */
    void assertFails(ErrorCode code, Consumer<Transaction> body) {
        db.run("rejected", () -> {
            Transaction transaction = db.begin();
            TarnException e = assertThrows(TarnException.class, () -> body.accept(transaction));
            transaction.rollback();
            assertEquals(code, e.code(), e.getMessage());
        });
    }

    @Override
    public void close() {
        confirmAll();
        tables.db.checkNoLeaks();
        tables.close();
    }
}
