package org.tarndb.txn.capture;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.CapturedCommit.Body;
import org.tarndb.txn.capture.CapturedCommit.Section;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The slots and their retained changes in one database version. They are the rows of a shadow table, which each node
 * derives from the journal records as it derives index entries. Immutable. Reading requires a pin.
 */
public final class ChangeLog {
    /** The definition under which a statement writes notes. */
    public static final TableDef NOTES = newTable(ChangeStreams.NOTES_ID);

    // The first byte of a key
    private static final byte STATE = 0;
    private static final byte DEFINITION = 1;
    static final byte CHUNK = 2;
    private static final byte COMMIT = 3;

    private static final byte[] STATE_KEY = {STATE};
    private static final RowLayout LAYOUT = new RowLayout(List.of(SqlType.BYTEA));
    private static final long DEFAULT_LIMIT_BYTES = 1L << 30;

    /** The approximate size of an entry apart from its items. */
    private static final int ENTRY_BYTES = 64;

    /** The number of positions for each microsecond of commit time, as a power of two. */
    private static final int POSITION_BITS = 10;

    /** The number of chunks that one acknowledgment deletes under the commit latch. */
    private static final int MAX_TRIMMED = 512;

    /** The size of the commits, without their chunks, that it reads and deletes. */
    private static final int TRIMMED_BYTES = 64 << 10;

    private static final int MAX_VACATED = 1000;

    /** An element of the vacated names that stands for all names. */
    private static final String ANY_NAME = "";

    /**
     * The entry that changes only with the slots or the published names.
     *
     * @param trimmed the position up to which commits have been deleted
     * @param trimmedBytes the cumulative size of the log when it was last emptied
     * @param vacated the names under which a consumer may still hold the rows of a table that is no longer published
     * @param trimmedChunks the number of deleted chunks of the commit after {@code trimmed}
     */
    record State(
            @Stored(1) List<Slot> slots,
            @Stored(2) long trimmed,
            @Stored(3) long trimmedBytes,
            @Stored(4) Set<String> vacated,
            @Stored(5) int trimmedChunks) {}

    private final SortedStore rows;
    private final State state;
    private final long head;
    private final long totalBytes;

    /** The hashes of some definitions that are known to be stored. */
    private final Set<Long> definitions;

    private ChangeLog(SortedStore rows, State state, long head, long totalBytes, Set<Long> definitions) {
        this.rows = rows;
        this.state = state;
        this.head = head;
        this.totalBytes = totalBytes;
        this.definitions = definitions;
    }

    /** Returns the log of a version, which is empty if the version has no slot. */
    public static ChangeLog of(DatabaseVersion version) {
        long id = version.catalog().streams().logId();
        TableVersion data = id == 0 ? null : version.table(id);
        SortedStore rows = data == null ? SortedStore.empty() : data.rows();
        ChangeLog cached = data == null ? null : cache(version).get();
        if (cached != null && cached.rows == rows) {
            return cached;
        }
        byte[] stored = rows.get(STATE_KEY);
        State state = stored == null
                ? new State(List.of(), 0, 0, Set.of(), 0)
                : RecordCodec.read(unwrap(stored), State.class);
        ChangeLog log = new ChangeLog(rows, state, state.trimmed, state.trimmedBytes, Set.of());
        CapturedCommit last = log.lastUpTo(Long.MAX_VALUE);
        return last == null ? log : new ChangeLog(rows, state, last.end(), last.totalBytes(), Set.of());
    }

    /** Returns the holder of the newest log, which saves a commit from reading the store. */
    private static AtomicReference<@Nullable ChangeLog> cache(DatabaseVersion version) {
        return table(version.catalog()).derive(ChangeLog.class, table -> new AtomicReference<>());
    }

    static TableDef table(Catalog catalog) {
        return Objects.requireNonNull(catalog.table(catalog.streams().logId()));
    }

    DatabaseVersion installIn(DatabaseVersion version) {
        cache(version).set(this);
        return version.withTable(
                version.catalog().streams().logId(), TableVersion.empty().withRows(rows));
    }

    /** Returns the changes that create an empty log. */
    public static List<CatalogChange> creation(long id) {
        return List.of(
                new CatalogChange.CreateShadow(newTable(id), CatalogChange.NO_TABLE),
                new CatalogChange.SetChangeLog(id));
    }

    private static TableDef newTable(long id) {
        return TableDef.builder(id, new ObjectName(Catalog.PG_CATALOG, "change_log"))
                .columns(List.of(new ColumnDef("data", SqlType.BYTEA, false, null)))
                .build();
    }

    /** Returns the changes that drop the slots that match, and the log if no other remains. */
    public static List<CatalogChange> removal(DatabaseVersion version, Predicate<Slot> dropped) {
        ChangeStreams streams = version.catalog().streams();
        List<CatalogChange> changes = new ArrayList<>();
        List<Slot> slots = of(version).slots();
        for (Slot slot : slots.stream().filter(dropped).toList()) {
            changes.add(new CatalogChange.ChangeSlot(slot.name(), CatalogChange.ChangeSlot.Operation.DROP, 0));
            String publication = ChangeStreams.publicationOfSlot(slot.name());
            if (streams.publications().containsKey(publication)) {
                changes.add(new CatalogChange.PutLogicalPublication(publication, null));
            }
        }
        if (streams.hasLog() && slots.stream().allMatch(dropped)) {
            changes.add(new CatalogChange.SetChangeLog(0));
            changes.add(new CatalogChange.DropTable(streams.logId()));
        }
        return changes;
    }

