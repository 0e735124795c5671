package org.tarndb.planner.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.error.ParseException;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.analyzer.query.PlanContext;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.deparse.Deparser;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.sequence.Sequences;

/** The implementation of {@link SessionCatalog}, with the state behind {@code currval}. Not thread-safe. */
final class DefaultSessionCatalog implements SessionCatalog {
    private static final int MAX_CACHED_NAMES = 1024;

    private final DefaultSession session;

    /** The latest values by sequence ID. */
    private final Map<Long, Long> currentValues = new HashMap<>();

    private long lastSequenceId;

    /** The sequences that {@link #resolver} has found, so that an insert does not parse a name for each row. */
    private final Map<String, SequenceDef> sequencesByName = new HashMap<>();

    private @Nullable NameResolver resolver;

    DefaultSessionCatalog(DefaultSession session) {
        this.session = session;
    }

    @Override
    public Catalog catalog() {
        return session.views().latestCatalog();
    }

    @Override
    public Catalog describedCatalog() {
        DatabaseVersion snapshot = readOnlySnapshot();
        return snapshot == null ? catalog() : snapshot.catalog();
    }

    private @Nullable DatabaseVersion readOnlySnapshot() {
        Transaction transaction = session.transaction().writing();
        return transaction != null && session.modes().readOnly() ? transaction.snapshot() : null;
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
        Catalog catalog = catalog();
        NameResolver names = resolver;
        if (names == null
                || names.catalog() != catalog
                || !names.path().equals(session.searchPath())
                || sequencesByName.size() > MAX_CACHED_NAMES) {
            names = new NameResolver(catalog, session.searchPath());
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
        return session.engine().database().sequences();
    }

    @Override
    public Definitions definitions(PgNames names) {
        return new Deparser(
                names,
                session.zone(),
                session.style(),
                () -> PlanContext.forAnalysis(session.engine().database().confirmed(), session.engine()::systemViews),
                Deparser.Purpose.DISPLAY);
    }

    /**
     * Prints the key columns in the detail of a unique violation as {@code pg_get_indexdef} does. Clients parse them.
     */
    TarnException printKeyColumns(TarnException error) {
        TarnException.Subject subject = error.subject();
        String detail = error.detail();
        if (subject == null || subject.schema() == null || subject.constraint() == null || detail == null) {
            return error;
        }
        PgObjects objects = describe(catalog());
        PgRelation index = objects.relation(new ObjectName(subject.schema(), subject.constraint()));
        if (index == null || index.index() == null) {
            return error;
        }
        Definitions definitions = definitions(
                new PgNames(objects, session.searchPath(), session.style().quotesAll()));
        StringJoiner stored = new StringJoiner(", ", "ey (", ")=");
        StringJoiner printed = new StringJoiner(", ", "ey (", ")=");
        List<IndexColumn> key = index.parts();
        for (int i = 0; i < key.size(); i++) {
            String expression = key.get(i).expression();
            stored.add(
                    expression != null
                            ? StoredSql.withoutIds(expression)
                            : index.table().columns().get(key.get(i).ordinal()).name());
            printed.add(index.indexColumn(i, definitions, true));
        }
        return error.withDetail(detail.replace(stored.toString(), printed.toString())); // "ey" matches "Key" and "key".
    }

    @Override
    public PgObjects describe(Catalog catalog) {
        SessionMigration migration = session.transaction().migration();
        if (migration != null) {
            migration.onLookup(null);
        }
        return session.engine().systemViews().describe(catalog);
    }

    @Override
    public @Nullable TarnException inputError(String text, String typeName, EvaluationContext context) {
        Expression parsed;
        try {
            parsed = new SqlParser().parseExpression("NULL::" + typeName);
        } catch (ParseException e) {
            parsed = null;
        }
        if (!(parsed instanceof Cast cast) || cast.operand() instanceof Cast) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "invalid type name \"" + typeName + "\"");
        }
        SessionInfo info = context.session();
        BindContext names = BindContext.of(catalog(), info.searchPath());
        ColumnDef column = TypeNames.declare(cast.type(), names.names());
        SqlType type = column.type();
        boolean isName = type.baseType().kind() == TypeKind.OID_ALIAS;
        try {
            Expr value = isName
                    ? names.coercer().coerce(new Literal(SqlType.UNKNOWN, text), type)
                    : new Literal(type, type.parse(text, info.zone(), info.style()));
            ExprCompiler.compile(DomainBinder.check(value, column, names)).value(context);
            return null;
        } catch (TarnException e) {
            // Other errors, such as a cancellation or an unsupported feature, say nothing about the input.
            boolean isAboutInput = e.code() == ErrorCode.UNDEFINED_SCHEMA
                    || ErrorCategory.of(e.sqlState())
                            .isOneOf(ErrorCategory.DATA, ErrorCategory.CONSTRAINT, ErrorCategory.STATEMENT);
            if (!isAboutInput || e.code() == ErrorCode.INSUFFICIENT_PRIVILEGE) {
                throw e;
            }
            return e;
        }
    }

    @Override
    public long nextValue(String name, Cancellation cancellation) {
        SequenceDef sequence = writable(name, "nextval", cancellation);
        if (!session.identity().isAdministrator()) {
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
        SequenceDef opened = session.transaction().open(sequence, SequenceAccess.DRAW, cancellation);
        SessionMigration migration = session.transaction().migration();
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
        SchemaObject sequence = name == null ? catalog().object(lastSequenceId) : sequence(name);
        if (sequence != null) {
            authorize(sequence, Privilege.USAGE, Privilege.SELECT);
        }
        if (sequence instanceof SequenceDef used && session.migrationInUse() != null) {
            // The statement that has drawn the value must not run again once the value has been seen.
            session.transaction()
                    .open(
                            used,
                            SequenceAccess.READ,
                            session.stack().currentContext().cancellation());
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
        Authorizer user = session.identity().authorizer();
        return user.catalog().object(sequenceId) instanceof SequenceDef sequence
                        && session.searchPath().canAccess(sequence.name().schema())
                        && Stream.of(alternatives).anyMatch(privilege -> user.has(sequence, privilege))
                ? position(sequence)
                : null;
    }

    @Override
    public SequencePosition position(String name) {
        SequenceDef sequence = sequence(name);
        session.identity().authorizer().require(sequence, Privilege.SELECT);
        return position(sequence);
    }

    private SequencePosition position(SequenceDef sequence) {
        DatabaseVersion snapshot = readOnlySnapshot();
        if (snapshot != null
                && snapshot.catalog().object(sequence.id()) instanceof SequenceDef old
                && old.counterId() != sequence.counterId()) {
            return Sequences.storedPosition(snapshot, old); // The visible rows predate a restart of the sequence.
        }
        // A rollback does not undo later draws, so a repetition of the statement could read another position.
        session.transaction().onSideEffect(false);
        session.beforeEffect(true);
        Cancellation cancellation = session.stack().currentContext().cancellation();
        return counters().position(session.transaction().open(sequence, SequenceAccess.READ, cancellation));
    }

    @Override
    public void setPosition(String name, SequencePosition position, Cancellation cancellation) {
        SequenceDef sequence = writable(name, "setval", cancellation);
        authorize(sequence, Privilege.UPDATE);
        SequenceDef opened = session.transaction().open(sequence, SequenceAccess.SET, cancellation);
        SessionMigration migration = session.migrationInUse();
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
        Authorizer user = session.identity().authorizer();
        if (Stream.of(alternatives).noneMatch(privilege -> user.has(sequence, privilege))) {
            throw Authorizer.denied(sequence);
        }
    }

    private SequenceDef writable(String name, String function, Cancellation cancellation) {
        SequenceDef sequence;
        do {
            sequence = sequence(name);
            if (session.readOnly() && !sequence.name().isTemporary()) {
                throw new TarnException(
                        ErrorCode.READ_ONLY_TRANSACTION,
                        "cannot execute " + function + "() in a read-only transaction");
            }
        } while (!session.transaction().relationLocks().lockSequence(sequence, cancellation));
        return sequence;
    }
}
