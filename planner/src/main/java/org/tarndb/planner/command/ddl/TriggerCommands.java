package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.CreateTrigger;
import org.tarndb.parser.ast.statement.DropTrigger;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.RenameTrigger;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.catalog.PgTrigger;
import org.tarndb.planner.constraint.TriggerConditions;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.catalog.TriggerDef.Timing;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.lock.LockMode;

/** The statements that create, alter and drop triggers. */
public final class TriggerCommands {
    private final DdlContext ddl;
    private final CreateTrigger node;
    private final SchemaObject relation;
    private final Timing timing;
    private final List<Event> events;

    private TriggerCommands(DdlContext ddl, CreateTrigger node) {
        this.ddl = ddl;
        this.node = node;
        this.relation = lock(ddl, node.table(), LockMode.SHARE_ROW_EXCLUSIVE);
        this.timing = Timing.valueOf(node.timing().name());
        this.events =
                node.events().stream().map(event -> Event.valueOf(event.name())).toList();
    }

    /** Excludes the writers of a table or view. A statement locks a view only as it locks the tables that it reads. */
    private static SchemaObject lock(DdlContext ddl, QualifiedName name, LockMode tableMode) {
        SchemaObject found = ddl.names().find(name) instanceof ViewDef view
                ? view
                : ddl.names().requireTable(name);
        ddl.schema().lockTriggers(found, found instanceof ViewDef ? LockMode.ACCESS_EXCLUSIVE : tableMode);
        return ddl.current(found);
    }

    public static void create(DdlContext ddl, CreateTrigger node) {
        if (node.replace() && node.constraint()) {
            throw StatementErrors.unsupported("CREATE OR REPLACE CONSTRAINT TRIGGER", node);
        }
        TriggerCommands command = new TriggerCommands(ddl, node);
        command.create();
        propagate(ddl, command.relation);
    }

    private static void propagate(DdlContext ddl, SchemaObject relation) {
        if (relation instanceof TableDef table) {
            PartitionParts.propagate(ddl, table, PartitionParts.indexIds(table));
        }
    }

    private static boolean isInherited(DdlContext ddl, SchemaObject relation, TriggerDef trigger) {
        return ddl.catalog().inheritedFrom(address(relation, trigger)) != null;
    }

    private void create() {
        checkKind();
        checkTransitionTables();
        StoredSql condition = node.condition() == null ? null : store(node.condition());
        ObjectAddress function = function();
        String name = node.name().text();
        TriggerDef old = find(relation, name);
        if (old != null && (!node.replace() || old.constraintName() != null || isInherited(ddl, relation, old))) {
            throw alreadyExists(relation, node.name());
        }
        if (node.constraint()) {
            ddl.schema().constraints().reserveConstraintName((TableDef) relation, name);
        }
        ConstraintSpecs.requireDistinct(node.columns(), "UPDATE OF");
        SchemaObject referenced = node.referenced() == null ? null : ddl.names().requireTable(node.referenced());
        if (referenced != null) {
            ddl.lockUsed(referenced, relation.name());
        }
        put(
                ddl,
                relation,
                new TriggerDef(
                        old == null ? ddl.schema().nextId() : old.id(),
                        name,
                        timing,
                        events,
                        node.forEachRow(),
                        node.columns().stream()
                                .map(column -> relation.columnNumber(NameResolver.requireColumn(relation, column)))
                                .toList(),
                        condition,
                        function,
                        node.arguments(),
                        transitionTable(true),
                        transitionTable(false),
                        node.constraint() ? name : null,
                        ConstraintSpecs.deferral(node.deferrability()),
                        referenced == null ? 0 : referenced.id(),
                        TriggerDef.Mode.ORIGIN,
                        function == null ? builtIn() : null));
    }

    private void reject(boolean invalid, ErrorCode code, String message) {
        if (invalid) {
            throw errorAt(node, code, message);
        }
    }

    private void checkKind() {
        boolean instead = timing == Timing.INSTEAD_OF;
        boolean truncate = events.contains(Event.TRUNCATE);
        if (relation instanceof ViewDef) {
            reject(
                    node.forEachRow() && !instead,
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "a view cannot have row-level BEFORE or AFTER triggers");
            reject(truncate, ErrorCode.WRONG_OBJECT_TYPE, "a view cannot have TRUNCATE triggers");
        } else {
            reject(instead, ErrorCode.WRONG_OBJECT_TYPE, "a table cannot have INSTEAD OF triggers");
        }
        reject(
                truncate && node.forEachRow(),
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "a TRUNCATE trigger cannot be FOR EACH ROW");
        reject(
                instead
                        && (!node.forEachRow()
                                || node.condition() != null
                                || !node.columns().isEmpty()),
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "an INSTEAD OF trigger must be FOR EACH ROW, without WHEN or a column list");
    }

