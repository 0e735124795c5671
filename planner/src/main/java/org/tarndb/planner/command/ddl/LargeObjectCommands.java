package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.tarndb.parser.ast.statement.LargeObjectStatement.AlterLargeObject;
import org.tarndb.parser.ast.statement.LargeObjectStatement.ChangeLargeObjectPrivileges;
import org.tarndb.parser.ast.statement.LargeObjectStatement.CommentOnLargeObject;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.LargeObjects;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The statements on the owners, privileges and comments of large objects. They change rows, not the catalog. */
public final class LargeObjectCommands {
    private LargeObjectCommands() {}

    private static StatementPlan plan(BiConsumer<DdlContext, LargeObjects> body) {
        return Command.of(session -> session.write(scope ->
                body.accept(new DdlContext(session, scope), session.services().largeObjects())));
    }

    public static StatementPlan alter(AlterLargeObject node) {
        return plan((ddl, objects) -> {
            long owner = UserCommands.resolve(ddl, node.owner());
            objects.updateAcl(node.oid(), acl -> {
                if (acl.owner() != owner) {
                    LargeObjectTables.requireOwner(ddl.session().authorizer(), node.oid(), acl);
                    UserCommands.actAs(ddl, node.owner());
                }
                return acl.withOwner(owner);
            });
        });
    }

    public static StatementPlan comment(CommentOnLargeObject node) {
        return plan((ddl, objects) -> objects.setComment(node.oid(), node.text()));
    }

    public static StatementPlan changePrivileges(ChangeLargeObjectPrivileges node) {
        return plan((ddl, objects) -> {
            GrantExecutor executor = new GrantExecutor(ddl, node.change());
            node.oids().forEach(oid -> objects.updateAcl(oid, executor.onLargeObject(oid)));
        });
    }

    /** Throws DEPENDENT_OBJECTS if a role that is being dropped owns a large object or has privileges on one. */
    static void requireUnused(DdlContext ddl, long role, String name) {
        if (!LargeObjectTables.existIn(ddl.catalog())) {
            return;
        }
        for (long oid : ddl.session().services().largeObjects().usedBy(role, 1)) {
            throw new TarnException(
                            ErrorCode.DEPENDENT_OBJECTS,
                            "role \"" + name + "\" cannot be dropped because some objects depend on it")
                    .withDetail("It owns or has privileges on large object " + oid + ".")
                    .withHint("Use REASSIGN OWNED and DROP OWNED first.");
        }
    }

    /** Does the part of REASSIGN OWNED that concerns large objects. */
    static void reassign(DdlContext ddl, List<Long> roles, long owner) {
        for (long role : roles) {
            forEachUse(
                    ddl,
                    role,
                    (objects, oid) -> objects.updateAcl(oid, acl -> acl.owner() == role ? acl.withOwner(owner) : acl));
        }
    }

    /** Does the part of DROP OWNED that concerns large objects. */
    static void dropOwned(DdlContext ddl, long role) {
        forEachUse(ddl, role, (objects, oid) -> {
            objects.updateAcl(oid, acl -> acl.owner() == role ? acl : acl.withoutGrantee(role));
            Acl locked = Objects.requireNonNull(objects.acl(oid));
            if (locked.owner() == role) {
                objects.unlink(oid);
            }
        });
    }

    private static void forEachUse(DdlContext ddl, long role, BiConsumer<LargeObjects, Long> action) {
        if (!LargeObjectTables.existIn(ddl.catalog())) {
            return;
        }
        LargeObjects objects = ddl.session().services().largeObjects();
        List<Long> used = objects.usedBy(role, Long.MAX_VALUE);
        if (!used.isEmpty()) {
            ddl.schema().requireLocks("It changes large objects.");
        }
        if (!ddl.schema().explains()) {
            used.forEach(oid -> action.accept(objects, oid));
        }
    }
}
