package org.tarndb.storage.catalog;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The privileges of one user in one catalog. A user who has been dropped has none. The {@code require} methods throw
 * INSUFFICIENT_PRIVILEGE. Immutable.
 */
public record Authorizer(Catalog catalog, long userId) {
    public boolean isAdministrator() {
        UserDef user = catalog.access().user(userId);
        return user != null && user.administrator();
    }

    /** Returns the user and the roles whose privileges it inherits, nearest first. */
    public Set<Long> inheritedRoles() {
        return catalog.access().rolesOf(userId, Membership::inherit);
    }

    /** Returns whether the user has the privileges of a role. */
    public boolean inherits(long role) {
        return role == userId || isAdministrator() || inheritedRoles().contains(role);
    }

    /** Returns whether the user may become a role with SET ROLE. */
    public boolean canSet(long role) {
        return isAdministrator()
                || catalog.access().rolesOf(userId, Membership::set).contains(role);
    }

    /** Returns whether the user, or a role of which it is a member, has ADMIN OPTION on a role. */
    public boolean administers(long role) {
        SharedCatalog shared = catalog.access().shared();
        Set<Long> members = shared.rolesOf(userId, grant -> true);
        return isAdministrator()
                || shared.memberships().stream()
                        .anyMatch(grant -> grant.role() == role && grant.admin() && members.contains(grant.member()));
    }

    /** Returns whether the user is an administrator or has an attribute, which is never inherited. */
    public boolean hasAttribute(Predicate<UserDef> attribute) {
        UserDef user = catalog.access().user(userId);
        return user != null && (user.administrator() || attribute.test(user));
    }

    /** Returns whether the user has the privileges of an object's owner. */
    public boolean owns(ObjectAddress address) {
        return inherits(catalog.access().acl(address).owner());
    }

    public boolean has(ObjectAddress address, Privilege privilege) {
        boolean exists = userId == UserDef.PUBLIC_ID || catalog.access().user(userId) != null;
        if (!exists || isAdministrator()) {
            return exists;
        }
        Set<Long> roles = inheritedRoles();
        return catalog.access().acl(address).allows(roles, privilege)
                || (PredefinedRole.allows(roles, address.kind(), privilege) && catalog.contains(address));
    }

    /** Tests a privilege in a list that is stored outside the catalog. */
    public boolean has(Acl acl, Privilege privilege) {
        return isAdministrator()
                || ((userId == UserDef.PUBLIC_ID || catalog.access().user(userId) != null)
                        && acl.allows(inheritedRoles(), privilege));
    }

    public boolean has(SchemaObject object, Privilege privilege) {
        return has(ObjectAddress.of(object), privilege);
    }

    /** Tests a privilege on a relation, or else on all of some columns. Without any, one on any column suffices. */
    public boolean has(SchemaObject relation, Privilege privilege, List<String> columns) {
        return has(relation, privilege)
                || (columns.isEmpty()
                        ? catalog.access().columnsWithAcl(relation.id()).stream()
                                .anyMatch(column -> has(column, privilege))
                        : columns.stream()
                                .allMatch(name -> relation.ordinalOf(name) >= 0
                                        && !hasLostNumber(relation, name)
                                        && has(ObjectAddress.column(relation, name), privilege)));
    }

    /** Returns whether the address of a column in another version of a table does not denote it in this catalog. */
    private boolean hasLostNumber(SchemaObject relation, String column) {
        return relation instanceof TableDef other
                && catalog.object(other.id()) instanceof TableDef table
                && table.ordinalOfSameColumn(other, other.ordinalOf(column)) < 0;
    }

    /**
     * Returns this catalog's policies for the user on any version of a table, or null if the user is not subject to
     * row-level security there. Nothing else decides this. A table that has been dropped has lost its policies.
     */
    public @Nullable List<PolicyDef> policiesOf(TableDef table) {
        TableDef newest = catalog.table(table.id());
        RowSecurity security = (newest == null ? table : newest).rowSecurity();
        if (security == null
                || !security.enabled()
                || hasAttribute(UserDef::bypassesRowSecurity)
                || (!security.forced() && owns(ObjectAddress.of(table)))) {
            return null;
        }
        Set<Long> roles = inheritedRoles();
        return security.policies().stream()
                .filter(policy -> newest != null
                        && policy.roles().stream().anyMatch(role -> role == UserDef.PUBLIC_ID || roles.contains(role)))
                .toList();
    }

