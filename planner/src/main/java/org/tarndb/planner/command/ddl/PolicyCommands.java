package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.ChangePolicy;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;

/** The statements that create, alter and drop policies. */
public final class PolicyCommands {
    private PolicyCommands() {}

    /** Runs a statement. {@code queries} defines its conditions. */
    public static void run(DdlContext ddl, ChangePolicy node, CreateViewPlan queries) {
        if (!(ddl.lock(node.table(), ObjectType.TABLE, node.ifExists()) instanceof TableDef table)) {
            return;
        }
        if (node.action() == ChangePolicy.Action.DROP) {
            if (node.ifExists() && RowSecurity.of(table).policy(node.name().text()) == null) {
                ddl.skipMissing("policy \"" + node.name() + "\" for " + table.describeRelation());
            } else {
                ddl.drop(List.of(require(table, node.name()).address(table)), false);
            }
            return;
        }
        boolean creates = node.action() == ChangePolicy.Action.CREATE;
        PolicyDef old = creates
                ? new PolicyDef(
                        ddl.schema().nextId(),
                        "",
                        PolicyDef.Command.valueOf(node.command()),
                        !node.restrictive(),
                        List.of(UserDef.PUBLIC_ID),
                        null,
                        null)
                : require(table, node.name());
        if (node.check() != null
                && (old.command() == PolicyDef.Command.SELECT || old.command() == PolicyDef.Command.DELETE)) {
            throw errorAt(node.check(), ErrorCode.SYNTAX_ERROR, "WITH CHECK cannot be applied to SELECT or DELETE");
        }
        if (node.using() != null && old.command() == PolicyDef.Command.INSERT) {
            throw errorAt(node.using(), ErrorCode.SYNTAX_ERROR, "only WITH CHECK expression allowed for INSERT");
        }
        Identifier name = creates ? node.name() : node.newName();
        PolicyDef policy = new PolicyDef(
                old.id(),
                name == null ? old.name() : name.text(),
                old.command(),
                old.permissive(),
                node.roles().isEmpty() ? old.roles() : roles(ddl, node.roles()),
                node.using() == null ? old.using() : store(ddl, table, node.using(), queries),
                node.check() == null ? old.check() : store(ddl, table, node.check(), queries));
        if (name != null && RowSecurity.of(table).policy(name.text()) != null) {
            throw errorAt(name, ErrorCode.DUPLICATE_OBJECT, describe(table, name) + " already exists");
        }
        put(ddl, table, policy);
    }

    private static List<Long> roles(DdlContext ddl, List<Identifier> names) {
        List<Long> roles = Lists.map(
                names, name -> name.text().equals("public") ? UserDef.PUBLIC_ID : UserCommands.resolve(ddl, name));
        if (roles.size() > 1 && roles.contains(UserDef.PUBLIC_ID)) {
            ddl.session().services().warn("ignoring specified roles other than PUBLIC");
            return List.of(UserDef.PUBLIC_ID);
        }
        return roles;
    }

    private static StoredSql store(DdlContext ddl, TableDef table, Expression condition, CreateViewPlan queries) {
        for (ColumnReference column : SqlPrinter.find(ColumnReference.class, condition)) {
            if (column.name().last().text().equals("ctid")) {
                throw StatementErrors.unsupported("ctid in a policy", column);
            }
        }
        NamedTable from = new NamedTable(
                Identifiers.qualified(
                        List.of(table.name().schema(), table.name().name())),
                null,
                null,
                condition.position());
        CreateViewPlan.Definition defined = queries.define(
                ddl, Select.of(List.of(), List.of(from), condition, condition.position()), List.of(), condition);
        defined.used().forEach(used -> ddl.lockUsed(used, table.name()));
        return defined.query();
    }

    private static void put(DdlContext ddl, TableDef table, PolicyDef policy) {
        ddl.schema().setRowSecurity(table, RowSecurity.of(table).withPolicy(policy.id(), policy));
        ddl.schema()
                .access()
                .update(
                        policy.address(table),
                        acl -> new Acl(
                                acl.owner(),
                                Lists.map(
                                        policy.roles(),
                                        role -> new Acl.Entry(role, acl.owner(), Privilege.USAGE, false)),
                                true));
    }

    static PolicyDef require(SchemaObject table, Identifier name) {
        PolicyDef policy = RowSecurity.of(table).policy(name.text());
        if (policy == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, describe(table, name) + " does not exist");
        }
        return policy;
    }

    private static String describe(SchemaObject table, Identifier name) {
        return "policy \"" + name + "\" for table \"" + table.name().name() + "\"";
    }

    /** Removes a role from a policy, and drops the policy if it has no other. */
    static void removeRole(DdlContext ddl, ObjectAddress address, long role) {
        SchemaObject found = ddl.catalog().containerOf(address);
        ddl.schema().lock(found);
        TableDef table = (TableDef) ddl.current(found);
        for (PolicyDef policy : Lists.filter(RowSecurity.of(table).policies(), own -> own.id() == address.part())) {
            List<Long> others = Lists.filter(policy.roles(), other -> other != role);
            if (others.isEmpty()) {
                ddl.drop(List.of(address), false);
            } else {
                put(ddl, table, policy.withRoles(others));
            }
        }
    }

    /** Adds the settings and policies of a table to a dump. */
    static void dump(TableDef table, DdlScript script) {
        RowSecurity security = RowSecurity.of(table);
        String name = DdlGenerator.name(table);
        for (PolicyDef policy : security.policies()) {
            ObjectAddress address = policy.address(table);
            BiFunction<String, @Nullable StoredSql, String> clause = (keywords, sql) -> sql == null
                    ? ""
                    : keywords + " ("
                            + script.ddl.definitions.policy(
                                    sql.resolve(script.catalog).text(), table, false) + ")";
            script.addPolicy(
                    address,
                    "CREATE POLICY " + script.ddl.address(address) + (policy.permissive() ? "" : " AS RESTRICTIVE")
                            + " FOR " + policy.command() + " TO "
                            + String.join(
                                    ", ", Lists.map(policy.roles(), role -> AccessScript.name(script.catalog, role)))
                            + clause.apply(" USING", policy.using()) + clause.apply(" WITH CHECK", policy.check()));
            String comment = script.catalog.comment(address);
            if (comment != null) {
                script.addPolicy(
                        address,
                        "COMMENT ON POLICY " + script.ddl.address(address) + " IS " + SqlPrinter.quoteLiteral(comment));
            }
        }
        // These precede the privileges, so that a script that stops early exposes no rows.
        if (security.enabled()) {
            script.add(DdlScript.Section.SECURITY, "ALTER TABLE " + name + " ENABLE ROW LEVEL SECURITY");
        }
        if (security.forced()) {
            script.add(DdlScript.Section.SECURITY, "ALTER TABLE " + name + " FORCE ROW LEVEL SECURITY");
        }
    }
}
