package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.matrix.ModelVersion.IndexState;
import org.tarndb.txn.view.IndexSearch;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * Checks that compare the database with the model. Every confirmed or prepared version must have the model's rows and
 * the matching index entries up to the build cursor. Index scans must agree with table scans, and read snapshots must
 * never change.
 */
final class ConsistencyChecker {
    private static final long MAX_KEY = 20;

    private record Snapshot(ReadView view, List<String> rows) {}

    private final TestDatabase db;
    private final ModelPipeline pipeline;
    private final TableSetup setup;
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final Map<ModelVersion, DatabaseVersion> checked = new IdentityHashMap<>();
    private boolean duplicateSeen;

    ConsistencyChecker(TestDatabase db, ModelPipeline pipeline, TableSetup setup) {
        this.db = db;
        this.pipeline = pipeline;
        this.setup = setup;
    }

    /** Returns whether two confirmed rows ever had the same key. */
    boolean duplicateSeen() {
        return duplicateSeen;
    }

    void check() {
        duplicateSeen |= !pipeline.confirmed()
                .duplicates(setup.kind(), ModelVersion.Cursor.END)
                .isEmpty();
        List<DatabaseVersion> versions = db.pipeline().openVersions();
        assertEquals(
                pipeline.openVersions().size(),
                versions.size(),
                () -> "open versions; the model has " + pipeline.openVersions());
        for (int i = 0; i < versions.size(); i++) {
            // Versions are immutable, so each is checked once. checkSnapshots() verifies that assumption.
            if (checked.put(pipeline.openVersions().get(i), versions.get(i)) != versions.get(i)) {
                check(pipeline.openVersions().get(i), versions.get(i));
            }
        }
        takeSnapshot();
    }

    private void check(ModelVersion expected, DatabaseVersion version) {
        TableDef table = version.catalog().table(TestDatabase.T);
        TableVersion found = table == null ? null : version.table(table.id());
        assertEquals(expected.hasTable, table != null, () -> "the table in version " + version.csn());
        if (table == null) {
            return;
        }
        assertNotNull(found);
        for (CheckResult result : TableCheck.check(version, table, Cancellation.never())) {
            assertEquals(CheckResult.OK, result.status(), () -> "version " + version.csn() + ": " + result);
        }
        assertEquals(
                expected.rows.values().stream().map(Row::toString).toList(),
                rows(table, found),
                () -> "the rows of version " + version.csn());
        IndexDef index = version.catalog().index(Simulation.INDEX);
        IndexState state =
                index == null ? IndexState.ABSENT : index.isActive() ? IndexState.ACTIVE : IndexState.BUILDING;
        assertEquals(expected.index, state, () -> "the index of version " + version.csn());
        IndexVersion entries = index == null ? null : found.index(index.id());
        if (index != null && entries != null) {
            checkEntries(expected, table, index, entries);
        }
    }

    private static List<String> rows(TableDef table, TableVersion version) {
        return IndexContents.rows(table, version).stream().map(Row::toString).toList();
    }

    private void checkEntries(ModelVersion expected, TableDef table, IndexDef index, IndexVersion version) {
        for (long a = 0; a <= MAX_KEY; a++) {
            assertEquals(
                    expected.cursor.covers(a),
                    version.cursor().covers(table.keyCodec().encode(a)),
                    "the cursor, compared with row " + a + "; the model's is " + expected.cursor);
        }
        assertEquals(
                IndexContents.expected(expected.rows.values(), row -> expected.cursor.covers(row.a), setup.kind()),
                IndexContents.actual(table, index, version),
                "entries must match the rows up to " + expected.cursor);
        Predicate<Row> isWritten = row -> setup.unique()
                && !expected.cursor.isEnd()
                && expected.writtenKeys.contains(row.a)
                && setup.kind().uniqueKey(row) != null;
        assertEquals(
                expected.rows.values().stream().filter(isWritten).count(),
                version.writtenKeys().size(),
                "the number of written keys");
    }

    private void takeSnapshot() {
        ReadView now = db.database.confirmed();
        if (snapshots.isEmpty() || snapshots.get(snapshots.size() - 1).view.csn() != now.csn()) {
            TableDef table = now.catalog().table(TestDatabase.T);
            snapshots.add(new Snapshot(now, table == null ? List.of() : scan(now.table(table), null)));
            check(now);
        }
    }

    private void check(ReadView view) {
        TableDef table = view.catalog().table(TestDatabase.T);
        IndexDef index = view.catalog().index(Simulation.INDEX);
        if (table != null && index != null && index.isActive()) {
            checkScan(view.table(table), index);
        }
    }

    /** Checks that every read snapshot still returns its original rows. */
    void checkSnapshots() {
        for (Snapshot snapshot : snapshots) {
            TableDef table = snapshot.view.catalog().table(TestDatabase.T);
            List<String> rows = table == null ? List.of() : scan(snapshot.view.table(table), null);
            assertEquals(snapshot.rows, rows, "a read snapshot must not change");
            check(snapshot.view);
        }
    }

    private void checkScan(TableView table, IndexDef index) {
        List<Row> rows = new ArrayList<>();
        RowCursor cursor = table.scan(KeyRange.all(), false);
        while (cursor.next()) {
            rows.add(WriterDriver.decode(table.table(), cursor.row()));
        }
        List<String> expected = rows.stream()
                .filter(setup.kind()::contains)
                .sorted(setup.kind().order())
                .map(Row::toString)
                .toList();
        assertEquals(expected, scan(table, index), "index scan must match table scan");
    }

    private static List<String> scan(TableView table, @Nullable IndexDef index) {
        RowCursor cursor = index == null
                ? table.scan(KeyRange.all(), false)
                : index.shape().isInverted()
                        ? table.search(
                                IndexSearch.of(index, 0, KeyQuery.range(KeyRange.all())),
                                false,
                                keys -> fail("few keys need no sort"),
                                () -> {})
                        : table.scan(index, KeyRange.all(), false);
        List<String> rows = new ArrayList<>();
        while (cursor.next()) {
            rows.add(WriterDriver.decode(table.table(), cursor.row()).toString());
        }
        return rows;
    }
}
