package org.tarndb.planner.session;

import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.command.SqlLanguage;
import org.tarndb.planner.command.plpgsql.PlPgSql;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.RoutineLanguage.Body;
import org.tarndb.planner.function.RoutineLanguage.Invocation;
import org.tarndb.planner.function.RoutineLanguage.PendingRows;
import org.tarndb.planner.function.RoutineLanguage.TriggerData;
import org.tarndb.planner.function.builtin.OidCasts;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.statement.StackDepth;

/**
 * The part of a session that calls stored routines. It keeps their compiled bodies, and handles the parts common to every
 * language: privileges, settings, the depth limit and the checks of domains. Not thread-safe.
 */
final class RoutineCalls {

    private static final int MAX_CACHED = 1000;

    private record Compiled(SearchPath path, Body body, List<ColumnDef> inputs) {}

    /** Compilation resolves names, so one caller's search path must not decide which code runs for another. */
    private record Key(Routine routine, @Nullable String trigger, SearchPath path) {}

    /** The owner of kept literals: a routine with its argument types, or with the table and name of a trigger. */
    private record Instance(
            long routine,
            List<ColumnDef> parameters,
            long table,
            @Nullable String trigger) {}

    /** The literals of each statement in one version of a routine. */
    private record Literals(@Nullable SchemaObject version, Map<Integer, SessionLiterals> statements) {}

    /** The compiled bodies for one catalog. */
    private static final class Bodies {
        final Catalog catalog;
        final Map<Key, Compiled> byValue = new HashMap<>();

        /** A cheaper index of {@link #byValue}, since a plan passes the same instance for every row. */
        final Map<Routine, Compiled> byIdentity = new IdentityHashMap<>();

        Bodies(Catalog catalog) {
            this.catalog = catalog;
        }
    }

    private final SqlEngine engine;
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;

    /** The compiled bodies. The reference is soft because they retain their plans in each connection of a pool. */
    private SoftReference<@Nullable Bodies> cached = new SoftReference<>(null);

    /** The kept literals, least recently compiled routine first. Unlike the bodies, they survive catalog changes. */
    private final Map<Instance, Literals> literals = new LinkedHashMap<>(16, 0.75f, true);

    /** The running routines, innermost first. */
    private final Deque<RoutineDef> running = new ArrayDeque<>();

    /** The greatest depth that the outermost call has checked. Only statements repeat the check, which is slow. */
    private int checkedDepth;

    /** The number of running routines that cannot end the transaction. */
    private int atomicDepth;

    RoutineCalls(SqlEngine engine, SessionTransaction transaction, SessionSettings settings, StatementStack stack) {
        this.engine = engine;
        this.transaction = transaction;
        this.settings = settings;
        this.stack = stack;
    }

