package org.tarndb.storage.catalog;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.Multirange;
import org.tarndb.storage.type.SqlType;

/**
 * The mapping from table rows to the entries of one index.
 *
 * <p>An entry is the encoded index key followed by the row key. Its value is the included columns encoded as a row, or
 * {@link #NO_VALUE}. A partial index has entries only for rows whose predicate is TRUE. An inverted index has any
 * number of {@link #keys} for a row, so the methods for its only {@link #key} do not apply. Thread-safe.
 */
public sealed class IndexEntries permits TaskEntries {
    /** The entry value in an index without included columns. */
    public static final byte[] NO_VALUE = SortedStore.NO_VALUE;

    private final TableDef table;
    private final IndexDef index;
    /** The key codec, or null if the key contains an expression. */
    private final @Nullable KeyCodec columnCodec;

    private final @Nullable RowLayout included;
    private final boolean isComputed;
    private final boolean isInverted;
    private final boolean excludesOverlaps;
    private final boolean excludesDifferences;
    private final long fillId;

    /** The columns that the index {@link #reads}, once an update has needed them. */
    private volatile int @Nullable [] readOrdinals;

    private final @Nullable RowLayout fillLayout;
    /** Compiled lazily, so that a catalog can be loaded without an expression compiler. */
    private volatile @Nullable ComputedKey computed;

    IndexEntries(TableDef table, IndexDef index) {
        this.table = table;
        this.index = index;
        this.isComputed = index.shape().isComputed();
        this.isInverted = index.shape().isInverted();
        this.excludesOverlaps = index.shape().excludesOverlaps();
        this.excludesDifferences = index.shape().excludesDifferences();
        IndexFill fill = index.shape().fill();
        this.fillId = fill == null ? 0 : fill.id();
        this.fillLayout = fill == null ? null : ComputedKey.layoutOf(fill);
        this.columnCodec =
                !isInverted && index.shape().hasKeyExpression() ? null : ComputedKey.codec(table, index, List.of());
        this.included = isInverted || index.shape().included().isEmpty()
                ? null
                : new RowLayout(index.shape().included().stream()
                        .map(ordinal -> table.columns().get(ordinal).type())
                        .toList());
    }

    public TableDef table() {
        return table;
    }

    public final IndexDef index() {
        return index;
    }

    public KeyCodec codec() {
        KeyCodec plain = columnCodec;
        return plain != null ? plain : computed().codec();
    }

    /**
     * Returns whether another version of the same index derives the same keys. A REINDEX can change the fill or the
     * centroids, so entries that are kept outside a database version are valid only while this holds.
     */
    public boolean hasSameKeys(IndexEntries other) {
        return this == other
                || (fillId == other.fillId
                        && index.shape().centroids().equals(other.index.shape().centroids()));
    }

    /** Returns the layout of the table's rows. */
    public RowLayout layout() {
        return table.layout();
    }

    /** Returns the layout of the entry values if they are the rows of a job's copy of the table, and otherwise null. */
    public @Nullable RowLayout copyLayout() {
        return null;
    }

    /** Returns the layout of entry values, or null if the index has no included columns. */
    public @Nullable RowLayout includedLayout() {
        return included;
    }

    /** Returns the key codec, or null if obtaining it would compile an expression. */
    public @Nullable KeyCodec codecIfAvailable() {
        return columnCodec == null && computed == null ? null : codec();
    }

    private ComputedKey computed() {
        ComputedKey compiled = computed;
        if (compiled == null) {
            compiled = ComputedKey.compile(table, index);
            computed = compiled;
        }
        return compiled;
    }

    /** Returns the type of the column or expression of a zero-based key part. */
    public SqlType type(int part) {
        IndexColumn column = index.columns().get(part);
        return column.isExpression()
                ? computed().type(part)
                : table.columns().get(column.ordinal()).type();
    }

    public final boolean isInverted() {
        return isInverted;
    }

    /** Returns the operator class of a zero-based key part of an inverted index. */
    public OperatorClass operatorClass(int part) {
        return computed().operatorClass(part);
    }

    /** Returns whether the key, the predicate or the INCLUDE list uses the column. */
    public boolean usesColumn(int ordinal) {
        for (int i = 0; i < index.columns().size(); i++) {
            if (index.columns().get(i).ordinal() == ordinal) {
                return true;
            }
        }
        return index.shape().included().contains(ordinal) || usesInExpression(ordinal);
    }