    /** Returns the version for a copy of a database, which starts another history and so has no slots. */
    public static DatabaseVersion withoutSlots(DatabaseVersion version) {
        ChangeStreams streams = version.catalog().streams();
        if (!streams.hasLog()) {
            return version;
        }
        Catalog catalog = version.catalog().withoutObject(streams.logId());
        return version.withCatalog(catalog.withStreams(new ChangeStreams(streams.visiblePublications(), 0)))
                .withoutTable(streams.logId());
    }

    /** Returns the size of the unacknowledged changes above which a slot is lost. */
    public static long limitBytes(Catalog catalog, StoreManager stores) {
        String text = catalog.property(DatabaseProperty.MAX_SLOT_WAL_KEEP_SIZE);
        long bytes = text == null ? DEFAULT_LIMIT_BYTES : Long.parseLong(text);
        return stores.hasDirectory()
                ? bytes
                : Math.min(bytes, Runtime.getRuntime().maxMemory() / 8);
    }

    /** Returns the position of a version: the end of the last captured commit or, without a slot, its commit time. */
    public static long positionOf(DatabaseVersion version) {
        return version.catalog().streams().hasLog() ? of(version).head : version.commitMicros() << POSITION_BITS;
    }

    static byte[] wrap(byte[] data) {
        return LAYOUT.encode(new Object[] {data});
    }

    static ByteReader unwrap(byte[] row) {
        return new ByteReader((byte[]) LAYOUT.getObject(row, 0), "change log");
    }

