package org.tarndb.txn.capture;

import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.format.Stored;

/**
 * A replication slot.
 *
 * @param created the position at which the slot's stream starts
 * @param confirmed the end of the last acknowledged transaction
 * @param confirmedBytes the cumulative size of the log at that position
 * @param acknowledged whether the consumer has acknowledged anything, even its initial snapshot
 * @param lost whether the slot has exceeded the size limit, and its changes have been discarded
 * @param stamp a {@link Lineage} stamp, which a copy of the directory has not issued
 * @param delivered the position before which a start would skip acknowledged changes, or 0
 * @param maxBytes a limit that applies in addition to that of the database
 */
public record Slot(
        @Stored(1) String name,
        @Stored(2) boolean temporary,
        @Stored(3) long created,
        @Stored(4) long confirmed,
        @Stored(5) long confirmedBytes,
        @Stored(6) boolean acknowledged,
        @Stored(7) boolean lost,
        @Stored(8) String stamp,
        @Stored(9) long delivered,
        @Stored(10) long maxBytes) {
    Slot advance(long position, long totalBytes, long lastDelivered) {
        return new Slot(
                name,
                temporary,
                created,
                Math.max(confirmed, position),
                Math.max(confirmedBytes, totalBytes),
                true,
                lost,
                stamp,
                Math.max(delivered, lastDelivered),
                maxBytes);
    }

    public Slot invalidate() {
        return new Slot(
                name, temporary, created, confirmed, confirmedBytes, acknowledged, true, stamp, delivered, maxBytes);
    }
}