    /** Returns whether deriving an entry needs the value of a column of {@link #table()}. */
    public boolean reads(int ordinal) {
        return fillId == 0 ? usesColumn(ordinal) : index.shape().ordinals().contains(ordinal);
    }

    /** Returns the ID of the index's {@link IndexFill}, or 0. */
    public long fillId() {
        return fillId;
    }

    /** Returns whether a row has no entries only because its fill has not been computed. */
    public boolean lacksFill(byte[] row) {
        return fillId != 0 && table().layout().fill(row, fillId) == null;
    }

    /** Returns whether a change to only the fills of a row can affect the entries. */
    public boolean followsFills() {
        IndexFill fill = index.shape().fill();
        return fill != null && !fill.pending() && !isTask();
    }

    /**
     * Returns a row with this index's fill, or the same array if it needs none.
     *
     * @param oldRow the replaced version of the row, whose fill is kept if the inputs are the same, or null
     * @param attached returns the row with the large values of the selected columns
     */
    public byte[] fill(
            byte[] row, byte @Nullable [] oldRow, Function<IntPredicate, byte[]> attached, IndexEvaluator evaluator) {
        if (!lacksFill(row)) {
            return row;
        }
        RowLayout layout = table().layout();
        IntPredicate inputs = isTask() ? this::reads : this::usesInExpression;
        byte[] value = oldRow == null ? null : layout.fill(oldRow, fillId);
        for (int i = 0; oldRow != null && value != null && i < layout.columns(); i++) {
            value = inputs.test(i) && !layout.sameValue(oldRow, row, i) ? null : value;
        }
        if (value == null) {
            @Nullable Object[] values = evaluator.evaluate(table, this, convert(attached.apply(inputs)));
            value = values == null
                    ? NO_VALUE
                    : Objects.requireNonNull(fillLayout).encode(values);
        }
        return RowLayout.withFill(row, fillId, value);
    }

    /** Returns the {@linkplain JobDef.Environment#objects definitions} that the job of a task carries. */
    public List<SchemaObject> jobObjects() {
        return List.of();
    }

    /** Returns a row of {@link #table()} as the expressions see it. */
    byte[] convert(byte[] row) {
        return row;
    }

    /** Returns whether a key expression or the predicate uses the column. */
    public boolean usesInExpression(int ordinal) {
        return isComputed && computed().uses(ordinal);
    }

    /** Returns whether another version of a collator may have computed the expressions or the predicate. */
    public boolean isOutdated() {
        Stream<Collation> inputs = IntStream.range(0, table.columns().size())
                .filter(this::usesInExpression)
                .boxed()
                .flatMap(ordinal -> table.columns().get(ordinal).type().withNestedTypes())
                .map(Collation::of);
        return Stream.concat(inputs, index.columns().get(0).usedCollations().stream())
                .anyMatch(Collation::isOutdated);
    }

    /** Returns whether other time zone rules could derive other entries from the same rows. */
    public boolean dependsOnZoneRules() {
        return index.shape().mayNameZone()
                && (index.shape().hasZonedLiteral() || computed().dependsOnZoneRules());
    }

    /** Returns whether the index has a key expression or a predicate. */
    public boolean isComputed() {
        return isComputed;
    }

    /** Compiles the expressions now, so that a later caller does not have to compile them while holding a latch. */
    public void compile() {
        if (isComputed || isInverted) {
            computed();
        }
    }

    /**
     * Returns whether the row belongs in the index.
     *
     * @throws TarnException a data exception (SQLSTATE class 22) if evaluating the predicate fails
     */
    public boolean contains(byte[] row) {
        return (fillId == 0 && index.shape().predicate() == null) || computed().accepts(table.layout(), row);
    }

    /**
     * Returns the row's encoded index key, or null if the predicate excludes the row.
     *
     * @throws TarnException a data exception (SQLSTATE class 22) if evaluating an expression fails
     */
    public byte @Nullable [] key(byte[] row) {
        if (isInverted) {
            throw TarnException.internal("inverted index " + this + " has no single key");
        }
        if (!contains(row)) {
            return null;
        }
        KeyCodec plain = columnCodec;
        return plain != null ? plain.keyOf(table.layout(), row) : computed().keyOf(table.layout(), row);
    }

    /**
     * Passes the encoded keys of a row in an inverted index to an action, possibly several times each. If an expression
     * fails, the action receives none.
     */
    public void forEachKey(byte[] row, Consumer<KeyWriter> action) {
        if (contains(row)) {
            computed().forEachKey(computed().values(table.layout(), row), action);
        }
    }

