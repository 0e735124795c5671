package org.tarndb.storage.sort;

import java.util.function.LongConsumer;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.env.Workers;

/**
 * The settings of an {@link EntrySorter}.
 *
 * @param memoryBytes the approximate heap budget; a single larger entry is still accepted
 * @param files the location of spill files
 * @param cancellationCheck a callback that runs about every 50 milliseconds or more often and throws to abort the sort
 * @param onSpill a callback that receives the size in bytes of each spill file, including intermediate merges
 * @param workers the threads that help to sort; they run neither callback
 */
public record SortOptions(
        long memoryBytes, SortFiles files, Runnable cancellationCheck, LongConsumer onSpill, Workers workers) {
    public SortOptions {
        if (memoryBytes <= 0) {
            throw new IllegalArgumentException("memoryBytes must be positive: " + memoryBytes);
        }
    }

    /** Creates the options of a sort in the calling thread. */
    public SortOptions(long memoryBytes, SortFiles files, Runnable cancellationCheck, LongConsumer onSpill) {
        this(memoryBytes, files, cancellationCheck, onSpill, WorkerPool.NONE);
    }
}
