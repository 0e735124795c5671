package org.tarndb.txn.stream;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.type.SystemType;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.capture.StreamRules;
import org.tarndb.txn.stream.TableComparison.Pass;

/**
 * The events of one committed transaction, which are decoded as they are requested. Definitions come first, then the
 * operations in their order, and finally the differences of the tables that have changed in bulk. Only the deletions
 * of a compared partition precede the operations, which may put the same keys into another one. Not thread-safe.
 */
public final class StreamTransaction {
    /** The number of operations or batches of rows without an event after which the caller gets control. */
    private static final int MAX_SILENT_STEPS = 64;

    private final SlotReader reader;
    private final CapturedCommit commit;
    private final Map<Long, TableDecoder> tables = new HashMap<>(4);
    private final Map<Long, TableComparison> compared = new LinkedHashMap<>();
    private final Queue<StreamEvent> events = new ArrayDeque<>(2);
    private final Consumer<StreamEvent> sink = events::add;

    /** The remaining work. Each step adds a bounded number of events, and returns whether it has more. */
    private final Queue<BooleanSupplier> steps = new ArrayDeque<>(2);

    private long position;

    StreamTransaction(SlotReader reader, CapturedCommit commit, List<TableDecoder> decoders) {
        this.reader = reader;
        this.commit = commit;
        this.position = begin();
        for (TableDecoder table : decoders) {
            tables.put(table.tableId, table);
            if (table.effect != null) {
                compared.put(table.tableId, new TableComparison(table));
            }
        }
        steps.add(() -> {
            if (commit.rules() == StreamRules.ORIGINAL) {
                decoders.forEach(TableDecoder::requireNoStaleRows);
            }
            decoders.forEach(table -> table.describe(sink));
            return false;
        });
        if (compared.isEmpty()) {
            steps.add(new OperationCursor(this::decode));
            return;
        }
        Map<Long, TransientRows> transients = new HashMap<>();
        compared.forEach((id, comparison) -> transients.put(
                id, new TransientRows(Objects.requireNonNull(tables.get(id)), comparison, commit.rules())));
        addTransients(transients, TransientRows::observe);
        addStep(() -> transients.values().forEach(TransientRows::verify));
        addPass(Pass.KEYS, table -> true);
        addPass(Pass.DELETE, TableComparison::wasPartition);
        steps.add(new OperationCursor(this::decode));
        addPass(Pass.DELETE, table -> !table.wasPartition());
        addStep(() -> decoders.forEach(table -> table.clearName(sink)));
        addTransients(transients, (rows, operation) -> rows.decode(operation, sink));
        addPass(Pass.UPDATE, table -> true);
        addPass(Pass.INSERT, table -> true);
    }

    private void addPass(Pass pass, Predicate<TableComparison> selected) {
        for (TableComparison table : compared.values().stream().filter(selected).toList()) {
            boolean[] started = {false};
            steps.add(() -> (started[0] || (started[0] = table.start(pass)))
                    && reader.read(version -> table.next(version, sink)));
        }
    }

    private void addStep(Runnable step) {
        steps.add(() -> {
            step.run();
            return false;
        });
    }

    private void addTransients(Map<Long, TransientRows> transients, BiConsumer<TransientRows, Operation> action) {
        steps.add(new OperationCursor(operation -> {
            TransientRows rows = transients.get(operation.tableId());
            if (rows != null) {
                action.accept(rows, operation);
            }
        }));
    }

    private void decode(Operation operation) {
        TableDecoder table = tables.get(operation.tableId());
        if (operation.isMessage()) {
            events.add(StreamEvent.message(
                    operation.kind() == Operation.Kind.MESSAGE,
                    new String(Objects.requireNonNull(operation.before()), StandardCharsets.UTF_8),
                    Objects.requireNonNull(operation.after())));
        } else if (table != null) {
            table.decode(operation, sink);
        }
    }

    /** Returns the position that precedes the events. */
    public long begin() {
        return commit.start() + 1;
    }

    /** Returns the position that acknowledges the transaction. Its commit has the preceding one. */
    public long end() {
        return commit.end();
    }

    /** Returns the position of the last event, which is the same for every reader with these publications. */
    public long position() {
        return position;
    }

    public long csn() {
        return commit.csn();
    }

    public long commitMicros() {
        return commit.commitMicros();
    }

    /** Returns the next event, or null after the last. */
    public @Nullable StreamEvent next() {
        try {
            for (int i = 0; events.isEmpty() && !steps.isEmpty(); i++) {
                if (i == MAX_SILENT_STEPS) {
                    return StreamEvent.PROGRESS;
                }
                if (!steps.element().getAsBoolean()) {
                    steps.remove();
                }
            }
        } catch (TarnException e) {
            throw e.code() == ErrorCode.OBJECT_NOT_IN_STATE && e.hint() == null
                    ? e.withHint("Copy the tables again, or skip the transaction by advancing the slot to "
                            + SystemType.formatLsn(end()) + ".")
                    : e;
        }
        position += events.isEmpty() ? 0 : 1;
        return events.poll();
    }

    /** A step that passes one operation at a time to an action. */
    private final class OperationCursor implements BooleanSupplier {
        private final Consumer<Operation> action;
        private final ByteReader lastChunk = ChangeLog.reader(commit.operations());
        private final Operations.Header header = Operations.Header.read(lastChunk);
        private @Nullable ByteReader chunk;
        private int number = -1;

        OperationCursor(Consumer<Operation> action) {
            this.action = action;
        }

        @Override
        public boolean getAsBoolean() {
            if (chunk == null) {
                chunk = ++number < header.chunks() ? ChangeLog.reader(entry(0)) : lastChunk;
            }
            Operation operation = Operation.read(chunk, this::entry);
            if (operation == null) {
                chunk = null;
                return number < header.chunks();
            }
            action.accept(operation);
            return true;
        }

        private byte[] entry(int array) {
            return reader.read(version -> ChangeLog.of(version).entry(header.entryKey(number, array)));
        }
    }
}
