package org.tarndb.planner.command.ddl;

import static org.tarndb.parser.Identifiers.quote;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.DefaultPrivileges;
import org.tarndb.storage.catalog.Membership;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;

/** The statements that recreate users, owners and privileges. */
public final class AccessScript {
    /** Runs a GRANT as its grantor. As with pg_dump, that fails if the grantor can no longer use the schema. */
    private static final String GRANT_AS = """
            BEGIN
                SET ROLE %s;
                %s;
                RESET ROLE;
            EXCEPTION WHEN insufficient_privilege THEN
                RAISE WARNING 'omitted the privilege %%: %%', %s, sqlerrm;
            END""";

    private final Catalog catalog;
    private final List<String> statements = new ArrayList<>();

    private AccessScript(Catalog catalog) {
        this.catalog = catalog;
    }

    static List<String> of(Catalog catalog) {
        return ofDatabase(catalog, true);
    }

    /** Returns the statements that concern neither a schema nor an object in one. */
    static List<String> withoutObjects(Catalog catalog) {
        return ofDatabase(catalog, false);
    }

    static List<String> of(Catalog catalog, ObjectAddress address) {
        AccessScript script = new AccessScript(catalog);
        script.addAcl(address);
        return script.statements;
    }

    /**
     * Returns the statements that give an existing object the owner and the privileges that it has in a catalog.
     *
     * @param current the privileges that the object or its columns may have now, or null if it has the initial ones
     */
    public static List<String> replacing(Catalog catalog, ObjectAddress address, @Nullable List<Acl> current) {
        AccessScript script = new AccessScript(catalog);
        Acl acl = catalog.access().acl(address);
        String object = script.target(address);
        script.addOwner(address);
        Acl remaining = AccessControl.INITIAL.acl(address).withOwner(acl.owner());
        if (current != null && !address.kind().privileges().isEmpty()) {
            current.stream()
                    .flatMap(list -> list.withOwner(acl.owner()).entries().stream())
                    .map(entry -> script.name(entry.grantee()))
                    .distinct()
                    .forEach(user -> script.statements.add("REVOKE ALL ON " + object + " FROM " + user + " CASCADE"));
            remaining = new Acl(acl.owner(), List.of(), true);
        }
        script.addPrivileges(address, remaining);
        return script.statements;
    }

    private static List<String> ofDatabase(Catalog catalog, boolean withObjects) {
        AccessScript script = new AccessScript(catalog);
        script.addRoles();
        // The script of another database must also load under another name.
        DatabaseDef database = catalog.access().database();
        if (database.isMain()) {
            script.addDatabase(database, DatabaseDef.MAIN);
        }
        if (withObjects) {
        catalog.schemas().stream()
                .filter(schema -> !SearchPath.isTemporary(schema))
                .map(ObjectAddress::schema)
                .forEach(script::addAcl);
        script.statements.addAll(ofObjects(catalog, catalog.objects()));
}
        catalog.access().defaultPrivileges().forEach(script::addDefaults);
        return script.statements;
    }

    static List<String> ofServer(Catalog catalog) {
        AccessScript script = new AccessScript(catalog);
        script.addRoles();
        Map<String, DatabaseDef> initial = new TreeMap<>();
        AccessControl.INITIAL.shared().databases().values().forEach(database -> initial.put(database.name(), database));
        for (DatabaseDef database : catalog.access().shared().databases().values()) {
            DatabaseDef existing = initial.remove(database.name());
            if (existing == null) {
                script.statements.add("CREATE DATABASE " + quote(database.name()) + " TEMPLATE template0");
            }
            if (!database.isMain()) {
                script.addDatabase(database, existing == null ? DatabaseDef.of(0, database.name()) : existing);
            }
        }
        for (String dropped : initial.keySet()) {
            script.statements.add("ALTER DATABASE " + dropped + " IS_TEMPLATE false");
            script.statements.add("DROP DATABASE " + dropped);
        }
        return script.statements;
    }