    /** Returns whether the user may read all rows and columns of a relation. */
    public boolean canReadAll(SchemaObject relation) {
        return has(relation, Privilege.SELECT) && !(relation instanceof TableDef table && policiesOf(table) != null);
    }

    /** Returns whether the error of a job or of DDL may show the values of a table, which may have been dropped. */
    public boolean seesValuesInErrors(long tableId) {
        SchemaObject table = catalog().object(tableId);
        return table == null ? owns(ObjectAddress.table(tableId)) : owns(ObjectAddress.of(table)) || canReadAll(table);
    }

    /**
     * Tests a privilege on any schema. Name resolution already keeps a session out of the temporary schemas of others.
     */
    public boolean hasOnSchema(String schema, Privilege privilege) {
        return isAdministrator()
                || (privilege == Privilege.USAGE && Catalog.isSystemSchema(schema))
                || SearchPath.isTemporary(schema)
                || has(ObjectAddress.schema(schema), privilege);
    }

    /** Returns whether the user owns an object or has any privilege on it. */
    public boolean canSee(ObjectAddress address) {
        return owns(address) || address.kind().privileges().stream().anyMatch(privilege -> has(address, privilege));
    }

    /** Returns whether the user has any privilege that has been granted on a column itself. */
    public boolean canSeeColumn(ObjectAddress column) {
        return Privilege.ON_COLUMNS.stream().anyMatch(privilege -> has(column, privilege));
    }

    /**
     * Returns the privileges of an object's owner. If the object has been dropped, returns this authorizer for an
     * administrator, and otherwise throws SCHEMA_CHANGED.
     */
    public Authorizer asOwnerOf(SchemaObject object) {
        if (catalog.object(object.id()) == null && isAdministrator()) {
            return this;
        }
        return new Authorizer(catalog, catalog.ownerOf(object));
    }

    /** Requires an administrator. {@code action} completes the message "permission denied to ...". */
    public void requireAdministrator(String action) {
        if (!isAdministrator()) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to " + action)
                    .withDetail("Only users with the SUPERUSER attribute may do this.");
        }
    }

    public void require(ObjectAddress address, Privilege privilege) {
        if (!has(address, privilege)) {
            throw denied(address.describe(catalog));
        }
    }

    /** Requires a privilege on an object, and USAGE on the schema that now contains it. */
    public void require(SchemaObject object, Privilege privilege) {
        requireUsage(object);
        if (!has(object, privilege)) {
            throw denied(object);
        }
    }

    /** Requires REFERENCES on some columns of a table or, without any, on those of its primary key. */
    public void requireReferences(SchemaObject relation, List<String> columns) {
        requireUsage(relation);
        if (!has(
                relation,
                Privilege.REFERENCES,
                columns.isEmpty() && relation instanceof TableDef table
                        ? table.primaryKey().stream()
                                .map(ordinal -> table.columns().get(ordinal).name())
                                .toList()
                        : columns)) {
            throw denied(relation);
        }
    }

    /** Requires one of several privileges on an object, and USAGE on its schema. */
    public void requireAny(SchemaObject object, Collection<Privilege> alternatives) {
        requireUsage(object);
        if (alternatives.stream().noneMatch(privilege -> has(object, privilege))) {
            throw denied(object);
        }
    }

    /** Requires USAGE on the schema that now contains an object. */
    public void requireUsage(SchemaObject object) {
        requireOnSchema(
                Objects.requireNonNullElse(catalog.object(object.id()), object)
                        .name()
                        .schema(),
                Privilege.USAGE);
    }

    public void requireOnSchema(String schema, Privilege privilege) {
        if (!hasOnSchema(schema, privilege)) {
            throw denied("schema " + schema);
        }
    }

    public void requireVisible(ObjectAddress address) {
        if (!canSee(address)) {
            throw denied(address.describe(catalog));
        }
    }

    public void requireOwner(ObjectAddress address) {
        if (!owns(address)) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "must be owner of " + address.describe(catalog));
        }
    }

    /** Requires the ownership of an object, and USAGE on its schema. */
    public void requireOwner(SchemaObject object) {
        requireUsage(object);
        requireOwner(ObjectAddress.of(object));
    }

    public static TarnException denied(SchemaObject object) {
        return denied(
                object.name().schema().equals(Catalog.PG_TOAST)
                        ? "table pg_largeobject"
                        : object.kind().label() + " " + object.name().name());
    }

    private static TarnException denied(String object) {
        return new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for " + object);
    }
}
