package org.tarndb.planner.session;

import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.security.ErrorRedaction;
import org.tarndb.planner.security.StatementRules;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.view.ReadView;

/** The user of a session, and the checks of that user's privileges against the newest catalog. Not thread-safe. */
final class SessionIdentity {
    /** The reserved name that resets a role or a session user. */
    static final String NONE = "none";

    private final DefaultSession session;
    private boolean loggedIn;
    private boolean restricted;

    /**
     * Whether the built-in user is both the authenticated and the current user. No change to the catalog affects that,
     * but each assignment to the fields below must be followed by {@link #refresh}.
     */
    private boolean builtIn;

    private UserDef authenticated = UserDef.BUILT_IN;
    private UserDef sessionUser = UserDef.BUILT_IN;
    private @Nullable UserDef role;

    /** The user of the innermost {@link #runAs}, such as the owner of a SECURITY DEFINER routine, or null. */
    private @Nullable UserDef definer;

    SessionIdentity(DefaultSession session) {
        this.session = session;
    }

    void logIn(String name) {
        if (loggedIn) {
            throw new IllegalStateException("the session already has a user");
        }
        UserDef user = catalog().access().user(name);
        if (user == null) {
            throw cannotLogIn(name);
        }
        logIn(user);
    }

    /** Replaces the built-in administrator. A role that the session has assumed stays if the user may assume it. */
    void logIn(UserDef user) {
        if (!user.canLogIn()) {
            throw cannotLogIn(user.name());
        }
        loggedIn = true;
        authenticated = user;
        restore("session_authorization", sessionUser.isBuiltIn() ? user : sessionUser);
        new Authorizer(catalog(), user.id()).require(ObjectAddress.DATABASE, Privilege.CONNECT);
    }

    private static TarnException cannotLogIn(String name) {
        return new TarnException(ErrorCode.INVALID_AUTHORIZATION, "role \"" + name + "\" is not permitted to log in");
    }

    /** Returns the IDs of the authenticated user, the session user and the current user. */
    List<Long> userIds() {
        return List.of(authenticated.id(), sessionUser.id(), current().id());
    }

    /** Gives a new session the users that {@link #userIds} has returned for another. */
    void assume(List<Long> ids) {
        List<UserDef> users = ids.stream().map(this::requireUser).toList();
        loggedIn = true;
        authenticated = users.get(0);
        sessionUser = users.get(1);
        role = users.get(2).id() == sessionUser.id() ? null : users.get(2);
        refresh();
    }

    private UserDef requireUser(long id) {
        UserDef user = catalog().access().user(id);
        if (user == null) {
            throw new TarnException(ErrorCode.INVALID_AUTHORIZATION, "the role that started the job was dropped");
        }
        return user;
    }

    boolean isAuthenticatedAs(long userId) {
        return authenticated.id() == userId;
    }

    /** Updates the name and the search path of the current user, whom another session may have renamed or demoted. */
    void refresh() {
        builtIn = authenticated.isBuiltIn() && current().isBuiltIn();
        session.settings().setCurrentUser(latest(current()));
    }

    /** Returns true if the current user is certainly the built-in one, who needs no {@link #refresh}. */
    boolean isBuiltIn() {
        return builtIn;
    }

    /** Returns the newest definition of a user, or the given one if the user has been dropped. */
    private UserDef latest(UserDef user) {
        return user.isBuiltIn()
                ? user
                : Objects.requireNonNullElse(catalog().access().user(user.id()), user);
    }

    /** Returns the user that a configuration parameter denotes, or null. */
    @Nullable
    UserDef userOf(String parameter) {
        return parameter.equals("role") ? role : parameter.equals("session_authorization") ? sessionUser : null;
    }

    /** Restores a result of {@link #userOf}. It cannot fail, and {@link #current} still checks the membership. */
    void restore(String parameter, UserDef user) {
        if (parameter.equals("role")) {
            role = user;
        } else {
            // A trusted connection can get its user later than the saved value.
            sessionUser = new Authorizer(catalog(), authenticated.id()).isAdministrator() ? user : authenticated;
        }
        refresh();
    }

    UserDef sessionUser() {
        return latest(sessionUser);
    }

    void setSessionUser(String name) {
        sessionUser =
                name.equals(NONE) ? authenticated : assume(authenticated, name, (user, id) -> user.isAdministrator());
        setRole(NONE);
    }

    String role() {
        return role == null ? NONE : latest(role).name();
    }

    void setRole(String name) {
        role = name.equals(NONE) ? null : assume(sessionUser, name, Authorizer::canSet);
        refresh();
    }

