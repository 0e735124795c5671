package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.CapturedCommit.Body;
import org.tarndb.txn.capture.CapturedCommit.Section;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.WriteSet;

/**
 * The capture of one commit. It enforces the invariant of change streams: in every version, the change log leads from
 * the position of each slot to the version's published rows, or the slot is marked as lost.
 *
 * <p>The leader and every replay of the journal run it on the versions before and after the commit. {@link #read}
 * does the work that grows with the commit, and needs no latch. Not thread-safe.
 */
public final class ChangeCapture {
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int MAX_HEAP_BYTES = 1 << 20;

    /** Separates the keys of the chunks that concurrent commits write, before they have positions. */
    private static final AtomicLong SERIAL = new AtomicLong();

    private final List<CatalogChange> ddl;
    private final WriteSet writes;
    private final StoreManager stores;

    /** The version from which the rows were read, or null. */
    private @Nullable DatabaseVersion source;

    private List<TableCapture> tables = List.of();
    private Body body = Body.EMPTY;
    private long bodyBytes;
    private long limitBytes;

    /** Whether a rewrite has discarded the format of a transient row. */
    private boolean lacksNotes;

    private UnaryOperator<SortedStore> chunks = UnaryOperator.identity();

    private ChangeCapture(List<CatalogChange> ddl, WriteSet writes, StoreManager stores) {
        this.ddl = ddl;
        this.writes = writes;
        this.stores = stores;
    }

    /** Returns the capture for changes, or null if there is no slot after them. */
    public static @Nullable ChangeCapture of(
            DatabaseVersion after, List<CatalogChange> ddl, WriteSet writes, StoreManager stores) {
        return after.catalog().streams().hasLog() ? new ChangeCapture(ddl, writes, stores) : null;
    }

    /** Returns whether {@link #read} is unnecessary, or has read the same rows from earlier versions. */
    public boolean isCurrent(DatabaseVersion before, DatabaseVersion after) {
        DatabaseVersion earlier = source;
        if (!isCapturing(before)
                || (earlier != null
                        && earlier.catalog() == before.catalog()
                        && ddl.isEmpty()
                        && !writes.hasTruncations())) {
            return true;
        }
        if (earlier == null && before.catalog().streams() != after.catalog().streams()) {
            return false; // Planning may visit many tables, which should first happen outside the latch.
        }
        List<TableCapture> planned = TableCapture.plan(before, after, ddl, writes);
        if (earlier == null) {
            return planned.isEmpty() && !writes.contains(ChangeStreams.NOTES_ID);
        }
        boolean same = planned.size() == tables.size() && limitBytes == ChangeLog.limitBytes(before.catalog(), stores);
        for (int i = 0; same && i < planned.size(); i++) {
            TableCapture table = planned.get(i);
            // The transaction has locked the rows that it has written.
            same = table.isSameAs(tables.get(i))
                    && (table.scope() == TableCapture.Scope.WRITTEN || rowsOf(earlier, table) == rowsOf(before, table));
        }
        if (!same) {
            source = null;
            tables = List.of();
            body = Body.EMPTY;
        }
        return same;
    }

    private static SortedStore rowsOf(DatabaseVersion version, TableCapture table) {
        TableVersion data = version.table(table.tableId());
        return data == null ? SortedStore.empty() : data.rows();
    }

    private boolean isCapturing(DatabaseVersion version) {
        return logOf(version).isCapturing();
    }

    private ChangeLog logOf(DatabaseVersion version) {
        try (Pin pin = stores.pin()) {
            return ChangeLog.of(version);
        }
    }

