package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.DatabaseStatement.AlterDatabase;
import org.tarndb.parser.ast.statement.DatabaseStatement.AlterUserSetting;
import org.tarndb.parser.ast.statement.DatabaseStatement.CommentOnShared;
import org.tarndb.parser.ast.statement.DatabaseStatement.CreateDatabase;
import org.tarndb.parser.ast.statement.DatabaseStatement.DropDatabase;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.command.ddl.CollationHandler;
import org.tarndb.planner.command.ddl.DdlContext;
import org.tarndb.planner.command.ddl.UserCommands;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.settings.SettingDefinitions;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.AccessEditor;

/** CREATE, ALTER and DROP DATABASE, and the settings and comments of databases and roles. */
final class DatabaseCommands {
    /** How long a statement waits for connections that are about to close. */
    private static final long DISCONNECT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final String UNICODE_LOCALE = "C\\.utf-?8";

    /** The options of CREATE DATABASE that are the same for all databases, with patterns of their accepted values. */
    private static final Map<String, String> FIXED_OPTIONS = Map.of(
            "encoding",
            "utf.?8|unicode|6",
            "locale_provider",
            "builtin|libc",
            "builtin_locale",
            "C|" + UNICODE_LOCALE,
            "locale",
            "C|POSIX|" + UNICODE_LOCALE,
            "lc_collate",
            "C|POSIX|" + UNICODE_LOCALE,
            // Only Turkish and Azerbaijani have their own case conversion.
            "lc_ctype",
            "C|POSIX|(C|(?!tr|az)[a-z]{2,3}_[a-z]{2})\\.utf-?8",
            "tablespace",
            "pg_default",
            "strategy",
            "wal_log|file_copy");

    private final CommandSession control;
    private final DefaultSession session;
    private final DatabaseServer server;

    DatabaseCommands(SessionControl control) {
        this.control = (CommandSession) control;
        this.session = CommandSession.sessionOf(control);
        this.server = session.engine().server();
    }

