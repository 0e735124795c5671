package org.tarndb.planner.command;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.command.ddl.WriterWaits;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.lock.LockMode;

/** The plan for LOCK TABLE. */
public record LockTablesPlan(LockTables node) implements CommandPlan {
    @Override
    public @Nullable Rows run(SessionControl session) {
        for (QualifiedName name : node.tables()) {
            SessionLocks locks = session.services().locks();
            int lockCount = locks.transactionLockCount();
            SchemaObject relation;
            do { // The name can refer to another object after a wait.
                locks.releaseTransactionLocksAfter(lockCount);
                relation = resolve(session, name);
                visit(
                        session,
                        relation,
                        session.authorizer(),
                        node.only().contains(name),
                        object -> lock(session, object));
            } while (resolve(session, name).id() != relation.id());
        }
        return null;
    }

    private void lock(SessionControl session, SchemaObject object) {
        if (session.enforcesOnlineDdl() && mode().excludesWriters() && isShared(session, object)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "statement would block writers")
                    .withDetail("It locks " + object.describe() + ", and online_ddl is enforce.");
        }
        session.lock(object.id(), mode(), node.nowait());
    }

    private static boolean isShared(SessionControl session, SchemaObject object) {
        return session.database().confirmedVersion().catalog().object(object.id()) != null
                && !object.name().isTemporary();
    }

    /** Returns the lines of EXPLAIN output that follow the command's name. Takes no locks. */
    List<String> explain(SessionControl session) {
        Set<String> locks = new LinkedHashSet<>();
        for (QualifiedName name : node.tables()) {
            visit(
                    session,
                    resolve(session, name),
                    session.authorizer(),
                    node.only().contains(name),
                    object -> {
                        if (isShared(session, object)) {
                            locks.add("  Lock: " + mode() + " on " + object.describe());
                        }
                    });
        }
        boolean blocks = mode().excludesWriters() && !locks.isEmpty();
        List<String> lines = new ArrayList<>();
        lines.add("  Method: " + (blocks ? "blocking" : "instant"));
        if (blocks) {
            lines.add("  Reason: The lock blocks writers during all later statements of the transaction.");
        }
        lines.addAll(locks);
        lines.add(WriterWaits.line(
                session, blocks ? "wait from this statement until the transaction ends" : WriterWaits.NONE));
        return lines;
    }

    private LockMode mode() {
        return LockMode.valueOf(node.mode().name());
    }

    /** Uses the newest catalog, so that the transaction takes its read snapshot only after it has the locks. */
    private static Catalog catalog(SessionControl session) {
        return session.services().catalog().catalog();
    }

    private static SchemaObject resolve(SessionControl session, QualifiedName name) {
        SchemaObject relation = new NameResolver(catalog(session), session.searchPath()).requireRelation(name);
        if (relation instanceof SequenceDef || relation.kind() == ObjectKind.MATERIALIZED_VIEW) {
            throw StatementErrors.errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "cannot lock " + relation.describe());
        }
        return relation;
    }

    /** Checks the privileges, and applies an action to each object that locking a relation covers. */
    private void visit(
            SessionControl session,
            SchemaObject relation,
            Authorizer user,
            boolean only,
            Consumer<SchemaObject> action) {
        user.requireAny(relation, sufficientPrivileges());
        visit(session, relation, only, action);
        if (relation instanceof ViewDef view) {
            view.query().uses().stream().map(ObjectAddress::id).distinct().forEach(id -> {
                SchemaObject used = catalog(session).object(id);
                if (used != null && (used instanceof ViewDef || used.kind() == ObjectKind.TABLE)) {
                    visit(
                            session,
                            used,
                            view.isSecurityInvoker() ? session.authorizer() : user.asOwnerOf(view),
                            false,
                            action);
                }
            });
        }
    }

    private static void visit(
            SessionControl session, SchemaObject relation, boolean only, Consumer<SchemaObject> action) {
        action.accept(relation);
        if (!only && relation instanceof TableDef table) {
            catalog(session).partitionsOf(table).forEach(partition -> visit(session, partition, false, action));
        }
    }

    private Set<Privilege> sufficientPrivileges() {
        Set<Privilege> sufficient =
                EnumSet.of(Privilege.UPDATE, Privilege.DELETE, Privilege.TRUNCATE, Privilege.MAINTAIN);
        if (node.mode().compareTo(LockTables.Mode.ROW_EXCLUSIVE) <= 0) {
            sufficient.add(Privilege.INSERT);
        }
        if (node.mode() == LockTables.Mode.ACCESS_SHARE) {
            sufficient.add(Privilege.SELECT);
        }
        return sufficient;
    }
}