    private void addRoles() {
        catalog.access().users().stream()
                .filter(user -> !user.equals(UserDef.BUILT_IN))
                .forEach(this::addUser);
        MembershipExecutor.withoutAbandoned(catalog.access().shared().memberships())
                .forEach(this::addMembership);
        for (UserDef user : catalog.access().users()) {
            addSettings("ALTER ROLE " + quote(user.name()), user.settingsIn(0));
            addComment("ROLE " + quote(user.name()), user.comment());
        }
    }

    private void addDatabase(DatabaseDef database, DatabaseDef initial) {
        String object = "DATABASE " + quote(database.name());
        Acl acl = database.acl();
        if (acl.owner() != initial.acl().owner()) {
            statements.add("ALTER " + object + " OWNER TO " + name(acl.owner()));
        }
        addPrivileges(object, initial.acl().withOwner(acl.owner()), acl);
        addSettings("ALTER " + object, database.settings());
        addComment(object, database.comment());
        for (UserDef user : catalog.access().users()) {
            addSettings("ALTER ROLE " + quote(user.name()) + " IN " + object, user.settingsIn(database.oid()));
        }
        if (!database.isMain() && !options(database).equals(options(initial))) {
            statements.add("ALTER " + object + options(database));
        }
    }

    private static String options(DatabaseDef database) {
        return " IS_TEMPLATE " + database.isTemplate() + " ALLOW_CONNECTIONS " + database.allowsConnections()
                + " CONNECTION LIMIT " + database.connectionLimit();
    }

    /** Returns the statements for the owners and privileges of some objects. */
    static List<String> ofObjects(Catalog catalog, Collection<SchemaObject> objects) {
        AccessScript script = new AccessScript(catalog);
        // Tables come before sequences, because a table passes its owner on to its sequences.
        objects.stream()
                .filter(object -> !object.name().isTemporary())
                .sorted(Comparator.comparing(SchemaObject::kind).thenComparing(DdlGenerator::name))
                .map(ObjectAddress::of)
                .forEach(script::addAcl);
        return script.statements;
    }

    private void addUser(UserDef user) {
        statements.add((user.isBuiltIn() ? "ALTER" : "CREATE") + " USER " + quote(user.name())
                + (user.administrator() ? " SUPERUSER" : "") + (user.canLogIn() ? "" : " NOLOGIN")
                + (user.createsDatabases() ? " CREATEDB" : "") + (user.createsRoles() ? " CREATEROLE" : "")
                + (user.noInherit() ? " NOINHERIT" : "") + (user.bypassesRowSecurity() ? " BYPASSRLS" : "")
                + (user.replicates() ? " REPLICATION" : "")
                + (user.verifier() == null ? "" : " PASSWORD '" + user.verifier() + "'"));
    }

    private void addSettings(String command, Map<String, String> settings) {
        settings.forEach((name, value) ->
                statements.add(command + " SET " + PgRoutines.setting(name, value, Definitions.STORED)));
    }

    private void addComment(String object, String text) {
        if (!text.isEmpty()) {
            statements.add("COMMENT ON " + object + " IS " + SqlPrinter.quoteLiteral(text));
        }
    }

    private void addMembership(Membership grant) {
        statements.add("GRANT " + name(grant.role()) + " TO " + name(grant.member()) + " WITH ADMIN " + grant.admin()
                + ", INHERIT " + grant.inherit() + ", SET " + grant.set() + " GRANTED BY " + name(grant.grantor()));
    }

    private void addAcl(ObjectAddress address) {
        Acl initial = AccessControl.INITIAL.acl(address);
        long owner = catalog.access().acl(address).owner();
        if (owner != initial.owner()) {
            addOwner(address);
        }
        addPrivileges(address, initial.withOwner(owner));
    }

