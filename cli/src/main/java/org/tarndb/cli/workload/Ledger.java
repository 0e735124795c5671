package org.tarndb.cli.workload;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The expected contents of the orders table, tracked outside the database. A null or empty value means that the row
 * does not exist.
 *
 * <p>A writer calls {@link #begin} before each statement and {@link #commit} or {@link #abort} afterward. A write that
 * was pending when the process died may or may not have committed, so both outcomes are accepted.
 *
 * <p>Thread-safe, provided that each key is written by only one thread.
 */
public final class Ledger {
    private final Orders orders;
    private final @Nullable OutputStream log;
    private final Map<Long, Optional<OrderValues>> committed = new ConcurrentHashMap<>();
    private final Map<Long, Optional<OrderValues>> pending = new ConcurrentHashMap<>();
    private final Set<Long> deleted = ConcurrentHashMap.newKeySet();
    private final Set<Long> reused = ConcurrentHashMap.newKeySet();
    private volatile int maxReusedKeys = -1;
    private final LongAdder commitCount = new LongAdder();

    public Ledger(Orders orders) {
        this(orders, null);
    }

    /** Creates a ledger that logs each change for {@link #replay}. The log must be unbuffered to survive a kill. */
    public Ledger(Orders orders, @Nullable OutputStream log) {
        this.orders = orders;
        this.log = log;
    }

    /** Restores a ledger from its log, ignoring an incomplete last line. */
    public static Ledger replay(Orders orders, Path logFile) throws IOException {
        Ledger ledger = new Ledger(orders);
        String text = Files.readString(logFile);
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            String[] fields = line.split(" ", -1);
            long key = Long.parseLong(fields[1]);
            switch (fields[0]) {
                case "PUT" ->
                    ledger.begin(
                            key,
                            new OrderValues(
                                    fields[2],
                                    Long.parseLong(fields[3]),
                                    fields[4].charAt(0),
                                    Long.parseLong(fields[5]),
                                    Integer.parseInt(fields[6])));
                case "DELETE" -> ledger.begin(key, null);
                case "COMMIT" -> ledger.commit(key);
                case "ABORT" -> ledger.abort(key);
                default -> throw new IOException("invalid line in ledger \"" + logFile + "\": " + line);
            }
        }
        return ledger;
    }

    void begin(long key, @Nullable OrderValues values) throws IOException {
        pending.put(key, Optional.ofNullable(values));
        if (values == null) {
            append("DELETE", key);
        } else {
            append(
                    "PUT",
                    key,
                    values.reference(),
                    values.customer(),
                    values.status(),
                    values.priceCents(),
                    values.lineItems());
        }
    }

    void commit(long key) throws IOException {
        committed.put(key, Objects.requireNonNull(pending.remove(key)));
        if (get(key) == null) {
            deleted.add(key);
        }
        commitCount.increment();
        append("COMMIT", key);
    }

    void abort(long key) throws IOException {
        pending.remove(key);
        append("ABORT", key);
    }

    private void append(Object... fields) throws IOException {
        if (log != null) {
            String line = Arrays.stream(fields).map(Object::toString).collect(Collectors.joining(" ", "", "\n"));
            synchronized (this) {
                log.write(line.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Returns the last committed values of a row. */
    @Nullable
    OrderValues get(long key) {
        Optional<OrderValues> values = committed.get(key);
        return values == null ? orders.get(key) : values.orElse(null);
    }

    /** Returns whether {@code actual} matches the last committed write or the pending write of a row. */
    boolean allows(long key, @Nullable OrderValues actual) {
        return Objects.equals(actual, get(key)) || Optional.ofNullable(actual).equals(pending.get(key));
    }

    /** Returns whether a row with this key has ever been deleted. */
    boolean wasDeleted(long key) {
        return deleted.contains(key);
    }

    /** Limits the number of distinct keys that writers insert again after a deletion. */
    void limitReusedKeys(int count) {
        maxReusedKeys = count;
    }

    /** Returns whether a writer may write a key. Counts it toward the limit if its row has been deleted. */
    boolean tryUse(long key) {
        return maxReusedKeys < 0
                || !wasDeleted(key)
                || reused.contains(key)
                || (reused.size() < maxReusedKeys && reused.add(key));
    }

    /** Returns every key that was loaded or committed, including keys of deleted rows. */
    LongStream keys() {
        LongStream loaded = LongStream.rangeClosed(1, orders.count()).map(rowNumber -> Orders.key(rowNumber, 0));
        LongStream inserted =
                committed.keySet().stream().mapToLong(Long::longValue).filter(key -> orders.get(key) == null);
        return LongStream.concat(loaded, inserted);
    }

    public Orders orders() {
        return orders;
    }

    public long commitCount() {
        return commitCount.sum();
    }
}
