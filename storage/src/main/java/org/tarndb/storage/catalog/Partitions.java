package org.tarndb.storage.catalog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyPrefix;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.type.Collation;

/**
 * The direct partitions of one definition of a table, searchable by key. Methods return table IDs, because the
 * definitions of the partitions can change independently. Thread-safe.
 */
public final class Partitions {
    /** The ID that stands for no partition. */
    public static final long NONE = 0;

    // The marker that precedes every value in a nullable key part, and the next one.
    private static final byte FIRST_VALUE = 1;
    private static final byte AFTER_VALUES = 2;

    /** The values of a row of some table in a partition tree, by ordinal. */
    public interface Row extends IntFunction<@Nullable Object> {}

    /** A complete key of a unique index, or of the primary key if the index is null. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    public record UniqueKey(TableDef table, @Nullable IndexEntries index, byte[] key) {
        public static UniqueKey of(TableDef table, long indexId, byte[] key) {
            IndexDef index = table.index(indexId);
            return new UniqueKey(table, index == null ? null : table.entries(index), key);
        }

        private KeyCodec codec() {
            return index == null ? table.keyCodec() : index.codec();
        }

        /**
         * Returns the same key in the leaf partition that would hold its row, or this key if there is no such
         * partition.
         *
         * @param catalogs returns the catalog in which to look up the table with an ID
         */
        public UniqueKey inPartition(LongFunction<Catalog> catalogs) {
            if (!table.isPartitioned()) {
                return this;
            }
            @Nullable Object[] values = codec().decode(key);
            List<Integer> columns =
                    index == null ? table.primaryKey() : index.index().shape().ordinals();
            TableDef leaf = route(table, ordinal -> values[columns.indexOf(ordinal)], catalogs);
            if (leaf.isPartitioned()) {
                return this;
            }
            if (index == null) {
                return new UniqueKey(leaf, null, key);
            }
            // The copy of an index may have another sort order.
            long indexId = copyIn(leaf, index.index().id(), catalogs.apply(leaf.id()));
            return of(leaf, indexId, of(leaf, indexId, key).codec().encode(values));
        }

