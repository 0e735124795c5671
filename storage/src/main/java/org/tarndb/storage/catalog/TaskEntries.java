package org.tarndb.storage.catalog;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.JobDef.Task.Kind;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.TarnException;

/**
 * The mapping from a table's rows to the entries of a job's task. The entries already have the format that the target
 * needs, so the cut-over only renames the store: a copy maps row keys to converted rows. Thread-safe.
 */
final class TaskEntries extends IndexEntries {
    private static final byte[] NO_KEY = {};

    private final TableDef source;
    private final RowConversion conversion;
    private final Kind kind;
    private final boolean rekeyed;
    private volatile @Nullable Boolean usesFills;

    TaskEntries(TableDef source, RowConversion conversion, JobDef.Task task) {
        super(conversion.target(), task.index());
        this.source = source;
        this.conversion = conversion;
        this.kind = task.kind();
        this.rekeyed = task.rekeyed();
    }

    @Override
    public TableDef table() {
        return source;
    }

    @Override
    public boolean isTask() {
        return true;
    }

    @Override
    public boolean isComputed() {
        return true;
    }

    @Override
    public boolean isSorted() {
        return kind != Kind.INDEX && !rekeyed;
    }

    @Override
    public boolean endsWithRowKey() {
        return !rekeyed;
    }

    @Override
    public boolean hasValues() {
        return kind == Kind.COPY || super.hasValues();
    }

    @Override
    public @Nullable KeyCodec codecIfAvailable() {
        return kind == Kind.INDEX ? super.codecIfAvailable() : null;
    }

    /** Returns false, because the table's columns cannot change during a job. */
    @Override
    public boolean usesColumn(int ordinal) {
        return false;
    }

    @Override
    public boolean usesInExpression(int ordinal) {
        return false;
    }

    @Override
    public boolean reads(int ordinal) {
        int columnId = source.columnId(ordinal);
        TableDef target = conversion.target();
        int kept = target.ordinalOfId(columnId);
        return conversion.reads(columnId)
                || (kept >= 0
                        && (super.usesColumn(kept)
                                || super.usesInExpression(kept)
                                || (rekeyed && target.primaryKey().contains(kept))));
    }

    @Override
    public void compile() {
        conversion.compile();
        super.compile();
    }

    @Override
    public byte @Nullable [] key(byte[] row) {
        byte[] converted = conversion.convert(row);
        if (kind != Kind.INDEX) {
            conversion.check(converted);
        }
        byte[] key = kind == Kind.INDEX ? super.key(converted) : kind == Kind.COPY ? NO_KEY : null;
        TableDef target = conversion.target();
        return key != null && rekeyed ? join(key, target.keyCodec().keyOf(target.layout(), converted)) : key;
    }

    @Override
    public boolean usesFills() {
        Boolean uses = usesFills;
        if (uses == null) {
            uses = conversion.hasFills()
                    && (kind != Kind.INDEX
                            || rekeyed
                            || IntStream.range(0, conversion.target().columns().size())
                                    .anyMatch(ordinal -> conversion.mayDependOnFill(ordinal)
                                            && (super.usesColumn(ordinal) || super.usesInExpression(ordinal))));
            usesFills = uses;
        }
        return uses;
    }

    @Override
    public byte @Nullable [] expectedKey(byte[] row) {
        if (!conversion.hasFills() || usesFills()) {
            return keyIfComputable(row);
        }
        try {
            return super.key(conversion.convertWithoutFills(row));
        } catch (TarnException e) {
            if (!isEvaluationError(e)) {
                throw e;
            }
            return null;
        }
    }

    @Override
    public boolean write(KeyWriter writer, byte[] row, byte[] rowKey) {
        byte[] key = key(row);
        if (key != null) {
            writer.reset();
            writer.putRaw(key);
            writer.putRaw(rekeyed ? NO_KEY : rowKey);
        }
        return key != null;
    }

    @Override
    public byte[] value(byte[] row) {
        return kind == Kind.COPY
                ? LargeValue.detachAll(conversion.convert(row))
                : hasValues() ? super.value(conversion.convert(row)) : NO_VALUE;
    }

    @Override
    public boolean isEvaluationError(TarnException e) {
        return RowConversion.isRowError(e);
    }

    @Override
    TarnException writeError(byte[] rowKey, TarnException cause) {
        return RowConversion.inRow(cause, source, rowKey)
                .withHint("The table is being altered, so new rows must also fit its new definition.");
    }
}
