package org.tarndb.planner.catalog;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;

/**
 * The names of the array types of one catalog. The array of {@code t} is {@code _t} unless that name is taken. The
 * catalog does not store the names, so conflicts are resolved by replaying the creation of its objects. Thread-safe.
 */
public final class ArrayTypeNames {
    /** The size up to which a name cannot equal a truncated one, which may lack a part of a multibyte character. */
    private static final int SHORT_NAME_BYTES = Identifier.MAX_BYTES - 5;

    private final Catalog catalog;
    private volatile @Nullable Replay replay;

    public ArrayTypeNames(Catalog catalog) {
        this.catalog = catalog;
    }

    ObjectName arrayOf(ObjectName element) {
        ObjectName array = mayConflict(element) ? replay().arrays.get(element) : null;
        return array != null ? array : candidate(element, 0);
    }

    /** Returns the element type's name for an array type's name, or null. The element type may not exist. */
    public @Nullable ObjectName elementOf(ObjectName array) {
        if (array.name().length() < 2 || !array.name().startsWith("_")) {
            return null;
        }
        ObjectName element = new ObjectName(array.schema(), array.name().substring(1));
        return mayConflict(element) ? replay().elements.get(array) : element;
    }

    /** Returns false for most names, so that they need no replay. */
    private boolean mayConflict(ObjectName element) {
        String name = element.name();
        int underscore = name.lastIndexOf('_');
        boolean numbered = underscore > 0 && name.chars().skip(underscore + 1L).allMatch(Character::isDigit);
        return name.startsWith("_")
                || !Identifier.truncate(name, SHORT_NAME_BYTES).equals(name)
                || catalog.object(candidate(element, 0)) != null
                || (numbered && mayConflict(new ObjectName(element.schema(), name.substring(0, underscore))));
    }

    private static ObjectName candidate(ObjectName base, int attempt) {
        String suffix = attempt == 0 ? "" : "_" + attempt;
        return new ObjectName(
                base.schema(), Identifier.truncate("_" + base.name(), Identifier.MAX_BYTES - suffix.length()) + suffix);
    }

    private Replay replay() {
        Replay result = replay;
        if (result == null) {
            result = new Replay();
            // The ID of an extension does not reflect when it was created.
            catalog.objects().stream()
                    .sorted(Comparator.comparingLong(object -> object instanceof ExtensionDef ? 0 : object.id()))
                    .forEachOrdered(result::create);
            replay = result;
        }
        return result;
    }

    private static final class Replay {
        final Map<ObjectName, ObjectName> arrays = new HashMap<>();
        final Map<ObjectName, ObjectName> elements = new HashMap<>();
        private final Set<ObjectName> types = new HashSet<>();

        void create(SchemaObject object) {
            if (object instanceof ExtensionDef extension) {
                extension
                        .types()
                        .forEach(type -> createType(new ObjectName(object.name().schema(), type)));
            } else if (object.kind() == ObjectKind.TYPE || object.hasRowType()) {
                createType(object.name());
            } else if (object.kind() == ObjectKind.SEQUENCE) {
                vacate(object.name());
            }
        }

        private void createType(ObjectName name) {
            types.add(name);
            vacate(name);
            assign(name, name);
        }

        /** Renames the array type that has a name, if there is one. */
        private void vacate(ObjectName name) {
            ObjectName element = elements.remove(name);
            if (element != null) {
                assign(element, name);
            }
        }

        private void assign(ObjectName element, ObjectName base) {
            ObjectName array = candidate(base, 0);
            for (int i = 1; types.contains(array) || elements.containsKey(array); i++) {
                array = candidate(base, i);
            }
            arrays.put(element, array);
            elements.put(array, element);
        }
    }
}
