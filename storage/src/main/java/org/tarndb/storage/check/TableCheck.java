package org.tarndb.storage.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferenceCodec;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;

/**
 * A consistency check of one table in one database version. It verifies that:
 *
 * <ul>
 *   <li>all trees are structurally valid, and all runs have valid checksums, key order and Bloom filters;
 *   <li>each row is well formed, is stored under its primary key and satisfies NOT NULL constraints;
 *   <li>each row holds the results of the stored functions that its indexes call;
 *   <li>the large values are exactly those that the rows refer to;
 *   <li>each index contains exactly the entries derived from the rows, up to the build cursor during a build;
 *   <li>unique indexes contain no duplicates;
 *   <li>all keys referenced by foreign keys exist.
 * </ul>
 *
 * <p>Versions are immutable, so the check takes no locks.
 */
public final class TableCheck {
    private static final int ROWS_BETWEEN_CHECKS = 1024;
    private static final XXHash64 HASH = XXHashFactory.safeInstance().hash64();

    private final TableDef table;
    private final DatabaseVersion database;
    private final TableVersion version;
    private final Cancellation cancellation;

    private TableCheck(TableDef table, DatabaseVersion database, TableVersion version, Cancellation cancellation) {
        this.table = table;
        this.database = database;
        this.version = version;
        this.cancellation = cancellation;
    }

    /**
     * Checks a table from the version's catalog.
     *
     * @return a result for the rows, then one for each index, then one for each validated foreign key
     */
    public static List<CheckResult> check(DatabaseVersion version, TableDef table, Cancellation cancellation) {
        TableVersion tableVersion = version.table(table.id());
        if (tableVersion == null) {
            return List.of(new CheckResult("table has no row tree", table.name().toString(), 0, ""));
        }
        return new TableCheck(table, version, tableVersion, cancellation).run();
    }

    /** Checks that every row of a table from the version's catalog satisfies a foreign key. */
    public static CheckResult checkForeignKey(DatabaseVersion version, TableDef table, ForeignKeyDef key) {
        SortedStore rows = Objects.requireNonNull(version.table(table.id())).rows(table, key.columns()::contains);
        return ReferenceCheck.check(version, table, rows, key, Cancellation.never());
    }

