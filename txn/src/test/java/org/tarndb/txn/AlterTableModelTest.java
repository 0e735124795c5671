package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.view.TableView;

/**
 * Runs random {@code ALTER TABLE} and DML statements with rollbacks, savepoints, checkpoints and crashes, and compares
 * the table with an in-memory model. All values are integers, and column names are never reused.
 */
class AlterTableModelTest {
    private static final int SEEDS = 4 * Sweep.BUDGET;

    /** The expected non-key columns in order, and the expected values by primary key and column name. */
    private record Model(List<String> columns, TreeMap<Long, Map<String, @Nullable Long>> rows) {
        Model copy() {
            TreeMap<Long, Map<String, @Nullable Long>> copied = new TreeMap<>();
            rows.forEach((key, row) -> copied.put(key, new HashMap<>(row)));
            return new Model(new ArrayList<>(columns), copied);
        }

        String text() {
            StringBuilder text = new StringBuilder();
            rows.forEach((key, row) -> {
                text.append(key);
                columns.forEach(column -> text.append(' ').append(row.get(column)));
                text.append('\n');
            });
            return text.toString();
        }
    }

    private static final class Run {
        private final Random random;
        private SimulatedFileSystem files = new SimulatedFileSystem();
        private final TestStorage storage;
        private TestDatabase db;
        private Model model = new Model(new ArrayList<>(List.of("B")), new TreeMap<>());
        private int lastColumn;

        Run(long seed) {
            random = new Random(seed);
            storage = TestStorage.forSeed(seed);
            db = open();
        }

        private TestDatabase open() {
            return TestDatabase.onFiles(1, files, storage.options(), JobOptions.DEFAULT, name -> false);
        }

        private void perform(String name, Runnable action) {
            Call<?> call = db.scheduler.actor(name).submit(action::run);
            db.scheduler.runUntilIdle();
            call.result();
        }

        void run() {
            perform("index", () -> {
                Transaction transaction = db.begin();
                transaction.execute(
                        "CREATE INDEX",
                        Cancellation.never(),
                        statement -> statement
                                .schema()
                                .indexes()
                                .createIndex(table(transaction), TestDatabase.indexOnB("I", false)));
                transaction.commit();
            });
            for (int i = 0; i < 25; i++) {
                transaction();
                check();
                int chance = random.nextInt(8);
                if (chance == 0) {
                    perform("checkpoint", db.database::checkpoint);
                } else if (chance == 1) {
                    db.close();
                    files = files.crash(random.nextLong());
                    db = open();
                    check();
                }
            }
            db.close();
        }

        private void transaction() {
            Model changed = model.copy();
            boolean commits = random.nextInt(5) > 0;
            perform("transaction", () -> {
                Transaction transaction = db.begin();
                Model[] current = {changed};
                for (int i = random.nextInt(6); i >= 0; i--) {
                    Savepoint savepoint = transaction.savepoint();
                    Model before = current[0].copy();
                    step(transaction, current[0]);
                    if (random.nextInt(4) == 0) {
                        transaction.rollbackTo(savepoint);
                        current[0] = before;
                    }
                    assertEquals(current[0].text(), text(transaction));
                }
                if (commits) {
                    transaction.commit();
                    model = current[0];
                } else {
                    transaction.rollback();
                }
            });
        }

        private void step(Transaction transaction, Model expected) {
            switch (random.nextInt(9)) {
                case 0 -> add(transaction, expected);
                case 1 -> drop(transaction, expected);
                case 2 -> changeType(transaction);
                case 3, 4 -> delete(transaction, expected);
                default -> put(transaction, expected);
            }
        }

        private static TableDef table(Transaction transaction) {
            TableDef table = transaction.view().catalog().table(TestDatabase.T);
            assertNotNull(table);
            return table;
        }

        private static void alter(Transaction transaction, TableAlteration alteration) {
            transaction.execute("ALTER TABLE", Cancellation.never(), statement -> {
                TableDef table = statement.view().catalog().table(TestDatabase.T);
                assertNotNull(table);
                return statement.schema().alterTable(table, alteration);
            });
        }

