package org.tarndb.storage.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.type.SqlType;

class RowCopyTest {
    private static final List<SqlType> TYPES = List.of(SqlType.SMALLINT, SqlType.INTEGER, SqlType.BIGINT, SqlType.TEXT);

    private final Random random = new Random(1);

    @Test
    void copyWithNewTypeEqualsEncodedRow() {
        for (int i = 0; i < 2000; i++) {
            List<SqlType> types = new ArrayList<>();
            random.ints(random.nextInt(1, 20), 0, TYPES.size()).forEach(type -> types.add(TYPES.get(type)));
            RowLayout source = new RowLayout(types);
            @Nullable Object[] values = types.stream().map(this::randomValue).toArray();
            byte[] row = source.stamp(source.encode(values), 1, i, 0);

            int column = random.nextInt(types.size());
            types.set(column, TYPES.get(random.nextInt(TYPES.size())));
            values[column] = randomValue(types.get(column));
            RowLayout target = new RowLayout(new RowFormat(types), i, new RowLayout.OldSchemaReader[0]);
            assertArrayEquals(
                    target.encode(values), source.copierTo(target, column).apply(row, values[column]));
        }
    }

    @Test
    void stampsInPlaceOnlyOnceAndWithExactRoom() {
        RowLayout layout = new RowLayout(TYPES);
        @Nullable Object[] values = {1L, null, 3L, "text"};
        byte[] expected = layout.stamp(layout.encode(values), 1, 300, 0);
        for (int room = 0; room < 6; room++) {
            byte[] inserted = layout.encode(values, null, room);
            byte[] updated = layout.encode(layout.valuesToUpdate(expected), expected, room);
            for (byte[] row : List.of(inserted, updated)) {
                byte[] stamped = layout.stamp(row, 1, 300, 0);
                layout.stamp(stamped, 2, 301, 0);

                assertArrayEquals(expected, stamped);
                assertEquals(room == 3, stamped == row);
            }
        }
    }

    private @Nullable Object randomValue(SqlType type) {
        if (random.nextInt(4) == 0) {
            return null;
        }
        return type.equals(SqlType.TEXT) ? "x".repeat(random.nextInt(200)) : (Object) random.nextLong(-999, 999);
    }
}
