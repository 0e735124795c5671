package org.tarndb.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TransferProgressTest {
    private final TransferProgress progress = new TransferProgress(0);

    @Test
    void allowsLongerSilenceAfterLongCopy() {
        progress.onRequest(SECONDS.toNanos(100));
        assertTrue(progress.hasStalled(SECONDS.toNanos(131)));
        progress.onCopied();
        assertFalse(progress.hasStalled(SECONDS.toNanos(330)));
        assertTrue(progress.hasStalled(SECONDS.toNanos(331)));
    }

    @Test
    void receiverThatKeepsFallingBehindHasStalled() {
        progress.onReport(1000, SECONDS.toNanos(20));
        progress.onReport(900, SECONDS.toNanos(40));
        progress.onReport(950, SECONDS.toNanos(60));
        assertFalse(progress.hasStalled(SECONDS.toNanos(70)));
        assertTrue(progress.hasStalled(SECONDS.toNanos(71)));
    }
}
