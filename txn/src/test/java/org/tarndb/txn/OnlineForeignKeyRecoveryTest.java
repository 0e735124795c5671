package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.job.JobOptions;

/** Tests that adding a foreign key online resumes after a crash or a clean shutdown. */
@OnBothEngines
class OnlineForeignKeyRecoveryTest {
    private SimulatedFileSystem files = new SimulatedFileSystem();

    private TestDatabase open(boolean heldBuilds) {
        return TestDatabase.onFiles(
                1,
                files,
                DatabaseOptions.defaults(),
                JobOptions.DEFAULT,
                name -> heldBuilds && name.startsWith("tarn-job"));
    }

    private static ForeignKeyFixture tables(TestDatabase db) {
        return ForeignKeyFixture.withoutKey(ForeignKeyFixture.KeyOptions.noAction(true), db);
    }

    private static @Nullable ForeignKeyState state(TestDatabase db) {
        TableDef child = db.database.confirmedVersion().catalog().table(ForeignKeyFixture.CHILD);
        List<ForeignKeyDef> keys = child == null ? List.of() : child.foreignKeys();
        return keys.isEmpty() ? null : keys.get(0).state();
    }

    /** Indexes the referencing column, so that the foreign key builds no index. */
    private static void createIndex(TestDatabase db, ForeignKeyFixture tables) {
        db.run("CREATE INDEX", () -> {
            Transaction transaction = db.begin();
            transaction.execute("CREATE INDEX", Cancellation.never(), statement -> {
                IndexSpec spec = new IndexSpec("I", List.of(new IndexColumn(1, false, false)), false, false);
                return statement.schema().indexes().createIndex(tables.table(ForeignKeyFixture.CHILD), spec);
            });
            transaction.commit();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void buildsIndexOfNotValidKeyAfterCrash(boolean checkpoints) {
        TestDatabase db = open(true);
        ForeignKeyFixture tables = tables(db);
        tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, 7}});
        db.run("ADD FOREIGN KEY", () -> {
            Transaction transaction = db.begin();
            transaction.execute("ADD FOREIGN KEY", Cancellation.never(), statement -> {
                TableDef child = tables.table(ForeignKeyFixture.CHILD);
                statement.schema().constraints().addForeignKey(child, tables.foreignKey(), ForeignKeyState.NOT_VALID);
                return 0;
            });
            transaction.commit();
            if (checkpoints) {
                db.database.checkpoint();
            }
        });
        assertTrue(db.database.confirmedVersion().hasIncompleteIndexes());
        db.close();
        files = files.crash(7);

        try (TestDatabase reopened = open(false)) {
            reopened.scheduler.runUntilIdle();
            assertFalse(reopened.database.confirmedVersion().hasIncompleteIndexes());
            reopened.checkInvariants();
        }
    }

    /** Stops the database with the key in state {@code reached}. With an orphan row, the resumed build must fail. */
    @ParameterizedTest
    @CsvSource({
        "VALIDATING, false, true, false",
        "VALIDATING, false, true, true",
        "VALIDATING, false, false, false",
        "VALIDATING, true, true, false",
        "VALIDATING, true, true, true",
        "VALIDATING, true, false, true",
        "ACTIVE, false, true, false"
    })
    void resumesBuildAfterRestart(ForeignKeyState reached, boolean indexed, boolean crash, boolean orphan) {
        TestDatabase db = open(true);
        ForeignKeyFixture tables = tables(db);
        tables.load(new long[] {1, 2}, new long[][] {{10, 1}, {11, orphan ? 7 : 2}});
        if (indexed) {
            createIndex(db, tables);
        }
        db.run(
                "ADD FOREIGN KEY",
                () -> db.database
                        .jobs()
                        .startForeignKey(
                                tables.table(ForeignKeyFixture.CHILD),
                                tables.foreignKey(),
                                new TreeMap<>(),
                                Cancellation.never()));
        if (reached == ForeignKeyState.ACTIVE) {
            for (int i = 0; i < 10 && state(db) != reached; i++) {
                db.scheduler.runUntilIdle();
                db.scheduler.background("tarn-job").proceed();
            }
        }
        assertEquals(reached, state(db));
        if (crash) {
            db.close();
            files = files.crash(7);
        } else {
            Call<?> closing = db.scheduler.actor("close").call(db.database::close);
            db.scheduler.background("tarn-job").release();
            db.scheduler.runUntilIdle();
            closing.result();
            db.close();
        }
        TestDatabase reopened = open(false);
        reopened.scheduler.runUntilIdle();
        reopened.checkInvariants();
        ForeignKeyFixture after = tables(reopened);
        if (orphan) {
            assertNull(state(reopened), "the foreign key must be removed");
            assertFalse(after.table(ForeignKeyFixture.CHILD).indexes().stream().anyMatch(IndexDef::constraint));
        } else {
            assertEquals(ForeignKeyState.ACTIVE, state(reopened));
            reopened.run("orphan", () -> {
                Transaction transaction = reopened.begin();
                try {
                    after.insertChild(transaction, 12, 9L);
                } catch (TarnException e) {
                    assertEquals(ErrorCode.FOREIGN_KEY_VIOLATION, e.code());
                    transaction.rollback();
                    return;
                }
                throw new AssertionError("an orphan row was accepted");
            });
        }
        reopened.close();
    }
}
