package org.tarndb.planner.session;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.function.SessionSequences;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.sequence.Sequences;

/** The implementation of {@link SessionSequences}, with the state behind {@code currval}. Not thread-safe. */
final class DefaultSessionSequences implements SessionSequences {
    private static final int MAX_CACHED_NAMES = 1024;

    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;
    private final Supplier<@Nullable SessionMigration> migrationInUse;

    /** The latest values by sequence ID. */
    private final Map<Long, Long> currentValues = new HashMap<>();

    private long lastSequenceId;

    /** The sequences that {@link #resolver} has found, so that an insert does not parse a name for each row. */
    private final Map<String, SequenceDef> sequencesByName = new HashMap<>();

    private @Nullable NameResolver resolver;

    DefaultSessionSequences(
            SessionTransaction transaction,
            SessionSettings settings,
            StatementStack stack,
            Supplier<@Nullable SessionMigration> migrationInUse) {
        this.transaction = transaction;
        this.settings = settings;
        this.stack = stack;
        this.migrationInUse = migrationInUse;
    }

    /** Sets the result of {@code currval}, or makes it undefined. */
    void setCurrentValue(long sequenceId, @Nullable Long value) {
        currentValues.compute(sequenceId, (id, old) -> value);
    }

    /** Returns an action that restores the results of {@code currval} for a sequence, and of {@code lastval}. */
    private Runnable mark(SequenceDef sequence) {
        Long value = currentValues.get(sequence.id());
        long lastId = lastSequenceId;
        return () -> {
            setCurrentValue(sequence.id(), value);
            lastSequenceId = lastId;
        };
    }

    /** Forgets the results of {@code currval} and {@code lastval}. */
    void discardSequenceValues() {
        currentValues.clear();
    }

    private NameResolver names() {
        Catalog catalog = transaction.views().latestCatalog();
        NameResolver names = resolver;
        if (names == null
                || names.catalog() != catalog
                || !names.path().equals(settings.searchPath())
                || sequencesByName.size() > MAX_CACHED_NAMES) {
            names = new NameResolver(catalog, settings.searchPath());
            resolver = names;
            sequencesByName.clear();
            currentValues.keySet().removeIf(id -> catalog.object(id) == null);
        }
        return names;
    }

    private SequenceDef sequence(String name) {
        NameResolver names = names();
        return sequencesByName.computeIfAbsent(name, text -> names.requireSequence(NameResolver.parse(text)));
    }

    private Sequences counters() {
        return transaction.database().sequences();
    }

    @Override
    public long nextValue(String name, Cancellation cancellation) {
        SequenceDef sequence = writable(name, "nextval", cancellation);
        if (!settings.identity().isAdministrator()) {
            authorize(sequence, Privilege.USAGE, Privilege.UPDATE);
        }
        return advance(sequence, cancellation);
    }

    @Override
    public long nextIdentity(String name, Cancellation cancellation) {
        return advance(writable(name, "nextval", cancellation), cancellation);
    }

    /** Advances a sequence without an effect on {@code currval} and {@code lastval}. */
    long drawUnnoticed(SequenceDef sequence, Cancellation cancellation) {
        Runnable restore = mark(sequence);
        long value = advance(sequence, cancellation);
        restore.run();
        return value;
    }

    private long advance(SequenceDef sequence, Cancellation cancellation) {
        SequenceDef opened = open(sequence, SequenceAccess.DRAW, cancellation);
        SessionMigration migration = transaction.migration();
        long value;
        if (migration == null) {
            value = counters().next(opened, cancellation);
        } else {
            migration.beforeDraw(opened, () -> mark(sequence));
            value = migration.draw(opened, () -> counters().next(opened, cancellation));
            if (migration.isRepairing()) {
                return value;
            }
        }
        currentValues.put(sequence.id(), value);
        lastSequenceId = sequence.id();
        return value;
    }

