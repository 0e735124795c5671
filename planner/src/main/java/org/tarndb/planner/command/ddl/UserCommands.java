package org.tarndb.planner.command.ddl;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.UserOptions;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** CREATE USER, ALTER USER and DROP USER. */
public final class UserCommands {
    private static final int MAX_PASSWORD_LENGTH = 1024;

    private UserCommands() {}

    /** Returns the ID of a named user, or of CURRENT_USER, CURRENT_ROLE or SESSION_USER. */
    static long resolve(DdlContext ddl, Identifier name) {
        return switch (name.quoted() ? "" : name.text()) {
            case "current_user", "current_role" -> ddl.session().authorizer().userId();
            case "session_user" -> sessionUser(ddl);
            default -> ddl.catalog().access().requireUser(name.text()).id();
        };
    }

    private static long sessionUser(DdlContext ddl) {
        return ddl.session().context().session().services().sessionUser().id();
    }

    /** Resolves a user on whose behalf the statement acts. Only an administrator may name another user. */
    static long actAs(DdlContext ddl, Identifier name) {
        long id = resolve(ddl, name);
        Authorizer user = ddl.session().authorizer();
        if (id != user.userId()) {
            user.requireAdministrator("act for role \"" + name + "\"");
        }
        return id;
    }

    public static void create(DdlContext ddl, CreateUser node) {
        ddl.schema()
                .access()
                .createUser(id -> apply(ddl, new UserDef(id, "", false, false, null), node.name(), node.options()));
    }

    public static void alter(DdlContext ddl, AlterUser node) {
        long id = actAs(ddl, node.name());
        UserOptions options = node.options();
        if (node.newName() != null || options.superuser() != null || options.login() != null) {
            ddl.session().authorizer().requireAdministrator("alter role attributes");
        }
        if (node.newName() != null && isCurrent(ddl, id)) {
            throw StatementErrors.unsupported("renaming the current user", node);
        }
        if (id == UserDef.BUILT_IN.id() && (node.newName() != null || Boolean.FALSE.equals(options.superuser()))) {
            throw StatementErrors.unsupported("renaming or demoting the built-in administrator", node);
        }
        ddl.schema().access().alterUser(id, user -> apply(ddl, user, node.newName(), options));
    }

    private static UserDef apply(DdlContext ddl, UserDef user, @Nullable Identifier name, UserOptions options) {
        if (name != null && name.text().matches("(?s)public|none|pg_.*")) {
            throw new TarnException(ErrorCode.RESERVED_NAME, "role name \"" + name + "\" is reserved");
        }
        return new UserDef(
                user.id(),
                name == null ? user.name() : name.text(),
                Objects.requireNonNullElse(options.superuser(), user.administrator()),
                Objects.requireNonNullElse(options.login(), user.canLogIn()),
                options.password() == null ? user.verifier() : verifier(ddl, options.password()));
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
                                SqlType.UUID.encode(
                                        ddl.session().context().entropy().nextUuid()))
                        .toString();
    }

    public static void drop(DdlContext ddl, DropUser node) {
        for (Identifier name : node.names()) {
            if (!node.ifExists() || ddl.catalog().access().user(name.text()) != null) {
                long id = resolve(ddl, name);
                if (isCurrent(ddl, id)) {
                    throw new TarnException(ErrorCode.OBJECT_IN_USE, "current user cannot be dropped");
                }
                ddl.schema().access().dropUser(requireNotBuiltIn(id));
            }
        }
    }

    private static boolean isCurrent(DdlContext ddl, long id) {
        return id == ddl.session().authorizer().userId() || id == sessionUser(ddl);
    }

    static long requireNotBuiltIn(long id) {
        if (id == UserDef.BUILT_IN.id()) {
            throw new TarnException(
                    ErrorCode.DEPENDENT_OBJECTS,
                    "role \"" + UserDef.BUILT_IN + "\" is required by the database system");
        }
        return id;
    }
}
