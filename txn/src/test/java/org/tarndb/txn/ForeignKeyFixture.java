package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.VersionReadView;

/**
 * A fixture with the tables {@code PARENT (ID PRIMARY KEY, U UNIQUE, X)} and {@code CHILD (ID PRIMARY KEY, P)}. Column
 * P references either ID or U, which always equals ID + 100. The helper methods identify a parent by its ID in both
 * cases.
 */
final class ForeignKeyFixture implements AutoCloseable {
    static final ObjectName PARENT = new ObjectName("public", "PARENT");
    static final ObjectName CHILD = new ObjectName("public", "CHILD");

    /**
     * The options of the foreign key.
     *
     * @param toUnique whether the key references the unique column U instead of the primary key
     */
    record KeyOptions(boolean toUnique, ReferentialAction onDelete, ReferentialAction onUpdate, boolean deferred) {
        static KeyOptions noAction(boolean toUnique) {
            return new KeyOptions(toUnique, ReferentialAction.NO_ACTION, ReferentialAction.NO_ACTION, false);
        }
    }

    final TestDatabase db;
    private final KeyOptions key;
    private int actors;

    ForeignKeyFixture(KeyOptions key) {
        this(key, DatabaseOptions.defaults());
    }

    ForeignKeyFixture(KeyOptions key, DatabaseOptions options) {
        this(key, new TestDatabase(1, options, JobOptions.DEFAULT), true);
    }

    /** Returns a fixture without the foreign key, creating the tables if they do not exist. */
    static ForeignKeyFixture withoutKey(KeyOptions key, TestDatabase db) {
        return new ForeignKeyFixture(key, db, false);
    }

    private ForeignKeyFixture(KeyOptions key, TestDatabase db, boolean withKey) {
        this.key = key;
        this.db = db;
        if (db.database.pipeline().tip().catalog().table(CHILD) == null) {
            createTables(withKey);
        }
    }

    private void createTables(boolean withKey) {
        db.run("create", () -> {
            Transaction transaction = db.begin();
            transaction.execute(
                    "CREATE TABLE PARENT",
                    Cancellation.never(),
                    statement -> statement
                            .schema()
                            .createTable(key.deferred && key.toUnique ? inMemory(parent()) : parent()));
            transaction.execute(
                    "CREATE TABLE CHILD",
                    Cancellation.never(),
                    statement -> statement
                            .schema()
                            .createTable(key.deferred && !key.toUnique ? inMemory(child(withKey)) : child(withKey)));
            transaction.commit();
        });
    }

    /** Mixes the engines if the default is LSM. */
    private static TableSpec inMemory(TableSpec table) {
        return table.withOptions(new TreeMap<>(Map.of(TableOption.ENGINE.name(), TableEngine.MEMORY.sqlName())));
    }

    private static ColumnDef column(String name, boolean nullable) {
        return new ColumnDef(name, SqlType.INTEGER, nullable, null);
    }

    private static TableSpec parent() {
        IndexSpec unique = new IndexSpec("U_KEY", List.of(new IndexColumn(1, false, false)), true, true);
        return new TableSpec(
                PARENT,
                List.of(column("ID", false), column("U", true), column("X", true)),
                List.of(0),
                "PARENT_PKEY",
                List.of(unique));
    }

    ForeignKeySpec foreignKey() {
        return new ForeignKeySpec(
                "FK",
                List.of(1),
                PARENT,
                key.toUnique ? List.of("U") : List.of(),
                key.onDelete,
                key.onUpdate,
                key.deferred,
                key.deferred,
                false,
                List.of());
    }

    private TableSpec child(boolean withKey) {
        return new TableSpec(
                        CHILD, List.of(column("ID", false), column("P", true)), List.of(0), "CHILD_PKEY", List.of())
                .with(List.of(), withKey ? List.of(foreignKey()) : List.of());
    }

    TableDef table(ObjectName name) {
        TableDef table = db.database.pipeline().tip().catalog().table(name);
        assertNotNull(table);
        return table;
    }

    private static Object[] parentRow(long id, long x) {
        return new Object[] {id, id + 100, x};
    }

    private @Nullable Long reference(@Nullable Long parent) {
        return parent == null || !key.toUnique ? parent : Long.valueOf(parent + 100);
    }

    void load(long[] parents, long[][] children) {
        db.run("load", () -> {
            Transaction transaction = db.begin();
            for (long parent : parents) {
                insertParent(transaction, parent);
            }
            for (long[] child : children) {
                insertChild(transaction, child[0], child[1]);
            }
            transaction.commit();
        });
    }

    private void run(Transaction transaction, String description, Consumer<StatementScope> body) {
        transaction.execute(description, Cancellation.never(), statement -> {
            body.accept(statement);
            return 0;
        });
    }

    void insertParent(Transaction transaction, long id) {
        TableDef table = table(PARENT);
        run(
                transaction,
                "INSERT PARENT " + id,
                statement -> statement.rows().insert(table, table.layout().encode(parentRow(id, 0))));
    }

    void deleteParent(Transaction transaction, long id) {
        TableDef table = table(PARENT);
        byte[] rowKey = table.keyCodec().encode(id);
        run(transaction, "DELETE PARENT " + id, statement -> {
            byte[] row = statement.view().table(table).get(rowKey);
            if (row != null) {
                TestRows.delete(statement.rows(), table, rowKey, row);
            }
        });
    }

    /** Updates both ID and U of a parent. */
    void updateParentKey(Transaction transaction, long from, long to) {
        changeParent(transaction, from, to, 0);
    }

