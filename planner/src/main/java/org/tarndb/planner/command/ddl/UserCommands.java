package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.ChangeMembership;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.UserOptions;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Membership;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.schema.AccessEditor;

/** CREATE USER, ALTER USER and DROP USER. */
public final class UserCommands {
    private static final int MAX_PASSWORD_LENGTH = 1024;

    private UserCommands() {}

    /** Returns the ID of a named user, or of CURRENT_USER, CURRENT_ROLE or SESSION_USER. */
    static long resolve(DdlContext ddl, Identifier name) {
        long id = switch (name.quoted() ? "" : name.text()) {
            case "current_user", "current_role" -> ddl.session().authorizer().userId();
            case "session_user" -> sessionUser(ddl);
            default -> ddl.catalog().access().requireUser(name.text()).id();
        };
        PredefinedRole role = PredefinedRole.withId(id);
        if (role != null && !role.isImplemented()) {
            throw StatementErrors.unsupported("predefined role \"" + name + "\"", name);
        }
        return id;
    }

    private static long sessionUser(DdlContext ddl) {
        return ddl.session().services().sessionUser().id();
    }

    /** Resolves a user that is to own an object. The current user must be able to SET ROLE to it. */
    public static long actAs(DdlContext ddl, Identifier name) {
        long id = resolve(ddl, name);
        if (!ddl.session().authorizer().canSet(id)) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "must be able to SET ROLE \"" + name + "\"");
        }
        return id;
    }

    /** Resolves a user whose privileges the current user must have. */
    static long inherited(DdlContext ddl, Identifier name) {
        long id = resolve(ddl, name);
        if (!ddl.session().authorizer().inherits(id)) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to act for role \"" + name + "\"");
        }
        return id;
    }

    public static void requireCreateRole(Authorizer user) {
        if (!user.hasAttribute(UserDef::createsRoles)) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to manage roles")
                    .withDetail("Only roles with the CREATEROLE attribute may do this.");
        }
    }

    /** Requires the right to alter or drop a role. */
    private static void requireManaged(DdlContext ddl, long id) {
        Authorizer user = ddl.session().authorizer();
        requireCreateRole(user);
        if (!user.administers(id) || new Authorizer(user.catalog(), id).isAdministrator()) {
            user.requireAdministrator("manage a superuser, or a role without having its ADMIN option");
        }
    }

    /** Requires the attributes that a statement grants or removes. */
    private static void requireAttributes(Authorizer user, UserOptions options, Predicate<@Nullable Boolean> isSet) {
        if (isSet.test(options.superuser())
                || (isSet.test(options.createDb()) && !user.hasAttribute(UserDef::createsDatabases))
                || (isSet.test(options.replication()) && !user.hasAttribute(UserDef::replicates))
                || (isSet.test(options.bypassRls()) && !user.hasAttribute(UserDef::bypassesRowSecurity))) {
            user.requireAdministrator("change an attribute that the current role lacks");
        }
    }

    public static void create(DdlContext ddl, CreateUser node) {
        Authorizer user = ddl.session().authorizer();
        UserOptions options = node.options();
        requireAttributes(user, options, Boolean.TRUE::equals);
        AccessEditor access = ddl.schema().access();
        long role = access.createUser(id -> apply(
                ddl,
                new UserDef(id, "", false, false, null, false, false, false, false, false, List.of(), ""),
                node.name(),
                options));
        if (!user.isAdministrator()) {
            Membership creator = new Membership(role, user.userId(), UserDef.BUILT_IN.id(), true, false, false);
            access.updateMemberships(
                    grants -> Stream.concat(grants.stream(), Stream.of(creator)).toList());
        }
        grant(ddl, node.inRoles(), List.of(node.name()), node);
        grant(ddl, List.of(node.name()), node.members(), node);
    }

    private static void grant(DdlContext ddl, List<Identifier> roles, List<Identifier> members, CreateUser node) {
        if (!roles.isEmpty() && !members.isEmpty()) {
            new MembershipExecutor(
                            ddl,
                            new ChangeMembership(
                                    false, roles, members, Map.of(), null, DropBehavior.RESTRICT, node.position()))
                    .run();
        }
    }

    public static void alter(DdlContext ddl, AlterUser node) {
        long id = resolve(ddl, node.name());
        UserOptions options = node.options();
        // The checks run under the lock, because the role may be about to become a superuser.
        ddl.schema().access().alterUser(id, user -> {
            if (id != ddl.session().authorizer().userId() || node.newName() != null || options.changesAttributes()) {
                requireManaged(ddl, id);
                requireAttributes(ddl.session().authorizer(), options, Objects::nonNull);
            }
            if (node.newName() != null && isCurrent(ddl, id)) {
                throw StatementErrors.unsupported("renaming the current user", node);
            }
            if (user.isBuiltIn() && (node.newName() != null || Boolean.FALSE.equals(options.superuser()))) {
                throw StatementErrors.unsupported("renaming or demoting the built-in administrator", node);
            }
            if (user.isBuiltIn() && user.verifier() != null && "".equals(options.password())) {
                // A server would take the database for a new one, and install its initial password again.
                throw StatementErrors.unsupported("removing the password of the built-in administrator", node)
                        .withHint("Use NOLOGIN to reject its network logins.");
            }
            return apply(ddl, user, node.newName(), options);
        });
    }

    /** Changes the settings or the comment of a role. With {@code own}, every user may do so for itself. */
    public static void change(DdlContext ddl, Identifier name, boolean own, UnaryOperator<UserDef> change) {
        long id = resolve(ddl, name);
        ddl.schema().access().alterUser(id, user -> {
            if (!own || id != ddl.session().authorizer().userId()) {
                requireManaged(ddl, id);
            }
            return change.apply(user);
        });
    }

    private static UserDef apply(DdlContext ddl, UserDef user, @Nullable Identifier name, UserOptions options) {
        if (name != null
                && (Set.of("public", "none").contains(name.text())
                        || name.text().startsWith("pg_"))) {
            throw new TarnException(ErrorCode.RESERVED_NAME, "role name \"" + name + "\" is reserved");
        }
        return new UserDef(
                user.id(),
                name == null ? user.name() : name.text(),
                Objects.requireNonNullElse(options.superuser(), user.administrator()),
                Objects.requireNonNullElse(options.login(), user.canLogIn()),
                options.password() == null ? user.verifier() : verifier(ddl, options.password()),
                Objects.requireNonNullElse(options.createDb(), user.createsDatabases()),
                Objects.requireNonNullElse(options.createRole(), user.createsRoles()),
                options.inherit() == null ? user.noInherit() : !options.inherit(),
                Objects.requireNonNullElse(options.bypassRls(), user.bypassesRowSecurity()),
                Objects.requireNonNullElse(options.replication(), user.replicates()),
                user.settings(),
                user.comment());
    }

    /** Returns the verifier to store. A dump or a client such as psql supplies the verifier instead of the password. */
    private static @Nullable String verifier(DdlContext ddl, String password) {
        if (password.isEmpty()) {
            return null;
        }
        if (password.length() > MAX_PASSWORD_LENGTH) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED, "password is longer than " + MAX_PASSWORD_LENGTH + " characters");
        }
        if (password.matches("md5[0-9a-f]{32}")) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "MD5 password hashes are not supported");
        }
        return ScramVerifier.parse(password) != null
                ? password
                : ScramVerifier.of(
                                password,
                                ddl.session().context().entropy().nextBytes(ScramVerifier.SALT_BYTES),
                                Integer.parseInt(ddl.session().services().requireSetting("scram_iterations")))
                        .toString();
    }

    public static void drop(DdlContext ddl, DropUser node) {
        for (Identifier name : node.names()) {
            if (!node.ifExists() || ddl.catalog().access().user(name.text()) != null) {
                long id = resolve(ddl, name);
                if (isCurrent(ddl, id)) {
                    throw new TarnException(ErrorCode.OBJECT_IN_USE, "current user cannot be dropped");
                }
                requireManaged(ddl, id);
                ddl.schema().access().dropUser(requireNotBuiltIn(id));
                // The role is now locked, so that no open transaction has given it a large object.
                LargeObjectCommands.requireUnused(ddl, id, name.text());
            } else {
                ddl.skipMissing("role \"" + name.text() + "\"");
            }
        }
    }

    private static boolean isCurrent(DdlContext ddl, long id) {
        return id == ddl.session().authorizer().userId() || id == sessionUser(ddl);
    }

    static long requireNotBuiltIn(long id) {
        PredefinedRole role = PredefinedRole.withId(id);
        if (id == UserDef.BUILT_IN.id() || role != null) {
            throw new TarnException(
                    ErrorCode.DEPENDENT_OBJECTS,
                    "role \"" + (role == null ? UserDef.BUILT_IN : role.user())
                            + "\" is required by the database system");
        }
        return id;
    }
}
