package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.RequiredPrivileges.Requirement;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The collector of a statement's {@link RequiredPrivileges}. It runs during analysis, so that a table counts even if the
 * optimizer removes its scan. Not thread-safe.
 */
public final class PrivilegeCollector {
    private final List<Requirement> requirements = new ArrayList<>(2);
    private final List<Predicate<Catalog>> builtIns = new ArrayList<>(0);
    private final Set<String> schemas = new HashSet<>(0);
    private final List<String> names = new ArrayList<>(0);
    /** The IDs of the tables whose policies have led to the subquery that is being analyzed. */
    private List<Long> expanding = List.of();

    private boolean readsSystemView;
    private @Nullable SchemaObject view;

    /** The number of enclosing views and policies. */
    private int depth;
    /** The session for which the plan is made, or null if the plan never runs. */
    private @Nullable SessionServices session;
    /** The session's privileges when they were first needed, so that all decisions agree. */
    private @Nullable Authorizer user;

    void setSession(@Nullable SessionServices services) {
        session = services;
    }

    public void add(SchemaObject object, Privilege privilege) {
        add(object, privilege, List.of(), null);
    }

    /**
     * Records a requirement. Throws FEATURE_NOT_SUPPORTED if the caller ignores the policies of a table, so that no
     * path can reach rows without them.
     *
     * @param columns see {@link Requirement}. The list may still grow.
     * @param applied the policies that the caller applies, or null
     */
    public void add(
            SchemaObject object, Privilege privilege, List<ResultColumn> columns, @Nullable RowPolicies applied) {
        add(object, privilege, columns, applied, null);
    }

    /** Records a requirement on the version of a table in an earlier catalog, or on the current one for null. */
    public void add(
            SchemaObject object,
            Privilege privilege,
            List<ResultColumn> columns,
            @Nullable RowPolicies applied,
            @Nullable Catalog earlier) {
        if (applied == null && object instanceof TableDef table && policiesOf(table) != null) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED, "this statement is not supported with row-level security")
                    .withHint(privilege == Privilege.INSERT ? "Use INSERT statements instead." : null);
        }
        for (Requirement known : requirements) {
            if (known.object() == object
                    && known.privilege() == privilege
                    && known.view() == view
                    && known.earlier() == earlier
                    && known.columns() == columns) {
                return;
            }
        }
        requirements.add(new Requirement(
                object, privilege, view, depth == 0, columns, applied == null ? null : applied.definitions(), earlier));
    }

    /**
     * Returns the policies on a table for the current user or the owner of the current view, or null if none apply.
     * Throws INSUFFICIENT_PRIVILEGE instead if {@code row_security} is off.
     */
    public @Nullable List<PolicyDef> policiesOf(TableDef table) {
        if (session == null) {
            return null;
        }
        user = user == null ? session.authorizer() : user;
        List<PolicyDef> policies = (view == null ? user : user.asOwnerOf(view)).policiesOf(table);
        if (policies != null && !RequiredPrivileges.allowsPolicies(session)) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE,
                    "query would be affected by row-level security policy for table \""
                            + table.name().name() + "\"");
        }
        return policies;
    }

    /** Analyzes a condition of a policy, whose subqueries need the same user's privileges as its table. */
    <T> T inPolicy(TableDef table, @Nullable SchemaObject through, boolean hasSubquery, Supplier<T> analysis) {
        List<Long> outer = expanding;
        if (hasSubquery && outer.contains(table.id())) {
            throw new TarnException(
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "infinite recursion detected in policy for " + table.describeRelation());
        }
        expanding = Lists.concat(outer, List.of(table.id()));
        try {
            return inView(through, analysis);
        } finally {
            expanding = outer;
        }
    }

    void addSchema(String schema) {
        schemas.add(schema);
    }

    /** Records the parts of a name that has been looked up, whether or not the catalog has such an object. */
    void addName(List<String> parts) {
        for (String part : parts) {
            if (!names.contains(part)) {
                names.add(part);
            }
        }
    }

    /** Records the call of a routine. Even in a view, it is the current user who needs the privilege. */
    void addCall(RoutineDef routine) {
        Requirement required = new Requirement(routine, Privilege.EXECUTE, null, false, List.of(), null, null);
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

    /** Records that any DDL can invalidate the plan, even if it reads only system views. */
    public void dependOnCatalog() {
        builtIns.add(catalog -> false);
    }

    /** Records a system view like {@link #addBuiltIn}. Unlike other built-in objects, it belongs to one database. */
    public void addSystemView(Predicate<Catalog> resolves) {
        readsSystemView = true;
        addBuiltIn(resolves);
    }

    public boolean readsSystemView() {
        return readsSystemView;
    }

    /** Analyzes the query of a view, which runs with the privileges of the view's owner or its invoker. */
    public <T> T inView(@Nullable SchemaObject inner, Supplier<T> analysis) {
        SchemaObject outer = view;
        view = inner instanceof ViewDef invoked && invoked.isSecurityInvoker() ? null : inner;
        depth++;
        try {
            return analysis.get();
        } finally {
            view = outer;
            depth--;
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
                List.copyOf(names),
                requirements.isEmpty() && readsSystemView ? List.copyOf(builtIns) : List.of(),
                Lists.allMatch(
                        requirements,
                        required -> required.object() instanceof TableDef
                                && required.view() == null
                                && required.policies() == null));
    }
}
