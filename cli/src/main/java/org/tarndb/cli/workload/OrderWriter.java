package org.tarndb.cli.workload;

import io.trino.tpch.Order;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.Commands;

/**
 * A writer that inserts, updates and deletes random orders in auto-commit mode and occasionally inserts a duplicate.
 *
 * <p>Every tenth generated row is read-only, so its key and reference are always available for duplicating. The other
 * rows are partitioned among the writers, so each writer knows the current state of its rows. One thread at a time may
 * use a writer; any thread may call {@link #setUniqueIndexState}.
 */
final class OrderWriter implements AutoCloseable {
    /** The state of the unique index on {@code o_reference}, which determines the expected outcome of a duplicate. */
    enum UniqueIndexState {
        /** The database must accept duplicates. The writer rolls them back. */
        ABSENT,
        /** The database rejects most duplicates. The writer rolls back the others. */
        BUILDING,
        /** The writer commits the duplicates that the database accepts, so the build must fail. */
        EXPECTED_TO_FAIL,
        /** The database must reject all duplicates. */
        ACTIVE
    }

    /** Statements that return the number of affected orders. */
    private interface Write {
        int run() throws SQLException;
    }

    static final int READ_ONLY_INTERVAL = 10;
    private static final String UNDEFINED_COLUMN = "42703";
    private static final int MAX_PRICE_CENTS = 50_000_000;

    /** The key slot for rows with a duplicate reference. Regular writes use slots 0 and 1. See {@link Orders}. */
    private static final int DUPLICATE_SLOT = 2;

    private final int id;
    private final WorkloadOptions options;
    private final Target target;
    private final Ledger ledger;
    private final boolean rollbacksExpected;
    private Connection connection;
    private final SplittableRandom random;
    private final Order template;
    private final List<Long> committedDuplicates = new ArrayList<>();
    private volatile UniqueIndexState uniqueIndexState = UniqueIndexState.ABSENT;
    private long nextReferenceSeed;

    /** Whether the writer has switched to the statements for the split table, as a new version of an application would. */
    private boolean split;

    OrderWriter(int id, WorkloadOptions options, Target target, Ledger ledger, boolean rollbacksExpected)
            throws SQLException {
        this.id = id;
        this.options = options;
        this.target = target;
        this.ledger = ledger;
        this.rollbacksExpected = rollbacksExpected;
        connection = target.connect();
        random = new SplittableRandom(id);
        template = ledger.orders().template();
        // Each writer has a separate range of seeds, above the keys that seed the generated references.
        nextReferenceSeed = (id + 1L) << 48;
    }

    /** Opens a new connection after {@link #close}. */
    void reconnect() throws SQLException {
        connection = target.connect();
    }

    void setUniqueIndexState(UniqueIndexState state) {
        uniqueIndexState = state;
    }

