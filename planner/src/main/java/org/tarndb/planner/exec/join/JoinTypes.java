package org.tarndb.planner.exec.join;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

final class JoinTypes {
    private JoinTypes() {}

    static List<SqlType> outputTypes(JoinKind kind, Plan left, Plan right) {
        return kind.outputsRight() ? concatTypes(left, right) : left.outputTypes();
    }

    static List<SqlType> concatTypes(Plan left, Plan right) {
        List<SqlType> types = new ArrayList<>(left.outputTypes());
        types.addAll(right.outputTypes());
        return List.copyOf(types);
    }
}
