package org.tarndb.planner.command.ddl;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropOwned;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.DefaultPrivileges;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** ALTER ... OWNER TO, REASSIGN OWNED and DROP OWNED. */
public final class OwnerCommands {
    private OwnerCommands() {}

    public static void alter(DdlContext ddl, AlterOwner node) {
        long owner = UserCommands.actAs(ddl, node.owner());
        switch (node.type()) {
            case SCHEMA -> {
                String schema = ObjectCommands.schemaName(node.name());
                ddl.names().requireSchema(schema);
                if (ddl.catalog().access().acl(ObjectAddress.schema(schema)).owner() != owner) {
                    ddl.session().authorizer().require(ObjectAddress.DATABASE, Privilege.CREATE);
                }
                setOwner(ddl, ObjectAddress.schema(schema), owner);
            }
            case INDEX -> ddl.session().services().warn("cannot change owner of index \"" + node.name() + "\"");
            default -> {
                SchemaObject object = ddl.lockToAlter(node.name(), node.type(), node.ifExists());
                if (object != null) {
                    ddl.schema().requireNoPendingEvents(object);
                    alter(ddl, object, owner);
                }
            }
        }
    }

    private static void alter(DdlContext ddl, SchemaObject object, long owner) {
        ObjectAddress address = ObjectAddress.of(object);
        if (object.owner() != null && ddl.catalog().access().acl(address).owner() != owner) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot change owner of " + object.describe())
                    .withHint("Change the owner of its table instead.");
        }
        Authorizer user = ddl.session().authorizer();
        if (!user.isAdministrator() && owner != user.asOwnerOf(object).userId()) {
            new Authorizer(user.catalog(), owner).requireOnSchema(object.name().schema(), Privilege.CREATE);
        }
        if (owner != user.asOwnerOf(object).userId()) {
            ddl.catalog().sequencesOf(object).forEach(ddl.schema()::lock);
        }
        setOwner(ddl, address, owner);
        ddl.catalog().sequencesOf(object).forEach(sequence -> setOwner(ddl, ObjectAddress.of(sequence), owner));
    }

    /** Checks the ownership again under the lock, so that a former owner cannot undo a concurrent transfer. */
    private static void setOwner(DdlContext ddl, ObjectAddress address, long owner) {
        ddl.schema().access().update(address, acl -> {
            ddl.session().authorizer().requireOwner(address);
            return acl.withOwner(owner);
        });
    }

    public static void reassign(DdlContext ddl, ReassignOwned node) {
        long owner = UserCommands.inherited(ddl, node.owner());
        List<Long> users = resolve(ddl, node.users());
        LargeObjectCommands.reassign(ddl, users, owner);
        for (ObjectAddress address : lockOwnedBy(ddl, users)) {
            setOwner(ddl, address, owner);
        }
    }

    public static void drop(DdlContext ddl, DropOwned node) {
        List<Long> users = resolve(ddl, node.users());
        users.forEach(user -> LargeObjectCommands.dropOwned(ddl, user));
        ddl.drop(
                lockOwnedBy(ddl, users).stream()
                        .filter(address -> address.kind() != ObjectKind.DATABASE)
                        .toList(),
                node.behavior() == DropBehavior.CASCADE);
        for (long user : users) {
            for (ObjectAddress address : ddl.catalog().access().dependentsOf(user)) {
                if (address.kind() == ObjectKind.POLICY) {
                    PolicyCommands.removeRole(ddl, address, user);
                } else {
                    ddl.schema().access().update(address, acl -> without(user, address, acl));
                }
            }
        }
    }

    private static Acl without(long user, ObjectAddress address, Acl acl) {
        if (acl.owner() != user) {
            return acl.withoutGrantee(user);
        }
        return address.kind() == ObjectKind.DEFAULT_PRIVILEGES
                ? DefaultPrivileges.of(address).initial()
                : acl;
    }

    private static List<Long> resolve(DdlContext ddl, List<Identifier> names) {
        return names.stream()
                .map(name -> UserCommands.requireNotBuiltIn(UserCommands.inherited(ddl, name)))
                .distinct()
                .toList();
    }

    /** Locks the objects of users, and returns those that did not change their owner during the wait. */
    private static List<ObjectAddress> lockOwnedBy(DdlContext ddl, List<Long> users) {
        List<ObjectAddress> owned = ownedBy(ddl, users);
        for (ObjectAddress address : owned) {
            SchemaObject object = ddl.catalog().object(address.id());
            if (object != null) {
                ddl.schema().lock(object);
            } else if (address.kind() == ObjectKind.SCHEMA) {
                ddl.schema().lockSchema(address.name());
            }
        }
        AccessControl access = ddl.catalog().access();
        return owned.stream()
                .filter(address -> users.contains(access.acl(address).owner()))
                .toList();
    }

    private static List<ObjectAddress> ownedBy(DdlContext ddl, List<Long> users) {
        AccessControl access = ddl.catalog().access();
        return users.stream()
                .flatMap(user -> access.dependentsOf(user).stream()
                        .filter(address -> address.kind() != ObjectKind.DEFAULT_PRIVILEGES
                                && !address.kind().isPart())
                        .filter(address -> access.acl(address).owner() == user))
                .toList();
    }
}
