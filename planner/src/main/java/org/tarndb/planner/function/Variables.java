package org.tarndb.planner.function;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.StoredSql;

/**
 * The arguments and variables of a routine, which are the named parameters of its statements. Immutable.
 *
 * @param names the parameter index of each name, such as {@code total}, {@code block.total} or {@code $1}
 * @param declarations the type and domain of each parameter. The type of an unassigned record is UNKNOWN.
 * @param tables the transition tables of a trigger, by name
 * @param body the unquoted body that contains the statement, or null
 */
public record Variables(
        Map<List<String>, Integer> names,
        List<ColumnDef> declarations,
        Conflict conflict,
        Map<String, Table> tables,
        @Nullable StoredSql body) {
    /** The meaning of a name that denotes both a variable and a column. */
    public enum Conflict {
        ERROR,
        USE_VARIABLE,
        USE_COLUMN
    }

    /** A table whose rows are the value of a parameter: an {@code Iterable} of row values. */
    public record Table(int parameter, List<ColumnDef> columns) {}

    /** Returns the variables of an SQL function. An argument without a name has an empty one. */
    public static Variables ofArguments(String routine, List<ColumnDef> inputs) {
        Map<List<String>, Integer> names = new HashMap<>();
        for (int i = 0; i < inputs.size(); i++) {
            names.put(List.of("$" + (i + 1)), i);
            names.put(List.of(inputs.get(i).name()), i);
            names.put(List.of(routine, inputs.get(i).name()), i);
        }
        return new Variables(names, List.copyOf(inputs), Conflict.USE_COLUMN, Map.of(), null);
    }

    /** Returns the variables for running the stored body of an SQL routine. */
    public static Variables ofArguments(Routine routine) {
        RoutineDef definition = routine.definition();
        Variables arguments = ofArguments(definition.name().name(), routine.inputs());
        return definition.form() == RoutineDef.Form.STRING
                ? arguments
                : new Variables(
                        arguments.names, arguments.declarations, arguments.conflict, Map.of(), definition.body());
    }
}
