package org.tarndb.planner.session;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.settings.SessionIdentity;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.memory.SessionMemory;

/** The contexts of a session's running statements, of which only the outermost is the client's. Not thread-safe. */
final class StatementStack {
    /** The state of the client's statement. */
    enum Phase {
        /** None is running, but fetching the rows of a streaming query can run read-only nested statements. */
        IDLE,
        /** It runs in a transaction that it cannot end. */
        ATOMIC,
        /** It has started its transaction, so a procedure may end it. */
        NON_ATOMIC
    }

    private final SessionTransaction transaction;
    private final SessionIdentity identity;
    private final Portals portals;
    private final SentNotices sentNotices;
    private final ExternalAccess access;
    private final ExternalAccess readOnlyAccess;
    private final StatementContext.Host host;
    final StatementContext.CopyStreams copyStreams = new StatementContext.CopyStreams();

    private Phase phase = Phase.IDLE;

    /** The innermost running statement, or null. */
    private @Nullable StatementContext running;

    /** The number of the newest portal that precedes the running statement. */
    private long lastEarlierPortal;

    private boolean isReplaying;

    StatementStack(
            SessionTransaction transaction,
            SessionSettings settings,
            Portals portals,
            SentNotices sentNotices,
            SessionMemory memory,
            ExternalAccess access,
            Function<StatementContext, NestedStatements> nested) {
        this.transaction = transaction;
        this.identity = settings.identity();
        this.portals = portals;
        this.sentNotices = sentNotices;
        this.access = access;
        this.readOnlyAccess = access.asReadOnly();
        this.host = new StatementContext.Host(
                transaction.database(),
                settings::info,
                memory,
                settings::parallelism,
                transaction::onRowsRead,
                transaction.activity(),
                copyStreams,
                nested);
    }

    Phase phase() {
        return phase;
    }

    @Nullable
    StatementContext running() {
        return running;
    }

    long lastEarlierPortal() {
        return lastEarlierPortal;
    }

    void push(StatementContext context) {
        lastEarlierPortal = portals.lastPortalNumber();
        running = context;
        if (context.isOutermost()) {
            phase = transaction.isOwnedByNextStatement() ? Phase.NON_ATOMIC : Phase.ATOMIC;
        }
    }

    /** Removes a statement, given the {@link #running} one and the {@link #lastEarlierPortal} before its push. */
    void pop(StatementContext context, @Nullable StatementContext outer, long outerPortal) {
        lastEarlierPortal = outerPortal;
        running = outer;
        if (context.isOutermost()) {
            phase = Phase.IDLE;
        }
    }

    /** Runs an action as a statement that has no plan. */
    void runInternal(StatementContext context, Runnable action) {
        StatementContext outer = running;
        Phase before = phase;
        context.enter(outer, false);
        running = context;
        phase = before == Phase.IDLE ? Phase.ATOMIC : before;
        try {
            action.run();
        } finally {
            running = outer;
            phase = before;
        }
    }

    /** Runs statements that count as the client's, whatever is running. */
    void replay(Runnable statements) {
        StatementContext outer = running;
        Phase before = phase;
        running = null;
        isReplaying = true;
        try {
            statements.run();
        } finally {
            running = outer;
            phase = before;
            isReplaying = false;
        }
    }

    boolean isReplaying() {
        return isReplaying;
    }

    /** Ends the transaction if an error requires it. A nested statement leaves that to the outermost one. */
    void afterError(TarnException error) {
        if (running == null && !isReplaying) {
            transaction.afterError(error);
        }
    }

    /** Rewinds the notices to a position, and closes the cursors that earlier attempts of the statement have opened. */
    void beforeAttempt(int notices) {
        sentNotices.rewind(notices);
        if (portals.lastPortalNumber() != lastEarlierPortal) {
            portals.closePortalsAfter(lastEarlierPortal);
        }
    }

    /** Returns the context of the running statement, or one without parameter values outside a statement. */
    StatementContext currentContext() {
        return running != null ? running : newContext(new Parameters(0), Cancellation.never());
    }

    /** Runs a part of a statement in a context of its own, which has the current user and settings. */
    <T extends @Nullable Object> T inNewContext(
            StatementContext caller, Cancellation cancellation, Function<StatementContext, T> part) {
        StatementContext own = newContext(caller.parameters(), cancellation);
        own.enter(caller, false);
        own.setView(caller.view());
        try {
            return part.apply(own);
        } finally {
            own.close();
        }
    }

    StatementContext newContext(Parameters parameters, Cancellation cancellation) {
        StatementContext context = new StatementContext(host, parameters, cancellation, externalAccess());
        context.setStartCatalog(transaction.views().sharedCatalog());
        return context;
    }

    ExternalAccess access() {
        return access;
    }

    private ExternalAccess externalAccess() {
        if (!identity.isAdministrator()) {
            return ExternalAccess.NONE;
        }
        return transaction.modes().readOnly() ? readOnlyAccess : access;
    }
}
