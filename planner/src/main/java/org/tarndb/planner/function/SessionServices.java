package org.tarndb.planner.function;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.api.SlotSession;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.txn.Database;
import org.tarndb.txn.LockStatus;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.view.ReadView;

/**
 * The services that a session offers to SQL functions. They must be called on the session's thread. The default
 * implementations apply to expressions that are evaluated without a session.
 */
public interface SessionServices {
    SessionServices NONE = new SessionServices() {};

    /** A row of {@code pg_prepared_statements}. */
    record Prepared(
            String name,
            String sql,
            Instant created,
            boolean fromSql,
            List<Long> parameterOids,
            @Nullable List<Long> resultOids,
            long genericPlans,
            long customPlans) {}

    /** A row of {@code pg_cursors}. */
    record Cursor(String name, String sql, Instant created, boolean holdable, boolean binary, boolean scrollable) {}

    /** Returns the current transaction ID, or null for an auto-commit query, which runs without a transaction. */
    default @Nullable String transactionId() {
        return null;
    }

    /** Returns the numeric ID of the current transaction, which an auto-commit query starts for this purpose. */
    default long xid() {
        throw noSession();
    }

    /** Returns whether the current transaction has written or has disclosed its numeric ID. */
    default boolean hasXid() {
        throw noSession();
    }

    /** Returns the transactions that had ended in a view or, if that is null, in the view of a new query. */
    default TransactionSnapshot transactions(@Nullable ReadView view) {
        throw noSession();
    }

    /** Lets other transactions import the read snapshot until this one ends, and returns its ID. */
    default String exportSnapshot() {
        throw noSession();
    }

    /** Returns the start of the transaction, which in auto-commit mode is the start of the statement. */
    default Instant transactionTime(Instant statementTime) {
        return statementTime;
    }

