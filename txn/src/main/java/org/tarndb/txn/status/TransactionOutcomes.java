package org.tarndb.txn.status;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * The outcomes of the last {@value EpochOutcomes#WINDOW} transactions in each of the last {@value #MAX_EPOCHS}
 * {@linkplain TransactionId epochs}. Stored in checkpoints and brought up to date from the journal during recovery.
 * Guarded by the commit latch.
 */
public final class TransactionOutcomes {
    static final int MAX_EPOCHS = 64;

    /** The outcomes by epoch. Only the newest epoch is modified. */
    private final TreeMap<Long, EpochOutcomes> epochs;

    /** The transactions of the current epoch whose outcome only recovery can determine. */
    private final Set<Long> unknown = new HashSet<>();

    public TransactionOutcomes() {
        this(new TreeMap<>());
    }

    private TransactionOutcomes(TreeMap<Long, EpochOutcomes> epochs) {
        this.epochs = epochs;
    }

    /** Returns the newest epoch that has a commit, or 0. */
    public long lastEpoch() {
        return epochs.isEmpty() ? 0 : epochs.lastKey();
    }

    public void markCommitted(TransactionId id) {
        EpochOutcomes epoch = epochs.get(id.epoch());
        if (epoch == null) {
            epoch = new EpochOutcomes();
            epochs.put(id.epoch(), epoch);
            while (epochs.size() > MAX_EPOCHS) {
                epochs.pollFirstEntry();
            }
        }
        epoch.commit(id.number());
    }

    /** Records that a transaction's outcome is unknown until the database is reopened. */
    public void markUnknown(TransactionId id) {
        unknown.add(id.number());
    }

    /** Forgets the unknown outcomes, which the start of a new epoch has settled. */
    public void clearUnknown() {
        unknown.clear();
    }

    /**
     * Returns the status of a transaction that is neither in progress nor prepared.
     *
     * @param lastNumber the last transaction number assigned in the current epoch
     */
    public TransactionStatus statusOf(TransactionId id, long currentEpoch, long lastNumber) {

        EpochOutcomes epoch = epochs.get(id.epoch());
        if (epoch != null && epoch.isCommitted(id.number())) {
            return TransactionStatus.COMMITTED;
        }
        boolean open = id.epoch() == currentEpoch && (id.number() > lastNumber || unknown.contains(id.number()));
        if (open || id.epoch() > currentEpoch || id.epoch() == TransactionId.FOLLOWER_EPOCH) {
            return TransactionStatus.UNKNOWN;
        }
        return isTracked(id, epoch, currentEpoch) ? TransactionStatus.ROLLED_BACK : TransactionStatus.UNKNOWN;
    }

    private boolean isTracked(TransactionId id, @Nullable EpochOutcomes epoch, long currentEpoch) {
        if (epoch != null) {
            return epoch.isTracked(id.number());
        }
        // A missing epoch had no commits, unless it is old enough to have been evicted.
        return id.epoch() == currentEpoch || epochs.size() < MAX_EPOCHS || id.epoch() > epochs.firstKey();
    }

    /** Returns an independent copy of the recorded commits. */
    public TransactionOutcomes copy() {
        TreeMap<Long, EpochOutcomes> copied = new TreeMap<>(epochs);
        if (!copied.isEmpty()) {
            copied.put(copied.lastKey(), copied.lastEntry().getValue().copy());
        }
        return new TransactionOutcomes(copied);
    }

    /** Writes the outcomes in the format specified in docs/internals/file-format.md. */
    public void write(ByteWriter writer) {
        writer.putVarint(epochs.size());
        for (Map.Entry<Long, EpochOutcomes> epoch : epochs.entrySet()) {
            writer.putVarint(epoch.getKey());
            epoch.getValue().write(writer);
        }
    }

    public static TransactionOutcomes read(ByteReader reader) {
        TreeMap<Long, EpochOutcomes> epochs = new TreeMap<>();
        for (int i = reader.getCount(); i > 0; i--) {
            epochs.put(reader.getVarint(), EpochOutcomes.read(reader));
        }
        return new TransactionOutcomes(epochs);
    }
}
