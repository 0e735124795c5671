package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DefaultPrivileges;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Executor of GRANT, REVOKE and ALTER DEFAULT PRIVILEGES. */
public record GrantExecutor(DdlContext ddl, ChangePrivileges node) {
    public void run() {
        List<ObjectAddress> objects =
                node.names().stream().flatMap(this::objects).toList();
        List<Long> grantees = node.grantees().stream().map(this::grantee).toList();
        for (ObjectAddress object : objects) {
            ddl.session().cancellation().throwIfCancelled();
            ddl.session().authorizer().requireVisible(object);
            ddl.schema().access().update(object, acl -> apply(acl, object, grantees));
        }
    }

    /** Applies the statement to the future objects of some roles or, if there are none, of the current user. */
    public void runForFutureObjects(List<Identifier> roles) {
        List<Long> grantees = node.grantees().stream().map(this::grantee).toList();
        ObjectKind kind = ObjectKind.valueOf(node.type().name());
        if (kind == ObjectKind.SCHEMA && !node.names().isEmpty()) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_GRANT_OPERATION,
                    "cannot use IN SCHEMA clause when using GRANT/REVOKE ON SCHEMAS");
        }
        List<Long> creators = roles.isEmpty()
                ? List.of(ddl.session().authorizer().userId())
                : roles.stream().map(role -> UserCommands.inherited(ddl, role)).toList();
        List<String> schemas = node.names().isEmpty()
                ? List.of("")
                : node.names().stream().map(this::schema).toList();
        for (long creator : creators) {
            for (String schema : schemas) {
                ObjectAddress scope = new DefaultPrivileges(creator, kind, schema).address();
                ddl.schema().access().update(scope, acl -> change(acl, requested(kind), creator, grantees));
            }
        }
    }

    private long grantee(Identifier name) {
        if (!name.text().equals("public")) {
            return UserCommands.resolve(ddl, name);
        }
        if (node.grantOption() && !node.revoke()) {
            throw errorAt(name, ErrorCode.INVALID_GRANT_OPERATION, "grant options can only be granted to roles");
        }
        return UserDef.PUBLIC_ID;
    }

    private Stream<ObjectAddress> objects(QualifiedName name) {
        if (node.allInSchema()) {
            String schema = schema(name);
            return ddl.catalog().objects().stream()
                    .filter(object -> object.name().schema().equals(schema))
                    .filter(ObjectHandler.of(node.type())::includes)
                    .map(this::address);
        }
        return Stream.of(
                switch (node.type()) {
                    case DATABASE ->
                        ddl.catalog()
                                .access()
                                .shared()
                                .requireDatabase(name.last().text())
                                .address();
                    case SCHEMA -> ObjectAddress.schema(schema(name));
                    // ON TABLE accepts any relation.
                    case TABLE ->
                        address(Objects.requireNonNull(ddl.names()
                                .catalog()
                                .object(ddl.names().requireRelation(name).id())));
                    default -> address(ObjectHandler.of(node.type()).resolve(ddl.names(), name));
                });
    }

    private ObjectAddress address(SchemaObject object) {
        ddl.session().authorizer().requireOnSchema(object.name().schema(), Privilege.USAGE);
        return ObjectAddress.of(object);
    }

    private String schema(QualifiedName name) {
        String schema = name.last().text();
        if (Catalog.isSystemSchema(schema) || SearchPath.isTemporary(schema)) {
            throw StatementErrors.unsupported("changing the privileges on a system schema", name);
        }
        ddl.names().requireSchema(schema);
        return schema;
    }

    private static Privilege privilege(Identifier name, ObjectKind kind) {
        Privilege privilege = Privilege.find(name.text());
        if (privilege == null) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "unrecognized privilege type \"" + name + "\"");
        }
        if (!kind.privileges().contains(privilege)) {
            throw errorAt(
                    name,
                    ErrorCode.INVALID_GRANT_OPERATION,
                    "invalid privilege type " + privilege + " for " + kind.label());
        }
        return privilege;
    }

    /** Applies the statement to one object. The user acts as the owner, or as its role with the most grant options. */
    private Acl apply(Acl acl, ObjectAddress object, List<Long> grantees) {
        Authorizer user = ddl.session().authorizer();
        long grantor = user.inherits(acl.owner())
                ? acl.owner()
                : Collections.max(
                        user.inheritedRoles(),
                        Comparator.comparingLong(role -> requested(object.kind()).stream()
                                .filter(privilege -> acl.canGrant(role, privilege))
                                .count()));
        Acl changed = change(acl, grantable(acl, object, grantor), grantor, grantees);
        Acl supported = changed.withoutAbandoned();
        if (!supported.equals(changed) && node.behavior() != DropBehavior.CASCADE) {
            throw new TarnException(ErrorCode.DEPENDENT_OBJECTS, "dependent privileges exist")
                    .withHint("Use CASCADE to revoke them too.");
        }
        return supported;
    }

    private Acl change(Acl acl, List<Privilege> privileges, long grantor, List<Long> grantees) {
        Acl changed = acl;
        for (Privilege privilege : privileges) {
            for (long grantee : grantees) {
                Acl.Entry entry = new Acl.Entry(grantee, grantor, privilege, node.grantOption());
                changed = node.revoke() ? changed.revoke(entry) : changed.grant(entry);
            }
        }
        return changed;
    }

    /** Returns the requested privileges for which the grantor has the grant option, and warns about the others. */
    private List<Privilege> grantable(Acl acl, ObjectAddress object, long grantor) {
        List<Privilege> allowed = requested(object.kind()).stream()
                .filter(privilege -> acl.canGrant(grantor, privilege))
                .toList();
        if (allowed.isEmpty() || allowed.size() < node.privileges().size()) {
            ddl.session()
                    .context()
                    .warn((allowed.isEmpty() ? "no" : "not all") + " privileges "
                            + (node.revoke() ? "could be revoked" : "were granted") + " for "
                            + object.describe(ddl.catalog()));
        }
        return allowed;
    }

    private List<Privilege> requested(ObjectKind kind) {
        return node.privileges().isEmpty()
                ? kind.privileges()
                : node.privileges().stream().map(name -> privilege(name, kind)).toList();
    }
}
