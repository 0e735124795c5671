package org.tarndb.planner.session;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.TransactionModes;
import org.tarndb.parser.ast.statement.TransactionModes.TransactionDurability;
import org.tarndb.planner.exec.statement.BuildListener;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.Database;
import org.tarndb.txn.IsolationLevel;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.view.ReadView;

/** The adapter through which a running DDL or utility statement accesses its session. */
final class CommandSession implements SessionControl {
    private static final List<String> VARIABLES = List.of(
            "autocommit",
            "schema",
            "statement_timeout",
            "time_zone",
            "transaction_durability",
            "transaction_isolation",
            "transaction_read_only");

    private final DefaultSession session;
    private final String sql;
    private final StatementContext context;

    CommandSession(DefaultSession session, String sql, StatementContext context) {
        this.session = session;
        this.sql = sql;
        this.context = context;
    }

    @Override
    public Database database() {
        return session.engine().database();
    }

    @Override
    public Cancellation cancellation() {
        return context.cancellation();
    }

    @Override
    public BuildListener buildListener() {
        return session.buildListener();
    }

    @Override
    public ReadView view() {
        return session.view();
    }

    @Override
    public StatementContext context() {
        return context;
    }

    @Override
    public void write(Consumer<StatementScope> body) {
        session.run(sql, context.cancellation(), scope -> {
            body.accept(scope);
            return true;
        });
    }

    @Override
    public boolean inTransaction() {
        return session.inTransaction();
    }

    @Override
    public boolean autoCommits() {
        return session.autoCommit() && !session.inTransaction();
    }

    @Override
    public boolean readOnly() {
        return session.readOnly();
    }

    @Override
    public boolean hasChanges() {
        return session.transaction().hasChanges();
    }

    @Override
    public void begin(TransactionModes modes) {
        session.transaction().begin(isolation(modes), modes.readOnly(), modes.synchronous());
        setNextDurability(modes);
    }

    @Override
    public void commit() {
        session.commit();
    }

    @Override
    public void rollback() {
        session.rollback();
    }

    @Override
    public void setSavepoint(String name) {
        session.setSavepoint(name);
    }

    @Override
    public void rollbackTo(String savepoint) {
        session.rollbackTo(session.transaction().savepoint(savepoint));
    }

    @Override
    public void release(String savepoint) {
        session.release(session.transaction().savepoint(savepoint));
    }

    @Override
    public void setNextModes(TransactionModes modes) {
        session.transaction().setNext(isolation(modes), modes.readOnly(), modes.synchronous());
        setNextDurability(modes);
    }

    private void setNextDurability(TransactionModes modes) {
        TransactionDurability requested = modes.durability();
        if (requested != null) {
            session.transaction().setNextDurability(Durability.valueOf(requested.name()));
        }
    }

    @Override
    public void setSessionModes(TransactionModes modes) {
        IsolationLevel isolation = isolation(modes);
        if (isolation != null) {
            session.setIsolation(isolation);
        }
        Boolean readOnly = modes.readOnly();
        if (readOnly != null) {
            session.setReadOnly(readOnly);
        }
        if (modes.synchronous() != null) {
            session.transaction().setSessionSynchronous(modes.synchronous());
        }
        TransactionDurability durability = modes.durability();
        if (durability != null) {
            session.transaction().setSessionDurability(Durability.valueOf(durability.name()));
        }
    }

    /** Returns the weakest supported level that satisfies the requested one, or null if none was requested. */
    private static @Nullable IsolationLevel isolation(TransactionModes modes) {
        org.tarndb.parser.ast.statement.TransactionModes.IsolationLevel requested = modes.isolation();
        if (requested == null) {
            return null;
        }
        return switch (requested) {
            case READ_UNCOMMITTED, READ_COMMITTED -> IsolationLevel.READ_COMMITTED;
            case REPEATABLE_READ -> IsolationLevel.REPEATABLE_READ;
            case SERIALIZABLE -> IsolationLevel.SERIALIZABLE;
        };
    }

    @Override
    public void setSchema(String schema) {
        session.setSchema(schema);
    }

    @Override
    public List<String> variables() {
        return VARIABLES;
    }

    @Override
    public @Nullable String variable(String name) {
        return switch (name) {
            case "autocommit" -> onOff(session.autoCommit());
            case "schema" -> session.schema();
            case "statement_timeout" -> Long.toString(session.settings().timeoutMillis());
            case "time_zone" -> session.settings().info().zone().getId();
            case "transaction_durability" -> session.transaction().durability().name();
            case "transaction_isolation" -> session.isolation().name().replace('_', ' ');
            case "transaction_read_only" -> onOff(session.readOnly());
            default -> null;
        };
    }

    private static String onOff(boolean on) {
        return on ? "ON" : "OFF";
    }

    @Override
    public void setVariable(String name, @Nullable String value) {
        switch (name) {
            case "autocommit" -> session.setAutoCommit(value == null || parseBoolean(name, value));
            case "schema" -> session.setSchema(value == null ? "public" : value);
            case "statement_timeout" -> session.settings().setTimeout(value);
            case "time_zone" -> session.settings().setTimeZone(value == null ? "LOCAL" : value);
            case "transaction_durability" ->
                session.transaction().setSessionDurability(value == null ? Durability.DEFAULT : parseDurability(value));
            case "transaction_read_only" -> session.setReadOnly(value != null && parseBoolean(name, value));
            case "transaction_isolation" ->
                session.setIsolation(value == null ? IsolationLevel.READ_COMMITTED : parseIsolation(value));
            default ->
                throw new TarnException(
                                ErrorCode.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"")
                        .withHint("Available parameters: " + String.join(", ", VARIABLES) + ".");
        }
    }

    private static Durability parseDurability(String text) {
        return switch (text.toUpperCase(Locale.ROOT)) {
            case "DEFAULT" -> Durability.DEFAULT;
            case "SYNC" -> Durability.SYNC;
            case "INTERVAL" -> Durability.INTERVAL;
            case "OFF" -> Durability.OFF;
            default ->
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "invalid value for parameter \"transaction_durability\": \"" + text + "\"")
                        .withHint("Available values: default, sync, interval, off.");
        };
    }

    private static IsolationLevel parseIsolation(String text) {
        return switch (text.toUpperCase(Locale.ROOT).replace('_', ' ')) {
            case "READ UNCOMMITTED", "READ COMMITTED" -> IsolationLevel.READ_COMMITTED;
            case "REPEATABLE READ" -> IsolationLevel.REPEATABLE_READ;
            case "SERIALIZABLE" -> IsolationLevel.SERIALIZABLE;
            default ->
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "invalid value for parameter \"transaction_isolation\": \"" + text + "\"")
                        .withHint("Available values: serializable, repeatable read, read committed, read uncommitted.");
        };
    }

    private static boolean parseBoolean(String name, String value) {
        return switch (value.toUpperCase(Locale.ROOT)) {
            case "ON", "TRUE", "1" -> true;
            case "OFF", "FALSE", "0" -> false;
            default ->
                throw new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "parameter \"" + name + "\" requires a Boolean value");
        };
    }

    @Override
    public void shutdown() {
        session.engine().shutdown();
    }
}