    /**
     * Reads the changed rows, up to the size limit. Requires a pin until the result is installed. If the commit only
     * writes rows, {@code after} may be the same version as {@code before}.
     */
    public void read(DatabaseVersion before, DatabaseVersion after, Cancellation cancellation) {
        tables = TableCapture.plan(before, after, ddl, writes);
        limitBytes = ChangeLog.limitBytes(before.catalog(), stores);
        bodyBytes = 0;
        try (BodyWriter out = new BodyWriter(before)) {
            Set<Long> transients = readNotes(out);
            for (int i = 0; i < tables.size() && bodyBytes <= limitBytes; i++) {
                TableCapture table = tables.get(i);
                table.read(i, before, after, writes, transients.contains(table.tableId()), item -> {
                    cancellation.throwIfCancelled();
                    bodyBytes += item == null ? limitBytes + 1 : 0;
                    return item != null && out.add(item);
                });
            }
            out.finish();
        }
        source = before;
    }

    /** Returns the IDs of the tables that have transient rows. */
    private Set<Long> readNotes(BodyWriter out) {
        Set<Long> transients = new HashSet<>(0);
        for (Cursor<byte[]> notes = writes.writesOf(ChangeStreams.NOTES_ID).cursor();
                bodyBytes <= limitBytes && notes.next(); ) {
            CapturedItem note = Objects.requireNonNull(CapturedItem.read(ChangeLog.unwrap(notes.value())));
            if (note.kind() != CapturedItem.Kind.TRANSIENT) {
                out.add(note);
                continue;
            }
            for (int i = 0; i < tables.size(); i++) {
                StreamedTable table = tables.get(i).after();
                if (table != null && table.table().id() == note.section()) {
                    if (!table.table().layout().canRead(Objects.requireNonNull(note.after()))) {
                        lacksNotes = true;
                        continue;
                    }
                    out.add(new CapturedItem(note.kind(), i, null, note.after()));
                    transients.add(note.section());
                }
            }
        }
        return transients;
    }

    /** The writer of a body, which moves to chunks, and then to runs, as it grows. */
    private final class BodyWriter implements AutoCloseable {
        private final DatabaseVersion before;
        private ByteWriter chunk = new ByteWriter();
        private long chunkStart;
        private long items;
        private Body stored = Body.EMPTY;
        private @Nullable StoreLoader loader;

        BodyWriter(DatabaseVersion before) {
            this.before = before;
        }

        boolean add(CapturedItem item) {
            items++;
            bodyBytes += item.write(chunk);
            if (bodyBytes - chunkStart >= CHUNK_BYTES) {
                flush();
            }
            return bodyBytes <= limitBytes;
        }

        private StoreLoader flush() {
            if (loader == null) {
                loader = stores.space(ChangeLog.table(before.catalog())).loader(MAX_HEAP_BYTES);
                // The chunks of earlier processes and of other nodes have lower CSNs.
                stored = new Body(
                        0,
                        0,
                        new ByteWriter()
                                .putByte(ChangeLog.CHUNK)
                                .putLong(before.csn())
                                .putLong(SERIAL.incrementAndGet())
                                .toBytes());
            }
            loader.add(
                    stored.chunkKey(stored.chunks()),
                    ChangeLog.wrap(chunk.putByte(0).toBytes()));
            stored = new Body(items, stored.chunks() + 1, stored.data());
            chunk = new ByteWriter();
            chunkStart = bodyBytes;
            return loader;
        }

        void finish() {
            boolean isInline = loader == null || bodyBytes > limitBytes;
            chunks = isInline ? UnaryOperator.identity() : flush().buildLayer();
            body = isInline ? new Body(items, 0, chunk.putByte(0).toBytes()) : stored;
        }

        @Override
        public void close() {
            if (loader != null) {
                loader.close();
            }
        }
    }