        private void add(Transaction transaction, Model expected) {
            String name = "C" + ++lastColumn;
            Long missingValue = random.nextInt(3) == 0 ? null : (long) random.nextInt(100);
            alter(
                    transaction,
                    new TableAlteration.AddColumn(new ColumnDef(name, SqlType.INTEGER, true, null), missingValue));
            expected.columns.add(name);
            expected.rows.values().forEach(row -> row.put(name, missingValue));
        }

        /** Drops a random column other than the indexed column B. */
        private void drop(Transaction transaction, Model expected) {
            int position = random.nextInt(expected.columns.size());
            if (!expected.columns.get(position).equals("B")) {
                String name = expected.columns.remove(position);
                alter(transaction, new TableAlteration.DropColumn(position + 1, false));
                expected.rows.values().forEach(row -> row.remove(name));
            }
        }

        /** Switches a column between INTEGER and BIGINT. Narrowing it, or changing a key column, rewrites the table. */
        private void changeType(Transaction transaction) {
            TableDef table = table(transaction);
            int ordinal = random.nextInt(table.columns().size());
            SqlType type =
                    table.columns().get(ordinal).type().equals(SqlType.INTEGER) ? SqlType.BIGINT : SqlType.INTEGER;
            alter(transaction, new TableAlteration.ChangeType(ordinal, type, ZoneOffset.UTC));
        }

        private void put(Transaction transaction, Model expected) {
            long a = random.nextInt(20);
            TableDef table = table(transaction);
            Map<String, @Nullable Long> row = new HashMap<>();
            Object[] values = new Object[expected.columns.size() + 1];
            values[0] = a;
            for (int i = 0; i < expected.columns.size(); i++) {
                Long value = random.nextInt(4) == 0 ? null : (long) random.nextInt(50);
                values[i + 1] = value;
                row.put(expected.columns.get(i), value);
            }
            byte[] bytes = table.layout().encode(values);
            transaction.execute("PUT", Cancellation.never(), statement -> {
                byte[] key = table.keyCodec().encode(a);
                byte[] old = statement.view().table(table).get(key);
                if (old == null) {
                    statement.rows().insert(table, bytes);
                } else {
                    TestRows.update(statement.rows(), table, key, old, bytes);
                }
                return 0;
            });
            expected.rows.put(a, row);
        }

        private void delete(Transaction transaction, Model expected) {
            long a = random.nextInt(20);
            TableDef table = table(transaction);
            transaction.execute("DELETE", Cancellation.never(), statement -> {
                byte[] key = table.keyCodec().encode(a);
                byte[] old = statement.view().table(table).get(key);
                return old != null && TestRows.delete(statement.rows(), table, key, old);
            });
            expected.rows.remove(a);
        }

        private static String text(Transaction transaction) {
            TableDef table = table(transaction);
            TableView view = transaction.view().table(table);
            var rows = view.scan(KeyRange.all(), false);
            StringBuilder text = new StringBuilder();
            while (rows.next()) {
                append(text, table, rows.row());
            }
            return text.toString();
        }

        private static void append(StringBuilder text, TableDef table, byte[] row) {
            Object[] values = table.layout().decode(row);
            text.append(values[0]);
            for (int i = 1; i < values.length; i++) {
                text.append(' ').append(values[i]);
            }
            text.append('\n');
        }

        private void check() {
            db.checkInvariants();
            TableVersion version =
                    db.database.confirmedVersion().table(db.table().id());
            assertNotNull(version);
            StringBuilder text = new StringBuilder();
            Cursor<byte[]> rows = version.rows().cursor(KeyRange.all());
            while (rows.next()) {
                append(text, db.table(), rows.value());
            }
            assertEquals(model.text(), text.toString());
        }
    }

    @Test
    void randomAlterationsMatchModel() {
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                new Run(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }
}
