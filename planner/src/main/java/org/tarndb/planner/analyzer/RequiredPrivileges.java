package org.tarndb.planner.analyzer;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Lists;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;

/**
 * The privileges that a plan needs. Plans are shared between users, so each execution checks them. Immutable.
 *
 * @param schemas the schemas that literals name, on which the user needs USAGE if they exist
 * @param builtIns if the statement names no user-defined relation, a test for each name that a catalog does not hide it
 */
public record RequiredPrivileges(
        List<Requirement> requirements, List<String> schemas, List<Predicate<Catalog>> builtIns) {
    public static final RequiredPrivileges NONE = new RequiredPrivileges(List.of(), List.of(), List.of());

    /**
     * One privilege on one object.
     *
     * @param view the view whose owner must have the privilege, or null if the current user must have it
     */
    public record Requirement(
            SchemaObject object,
            Privilege privilege,
            @Nullable SchemaObject view) {}

    /** Throws INSUFFICIENT_PRIVILEGE unless a user may run the plan. */
    public void check(Authorizer user) {
        for (String schema : schemas) {
            if (user.catalog().hasSchema(schema) && !SearchPath.isTemporary(schema)) {
                user.requireOnSchema(schema, Privilege.USAGE);
            }
        }
        for (Requirement required : requirements) {
            if (required.privilege == Privilege.EXECUTE) {
                user.require(ObjectAddress.of(required.object), Privilege.EXECUTE); // Binding has checked the schema.
            } else if (required.view == null) {
                user.require(required.object, required.privilege);
            } else if (!user.asOwnerOf(required.view).has(required.object, required.privilege)) {
                throw Authorizer.denied(required.object);
            }
        }
    }

    /** Returns the tables and views of a catalog that the plan names. AS OF can name others. */
    public List<SchemaObject> relationsIn(Catalog catalog) {
        return Lists.filter(
                Lists.map(requirements, Requirement::object),
                object -> object.kind().hasRows() && catalog.object(object.id()) == object);
    }

    public boolean callsRoutines() {
        return requirements.stream().anyMatch(required -> required.privilege == Privilege.EXECUTE);
    }

    /** Returns whether the plan reads a view, whose owner may have fewer privileges than an administrator. */
    public boolean usesViews() {
        for (int i = 0; i < requirements.size(); i++) {
            if (requirements.get(i).view != null) {
                return true;
            }
        }
        return false;
    }
}
