package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.RetainedTables;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.CapturedCommit.Section;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The slots and their retained changes in one database version. They are the entries of two shadow tables, the
 * <i>segments</i>. Commits go to one segment until no slot needs the other, which is then emptied and takes its place.
 * Immutable. Reading requires a pin.
 */
public final class ChangeLog {
    // The first byte of a key
    private static final byte STATE = 0;
    private static final byte DEFINITION = 1;
    static final byte CHUNK = 2;
    private static final byte COMMIT = 3;

    private static final byte[] STATE_KEY = {STATE};
    private static final long DEFAULT_LIMIT_BYTES = 1L << 30;

    /** The approximate size of a commit's entry, and of each of its sections. */
    private static final int ENTRY_BYTES = 64;

    /** The number of positions for each microsecond of commit time, as a power of two. */
    private static final int POSITION_BITS = 10;

    /**
     * The entry that does not change with ordinary commits. It is in the first segment.
     *
     * @param isSecond whether commits go to the second segment
     * @param boundary the position up to which the commits are in the other segment, or have been deleted
     * @param boundaryBytes the cumulative size of the log at that position
     * @param retainedCount the number of tables that have ever been retained
     */
    record State(
            @Stored(1) List<Slot> slots,
            @Stored(2) boolean isSecond,
            @Stored(3) long boundary,
            @Stored(4) long boundaryBytes,
            @Stored(5) List<Retained> retained,
            @Stored(6) long retainedCount,
            @Stored(7) List<VacatedNames.Entry> vacated) {
        State with(List<Slot> newSlots, List<Retained> newRetained, long count) {
            return new State(newSlots, isSecond, boundary, boundaryBytes, newRetained, count, vacated);
        }
    }

    /** A version of a table, which is kept until the slots have passed the commit that follows a position. */
    record Retained(
            @Stored(1) long id,
            @Stored(2) long tableId,
            @Stored(3) long position) {}

    private final SortedStore current;
    private final SortedStore older;
    private final State state;
    private final long head;
    private final long totalBytes;

    /** The keys of some definitions that the current segment is known to have. */
    private final Tree<Boolean> definitions;

    private ChangeLog(
            SortedStore current, SortedStore older, State state, long head, long totalBytes, Tree<Boolean> defined) {
        this.current = current;
        this.older = older;
        this.state = state;
        this.head = head;
        this.totalBytes = totalBytes;
        this.definitions = defined;
    }

    /** Returns the log of a version, which is empty if the version has no slot. */
    public static ChangeLog of(DatabaseVersion version) {
        ChangeStreams streams = version.catalog().streams();
        SortedStore first = streams.hasLog() ? rowsOf(version, streams.logId()) : SortedStore.empty();
        SortedStore second = streams.hasLog() ? rowsOf(version, streams.secondLogId()) : SortedStore.empty();
        ChangeLog cached = streams.hasLog() ? cache(version).get() : null;
        if (cached != null && cached.segment(false) == first && cached.segment(true) == second) {
            return cached;
        }
        byte[] stored = first.get(STATE_KEY);
        State state = stored == null
                ? new State(List.of(), false, 0, 0, List.of(), 0, List.of())
                : RecordCodec.read(reader(stored), State.class);
        SortedStore current = state.isSecond ? second : first;
        CapturedCommit last = lastIn(current, Long.MAX_VALUE);
        return new ChangeLog(
                current,
                state.isSecond ? first : second,
                state,
                last == null ? state.boundary : last.end(),
                last == null ? state.boundaryBytes : last.totalBytes(),
                Tree.empty());
    }

    private static SortedStore rowsOf(DatabaseVersion version, long id) {
        return Objects.requireNonNull(version.table(id)).rows();
    }

    private SortedStore segment(boolean isSecond) {
        return isSecond == state.isSecond ? current : older;
    }

    /** Returns the holder of the newest log, which saves a commit from reading the segments. */
    private static AtomicReference<@Nullable ChangeLog> cache(DatabaseVersion version) {
        Catalog catalog = version.catalog();
        return Objects.requireNonNull(catalog.table(catalog.streams().logId()))
                .derive(ChangeLog.class, table -> new AtomicReference<>());
    }

    /** Returns the changes that create an empty log with two unused object IDs. */
    public static List<CatalogChange> creation(long id, long secondId) {
        return List.of(newSegment(id), newSegment(secondId), new CatalogChange.SetChangeLog(id, secondId));
    }

    private static CatalogChange newSegment(long id) {
        return new CatalogChange.CreateShadow(
                TableDef.builder(id, new ObjectName(Catalog.PG_CATALOG, "change_log"))
                        .columns(List.of(new ColumnDef("data", SqlType.BYTEA, false, null)))
                        .build(),
                CatalogChange.NO_TABLE);
    }

