package org.tarndb.storage.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;

/** Injects each kind of inconsistency into a table and checks that it is reported. */
class TableCheckTest {
    private static final IndexDef UNIQUE = index(2, "UNIQ", true, IndexState.ACTIVE);
    private static final IndexDef BUILDING = index(3, "BUILDING", false, IndexState.BUILDING);
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName(Catalog.DEFAULT_SCHEMA, "T"))
            .columns(List.of(
                    new ColumnDef("A", SqlType.INTEGER, false, null),
                    new ColumnDef("B", SqlType.INTEGER, true, null),
                    new ColumnDef("C", SqlType.INTEGER, false, null)))
            .primaryKey(List.of(0), "T_PKEY")
            .indexes(List.of(UNIQUE, BUILDING))
            .build();
    private static final IndexEntries ENTRIES = TABLE.entries(UNIQUE);

    private static IndexDef index(long id, String name, boolean unique, IndexState state) {
        return new IndexDef(id, name, 1, List.of(new IndexColumn(1, false, false)), unique, false, state);
    }

    private static byte[] row(long a, @Nullable Long b) {
        return TABLE.layout().encode(new Object[] {a, b, 0L});
    }

    private static byte[] key(long a) {
        return TABLE.keyCodec().encode(a);
    }

    private static byte[] entry(long a, @Nullable Long b) {
        return Objects.requireNonNull(ENTRIES.entry(row(a, b), key(a)));
    }

    /** Returns a table with rows (1, 10), (2, NULL) and (3, NULL). The BUILDING index covers the first two. */
    private static TableVersion validTable() {
        SortedStore rows = SortedStore.empty()
                .put(key(1), row(1, 10L))
                .put(key(2), row(2, null))
                .put(key(3), row(3, null));
        SortedStore upTo2 = SortedStore.empty()
                .put(entry(1, 10L), IndexEntries.NO_VALUE)
                .put(entry(2, null), IndexEntries.NO_VALUE);
        SortedStore all = upTo2.put(entry(3, null), IndexEntries.NO_VALUE);
        return TableVersion.empty()
                .withRows(rows)
                .withIndex(new IndexVersion(2, all, BuildCursor.END))
                .withIndex(new IndexVersion(3, upTo2, BuildCursor.at(key(2))));
    }

    private static List<CheckResult> check(@Nullable TableVersion table) {
        DatabaseVersion version =
                DatabaseVersion.empty().withCatalog(Catalog.empty().withTable(TABLE));
        if (table == null) {
            return TableCheck.check(version, TABLE, Cancellation.never());
        }
        List<CheckResult> results = TableCheck.check(version.withTable(1, table), TABLE, Cancellation.never());
        assertEquals(results, TableCheck.check(version.withTable(1, inRuns(table)), TABLE, Cancellation.never()));
        return results;
    }

    private static TableVersion inRuns(TableVersion table) {
        SimulatedFileSystem files = new SimulatedFileSystem();
        Path directory = Path.of("/db").toAbsolutePath();
        files.createDirectories(directory);
        StoreSpace space = StoreManager.inDirectory(files, new StorageOptions(null, 1, 1), directory, null)
                .diskSpace(null);
        TableVersion copy = table.withRows(space.copy(table.rows(), () -> {}));
        for (IndexVersion index : table.indexes()) {
            copy = copy.withIndex(index.withEntries(space.copy(index.entries(), () -> {})));
        }
        return copy;
    }

    private static void assertProblem(String object, String problem, @Nullable TableVersion table) {
        List<CheckResult> failures =
                check(table).stream().filter(result -> !result.isOk()).toList();
        assertTrue(
                failures.stream()
                        .anyMatch(result -> result.object().endsWith(object)
                                && result.status().contains(problem)),
                failures::toString);
    }

    private static IndexVersion version(TableVersion table, long id) {
        IndexVersion found = table.index(id);
        if (found == null) {
            throw new AssertionError("index " + id);
        }
        return found;
    }

    private static TableVersion withEntries(long id, SortedStore entries) {
        return validTable().withIndex(version(validTable(), id).withEntries(entries));
    }

    @Test
    void acceptsValidTable() {
        List<CheckResult> results = check(validTable());
        assertEquals(3, results.size(), "one result for the rows and one per index");
        assertTrue(results.stream().allMatch(CheckResult::isOk), results::toString);
        assertEquals(3, results.get(0).entries());
        assertEquals(2, results.get(2).entries());
    }

    @Test
    void reportsMissingTrees() {
        assertProblem("T", "no row tree", null);
        assertProblem("UNIQ", "no tree", validTable().withoutIndex(2));
    }

    @Test
    void reportsInvalidRows() {
        assertProblem("T", "layout", validTable().withRows(validTable().rows().put(key(1), new byte[] {9})));
        assertProblem(
                "T",
                "different primary key",
                validTable().withRows(validTable().rows().put(key(1), row(7, 10L))));
        byte[] nullInC = TABLE.layout().encode(new Object[] {1L, 10L, null});
        assertProblem(
                "T",
                "NULL in not-null column \"C\"",
                validTable().withRows(validTable().rows().put(key(1), nullInC)));
    }

    @Test
    void reportsMissingAndOrphanEntries() {
        SortedStore entries = version(validTable(), 2).entries();
        assertProblem("UNIQ", "has no entry", withEntries(2, entries.remove(entry(1, 10L))));
        assertProblem("UNIQ", "4 entries for 3 rows", withEntries(2, entries.put(entry(9, 9L), IndexEntries.NO_VALUE)));
        assertProblem(
                "UNIQ",
                "has no entry",
                withEntries(2, entries.remove(entry(1, 10L)).put(entry(1, 11L), IndexEntries.NO_VALUE)));
    }

    @Test
    void reportsMalformedEntries() {
        SortedStore entries = version(validTable(), 2).entries();
        for (byte[] garbage : new byte[][] {{}, {1}, {1, 2, 3}, {2}, {2, 0}}) {
            assertProblem("UNIQ", "is malformed", withEntries(2, entries.put(garbage, IndexEntries.NO_VALUE)));
        }
    }

    @Test
    void reportsDuplicateKeys() {
        TableVersion table = validTable()
                .withRows(validTable().rows().put(key(4), row(4, 10L)))
                .withIndex(version(validTable(), 2)
                        .withEntries(version(validTable(), 2).entries().put(entry(4, 10L), IndexEntries.NO_VALUE)));
        assertProblem("UNIQ", "duplicate key (B)=(10)", table);
    }

    @Test
    void checksEntriesAgainstBuildCursor() {
        TableVersion table = validTable();
        assertProblem(
                "BUILDING",
                "has no entry",
                table.withIndex(new IndexVersion(3, version(table, 3).entries(), BuildCursor.at(key(3)))));
        assertProblem(
                "BUILDING",
                "2 entries for 1 rows",
                table.withIndex(new IndexVersion(3, version(table, 3).entries(), BuildCursor.at(key(1)))));
        assertProblem(
                "UNIQ",
                "active but incomplete",
                table.withIndex(new IndexVersion(2, version(table, 2).entries(), BuildCursor.at(key(3)))));
    }
}
