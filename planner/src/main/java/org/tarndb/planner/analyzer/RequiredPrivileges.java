package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;

/**
 * The privileges that a plan needs. Plans are shared between users, so each execution checks them. Immutable.
 *
 * @param schemas the schemas that literals name, on which the user needs USAGE if they exist
 * @param names the parts of the names that the binder has looked up for routines, operators, types and collations, or
 *     has found in literals such as that of {@code nextval('s')}
 * @param builtIns if the statement reads only system views, a test for each name that a catalog does not hide it
 * @param usesOnlyPlainTables whether each requirement is for a table, without a view or policies. An execution by the
 *     built-in user then has nothing to check.
 */
public record RequiredPrivileges(
        List<Requirement> requirements,
        List<String> schemas,
        List<String> names,
        List<Predicate<Catalog>> builtIns,
        boolean usesOnlyPlainTables) {
    /** The element of {@link #names} that stands for any name that the execution computes. */
    public static final String COMPUTED_NAME = "";

    public static final RequiredPrivileges NONE =
            new RequiredPrivileges(List.of(), List.of(), List.of(), List.of(), true);

    /**
     * One privilege on one object.
     *
     * @param view the view whose owner must have the privilege, or null if the current user must have it
     * @param isNamed whether the statement itself names the object, and so needs USAGE on its schema
     * @param columns the columns that the SQL reads or assigns, on which the privilege may be held instead. Those of
     *     other relations do not count.
     * @param policies the policies that the plan applies, or null
     * @param earlier the catalog of the version that AS OF reads, or null
     */
    public record Requirement(
            SchemaObject object,
            Privilege privilege,
            @Nullable SchemaObject view,
            boolean isNamed,
            List<ResultColumn> columns,
            @Nullable List<PolicyDef> policies,
            @Nullable Catalog earlier) {

        /** Returns the object and the columns that the SQL uses, except for system columns. */
        public Stream<ObjectAddress> addresses() {
            return Stream.concat(
                    Stream.of(ObjectAddress.of(object)),
                    columnNames().stream()
                            .map(object::ordinalOf)
                            .filter(ordinal -> ordinal >= 0)
                            .map(ordinal -> ObjectAddress.column(object, ordinal)));
        }

        /**
         * Returns whether AS OF reads a dropped table whose owner's privileges the user has. With row-level security, only
         * an administrator may read it, because its policies are gone.
         */
        private boolean isDroppedTableOf(Authorizer user) {
            return earlier != null
                    && user.catalog().object(object.id()) == null
                    && !RowSecurity.of(object).enabled()
                    && user.inherits(earlier.ownerOf(object));
        }

        private boolean isHeldBy(Authorizer user) {
            return user.has(object, privilege) || user.has(object, privilege, columnNames());
        }

        /** Returns whether AS OF shows no rows or columns that were removed before the user could read them. */
        private boolean wasHeldBy(Authorizer user) {
            if (earlier == null || user.owns(ObjectAddress.of(object))) {
                return true;
            }
            Authorizer then = new Authorizer(earlier, user.userId());
            List<PolicyDef> policiesThen = then.policiesOf((TableDef) object);
            return isHeldBy(then) && (policiesThen == null || policiesThen.equals(policies));
        }

        private List<String> columnNames() {
            return columns.stream()
                    .filter(column -> object.name().equals(column.table()))
                    .map(ResultColumn::name)
                    .distinct()
                    .toList();
        }
    }

    /** Throws INSUFFICIENT_PRIVILEGE unless a user may run the plan. */
    public void check(Authorizer user) {
        check(user, true);
    }

    /** Checks the privileges, including USAGE on schemas only if the user has supplied the names. */
    public void check(Authorizer user, boolean suppliedNames) {
        for (String schema : schemas) {
            if (suppliedNames && user.catalog().hasSchema(schema) && !SearchPath.isTemporary(schema)) {
                user.requireOnSchema(schema, Privilege.USAGE);
            }
        }
        for (Requirement required : requirements) {
            if (required.privilege == Privilege.EXECUTE) {
                user.require(ObjectAddress.of(required.object), Privilege.EXECUTE); // Binding has checked the schema.
            } else {
                Authorizer holder = required.view == null ? user : user.asOwnerOf(required.view);
                if (suppliedNames && required.isNamed) {
                    user.requireUsage(required.object);
                }
                if (required.isDroppedTableOf(holder)) {
                    continue;
                }
                if (!required.isHeldBy(holder)) {
                    throw required.earlier != null && holder.catalog().object(required.object.id()) == null
                            ? Authorizer.denied(required.object)
                                    .withHint(
                                            "An administrator can read a dropped table. Its owner can, unless it had row-level security.")
                            : Authorizer.denied(required.object);
                }
                if (!required.wasHeldBy(holder)) {
                    throw Authorizer.denied(required.object)
                            .withDetail("The privileges or policies were different at the point that AS OF names.");
                }
            }
        }
    }

    /** Returns whether the plan applies exactly the policies to which a session is now subject. */
    public boolean hasPoliciesOf(SessionServices session) {
        return (usesOnlyPlainTables && session.isBuiltInUser()) || matchesPolicies(session);
    }

    private boolean matchesPolicies(SessionServices session) {
        Authorizer user = null;
        for (int i = 0; i < requirements.size(); i++) {
            Requirement required = requirements.get(i);
            if (required.object instanceof TableDef table
                    && (required.policies != null || required.view != null || !session.isBuiltInUser())) {
                user = user == null ? session.authorizer() : user;
                List<PolicyDef> current =
                        (required.view == null ? user : user.asOwnerOf(required.view)).policiesOf(table);
                if (!Objects.equals(current, required.policies) || (current != null && !allowsPolicies(session))) {
                    return false;
                }
            }
        }
        return true;
    }

    static boolean allowsPolicies(SessionServices session) {
        return !"off".equals(session.setting("row_security"));
    }

    /** Returns the tables and views of a catalog that the plan names. AS OF can name others. */
    public List<SchemaObject> relationsIn(Catalog catalog) {
        List<SchemaObject> relations = new ArrayList<>(requirements.size());
        for (Requirement required : requirements) {
            if (required.object.kind().hasRows() && catalog.object(required.object.id()) == required.object) {
                relations.add(required.object);
            }
        }
        return relations;
    }

    /**
     * Returns whether two catalogs have the same instance of each object that the plan names. A sequence that the plan
     * reads as a relation must also have the same counter.
     */
    public boolean hasSameObjects(Catalog first, Catalog second) {
        return Lists.allMatch(
                requirements, required -> first.object(required.object.id()) == second.object(required.object.id()));
    }

    /** Returns whether a newer catalog has another definition of a view that the plan uses. */
    public boolean usesViewChangedIn(Catalog newer) {
        for (int i = 0; i < requirements.size(); i++) {
            if (requirements.get(i).object instanceof ViewDef view && !view.equals(newer.object(view.id()))) {
                return true;
            }
        }
        return false;
    }

    public boolean callsRoutines() {
        return requirements.stream().anyMatch(required -> required.privilege == Privilege.EXECUTE);
    }

    /** Returns whether the plan reads a view, whose owner may have fewer privileges than an administrator. */
    public boolean usesViews() {
        return !usesOnlyPlainTables && Lists.anyMatch(requirements, required -> required.view != null);
    }
}
