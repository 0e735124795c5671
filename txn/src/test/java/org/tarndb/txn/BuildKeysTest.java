package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/** Tests builds with various key definitions, on tables without a primary key, and concurrently on one table. */
@OnBothEngines
class BuildKeysTest {
    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT.withStepRows(2));

    static Stream<List<IndexColumn>> keys() {
        IndexColumn a = new IndexColumn(0, false, false);
        IndexColumn b = new IndexColumn(1, false, false);
        IndexColumn descending = new IndexColumn(1, true, false);
        IndexColumn nullsFirst = new IndexColumn(1, true, true);
        return Stream.of(
                List.of(b),
                List.of(a),
                List.of(a, b),
                List.of(descending),
                List.of(nullsFirst, a),
                List.of(b, descending));
    }

    private void acknowledge() {
        for (int i = 0; i < 20; i++) {
            db.scheduler.runUntilIdle();
            db.journal.acknowledgeAll();
        }
        db.scheduler.runUntilIdle();
        db.checkInvariants();
    }

    private Job start(String name, List<IndexColumn> columns, boolean unique) {
        Job[] build = new Job[1];
        db.run(
                "register " + name,
                () -> build[0] = db.database.jobs().start(db.table(), new IndexSpec(name, columns, unique, false)));
        return build[0];
    }

    private void loadWithNull() {
        db.load(1, 10, 2, 20, 4, 40, 5, 50);
        Transaction transaction = db.begin();
        db.insert(transaction, 3, null);
        db.insert(transaction, 6, null);
        db.run("commit", transaction::commit);
    }

    @ParameterizedTest
    @MethodSource("keys")
    void buildsIndexForEachKeyDefinition(List<IndexColumn> columns) {
        loadWithNull();
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        Job build = start("I", columns, true);
        Transaction before = db.begin();
        db.update(before, 4, null);
        db.delete(before, 5);
        Call<?> commit = db.scheduler.actor("before").call(before::commit);
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        Transaction after = db.begin();
        db.insert(after, 7, 70L);
        db.update(after, 1, 11L);
        Call<?> rolledBack = db.scheduler.actor("after").call(after::commit);
        db.checkInvariants();
        List<Long> pending = db.journal.pendingCsns();
        db.journal.reject(pending.get(pending.size() - 1));
        acknowledge();
        commit.result();
        rolledBack.failure(TarnException.class);
        assertEquals(JobPhase.DONE, build.status().phase(), () -> build.status().toString());
        db.checkNoLeaks();
        db.close();
    }

    @Test
    void runsConcurrentBuildsOnSameTable() {
        loadWithNull();
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        Job first = start("I", List.of(new IndexColumn(1, false, false)), true);
        Job second = start("J", List.of(new IndexColumn(1, true, true)), false);
        Job canceled = start("K", List.of(new IndexColumn(1, false, false)), true);
        Transaction transaction = db.begin();
        db.update(transaction, 2, 21L);
        db.insert(transaction, 0, 5L);
        Call<?> commit = db.scheduler.actor("T").call(transaction::commit);
        for (String name : List.of("I", "J", "K")) {
            db.scheduler.background("tarn-job-" + name).release();
        }
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        canceled.cancel("test request");
        db.scheduler.runUntilIdle();
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        commit.failure(TarnException.class);
        acknowledge();
        assertEquals(JobPhase.DONE, first.status().phase());
        assertEquals(JobPhase.DONE, second.status().phase());
        assertEquals(JobPhase.CANCELED, canceled.status().phase());
        assertTrue(db.indexExists("I") && db.indexExists("J") && !db.indexExists("K"));
        db.checkNoLeaks();
        db.close();
    }

    @Test
    void buildsIndexOnTableWithoutPrimaryKey() {
        ObjectName name = new ObjectName("public", "U");
        Transaction ddl = db.begin();
        TableDef table = ddl.execute(
                "CREATE TABLE",
                Cancellation.never(),
                statement -> statement
                        .schema()
                        .createTable(new TableSpec(
                                name,
                                List.of(new ColumnDef("X", SqlType.INTEGER, true, null)),
                                List.of(),
                                "",
                                List.of())));
        db.run("commit", ddl::commit);
        insert(table, 1L, 2L, 3L, null, null);
        db.scheduler.holdFutureActors(thread -> thread.startsWith("tarn-job"));
        Job[] build = new Job[1];
        db.run(
                "register",
                () -> build[0] = db.database
                        .jobs()
                        .start(table, new IndexSpec("I", List.of(new IndexColumn(0, false, false)), true, false)));
        insert(table, 4L, null);
        db.scheduler.background("tarn-job").release();
        acknowledge();
        assertEquals(JobPhase.DONE, build[0].status().phase());
        assertEquals(7, db.database.confirmed().table(table).count());
        db.checkNoLeaks();
        db.close();
    }

    private void insert(TableDef table, @Nullable Long... values) {
        Transaction transaction = db.begin();
        transaction.execute("INSERT", Cancellation.never(), statement -> {
            for (@Nullable Long value : values) {
                statement.rows().insert(table, table.layout().encode(new Object[] {value}));
            }
            return 0;
        });
        db.run("commit", transaction::commit);
    }
}
