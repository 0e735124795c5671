package org.tarndb.planner.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.constraint.IndexFunctions;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.view.ReadView;

/** The part of a session that evaluates the indexes that call stored functions. Not thread-safe. */
final class SessionIndexes {
    private static final int MAX_EXTENDED = 8;

    /** A catalog with and without the objects of a job. */
    private record Extended(Catalog base, List<SchemaObject> objects, Catalog result) {}

    private final Deque<Extended> extended = new ArrayDeque<>(0);
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;
    private final SessionTriggers triggers;
    private final RoutineCalls routines;
    private final IndexFunctions functions = new IndexFunctions();

    // The settings of the last fill that differ from the session's. Formatting them for each row would be slow.
    private @Nullable TableDef comparedTable;
    private @Nullable IndexFill comparedFill;
    private @Nullable SessionInfo comparedSession;
    private Map<String, String> overrides = Map.of();

    SessionIndexes(
            SessionTransaction transaction,
            SessionSettings settings,
            StatementStack stack,
            SessionTriggers triggers,
            RoutineCalls routines) {
        this.transaction = transaction;
        this.settings = settings;
        this.stack = stack;
        this.triggers = triggers;
        this.routines = routines;
    }

    /** See {@link org.tarndb.txn.statement.RowEvaluator#indexEvaluator}. */
    IndexEvaluator evaluator(boolean builds) {
        return builds ? this::evaluateAsOwner : this::evaluateForWriter;
    }

    /** Rejects a key that could miss its duplicate, because the existing ones follow other time zone rules. */
    private @Nullable Object @Nullable [] evaluateForWriter(TableDef table, IndexEntries index, byte[] row) {
        IndexShape shape = index.index().shape();
        IndexFill fill = shape.fill();
        if (shape.unique()
                && fill != null
                && !fill.zoneRules().isEmpty()
                && shape.hasOutdatedFill(transaction.views().latestCatalog())) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "index \"" + index + "\" was built with the time zone rules " + fill.zoneRules())
                    .withHint("Rebuild it with REINDEX.");
        }
        return evaluate(table, index, row);
    }

    private @Nullable Object @Nullable [] evaluate(TableDef table, IndexEntries index, byte[] row) {
        return functions.evaluate(
                table, index.index(), row, transaction.views().latestCatalog(), stack.currentContext());
    }

    /** Keeps the owner's functions from acting with the privileges or in the session of another user. */
    private @Nullable Object @Nullable [] evaluateAsOwner(TableDef table, IndexEntries index, byte[] row) {
        Map<String, String> values =
                overridesOf(table, Objects.requireNonNull(index.index().shape().fill()));
        Catalog catalog = transaction.views().latestCatalog();
        StatementContext context = stack.currentContext();
        ReadView view = context.view();
        if (!index.isTask()
                && view != null
                && view.catalog() != catalog
                && !transaction.modes().usesSnapshot()) {
            context.setView(transaction.views().view()); // The statement may have replaced one of the functions.
        }
        long owner = catalog.ownerOf(table);
        List<@Nullable Object @Nullable []> result = new ArrayList<>(1);
        Runnable call = () -> triggers.runAsOwner(
                owner, () -> routines.runAs(null, values, () -> result.add(evaluate(table, index, row))));
        if (index.jobObjects().isEmpty()) {
            call.run();
        } else {
            transaction.views().withJobObjects(base -> withJobObjects(base, index.jobObjects(), owner), call);
        }
        return result.get(0);
    }

    /** Returns the same catalog for each row, because compiled functions and plans compare catalogs by identity. */
    @SuppressWarnings("ReferenceEquality") // A miss only repeats the work.
    private Catalog withJobObjects(Catalog base, List<SchemaObject> objects, long owner) {
        for (Extended known : extended) {
            if (known.objects == objects && (known.base == base || known.result == base)) {
                return known.result;
            }
        }
        if (extended.size() == MAX_EXTENDED) {
            extended.removeLast();
        }
        Catalog result = base.withJobObjects(objects, owner);
        extended.addFirst(new Extended(base, objects, result));
        return result;
    }

    @SuppressWarnings("ReferenceEquality") // A miss only repeats the comparison.
    private Map<String, String> overridesOf(TableDef table, IndexFill fill) {

        if (table != comparedTable || fill != comparedFill || settings.info() != comparedSession) {
            overrides = new HashMap<>(fill.settings());
            if (settings.searchPath().temporarySchema() != null && !table.name().isTemporary()) {
                // The user's temporary objects would otherwise hide those that the owner's functions name.
                overrides.computeIfPresent("search_path", (name, path) -> withTemporaryLast(path));
            }
            overrides.entrySet().removeIf(setting -> setting.getValue().equals(settings.get(setting.getKey())));
            comparedTable = table;
            comparedFill = fill;
            comparedSession = settings.info();
        }
        return overrides;
    }

    private static String withTemporaryLast(String path) {
        List<String> schemas = new ArrayList<>(Objects.requireNonNullElse(Identifiers.split(path, ','), List.of()));
        schemas.removeIf(schema -> schema.isEmpty() || schema.startsWith(SearchPath.TEMPORARY_ALIAS));
        schemas.add(SearchPath.TEMPORARY_ALIAS);
        schemas.replaceAll(Identifiers::quote);
        return String.join(", ", schemas);
    }

    /** An evaluator for jobs and commits, which opens a read-only session for its first row. */
    static final class Detached implements IndexEvaluator {
        private final SqlEngine engine;
        private final @Nullable LockOwner caller;
        private final List<Cancellation> cancellations;
        private final Cancellation cancellation = new Cancellation();
        private final List<Cancellation.Registration> links = new ArrayList<>();
        private @Nullable DefaultSession session;

        Detached(SqlEngine engine, @Nullable LockOwner caller, List<Cancellation> cancellations) {
            this.engine = engine;
            this.caller = caller;
            this.cancellations = cancellations;
        }

        @Override
        public @Nullable Object @Nullable [] evaluate(TableDef table, IndexEntries index, byte[] row) {
            if (session == null) {
                session = engine.openSession();
                cancellations.forEach(signal -> links.add(cancellation.follow(signal)));
                if (caller != null) {
                    session.transaction().locks().join(caller); // The caller's locks must not block the function.
                }
                session.transaction().begin(IsolationLevel.READ_COMMITTED, false);
                session.transaction().current();
                session.modes().setModes(null, true); // This rejects only the writes of nested statements.
            }
            DefaultSession own = session;
            // A policy or a function may trust session_user.
            Catalog catalog = own.views().latestCatalog();
            long owner = catalog.ownerOf(table);
            if (own.identity().sessionUser().id() != owner) {
                own.identity().setSessionUser(catalog.access().nameOf(owner));
            }
            List<@Nullable Object @Nullable []> result = new ArrayList<>(1);
            session.executor().runInternal("evaluate index " + index.index().name(), cancellation, scope -> {
                result.add(0, own.indexes().evaluateAsOwner(table, index, row));
                // An exception handler must not turn a shutdown into a result.
                own.stack().currentContext().cancellation().throwIfCancelled();
            });
            return result.get(0);
        }

        @Override
        public void close() {
            links.forEach(Cancellation.Registration::close);
            if (session != null) {
                session.close();
            }
        }
    }
}