    /** Rejects a commit that a publication cannot express. Only the leader checks. */
    public void requireStreamable(DatabaseVersion after) {
        if (lacksNotes) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot rewrite a published table in a transaction that has inserted and deleted one of its rows");
        }
        Catalog catalog = after.catalog();
        for (TableCapture table : ddl.isEmpty() ? List.<TableCapture>of() : tables) {
            for (StreamedTable.Route route : table.before() == null
                    ? List.<StreamedTable.Route>of()
                    : table.before().routes()) {
                requireReloadable(table, route, after);
                TableDef successor = catalog.table(route.name());
                StreamedTable published = successor == null ? null : catalog.published(successor.id());
                if (successor != null
                        && successor.id() != route.targetId()
                        && (published == null || published.route(route.publication()) == null)
                        && catalog.streams().visiblePublications().containsKey(route.publication())) {
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "cannot replace " + successor.describe()
                                            + " with a table that is not in publication \"" + route.publication()
                                            + "\"")
                            .withHint(
                                    "Add the new table to the publication in the same transaction, or remove the old one first.");
                }
            }
        }
    }

    /** Rejects a new name or key, after which all rows are sent again, if the publication cannot replace them. */
    private void requireReloadable(TableCapture table, StreamedTable.Route old, DatabaseVersion version) {
        StreamedTable after = table.after();
        StreamedTable.Route route = after == null ? null : after.route(old.publication());
        if (after != null
                && route != null
                && route.targetId() == old.targetId()
                && !route.canReplaceRows()
                && (!after.hasSameIdentity(route, Objects.requireNonNull(table.before()), old)
                        || version.isRewrittenSince(Objects.requireNonNull(source), table.tableId()))
                && !rowsOf(version, table).isEmpty()) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot rewrite or change the name or key of published table \"" + old.name() + "\"")
                    .withDetail("Publication \"" + old.publication()
                            + "\" does not publish the operations that would replace its rows.");
        }
    }

    /** Returns the version after the commit with its change log. The capture must be {@linkplain #isCurrent current}. */
    public DatabaseVersion install(DatabaseVersion before, DatabaseVersion after, long csn, long commitMicros) {
        try (Pin pin = stores.pin()) {
            ChangeLog log = ChangeLog.of(after);
            if (log.isCapturing() && (bodyBytes > 0 || tables.stream().anyMatch(TableCapture::changesTable))) {
                log = bodyBytes > limitBytes
                        ? log.limit(-1)
                        : append(log, before, after, csn, commitMicros).limit(limitBytes);
            }
            for (CatalogChange change : ddl) {
                log = change instanceof CatalogChange.ChangeSlot slot ? log.apply(slot, csn, commitMicros) : log;
            }
            return log.installIn(after);
        }
    }

    private ChangeLog append(
            ChangeLog previous, DatabaseVersion before, DatabaseVersion after, long csn, long commitMicros) {
        ChangeLog log = previous.withDefinitions(tables);
        Set<String> vacated = new HashSet<>();
        for (TableCapture table : tables) {

            if (table.before() != table.after()) {
                Set<String> names = TableCapture.namesOf(table.before());
                names.removeAll(TableCapture.namesOf(table.after()));
                vacated.addAll(names);
            }
        }
        if (!vacated.isEmpty()) { // A Java subscription that has been dropped starts over with a snapshot.
            before.catalog().streams().publications().forEach((name, publication) -> {
                if (publication.isHidden()
                        && !after.catalog().streams().publications().containsKey(name)) {
                    vacated.removeIf(entry -> entry.startsWith(name + "\0"));
                }
            });
        }
        log = vacated.isEmpty() ? log : log.withVacated(vacated);
        List<Section> sections = new ArrayList<>(tables.size());
        for (TableCapture table : tables) {
            sections.add(new Section(
                    TableCapture.hash(table.before()),
                    TableCapture.hash(table.after()),
                    table.scope() == TableCapture.Scope.NEW
                            || table.scope() == TableCapture.Scope.ALL
                            || (rowsOf(before, table).isEmpty() && table.scope() != TableCapture.Scope.NONE),
                    table.truncated(),
                    table.before() != table.after()
                            && TableCapture.namesOf(table.after()).stream().anyMatch(log::isVacated)));
        }
        return log.append(csn, commitMicros, sections, body, bodyBytes, chunks);
    }
}