    private List<CheckResult> run() {
        List<CheckResult> results = new ArrayList<>();
        results.add(reportCorruption(table.name().toString(), "rows", this::checkRows));
        for (IndexEntries index : table.entries()) {
            results.add(reportCorruption(index.index().name(), "index", () -> checkIndex(index)));
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.isValidated()) {
                results.add(reportCorruption(
                        key.name(),
                        "foreign key",
                        () -> ReferenceCheck.check(
                                database, table, version.rows(table, key.columns()::contains), key, cancellation)));
            }
        }
        if (table.partitionBound() != null) {
            results.add(reportCorruption(table.name().toString(), "partition bound", this::checkBound));
        }
        return results;
    }

    private CheckResult checkBound() {
        Problems problems = new Problems();
        long count = 0;
        for (Cursor<byte[]> rows = version.rows().cursor(KeyRange.all()); rows.next(); ) {
            count = countAndCheckCancellation(count);
            byte[] row = rows.value();
            if (table.layout().isWellFormed(row)
                    && !database.catalog()
                            .isInBounds(table, ordinal -> version.largeValues().get(table.layout(), row, ordinal))) {
                problems.add("row " + RowText.key(table, rows.key()) + " belongs in another partition");
            }
        }
        return problems.result(table.name().toString(), count, "partition bound");
    }

    private static CheckResult reportCorruption(String object, String kind, Supplier<CheckResult> check) {
        try {
            return check.get();
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return new CheckResult(e.primaryMessage(), object, 0, kind + "; unreadable");
        }
    }

    private CheckResult checkRows() {
        Problems problems = new Problems();
        checkStructure(version.rows(), null, problems);
        Cursor<byte[]> rows = version.rows().cursor(KeyRange.all());
        Map<Integer, Long> references = new HashMap<>();
        long count = 0;
        while (rows.next()) {
            count = countAndCheckCancellation(count);
            if (!table.layout().isWellFormed(rows.value())) {
                problems.add("row " + RowText.key(table, rows.key()) + " does not match the table's row layout");
            } else if (!checkReferences(rows, references)) {
                problems.add("a large value of row " + RowText.key(table, rows.key()) + " is missing or damaged");
            } else if (table.hasPrimaryKey() && !Arrays.equals(rows.key(), primaryKeyOf(rows.value()))) {
                problems.add("row stored under key " + RowText.key(table, rows.key()) + " has a different primary key");
            } else {
                checkNulls(rows, problems);
            }
        }
        if (count != version.rows().size()) {
            problems.add("expected " + version.rows().size() + " rows, found " + count);
        }
        for (int columnId : version.largeValues().columnIds()) {
            checkLargeValues(version.largeValues().store(columnId), references.getOrDefault(columnId, 0L), problems);
        }
        return problems.result(table.name().toString(), count, "rows");
    }

    private byte[] primaryKeyOf(byte[] row) {
        return table.keyCodec()
                .keyOf(table.layout(), version.largeValues().attach(table, row, table.primaryKey()::contains));
    }

    /** Returns whether the large values of a row are intact, and counts them by column ID. */
    private boolean checkReferences(Cursor<byte[]> row, Map<Integer, Long> counts) {
        boolean intact = true;
        for (LargeValue value : table.layout().largeValues(row.value())) {
            cancellation.throwIfCancelled();
            counts.merge(value.columnId(), 1L, Long::sum);
            intact &= version.largeValues().find(value) != null;
        }
        return intact;
    }

    private void checkLargeValues(SortedStore values, long references, Problems problems) {
        checkStructure(values, null, problems);
        long count = 0;
        for (Cursor<byte[]> cursor = values.uncachedCursor(KeyRange.all()); cursor.next(); count++) {
            cancellation.throwIfCancelled();
        }
        if (count != references || count != values.size()) {
            problems.add("found " + count + " of " + values.size() + " large values for " + references + " references");
        }
    }

    private void checkNulls(Cursor<byte[]> rows, Problems problems) {
        for (int i = 0; i < table.columns().size(); i++) {
            if (!table.columns().get(i).nullable() && table.layout().isNull(rows.value(), i)) {
                problems.add("row " + RowText.key(table, rows.key()) + " has NULL in not-null column \""
                        + table.columns().get(i).name() + "\"");
            }
        }
        for (IndexEntries index : table.filledIndexes()) {
            if (index.followsFills() && index.lacksFill(rows.value())) {
                problems.add("row " + RowText.key(table, rows.key()) + " lacks the values of index \"" + index + "\"");
            }
        }
    }

    private CheckResult checkIndex(IndexEntries index) {
        IndexDef def = index.index();
        IndexVersion indexVersion = version.index(def.id());
        Problems problems = new Problems();
        if (indexVersion == null) {
            problems.add("index has no tree");
            return problems.result(def.name(), 0, "index");
        }
        if (def.isActive() && !indexVersion.isComplete()) {
            problems.add("index is active but incomplete");
        }
        checkStructure(indexVersion.entries(), index.isTask() ? null : index.codec(), problems);
        if (areReadable(index, indexVersion.entries(), problems)) {
            // Looking up each row's entry would read a block per row, so do that only to describe a mismatch.
            try {
                if (!(indexVersion.entries().hasRuns() || index.isInverted()) || !haveSameDigest(index, indexVersion)) {
                    compare(index, indexVersion, problems);
                }
            } catch (TarnException e) {
                if (!index.isEvaluationError(e) && e.code() != ErrorCode.EXTERNAL_ROUTINE_FAILED) {
                    throw e;
                }
                problems.add("could not evaluate index expression: " + e.primaryMessage());
            }
            if (def.unique()) {
                findDuplicates(index, indexVersion.entries(), problems);
            }
        }
        String kind = index.isTask()
                ? "task of a job"
                : (def.unique() ? "unique index" : "index") + (def.isActive() ? "" : ", being built");
        return problems.result(def.name(), indexVersion.entries().size(), kind);
    }

    /** Returns whether every entry can be split into an index key and a row key, as the other checks require. */
    private boolean areReadable(IndexEntries index, SortedStore entries, Problems problems) {
        Cursor<byte[]> cursor = entries.cursor(KeyRange.all());
        long count = 0;
        while (cursor.next()) {
            count = countAndCheckCancellation(count);
            if (!isReadable(index, cursor.key())) {
                problems.add("entry " + HexFormat.of().formatHex(cursor.key()) + " is malformed");
                return false;
            }
        }
        if (count != entries.size()) {
            problems.add("expected " + entries.size() + " entries, found " + count);
        }
        return true;
    }

    /** Compares order-independent sums of 64-bit hashes of the expected and the actual entries. */
    private boolean haveSameDigest(IndexEntries index, IndexVersion indexVersion) {
        long difference = 0;
        long count = 0;
        Cursor<byte[]> rows = version.rows().cursor(KeyRange.all());
        while (rows.next() && indexVersion.cursor().covers(rows.key())) {
            count = countAndCheckCancellation(count);
            if (!table.layout().isWellFormed(rows.value())) {
                return false;
            }
            byte[] row = version.largeValues().attach(index, rows.value());
            KeyDictionary keys = index.keys(row);
            for (int i = 0; i < keys.size(); i++) {
                difference += hash(index.entryOf(keys.get(i), rows.key()), index.value(row, rows.key()));
            }
        }
        for (Cursor<byte[]> entries = indexVersion.entries().cursor(KeyRange.all()); entries.next(); ) {
            count = countAndCheckCancellation(count);
            difference -= hash(entries.key(), entries.value());
        }
        return difference == 0;
    }

    private static long hash(byte[] key, byte[] value) {
        return HASH.hash(key, 0, key.length, HASH.hash(value, 0, value.length, 0));
    }

    private boolean isReadable(IndexEntries index, byte[] entry) {
        try {
            byte[] rowKey = index.rowKey(entry);
            return !index.endsWithRowKey() || table.keyCodec().length(rowKey) == rowKey.length;
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            return false; // The entry is truncated.
        }
    }

    private void compare(IndexEntries index, IndexVersion indexVersion, Problems problems) {
        Cursor<byte[]> rows = version.rows().cursor(KeyRange.all());
        long expected = 0;
        long count = 0;
        while (rows.next()) {
            count = countAndCheckCancellation(count);
            if (!indexVersion.cursor().covers(rows.key())) {
                continue;
            }
            if (!table.layout().isWellFormed(rows.value())) {
                expected++;
                continue; // Already reported by checkRows().
            }
            KeyDictionary keys = index.keys(version.largeValues().attach(index, rows.value()));
            for (int i = 0; i < keys.size(); i++) {
                byte[] entry = index.entryOf(keys.get(i), rows.key());
                expected++;
                compare(index, rows, indexVersion.entries().get(entry), problems);
            }
        }
        if (indexVersion.entries().size() != expected) {
            problems.add("index has " + indexVersion.entries().size() + " entries for " + expected + " rows");
            findOrphanEntries(index, indexVersion, problems);
        }
    }

    private void compare(IndexEntries index, Cursor<byte[]> row, byte @Nullable [] value, Problems problems) {
        if (value == null) {
            problems.add("row " + RowText.key(table, row.key()) + " has no entry");
        } else if (!Arrays.equals(value, index.value(version.largeValues().attach(index, row.value()), row.key()))) {
            problems.add(
                    "included values in the entry of row " + RowText.key(table, row.key()) + " do not match the row");
        }
    }

    private void findOrphanEntries(IndexEntries index, IndexVersion indexVersion, Problems problems) {
        Cursor<byte[]> entries = indexVersion.entries().cursor(KeyRange.all());
        while (index.endsWithRowKey() && entries.next()) {
            cancellation.throwIfCancelled();
            byte[] rowKey = index.rowKey(entries);
            byte[] row = version.rows().get(rowKey);
            if (row == null
                    || !indexVersion.cursor().covers(rowKey)
                    || !table.layout().isWellFormed(row)
                    || !index.keys(version.largeValues().attach(index, row))
                            .contains(Arrays.copyOf(entries.key(), index.keyLength(entries.key())))) {
                problems.add("entry " + index.describe(entries.key()) + " of row " + RowText.key(table, rowKey)
                        + " has no matching row");
            }
        }
    }

    private void findDuplicates(IndexEntries index, SortedStore entries, Problems problems) {
        Cursor<byte[]> cursor = entries.cursor(KeyRange.all());
        byte[] last = null;
        while (cursor.next()) {
            cancellation.throwIfCancelled();
            byte[] key = Arrays.copyOf(cursor.key(), index.keyLength(cursor.key()));
            if (last != null && index.conflict(last, key)) {
                problems.add((index.index().shape().excludesOverlaps()
                                ? "overlapping key "
                                : index.hasUnequalConflicts() ? "conflicting key " : "duplicate key ")
                        + index.describe(key));
            }
            last = index.representative(last, key);
        }
    }

    private void checkStructure(SortedStore store, @Nullable KeyCodec indexKey, Problems problems) {
        store.runs().forEach(run -> run.verify(indexKey, cancellation::throwIfCancelled));
        String problem = store.firstProblem();
        if (problem != null) {
            problems.add("invalid tree structure: " + problem);
        }
    }

    private long countAndCheckCancellation(long count) {
        if (count % ROWS_BETWEEN_CHECKS == 0) {
            cancellation.throwIfCancelled();
        }
        return count + 1;
    }

    /** A collector that counts problems and keeps the first message. */
    private static final class Problems {
        private @Nullable String first;
        private long count;

        void add(String problem) {
            if (first == null) {
                first = problem;
            }
            count++;
        }

        CheckResult result(String object, long entries, String kind) {
            return first == null
                    ? new CheckResult(CheckResult.OK, object, entries, kind)
                    : new CheckResult(first, object, entries, kind + "; " + count + " problems");
        }
    }

    /** A check that every key referenced through a foreign key exists. */
    private static final class ReferenceCheck {

        private final TableDef table;
        private final ForeignKeyDef key;
        private final TableDef referenced;
        private final ReferenceCodec codec;
        private final DatabaseVersion version;

        private ReferenceCheck(
                TableDef table,
                ForeignKeyDef key,
                TableDef referenced,
                KeyCodec referencedCodec,
                DatabaseVersion version) {
            this.table = table;
            this.key = key;
            this.referenced = referenced;
            this.version = version;
            this.codec = new ReferenceCodec(table, key, referencedCodec);
        }

        static CheckResult check(
                DatabaseVersion version,
                TableDef table,
                SortedStore rows,
                ForeignKeyDef key,
                Cancellation cancellation) {
            TableDef referenced = version.catalog().table(key.referencedTableId());
            TableVersion referencedVersion = version.table(key.referencedTableId());
            if (referenced == null || referencedVersion == null) {
                return new CheckResult("referenced table does not exist", key.name(), 0, "foreign key");
            }
            if (key.referencesPrimaryKey()) {
                return new ReferenceCheck(table, key, referenced, referenced.keyCodec(), version)
                        .run(rows, cancellation);
            }
            IndexDef index = referenced.index(key.referencedIndexId());
            IndexVersion entries = referencedVersion.index(key.referencedIndexId());
            if (index == null || entries == null || !index.unique() || !index.isActive()) {
                return new CheckResult("referenced unique index does not exist", key.name(), 0, "foreign key");
            }
            if (!entries.isComplete()) {
                return new CheckResult(
                        CheckResult.OK, key.name(), 0, "foreign key, skipped while its index is being built");
            }
            return new ReferenceCheck(table, key, referenced, referenced.indexCodec(index), version)
                    .run(rows, cancellation);
        }

        private boolean exists(byte[] referencedKey) {
            Partitions.UniqueKey found = Partitions.UniqueKey.of(referenced, key.referencedIndexId(), referencedKey)
                    .inPartition(id -> version.catalog());
            TableVersion data =
                    Objects.requireNonNull(version.table(found.table().id()));
            IndexVersion entries = found.index() == null
                    ? null
                    : Objects.requireNonNull(data.index(found.index().index().id()));
            return (entries != null && !entries.isComplete())
                    || (entries == null ? data.rows() : entries.entries())
                            .cursor(KeyRange.prefix(found.key()))
                            .next();
        }

        private CheckResult run(SortedStore rows, Cancellation cancellation) {
            Problems problems = new Problems();
            Cursor<byte[]> cursor = rows.cursor(KeyRange.all());
            long references = 0;
            for (long count = 0; cursor.next(); count++) {
                if (count % ROWS_BETWEEN_CHECKS == 0) {
                    cancellation.throwIfCancelled();
                }
                if (table.layout().isWellFormed(LargeValue.detachAll(cursor.value()))
                        && !codec.hasNull(cursor.value())) {
                    references++;
                    byte[] referencedKey = codec.keyOf(cursor.value());
                    if (referencedKey == null || !exists(referencedKey)) {
                        problems.add((referencedKey == null ? "key" : "key " + codec.describe(referencedKey))
                                + " of row "
                                + RowText.key(table, cursor.key()) + " is not present in table \"" + referenced.name()
                                + "\"");
                    }
                }
            }
            return problems.result(key.name(), references, "foreign key");
        }
    }
}
