package org.tarndb.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The notations that can read all values of a column so far. */
final class NotationEvidence {
    private final List<? extends Notation> notations;
    private final boolean[] ruledOut;
    /** For each pair of notations, the first value that they read differently. */
    private final @Nullable String[][] disputed;

    private final long[][] disputedLine;

    NotationEvidence(List<? extends Notation> notations) {
        this.notations = notations;
        int count = notations.size();
        ruledOut = new boolean[count];
        disputed = new @Nullable String[count][count];
        disputedLine = new long[count][count];
    }

    /** Records a value, and returns a possible reading, or null if it rules out the last notation. */
    @Nullable
    String add(String value, long line) {
        @Nullable String[] readings = new @Nullable String[ruledOut.length];
        String possible = null;
        for (int i = 0; i < readings.length; i++) {
            String reading = ruledOut[i] ? null : notations.get(i).read(value);
            readings[i] = reading;
            ruledOut[i] = reading == null;
            for (int j = 0; reading != null && j < i; j++) {
                if (disputed[j][i] == null && !reading.equals(readings[j])) {
                    disputed[j][i] = value;
                    disputedLine[j][i] = line;
                }
            }
            possible = possible == null ? reading : possible;
        }
        return possible;
    }

    /** Returns whether the values have ruled out all notations but this one. */
    boolean proves(Notation notation) {
        for (int i = 0; i < ruledOut.length; i++) {
            if (ruledOut[i] == notations.get(i).equals(notation)) {
                return false;
            }
        }
        return notations.contains(notation);
    }

    private List<Notation> remaining() {
        List<Notation> remaining = new ArrayList<>();
        for (int i = 0; i < ruledOut.length; i++) {
            if (!ruledOut[i]) {
                remaining.add(notations.get(i));
            }
        }
        return remaining;
    }

    /**
     * Returns a notation that reads all values.
     *
     * @throws IllegalArgumentException if another one does too, with a different result
     */
    Notation resolve(String column) {
        for (int i = 0; i < ruledOut.length; i++) {
            for (int j = 0; j < i; j++) {
                if (!ruledOut[i] && !ruledOut[j] && disputed[j][i] != null) {
                    String value = disputed[j][i];
                    throw Records.error(
                            "\"" + value + "\" in column " + column + " is ambiguous",
                            disputedLine[j][i],
                            remaining().stream()
                                    .map(notation -> notation.option() + " for " + notation.read(value))
                                    .collect(Collectors.joining(", or ", "Add ", ".")));
                }
            }
        }
        return remaining().get(0);
    }

    String options() {
        return notations.stream().map(Notation::option).collect(Collectors.joining(" or "));
    }
}
