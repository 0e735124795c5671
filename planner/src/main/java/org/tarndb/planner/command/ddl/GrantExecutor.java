package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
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
            List<Privilege> privileges = requested(object.kind());
            if (!privileges.isEmpty()) {
                ddl.session().authorizer().requireVisible(object);
            }
            // The lock on the relation's list also keeps the owner of its columns from changing.
            ddl.schema().access().update(object, acl -> {
                requestedOnColumns(object, privileges)
                        .forEach((column, own) -> ddl.schema()
                                .access()
                                .update(
                                        column,
                                        old -> apply(
                                                old.withOwner(acl.owner()),
                                                acl,
                                                () -> column.describe(ddl.catalog()),
                                                List.copyOf(own),
                                                grantees)));
                return privileges.isEmpty()
                        ? acl
                        : apply(acl, acl, () -> object.describe(ddl.catalog()), privileges, grantees);
            });
        }
    }

    /** Returns the statement's change to the privileges on a large object. */
    UnaryOperator<Acl> onLargeObject(long oid) {
        List<Long> grantees = node.grantees().stream().map(this::grantee).toList();
        if (!node.onColumns().isEmpty()) {
            throw errorAt(node, ErrorCode.INVALID_GRANT_OPERATION, "column privileges are only valid for relations");
        }
        List<Privilege> all = LargeObjectTables.PRIVILEGES;
        List<Privilege> privileges = node.privileges().isEmpty()
                ? all
                : Lists.map(node.privileges(), name -> privilege(name, all, "large object"));
        return acl -> {
            Authorizer user = ddl.session().authorizer();
            if (!user.inherits(acl.owner()) && Lists.noneMatch(all, privilege -> user.has(acl, privilege))) {
                throw LargeObjectTables.denied(oid);
            }
            return apply(acl, acl, () -> "large object " + oid, privileges, grantees);
        };
    }

    /** Returns the privileges by column. Revoking one on a relation also revokes it on the columns. */
    private Map<ObjectAddress, Set<Privilege>> requestedOnColumns(ObjectAddress object, List<Privilege> onObject) {
        Map<ObjectAddress, Set<Privilege>> columns = new LinkedHashMap<>();
        for (ObjectAddress column : ddl.catalog().access().columnsWithAcl(object.id())) {
            if (node.revoke() && !Collections.disjoint(onObject, Privilege.ON_COLUMNS)) {
                columns.put(column, new TreeSet<>(Lists.filter(onObject, Privilege.ON_COLUMNS::contains)));
            }
        }
        for (ChangePrivileges.OnColumns listed : node.onColumns()) {
            if (!object.kind().hasRows()) {
                throw errorAt(
                        listed, ErrorCode.INVALID_GRANT_OPERATION, "column privileges are only valid for relations");
            }
            List<Privilege> privileges = listed.privilege() == null
                    ? Privilege.ON_COLUMNS
                    : List.of(privilege(listed.privilege(), ObjectKind.COLUMN));
            SchemaObject relation = ddl.names().catalog().containerOf(object);
            for (Identifier name : listed.columns()) {
                if (relation.ordinalOf(name.text()) < 0 && ColumnDef.SYSTEM_NAMES.contains(name.text())) {
                    throw StatementErrors.unsupported("a privilege on a system column", name);
                }
                ObjectAddress column = ObjectAddress.column(relation, NameResolver.requireColumn(relation, name));
                if (!ddl.session().authorizer().canSeeColumn(column)) {
                    ddl.session().authorizer().requireVisible(object);
                }
                columns.computeIfAbsent(column, unused -> new TreeSet<>()).addAll(privileges);
            }
        }
        return columns;
    }

    /** Applies the statement to the future objects of some roles or, if there are none, of the current user. */
    public void runForFutureObjects(List<Identifier> roles) {
        List<Long> grantees = node.grantees().stream().map(this::grantee).toList();
        ObjectKind kind = ObjectKind.valueOf(node.type().name());
        if (!node.onColumns().isEmpty()) {
            throw errorAt(node, ErrorCode.INVALID_GRANT_OPERATION, "default privileges cannot be set for columns");
        }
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
        if (Catalog.isSystemSchema(schema) || SearchPath.isTemporary(schema) || schema.equals(Catalog.PG_TOAST)) {
            throw StatementErrors.unsupported("changing the privileges on a system schema", name);
        }
        ddl.names().requireSchema(schema);
        return schema;
    }

    private static Privilege privilege(Identifier name, ObjectKind kind) {
        return privilege(name, kind == ObjectKind.COLUMN ? Privilege.ON_COLUMNS : kind.privileges(), kind.label());
    }

    private static Privilege privilege(Identifier name, List<Privilege> valid, String kind) {
        Privilege privilege = Privilege.find(name.text());
        if (privilege == null) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "unrecognized privilege type \"" + name + "\"");
        }
        if (!valid.contains(privilege)) {
            throw errorAt(
                    name, ErrorCode.INVALID_GRANT_OPERATION, "invalid privilege type " + privilege + " for " + kind);
        }
        return privilege;
    }

    /**
     * Applies the statement to one object or column. The user acts as the owner, or as its role with the most grant
     * options.
     *
     * @param whole the list of a column's relation, whose grant options also count, or else {@code acl}
     */
    private Acl apply(Acl acl, Acl whole, Supplier<String> object, List<Privilege> privileges, List<Long> grantees) {
        Authorizer user = ddl.session().authorizer();
        LongFunction<List<Privilege>> grantable = role ->
                Lists.filter(privileges, privilege -> acl.canGrant(role, privilege) || whole.canGrant(role, privilege));
        long grantor = user.inherits(acl.owner())
                ? acl.owner()
                : Collections.max(
                        user.inheritedRoles(),
                        Comparator.comparingInt(role -> grantable.apply(role).size()));
        List<Privilege> allowed = grantable.apply(grantor);
        if (allowed.isEmpty()
                || (allowed.size() < privileges.size() && !node.privileges().isEmpty())) {
            ddl.session()
                    .services()
                    .warn((allowed.isEmpty() ? "no" : "not all") + " privileges "
                            + (node.revoke() ? "could be revoked" : "were granted") + " for "
                            + object.get());
        }
        Acl changed = change(acl, allowed, grantor, grantees);
        Acl supported = changed.withoutAbandoned(acl);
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

    private List<Privilege> requested(ObjectKind kind) {
        return node.privileges().isEmpty() && node.onColumns().isEmpty()
                ? kind.privileges()
                : node.privileges().stream().map(name -> privilege(name, kind)).toList();
    }
}
