package org.tarndb.planner.exec.join;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/** The join types. Semi and anti joins output only the left columns. */
public enum JoinKind {
    INNER,
    LEFT,
    RIGHT,
    FULL,
    /** Left rows with a match. */
    SEMI,
    /** Left rows without a match: NOT EXISTS. */
    ANTI,
    /** Left rows for which the condition is FALSE, rather than NULL or TRUE, for every right row: NOT IN. */
    NULL_AWARE_ANTI;

    public boolean outputsRight() {
        return this == INNER || this == LEFT || this == RIGHT || this == FULL;
    }

    boolean preservesRight() {
        return this == RIGHT || this == FULL;
    }

    boolean emitsUnmatchedLeft() {
        return this == LEFT || this == FULL || this == ANTI || this == NULL_AWARE_ANTI;
    }

    List<SqlType> outputTypes(Plan left, Plan right) {
        return outputsRight() ? concatTypes(left, right) : left.outputTypes();
    }

    static List<SqlType> concatTypes(Plan left, Plan right) {
        List<SqlType> types = new ArrayList<>(left.outputTypes());
        types.addAll(right.outputTypes());
        return Collections.unmodifiableList(types);
    }
}
