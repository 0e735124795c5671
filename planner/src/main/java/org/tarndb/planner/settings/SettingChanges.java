package org.tarndb.planner.settings;

import static org.tarndb.planner.settings.SessionSettings.DEFERRABLE;
import static org.tarndb.planner.settings.SessionSettings.isTransactionMode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The changes to a session's parameters that the end of a transaction or routine undoes. Not thread-safe. */
public final class SettingChanges {
    private static final int BYTES_PER_VALUE = 64;

    /**
     * The state of a parameter.
     *
     * @param assigned whether SET rather than a default has determined the value
     * @param user the user that the value names, who may be renamed later, or null
     */
    public record Saved(
            String value, boolean assigned, @Nullable UserDef user) {}

    /** The parameters that a transaction had changed at some point, and the values that SET LOCAL had hidden. */
    public record Snapshot(Map<String, Saved> values, Map<String, Saved> afterCommit) {
        static final Snapshot EMPTY = new Snapshot(Map.of(), Map.of());

        public long sizeBytes() {
            return Stream.concat(values.values().stream(), afterCommit.values().stream())
                    .mapToLong(saved -> (long) Character.BYTES * saved.value.length() + BYTES_PER_VALUE)
                    .sum();
        }
    }

    private final SessionSettings settings;

    /** The values to restore when the transaction rolls back. */
    private final Map<String, Saved> afterRollback = new HashMap<>();

    /** The values that SET LOCAL has hidden. */
    private final Map<String, Saved> afterCommit = new HashMap<>();

    /** The cached result of {@link #snapshot}, or null after a change. */
    private @Nullable Snapshot snapshot;

    SettingChanges(SessionSettings settings) {
        this.settings = settings;
    }

    /** Makes the current value of a parameter outlast the transaction. */
    void forget(String name) {
        afterRollback.remove(name);
        afterCommit.remove(name);
    }

    void invalidateSnapshot() {
        snapshot = null;
    }

    /** Executes SET, SET LOCAL or RESET. A rollback undoes the change, except for {@code autocommit} and durability. */
    public void setInTransaction(String name, @Nullable String value, boolean local) {
        if (name.equals("all") && value == null) {
            settings.resettable().forEach(other -> setInTransaction(other, null, false));
            return;
        }
        if (value != null
                && Set.of("transaction_isolation", "transaction_read_only").contains(name)) {
            settings.setTransactionMode(name, value);
            return;
        }
        if (local && isTransactionMode(name)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "SET LOCAL " + name + " is not supported")
                    .withHint("Use SET TRANSACTION.");
        }
        if (name.equals("role") || name.equals("session_authorization")) {
            settings.identity().requireNoDefiner(name);
        }
        settings.requireRoom(name, value);
        settings.require(name);
        if (settings.isEnforced(name, value)) {
            return;
        }
        Saved before = settings.save(name);
        Saved role = settings.save("role");
        settings.assign(name, value);
        remember(name, before, local || name.equals(DEFERRABLE));
        if (name.equals("session_authorization")) {
            remember("role", role, local);
            if (value == null) {
                settings.assign("role", null);
            }
        }
    }

    /** Runs an action with the SET clauses of a routine. A plain SET of the same parameter outlasts the action. */
    public <T extends @Nullable Object> T with(Map<String, String> values, Supplier<T> action) {
        List<Runnable> undo = new ArrayList<>(values.size());
        try {
            values.forEach((name, value) -> undo.add(0, override(name, value)));
            return action.get();
        } finally {
            undo.forEach(Runnable::run);
        }
    }

    private Runnable override(String name, String value) {
        if (isTransactionMode(name) || name.equals("session_authorization")) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "parameter \"" + name + "\" cannot be set for a routine");
        }
        settings.require(name);
        Saved before = settings.save(name);
        boolean wasHidden = afterCommit.containsKey(name);
        boolean wasChanged = afterRollback.containsKey(name);
        setInTransaction(name, value, true);
        return () -> {
            if (afterCommit.containsKey(name)) {
                settings.restore(Map.of(name, before));
                if (!wasHidden) {
                    afterCommit.remove(name);
                }
                if (!wasChanged) {
                    afterRollback.remove(name);
                }
            }
        };
    }

    /** Throws unless the current user may make a value the default of a parameter or, for null, remove the default. */
    public void checkDefault(String name, @Nullable String value) {
        if (SettingDefinitions.isPrivileged(name)) {
            settings.identity().authorizer().requireAdministrator("set parameter \"" + name + "\"");
        }
        if (value == null) {
            return;
        }
        if (Set.of(
                        "session_authorization",
                        "autocommit",
                        "transaction_isolation",
                        "transaction_read_only",
                        "transaction_durability")
                .contains(name)) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "parameter \"" + name + "\" cannot be set for a database or a role");
        }
        Snapshot before = snapshot();
        try {
            setInTransaction(name, value, false);
        } finally {
            rollbackTo(before);
        }
    }

    /** Records the value to restore when the transaction ends. */
    private void remember(String name, Saved before, boolean local) {
        if (local) {
            afterCommit.putIfAbsent(name, before);
        } else {
            afterCommit.remove(name);
        }
        if (!isTransactionMode(name)) {
            afterRollback.putIfAbsent(name, before);
        }
    }

    /** Returns the state that {@link #rollbackTo} restores. */
    public Snapshot snapshot() {
        if (afterRollback.isEmpty()) {
            return Snapshot.EMPTY;
        }
        if (snapshot == null) {
            Map<String, Saved> values = new HashMap<>(afterRollback);
            values.replaceAll((name, before) -> settings.save(name));
            snapshot = new Snapshot(values, Map.copyOf(afterCommit));
        }
        return snapshot;
    }

    /** Undoes the changes that the current transaction has made since a snapshot. */
    public void rollbackTo(Snapshot target) {
        if (!target.equals(snapshot())) {
            Map<String, Saved> values = new HashMap<>(afterRollback);
            values.replaceAll(target.values::getOrDefault);
            afterCommit.clear();
            afterCommit.putAll(target.afterCommit);
            afterCommit.keySet().retainAll(values.keySet());
            settings.restore(values);
        }
    }

    /** Returns an executor that runs an action with the current settings, later in this transaction. */
    public Consumer<Runnable> capture() {
        Snapshot values = snapshot();
        Consumer<Runnable> definitions = settings.captureDefinitions();
        return action -> runWith(values, () -> definitions.accept(action));
    }

    private void runWith(Snapshot earlier, Runnable action) {
        // The SET clause of a routine that has returned has left no trace.
        earlier.values.keySet().forEach(name -> afterRollback.computeIfAbsent(name, settings::save));
        snapshot = null;
        Snapshot current = snapshot();
        rollbackTo(earlier);
        try {
            action.run();
        } finally {
            rollbackTo(current);
        }
    }

    public void endTransaction(boolean committed) {
        if (!afterRollback.isEmpty()) {
            settings.restore(committed ? afterCommit : afterRollback);
            afterCommit.clear();
            afterRollback.clear();
        }
    }

    /** Restores all defaults, including those that RESET ALL keeps. */
    public void discardAll() {
        setInTransaction("all", null, false);
        List.of("session_authorization", "role", "transaction_durability").forEach(name -> settings.set(name, null));
    }
}