    /** Returns the value of the first key part, or null if the predicate excludes the row. Fails like {@link #key}. */
    public @Nullable Object firstPart(byte[] row) {
        return contains(row) ? computed().values(table.layout(), row)[0] : null;
    }

    /** Returns the keys of a row in any kind of index, or none for null. Fails like {@link #key}. */
    public KeyDictionary keys(byte @Nullable [] row) {
        KeyDictionary keys = new KeyDictionary();
        if (row != null && isInverted) {
            forEachKey(row, key -> keys.add(key.buffer(), key.length()));
        } else if (row != null) {
            byte[] key = key(row);
            if (key != null) {
                keys.add(key, key.length);
            }
        }
        return keys;
    }

    /** Returns the same keys as {@link #keys}, but none instead of a data exception. */
    public KeyDictionary keysIfComputable(byte @Nullable [] row) {
        try {
            return keys(row);
        } catch (TarnException e) {
            if (!isEvaluationError(e)) {
                throw e;
            }
            return new KeyDictionary();
        }
    }

    /** Returns the same keys as {@link #keys}, but fails like {@link #keyForWrite}. */
    public KeyDictionary keysForWrite(byte[] rowKey, byte @Nullable [] row) {
        try {
            return keys(row);
        } catch (TarnException e) {
            throw inRow(rowKey, e);
        }
    }

    /** Evaluates the expressions of an inverted index without deriving keys. Fails like {@link #keyForWrite}. */
    public void checkForWrite(byte[] rowKey, byte[] row) {
        try {
            evaluate(row);
        } catch (TarnException e) {
            throw inRow(rowKey, e);
        }
    }

    void evaluate(byte[] row) {
        if (isComputed && contains(row)) {
            computed().values(table.layout(), row);
        }
    }

    /** Returns true if two versions of a row certainly have the same keys. Reads no large value. */
    public boolean haveSameInputs(byte @Nullable [] before, byte @Nullable [] after) {
        if (before == null || after == null || isTask()) {
            return false;
        }
        int[] ordinals = readOrdinals;
        if (ordinals == null) {
            ordinals = new int[table.columns().size()];
            int count = 0;
            for (int i = 0; i < ordinals.length; i++) {
                if (reads(i)) {
                    ordinals[count++] = i;
                }
            }
            ordinals = Arrays.copyOf(ordinals, count);
            readOrdinals = ordinals;
        }
        for (int ordinal : ordinals) {
            if (!table.layout().sameValue(before, after, ordinal)) {
                return false;
            }
        }
        return fillId == 0 || Arrays.equals(layout().fill(before, fillId), layout().fill(after, fillId));
    }

    /** Returns true if an update certainly needs neither a change to the index nor a check of the new row. */
    public boolean keepsEntries(byte @Nullable [] before, byte @Nullable [] after) {
        return !isComputed
                && index.isActive()
                && after != null
                // An index of the same transaction may not have checked the length of the old row's entry.
                && after.length <= StoreSpace.MAX_KEY_BYTES / 4
                && !LargeValue.isReferencedBy(after)
                && haveSameInputs(before, after);
    }

    /**
     * Returns whether a commit must neither apply a row change to this index nor check it. Commits on the heap and
     * spilled commits share this rule, because recovery can spill a commit that first ran on the heap. A row that has
     * only gained fills is not checked, because it may violate an index that a job is still building.
     *
     * @param isNew whether the commit builds the index, and so must check all rows that it writes
     */
    public boolean ignores(byte @Nullable [] before, byte @Nullable [] after, boolean isNew) {
        if (isNew) {
            return false;
        }
        return followsFills()
                ? !table.layout().sameVersion(before, after) && keepsEntries(before, after)
                : keepsEntries(before, after) || table.layout().sameVersion(before, after);
    }

    /**
     * Returns the same key as {@link #key}, but names the index and the row if an expression fails, and {@linkplain
     * KeyLengths#check rejects an overlong entry}.
     */
    public byte @Nullable [] keyForWrite(byte[] rowKey, byte[] row) {
        try {
            byte[] key = key(row);
            if (key != null) {
                KeyLengths.check(table(), key.length + (endsWithRowKey() ? rowKey.length : 0));
            }
            return key;
        } catch (TarnException e) {
            throw inRow(rowKey, e);
        }
    }