        private long copyIn(TableDef level, long indexId, Catalog catalog) {
            return level.id() == table.id()
                    ? indexId
                    : level.inheritedPart(copyIn(Objects.requireNonNull(catalog.parentOf(level)), indexId, catalog));
        }
    }

    private static final class Range {
        final byte[] from;
        final byte[] to;
        final long id;

        Range(byte[] from, byte[] to, long id) {
            this.from = from;
            this.to = to;
            this.id = id;
        }
    }

    private final PartitionKey.Strategy strategy;
    private final TableDef keyTable;
    private final IndexEntries key;
    private final List<Integer> inputs;
    private final Range[] ranges;
    /** The abbreviated ends of the ranges, which a search reads without following references. */
    private final long[] ends;

    /** The hash partitions by modulus and remainder. */
    private final SortedMap<Integer, SortedMap<Integer, Long>> hashed = new TreeMap<>();

    private final long defaultId;
    private final List<Long> ids;
    private final boolean isInterleaved;

    /** A collation of another version, or null. The bounds then have no order, but the table can still be dumped. */
    private final @Nullable Collation outdated;

    // The state of estimateRows. A race only makes the estimate older or repeats it.
    private volatile long estimatedRows;
    private int estimatesLeft;

    Partitions(TableDef table, List<TableDef> partitions) {
        PartitionKey definition = Objects.requireNonNull(table.partitionKey());
        this.strategy = definition.strategy();
        this.inputs = definition.inputs(table);
        this.keyTable = table.rowsOnly(table.id()).toBuilder()
                .primaryKey(List.of(), "")
                .icuLocale(table.icuLocale())
                .indexes(List.of(
                        new IndexDef(-1, "partition key", table.id(), definition.shape(), false, IndexState.ACTIVE)))
                .build();
        this.key = keyTable.entries().get(0);
        this.outdated = IntStream.range(0, key.codec().parts())
                .boxed()
                .flatMap(part -> key.codec().part(part).type().withNestedTypes())
                .map(Collation::of)
                .filter(Collation::isOutdated)
                .findFirst()
                .orElse(null);
        List<Range> all = new ArrayList<>();
        Set<Long> ordered = new LinkedHashSet<>();
        long fallback = NONE;
        for (TableDef partition : partitions) {
            PartitionBound bound = Objects.requireNonNull(partition.partitionBound());
            if (outdated == null) {
                all.addAll(rangesOf(bound, partition.id()));
            } else if (!bound.isDefault()) {
                ordered.add(partition.id());
            }
            if (bound.modulus() > 0) {
                hashed.computeIfAbsent(bound.modulus(), modulus -> new TreeMap<>())
                        .put(bound.remainder(), partition.id());
            }
            fallback = bound.isDefault() ? partition.id() : fallback;
        }
        all.sort((a, b) -> Keys.compare(a.from, b.from));
        this.ranges = all.toArray(new Range[0]);
        this.ends = all.stream().mapToLong(range -> KeyPrefix.of(range.to, 0)).toArray();
        this.defaultId = fallback;
        boolean interleaved = outdated != null;
        for (int i = 0; i < ranges.length; i++) {
            interleaved |= !ordered.add(ranges[i].id) && ranges[i - 1].id != ranges[i].id;
        }
        hashed.values().forEach(remainders -> ordered.addAll(remainders.values()));
        if (defaultId != NONE) {
            ordered.add(defaultId);
        }
        this.ids = List.copyOf(ordered);
        this.isInterleaved = interleaved;
    }

    private List<Range> rangesOf(PartitionBound bound, long id) {
        List<PartitionBound.Datum> values = bound.values();
        int half = values.size() / 2;
        return strategy == PartitionKey.Strategy.RANGE && half > 0
                ? List.of(new Range(encode(values.subList(0, half)), encode(values.subList(half, 2 * half)), id))
                : values.stream()
                        .map(value -> encode(List.of(value)))
                        .map(from -> new Range(from, Objects.requireNonNull(KeyRange.successorOfPrefix(from)), id))
                        .toList();
    }

    /** Returns a key that sorts like some values of a bound. An infinity is a marker that no value follows. */
    public byte[] encode(List<PartitionBound.Datum> values) {
        KeyWriter writer = new KeyWriter();
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).infinity() != 0) {
                writer.put(values.get(i).infinity() < 0 ? FIRST_VALUE : AFTER_VALUES);
                break;
            }
            writer.putValue(key.codec().part(i), values.get(i).value(key.type(i)));
        }
        return writer.toBytes();
    }

    /** Returns all partitions in the order of their bounds. The default partition is last. */
    public List<Long> ids() {
        return ids;
    }

    /** Returns the default partition, or {@link #NONE}. */
    public long defaultId() {
        return defaultId;
    }

    /** Returns the moduli of the hash partitions. */
    public Set<Integer> moduli() {
        return Collections.unmodifiableSet(hashed.keySet());
    }

    /** Returns the partition key as the only index of a table that has the same columns and no other keys. */
    public IndexEntries key() {
        return key;
    }

    /** Returns whether each of some partitions, in the order of {@link #ids}, has lower keys than the next. */
    public boolean areSorted(List<Long> selected) {
        return strategy != PartitionKey.Strategy.HASH
                && !isInterleaved
                && (selected.isEmpty() || selected.get(selected.size() - 1) != defaultId);
    }

    /** Returns the encoded partition key of a row of any table in the tree. Fails if a key expression does. */
    public byte[] keyOf(TableDef source, Row row) {
        @Nullable
        Object[] values =
                new @Nullable Object[key.isComputed() ? keyTable.columns().size() : inputs.size()];
        for (int i = 0; i < inputs.size(); i++) {
            values[key.isComputed() ? inputs.get(i) : i] = row.apply(source.ordinalOf(keyTable, inputs.get(i)));
        }
        return key.isComputed()
                ? Objects.requireNonNull(key.key(keyTable.layout().encode(values)))
                : key.codec().encode(values);
    }

    /**
     * Returns the leaf partition for a row of a table, or else the partitioned table whose partitions all reject it.
     *
     * @param catalogs returns the catalog in which to look up the table with an ID, which it may lock first
     */
    public static TableDef route(TableDef table, Row row, LongFunction<Catalog> catalogs) {
        TableDef level = table;
        for (Catalog catalog = catalogs.apply(table.id()); level.isPartitioned(); ) {
            long id = catalog.partitions(level).find(table, row);
            catalog = id == NONE ? catalog : catalogs.apply(id);
            TableDef partition = id == NONE ? null : catalog.table(id);
            if (partition == null) {
                break;
            }
            level = partition;
        }
        return level;
    }

    /** Acts like {@link #route}, but throws CHECK_VIOLATION unless it finds a leaf. */
    public static TableDef requireLeaf(TableDef table, Row row, LongFunction<Catalog> catalogs) {
        TableDef found = route(table, row, catalogs);
        if (found.isPartitioned()) {
            throw catalogs.apply(found.id()).partitions(found).noPartitionError(table, row);
        }
        return found;
    }

    /** Returns the partition for a row of any table in the tree, or {@link #NONE}. */
    public long find(TableDef source, Row row) {
        return find(keyOf(source, row));
    }

    private TarnException noPartitionError(TableDef source, Row row) {
        return new TarnException(
                        ErrorCode.CHECK_VIOLATION, "no partition of " + keyTable.describeRelation() + " found for row")
                .withSubject(keyTable.name().tableSubject())
                .withDetail("Partition key of the failing row contains "
                        + key.describe(keyOf(source, row)).replace(")=(", ") = (") + ".");
    }

    /** Returns whether rows may be in other partitions than today's collators and time zone rules would choose. */
    public boolean mayHaveMisplacedRows() {
        return outdated != null || (key.isComputed() && (key.isOutdated() || key.dependsOnZoneRules()));
    }

    private long find(byte[] encoded) {
        if (outdated != null) {
            outdated.collator(); // Throws, also for a key that consists of nulls.
        }
        if (strategy == PartitionKey.Strategy.HASH) {
            long hash = PartitionHash.of(key.codec(), key.codec().decode(encoded));
            for (Map.Entry<Integer, SortedMap<Integer, Long>> level : hashed.entrySet()) {
                Long id = level.getValue().get((int) Long.remainderUnsigned(hash, level.getKey()));
                if (id != null) {
                    return id;
                }
            }
            return NONE;
        }
        int position = firstEndingAfter(encoded);
        return position < ranges.length
                        && Keys.compare(ranges[position].from, encoded) <= 0
                        && !(strategy == PartitionKey.Strategy.RANGE
                                && key.codec().hasNull(encoded))
                ? ranges[position].id
                : defaultId;
    }

    private int firstEndingAfter(byte[] encoded) {
        long prefix = KeyPrefix.of(encoded, 0);
        int low = 0;
        for (int high = ranges.length; low < high; ) {
            int middle = (low + high) >>> 1;
            if (ends[middle] == prefix ? Keys.compare(ranges[middle].to, encoded) > 0 : ends[middle] > prefix) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the partitions that may hold the keys in some sorted, half-open ranges, in the order of {@link #ids}. */
    public List<Long> select(List<KeyRange> searched) {
        if (searched.size() == 1 && isOneKey(searched.get(0))) {
            long id = find(Objects.requireNonNull(searched.get(0).from()));
            return id == NONE ? List.of() : List.of(id);
        }
        Set<Long> found = new LinkedHashSet<>();
        boolean needsDefault = false;
        for (KeyRange range : searched) {
            if (range.from() == null || (strategy == PartitionKey.Strategy.HASH && !isOneKey(range))) {
                return ids;
            } else if (isOneKey(range)) {
                found.add(find(range.from()));
            } else {
                // A key with a null in a later part belongs to the default partition, wherever it sorts.
                needsDefault |= !addOverlapping(range.from(), range.to(), found)
                        || key.codec().parts() > 1;
            }
        }
        if ((found.remove(defaultId) || needsDefault) && defaultId != NONE) {
            found.add(defaultId);
        }
        found.remove(NONE);
        return List.copyOf(found);
    }

    private boolean isOneKey(KeyRange range) {
        byte[] prefix = range.asPrefix();
        return prefix != null && key.codec().isComplete(prefix);
    }

    /** Adds the partitions that overlap a range, and returns whether they cover it. */
    private boolean addOverlapping(byte[] from, byte @Nullable [] to, Set<Long> found) {
        byte[] covered = from;
        for (int i = firstEndingAfter(from);
                i < ranges.length && (to == null || Keys.compare(ranges[i].from, to) < 0);
                i++) {
            found.add(ranges[i].id);
            covered = Keys.compare(ranges[i].from, covered) <= 0 ? ranges[i].to : covered;
        }
        return to != null && Keys.compare(covered, to) >= 0;
    }

    /** Returns a partition that accepts some of the rows of a new bound, or {@link #NONE}. */
    public long overlapping(PartitionBound bound) {
        Set<Long> found = new LinkedHashSet<>();
        rangesOf(bound, NONE).forEach(range -> addOverlapping(range.from, range.to, found));
        hashed.forEach((modulus, remainders) -> remainders.forEach((remainder, id) -> {
            if ((remainder - bound.remainder()) % Math.min(modulus, bound.modulus()) == 0) {
                found.add(id);
            }
        }));
        return bound.isDefault()
                ? defaultId
                : found.isEmpty() ? NONE : found.iterator().next();
    }

    /** Returns the sum of an estimate for each partition. It may be old, so that the amortized time is constant. */
    public long estimateRows(LongUnaryOperator partitionRows) {
        if (--estimatesLeft < 0) {
            estimatesLeft = ids.size() / 4;
            estimatedRows = ids.stream().mapToLong(partitionRows::applyAsLong).sum();
        }
        return estimatedRows;
    }

    /** Returns the key by which a partitioned table identifies a row: the row's key, followed by its partition's ID. */
    public static byte[] qualify(byte[] rowKey, long partitionId) {
        return ByteBuffer.allocate(rowKey.length + Long.BYTES)
                .put(rowKey)
                .putLong(partitionId)
                .array();
    }

    /** Returns the partition in the result of {@link #qualify}. */
    public static long partitionId(byte[] qualified) {
        return ByteBuffer.wrap(qualified).getLong(qualified.length - Long.BYTES);
    }

    /** Returns the row key in the result of {@link #qualify}. */
    public static byte[] rowKey(byte[] qualified) {
        return Arrays.copyOf(qualified, qualified.length - Long.BYTES);
    }
}
