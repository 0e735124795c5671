package org.tarndb.planner.function;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.version.SequencePosition;

/** A session's use of sequences on behalf of SQL functions. Names are SQL text, such as {@code app."T"}. */
public interface SessionSequences {
    long nextValue(String sequence, Cancellation cancellation);

    /** Advances the sequence of an identity column, which needs no privilege. */
    long nextIdentity(String sequence, Cancellation cancellation);

    /**
     * Returns the value that this session last obtained from a sequence. A null name selects the most recently used
     * sequence.
     */
    long currentValue(@Nullable String sequence);

    /** Returns the last value of a sequence, or null if it is unused, has been dropped, or the user may not read it. */
    default @Nullable Long lastValue(long sequenceId) {
        SequencePosition position = readablePosition(sequenceId, Privilege.SELECT, Privilege.USAGE);
        return position != null && position.called() ? position.value() : null;
    }

    /** Returns the position of a sequence, or null unless it exists and the user has one of some privileges on it. */
    @Nullable
    SequencePosition readablePosition(long sequenceId, Privilege... alternatives);

    SequencePosition position(String sequence);

    void setPosition(String sequence, SequencePosition position, Cancellation cancellation);
}
