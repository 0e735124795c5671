package org.tarndb.storage.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CancellationTest {
    private final TarnException canceled = new TarnException(ErrorCode.QUERY_CANCELED, "stop");
    private final TarnException timedOut = new TarnException(ErrorCode.QUERY_TIMEOUT, "too long");
    private final List<String> notified = new ArrayList<>();

    @Test
    void keepsFirstReason() {
        Cancellation cancellation = new Cancellation();
        cancellation.throwIfCancelled();
        assertFalse(cancellation.isCancelled());
        cancellation.cancel(canceled);
        cancellation.cancel(timedOut);
        assertTrue(cancellation.isCancelled());
        assertSame(canceled, cancellation.reason());
        TarnException thrown = assertThrows(TarnException.class, cancellation::throwIfCancelled);
        assertEquals(ErrorCode.QUERY_CANCELED, thrown.code());
        assertEquals("stop", thrown.getMessage());
        assertSame(canceled, thrown.getCause());
    }

    @Test
    void propagatesFromParentToChildOnly() {
        Cancellation parent = new Cancellation();
        Cancellation child = parent.newChild();
        Cancellation sibling = parent.newChild();
        child.cancel(canceled);
        assertFalse(parent.isCancelled());
        assertFalse(sibling.isCancelled());
        parent.cancel(timedOut);
        assertSame(canceled, child.reason());
        assertSame(timedOut, sibling.reason());
        assertTrue(sibling.isCancelled());
    }

    @Test
    void runsListenersOnCancelOrImmediatelyIfCanceled() {
        Cancellation parent = new Cancellation();
        Cancellation first = parent.newChild();
        first.onCancel(() -> notified.add("first"));
        Cancellation second = parent.newChild();
        second.onCancel(() -> notified.add("second"));
        first.cancel(canceled);
        assertEquals(List.of("first"), notified);
        notified.clear();
        first.onCancel(() -> notified.add("late"));
        assertEquals(List.of("late"), notified);
        notified.clear();
        parent.cancel(canceled);
        assertTrue(notified.contains("second"), notified.toString());
        parent.newChild().onCancel(() -> notified.add("latest"));
        assertTrue(notified.contains("latest"), notified.toString());
    }

    @Test
    void closedRegistrationIsNotNotified() {
        Cancellation parent = new Cancellation();
        Cancellation child = parent.newChild();
        child.onCancel(() -> notified.add("closed")).close();
        child.cancel(canceled);
        parent.cancel(canceled);
        assertEquals(List.of(), notified);
    }

    @Test
    void neverTokenCannotBeCanceled() {
        assertThrows(
                UnsupportedOperationException.class, () -> Cancellation.never().cancel(canceled));
        Cancellation.never().onCancel(() -> notified.add("never")).close();
        assertFalse(Cancellation.never().isCancelled());
    }
}
