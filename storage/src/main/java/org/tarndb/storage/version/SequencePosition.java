package org.tarndb.storage.version;

import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.Stored;

/**
 * The position of a sequence.
 *
 * @param called whether {@code value} has been used; if not, it is the next value
 */
public record SequencePosition(
        @Stored(1) long value, @Stored(2) boolean called) {
    /** Throws INVALID_PARAMETER_VALUE if writers have passed the new bounds of a sequence before its cut-over. */
    public void checkBounds(SequenceDef sequence) {
        if (value < sequence.options().min() || value > sequence.options().max()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "value " + value + " of " + sequence.describe() + " is outside its new bounds");
        }
    }

    /** Returns whether a sequence reaches this position before another, unless it cycles. */
    public boolean precedes(SequencePosition other, SequenceDef sequence) {
        return value == other.value
                ? !called && other.called
                : (value < other.value) == (sequence.options().increment() > 0);
    }

    public void write(ByteWriter writer) {
        writer.putLong(value).putBoolean(called);
    }

    public static SequencePosition read(ByteReader reader) {
        return new SequencePosition(reader.getLong(), reader.getBoolean());
    }
}