    private TarnException inRow(byte[] rowKey, TarnException e) {
        if (!isEvaluationError(e)) {
            return e.code() == ErrorCode.LIMIT_EXCEEDED ? rejection(e) : e;
        }
        // The subject decides who may see the row's values if a commit reports the error.
        ObjectName name = table().name();
        return rejection(writeError(rowKey, e.subject() != null ? e : e.withSubject(name.tableSubject())));
    }

    /**
     * Returns the error for a writer whose row this index has rejected. See {@link
     * org.tarndb.storage.catalog.TableJobs#rejection}.
     */
    public TarnException rejection(TarnException violation) {
        return table().jobs().rejection(index.id(), violation);
    }

    TarnException writeError(byte[] rowKey, TarnException cause) {
        return cause.wrap(
                        cause.code(),
                        "could not evaluate expression of index \"" + index.name() + "\": " + cause.primaryMessage())
                .withDetail("The expression failed for row " + RowText.key(table, rowKey) + " of table \""
                        + table.name() + "\".");
    }

    /**
     * Returns the same key as {@link #key}, but null instead of a data exception. Used for rows that may never have
     * been indexed.
     */
    public byte @Nullable [] keyIfComputable(byte[] row) {
        try {
            return key(row);
        } catch (TarnException e) {
            if (!isEvaluationError(e)) {
                throw e;
            }
            return null;
        }
    }

    /**
     * Returns the key of the entry that a replaced row has, or null. The result is unspecified if a build has not reached
     * the row, unless the index is unique.
     *
     * @param indexed whether the index has accepted the row, so that its expressions must not fail
     */
    public byte @Nullable [] oldKey(byte[] row, boolean indexed) {
        return indexed ? key(row) : keyIfComputable(row);
    }

    /**
     * Returns whether keys depend on the {@linkplain RowConversion#fill fills} of a job, or on an {@link IndexFill}.
     */
    public boolean usesFills() {
        return fillId != 0;
    }

    /** Returns the key like {@link #keyIfComputable}, but also for a row that only lacks fills that it does not use. */
    public byte @Nullable [] expectedKey(byte[] row) {
        return keyIfComputable(row);
    }

    /** Returns whether the error is a data exception (SQLSTATE class 22) that an index expression can raise. */
    public boolean isEvaluationError(TarnException e) {
        return isComputed && ErrorCategory.of(e) == ErrorCategory.DATA;
    }

    /** Returns the row's entry, or null if the predicate excludes the row. Fails like {@link #key}. */
    public byte @Nullable [] entry(byte[] row, byte[] rowKey) {
        return entry(new KeyWriter(), row, rowKey);
    }

    /** Returns the row's entry or null, using {@code writer} as a scratch buffer. */
    public byte @Nullable [] entry(KeyWriter writer, byte[] row, byte[] rowKey) {
        return write(writer, row, rowKey) ? writer.toBytes() : null;
    }

    /**
     * Replaces the writer's contents with the row's entry.
     *
     * @return false if the predicate excludes the row
     */
    public boolean write(KeyWriter writer, byte[] row, byte[] rowKey) {
        if (!contains(row)) {
            return false;
        }
        writer.reset();
        KeyCodec plain = columnCodec;
        if (plain != null) {
            plain.write(writer, table.layout(), row);
        } else {
            computed().write(writer, table.layout(), row);
        }
        writer.putRaw(rowKey);
        return true;
    }

    /** Returns the entry value for a row. */
    public byte[] value(byte[] row, byte[] rowKey) {
        RowLayout layout = included;
        if (layout == null) {
            return NO_VALUE;
        }
        List<Integer> ordinals = index.shape().included();
        @Nullable Object[] values = new @Nullable Object[ordinals.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.layout().get(row, ordinals.get(i));
        }
        return layout.encode(values);
    }

    /** Returns true if two versions of a row certainly have equal included columns. */
    public boolean haveSameValue(byte[] before, byte[] after, byte[] rowKey) {
        return !hasValues() || Arrays.equals(value(before, rowKey), value(after, rowKey));
    }

    /** Returns whether deriving an entry only copies columns, and so neither keeps a row nor depends on its length. */
    public boolean readsOnlyColumns() {
        return columnCodec != null && !isComputed && !isInverted && !isTask() && fillId == 0;
    }

    /** Returns whether this is a hidden index of a {@linkplain JobDef job}. */
    public boolean isTask() {
        return false;
    }

    /** Returns whether the entries are in the order of their rows. */
    public boolean isSorted() {
        return false;
    }

    /** Returns whether an entry can have a value other than {@link #NO_VALUE}. */
    public boolean hasValues() {
        return included != null;
    }