    /** Updates the parent's unreferenced column X. */
    void updateParentPayload(Transaction transaction, long id) {
        changeParent(transaction, id, id, 7);
    }

    private void changeParent(Transaction transaction, long from, long to, long x) {
        run(transaction, "UPDATE PARENT " + from, statement -> changeParent(statement, from, to, x));
    }

    /** Changes several keys in one statement. Each element of {@code moves} has an old and a new key. */
    void updateParentKeys(Transaction transaction, long[][] moves) {
        run(transaction, "UPDATE PARENT", statement -> {
            for (long[] move : moves) {
                changeParent(statement, move[0], move[1], 0);
            }
        });
    }

    private void changeParent(StatementScope statement, long from, long to, long x) {
        TableDef table = table(PARENT);
        byte[] rowKey = table.keyCodec().encode(from);
        byte[] row = statement.view().table(table).get(rowKey);
        if (row != null) {
            TestRows.update(statement.rows(), table, rowKey, row, table.layout().encode(parentRow(to, x)));
        }
    }

    void insertChild(Transaction transaction, long id, @Nullable Long parent) {
        TableDef table = table(CHILD);
        run(
                transaction,
                "INSERT CHILD " + id,
                statement ->
                        statement.rows().insert(table, table.layout().encode(new Object[] {id, reference(parent)})));
    }

    void reparentChild(Transaction transaction, long id, @Nullable Long parent) {
        TableDef table = table(CHILD);
        byte[] rowKey = table.keyCodec().encode(id);
        run(transaction, "UPDATE CHILD " + id, statement -> {
            byte[] row = statement.view().table(table).get(rowKey);
            if (row != null) {
                TestRows.update(
                        statement.rows(), table, rowKey, row, table.layout().encode(new Object[] {id, reference(parent)
                        }));
            }
        });
    }

    /** Updates a child's primary key. */
    void renumberChild(Transaction transaction, long from, long to) {
        TableDef table = table(CHILD);
        byte[] rowKey = table.keyCodec().encode(from);
        run(transaction, "UPDATE CHILD " + from, statement -> {
            byte[] row = statement.view().table(table).get(rowKey);
            if (row != null) {
                Object[] values = table.layout().decode(row);
                TestRows.update(
                        statement.rows(), table, rowKey, row, table.layout().encode(new Object[] {to, values[1]}));
            }
        });
    }

    void deleteChild(Transaction transaction, long id) {
        TableDef table = table(CHILD);
        byte[] rowKey = table.keyCodec().encode(id);
        run(transaction, "DELETE CHILD " + id, statement -> {
            byte[] row = statement.view().table(table).get(rowKey);
            if (row != null) {
                TestRows.delete(statement.rows(), table, rowKey, row);
            }
        });
    }

    /** Returns the confirmed parent ID by child ID, with -1 for null. */
    Map<Long, Long> children() {
        DatabaseVersion version = db.database.confirmedVersion();
        TableDef table = table(CHILD);
        TableView view = VersionReadView.of(version).table(table);
        Map<Long, Long> children = new TreeMap<>();
        RowCursor rows = view.scan(KeyRange.all(), false);
        while (rows.next()) {
            Object[] values = table.layout().decode(rows.row());
            Object parent = values[1];
            children.put(
                    (Long) values[0],
                    parent == null ? Long.valueOf(-1) : Long.valueOf((Long) parent - (key.toUnique ? 100 : 0)));
        }
        return children;
    }

    /** A transaction that runs on its own thread. */
    final class Writer {
        final Actor actor = db.scheduler.actor("T" + ++actors);
        final Transaction transaction;
        private @Nullable Call<?> commit;
        private long csn = -1;

        private Writer(IsolationLevel isolation) {
            transaction = db.database.begin(isolation, false);
            actor.call(() -> {
                transaction.view(); // Takes the read snapshot.
            });
        }

        Call<?> submit(Runnable statement) {
            Call<?> call = actor.call(() -> statement.run());
            settle();
            return call;
        }

        Writer execute(Runnable statement) {
            submit(statement).result();
            return this;
        }

        void rollback() {
            execute(transaction::rollback);
        }

        /** Starts the commit and leaves it waiting for the journal. */
        void prepare() {
            Call<?> call = actor.call(transaction::commit);
            commit = call;
            settle();
            assertTrue(call.isBlocked(), "the commit must be in the limbo: " + call.failure());
            List<Long> pending = db.journal.pendingCsns();
            csn = pending.get(pending.size() - 1);
        }

        void confirm() {
            db.journal.acknowledge(csn);
            settle();
            commit().result();
        }

        /** Makes the journal reject the commit record. */
        void failJournalWrite() {
            db.journal.reject(csn);
            settle();
            assertEquals(
                    ErrorCode.COMMIT_ROLLED_BACK,
                    commit().failure(TarnException.class).code());
        }

        void commitAndConfirm() {
            prepare();
            confirm();
        }

        private Call<?> commit() {
            Call<?> call = commit;
            assertNotNull(call);
            return call;
        }
    }

    /** Runs all threads until they block, then checks the invariants. */
    void settle() {
        db.scheduler.runUntilIdle();
        db.checkInvariants();
    }

    Writer writer(IsolationLevel isolation) {
        return new Writer(isolation);
    }

    static void assertFailed(ErrorCode code, Call<?> call) {
        assertEquals(code, call.failure(TarnException.class).code());
    }

    @Override
    public void close() {
        db.close();
    }
}
