package org.tarndb.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.BuildFixture.Writer;

/**
 * Interleaves one writer (statement, prepare, outcome) with a build (registration, one step per row, activation) for
 * each row position and kind of change. No duplicates occur, so the build must succeed and match the table. Use
 * {@code -Dtarn.test.budget=2} to run all combinations instead of a sample.
 */
class BuildInterleavingsTest {
    private static final long[] ROWS = {2, 20, 4, 40, 6, 60};
    /** The sampling interval. Each combination of position, kind and outcome starts at a different offset. */
    private static final int STRIDE = Sweep.BUDGET > 1 ? 1 : 5 * Sweep.stride(3);

    private static final int WRITER_EVENTS = 3;
    /** The registration, four steps (three initial rows and one inserted row) and the activation. */
    private static final int BUILD_EVENTS = 6;

    private enum Kind {
        INSERT,
        UPDATE_OF_KEY,
        UPDATE_TO_SAME_KEY,
        DELETE,
        DELETE_AND_INSERT
    }

    static Stream<Arguments> kinds() {
        return Stream.of(Kind.values()).flatMap(kind -> Stream.of(Arguments.of(kind, false), Arguments.of(kind, true)));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    @Tag("both-tiers")
    void buildSucceedsInEveryInterleaving(Kind kind, boolean unique) {
        List<List<Boolean>> all = interleavings(WRITER_EVENTS, BUILD_EVENTS);
        int offset = kind.ordinal() + (unique ? 1 : 0);
        for (int position = 0; position < 3; position++) {
            for (boolean confirmed : new boolean[] {true, false}) {
                for (int i = offset++ % STRIDE; i < all.size(); i += STRIDE) {
                    run(kind, unique, position, all.get(i), confirmed);
                }
            }
        }
    }

    /** Returns all interleavings of two sequences with the given lengths. True selects the first sequence. */
    private static List<List<Boolean>> interleavings(int first, int second) {
        List<List<Boolean>> all = new ArrayList<>();
        if (first == 0 && second == 0) {
            all.add(List.of());
        }
        if (first > 0) {
            interleavings(first - 1, second).forEach(rest -> all.add(prepend(true, rest)));
        }
        if (second > 0) {
            interleavings(first, second - 1).forEach(rest -> all.add(prepend(false, rest)));
        }
        return all;
    }

    private static List<Boolean> prepend(boolean turn, List<Boolean> rest) {
        List<Boolean> all = new ArrayList<>();
        all.add(turn);
        all.addAll(rest);
        return all;
    }

    private static void run(Kind kind, boolean unique, int position, List<Boolean> turns, boolean confirmed) {
        String name = kind + (unique ? ", unique" : "") + ", position " + position + ", turns of the writer " + turns
                + (confirmed ? ", confirmed" : ", journal error");
        try (BuildFixture fixture = new BuildFixture(ROWS)) {
            Writer writer = fixture.writer();
            int writerEvents = 0;
            int buildEvents = 0;
            for (boolean writersTurn : turns) {
                if (writersTurn) {
                    writerEvent(writer, writerEvents++, kind, position, confirmed);
                } else {
                    buildEvent(fixture, buildEvents++, unique);
                }
            }
            fixture.finishSuccessfully();
            fixture.assertRows(confirmed ? after(kind, position) : before());
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        }
    }

    private static void writerEvent(Writer writer, int number, Kind kind, int position, boolean confirmed) {
        switch (number) {
            case 0 -> statement(writer, kind, position);
            case 1 -> writer.prepare();
            default -> {
                if (confirmed) {
                    writer.confirm();
                } else {
                    writer.failJournalWrite();
                }
            }
        }
    }

    private static void statement(Writer writer, Kind kind, int position) {
        long row = ROWS[2 * position];
        long key = ROWS[2 * position + 1];
        switch (kind) {
            case INSERT -> writer.insert(row - 1, 100L);
            case UPDATE_OF_KEY -> writer.update(row, 100L);
            case UPDATE_TO_SAME_KEY -> writer.update(row, key);
            case DELETE -> writer.delete(row);
            case DELETE_AND_INSERT -> writer.delete(row).insert(row, 100L);
        }
    }

    private static void buildEvent(BuildFixture fixture, int number, boolean unique) {
        if (number == 0) {
            fixture.start(unique);
        } else if (number < BUILD_EVENTS - 1) {
            fixture.step();
        } else {
            fixture.activate();
        }
    }

    private static Object[] before() {
        return new Object[] {2, 20, 4, 40, 6, 60};
    }

    private static Object[] after(Kind kind, int position) {
        List<Object> rows = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            long row = ROWS[2 * i];
            if (i != position || kind == Kind.UPDATE_TO_SAME_KEY) {
                rows.addAll(List.of(row, ROWS[2 * i + 1]));
            } else if (kind == Kind.INSERT) {
                rows.addAll(List.of(row - 1, 100L, row, ROWS[2 * i + 1]));
            } else if (kind != Kind.DELETE) {
                rows.addAll(List.of(row, 100L));
            }
        }
        return rows.toArray();
    }
}
