package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.RequiredPrivileges.Requirement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.ViewDef;

/**
 * The collector of a statement's {@link RequiredPrivileges}. It runs during analysis, so that a table counts even if the
 * optimizer removes its scan. Not thread-safe.
 */
public final class PrivilegeCollector {
    private final List<Requirement> requirements = new ArrayList<>(2);
    private final List<Predicate<Catalog>> builtIns = new ArrayList<>(0);
    private final Set<String> schemas = new HashSet<>(0);
    private @Nullable SchemaObject view;

    public void add(SchemaObject object, Privilege privilege) {
        for (Requirement known : requirements) {
            if (known.object() == object && known.privilege() == privilege && known.view() == view) {
                return;
            }
        }
        requirements.add(new Requirement(object, privilege, view));
    }

    void addSchema(String schema) {
        schemas.add(schema);
    }

    /** Records the call of a routine. Even in a view, it is the current user who needs the privilege. */
    void addCall(RoutineDef routine) {
        Requirement required = new Requirement(routine, Privilege.EXECUTE, null);
        if (requirements.stream().noneMatch(known -> known.object() == routine)) {
            requirements.add(required);
        }
    }

    /**
     * Records the name of a system view, type or function, as a test that it denotes the same built-in object in a
     * catalog.
     */
    public void addBuiltIn(Predicate<Catalog> resolves) {
        builtIns.add(resolves);
    }

    /** Analyzes the query of a view, which runs with the privileges of the view's owner or its invoker. */
    public <T> T inView(SchemaObject inner, Supplier<T> analysis) {
        SchemaObject outer = view;
        view = inner instanceof ViewDef invoked && invoked.isSecurityInvoker() ? null : inner;
        try {
            return analysis.get();
        } finally {
            view = outer;
        }
    }

    /** Returns the view whose owner's privileges apply to the query being analyzed, or null for the current user's. */
    public @Nullable SchemaObject view() {
        return view;
    }

    public RequiredPrivileges result() {
        return new RequiredPrivileges(
                List.copyOf(requirements),
                List.copyOf(schemas),
                requirements.isEmpty() ? List.copyOf(builtIns) : List.of());
    }
}
