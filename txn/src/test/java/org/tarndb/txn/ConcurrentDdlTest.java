package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.job.JobOptions;

/** Tests that DDL waits for the outcome of conflicting prepared DDL, and that unrelated DDL does not wait. */
@OnBothEngines
class ConcurrentDdlTest {
    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT);

    @AfterEach
    void close() {
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        db.checkNoLeaks();
        db.close();
    }

    private static ObjectName name(String name) {
        return new ObjectName("public", name);
    }

    private static TableSpec table(String schema, String name) {
        return new TableSpec(
                new ObjectName(schema, name),
                List.of(new ColumnDef("X", SqlType.INTEGER, false, null)),
                List.of(),
                name + "_PKEY",
                List.of());
    }

    /** A DDL statement. */
    private interface Ddl {
        void run(TestDatabase db, StatementScope scope);
    }

    private static Ddl createTable(String schema, String name) {
        return (db, scope) -> scope.schema().createTable(table(schema, name));
    }

    private static Ddl createKeyedTable(String name, String keyName) {
        return (db, scope) -> {
            TableSpec spec = table("public", name);
            scope.schema().createTable(new TableSpec(spec.name(), spec.columns(), List.of(0), keyName, List.of()));
        };
    }

    private static TableDef find(StatementScope scope, String name) {
        TableDef found = scope.view().catalog().table(name(name));
        assertNotNull(found);
        return found;
    }

    private static Ddl dropTable(String name) {
        return (db, scope) -> Drops.table(scope.schema(), find(scope, name));
    }

    private static Ddl renameTable(String name, String newName) {
        return (db, scope) -> scope.schema().alterTable(find(scope, name), new TableAlteration.Rename(name(newName)));
    }

    private static Ddl createIndex(String name) {
        return (db, scope) -> scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB(name, false));
    }

    private static Ddl dropIndex(String name) {
        return (db, scope) -> Drops.index(scope.schema(), name(name));
    }

    private static Ddl createSchema(String name) {
        return (db, scope) -> scope.schema().createSchema(name);
    }

    private static Ddl dropSchema(String name) {
        return (db, scope) -> Drops.schema(scope.schema(), name);
    }

    private void commit(Ddl... changes) {
        db.run("commit", () -> {
            Transaction transaction = db.begin();
            for (Ddl change : changes) {
                execute(transaction, change);
            }
            transaction.commit();
        });
    }

    private void execute(Transaction transaction, Ddl change) {
        transaction.execute("DDL", Cancellation.never(), scope -> {
            change.run(db, scope);
            return 0;
        });
    }

    /** Runs and commits the statement on a new thread. */
    private Call<Integer> start(String thread, Ddl change) {
        Transaction transaction = db.begin();
        return db.scheduler.actor(thread).call(() -> {
            try {
                execute(transaction, change);
                transaction.commit();
            } finally {
                transaction.rollback();
            }
            return 0;
        });
    }

    /**
     * Returns cases of: label, setup, prepared DDL, conflicting DDL, and its error if the prepared DDL is confirmed.
     */
    static Stream<Arguments> conflicts() {
        return Stream.of(
                Arguments.of(
                        "table",
                        null,
                        createTable("public", "U"),
                        createTable("public", "U"),
                        ErrorCode.DUPLICATE_TABLE),
                Arguments.of(
                        "rename to the name of a new table",
                        createTable("public", "V"),
                        createTable("public", "U"),
                        renameTable("V", "U"),
                        ErrorCode.DUPLICATE_TABLE),
                Arguments.of(
                        "constraint",
                        null,
                        createKeyedTable("U", "KEY_1"),
                        createKeyedTable("V", "KEY_1"),
                        ErrorCode.DUPLICATE_TABLE),
                Arguments.of("index", null, createIndex("I"), createIndex("I"), ErrorCode.DUPLICATE_TABLE),
                Arguments.of("schema", null, createSchema("S"), createSchema("S"), ErrorCode.DUPLICATE_SCHEMA),
                Arguments.of(
                        "dropped index", createIndex("I"), dropIndex("I"), dropIndex("I"), ErrorCode.UNDEFINED_OBJECT),
                Arguments.of(
                        "dropped schema",
                        createSchema("S"),
                        dropSchema("S"),
                        dropSchema("S"),
                        ErrorCode.UNDEFINED_SCHEMA),
                Arguments.of(
                        "table in a dropped schema",
                        createSchema("S"),
                        dropSchema("S"),
                        createTable("S", "U"),
                        ErrorCode.UNDEFINED_SCHEMA),
                Arguments.of(
                        "schema with a new table",
                        createSchema("S"),
                        createTable("S", "U"),
                        dropSchema("S"),
                        ErrorCode.DEPENDENT_OBJECTS));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("conflicts")
    void conflictingDdlFailsOnlyAfterFirstIsConfirmed(
            String label, @Nullable Ddl before, Ddl prepared, Ddl later, ErrorCode error) {
        if (before != null) {
            commit(before);
        }
        Call<Integer> first = start("T1", prepared);
        Call<Integer> second = start("T2", later);
        assertTrue(first.isBlocked() && second.isBlocked());
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        first.result();
        assertEquals(error, second.failure(TarnException.class).code());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("conflicts")
    void conflictingDdlCanBeRetriedAfterFirstRollsBack(
            String label, @Nullable Ddl before, Ddl prepared, Ddl later, ErrorCode error) {
        if (before != null) {
            commit(before);
        }
        Call<Integer> first = start("T1", prepared);
        Call<Integer> second = start("T2", later);
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK, first.failure(TarnException.class).code());
        // The second transaction read the rolled-back version, so it must be retried.
        assertEquals(
                ErrorCode.DEPENDENCY_ROLLED_BACK,
                second.failure(TarnException.class).code());
        Call<Integer> again = start("T3", later);
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        again.result();
    }

    @Test
    void changesOfDifferentObjectsNeverWait() {
        commit(createSchema("OLD"), createTable("public", "A"), createTable("public", "B"), createIndex("I"));
        List<Ddl> changes = List.of(
                createTable("public", "C"),
                createTable("public", "D"),
                createSchema("S"),
                dropSchema("OLD"),
                dropTable("A"),
                dropIndex("I"),
                (any, scope) -> scope.rows().insert(db.table(), db.row(1, 1L)),
                (any, scope) -> scope.schema().setProperty(DatabaseProperty.RETENTION, "1 day"),
                (any, scope) -> {
                    TableDef b = scope.view().catalog().table(name("B"));
                    assertNotNull(b);
                    scope.rows().insert(b, b.layout().encode(new Object[] {1L}));
                });
        List<Transaction> open = changes.stream()
                .map(change -> {
                    Transaction transaction = db.begin();
                    Call<Integer> call = db.scheduler
                            .actor("T" + transaction.id())
                            .call(() -> {
                                execute(transaction, change);
                                return 0;
                            });
                    assertFalse(call.isBlocked());
                    call.result();
                    return transaction;
                })
                .toList();
        for (Transaction transaction : open) {
            db.run("commit", transaction::commit);
        }
        assertEquals(1, db.rows().size());
    }

    @Test
    void dropTableWaitsOnlyForWritersOfThatTable() {
        commit(createTable("public", "A"));
        Transaction writer = db.begin();
        db.insert(writer, 1, 1L);
        Call<Integer> other = start("T1", dropTable("A"));
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        other.result();
        Call<Integer> same = start("T2", dropTable("T"));
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        assertTrue(same.isBlocked());
        db.run("commit", writer::commit);
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        same.result();
    }
}
