package org.tarndb.txn.status;

import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/** A circular bitmap of the committed transactions among the most recent ones of an epoch. Not thread-safe. */
final class EpochOutcomes {
    /** The number of transactions tracked. */
    static final int WINDOW = 1 << 17;

    private final long[] words;
    /** The highest committed transaction number. */
    private long highest;

    EpochOutcomes() {
        this(new long[WINDOW / Long.SIZE], 0);
    }

    private EpochOutcomes(long[] words, long highest) {
        this.words = words;
        this.highest = highest;
    }

    EpochOutcomes copy() {
        return new EpochOutcomes(words.clone(), highest);
    }

    /** Records a commit. Numbers older than the window are ignored. */
    void commit(long number) {
        for (; highest < number; highest++) {
            if (number - highest > WINDOW) {
                highest = number - WINDOW;
            }
            words[word(highest + 1)] &= ~bit(highest + 1);
        }
        if (isTracked(number)) {
            words[word(number)] |= bit(number);
        }
    }

    boolean isCommitted(long number) {
        return number <= highest && isTracked(number) && (words[word(number)] & bit(number)) != 0;
    }

    /** Returns whether the number is recent enough for its outcome to be known. */
    boolean isTracked(long number) {
        return number > highest - WINDOW;
    }

    private static int word(long number) {
        return (int) (number & (WINDOW - 1)) / Long.SIZE;
    }

    private static long bit(long number) {
        return 1L << number;
    }

    /** Writes alternating run lengths of committed and uncommitted transactions, oldest first. */
    void write(ByteWriter writer) {
        writer.putVarint(highest);
        boolean committed = true;
        long run = 0;
        for (long number = oldest(highest); number <= highest; number++) {
            if (isCommitted(number) != committed) {
                writer.putVarint(run);
                run = 0;
                committed = !committed;
            }
            run++;
        }
        writer.putVarint(run);
    }

    static EpochOutcomes read(ByteReader reader) {
        long highest = reader.getVarint();
        EpochOutcomes outcomes = new EpochOutcomes();
        long number = oldest(highest);
        boolean committed = true;
        do {
            long run = reader.getVarint();
            if (run > highest - number + 1) {
                throw reader.corruptionError("outcome run extends past the last transaction");
            }
            for (long end = number + run; number < end; number++) {
                if (committed) {
                    outcomes.commit(number);
                }
            }
            committed = !committed;
        } while (number <= highest);
        if (outcomes.highest != highest) {
            throw reader.corruptionError("last transaction of an epoch is not committed");
        }
        return outcomes;
    }

    private static long oldest(long highest) {
        return Math.max(1, highest - WINDOW + 1);
    }
}