    @Override
    public long currentValue(@Nullable String name) {
        SchemaObject sequence =
                name == null ? transaction.views().latestCatalog().object(lastSequenceId) : sequence(name);
        if (sequence != null) {
            authorize(sequence, Privilege.USAGE, Privilege.SELECT);
        }
        SessionMigration migration = migrationInUse.get();
        if (sequence instanceof SequenceDef used && migration != null) {
            migration.beforeCurrentValue();
            // The statement that has drawn the value must not run again once the value has been seen.
            open(used, SequenceAccess.READ, stack.currentContext().cancellation());
        }
        Long value = sequence == null ? null : currentValues.get(sequence.id());
        if (value == null) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    (name == null ? "lastval" : "currval of sequence \"" + name + "\"")
                            + " is not yet defined in this session");
        }

        return value;
    }

    @Override
    public @Nullable SequencePosition readablePosition(long sequenceId, Privilege... alternatives) {
        Authorizer user = settings.identity().authorizer();
        return user.catalog().object(sequenceId) instanceof SequenceDef sequence
                        && settings.searchPath().canAccess(sequence.name().schema())
                        && Stream.of(alternatives).anyMatch(privilege -> user.has(sequence, privilege))
                ? position(sequence)
                : null;
    }

    @Override
    public SequencePosition position(String name) {
        SequenceDef sequence = sequence(name);
        settings.identity().authorizer().require(sequence, Privilege.SELECT);
        return position(sequence);
    }

    private SequencePosition position(SequenceDef sequence) {
        DatabaseVersion snapshot = transaction.views().readOnlySnapshot();
        if (snapshot != null
                && snapshot.catalog().object(sequence.id()) instanceof SequenceDef old
                && old.counterId() != sequence.counterId()) {
            return Sequences.storedPosition(snapshot, old); // The visible rows predate a restart of the sequence.
        }
        // A rollback does not undo later draws, so a repetition of the statement could read another position.
        transaction.onSideEffect(false);
        Cancellation cancellation = stack.currentContext().cancellation();
        SessionMigration migration = migrationInUse.get();
        if (migration != null) {
            migration.beforeEffect(true, cancellation);
        }
        return counters().position(open(sequence, SequenceAccess.READ, cancellation));
    }

    @Override
    public void setPosition(String name, SequencePosition position, Cancellation cancellation) {
        SequenceDef sequence = writable(name, "setval", cancellation);
        authorize(sequence, Privilege.UPDATE);
        SequenceDef opened = open(sequence, SequenceAccess.SET, cancellation);
        SessionMigration migration = migrationInUse.get();
        SequencePosition moved = migration == null
                ? position
                : migration.beforeSet(opened, position, () -> mark(sequence), cancellation);
        if (moved != null) {
            counters().set(opened, moved, cancellation);
        }
        if (position.called()) {
            currentValues.put(sequence.id(), position.value());
        }
    }

    /** Ignores the schema, which is checked where the name is bound or cast. */
    private void authorize(SchemaObject sequence, Privilege... alternatives) {
        Authorizer user = settings.identity().authorizer();
        if (Stream.of(alternatives).noneMatch(privilege -> user.has(sequence, privilege))) {
            throw Authorizer.denied(sequence);
        }
    }

    private SequenceDef writable(String name, String function, Cancellation cancellation) {
        SequenceDef sequence;
        do {
            sequence = sequence(name);
            if (transaction.modes().readOnly() && !sequence.name().isTemporary()) {
                throw new TarnException(
                        ErrorCode.READ_ONLY_TRANSACTION,
                        "cannot execute " + function + "() in a read-only transaction");
            }
        } while (!transaction.relationLocks().lockSequence(sequence, cancellation));
        return sequence;
    }

    /** See {@link org.tarndb.txn.MigrationRunner#open(SequenceDef, SequenceAccess, Cancellation)}. */
    private SequenceDef open(SequenceDef sequence, SequenceAccess access, Cancellation cancellation) {
        Transaction reader =
                transaction.commitsEachStatement() ? transaction.readingTransaction() : transaction.current();
        return reader == null ? sequence : reader.migrations().open(sequence, access, cancellation);
    }
}