    private void checkTransitionTables() {
        if (node.transitionTables().isEmpty()) {
            return;
        }
        ErrorCode invalid = ErrorCode.INVALID_OBJECT_DEFINITION;
        reject(
                relation instanceof ViewDef,
                ErrorCode.WRONG_OBJECT_TYPE,
                "a trigger on a view cannot have transition tables");
        reject(
                node.forEachRow() && relation instanceof TableDef table && table.isInPartitionTree(),
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "ROW triggers with transition tables are not supported on partitioned tables and partitions");
        reject(timing != Timing.AFTER, invalid, "only an AFTER trigger can have transition tables");
        reject(
                events.size() > 1
                        || events.contains(Event.TRUNCATE)
                        || !node.columns().isEmpty(),
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "a trigger with transition tables must be for one of INSERT, DELETE and UPDATE, without a column list");
        String oldTable = transitionTable(true);
        String newTable = transitionTable(false);
        reject(oldTable != null && events.contains(Event.INSERT), invalid, "an INSERT trigger has no OLD TABLE");
        reject(newTable != null && events.contains(Event.DELETE), invalid, "a DELETE trigger has no NEW TABLE");
        reject(
                node.transitionTables().size() > (oldTable == null || newTable == null ? 1 : 2),
                invalid,
                "OLD TABLE or NEW TABLE specified more than once");
        reject(Objects.equals(oldTable, newTable), invalid, "OLD TABLE and NEW TABLE must have different names");
    }

    private @Nullable String transitionTable(boolean old) {
        return node.transitionTables().stream()
                .filter(table -> table.old() == old)
                .map(table -> table.name().text())
                .findFirst()
                .orElse(null);
    }

    private StoredSql store(Expression condition) {
        BindContext context = ddl.newBindContext();
        BitSet used = new BitSet();
        Exprs.collectColumns(TriggerConditions.bind(condition, relation, context), used);
        int width = relation.columns().size();
        ErrorCode invalid = ErrorCode.INVALID_OBJECT_DEFINITION;
        used.stream().forEach(column -> {
            boolean old = column < width;
            reject(!node.forEachRow(), invalid, "the WHEN condition of a statement trigger cannot read columns");
            reject(
                    events.contains(old ? Event.INSERT : Event.DELETE),
                    invalid,
                    "the WHEN condition of "
                            + (old ? "an INSERT trigger cannot read OLD" : "a DELETE trigger cannot read NEW"));
            reject(
                    !old
                            && timing == Timing.BEFORE
                            && relation.columns().get(column - width).isGenerated(),
                    invalid,
                    "the WHEN condition of a BEFORE trigger cannot read the generated columns of NEW");
        });
        return ddl.lockUses(
                StoredForms.ofTriggerCondition(condition, relation, context),
                relation.name(),
                context.names().catalog());
    }

    private TriggerDef.@Nullable BuiltIn builtIn() {
        return Stream.of(TriggerDef.BuiltIn.values())
                .filter(function -> List.of(function.toString(), "pg_catalog." + function)
                        .contains(node.function().toString()))
                .findFirst()
                .orElse(null);
    }

