package org.tarndb.txn.statement;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.view.VersionReadView;

/**
 * The tables, sequences, views and routines that a transaction has opened. Every transaction records them, because it
 * may become a migration later, which then locks and validates them. Not thread-safe.
 */
public final class OpenedObjects implements VersionReadView.Guard {
    /** An opened object. A linked list keeps the cost for short transactions low. */
    public static final class Read {
        public final SchemaObject object;
        private final @Nullable Read older;
        /** For a table, the CSN of the oldest version read. For a sequence, the expected number of changes. */
        private long position;
        /** Whether a migration's lock has protected the object since it was read or validated. */
        public boolean isLocked;

        private Read(SchemaObject object, long position, @Nullable Read older) {
            this.object = object;
            this.position = position;
            this.older = older;
        }
    }

    /** A position in the transaction's reads. */
    public record Mark(@Nullable Read newest, @Nullable Catalog catalogRead) {
        public static final Mark START = new Mark(null, null);

        /** Returns the reads up to this position, newest first. */
        public Stream<Read> reads() {
            return Stream.iterate(newest, Objects::nonNull, read -> read.older);
        }

        public Stream<SchemaObject> tablesAndSequences() {
            return reads().map(read -> read.object).filter(OpenedObjects::hasData);
        }
    }

    private final TransactionState transaction;
    private @Nullable Read newest;
    /** The committed catalog at the first read of a system view, or null. */
    private @Nullable Catalog catalogRead;

    private boolean countsCatalogReads;
    private int opens;

    OpenedObjects(TransactionState transaction) {
        this.transaction = transaction;
    }

    /** Returns whether an object has data, and not only a definition. */
    public static boolean hasData(@Nullable SchemaObject object) {
        return object instanceof TableDef || object instanceof SequenceDef;
    }

    /** Returns whether other transactions can write a table. */
    public static boolean isShared(TableDef table, DatabaseVersion version) {
        return version.table(table.id()) != null && !table.name().isTemporary();
    }

    /**
     * Opens a table. For a migration, the result has the rows that the table had when it was locked.
     *
     * @throws TarnException SCHEMA_CHANGED if the table has been altered since {@code version}, or a lock error
     */
    @Override
    public DatabaseVersion open(TableDef table, DatabaseVersion version) {
        opens++;
        if (transaction.isInSandbox()) {
            transaction.checkSandbox(table, false);
            return version;
        }
        if (transaction.migration().isActive()) {
            return transaction.migration().open(table, version);
        }
        Read read = find(table.id());
        if (read != null) {
            read.position = Math.min(read.position, version.csn());
        } else if (!transaction.isReadOnly() && isShared(table, version)) {
            addTable(table.id(), version);
        }
        return version;
    }

    /** Opens a sequence, and returns the definition to use, which a cut-over may have replaced. */
    public SequenceDef open(SequenceDef planned, SequenceAccess access, Cancellation cancellation) {
        if (transaction.isInSandbox()) {
            if (access != SequenceAccess.DRAW) {
                throw new BlockingRequiredException("It reads or sets " + planned.describe() + ".");
            }
            return planned;
        }
        opens++;
        SequenceDef sequence = transaction.migration().open(planned, access, cancellation);
        Read read = find(sequence.id());
        if (read == null) {
            DatabaseContext context = transaction.context();
            if (sequence.name().isTemporary()
                    || !(context.pipeline.tip().catalog().object(sequence.id()) instanceof SequenceDef committed)) {
                return sequence;
            }
            read = add(committed, context.sequences.changeCount(committed));
        }
        boolean changes = access != SequenceAccess.READ;
        read.position += changes && sequence.counterId() == ((SequenceDef) read.object).counterId() ? 1 : 0;
        return sequence;
    }

    /**
     * Opens the definition of a view or routine, and ignores other objects.
     *
     * @param isUsed false if the caller will look the object up again, and so only needs the lock
     * @throws TarnException SERIALIZATION_FAILURE if a migration uses an outdated definition, or a lock error
     */
    public void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        opens += isUsed && !hasData(object) ? 1 : 0;
        boolean isMigration = transaction.migration().isActive();
        if (hasData(object)
                || (!isMigration && (!isUsed || transaction.isReadOnly()))
                || contains(object.id())
                || object.name().isTemporary()) {
            return;
        }
        DatabaseVersion version = transaction.views().newestToRead();
        SchemaObject committed = version.catalog().object(object.id());
        if (committed == null) {
            return;
        }
        // The transaction's own change derives from the committed definition, and may be rolled back.
        SchemaObject used =
                Objects.equals(object, transaction.views().viewCatalog(version).object(object.id()))
                        ? committed
                        : object;
        transaction.migration().openDefinition(used, isUsed, cancellation);
        if (isUsed) {
            add(used, 0);
        }
    }

    /** Reports a read of a system view. */
    public void onCatalogRead() {
        opens += countsCatalogReads ? 1 : 0;
        if (catalogRead == null) {
            catalogRead = Objects.requireNonNullElseGet(transaction.snapshot(), transaction.views()::newestToRead)
                    .catalog();
        }
    }

    /** Records the committed definition of a table, because the transaction's own changes may be rolled back. */
    public void addTable(long tableId, DatabaseVersion version) {
        TableDef committed = version.catalog().table(tableId);
        if (committed != null) {
            add(committed, version.csn());
        }
    }

    private Read add(SchemaObject object, long position) {
        newest = new Read(object, position, newest);
        newest.isLocked = transaction.migration().isActive();
        return newest;
    }

    public boolean contains(long objectId) {
        return find(objectId) != null;
    }

    private @Nullable Read find(long objectId) {
        Read read = newest;
        while (read != null && read.object.id() != objectId) {
            read = read.older;
        }
        return read;
    }

    /** Returns whether another transaction has changed a locked object since it was opened. */
    public boolean isStale(Read read, DatabaseVersion tip) {
        long id = read.object.id();
        if (read.object instanceof SequenceDef sequence) {
            return transaction.context().sequences.changeCount(sequence) != read.position;
        }
        if (read.object instanceof TableDef table) {
            TableDef current = tip.catalog().table(id);
            return current == null || !current.hasSameDefinition(table) || tip.rowsCsn(id) > read.position;
        }
        return !read.object.equals(tip.catalog().object(id));
    }

    /** Returns a number that grows whenever the transaction opens an object. */
    public long opens() {
        return opens;
    }

    public Mark mark() {
        return new Mark(newest, catalogRead);
    }

    /** Makes a replay repeat the reads of the system views, which from now on count like those of tables. */
    public void onCatalogReadOutdated() {
        countsCatalogReads = true;
    }

    /** Forgets the reads after a position. The caller must repeat them, and compare their results. */
    public void forgetAfter(Mark mark) {
        newest = mark.newest;
        catalogRead = countsCatalogReads ? mark.catalogRead : catalogRead;
    }
}