    /**
     * Returns whether an entry identifies its row. Otherwise {@link #key} is the whole entry, which can pass from one
     * row to another, so a batch of changes must remove entries before it adds any.
     */
    public boolean endsWithRowKey() {
        return true;
    }

    /** Returns the entry of a row, given its {@link #key}. */
    public byte[] entryOf(byte[] key, byte[] rowKey) {
        return endsWithRowKey() ? join(key, rowKey) : key;
    }

    /** Concatenates an index key and a row key into an entry. */
    public static byte[] join(byte[] key, byte[] rowKey) {
        byte[] entry = Arrays.copyOf(key, key.length + rowKey.length);
        System.arraycopy(rowKey, 0, entry, key.length, rowKey.length);
        return entry;
    }

    /**
     * Returns whether the key must be unique. In a unique index, only keys that contain a NULL under NULLS DISTINCT, or
     * an empty range that must not overlap, are exempt.
     */
    public boolean mustBeUnique(byte[] keyOrEntry) {
        return index.unique()
                && (!index.shape().nullsDistinct() || !codec().hasNull(keyOrEntry))
                && !(excludesOverlaps && range(keyOrEntry).isEmpty());
    }

    public boolean hasUnequalConflicts() {
        return excludesOverlaps || excludesDifferences;
    }

    /** Returns whether accepted ranges can overlap, because they conflict only if the last key parts differ. */
    public boolean admitsOverlaps() {
        return excludesOverlaps && excludesDifferences;
    }

    /** Returns whether two keys or entries cannot belong to different rows. */
    public boolean conflict(byte[] a, byte[] b) {
        if (excludesOverlaps) {
            return mustBeUnique(a)
                    && mustBeUnique(b)
                    && Keys.compare(a, span(b).to()) < 0
                    && Keys.compare(b, span(a).to()) < 0
                    && !(excludesDifferences && haveSameLastPart(a, b));
        }
        int mismatch = Arrays.mismatch(a, b);
        if (excludesDifferences) {
            return mismatch >= leadingParts(a).length && mismatch < keyLength(a) && mustBeUnique(a) && mustBeUnique(b);
        }
        return (mismatch < 0 || mismatch >= keyLength(a)) && mustBeUnique(a);
    }

    private boolean haveSameLastPart(byte[] a, byte[] b) {
        int last = codec().parts() - 1;
        return Arrays.equals(
                a, codec().prefix(a, last).length, keyLength(a), b, codec().prefix(b, last).length, keyLength(b));
    }

    /**
     * Returns the entry with which a scan in index order must compare the next one, in order to find a conflict if there
     * is any. That is the current entry, unless the range of the earlier result reaches further.
     */
    public byte[] representative(byte @Nullable [] earlier, byte[] current) {
        return admitsOverlaps()
                        && earlier != null
                        && mustBeUnique(earlier)
                        && (!mustBeUnique(current) || Keys.compare(span(current).to, span(earlier).to) < 0)
                ? earlier
                : current;
    }

    /**
     * Returns a cursor for {@link #nextConflict}, given a key that {@link #mustBeUnique}. The search assumes that the
     * earlier entries do not conflict with each other. A store that has conflicts may thus hide some, but the first
     * conflict in index order is found from both sides.
     */
    public Cursor<byte[]> candidates(SortedStore entries, byte[] key) {
        return candidates(entries, key, entry -> false);
    }

    /**
     * Searches a store that also has the entries of replaced rows, which may overlap the others if they predate the
     * constraint. The caller must skip the replaced entries in the result.
     *
     * @param isIgnored whether to continue past a neighbor of the key
     */
    public Cursor<byte[]> candidates(SortedStore entries, byte[] key, Predicate<byte[]> isIgnored) {
        if (!excludesOverlaps) {
            return excludesDifferences ? differing(entries, key, isIgnored) : entries.lookup(key);
        }
        Span span = span(key);
        Cursor<byte[]> earlier = entries.cursor(new KeyRange(leadingParts(key), true, span.from, false), true);
        Predicate<byte[]> skips = excludesDifferences ? isIgnored.or(entry -> !mustBeUnique(entry)) : isIgnored;
        byte[] nearest = first(earlier, skips);
        byte[] from = nearest != null && conflict(nearest, key) ? nearest : span.from;
        if (excludesDifferences && nearest != null && !haveSameLastPart(nearest, key)) {
            // A range that reaches the key overlaps all that start in between, so they agree in the last part.
            for (byte[] entry; (entry = first(earlier, skips)) != null && haveSameLastPart(entry, nearest); ) {
                from = conflict(entry, key) ? entry : from;
            }
        }
        return entries.cursor(new KeyRange(from, true, span.to, false));
    }