    /** Resolves and locks the trigger function. Returns null for a built-in one. */
    private @Nullable ObjectAddress function() {
        QualifiedName name = node.function();
        RoutineDef function = Routines.find(ddl.names(), name, List.of());
        if (function == null && builtIn() != null) {
            return null;
        }
        if (function == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_FUNCTION, "function " + name + "() does not exist");
        }
        ddl.lockUsed(function, relation.name());
        ddl.latestAuthorizer().requireOnSchema(function.name().schema(), Privilege.USAGE);
        ddl.latestAuthorizer().require(ObjectAddress.of(function), Privilege.EXECUTE);
        reject(
                !function.returnsTrigger(),
                ErrorCode.INVALID_OBJECT_DEFINITION,
                "function " + name + " must return type trigger");
        return ObjectAddress.of(function);
    }

    static void put(DdlContext ddl, SchemaObject relation, TriggerDef trigger) {
        List<TriggerDef> triggers = new ArrayList<>(relation.triggers());
        triggers.removeIf(old -> old.id() == trigger.id());
        triggers.add(trigger);
        ddl.schema().setTriggers(relation, triggers);
    }

    private static @Nullable TriggerDef find(SchemaObject relation, String name) {
        return relation.triggers().stream()
                .filter(trigger -> trigger.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    static TriggerDef require(SchemaObject relation, Identifier name) {
        TriggerDef trigger = find(relation, name.text());
        if (trigger == null && name.text().matches("(RI|PK|Unique)_ConstraintTrigger_.*")) {
            throw StatementErrors.unsupported("changing a single internal trigger", name);
        }
        if (trigger == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, describe(relation, name) + " does not exist");
        }
        return trigger;
    }

    private static TarnException alreadyExists(SchemaObject relation, Identifier name) {
        return errorAt(name, ErrorCode.DUPLICATE_OBJECT, describe(relation, name) + " already exists");
    }

    private static String describe(SchemaObject relation, Identifier name) {
        return "trigger \"" + name + "\" for " + relation.describe();
    }

    static ObjectAddress address(SchemaObject relation, TriggerDef trigger) {
        return ObjectAddress.of(ObjectKind.TRIGGER, relation.id(), trigger.id());
    }

    public static void drop(DdlContext ddl, DropTrigger node) {
        SchemaObject relation = node.ifExists() && ddl.names().find(node.table()) == null
                ? null
                : lock(ddl, node.table(), LockMode.ACCESS_EXCLUSIVE);
        if (relation == null || (node.ifExists() && find(relation, node.name().text()) == null)) {
            ddl.skipMissing(ObjectType.TRIGGER, node.name().text());
        } else {
            ddl.drop(List.of(address(relation, require(relation, node.name()))), false);
        }
    }

    public static void rename(DdlContext ddl, RenameTrigger node) {
        SchemaObject relation = lock(ddl, node.table(), LockMode.ACCESS_EXCLUSIVE);
        TriggerDef trigger = require(relation, node.name());
        if (!node.name().sameName(node.newName())
                && find(relation, node.newName().text()) != null) {
            throw alreadyExists(relation, node.newName());
        }
        if (isInherited(ddl, relation, trigger)) {
            throw errorAt(node, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot rename " + describe(relation, node.name()))
                    .withHint("Rename the trigger on the partitioned table instead.");
        }
        put(ddl, relation, trigger.withName(node.newName().text()));
        propagate(ddl, relation);
    }

    /** Enables or disables triggers of a locked table. ALL includes the foreign keys from and to it. */
    static void setMode(DdlContext ddl, TableDef table, AlterTableAction.SetTriggerMode action) {
        TriggerDef.Mode mode = TriggerDef.Mode.valueOf(action.mode().name());
        TriggerDef named = action.name() == null ? null : require(table, action.name());
        List<Long> disabledKeys = table.disabledKeyIds();
        if (action.all()) {
            List<Long> keys = Stream.concat(
                            table.foreignKeys().stream(),
                            ddl.catalog().referencesToRowsOf(table).stream().map(ForeignKeyReference::key))
                    .map(ForeignKeyDef::id)
                    .toList();
            if (!keys.isEmpty()) {
                ddl.session().authorizer().requireAdministrator("enable or disable foreign keys");
            }
            disabledKeys = mode == TriggerDef.Mode.DISABLED ? keys : List.of();
        }
        ddl.schema()
                .setTriggers(
                        table,
                        table.triggers().stream()
                                .map(trigger -> named == null || trigger == named ? trigger.withMode(mode) : trigger)
                                .toList(),
                        disabledKeys);
    }

    /** Adds a relation's triggers to a dump, after its rows. */
    static void dump(SchemaObject relation, DdlScript script) {
        for (TriggerDef trigger : relation.triggers()) {
            ObjectAddress address = address(relation, trigger);
            if (script.catalog.inheritedFrom(address) == null) {
                script.addTrigger(
                        address,
                        new PgTrigger(relation, trigger)
                                .definition(script.catalog, DdlGenerator::name, script.ddl.definitions, true));
            }
            if (trigger.mode() != TriggerDef.Mode.ORIGIN) {
                String action = trigger.mode() == TriggerDef.Mode.DISABLED ? "DISABLE" : "ENABLE " + trigger.mode();
                script.addAlteration(address, "ALTER TABLE "
                        + (relation instanceof TableDef table && table.isPartitioned() ? "ONLY " : "")
                        + DdlGenerator.name(relation) + " " + action + " TRIGGER " + Identifiers.quote(trigger.name()));
            }
            if (trigger.constraintName() != null && !trigger.constraintName().equals(trigger.name())) {
                script.addTrigger(
                        address,
                        "ALTER TABLE " + DdlGenerator.name(relation) + " RENAME "
                                + DdlGenerator.constraint(trigger.name()) + "TO "
                                + Identifiers.quote(trigger.constraintName()));
            }
        }
    }
}
