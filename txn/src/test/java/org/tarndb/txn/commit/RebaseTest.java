package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.WriteSet;

/** Verifies that rebasing changes onto a tip is equivalent to applying them to that tip. */
class RebaseTest {
    private static final int SEEDS = 60 * Sweep.BUDGET;
    private static final int KEYS = 400;
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "t"))
            .columns(List.of(
                    new ColumnDef("a", SqlType.INTEGER, false, null), new ColumnDef("b", SqlType.INTEGER, true, null)))
            .primaryKey(List.of(0), "t_pkey")
            .indexes(List.of(index(2, "plain", false), index(3, "uniq", true)))
            .build();

    private static IndexDef index(long id, String name, boolean unique) {
        return new IndexDef(id, name, 1, List.of(new IndexColumn(1, false, false)), unique, false, IndexState.ACTIVE);
    }

    private static byte[] row(long a, @Nullable Long b) {
        return TABLE.layout().encode(new Object[] {a, b});
    }

    private static WriteSet put(WriteSet writeSet, long a, @Nullable Long b) {
        return writeSet.edit(1).put(TABLE.keyCodec().encode(a), null, row(a, b)).build();
    }

    private static DatabaseVersion empty() {
        return ChangeApplier.apply(DatabaseVersion.empty(), Changes.ofCatalog(new CatalogChange.CreateTable(TABLE)));
    }

    private static DatabaseVersion apply(DatabaseVersion version, WriteSet writeSet) {
        return ChangeApplier.apply(version, Changes.ofRows(writeSet));
    }

    /** Returns random changes to even or odd keys. Write sets of different parity share no row or unique key. */
    private static WriteSet randomWriteSet(Random random, int parity, int changes) {
        WriteSet writeSet = WriteSet.EMPTY;
        for (int i = 0; i < changes; i++) {
            long a = 2L * random.nextInt(KEYS) + parity;
            writeSet = random.nextInt(4) == 0
                    ? writeSet.edit(1)
                            .put(TABLE.keyCodec().encode(a), null, WriteSet.DELETED)
                            .build()
                    : put(writeSet, a, random.nextInt(5) == 0 ? null : a + 2L * KEYS * random.nextInt(3));
        }
        return writeSet;
    }

    @Test
    void matchesApplyingToNewerTip() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            DatabaseVersion base =
                    apply(apply(empty(), randomWriteSet(random, 0, 200)), randomWriteSet(random, 1, 200));
            WriteSet own = randomWriteSet(random, 0, 1 + random.nextInt(100));
            DatabaseVersion applied = apply(base, own);
            DatabaseVersion tip = apply(base, randomWriteSet(random, 1, random.nextInt(50)));
            DatabaseVersion rebased = Rebase.onto(base, applied, tip, Changes.ofRows(own), 1_000);
            assertNotNull(rebased, "seed " + seed);
            assertEquals(contents(apply(tip, own)), contents(rebased), "seed " + seed);
            assertTrue(
                    TableCheck.check(rebased, TABLE, Cancellation.never()).stream()
                            .allMatch(result -> result.isOk()),
                    "seed " + seed);
        }
    }

    /** A job fills rows without locking them. */
    @Test
    void keepsOwnRowThatWasFilledMeanwhile() {
        DatabaseVersion base = apply(empty(), put(put(WriteSet.EMPTY, 1, 1L), 2, 2L));
        WriteSet own = put(WriteSet.EMPTY, 1, 5L);
        WriteSet fills = WriteSet.EMPTY;
        for (long a = 1; a <= 2; a++) {
            fills = fills.edit(1)
                    .put(TABLE.keyCodec().encode(a), null, RowLayout.withFill(row(a, a), 9, new byte[] {1}))
                    .build();
        }
        DatabaseVersion tip = apply(base, fills);

        DatabaseVersion rebased = Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 1_000);

        assertNotNull(rebased);
        assertEquals(contents(apply(tip, own)), contents(rebased));
    }

    /** A cascading rollback moves the tip backward. */
    @Test
    void matchesApplyingToOlderTip() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            DatabaseVersion tip = apply(empty(), randomWriteSet(random, 0, 200));
            DatabaseVersion base = apply(tip, randomWriteSet(random, 1, 50));
            WriteSet own = randomWriteSet(random, 0, 50);
            DatabaseVersion rebased = Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 1_000);
            assertNotNull(rebased);
            assertEquals(contents(apply(tip, own)), contents(rebased), "seed " + seed);
        }
    }

    @Test
    void givesUpWhenBudgetIsExceeded() {
        DatabaseVersion base = empty();
        WriteSet own = put(WriteSet.EMPTY, 1, 1L);
        WriteSet others = WriteSet.EMPTY;
        for (long a = 10; a < 20; a++) {
            others = put(others, a, a);
        }
        DatabaseVersion tip = apply(base, others);
        assertNull(Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 29));
        assertNotNull(Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 30), "10 rows, 20 entries");
    }

    /** This happens when both statements ran before the index existed and so took no key locks. */
    @Test
    void givesUpOnConcurrentDuplicateKey() {
        DatabaseVersion base = empty();
        WriteSet own = put(WriteSet.EMPTY, 1, 7L);
        DatabaseVersion tip = apply(base, put(WriteSet.EMPTY, 2, 7L));
        assertNull(Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 1_000));
    }

    @Test
    void givesUpWhenIndexIsAddedOrCursorMoves() {
        DatabaseVersion base = empty();
        WriteSet own = put(WriteSet.EMPTY, 1, 7L);
        IndexDef late = new IndexDef(
                9, "late", 1, List.of(new IndexColumn(1, false, false)), false, false, IndexState.BUILDING);
        DatabaseVersion registered = ChangeApplier.apply(base, Changes.ofCatalog(new CatalogChange.CreateIndex(late)));
        assertNull(Rebase.onto(base, apply(base, own), registered, Changes.ofRows(own), 1_000));
        TableVersion table = registered.table(1);
        assertNotNull(table);
        DatabaseVersion stepped = registered.withTable(1, table.withIndex(IndexVersion.empty(9)));
        assertNull(Rebase.onto(registered, apply(registered, own), stepped, Changes.ofRows(own), 1_000));
    }

    @Test
    void givesUpWhenCentroidsChange() {
        IndexDef index = index(9, "trainable", false);
        index = index.withShape(index.shape().withMethod(IndexMethod.BTREE, false, List.of("fillfactor=90")));
        DatabaseVersion base = ChangeApplier.apply(empty(), Changes.ofCatalog(new CatalogChange.CreateIndex(index)));
        DatabaseVersion tip = ChangeApplier.apply(base, Changes.ofCatalog(new CatalogChange.Reindex(1, 9, "other")));
        WriteSet own = put(WriteSet.EMPTY, 1, 7L);
        assertNull(Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 1_000));
    }

    /** The old and new trees share no nodes, so the budget would not bound the cost of comparing them. */
    @Test
    void givesUpWhenIndexTreeIsReplaced() {
        IndexShape shape = new IndexShape(List.of(new IndexColumn(1, false, false)), false);
        IndexDef replacement = new IndexDef(9, "plain", 1, shape, false, IndexState.BUILDING, new TreeMap<>(), 2);
        DatabaseVersion base = ChangeApplier.apply(
                apply(empty(), put(WriteSet.EMPTY, 2, 5L)),
                Changes.ofCatalog(new CatalogChange.CreateIndex(replacement)));
        DatabaseVersion tip =
                ChangeApplier.apply(base, Changes.ofCatalog(new CatalogChange.ActivateIndex(replacement)));
        WriteSet own = put(WriteSet.EMPTY, 1, 7L);
        assertNull(Rebase.onto(base, apply(base, own), tip, Changes.ofRows(own), 1_000));
        assertNull(
                Rebase.onto(tip, apply(tip, own), base, Changes.ofRows(own), 1_000),
                "must also give up when the replacement is rolled back");
    }

    /** This happens when both statements ran before the index was registered and so took no key locks. */
    @Test
    void rejectsDuplicateBeyondBuildCursor() {
        IndexDef late =
                new IndexDef(9, "late", 1, List.of(new IndexColumn(1, false, false)), true, false, IndexState.BUILDING);
        DatabaseVersion base = ChangeApplier.apply(empty(), Changes.ofCatalog(new CatalogChange.CreateIndex(late)));
        WriteSet own = put(put(WriteSet.EMPTY, 1, 7L), 3, 8L);
        DatabaseVersion applied = apply(base, own);
        DatabaseVersion tip = apply(base, put(WriteSet.EMPTY, 2, 7L));
        assertNull(Rebase.onto(base, applied, tip, Changes.ofRows(own), 1_000));
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                assertThrows(TarnException.class, () -> apply(tip, own)).code());
        assertNotNull(Rebase.onto(base, applied, apply(base, put(WriteSet.EMPTY, 2, 9L)), Changes.ofRows(own), 1_000));
    }

    private static List<TreeSet<String>> contents(DatabaseVersion version) {
        TableVersion table = version.table(1);
        assertNotNull(table);
        List<TreeSet<String>> contents = new ArrayList<>();
        contents.add(entries(table.rows()));
        table.indexes().forEach(index -> contents.add(entries(index.entries())));
        return contents;
    }

    private static TreeSet<String> entries(SortedStore tree) {
        TreeSet<String> entries = new TreeSet<>();
        Cursor<byte[]> cursor = tree.cursor(KeyRange.all());
        while (cursor.next()) {
            entries.add(HexFormat.of().formatHex(cursor.key()) + "="
                    + HexFormat.of().formatHex(cursor.value()));
        }
        return entries;
    }
}
