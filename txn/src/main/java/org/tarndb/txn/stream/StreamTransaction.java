package org.tarndb.txn.stream;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.CapturedItem;
import org.tarndb.txn.stream.StreamEvent.Kind;

/**
 * The events of one committed transaction, which are decoded as they are requested. Truncations come first, then
 * deletions, updates, and finally messages and insertions, so that a consumer never holds a duplicate key. Not
 * thread-safe.
 */
public final class StreamTransaction {
    private static final List<Kind> PASSES = List.of(Kind.TRUNCATE, Kind.DELETE, Kind.UPDATE, Kind.INSERT);

    private final SlotReader reader;
    private final CapturedCommit commit;
    private final List<TableDecoder> tables;
    private final Set<Long> voided = new HashSet<>();
    private final Queue<StreamEvent> events = new ArrayDeque<>(2);
    private int pass;
    private int nextChunk;
    private @Nullable ByteReader chunk;
    private long index;

    /** Whether an item has an old row. Otherwise the pass for updates is unnecessary. */
    private boolean hasOldRows;

    StreamTransaction(SlotReader reader, CapturedCommit commit, List<TableDecoder> tables) {
        this.reader = reader;
        this.commit = commit;
        this.tables = tables;
        for (TableDecoder table : tables) {
            table.requireNoGap(commit.end());
            Long target = table.voidedTarget();
            if (target != null) {
                voided.add(target);
            }
            table.describe(nextPosition(), events);
        }
        startPass(1);
    }

    /** Returns the position that precedes the events. */
    public long begin() {
        return commit.start() + 1;
    }

    /** Returns the position that acknowledges the transaction. Its commit has the preceding one. */
    public long end() {
        return commit.end();
    }

    public long csn() {
        return commit.csn();
    }

    public long commitMicros() {
        return commit.commitMicros();
    }

    /** Returns a position that depends only on the pass and the item, so that all nodes agree on it. */
    private long nextPosition() {
        return commit.start() + 2 + 2 * (pass * (commit.body().items() + tables.size()) + index++);
    }

    private void startPass(int number) {
        pass = number;
        nextChunk = 0;
        index = 0;
    }

    /** Returns the next event, or null after the last. */
    public @Nullable StreamEvent next() {
        while (events.isEmpty() && pass < CapturedCommit.PASSES) {
            CapturedItem item = nextItem();
            Kind kind = PASSES.get(pass);
            if (item == null) {
                startPass(kind == Kind.DELETE && !hasOldRows ? pass + 2 : pass + 1);
                continue;
            }
            long position = nextPosition();
            hasOldRows |= item.before() != null;
            if (item.kind() != CapturedItem.Kind.MESSAGE && item.kind() != CapturedItem.Kind.NONTRANSACTIONAL_MESSAGE) {
                tables.get((int) item.section()).decode(item, kind, position, voided, events);
            } else if (kind == Kind.INSERT) {
                String prefix = new String(Objects.requireNonNull(item.before()), StandardCharsets.UTF_8);
                events.add(
                        item.kind() == CapturedItem.Kind.MESSAGE
                                ? new StreamEvent(Kind.MESSAGE, position, null, null, null, prefix, item.after())
                                : new StreamEvent(
                                        Kind.NONTRANSACTIONAL_MESSAGE, end(), null, null, null, prefix, item.after()));
            }
        }
        return events.poll();
    }

    private @Nullable CapturedItem nextItem() {
        CapturedCommit.Body body = commit.body();
        while (true) {
            CapturedItem item = chunk == null ? null : CapturedItem.read(chunk);
            if (item != null) {
                return item;
            }
            chunk = null;
            int number = nextChunk++;
            if (number >= Math.max(1, body.chunks())) {
                return null;
            }
            chunk = body.chunks() == 0
                    ? new ByteReader(body.data(), "change log")
                    : reader.read(log -> log.chunk(body, number));
        }
    }
}
