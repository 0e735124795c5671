package org.tarndb.planner.session;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.settings.SessionIdentity;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;

/**
 * The name that a connection has given, and the check before each statement that the name still entitles the session to
 * its user. Not thread-safe.
 */
public final class SessionLogin {
    private final SqlEngine engine;
    private final SessionIdentity identity;
    private final SessionReadViews views;
    private final Cancellation session;
    private final Database database;

    /** The name of a trusted connection for which no role exists yet, or null. */
    private @Nullable String unknownName;

    private boolean hasManagedRoles;

    /** The user as this node knew it when it checked the password without a quorum, or null. */
    private @Nullable UserDef unconfirmed;

    SessionLogin(SqlEngine engine, SessionIdentity identity, SessionReadViews views, Cancellation session) {
        this.engine = engine;
        this.identity = identity;
        this.views = views;
        this.session = session;
        this.database = engine.database();
    }

    /**
     * Logs a trusted connection in as a role. An unknown name stands for the administrator, but only while no other role
     * can log in, so that a misspelled name cannot bypass privileges.
     */
    public void trust(String name) {
        unknownName = Identifier.truncate(name);
        resolve(unknownName);
    }

    private void resolve(String name) {
        AccessControl access = access();
        UserDef user = access.user(name);
        if (user != null) {
            identity.logIn(user);
            unknownName = null;
        } else if (!hasManagedRoles && access.users().stream().anyMatch(role -> role.canLogIn() && !role.isBuiltIn())) {
            throw new TarnException(ErrorCode.INVALID_AUTHORIZATION, "role \"" + name + "\" does not exist")
                    .withHint("Create the role, or connect as \"" + UserDef.BUILT_IN.name() + "\".");
        }
    }

    /** Records that a node has checked the password without a quorum, so that it may have been an old one. */
    void markUnconfirmed() {
        unconfirmed =
                Objects.requireNonNull(access().user(identity.sessionUser().id()));
    }

    private void confirm(UserDef then, Cancellation cancellation) {
        try {
            database.awaitCurrent(cancellation);
        } catch (TarnException e) {
            throw e.code() != ErrorCode.NO_QUORUM
                    ? e
                    : e.wrap(ErrorCode.NO_QUORUM, "could not confirm the login with a quorum")
                            .withHint("Retry, or use another node.");
        }
        UserDef now = access().user(then.id());
        if (now == null || !now.canLogIn() || !Objects.equals(now.verifier(), then.verifier())) {
            throw end(new TarnException(
                    ErrorCode.INVALID_AUTHORIZATION, "the login of user \"" + then.name() + "\" is no longer valid"));
        }
        unconfirmed = null;
    }

    private AccessControl access() {
        return database.confirmedVersion().catalog().access();
    }

    /**
     * Admits a statement, or throws NO_QUORUM. Ends the session if its login is no longer valid.
     *
     * @param isOutermost whether no other statement is running, so that the user may change
     */
    void admit(ParsedStatement parsed, boolean isOutermost, Cancellation cancellation) {
        Statement statement = parsed.statement();
        boolean needsPrivileges = database.isReplicated() && !controlsSession(statement) && !parsed.isClusterStatus();
        if (needsPrivileges && unconfirmed != null) {
            confirm(unconfirmed, cancellation);
        }
        String name = unknownName;
        if (name != null && isOutermost) {
            if (needsPrivileges && parsed.readsReplicatedData()) {
                views.awaitCurrent(cancellation); // The roles may not have reached this node yet.
            }
            try {
                resolve(name);
            } catch (TarnException e) {
                throw end(e);
            }
        }
        // The connection that creates the first role must be able to grant it privileges.
        hasManagedRoles |= statement instanceof CreateUser || statement instanceof AlterUser;
        if (needsPrivileges && !identity.isAuthenticatedAs(UserDef.BUILT_IN.id())) {
            engine.awaitRecent(cancellation);
        }
    }

    private TarnException end(TarnException reason) {
        session.cancel(reason);
        return reason;
    }

    private static boolean controlsSession(Statement statement) {
        return statement instanceof StartTransaction
                || statement instanceof SetTransaction
                || statement instanceof Commit
                || statement instanceof Rollback
                || statement instanceof Savepoint
                || statement instanceof ReleaseSavepoint
                || statement instanceof SetVariable
                || statement instanceof ShowVariable
                || statement instanceof SessionStatement.Close
                || statement instanceof SessionStatement.Deallocate;
    }
}
