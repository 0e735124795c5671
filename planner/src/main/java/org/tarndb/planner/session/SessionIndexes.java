package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.TransactionModes.IsolationLevel;
import org.tarndb.planner.constraint.IndexFunctions;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.view.ReadView;

/** The part of a session that evaluates the indexes that call stored functions. Not thread-safe. */
final class SessionIndexes {
    private final DefaultSession session;
    private final IndexFunctions functions = new IndexFunctions();

    // The settings of the last fill that differ from the session's. Formatting them for each row would be slow.
    private @Nullable IndexFill comparedFill;
    private @Nullable SessionInfo comparedSession;
    private Map<String, String> overrides = Map.of();

    SessionIndexes(DefaultSession session) {
        this.session = session;
    }

    /** See {@link org.tarndb.txn.statement.RowEvaluator#indexEvaluator}. */
    IndexEvaluator evaluator(boolean builds) {
        return builds ? this::evaluateAsOwner : this::evaluate;
    }

    private @Nullable Object @Nullable [] evaluate(TableDef table, IndexDef index, byte[] row) {
        return functions.evaluate(
                table,
                index,
                row,
                session.transaction().latestCatalog(),
                session.executor().currentContext());
    }

    /** Keeps the owner's functions from acting with the privileges or in the session of another user. */
    private @Nullable Object @Nullable [] evaluateAsOwner(TableDef table, IndexDef index, byte[] row) {
        Map<String, String> settings =
                overridesOf(Objects.requireNonNull(index.shape().fill()));
        Catalog catalog = session.transaction().latestCatalog();
        StatementContext context = session.executor().currentContext();
        ReadView view = context.view();
        if (view != null && view.catalog() != catalog && !session.transaction().usesSnapshot()) {
            context.setView(session.transaction().view()); // The statement may have replaced one of the functions.
        }
        long owner = catalog.access().acl(ObjectAddress.of(table)).owner();
        List<@Nullable Object @Nullable []> result = new ArrayList<>(1);
        session.triggers()
                .runAsOwner(
                        owner,
                        () -> session.routines().runAs(null, settings, () -> result.add(evaluate(table, index, row))));
        return result.get(0);
    }

    @SuppressWarnings("ReferenceEquality") // A miss only repeats the comparison.
    private Map<String, String> overridesOf(IndexFill fill) {
        SessionSettings settings = session.settings();
        if (fill != comparedFill || settings.info() != comparedSession) {
            overrides = new HashMap<>(fill.settings());
            overrides.entrySet().removeIf(setting -> setting.getValue().equals(settings.get(setting.getKey())));
            comparedFill = fill;
            comparedSession = settings.info();
        }
        return overrides;
    }

    /** An evaluator for jobs and commits, which opens a read-only session for its first row. */
    static final class Detached implements IndexEvaluator {
        private final SqlEngine engine;
        private final Cancellation cancellation;
        private @Nullable DefaultSession session;

        Detached(SqlEngine engine, Cancellation cancellation) {
            this.engine = engine;
            this.cancellation = cancellation;
        }

        @Override
        public @Nullable Object @Nullable [] evaluate(TableDef table, IndexDef index, byte[] row) {
            if (session == null) {
                session = engine.openSession();
                session.transaction().begin(IsolationLevel.READ_COMMITTED, false);
                session.transaction().current();
                session.transaction().setModes(null, true); // This rejects only the writes of nested statements.
            }
            DefaultSession own = session;
            List<@Nullable Object @Nullable []> result = new ArrayList<>(1);
            session.executor().runInternal("evaluate index " + index.name(), cancellation, scope -> {
                result.add(0, own.indexes().evaluateAsOwner(table, index, row));
                // An exception handler must not turn a shutdown into a result.
                own.executor().currentContext().cancellation().throwIfCancelled();
            });
            return result.get(0);
        }

        @Override
        public void close() {
            if (session != null) {
                session.close();
            }
        }
    }
}