    /** Returns the changes that drop the slots that match, and end the log if no other remains. */
    public static List<CatalogChange> removal(DatabaseVersion version, Predicate<Slot> dropped) {
        ChangeStreams streams = version.catalog().streams();
        List<CatalogChange> changes = new ArrayList<>();
        List<Slot> slots = of(version).slots();
        for (Slot slot : slots.stream().filter(dropped).toList()) {
            changes.add(new CatalogChange.ChangeSlot(slot.name(), CatalogChange.ChangeSlot.Operation.DROP));
            String publication = ChangeStreams.publicationOfSlot(slot.name());
            if (streams.publications().containsKey(publication)) {
                changes.add(new CatalogChange.PutLogicalPublication(publication, null));
            }
        }
        if (streams.hasLog() && slots.stream().allMatch(dropped)) {
            changes.add(new CatalogChange.SetChangeLog(0, 0));
        }
        return changes;
    }

    /**
     * Returns a version without slots, segments and retained tables. This is the only way in which a log is dropped:
     * by the commit that ends it, and for a copy that starts another history.
     *
     * @param streams the state that names the segments
     */
    private static DatabaseVersion drop(DatabaseVersion version, ChangeStreams streams) {
        if (!streams.hasLog()) {
            return version;
        }
        DatabaseVersion result = version;
        for (TableDef table : version.catalog().shadows()) {
            result = streams.ownsTable(table.id()) ? RetainedTables.release(result, table.id()) : result;
        }
        return result.withCatalog(result.catalog()
                .withStreams(new ChangeStreams(version.catalog().streams().visiblePublications(), 0, 0, false)));
    }

    /** Returns the version after a commit, without the tables of a log that the commit has ended. */
    public static DatabaseVersion dropIfEnded(DatabaseVersion before, DatabaseVersion after) {
        return after.catalog().streams().hasLog()
                ? after
                : drop(after, before.catalog().streams());
    }

    /** Returns a version without its log, for a copy that starts another history. */
    public static DatabaseVersion withoutSlots(DatabaseVersion version) {
        return drop(version, version.catalog().streams());
    }

    /** Returns the size of the unacknowledged changes above which any slot is lost. */
    public static long limitBytes(Catalog catalog) {
        String text = catalog.property(DatabaseProperty.MAX_SLOT_WAL_KEEP_SIZE);
        return text == null ? DEFAULT_LIMIT_BYTES : Long.parseLong(text);
    }

    /** Returns the {@link Slot#maxBytes} of a new slot. Without a directory, the backlog is on the heap. */
    public static long maxBytes(boolean hasDirectory) {
        return hasDirectory ? Long.MAX_VALUE : Runtime.getRuntime().maxMemory() / 8;
    }

    public static long limitBytes(Catalog catalog, Slot slot) {
        return Math.min(limitBytes(catalog), slot.maxBytes());
    }

    /**
     * Returns the position of a version: the end of the last captured commit or, without a valid slot, its commit time.
     * A lost slot is thus always behind.
     */
    public static long positionOf(DatabaseVersion version) {
        long head = of(version).head;
        return version.catalog().streams().capturing()
                ? head
                : Math.max(head + 1, version.commitMicros() << POSITION_BITS);
    }

    public static ByteReader reader(byte[] bytes) {
        return new ByteReader(bytes, "change log");
    }

