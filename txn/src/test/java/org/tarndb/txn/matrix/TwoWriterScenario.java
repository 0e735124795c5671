package org.tarndb.txn.matrix;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A test case with two writers and one build. Each component is an axis for pairwise testing; the suffixes 1 and 2
 * identify the writer.
 */
record TwoWriterScenario(
        Change change1,
        Change change2,
        WriterOutcome outcome1,
        WriterOutcome outcome2,
        RowPosition row1,
        RowPosition row2,
        Overlap overlap,
        BuildStage start1,
        BuildStage start2,
        BuildStage end1,
        BuildStage end2,
        boolean unique,
        long stepRows,
        KeyKind kind,
        BuildVariant variant) {
    /** The row that a writer changes. */
    enum RowPosition {
        FIRST(2),
        MIDDLE(4),
        LAST(8);

        final long row;

        RowPosition(long row) {
            this.row = row;
        }
    }

    /** The way in which the two writers' changes overlap. */
    enum Overlap {
        NONE,
        /** Both writers change the same row. */
        SAME_ROW,
        /** Both writers use the same new index key. */
        SAME_KEY,
        /** The second writer uses the key that the first one frees. */
        KEY_REUSED,
        /** The second writer uses the key of an existing row. */
        KEY_OF_ANOTHER_ROW,
        /** Both writers use a null key. */
        NULLS
    }

    /** A position in the build's script at which a writer starts or ends. */
    enum BuildStage {
        BEFORE_REGISTRATION(0),
        BEFORE_SCAN(2),
        DURING_FIRST_STEP(3),
        AFTER_FIRST_STEP(4),
        DURING_LAST_STEP(5),
        AFTER_SCAN(6),
        ACTIVATION_PREPARED(7),
        AFTER_ACTIVATION(8);

        final int event;

        BuildStage(int event) {
            this.event = event;
        }
    }

    enum BuildVariant {
        FINISH,
        CANCEL_IN_A_STEP,
        CANCEL_AT_THE_END,
        DROP_TABLE,
        RUN_FREELY,
        PAUSED
    }

    private static final long[] STEP_ROWS = {1, 2, TableSetup.WHOLE_TABLE};

    static List<TwoWriterScenario> allPairs() {
        int changes = Change.values().length;
        int outcomes = WriterOutcome.values().length;
        int stages = BuildStage.values().length;
        return AllPairs.of(
                        changes,
                        changes,
                        outcomes,
                        outcomes,
                        3,
                        3,
                        Overlap.values().length,
                        stages,
                        stages,
                        stages,
                        stages,
                        2,
                        STEP_ROWS.length,
                        KeyKind.values().length,
                        BuildVariant.values().length)
                .stream()
                .map(TwoWriterScenario::of)
                .toList();
    }

    private static TwoWriterScenario of(int[] choice) {
        return new TwoWriterScenario(
                Change.values()[choice[0]],
                Change.values()[choice[1]],
                WriterOutcome.values()[choice[2]],
                WriterOutcome.values()[choice[3]],
                RowPosition.values()[choice[4]],
                RowPosition.values()[choice[5]],
                Overlap.values()[choice[6]],
                BuildStage.values()[choice[7]],
                BuildStage.values()[choice[8]],
                BuildStage.values()[choice[9]],
                BuildStage.values()[choice[10]],
                choice[11] == 0,
                STEP_ROWS[choice[12]],
                KeyKind.values()[choice[13]],
                BuildVariant.values()[choice[14]]);
    }

    TableSetup setup() {
        return new TableSetup(Change.ROWS, kind, unique, stepRows);
    }

    Script first() {
        return outcome1.script("T1", change1, row1.row, key1());
    }

    Script second() {
        return outcome2.script("T2", change2, overlap == Overlap.SAME_ROW ? row1.row : row2.row, key2());
    }

    private @Nullable Long key1() {
        return overlap == Overlap.NULLS ? null : (Long) 100L;
    }

    private @Nullable Long key2() {
        return switch (overlap) {
            case NONE, SAME_ROW -> 200L;
            case SAME_KEY -> 100L;
            case KEY_REUSED -> 10 * row1.row;
            case KEY_OF_ANOTHER_ROW -> 60L;
            case NULLS -> null;
        };
    }

    Script build() {
        return switch (variant) {
            case FINISH -> BuildScripts.FINISH;
            case CANCEL_IN_A_STEP -> BuildScripts.interrupted(3, Event.CANCEL);
            case CANCEL_AT_THE_END -> BuildScripts.interrupted(7, Event.CANCEL);
            case DROP_TABLE -> BuildScripts.interrupted(6, Event.DROP_TABLE, Event.DROP_REJECTED);
            case RUN_FREELY -> BuildScripts.interrupted(2, Event.RUN);
            case PAUSED -> BuildScripts.interrupted(4, Event.PAUSE, Event.RUN, Event.RESUME);
        };
    }

    /** Merges the writers' events into the build's script at the chosen positions. */
    List<Event> schedule() {
        List<Event> build = build().events();
        return Interleaver.insert(
                build,
                List.of(
                        new Interleaver.Placement<>(first().events(), start1.event, Math.max(start1.event, end1.event)),
                        new Interleaver.Placement<>(
                                second().events(), start2.event, Math.max(start2.event, end2.event))));
    }
}