    private UserDef assume(UserDef from, String name, BiPredicate<Authorizer, Long> allowed) {
        if (name.equals(latest(from).name())) {
            return from;
        }
        UserDef user = catalog().access().user(name);
        if (user == null) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "role \"" + name + "\" does not exist");
        }
        if (!allowed.test(new Authorizer(catalog(), from.id()), user.id())) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to set role \"" + name + "\"");
        }
        return user;
    }

    /** Runs an action with the privileges of another user. */
    <T extends @Nullable Object> T runAs(UserDef user, Supplier<T> action) {
        UserDef outer = definer;
        definer = user;
        try {
            refresh();
            return action.get();
        } finally {
            definer = outer;
            refresh();
        }
    }

    /** Runs another user's code as a security-restricted operation, which cannot change the session's state. */
    void runRestricted(Runnable action) {
        boolean outer = restricted;
        SessionSettings.Snapshot settings = session.settings().snapshot();
        restricted = true;
        try {
            session.objects().withOwnPortals(action);
        } finally {
            restricted = outer;
            session.settings().rollbackTo(settings);
        }
    }

    /** Returns an executor that runs an action later, with at least the restrictions that apply now. */
    Consumer<Runnable> captureRestrictions() {
        UserDef user = definer;
        Consumer<Runnable> restriction = restricted ? this::runRestricted : Runnable::run;
        return user == null
                ? restriction
                : action -> restriction.accept(() -> runAs(user, () -> {
                    action.run();
                    return true;
                }));
    }

    /** Throws INSUFFICIENT_PRIVILEGE inside {@link #runRestricted}. */
    void requireUnrestricted(String action) {
        if (restricted) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE, "cannot " + action + " within security-restricted operation");
        }
    }

    void requireNoDefiner(String setting) {
        if (definer != null) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE,
                    "cannot set parameter \"" + setting + "\" within security-definer function");
        }
    }

    UserDef current() {
        if (definer != null) {
            return definer;
        }
        UserDef assumed = role == null ? sessionUser : role;
        // A user who is demoted, dropped or no longer a member must not keep the privileges of an assumed role.
        return assumed == authenticated
                        || assumed.id() == authenticated.id()
                        || authenticated.isBuiltIn()
                        || new Authorizer(catalog(), authenticated.id()).canSet(assumed.id())
                ? assumed
                : authenticated;
    }

    private Catalog catalog() {
        return session.transaction().latestCatalog();
    }

    Authorizer authorizer() {
        return new Authorizer(catalog(), current().id());
    }

    boolean isAdministrator() {
        return builtIn || current().isBuiltIn() || authorizer().isAdministrator();
    }

    /** Applies a statement's rule in the catalog of a view and in the newest catalog, because DDL reads both. */
    void authorize(Statement statement, ReadView view) {
        if (!isAdministrator()) {
            authorize(statement, view, catalog());
        }
    }

    void authorize(Statement statement, ReadView view, Catalog newest) {
        Authorizer user = new Authorizer(newest, current().id());
        StatementTable.authorize(statement, rules(user, view.catalog()));
        if (newest != view.catalog()) {
            StatementTable.authorize(statement, rules(user, newest));
        }
    }

    private StatementRules rules(Authorizer user, Catalog catalog) {
        return new StatementRules(
                user,
                new NameResolver(catalog, session.searchPath()),
                session.engine().database());
    }

    /** Checks a plan that is bound to a catalog, which may be that of an older read snapshot. */
    void authorize(RequiredPrivileges privileges, Catalog bound) {
        if (!current().isBuiltIn() || privileges.usesViews()) {
            Authorizer user = authorizer();
            try {
                privileges.check(user);
            } catch (TarnException e) {
                for (SchemaObject relation : privileges.relationsIn(bound)) {
                    if (user.catalog().object(relation.id()) == null) { // It may have been created again.
                        throw NewestDefinitions.conflict("The statement uses the dropped " + relation.describe() + ".");
                    }
                }
                throw e;
            }
            if (bound.access().user(user.userId()) == null
                    && user.catalog().access().user(user.userId()) != null
                    && !bound.schemas().stream().allMatch(schema -> user.hasOnSchema(schema, Privilege.USAGE))) {
                // Binding has assumed that a user who is newer than the read snapshot may use every schema.
                throw new TarnException(
                                ErrorCode.SCHEMA_CHANGED,
                                "role \"" + current() + "\" was created after the transaction started")
                        .withHint("Retry the transaction.");
            }
            if (privileges.usesViewChangedIn(user.catalog())) {
                for (SchemaObject relation : privileges.relationsIn(bound)) {
                    if (relation instanceof ViewDef old
                            && user.catalog().object(old.id()) instanceof ViewDef view
                            && !current().isBuiltIn()
                            && (view.isSecurityInvoker() != old.isSecurityInvoker()
                                    || view.isSecurityBarrier() != old.isSecurityBarrier()
                                    || (!view.equals(old) && user.catalog().ownerOf(view) != bound.ownerOf(old)))) {
                        throw NewestDefinitions.conflict(
                                "The owner or the security options of " + view.describe() + " have changed.");
                    }
                }
                // A later grant or owner is meant for the new query, and the earlier one may show more.
                privileges.check(new Authorizer(bound, user.userId()));
            }
        }
    }

    /** Returns the error of a statement, or of a commit if {@code failed} is null, as the user may see it. */
    TarnException redact(TarnException original, @Nullable DefaultPreparedSql failed) {
        TarnException error = original.code().isKeyConflict()
                ? new DefaultSessionCatalog(session).printKeyColumns(original)
                : original;
        if (isAdministrator()) {
            return error;
        }
        NameResolver names = new NameResolver(catalog(), session.searchPath());
        return failed == null
                ? ErrorRedaction.forUser(error, authorizer(), null, RequiredPrivileges.NONE, names)
                : ErrorRedaction.forUser(error, authorizer(), failed.parsed().statement(), failed.privileges(), names);
    }
}