    void create(CreateDatabase node) {
        server.databases.requireStandalone();
        Map<String, String> options = new HashMap<>(node.options());
        String owner = options.remove("owner");
        String templateName = Objects.requireNonNullElse(options.remove("template"), "template1");
        Map<String, String> locales = new HashMap<>();
        for (String category : List.of("lc_collate", "lc_ctype")) {
            String value = node.options().getOrDefault(category, node.options().get("locale"));
            if (value != null) {
                locales.put(category, value);
            }
        }
        boolean icu = "icu".equalsIgnoreCase(options.get("locale_provider"));
        String builtInLocale = "libc".equalsIgnoreCase(options.get("locale_provider"))
                ? locales.get("lc_ctype")
                : options.getOrDefault("builtin_locale", options.get("locale"));
        String locale = icu
                ? icuLocale(options, control)
                : "C".equalsIgnoreCase(builtInLocale) || "POSIX".equalsIgnoreCase(builtInLocale)
                        ? Collation.C.locale()
                        : null;
        options.entrySet().removeIf(option -> isFixed(option.getKey(), option.getValue()));
        changeFiles("CREATE DATABASE", (scope, pending) -> {
            requireCreateDb("create database");
            long ownerId = owner == null
                    ? user().userId()
                    : UserCommands.actAs(new DdlContext(control, scope), new Identifier(owner, true, node.position()));
            AccessEditor access = scope.schema().access();
            DatabaseDef template = access.lockDatabase(templateName, LockMode.SHARE);
            if (template == null) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_DATABASE, "template database \"" + templateName + "\" does not exist");
            }
            if (!template.isTemplate() && !user().owns(template.address())) {
                throw new TarnException(
                        ErrorCode.INSUFFICIENT_PRIVILEGE,
                        "permission denied to copy database \"" + templateName + "\"");
            }
            DatabaseDef created = access.createDatabase(oid -> {
                SortedMap<String, String> inherited = new TreeMap<>(template.locales());
                inherited.putAll(locales);
                DatabaseDef plain =
                        DatabaseDef.of(oid, requireDumpable(node.name().text())).withLocales(inherited);
                return withOptions(plain.withAcl(plain.acl().withOwner(ownerId)), options);
            });
            awaitUnused(template, "source database");
            pending.accept(created.oid());
            UnaryOperator<Catalog> localize = catalog -> {
                requireNoStatementJob(catalog, templateName);
                boolean inherits = !node.options().containsKey("locale_provider")
                        && (builtInLocale == null || catalog.collation().isIcu());
                if (inherits || Objects.equals(locale, catalog.property(DatabaseProperty.ICU_LOCALE))) {
                    return catalog;
                }
                catalog.requireEmpty(ErrorCode.INVALID_PARAMETER_VALUE);
                return catalog.withProperty(DatabaseProperty.ICU_LOCALE.name(), locale);
            };
            server.databases.copy(template, created.oid(), localize, control.cancellation());
        });
    }

    /** A job runs again in the copy, whose owner could supply the functions that its statement then finds. */
    /** Rejects a name that the {@code \connect} line of a dump cannot contain. */
    private static String requireDumpable(String name) {
        if (name.chars().anyMatch(c -> c < 0x20 || (c >= 0x7f && c <= 0x9f))) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "database name cannot contain a control character");
        }
        return name;
    }

    private void requireNoStatementJob(Catalog template, String name) {
        if (!user().isAdministrator()
                && template.objects().stream()
                        .anyMatch(object ->
                                object instanceof TableDef table && table.jobs().statement() != null)) {
            throw new TarnException(
                            ErrorCode.OBJECT_IN_USE,
                            "source database \"" + name + "\" has an unfinished online statement")
                    .withHint("Wait for its job, or cancel it.");
        }
    }

    /** Removes the options that the provider ICU accepts, and returns the locale. It ignores those of the C library. */
    private static String icuLocale(Map<String, String> options, SessionControl control) {
        String locale = options.getOrDefault("icu_locale", options.get("locale"));
        if (locale == null) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "LOCALE or ICU_LOCALE must be specified");
        }
        options.keySet()
                .removeIf(option -> Set.of("locale_provider", "icu_locale", "locale", "lc_collate", "lc_ctype")
                        .contains(option));
        String tag = DatabaseProperty.ICU_LOCALE.validate(Collation.icu().canonicalize(locale));
        CollationHandler.validateLanguage(tag, control.services());
        return tag;
    }

    private static boolean isFixed(String option, String value) {
        String accepted = FIXED_OPTIONS.get(option);
        if (accepted == null
                ? Set.of("icu_locale", "icu_rules", "collation_version", "oid").contains(option)
                : !value.matches("(?i)" + accepted)) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            option.toUpperCase(Locale.ROOT) + " \"" + value + "\" is not supported")
                    .withDetail(
                            "All databases have the encoding UTF8, the default tablespace, and the locale C, C.UTF-8 or one of ICU.")
                    .withHint(
                            option.matches("lc_.*|.*locale.*")
                                    ? "Use LOCALE 'C.UTF-8' to sort by code point, or LOCALE_PROVIDER icu to sort by the rules of a language."
                                    : null);
        }
        return accepted != null;
    }

    private static DatabaseDef withOptions(DatabaseDef database, Map<String, String> options) {
        boolean template = database.isTemplate();
        boolean connections = database.allowsConnections();
        int limit = database.connectionLimit();
        for (Map.Entry<String, String> option : options.entrySet()) {
            String value = option.getValue();
            switch (option.getKey()) {
                case "is_template" -> template = SettingValues.parseBoolean(option.getKey(), value);
                case "allow_connections" -> connections = SettingValues.parseBoolean(option.getKey(), value);
                case "connection_limit" -> {
                    if (!value.matches("-1|\\d{1,9}")) {
                        throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE, "invalid connection limit: " + value);
                    }
                    limit = Integer.parseInt(value);
                }
                default ->
                    throw new TarnException(
                            ErrorCode.SYNTAX_ERROR, "option \"" + option.getKey() + "\" not recognized");
            }
        }
        return database.withOptions(template, connections, limit);
    }

    void alter(AlterDatabase node) {
        control.write(scope -> scope.schema().access().alterDatabase(node.name().text(), database -> {
            user().requireOwner(database.address());
            if (node.newName() != null) {
                requireCreateDb("rename database");
                if (isCurrent(database) || database.isMain()) {
                    throw StatementErrors.unsupported("renaming the current or the main database", node);
                }
                awaitUnused(database, "database");
                return database.withName(requireDumpable(node.newName().text()));
            }
            if (node.owner() != null) {
                long owner = UserCommands.actAs(new DdlContext(control, scope), node.owner());
                if (owner != database.acl().owner()) {
                    requireCreateDb("change owner of database");
                }
                return database.withAcl(database.acl().withOwner(owner));
            }
            DatabaseDef changed = node.setting() == null
                    ? withOptions(database, node.options())
                    : database.withSettings(with(database.settings(), node.setting()));
            if (isCurrent(database) && database.allowsConnections() && !changed.allowsConnections()) {
                throw new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "cannot disallow connections for current database");
            }
            return changed;
        }));
    }

    void alterUserSetting(AlterUserSetting node) {
        Identifier role = node.role();
        Identifier database = node.database();
        if (role != null) {
            control.write(scope -> {
                long oid = database == null
                        ? 0
                        : user().catalog()
                                .access()
                                .shared()
                                .requireDatabase(database.text())
                                .oid();
                UserCommands.change(
                        new DdlContext(control, scope),
                        role,
                        true,
                        user -> user.withSettings(oid, with(user.settingsIn(oid), node.setting())));
            });
        } else if (database != null) {
            alter(new AlterDatabase(database, null, null, node.setting(), Map.of(), node.position()));
        } else {
            throw StatementErrors.unsupported("ALTER ROLE ALL without IN DATABASE", node);
        }
    }

    private SortedMap<String, String> with(SortedMap<String, String> before, SetVariable setting) {
        String name = setting.name().toString().toLowerCase(Locale.ROOT);
        String value =
                setting.values().isEmpty() ? null : SettingValues.ofList(name, setting.values(), session.style());
        SortedMap<String, String> settings = new TreeMap<>(before);
        if (name.equals("all") && value == null) {
            settings.keySet().removeIf(key -> user().isAdministrator() || !SettingDefinitions.isPrivileged(key));
        } else {
            session.settings().changes().checkDefault(name, value);
            settings.compute(name, (key, old) -> value);
        }
        return settings;
    }

    void comment(CommentOnShared node) {
        control.write(scope -> {
            if (node.role()) {
                UserCommands.change(
                        new DdlContext(control, scope), node.name(), false, user -> user.withComment(node.text()));
            } else {
                scope.schema().access().alterDatabase(node.name().text(), database -> {
                    user().requireOwner(database.address());
                    return database.withComment(node.text());
                });
            }
        });
    }

    void drop(DropDatabase node) {
        List<ReadWriteLock> held = new ArrayList<>();
        try {
            drop(node, held);
        } finally {
            held.forEach(logins -> logins.writeLock().unlock());
        }
    }

    private void drop(DropDatabase node, List<ReadWriteLock> held) {
        String name = node.name().text();
        changeFiles("DROP DATABASE", (scope, pending) -> {
            AccessEditor access = scope.schema().access();
            if (access.lockDatabase(name, LockMode.EXCLUSIVE) == null && node.ifExists()) {
                session.services().notice("database \"" + name + "\" does not exist, skipping");
                return;
            }
            DatabaseDef database = user().catalog().access().shared().requireDatabase(name);
            user().requireOwner(database.address());
            if (database.isTemplate()) {
                throw new TarnException(ErrorCode.WRONG_OBJECT_TYPE, "cannot drop a template database");
            }
            if (isCurrent(database)) {
                throw new TarnException(ErrorCode.OBJECT_IN_USE, "cannot drop the currently open database");
            }
            if (database.isMain()) {
                throw StatementErrors.unsupported("dropping the main database", node);
            }
            pending.accept(database.oid());
            ReadWriteLock logins = server.loginLock(database);
            logins.writeLock().lock();
            held.add(logins);
            if (node.force()) {
                List<ClientConnection> clients = server.connectionsTo(database);
                clients.forEach(client -> client.requireSignalableBy(user()));
                clients.forEach(client -> client.terminate(new TarnException(
                        ErrorCode.ADMIN_SHUTDOWN, "terminating connection due to administrator command")));
            }
            awaitUnused(database, "database");
            server.databases.markPending(database.oid());
            access.dropDatabase(database);
        });
    }

    /** Runs and commits a body, and then makes the files of the databases that it has named match the outcome. */
    private void changeFiles(String statement, BiConsumer<StatementScope, LongConsumer> body) {
        List<Long> pending = new ArrayList<>();
        try {
            control.writeAlone(statement, scope -> body.accept(scope, pending::add));
        } finally {
            pending.forEach(this::settle);
        }
    }

    /** Updates a database's files. A failure is only a warning, because the next startup repeats the update. */
    private void settle(long oid) {
        try {
            server.settle(oid);
        } catch (TarnException e) {
            session.warn(e.code(), "could not update the files of the database: " + e.primaryMessage());
        }
    }

    /** Waits until no other client is connected to a database. Throws OBJECT_IN_USE after a short time. */
    private void awaitUnused(DatabaseDef database, String label) {
        Env env = control.database().env();
        long startNanos = env.clock().nanoTime();
        while (server.connectionsTo(database).stream()
                .anyMatch(connection -> connection.processId() != session.processId())) {
            control.cancellation().throwIfCancelled();
            if (env.clock().nanoTime() - startNanos > DISCONNECT_NANOS) {
                throw new TarnException(
                        ErrorCode.OBJECT_IN_USE,
                        label + " \"" + database.name() + "\" is being accessed by other users");
            }
            env.waits().awaitUninterruptibly(new Signal(), env.clock().deadlineAfter(POLL_NANOS));
        }
    }

    private boolean isCurrent(DatabaseDef database) {
        return database.oid() == session.definition().oid();
    }

    private Authorizer user() {
        return control.authorizer();
    }

    private void requireCreateDb(String action) {
        if (!user().hasAttribute(UserDef::createsDatabases)) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to " + action);
        }
    }
}
