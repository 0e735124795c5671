package org.tarndb.snapshots.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.table.Differences.Difference;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

@Tag("slow")
class DifferencesTest {
    private static final int RANGES = 30;
    private static final RowLayout LAYOUT = new RowLayout(List.of(SqlType.TEXT));

    /** Returns change counts below and above the cache limit. */
    static Stream<Arguments> cases() {
        return Stream.of(Arguments.of(1L, 0), Arguments.of(2L, 1), Arguments.of(3L, 3_000), Arguments.of(4L, 130_000));
    }

    private final TreeMap<Integer, String> before = new TreeMap<>();
    private final TreeMap<Integer, String> after = new TreeMap<>();

    @ParameterizedTest
    @MethodSource("cases")
    void matchesMapModelInEveryRange(long seed, int changes) {
        Random random = new Random(seed);
        int ids = 2 * changes + 1_000;
        StoreLoader builder = StoreSpace.HEAP.loader();
        for (int id = 0; id < ids; id += 1 + random.nextInt(3)) {
            before.put(id, "row " + id);
            builder.add(key(id), bytes("row " + id));
        }
        after.putAll(before);
        SortedStore first = builder.build();
        StoreEditor editor = first.edit();
        for (int i = 0; i < changes; i++) {
            change(editor, random.nextInt(ids), random.nextInt(4));
        }
        Differences differences = new Differences(first, editor.build(), LAYOUT, () -> {});
        assertEquals(expected(0, ids), describe(differences.all()), "seed " + seed);
        for (int i = 0; i < RANGES; i++) {
            int from = random.nextInt(ids);
            int to = from + random.nextInt(ids / 50);
            KeyRange range = new KeyRange(key(from), random.nextBoolean(), key(to), random.nextBoolean());
            assertEquals(
                    expected(range.fromInclusive() ? from : from + 1, range.toInclusive() ? to : to - 1),
                    describe(differences.in(range)),
                    () -> "seed " + seed + ", " + from + " to " + to);
        }
    }

    private void change(StoreEditor editor, int id, int kind) {
        String row = after.get(id);
        if (kind == 0) {
            editor.remove(key(id));
            after.remove(id);
        } else if (kind == 1 && row != null) {
            editor.put(key(id), LAYOUT.stamp(bytes(row), 1, id, 0)); // an update that changes nothing
        } else {
            editor.put(key(id), bytes("new " + kind));
            after.put(id, "new " + kind);
        }
    }

    private static byte[] key(int id) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(id).array();
    }

    private static byte[] bytes(String row) {
        return LAYOUT.encode(new Object[] {row});
    }

    private List<String> expected(int from, int to) {
        List<String> descriptions = new ArrayList<>();
        for (int id = from; id <= to; id++) {
            String old = before.get(id);
            String current = after.get(id);
            if (old == null ? current != null : !old.equals(current)) {
                descriptions.add(id + ": " + old + " -> " + current);
            }
        }
        return descriptions;
    }

    private static List<String> describe(Iterator<Difference> differences) {
        List<String> descriptions = new ArrayList<>();
        differences.forEachRemaining(difference -> descriptions.add(ByteBuffer.wrap(difference.key())
                        .getInt() + ": " + text(difference.before()) + " -> " + text(difference.after())));
        return descriptions;
    }

    private static @Nullable String text(byte @Nullable [] row) {
        return row == null ? null : (String) LAYOUT.get(row, 0);
    }
}