    /** Looks up a language. Throws UNDEFINED_OBJECT or FEATURE_NOT_SUPPORTED. */
    static RoutineLanguage language(String name) {
        return switch (name) {
            case RoutineDef.SQL -> new SqlLanguage();
            case "plpgsql" -> new PlPgSql();
            case "c", "internal" ->
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "language \"" + name + "\" is not supported");
            default ->
                throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "language \"" + name + "\" does not exist")
                        .withHint("The available languages are sql and plpgsql.");
        };
    }

    int depth() {
        return running.size();
    }

    /** Returns whether a function that is declared IMMUTABLE is running. */
    boolean isInImmutable() {
        return !running.isEmpty()
                && running.stream().anyMatch(routine -> routine.attributes().volatility() == Volatility.IMMUTABLE);
    }

    /** Checks the running procedures as if they returned, because their changes so far are about to be committed. */
    void beforeCommit() {
        running.forEach(routine -> transaction.views().afterCall(routine, null));
    }

    /** Returns whether a running routine prevents COMMIT and ROLLBACK. */
    boolean isAtomic() {
        return atomicDepth > 0;
    }

    /** See {@link NestedStatements#call}. */
    @Nullable
    Object call(
            StatementContext caller,
            Routine routine,
            @Nullable Object[] arguments,
            @Nullable Consumer<@Nullable Object> rows,
            @Nullable TriggerData trigger) {
        return call(caller, current(routine, caller), arguments, rows, trigger, false);
    }

    /** See {@link NestedStatements#open}. */
    @Nullable
    PendingRows open(
            StatementContext caller, Routine planned, @Nullable Object[] arguments, Consumer<@Nullable Object> rows) {
        Routine routine = current(planned, caller);
        PendingRows pending = (PendingRows) call(caller, routine, arguments, rows, null, true);
        RoutineDef.Attributes attributes = routine.definition().attributes();
        if (pending == null) {
            return null;
        }
        UserDef owner = attributes.securityDefiner() ? ownerOf(routine.definition(), caller) : null;
        return new PendingRows(
                () -> {
                    boolean more = attributes.changesSession()
                            ? runAs(owner, attributes.settings(), pending::advance)
                            : pending.advance();
                    afterCall(routine, caller, null);
                    return more;
                },
                pending.close());
    }

    /** Opens a routine, and returns its newest definition if a read snapshot or a lock wait has outdated the plan's. */
    private Routine current(Routine routine, StatementContext caller) {

        Routine current = routine;
        if (transaction.modes().usesSnapshot() || transaction.isMigration()) {
            transaction.views().openDefinition(routine.definition(), false, caller.cancellation());
            if (transaction.views().latestCatalog().object(routine.definition().id()) instanceof RoutineDef newest
                    && !newest.equals(routine.definition())) {
                current = new Routine(newest, routine.parameters(), routine.result(), routine.table());
            }
        }
        transaction.views().openDefinition(current.definition(), true, caller.cancellation());
        return current;
    }

    /** Returns the result of the routine or, if {@code onDemand}, its pending rows. */
    private @Nullable Object call(
            StatementContext caller,
            Routine routine,
            @Nullable Object[] arguments,
            @Nullable Consumer<@Nullable Object> rows,
            @Nullable TriggerData trigger,
            boolean onDemand) {
        caller.cancellation().throwIfCancelled();
        RoutineDef definition = routine.definition();
        RoutineDef.Attributes attributes = definition.attributes();
        if (trigger == null && !settings.identity().isAdministrator()) {
            requireExecute(definition, caller);
        }
        int atomic = definition.procedure() && !definition.language().equals(RoutineDef.SQL) ? 0 : 1;
        running.push(definition);
        int depth = running.size();
        atomicDepth += atomic;
        try {
            if (depth > checkedDepth || depth == 1) {
                StackDepth.check(depth);
                checkedDepth = depth;
            }
            Object result;
            if (!attributes.changesSession()) {
                result = invoke(routine, new Invocation(arguments, caller, rows, trigger), onDemand);
            } else {
                UserDef owner = attributes.securityDefiner() ? ownerOf(definition, caller) : null;
                UnaryOperator<@Nullable Object> rename =
                        renamer(routine.result().type());
                Consumer<@Nullable Object> renamedRows = rows == null ? null : row -> rows.accept(rename.apply(row));
                result = runAs(
                        owner,
                        attributes.settings(),
                        () -> stack.inNewContext(
                                caller,
                                caller.cancellation(),
                                own -> invoke(
                                        routine, new Invocation(arguments, own, renamedRows, trigger), onDemand)));
                result = rename.apply(result);
            }
            afterCall(routine, caller, null);
            return result;
        } catch (TarnException e) {
            afterCall(routine, caller, e);
            throw e;
        } catch (StackOverflowError e) {
            throw StackDepth.exceeded(); // A deep expression can need more than the checked reserve.
        } finally {
            running.pop();
            atomicDepth -= atomic;
        }
    }

    /** Throws MIGRATION_CONFLICT if another transaction has changed a routine or the types of its signature. */
    private void afterCall(Routine routine, StatementContext caller, @Nullable TarnException failure) {
        transaction.views().afterCall(routine.definition(), failure);
        ConcurrentDdl ddl = transaction.views().concurrentDdl(caller);
        if (ddl != null) {
            routine.parameters().forEach(parameter -> ddl.requireCurrent(parameter.type(), failure));
            ddl.requireCurrent(routine.result().type(), failure);
        }
    }

    /** Returns a function that names the {@code reg*} values of a type according to the current search path. */
    private UnaryOperator<@Nullable Object> renamer(SqlType type) {
        if (type.withNestedTypes().noneMatch(nested -> nested.kind() == TypeKind.OID_ALIAS)) {
            return value -> value;
        }
        SearchPath path = settings.searchPath();
        return value -> OidCasts.rename(
                value,
                type,
                new PgNames(
                        engine.systemViews().describe(transaction.views().latestCatalog()),
                        path.withTemporarySchema(settings.searchPath().temporarySchema()),
                        settings.style().quotesAll()));
    }

    /** Runs an action as another user, unless that is null, and with some settings. It cannot end the transaction. */
    <T extends @Nullable Object> T runAs(@Nullable UserDef user, Map<String, String> values, Supplier<T> action) {
        atomicDepth++;
        try {
            return user == null
                    ? settings.changes().with(values, action)
                    : settings.identity().runAs(user, () -> settings.changes().with(values, action));
        } finally {
            atomicDepth--;
        }
    }

    private void requireExecute(RoutineDef routine, StatementContext caller) {
        Authorizer user = settings.identity().authorizer();
        if (user.catalog().object(routine.id()) == null) {
            user = new Authorizer(catalogOf(routine, caller), user.userId());
        }
        user.require(ObjectAddress.of(routine), Privilege.EXECUTE);
    }

    private UserDef ownerOf(RoutineDef routine, StatementContext caller) {
        Catalog catalog = catalogOf(routine, caller);
        return Objects.requireNonNull(catalog.access().user(catalog.ownerOf(routine)));
    }

    /** Returns a catalog with this version of a routine, so that an old body never runs as a newer owner. */
    private Catalog catalogOf(RoutineDef routine, StatementContext caller) {
        Catalog latest = transaction.views().latestCatalog();
        if (Objects.equals(routine, latest.object(routine.id()))) {
            return latest;
        }
        Catalog read = Objects.requireNonNullElseGet(caller.view(), transaction.views()::view)
                .catalog();
        if (!routine.equals(read.object(routine.id()))) {
            throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED, routine.describe() + " changed after the statement was planned")
                    .withHint("Run the statement again.");
        }
        return read;
    }

    private @Nullable Object invoke(Routine routine, Invocation call, boolean onDemand) {
        Compiled compiled = compile(routine, call);
        for (int i = 0; i < compiled.inputs.size(); i++) {
            ColumnDef input = compiled.inputs.get(i);
            if (routine.definition().attributes().changesSession()) {
                call.arguments()[i] = renamer(input.type()).apply(call.arguments()[i]);
            }
            if (input.domain() != null) {
                call.arguments()[i] =
                        Casts.assign(call.arguments()[i], input.type().unconstrained(), input.type(), input.name());
            }
        }
        boolean returnsVoid = routine.definition().returnsVoid();
        if (call.rows() != null) {
            return onDemand ? compiled.body.open(call) : compiled.body.invoke(call);
        }
        Object result = compiled.body.invoke(call);
        if (returnsVoid) {
            return routine.definition().language().equals(RoutineDef.SQL) ? null : "";
        }
        return result;
    }

    /** Drops the compiled bodies and the values of their literals. */
    void discard() {
        literals.clear();
        cached.clear();
    }

    @SuppressWarnings("ReferenceEquality") // Replacing a routine with an equal one also counts as a change.
    private IntFunction<KeptLiterals> literalsOf(Routine routine, @Nullable String trigger, Catalog catalog) {
        long id = routine.definition().id();
        SchemaObject version = catalog.object(id);
        SchemaObject table = routine.table();
        Literals kept = literals.compute(
                new Instance(id, routine.parameters(), table == null ? 0 : table.id(), trigger),
                (key, old) -> old != null && old.version == version ? old : new Literals(version, new HashMap<>()));
        if (literals.size() > MAX_CACHED) {
            literals.remove(literals.keySet().iterator().next());
        }
        return number -> kept.statements.computeIfAbsent(number, key -> new SessionLiterals(true));
    }

    private Compiled compile(Routine routine, Invocation call) {
        Catalog catalog = transaction.views().latestCatalog();
        Bodies bodies = cached.get();
        if (bodies == null
                || bodies.catalog != catalog
                || Math.max(bodies.byIdentity.size(), bodies.byValue.size()) >= MAX_CACHED) {
            bodies = new Bodies(catalog);
            cached = new SoftReference<>(bodies);
        }
        Compiled compiled = bodies.byIdentity.get(routine);
        SearchPath path = settings.searchPath();
        if (compiled == null || !compiled.path.equals(path)) {
            String trigger = call.trigger() == null ? null : call.trigger().name();
            Key key = new Key(routine, trigger, path);
            compiled = bodies.byValue.get(key);
            if (compiled == null) {
                compiled = new Compiled(
                        path,
                        language(routine.definition().language())
                                .compile(routine, literalsOf(routine, trigger, catalog), call.context()),
                        routine.inputs());
                bodies.byValue.put(key, compiled);
            }
            bodies.byIdentity.put(routine, compiled);
        }
        return compiled;
    }
}