    /** Writes until {@code stop} is released or a write fails unexpectedly. Duplicates are not timed. */
    void run(WriteStatistics statistics, CountDownLatch stop) {
        Schedule schedule = new Schedule(options.rate, System.nanoTime());
        // Start with one duplicate of each kind, so that even the shortest run covers both.
        double duplicatesDue = options.duplicateFraction() > 0 ? 2 : 0;
        long duplicateCount = 0;
        try {
            while (true) {
                long scheduledNanos = schedule.next(System.nanoTime());
                if (stop.await(scheduledNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    break;
                }
                duplicatesDue += options.duplicateFraction();
                try {
                    if (duplicatesDue >= 1) {
                        duplicatesDue--;
                        if (duplicateCount++ % 2 == 0) {
                            insertDuplicateKey(statistics);
                        } else {
                            insertDuplicateReference(statistics);
                        }
                    } else {
                        writeRandomOrder();
                        statistics.latencies.record(scheduledNanos, System.nanoTime());
                    }
                } catch (SQLException e) {
                    if (!rollbacksExpected || !Target.isRollback(e)) {
                        throw e;
                    }
                    statistics.rollbacks.increment();
                }
            }
            statistics.overdue.add(schedule.backlog(System.nanoTime()));
        } catch (SQLException | IOException | InterruptedException | RuntimeException | Error e) {
            statistics.errors.add("writer " + id + " failed: " + Commands.describe(e));
        }
    }

    /** Inserts, updates or deletes one row. The three are about equally likely, so the table keeps its size. */
    private void writeRandomOrder() throws SQLException, IOException {
        long key;
        boolean delete;
        do {
            key = randomOwnKey(random.nextInt(2));
            delete = random.nextBoolean();
        } while (delete && ledger.get(key) == null);
        if (!ledger.tryUse(key)) {
            return;
        }
        OrderValues old = ledger.get(key);
        int lineItems = old != null ? old.lineItems() : ledger.orders().hasLineItems() ? 1 : 0;
        write(key, delete ? null : randomValues(nextReferenceSeed++, lineItems));
    }

    /** Sets a row to the values, or deletes it if they are null, and records the outcome in the ledger. */
    private void write(long key, @Nullable OrderValues values) throws SQLException, IOException {
        ledger.begin(key, values);
        int updateCount;
        try {
            if (values == null) {
                updateCount = delete(key);
            } else if (ledger.get(key) != null) {
                updateCount = inCurrentSchema(
                        () -> split ? inTransaction(() -> updateSplit(key, values)) : update(key, values));
            } else {
                updateCount = inCurrentSchema(() -> values.lineItems() == 0
                        ? insert(key, values)
                        : inTransaction(() -> insertWithLineItem(key, values)));
            }
        } catch (SQLException e) {
            if (Target.isRollback(e) || target.uniqueViolation().test(e)) {
                ledger.abort(key);
            }
            throw e;
        }
        if (updateCount != 1) {
            throw new IllegalStateException("write to order " + key + " affected " + updateCount + " rows");
        }
        ledger.commit(key);
    }

    private void insertDuplicateKey(WriteStatistics statistics) throws SQLException {
        long key = randomReadOnlyKey();
        if (tryInsertAndRollBack(key, randomValues(nextReferenceSeed++, 0), statistics)) {
            throw new IllegalStateException("duplicate primary key " + key + " was accepted");
        }
    }

    private void insertDuplicateReference(WriteStatistics statistics) throws SQLException, IOException {
        UniqueIndexState state = uniqueIndexState;
        long originalKey = randomReadOnlyKey();
        long key = randomOwnKey(DUPLICATE_SLOT);
        OrderValues duplicate = randomValues(originalKey, 0);
        if (state == UniqueIndexState.EXPECTED_TO_FAIL) {
            commitDuplicate(key, duplicate, statistics);
        } else if (tryInsertAndRollBack(key, duplicate, statistics)) {
            if (state == UniqueIndexState.ACTIVE) {
                throw new IllegalStateException("unique index accepted a duplicate of order " + originalKey);
            }
        } else if (state == UniqueIndexState.ABSENT && uniqueIndexState == UniqueIndexState.ABSENT) {
            throw new IllegalStateException("duplicate reference was rejected without a unique index");
        }
    }

    /** Returns true if the database accepts the insert, or false if it reports a unique violation. */
    private boolean tryInsertAndRollBack(long key, OrderValues values, WriteStatistics statistics) throws SQLException {
        connection.setAutoCommit(false);
        try {
            inCurrentSchema(() -> insert(key, values));
            statistics.duplicatesRolledBack.increment();
            return true;
        } catch (SQLException e) {
            countRejectionOrThrow(e, statistics);
            return false;
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    private void commitDuplicate(long key, OrderValues values, WriteStatistics statistics)
            throws SQLException, IOException {
        if (ledger.get(key) != null) {
            return;
        }
        try {
            write(key, values);
            committedDuplicates.add(key);
            statistics.duplicatesCommitted.increment();
        } catch (SQLException e) {
            countRejectionOrThrow(e, statistics);
        }
    }

    private void countRejectionOrThrow(SQLException error, WriteStatistics statistics) throws SQLException {
        if (!target.uniqueViolation().test(error)) {
            throw error;
        }
        statistics.duplicatesRejected.increment();
    }

    void deleteCommittedDuplicates() throws SQLException, IOException {
        for (long key : committedDuplicates) {
            write(key, null);
        }
        committedDuplicates.clear();
    }

    long randomReadOnlyKey() {
        return Orders.key(
                READ_ONLY_INTERVAL * (1L + random.nextInt(ledger.orders().count() / READ_ONLY_INTERVAL)), 0);
    }

    /** Returns a key in this writer's partition. The writable rows are assigned to writers round-robin. */
    long randomOwnKey(int slot) {
        int rows = ledger.orders().count();
        int writableRows = rows - rows / READ_ONLY_INTERVAL;
        long writableIndex = id + options.writers * random.nextLong(writableRows / options.writers);
        long readOnlyRowsBefore = writableIndex / (READ_ONLY_INTERVAL - 1);
        return Orders.key(1 + writableIndex + readOnlyRowsBefore, slot);
    }

    private OrderValues randomValues(long referenceSeed, int lineItems) {
        return new OrderValues(
                Orders.reference(referenceSeed),
                1L + random.nextInt(ledger.orders().customerCount()),
                random.nextBoolean() ? OrderValues.OPEN : OrderValues.FULFILLED,
                1L + random.nextInt(MAX_PRICE_CENTS),
                lineItems);
    }

    /** Runs a write, and repeats it for the split table if the migration has just committed. */
    private int inCurrentSchema(Write write) throws SQLException {
        try {
            return write.run();
        } catch (SQLException e) {
            if (split || !ledger.orders().hasLineItems() || !UNDEFINED_COLUMN.equals(e.getSQLState())) {
                throw e;
            }
            split = true;
            return write.run();
        }
    }

    private int inTransaction(Write write) throws SQLException {
        connection.setAutoCommit(false);
        try {
            int updateCount = write.run();
            connection.commit();
            return updateCount;
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    private int insert(long key, OrderValues values) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(Orders.insertSql(target, split))) {
            Orders.bind(insert, key, values, template);
            if (split) {
                insert.setInt(4, values.lineItems());
            }
            return insert.executeUpdate();
        }
    }

    private int insertWithLineItem(long key, OrderValues values) throws SQLException {
        int updateCount = insert(key, values);
        try (PreparedStatement line = connection.prepareStatement(Orders.INSERT_LINE_ITEM)) {
            Orders.bindLineItem(line, key, 1, 1, 1);
            line.executeUpdate();
        }
        if (split) {
            execute("INSERT INTO " + Orders.STATUS_TABLE + " VALUES (?, ?)", key, String.valueOf(values.status()));
        }
        return updateCount;
    }

    private int updateSplit(long key, OrderValues values) throws SQLException {
        int updateCount = execute(
                "UPDATE " + target.table()
                        + " SET o_reference = ?, o_custkey = ?, o_totalprice = ? WHERE o_orderkey = ?",
                values.reference(),
                values.customer(),
                BigDecimal.valueOf(values.priceCents(), 2),
                key);
        return updateCount
                * execute(
                        "UPDATE " + Orders.STATUS_TABLE + " SET o_orderstatus = ? WHERE o_orderkey = ?",
                        String.valueOf(values.status()),
                        key);
    }

    private int execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.executeUpdate();
        }
    }

    private int update(long key, OrderValues values) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("UPDATE " + target.table()
                + " SET o_reference = ?, o_custkey = ?, o_orderstatus = ?, o_totalprice = ? WHERE o_orderkey = ?")) {
            update.setString(1, values.reference());
            update.setLong(2, values.customer());
            update.setString(3, String.valueOf(values.status()));
            update.setBigDecimal(4, BigDecimal.valueOf(values.priceCents(), 2));
            update.setLong(5, key);
            return update.executeUpdate();
        }
    }

    private int delete(long key) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement("DELETE FROM " + target.table() + " WHERE o_orderkey = ?")) {
            delete.setLong(1, key);
            return delete.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