    private static byte[] key(byte kind, long number) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(number).array();
    }

    /** Returns the end of the last commit. */
    public long head() {
        return head;
    }

    public List<Slot> slots() {
        return state.slots;
    }

    public @Nullable Slot slot(String name) {
        return state.slots.stream()
                .filter(slot -> slot.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the size of the changes that a slot has not acknowledged. */
    public long retainedBytes(Slot slot) {
        return slot.lost() ? 0 : totalBytes - slot.confirmedBytes();
    }

    /** Returns the first commits that end after a position, up to a total size. */
    public List<CapturedCommit> commitsAfter(long position, long maxBytes) {
        List<CapturedCommit> commits = new ArrayList<>();
        long bytes = 0;
        for (Cursor<byte[]> cursor = cursorAfter(position); bytes < maxBytes && cursor.next(); ) {
            bytes += cursor.value().length;
            commits.add(CapturedCommit.decode(unwrap(cursor.value())));
        }
        return commits;
    }

    private Cursor<byte[]> cursorAfter(long position) {
        return rows.cursor(new KeyRange(key(COMMIT, position), false, null, false));
    }

    private @Nullable CapturedCommit lastUpTo(long position) {
        Cursor<byte[]> cursor =
                rows.cursor(new KeyRange(key(COMMIT, state.trimmed), false, key(COMMIT, position), true), true);
        return cursor.next() ? CapturedCommit.decode(unwrap(cursor.value())) : null;
    }

    public ByteReader chunk(Body body, int index) {
        return require(body.chunkKey(index));
    }

    public StreamedTable definition(long hash) {
        return RecordCodec.read(require(key(DEFINITION, hash)), StreamedTable.class);
    }

    private ByteReader require(byte[] key) {
        byte[] row = rows.get(key);
        if (row == null) {
            throw FileErrors.corrupted("an entry of the change log is missing");
        }
        return unwrap(row);
    }

    /** Returns the position up to which no slot needs the commits. */
    private long obsoleteUpTo() {
        return state.slots.stream()
                .filter(slot -> !slot.lost())
                .map(Slot::confirmed)
                .reduce(head, Math::min);
    }

    /** Returns whether another acknowledgment would delete more commits. */
    public boolean hasObsoleteCommits() {
        return state.trimmed < obsoleteUpTo();
    }

    boolean isCapturing() {
        for (Slot slot : state.slots) {
            if (!slot.lost()) {
                return true;
            }
        }
        return false;
    }

    boolean isVacated(String name) {
        return state.vacated.contains(name) || state.vacated.contains(ANY_NAME);
    }

    ChangeLog withVacated(Set<String> names) {
        Set<String> all = new TreeSet<>(state.vacated);
        all.addAll(names);
        return with(
                rows,
                new State(
                        state.slots,
                        state.trimmed,
                        state.trimmedBytes,
                        all.size() > MAX_VACATED ? Set.of(ANY_NAME) : all,
                        state.trimmedChunks),
                definitions);
    }

    private ChangeLog with(SortedStore store, State changed, Set<Long> stored) {
        ByteWriter out = new ByteWriter();
        RecordCodec.write(out, State.class, changed);
        return new ChangeLog(store.put(STATE_KEY, wrap(out.toBytes())), changed, head, totalBytes, stored);
    }

    private ChangeLog withSlots(List<Slot> slots) {
        return with(
                rows,
                new State(slots, state.trimmed, state.trimmedBytes, state.vacated, state.trimmedChunks),
                definitions);
    }

    /** Returns a log that has the definitions of some tables. Definitions remain until the log is next emptied. */
    ChangeLog withDefinitions(List<TableCapture> tables) {
        Set<Long> known = null;
        SortedStore store = rows;
        for (int i = 0; i < 2 * tables.size(); i++) {
            StreamedTable table =
                    i % 2 == 0 ? tables.get(i / 2).before() : tables.get(i / 2).after();
            if (table != null && !definitions.contains(table.hash())) {
                known = known == null ? new HashSet<>(definitions) : known;
                store = known.add(table.hash())
                        ? store.put(key(DEFINITION, table.hash()), wrap(table.encode()))
                        : store;
            }
        }
        return known == null ? this : new ChangeLog(store, state, head, totalBytes, known);
    }

    /**
     * Appends a commit. Its positions derive from its commit time, which all nodes read from the journal, so a history
     * that continues from an earlier state never assigns them again. That also holds while the clock is behind the
     * log, because the time then selects the size of a gap.
     *
     * @param chunks adds the chunks of the body to the store
     */
    ChangeLog append(
            long csn,
            long micros,
            List<Section> sections,
            Body body,
            long bodyBytes,
            UnaryOperator<SortedStore> chunks) {
        long earliest = micros << POSITION_BITS;
        long start = earliest > head ? earliest : head + (micros * 0x9E3779B97F4A7C15L >>> 44);
        long end = start + 3 + 2 * CapturedCommit.PASSES * (body.items() + sections.size());
        long total = totalBytes + ENTRY_BYTES + bodyBytes;
        StoreEditor editor = chunks.apply(rows).edit();
        editor.insert(
                key(COMMIT, end), wrap(new CapturedCommit(start, end, csn, micros, total, sections, body).encode()));
        return new ChangeLog(editor.build(), state, end, total, definitions);
    }

    /** Invalidates the slots that retain more than a size. */
    ChangeLog limit(long limitBytes) {
        for (Slot slot : state.slots) {
            if (!slot.lost() && retainedBytes(slot) > limitBytes) {
                return withSlots(state.slots.stream()
                                .map(other -> retainedBytes(other) > limitBytes ? other.invalidate() : other)
                                .toList())
                        .trim();
            }
        }
        return this;
    }

    ChangeLog apply(CatalogChange.ChangeSlot change, long csn, long micros) {
        Slot slot = slot(change.name());
        List<Slot> slots = new ArrayList<>(state.slots);
        slots.remove(slot);
        ChangeLog log = this;
        switch (change.operation()) {
            case CREATE, CREATE_TEMPORARY -> {
                log = append(csn, micros, List.of(), Body.EMPTY, 0, UnaryOperator.identity());
                boolean temporary = change.operation() != CatalogChange.ChangeSlot.Operation.CREATE;
                slots.add(new Slot(
                        change.name(), temporary, log.head, log.head, log.totalBytes, false, false, change.stamp(), 0));
            }
            case ADVANCE -> {
                if (slot == null) {
                    return trim();
                }
                CapturedCommit last =
                        slot.lost() || change.position() <= slot.confirmed() ? null : lastUpTo(change.position());
                slots.add(
                        last == null
                                ? slot.advance(slot.confirmed(), slot.confirmedBytes(), 0)
                                : slot.advance(last.end(), last.totalBytes(), change.delivered()));
            }
            case DROP -> {}
        }
        return log.withSlots(slots).trim();
    }

    /** Deletes a bounded number of the commits that no slot needs, or all at once if none is needed. */
    private ChangeLog trim() {
        long obsolete = obsoleteUpTo();
        if (obsolete == head) {
            return with(SortedStore.empty(), new State(state.slots, head, totalBytes, state.vacated, 0), Set.of());
        }
        StoreEditor editor = rows.edit();
        long trimmed = state.trimmed;
        int chunk = state.trimmedChunks;
        int count = 0;
        for (CapturedCommit commit :
                trimmed < obsolete ? commitsAfter(trimmed, TRIMMED_BYTES) : List.<CapturedCommit>of()) {
            for (; trimmed < obsolete && chunk < commit.body().chunks() && count < MAX_TRIMMED; count++) {
                editor.delete(commit.body().chunkKey(chunk++));
            }
            if (trimmed == obsolete || chunk < commit.body().chunks()) {
                break;
            }
            editor.delete(key(COMMIT, commit.end()));
            trimmed = commit.end();
            chunk = 0;
        }
        return with(
                editor.build(), new State(state.slots, trimmed, state.trimmedBytes, state.vacated, chunk), definitions);
    }

    /** Loads the blocks that an acknowledgment reads under the commit latch into the cache. */
    public void prefetch(long position) {
        commitsAfter(state.trimmed, TRIMMED_BYTES);
        lastUpTo(Math.max(position, state.trimmed));
    }
}
