package org.tarndb.storage.version;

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
    public void write(ByteWriter writer) {
        writer.putLong(value).putBoolean(called);
    }

    public static SequencePosition read(ByteReader reader) {
        return new SequencePosition(reader.getLong(), reader.getBoolean());
    }
}
