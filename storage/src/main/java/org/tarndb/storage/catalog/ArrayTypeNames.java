package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.Utf8;

/** The naming rules for array types. The array of {@code t} is {@code _t} unless that name is taken. */
final class ArrayTypeNames {
    private ArrayTypeNames() {}

    /** Returns the names of the types that an object defines, each of which has an array type. */
    static List<String> elementsOf(SchemaObject object) {
        if (object instanceof ExtensionDef extension) {
            return extension.types();
        }
        return object.kind() == ObjectKind.TYPE || object.hasRowType()
                ? List.of(object.name().name())
                : List.of();
    }

    /** Returns the names that the array types of an object have if there is no conflict. */
    static List<String> regular(SchemaObject object) {
        return elementsOf(object).stream().map(element -> candidate(element, 0)).toList();
    }

    /** Returns unused names for the array types of an object. */
    static List<String> choose(SchemaObject object, ObjectGraph graph) {
        List<String> names = new ArrayList<>();
        for (String element : elementsOf(object)) {
            names.add(choose(object.name().schema(), element, graph));
        }
        return List.copyOf(names);
    }

    static String choose(String schema, String base, ObjectGraph graph) {
        String name = candidate(base, 0);
        for (int i = 1; name.equals(base) || graph.hasType(new ObjectName(schema, name)); i++) {
            name = candidate(base, i);
        }
        return name;
    }

    static String candidate(String base, int attempt) {
        String suffix = attempt == 0 ? "" : "_" + attempt;
        return Utf8.truncate("_" + base, SqlType.NAME.precision() - suffix.length()) + suffix;
    }
}
