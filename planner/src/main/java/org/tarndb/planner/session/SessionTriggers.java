package org.tarndb.planner.session;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.constraint.TriggerConditions;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage.TriggerData;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.statement.TriggerEvaluator;

/** The part of a session that evaluates the conditions of triggers and calls their functions. Not thread-safe. */
final class SessionTriggers implements TriggerEvaluator {
    private final SessionSettings settings;
    private final StatementStack stack;
    private final RoutineCalls routines;
    private final AccessChecks checks;

    /** The compiled conditions for {@link #compiledFor}, by trigger ID. */
    private final Map<Long, RowExpr> conditions = new HashMap<>();

    /** The last routine of each trigger, by its ID. The session finds the compiled body by the routine's identity. */
    private final Map<Long, Routine> functions = new HashMap<>();

    private @Nullable Catalog compiledFor;
    private int depth;

    SessionTriggers(SessionSettings settings, StatementStack stack, RoutineCalls routines, AccessChecks checks) {
        this.settings = settings;
        this.stack = stack;
        this.routines = routines;
        this.checks = checks;
    }

    /** Returns the result of {@code pg_trigger_depth}. */
    int depth() {
        return depth;
    }

    @Override
    public long currentUserId() {
        return settings.identity().authorizer().userId();
    }

    @Override
    public void runAs(long userId, SchemaObject relation, Runnable action) {
        Authorizer caller = settings.identity().authorizer();
        if (caller.inherits(userId)) {
            runAs(userId, action);
            return;
        }
        switchUser(userId, () -> {
            SearchPath path = settings.searchPath();
            String home = relation.name().schema();
            String trusted = path.schemas().stream()
                    .map(path::expand)
                    .filter(schema -> schema.equals(home) || isTrusted(schema, userId, caller.catalog()))
                    .map(Identifiers::quote)
                    .collect(Collectors.joining(", "));

            settings.changes().with(Map.of("search_path", trusted), () -> {
                if (relation.name().isTemporary()) {
                    action.run();
                } else {
                    settings.hideTemporarySchema(action);
                }
                return true;
            });
        });
    }

    /** Returns whether only roles that have the privileges of a user can create objects in a schema. */
    private static boolean isTrusted(String schema, long userId, Catalog catalog) {
        if (SearchPath.isTemporary(schema) || Catalog.isSystemSchema(schema) || !catalog.hasSchema(schema)) {
            return false; // Unless pg_catalog is listed, it comes first.
        }
        long databaseOwner = catalog.access().acl(ObjectAddress.DATABASE).owner();
        Acl acl = catalog.access().acl(ObjectAddress.schema(schema));
        return Stream.concat(
                        Stream.of(acl.owner()),
                        acl.entries().stream()
                                .filter(entry -> entry.privilege() == Privilege.CREATE)
                                .map(Acl.Entry::grantee))
                .map(role -> role == PredefinedRole.DATABASE_OWNER.id() ? databaseOwner : role)
                .allMatch(role -> new Authorizer(catalog, role).inherits(userId));
    }

    /** Runs an action as a user, with the session's search path. */
    void runAs(long userId, Runnable action) {
        if (currentUserId() == userId) {
            action.run();
        } else {
            switchUser(userId, action);
        }
    }

    private void switchUser(long userId, Runnable action) {
        UserDef user = settings.identity().authorizer().catalog().access().user(userId);
        if (user == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "the user of a trigger has been dropped");
        }
        routines.runAs(user, Map.of(), () -> {
            action.run();
            return true;
        });
    }

    @Override
    public void runAsOwner(long ownerId, Runnable action) {
        // After SET ROLE, the owner's functions could return to the authenticated user.
        if (currentUserId() == ownerId && settings.identity().isAuthenticatedAs(ownerId)) {
            action.run();
        } else {
            checks.runRestricted(() -> switchUser(ownerId, action));
        }
    }

    @Override
    public void requireCanDefer() {
        checks.requireUnrestricted("defer a trigger");
    }

    private void follow(Catalog catalog) {
        if (catalog != compiledFor) {
            compiledFor = catalog;
            conditions.clear();
            functions.clear();
        }
    }

    @Override
    public boolean test(
            Catalog catalog, SchemaObject relation, TriggerDef trigger, IntFunction<@Nullable Object> values) {
        follow(catalog);
        RowExpr condition = conditions.get(trigger.id());
        if (condition == null) {
            // The result outlasts the current user and search path, on which the bodies of functions depend.
            StoredSql sql = Objects.requireNonNull(trigger.condition());
            Expression node = SyntaxCache.expression(sql.text());
            BindContext context = BindContext.ofStoredSql(catalog).withoutInlining();
            condition = new RowExpr(context.inStoredSql(sql, () -> TriggerConditions.bind(node, relation, context)));
            conditions.put(trigger.id(), condition);
        }
        StoredTimes times = storedTimes();
        if (times.reads() > 0 && relation instanceof TableDef table) {
            Expr source = condition.source();
            int width = table.columns().size();
            times.onTriggerRead(
                    table,
                    ordinal -> Exprs.contains(
                            source, part -> part instanceof ColumnRef column && column.index() % width == ordinal),
                    Exprs.onlyTestsEquality(source));
        }
        if (times != StoredTimes.NONE && relation instanceof TableDef table && Exprs.mayReadTime(condition.source())) {
            times.onTriggerDecision(table, true);
        }
        return condition.test(values::apply, stack.currentContext());
    }

    private StoredTimes storedTimes() {
        return stack.currentContext().session().services().storedTimes();
    }

    @Override
    public @Nullable Object @Nullable [] call(Catalog catalog, Call call) {
        ObjectAddress function = call.trigger().function();
        if (function == null) {
            return BuiltInTriggers.call(Objects.requireNonNull(call.trigger().builtIn()), call, stack.currentContext());
        }
        follow(catalog);
        Routine routine = functions.get(call.trigger().id());
        if (routine == null || routine.table() != call.relation()) {
            // An earlier trigger of the statement may have dropped the function.
            if (!(catalog.object(function.id()) instanceof RoutineDef definition)) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_FUNCTION,
                        "the function of trigger \"" + call.trigger().name() + "\" has been dropped");
            }
            routine = Routine.ofTrigger(definition, call.relation());
            functions.put(call.trigger().id(), routine);
        }
        int levels = call.inAction() ? 2 : 1;
        depth += levels;
        try {
            return invoke(routine, call) instanceof List<?> row ? row.toArray() : null;
        } finally {
            depth -= levels;
        }
    }

    private @Nullable Object invoke(Routine routine, Call call) {
        TriggerDef trigger = call.trigger();
        Map<String, Iterable<List<@Nullable Object>>> tables =
                trigger.hasTransitionTables() ? new HashMap<>() : Map.of();
        if (trigger.hasTransitionTables() && call.relation() instanceof TableDef table) {
            storedTimes().onTriggerRead(table, ordinal -> true, false);
        }
        if (trigger.oldTable() != null) {
            tables.put(trigger.oldTable(), call.oldRows());
        }
        if (trigger.newTable() != null) {
            tables.put(trigger.newTable(), call.newRows());
        }
        TriggerData data = new TriggerData(
                trigger.name(),
                trigger.timing().sql(),
                trigger.level(),
                call.event().name(),
                call.relation(),
                trigger.arguments(),
                call.oldRow() == null ? null : Arrays.asList(call.oldRow()),
                call.newRow() == null ? null : Arrays.asList(call.newRow()),
                tables);
        return routines.call(stack.currentContext(), routine, new Object[0], null, data);
    }
}
