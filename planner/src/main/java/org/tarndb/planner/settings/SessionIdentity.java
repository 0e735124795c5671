package org.tarndb.planner.settings;

import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The users of a session: the authenticated one, the session user and the current one. Not thread-safe. */
public final class SessionIdentity {
    /** The reserved name that resets a role or a session user. */
    static final String NONE = "none";

    private final Supplier<Catalog> latestCatalog;
    private final SessionSettings settings;
    private boolean loggedIn;

    /**
     * Whether the built-in user is both the authenticated and the current user. No change to the catalog affects that,
     * but each assignment to the fields below must be followed by {@link #refresh}.
     */
    private boolean builtIn;

    private volatile UserDef authenticated = UserDef.BUILT_IN;
    private UserDef sessionUser = UserDef.BUILT_IN;
    private @Nullable UserDef role;

    /** The user of the innermost {@link #runAs}, such as the owner of a SECURITY DEFINER routine, or null. */
    private @Nullable UserDef definer;

    SessionIdentity(Supplier<Catalog> latestCatalog, SessionSettings settings) {
        this.latestCatalog = latestCatalog;
        this.settings = settings;
    }

    public void logIn(String name) {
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
    public void logIn(UserDef user) {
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
    public List<Long> userIds() {
        return List.of(authenticated.id(), sessionUser.id(), current().id());
    }

    /** Gives a new session the users that {@link #userIds} has returned for another. */
    public void assume(List<Long> ids) {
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

    public boolean isAuthenticatedAs(long userId) {
        return authenticated.id() == userId;
    }

    /** Updates the name and the search path of the current user, whom another session may have renamed or demoted. */
    void refresh() {
        builtIn = authenticated.isBuiltIn() && current().isBuiltIn();
        settings.setCurrentUser(latest(current()));
    }

    /** Returns true if the current user is certainly the built-in one, who needs no {@link #refresh}. */
    public boolean isBuiltIn() {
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

    /** Returns the name with which the session has logged in. Thread-safe. */
    public String authenticatedName() {
        return authenticated.name();
    }

    public UserDef sessionUser() {
        return latest(sessionUser);
    }

    public void setSessionUser(String name) {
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
    public <T extends @Nullable Object> T runAs(UserDef user, Supplier<T> action) {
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

    public @Nullable UserDef definer() {
        return definer;
    }

    void requireNoDefiner(String setting) {
        if (definer != null) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE,
                    "cannot set parameter \"" + setting + "\" within security-definer function");
        }
    }

    public UserDef current() {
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
        return latestCatalog.get();
    }

    public Authorizer authorizer() {
        return new Authorizer(catalog(), current().id());
    }

    public boolean isAdministrator() {
        return builtIn || current().isBuiltIn() || authorizer().isAdministrator();
    }
}