    /** Advances the {@link #candidates} of a key to the next entry that conflicts with it. */
    public boolean nextConflict(Cursor<byte[]> candidates, byte[] key) {
        while (candidates.next()) {
            if (!admitsOverlaps() || conflict(candidates.key(), key)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the entries with the key of a conflicting neighbor. Accepted entries have only one key for each prefix. */
    private Cursor<byte[]> differing(SortedStore entries, byte[] key, Predicate<byte[]> isIgnored) {
        KeyRange group = KeyRange.prefix(leadingParts(key));
        byte[] neighbor = first(entries.cursor(new KeyRange(group.from(), true, key, false), true), isIgnored);
        byte[] after = KeyRange.successorOfPrefix(key);
        if (after != null && (neighbor == null || !conflict(neighbor, key))) {
            neighbor = first(entries.cursor(new KeyRange(after, true, group.to(), false)), isIgnored);
        }
        return neighbor != null && conflict(neighbor, key)
                ? entries.lookup(Arrays.copyOf(neighbor, keyLength(neighbor)))
                : SortedStore.empty().cursor(KeyRange.all());
    }

    private static byte @Nullable [] first(Cursor<byte[]> entries, Predicate<byte[]> isIgnored) {
        while (entries.next()) {
            byte[] entry = entries.key();
            if (!isIgnored.test(entry)) {
                return entry;
            }
        }
        return null;
    }

    /** Returns the number of key parts that are compared for equality. Any range follows them. */
    private int equalParts() {
        return codec().parts() - (admitsOverlaps() ? 2 : 1);
    }

    private byte[] leadingParts(byte[] key) {
        return codec().prefix(key, equalParts());
    }

    /** The positions in index order at which a range starts and ends. Ranges overlap if and only if their spans do. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Span(byte[] from, byte[] to) {}

    /** Returns the span of a key that must be unique, in an index that {@link #hasUnequalConflicts}. */
    public Span span(byte[] key) {
        if (!excludesOverlaps) { // All keys with the same leading parts share one span.
            byte[] prefix = leadingParts(key);
            return new Span(prefix, Arrays.copyOf(prefix, prefix.length + 1));
        }
        Multirange range = range(key);
        return new Span(position(key, range, range.lower()), position(key, range, range.upper()));
    }

    /** Encodes a lone bound, which sorts just before all ranges that start there. */
    private byte[] position(byte[] key, Multirange range, Multirange.Cut bound) {
        KeyWriter writer = new KeyWriter();
        writer.putRaw(leadingParts(key));
        writer.putValue(codec().part(equalParts()), new Multirange(range.subtype(), List.of(bound)));
        return writer.toBytes();
    }

    private Multirange range(byte[] key) {
        return (Multirange) Objects.requireNonNull(codec().decodePart(key, equalParts()));
    }

    /** Returns the length of the index key in an entry, which is also the offset of the row key. */
    public int keyLength(byte[] entry) {
        return codec().length(entry);
    }

    /** Extracts the row key from an entry. */
    public byte[] rowKey(byte[] entry) {
        return Arrays.copyOfRange(entry, keyLength(entry), entry.length);
    }

    /** Extracts the row key from the cursor's current entry. */
    public byte[] rowKey(Cursor<?> entry) {
        byte[] bytes = entry.keyBytes();
        return Arrays.copyOfRange(bytes, codec().end(bytes, entry.keyStart()), entry.keyEnd());
    }

    /** Formats an index key for messages, for example {@code (name, city)=(x, null)}. */
    public String describe(byte[] key) {
        if (isInverted) {
            return HexFormat.of().formatHex(key, 0, keyLength(key));
        }
        Object[] values = codec().decode(key);
        StringBuilder names = new StringBuilder();
        StringBuilder texts = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            int part = index.shape().partAt(i);
            IndexColumn column = index.columns().get(part);
            RowText.append(
                    names,
                    i,
                    column.expression() != null
                            ? StoredSql.withoutIds(column.expression())
                            : table.columns().get(column.ordinal()).name());
            RowText.append(texts, i, RowText.value(codec().part(part).type(), values[part]));
        }
        return "(" + names + ")=(" + texts + ")";
    }

    @Override
    public String toString() {
        return index.name();
    }
}
