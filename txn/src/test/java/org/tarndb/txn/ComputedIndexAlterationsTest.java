package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SqlReference;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.job.JobOptions;

/** Tests altering a column that an index expression uses, concurrently with builds and prepared commits. */
@OnBothEngines
class ComputedIndexAlterationsTest {
    private static final ObjectName INDEX = new ObjectName("public", "I");

    private final TestDatabase db = new TestDatabase(3, JobOptions.DEFAULT.withStepRows(2));

    @BeforeEach
    void load() {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        db.load(1, 10, 2, 20, 3, 30);
    }

    @AfterEach
    void checkAndClose() {
        db.checkInvariants();
        db.close();
    }

    private static IndexShape shape(String column) {
        return new IndexShape(List.of(new IndexColumn(onColumn(column, " % 7"), false, false)), false)
                .withPredicate(onColumn(column, " > 10"));
    }

    private static StoredSql onColumn(String name, String operation) {
        ObjectAddress column = ObjectAddress.of(ObjectKind.COLUMN, 0, 2);
        return new StoredSql(
                StoredSql.PLACEHOLDER + operation,
                List.of(),
                List.of(new SqlReference.Name(column, false, false, name)));
    }

    private static IndexSpec spec(String column) {
        return new IndexSpec(INDEX.name(), shape(column), false, Collections.emptySortedMap());
    }

    private void create() {
        db.run("create", () -> {
            Transaction transaction = db.begin();
            transaction.execute(
                    "CREATE INDEX",
                    Cancellation.never(),
                    statement -> statement.schema().indexes().createIndex(db.table(), spec("B")));
            transaction.commit();
        });
    }

    private @Nullable IndexDef index() {
        return db.database.pipeline().tip().catalog().index(INDEX);
    }

    private static void rename(Transaction transaction, String to) {
        transaction.execute("RENAME", Cancellation.never(), statement -> {
            TableDef table = statement.view().catalog().table(TestDatabase.T);
            assertNotNull(table);
            ColumnDef column = new ColumnDef(to, SqlType.INTEGER, true, null);
            return statement.schema().alterTable(table, new TableAlteration.ChangeColumn(1, column));
        });
    }

    private void finishBuild() {
        db.scheduler.background("tarn-job-I").release();
        db.scheduler.runUntilIdle();
        while (!db.journal.pendingCsns().isEmpty()) {
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
        }
    }

    private void assertIndexOn(String column) {
        IndexDef index = index();
        assertNotNull(index);
        assertEquals(shape(column), index.shape());
        assertTrue(index.isActive());
        assertEquals(Set.of("(2, 3)", "(6, 2)"), db.entries(INDEX.name()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void indexExpressionFollowsRenameOutcome(boolean confirmed) {
        create();
        Transaction transaction = db.begin();
        rename(transaction, "C");
        Call<?> commit = db.scheduler.actor("commit").call(transaction::commit);
        Transaction writer = db.begin();
        db.insert(writer, 4, 5L);
        Call<?> written = db.scheduler.actor("writer").call(writer::commit);
        db.checkInvariants();
        if (confirmed) {
            db.journal.acknowledgeAll();
        } else {
            db.journal.reject(db.journal.pendingCsns().get(0));
        }
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        if (confirmed) {
            commit.result();
            written.result();
        } else {
            commit.failure(TarnException.class);
            written.failure(TarnException.class);
        }
        assertIndexOn(confirmed ? "C" : "B");
    }

    @Test
    void indexRegisteredBeforeCommitFollowsRename() {
        Transaction transaction = db.begin();
        rename(transaction, "C");
        db.run("register", () -> db.database.jobs().start(db.table(), spec("B")));
        db.run("commit", transaction::commit);
        finishBuild();
        assertIndexOn("C");
    }

    /** A type change can alter an expression's result or the encoding of an included column. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void typeChangeConflictsWithConcurrentRegistration(boolean included) {
        IndexShape covering = new IndexShape(List.of(new IndexColumn(0, false, false)), false).withIncluded(List.of(1));
        Transaction transaction = db.begin();
        transaction.execute("ALTER TABLE", Cancellation.never(), statement -> {
            TableDef table = statement.view().catalog().table(TestDatabase.T);
            assertNotNull(table);
            return statement
                    .schema()
                    .alterTable(table, new TableAlteration.ChangeType(1, SqlType.BIGINT, ZoneOffset.UTC));
        });
        IndexSpec spec =
                included ? new IndexSpec(INDEX.name(), covering, false, Collections.emptySortedMap()) : spec("B");
        TarnException error = db.scheduler
                .actor("register")
                .call(() -> db.database.jobs().start(db.table(), spec))
                .failure(TarnException.class);
        assertEquals(ErrorCode.OBJECT_IN_USE, error.code());
        db.run("commit", transaction::commit);
    }

    @Test
    void indexPlannedBeforeRenameFollowsIt() {
        TableDef before = db.table();
        Transaction transaction = db.begin();
        rename(transaction, "C");
        db.run("rename", transaction::commit);
        db.run("register", () -> db.database.jobs().start(before, spec("B")));
        finishBuild();
        assertIndexOn("C");
    }

    @Test
    void buildSurvivesColumnRename() {
        db.run("register", () -> db.database.jobs().start(db.table(), spec("B")));
        Transaction transaction = db.begin();
        rename(transaction, "C");
        db.run("rename", transaction::commit);
        finishBuild();
        assertIndexOn("C");
    }
}
