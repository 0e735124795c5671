package org.tarndb.planner.exec.scan;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.codec.PackedStrings;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.type.SqlType;

/**
 * The writer of an {@link ObjectVector} from the dictionaries of blocks. It decodes each entry once, and gives the
 * vector {@linkplain ObjectVector#setCodes codes} if its values are few distinct strings. Not thread-safe.
 */
final class DictionaryDecoder implements StretchReader {
    private static final int MAX_CODES = 100;

    /** Fewer rows do not repay the search for codes. */
    private static final int MIN_ROWS = 64;

    /** The entries of one block that have been decoded, and their codes. */
    private static final class Entries {
        final @Nullable Object[] values;
        final byte[] codes;

        Entries(int size) {
            values = new Object[size];
            codes = new byte[size];
        }
    }

    private final ObjectVector target;

    /** The code of each position, which is 0 for NULL. */
    private final byte[] codes;

    /** Newer rows can split a block into many stretches. */
    private final Map<PackedStrings, Entries> blocks = new IdentityHashMap<>(2);

    /** Null once the values have turned out to be unsuitable for codes. */
    private @Nullable Map<Object, Byte> known;

    DictionaryDecoder(ObjectVector target, int rows) {
        this.known = rows < MIN_ROWS ? null : new HashMap<>();
        this.target = target;
        this.codes = new byte[target.values().length];
    }

    @Override
    public boolean read(RowBatch.Stretch stretch, int stored, SqlType type, Batch selected, int from, int to) {
        if (stretch.group.numbers(stored) != null) {
            return false;
        }
        read(stretch.group.strings(stored), type, stretch.shift, selected, from, to);
        return true;
    }

    /** Sets the selected positions that are not NULL to the elements at those positions plus a shift. */
    private void read(PackedStrings strings, SqlType type, int shift, Batch selected, int from, int to) {
        @Nullable Object[] values = target.values();
        Entries entries = strings.dictionarySize() == 0
                ? null
                : blocks.computeIfAbsent(strings, block -> new Entries(block.dictionarySize()));
        for (int n = from; n < to; n++) {
            int position = selected.position(n);
            if (target.isNull(position)) {
                continue;
            }
            int entry = strings.entry(position + shift);
            if (entries == null) {
                set(position, strings.decode(entry, type));
                continue;
            }
            Object value = entries.values[entry];
            if (value == null) {
                value = strings.decode(entry, type);
                entries.values[entry] = value;
                entries.codes[entry] = codeOf(value);
            }
            values[position] = value;
            codes[position] = entries.codes[entry];
        }
    }

    void set(int position, Object value) {
        target.values()[position] = value;
        codes[position] = codeOf(value);
    }

    private byte codeOf(Object value) {
        Map<Object, Byte> strings = known;
        // Other objects can be equal and yet distinguishable, such as the JSON numbers 1.0 and 1.00.
        if (strings == null || strings.size() == MAX_CODES || !(value instanceof String)) {
            known = null;
            return 0;
        }
        byte next = (byte) (strings.size() + 1);
        Byte code = strings.putIfAbsent(value, next);
        return code == null ? next : code;
    }

    /** Completes the vector, after all of its values have been set through this object. */
    void finish() {
        if (known != null) {
            target.setCodes(codes, known.size() + 1);
        }
    }
}