    /** Returns the value of a setting, or throws UNDEFINED_OBJECT or FEATURE_NOT_SUPPORTED. */
    default String requireSetting(String name) {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "settings are not available in this context");
    }

    /** Returns the value of a setting, or null if there is no such setting. */
    default @Nullable String setting(String name) {
        return null;
    }

    /** Changes a setting, or resets it if the value is null, and returns its new value. */
    default @Nullable String set(String name, @Nullable String value, boolean local) {
        throw noSession();
    }

    /** Throws if the SET clause of a routine could not give a setting a value. */
    default void checkSetting(String name, String value) {
        throw noSession();
    }

    /**
     * A row of {@code pg_settings}.
     *
     * @param shown the value as SHOW prints it. The other values are plain numbers if there is a unit.
     */
    record SettingInfo(
            String name,
            String shown,
            String value,
            @Nullable String unit,
            String category,
            @Nullable String description,
            @Nullable String remark,
            String context,
            String type,
            String source,
            @Nullable String min,
            @Nullable String max,
            @Nullable List<String> choices,
            String bootValue,
            String resetValue) {}

    /** Returns the settings that SHOW ALL lists, in name order. */
    default List<SettingInfo> settings() {
        return List.of();
    }

    /** Sends a message to the client, unless {@code client_min_messages} excludes it. */
    default void notice(Notice notice) {}

    /** Sends a notice. Any lines after the first become its detail. */
    default void notice(String message) {
        String[] parts = message.split("\n", 2);
        Notice.Severity severity = Notice.Severity.NOTICE;
        notice(new Notice(severity, severity.sqlState(), parts[0], parts.length > 1 ? parts[1] : null, null));
    }

    /** Returns the number of triggers that are running. */
    default int triggerDepth() {
        return 0;
    }

    /** Sends a notification if the transaction commits. */
    default void sendNotification(String channel, String payload) {
        throw noSession();
    }

    default Collection<String> listeningChannels() {
        return List.of();
    }

    default int processId() {
        throw noSession();
    }

    /** Returns the network connections to all databases of the server. */
    default Collection<ClientConnection> connections() {
        return List.of();
    }

    /** Returns the sessions of this database by their process IDs. */
    default Map<Long, SessionSummary> sessions() {
        return Map.of();
    }

    /** Returns the server's open databases by their OIDs. */
    default Map<Long, Database> openDatabases() {
        return Map.of();
    }

    /** Returns the held and awaited locks of the server's open databases, by the OID of the database. */
    default Map<Long, List<LockStatus>> lockStatuses() {
        Map<Long, List<LockStatus>> locks = new TreeMap<>();
        openDatabases().forEach((oid, database) -> locks.put(oid, database.lockStatuses()));
        return locks;
    }

    default Database database() {
        throw noSession();
    }

    default Collection<Prepared> preparedStatements() {
        return List.of();
    }

    default Collection<Cursor> cursors() {
        return List.of();
    }

    /** Returns the time at which the server opened its main database. */
    default Instant startTime() {
        throw noSession();
    }

    default SessionCatalog catalog() {
        throw noSession();
    }

    default StatementStatistics statementStatistics() {
        throw noSession();
    }

    /** Throws READ_ONLY_TRANSACTION, naming the action, if the application has made the connection read-only. */
    default void requireWritableConnection(String action) {
        throw noSession();
    }

    default SlotSession slots() {
        throw noSession();
    }

    /** Adds a message to the change streams if the transaction commits. */
    default void emitMessage(String prefix, byte[] content) {
        throw noSession();
    }

    default LargeObjects largeObjects() {
        throw noSession();
    }

    default SessionSequences sequences() {
        throw noSession();
    }

    /** Advances the sequence with a name, and returns its new value. */
    default long nextValue(String sequence, Cancellation cancellation) {
        return sequences().nextValue(sequence, cancellation);
    }

    /** Returns the current privileges of the session's current user. */
    default Authorizer authorizer() {
        return new Authorizer(Catalog.empty(), UserDef.BUILT_IN.id());
    }

    /** Returns whether the current user is the built-in administrator. Allocates nothing. */
    default boolean isBuiltInUser() {
        return true;
    }

    /** Returns the user that is current when SET ROLE is not in effect. */
    default UserDef sessionUser() {
        return UserDef.BUILT_IN;
    }

    /** Waits until a leader knows that it has not been replaced, or throws NO_QUORUM. */
    default void confirmLeader(Cancellation cancellation) {
        throw noSession();
    }

    default SessionLocks locks() {
        throw noSession();
    }

    /** Returns the session's own {@code lock_timeout}, or 0 if it has none. */
    default long lockTimeoutNanos() {
        return 0;
    }

    /**
     * Records a call that a restart of the statement would repeat.
     *
     * @param onlyGaps whether the repetition would only leave gaps in a sequence
     */
    default void onSideEffect(boolean onlyGaps) {}

    /** Records that the transaction reads a system view. */
    default void onCatalogRead() {}

    /** Reports that a result depends on the rows of a table, although the statement does not scan it. */
    default void onTableRead(long tableId) {}

    /** Reports a view or routine that the transaction uses, or will use after another lookup. A migration locks it. */
    default void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {}

    /** Reports the parts of the names that a running routine has resolved. A migration watches their meanings. */
    default void onLookup(List<String> names) {}

    /** Reports a warning to the client. */
    default void warn(String message) {
        notice(new Notice(Notice.Severity.WARNING, message));
    }

    /** Returns the cluster. Throws OBJECT_NOT_IN_STATE if the database is not replicated. */
    default Cluster cluster() {
        throw noSession();
    }

    default Env env() {
        return database().env();
    }

    /** Returns the generator behind {@code random}. */
    default Random random() {
        throw noSession();
    }

    /** Makes the following values of {@link #random} repeatable. */
    default void setSeed(long seed) {
        throw noSession();
    }

    /** Returns whether {@link #setSeed} has been called. */
    default boolean isSeeded() {
        return false;
    }

    /** Returns a random UUID, which is the same one when a migration replays the statement. */
    default UUID randomUuid(Entropy entropy) {
        return entropy.nextUuid();
    }

    /** Returns the current time in epoch microseconds, adjusted to be greater than the previous result. */
    default long ascendingMicros() {
        throw noSession();
    }

    private static TarnException noSession() {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, "volatile functions are not supported in this context");
    }

    /** Returns whether the transaction is an online migration. */
    default boolean isMigrating() {
        return false;
    }

    default StoredTimes storedTimes() {
        return StoredTimes.NONE;
    }

    /** Reports that a function is about to take or release an advisory lock. */
    default void beforeAdvisoryLock(SessionLocks.Scope scope) {}
}