    private String target(ObjectAddress address) {
        return (address.kind().hasRows() ? ObjectKind.TABLE : address.kind()) + " "
                + new DdlGenerator(catalog).address(address);
    }

    private void addOwner(ObjectAddress address) {
        SchemaObject found = catalog.object(address.id());
        if (found == null || found.owner() == null) { // Otherwise it follows its table.
            statements.add("ALTER " + target(address) + " OWNER TO " + name(catalog.access().acl(address).owner()));
        }
    }

    private void addPrivileges(ObjectAddress address, Acl initial) {
        Acl acl = catalog.access().acl(address);
        String object = target(address);
        addPrivileges(object, initial, acl);
        for (ObjectAddress column : catalog.access().columnsWithAcl(address.id())) {
            String target = " (" + quote(Objects.requireNonNull(catalog.nameOf(column))) + ") ON " + object;
            addGrants(target, acl, catalog.access().acl(column).entries());
        }
    }

    private void addPrivileges(String object, Acl initial, Acl acl) {
        Acl direct = new Acl(acl.owner(), Lists.filter(acl.entries(), entry -> entry.grantor() == acl.owner()), true);
        addDifference(initial, direct, "REVOKE ", " ON " + object + " FROM ");
        addDifference(direct, initial, "GRANT ", " ON " + object + " TO ");
        addGrants(" ON " + object, direct, Lists.filter(acl.entries(), entry -> entry.grantor() != acl.owner()));
    }

    /** Adds each privilege after its grantor's grant option. The owner grants one that has outlived that option. */
    private void addGrants(String target, Acl granted, List<Acl.Entry> entries) {
        for (List<Acl.Entry> pending = new ArrayList<>(entries); !pending.isEmpty(); ) {
            Acl known = granted;
            Predicate<Acl.Entry> allowed = entry -> known.canGrant(entry.grantor(), entry.privilege());
            Acl.Entry next = pending.stream().filter(allowed).findFirst().orElse(pending.get(0));
            String grant = next.privilege() + target + " TO " + name(next.grantee())
                    + (next.grantable() ? " WITH GRANT OPTION" : "");
            statements.add(
                    next.grantor() == known.owner() || !allowed.test(next)
                            ? "GRANT " + grant
                            : DdlScript.block(GRANT_AS.formatted(
                                    name(next.grantor()), "GRANT " + grant, SqlPrinter.quoteLiteral(grant))));
            pending.remove(next);
            granted = known.grant(next);
        }
    }

    private void addDefaults(DefaultPrivileges scope) {
        Acl acl = catalog.access().acl(scope.address());
        String command = "ALTER DEFAULT PRIVILEGES FOR ROLE " + name(scope.role())
                + (scope.schema().isEmpty() ? "" : " IN SCHEMA " + quote(scope.schema()));
        addDifference(scope.initial(), acl, command + " REVOKE ", " ON " + scope.kind() + "S FROM ");
        addDifference(acl, scope.initial(), command + " GRANT ", " ON " + scope.kind() + "S TO ");
    }

    private void addDifference(Acl acl, Acl excluded, String command, String clause) {
        Map<String, Set<String>> privileges = new LinkedHashMap<>(); // pg_dump reveals the order of the grantees.
        for (Acl.Entry entry : acl.entries()) {
            if (!excluded.entries().contains(entry)) {
                privileges
                        .computeIfAbsent(
                                name(entry.grantee()) + (entry.grantable() ? " WITH GRANT OPTION" : ""),
                                unused -> new TreeSet<>())
                        .add(entry.privilege().name());
            }
        }
        privileges.forEach((grantee, names) -> statements.add(command + String.join(", ", names) + clause + grantee));
    }

    private String name(long user) {
        return name(catalog, user);
    }

    static String name(Catalog catalog, long user) {
        return user == UserDef.PUBLIC_ID ? "PUBLIC" : quote(catalog.access().nameOf(user));
    }
}