    private static byte[] key(byte kind, long number) {
        byte[] key = new byte[1 + Long.BYTES];
        key[0] = kind;
        BigEndian.putLong(key, 1, number);
        return key;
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

    VacatedNames vacatedNames() {
        return new VacatedNames(state.vacated);
    }

    public boolean retainsTables() {
        return !state.retained.isEmpty();
    }

    /** Returns the size of a slot's unacknowledged commits, and of their retained tables on this node. */
    public long retainedBytes(Slot slot, DatabaseVersion version) {
        long bytes = totalBytes - slot.confirmedBytes();
        Map<Long, Long> successorIds = new HashMap<>();
        for (int i = state.retained.size() - 1; i >= 0; i--) {
            Retained table = state.retained.get(i);
            long successorId = Objects.requireNonNullElse(successorIds.put(table.tableId, table.id), table.tableId);
            if (table.position >= slot.confirmed()) {
                bytes += RetainedTables.bytesNotIn(version.table(table.id), version.table(successorId));
            }
        }
        return slot.lost() ? 0 : bytes;
    }

    /** Returns the first commits that end after a position, up to a total size. */
    public List<CapturedCommit> commitsAfter(long position, long maxBytes) {
        List<CapturedCommit> commits = new ArrayList<>();
        long bytes = 0;
        Cursor<byte[]> cursor = (position < state.boundary ? older : current)
                .cursor(new KeyRange(key(COMMIT, position), false, null, false));
        while (bytes < maxBytes && cursor.next()) {
            byte[] entry = cursor.value();
            bytes += entry.length;
            commits.add(CapturedCommit.decode(entry));
        }
        return commits;
    }

    /** Returns the last commit that ends at or before a position, unless it has been deleted. */
    public @Nullable CapturedCommit lastUpTo(long position) {
        CapturedCommit last = lastIn(current, position);
        return last != null ? last : lastIn(older, position);
    }

    private static @Nullable CapturedCommit lastIn(SortedStore segment, long position) {
        Cursor<byte[]> cursor = segment.cursor(new KeyRange(key(COMMIT, 0), false, key(COMMIT, position), true), true);
        return cursor.next() ? CapturedCommit.decode(cursor.value()) : null;
    }

    public StreamedTable definition(long hash) {
        return RecordCodec.read(reader(entry(key(DEFINITION, hash))), StreamedTable.class);
    }

    /** Returns an entry that must exist. */
    public byte[] entry(byte[] key) {
        byte[] value = current.get(key);
        value = value != null ? value : older.get(key);
        if (value == null) {
            throw FileErrors.corrupted("an entry of the change log is missing");
        }
        return value;
    }

    Editor edit(DatabaseVersion version, long csn, long micros, StreamRules rules) {
        return new Editor(this, version, csn, micros, rules);
    }

    /** The changes of one commit to the log. They read no run, except to store a definition for the first time. */
    static final class Editor {
        private final ChangeLog original;
        private final long csn;
        private final long micros;
        private final StreamRules rules;
        private DatabaseVersion version;
        private SortedStore current;
        private SortedStore older;
        private State state;
        private long head;
        private long totalBytes;
        private Tree<Boolean> definitions;

        /** The number of rows in the tables that this commit has retained. */
        private long retainedRows;

        private Editor(ChangeLog log, DatabaseVersion version, long csn, long micros, StreamRules rules) {
            this.original = log;
            this.version = version;
            this.csn = csn;
            this.micros = micros;
            this.rules = rules;
            this.current = log.current;
            this.older = log.older;
            this.state = log.state;
            this.head = log.head;
            this.totalBytes = log.totalBytes;
            this.definitions = log.definitions;
        }

        /** Stores a definition in the current segment, and returns its hash, or 0 for null. */
        long define(@Nullable StreamedTable table) {
            if (table == null) {
                return 0;
            }
            byte[] key = key(DEFINITION, table.hash());
            if (definitions.get(key) == null) {
                current = current.put(key, table.encode());
                definitions = definitions.put(key, true);
            }
            return table.hash();
        }

        VacatedNames vacatedNames() {
            return new VacatedNames(state.vacated);
        }

        void setVacatedNames(VacatedNames names) {
            if (!names.entries().equals(state.vacated)) {
                state = new State(
                        state.slots,
                        state.isSecond,
                        state.boundary,
                        state.boundaryBytes,
                        state.retained,
                        state.retainedCount,
                        names.entries());
            }
        }

        /** Counts a definition toward the backlog, whether or not this node has had to store it. */
        void charge(StreamedTable table) {
            totalBytes += table.encode().length;
        }

        /** Retains a table of a version for the commit that is appended next, and returns the ID of the copy. */
        long retain(DatabaseVersion source, long tableId) {
            long id = ChangeStreams.FIRST_RETAINED_ID + state.retainedCount;
            version = RetainedTables.retain(version, id, source, tableId, Map.of());
            retainedRows += rowsOf(source, tableId).size();
            List<Retained> retained = new ArrayList<>(state.retained);
            retained.add(new Retained(id, tableId, head));
            state = state.with(state.slots, retained, state.retainedCount + 1);
            return id;
        }

        /** Appends the commit, and invalidates the slots whose backlog then exceeds their limit. */
        void append(List<Section> sections, Operations.Header header, byte[] operations, SortedStore entries) {
            if (header.bytes() == Operations.TOO_LARGE) {
                changeSlots(Slot::invalidate);
                return;
            }
            if (!entries.isEmpty()) {
                current = entries.asLayer(entries.size()).apply(current);
            }
            totalBytes += header.bytes() + (long) ENTRY_BYTES * sections.size();
            addCommit(sections, operations, 2 * (header.count() + sections.size()) + retainedRows);
            for (int i = 0; i < state.slots.size(); i++) {
                Slot slot = state.slots.get(i);
                if (!slot.lost() && totalBytes - slot.confirmedBytes() > limitBytes(version.catalog(), slot)) {
                    changeSlot(slot.name(), Slot::invalidate);
                }
            }
        }

        /**
         * Adds the entry. Its positions derive from the commit time, which all nodes read from the journal, so a
         * history that continues from an earlier state never assigns them again. That also holds while the clock is
         * behind the log, because the time then selects the size of a gap.
         */
        private void addCommit(List<Section> sections, byte[] operations, long maxEvents) {
            long earliest = micros << POSITION_BITS;
            long start = earliest > head ? earliest : head + (micros * 0x9E3779B97F4A7C15L >>> 44);
            head = start + 3 + maxEvents;
            totalBytes += ENTRY_BYTES;
            current = current.append(
                    key(COMMIT, head),
                    new CapturedCommit(start, head, csn, micros, totalBytes, sections, operations, rules).encode());
        }

        void apply(CatalogChange.ChangeSlot change) {
            switch (change.operation()) {
                case ADVANCE ->
                    changeSlot(
                            change.name(), slot -> slot.advance(change.position(), change.bytes(), change.delivered()));
                case INVALIDATE -> // The slot may have advanced since it was measured.
                    changeSlot(change.name(), slot -> slot.confirmed() == change.position() ? slot.invalidate() : slot);
                case DROP -> replaceSlot(change.name(), null);
                case CREATE, CREATE_TEMPORARY -> {
                    addCommit(List.of(), Operations.Header.EMPTY, 0);
                    boolean temporary = change.operation() != CatalogChange.ChangeSlot.Operation.CREATE;
                    replaceSlot(
                            change.name(),
                            new Slot(
                                    change.name(),
                                    temporary,
                                    head,
                                    head,
                                    totalBytes,
                                    false,
                                    false,
                                    change.stamp(),
                                    0,
                                    change.bytes()));
                }
            }
        }

        private void changeSlot(String name, UnaryOperator<Slot> change) {
            changeSlots(slot -> slot.name().equals(name) ? change.apply(slot) : slot);
        }

        private void changeSlots(UnaryOperator<Slot> change) {
            state = state.with(state.slots.stream().map(change).toList(), state.retained, state.retainedCount);
        }

        private void replaceSlot(String name, @Nullable Slot slot) {
            List<Slot> slots = new ArrayList<>(state.slots);
            slots.removeIf(other -> other.name().equals(name));
            if (slot != null) {
                slots.add(slot);
            }
            state = state.with(slots, state.retained, state.retainedCount);
        }

        /** Returns the version with the changed log. */
        DatabaseVersion build() {
            if (state != original.state) {
                trim();
                storeState();
            }
            ChangeLog log = new ChangeLog(current, older, state, head, totalBytes, definitions);
            ChangeStreams streams = version.catalog().streams();
            install(streams.logId(), original.segment(false), log.segment(false));
            install(streams.secondLogId(), original.segment(true), log.segment(true));
            cache(version).set(log);
            return version;
        }

        private void install(long id, SortedStore before, SortedStore after) {
            version = before == after
                    ? version
                    : version.withTable(id, TableVersion.empty().withRows(after));
        }

        /** Releases the segments and the retained tables that no slot needs. */
        private void trim() {
            List<Slot> valid = state.slots.stream().filter(slot -> !slot.lost()).toList();
            long obsolete = valid.stream().map(Slot::confirmed).reduce(head, Math::min);
            List<Retained> retained = new ArrayList<>();
            for (Retained table : state.retained) {
                if (table.position < obsolete || valid.isEmpty()) {
                    version = RetainedTables.release(version, table.id);
                } else {
                    retained.add(table);
                }
            }
            state = state.with(state.slots, retained, state.retainedCount);
            if (obsolete >= state.boundary) {
                older = obsolete == head ? SortedStore.empty() : current;
                current = SortedStore.empty();
                definitions = Tree.empty();
                state = new State(
                        state.slots, !state.isSecond, head, totalBytes, retained, state.retainedCount, state.vacated);
            }
            ChangeStreams streams = version.catalog().streams();
            if (streams.capturing() == valid.isEmpty()) {
                version = version.withCatalog(version.catalog().withStreams(streams.withCapturing(!valid.isEmpty())));
            }
        }

        private void storeState() {
            ByteWriter out = new ByteWriter();
            RecordCodec.write(out, State.class, state);
            SortedStore first = state.isSecond ? older : current;
            StoreEditor editor = first.edit();
            // The first segment has the state unless it has just been emptied, or the log is new.
            editor.change(STATE_KEY, !first.isEmpty() && !original.state.slots.isEmpty(), out.toBytes());
            if (state.isSecond) {
                older = editor.build();
            } else {
                current = editor.build();
            }
        }
    }
}
