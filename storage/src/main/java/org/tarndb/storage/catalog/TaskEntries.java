package org.tarndb.storage.catalog;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.JobDef.Task.Kind;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The mapping from a table's rows to the entries of a job's task. The entries already have the format that the target
 * needs, so the cut-over only renames the store: a copy maps row keys to converted rows. Thread-safe.
 */
final class TaskEntries extends IndexEntries {
    private static final byte[] NO_KEY = {};

    private final TableDef source;
    private final RowConversion conversion;
    private final JobDef.Task task;
    private final List<JobDef.Task> valueTasks;
    private final Kind kind;
    private final boolean rekeyed;
    private final boolean checksKeyLengths;
    private volatile @Nullable Boolean usesFills;

    TaskEntries(TableDef source, JobDef job, JobDef.Task task) {
        super(job.target(), task.index());
        this.task = task;
        this.valueTasks = job.valueTasks();
        this.source = source;
        this.conversion = job.conversion();
        this.kind = task.kind();
        this.rekeyed = task.rekeyed();
        this.checksKeyLengths = (kind == Kind.CHECK || kind == Kind.COPY)
                && source.engine() == TableEngine.MEMORY
                && job.target().engine() == TableEngine.LSM;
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
        return kind == Kind.COPY || kind == Kind.VALUES || super.hasValues();
    }

    @Override
    public @Nullable RowLayout copyLayout() {
        return kind == Kind.COPY ? conversion.target().layout() : null;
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
                                || (checksKeyLengths && target.isIndexed(kept))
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
        if (kind == Kind.VALUES) {
            return isLarge(converted, task) ? NO_KEY : null;
        }
        if (kind != Kind.INDEX) {
            conversion.check(converted);
        }
        if (checksKeyLengths) {
            KeyLengths.checkRow(conversion.target(), converted);
        }
        byte[] key = kind == Kind.INDEX ? super.key(converted) : kind == Kind.COPY ? NO_KEY : null;
        TableDef target = conversion.target();
        return key != null && rekeyed ? join(key, target.keyCodec().keyOf(target.layout(), converted)) : key;
    }

    /** Saves converting the old row, whose content does not affect the key of a copy or a check. */
    @Override
    public byte @Nullable [] oldKey(byte[] row, boolean indexed) {
        return kind == Kind.CHECK ? null : kind == Kind.COPY && !rekeyed ? NO_KEY : super.oldKey(row, indexed);
    }

    /** Returns false for a copy, because writing a row again is cheaper than converting its old version. */
    @Override
    public boolean haveSameValue(byte[] before, byte[] after, byte[] rowKey) {
        return kind != Kind.COPY && super.haveSameValue(before, after, rowKey);
    }

    @Override
    public void forEachKey(byte[] row, Consumer<KeyWriter> action) {
        byte[] converted = conversion.convert(row);
        TableDef target = conversion.target();
        byte[] suffix = rekeyed ? target.keyCodec().keyOf(target.layout(), converted) : NO_KEY;
        super.forEachKey(converted, key -> {
            key.putRaw(suffix);
            action.accept(key);
        });
    }

    @Override
    public List<SchemaObject> jobObjects() {
        return conversion.environment().objects();
    }

    @Override
    byte[] convert(byte[] row) {
        return conversion.convert(row);
    }

    @Override
    void evaluate(byte[] row) {
        super.evaluate(conversion.convert(row));
    }

    @Override
    public boolean usesFills() {
        Boolean uses = usesFills;
        if (uses == null) {
            uses = super.usesFills()
                    || (conversion.hasFills() && (kind != Kind.INDEX || rekeyed || usesFilledColumn()));
            usesFills = uses;
        }
        return uses;
    }

    private boolean usesFilledColumn() {
        return IntStream.range(0, conversion.target().columns().size())
                .anyMatch(ordinal -> conversion.mayDependOnFill(ordinal)
                        && (super.usesColumn(ordinal) || super.usesInExpression(ordinal)));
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
    public byte[] value(byte[] row, byte[] rowKey) {
        return switch (kind) {
            case COPY -> withReferences(LargeValue.detachAll(conversion.convert(row)), rowKey);
            case VALUES -> largeValue(conversion.convert(row), task, rowKey).toBytes();
            case CHECK, INDEX -> hasValues() ? super.value(conversion.convert(row), rowKey) : NO_VALUE;
        };
    }

    /** Replaces the values that other tasks of the job store. */
    private byte[] withReferences(byte[] converted, byte[] rowKey) {
        RowLayout layout = conversion.target().layout();
        @Nullable Object[] values = null;
        for (JobDef.Task column : valueTasks) {
            if (isLarge(converted, column)) {
                values = values == null ? layout.decodeInline(converted) : values;
                values[column.ordinal()] = largeValue(converted, column, rowKey).detach();
            }
        }
        return values == null ? converted : layout.withFills(layout.encode(values), layout.fills(converted));
    }

    private boolean isLarge(byte[] converted, JobDef.Task column) {
        return conversion.target().layout().inlineBytes(converted, column.ordinal()) >= column.largeValueBytes();
    }

    private LargeValue largeValue(byte[] converted, JobDef.Task column, byte[] rowKey) {
        TableDef target = conversion.target();
        return target.layout().toLargeValue(converted, column.ordinal(), target.columnId(column.ordinal()), rowKey);
    }

    @Override
    public boolean isEvaluationError(TarnException e) {
        return RowConversion.isRowError(e) || e.code() == ErrorCode.LIMIT_EXCEEDED;
    }

    @Override
    TarnException writeError(byte[] rowKey, TarnException cause) {
        return RowConversion.inRow(cause, source, rowKey)
                .withHint("The table is being altered, so new rows must also fit its new definition.");
    }
}
