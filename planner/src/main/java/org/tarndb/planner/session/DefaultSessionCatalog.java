package org.tarndb.planner.session;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.error.ParseException;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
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
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.undo.KeyCheck;
import org.tarndb.planner.undo.KeyHistory;
import org.tarndb.planner.undo.UndoScript;
import org.tarndb.planner.undo.UndoneMigration;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.Transaction;

/** The implementation of {@link SessionCatalog}. */
record DefaultSessionCatalog(SqlEngine engine, SessionTransaction transaction, SessionSettings settings)
        implements SessionCatalog {
    @Override
    public Catalog catalog() {
        return transaction.views().latestCatalog();
    }

    @Override
    public Catalog describedCatalog() {
        DatabaseVersion snapshot = transaction.views().readOnlySnapshot();
        return snapshot == null ? catalog() : snapshot.catalog();
    }

    @Override
    public PgObjects describe(Catalog catalog) {
        SessionMigration migration = transaction.migration();
        if (migration != null) {
            migration.onLookup(null);
        }
        return engine.systemViews().describe(catalog);
    }

    @Override
    public Definitions definitions(PgNames names) {
        return new Deparser(
                names,
                settings.info().zone(),
                settings.style(),
                () -> PlanContext.forAnalysis(engine.database().confirmed(), engine::systemViews),
                Deparser.Purpose.DISPLAY);
    }

    @Override
    public String undoScript(@Nullable Long migrationId, EvaluationContext context) {
        try (Pin pin = engine.database().stores().pin()) {
            return UndoScript.of(
                    UndoneMigration.find(engine.database(), migrationId), user(context), this, context.cancellation());
        }
    }

    private Authorizer user(EvaluationContext context) {
        return new Authorizer(
                catalog(), context.session().services().authorizer().userId());
    }

    @Override
    public void startUndo(long migrationId, List<String> objects, EvaluationContext context) {
        UndoneMigration undone = findAuthorized(migrationId, context);
        checkUntilCommit(
                List.of(migrationId),
                (version, cancellation) -> undone.requireLast(engine.database(), version.catalog()),
                context);
        undone.requireUnaltered(objects, transaction.views().sharedCatalog(), this);
        transaction.recorder().onUndo(migrationId);
    }

    @Override
    public void checkUndoKeys(long migrationId, String table, String rows, EvaluationContext context) {
        try (Pin pin = engine.database().stores().pin()) {
            UndoneMigration undone = UndoneMigration.find(engine.database(), migrationId);
            checkUntilCommit(
                    List.of(migrationId, table, rows),
                    KeyCheck.of(
                            undone,
                            table,
                            rows,
                            user(context),
                            kept -> keyHistory(undone, kept, context),
                            context.cancellation()),
                    context);
        }
    }

    @Override
    public List<byte[]> reusedKeys(long migrationId, String table, EvaluationContext context) {
        Transaction writing = transaction.writing();
        try (Pin pin = engine.database().stores().pin()) {
            UndoneMigration undone = UndoneMigration.find(engine.database(), migrationId);
            TableDef leaf = undone.readableLeaf(table, user(context));
            return keyHistory(undone, leaf, context)
                    .reusedKeys(
                            writing == null
                                    ? engine.database().confirmedVersion()
                                    : writing.migrations().migration().inputVersion(),
                            leaf);
        }
    }

    /** Creating a history can read whole tables. An undo's first check of a table does so, and not its last round. */
    private KeyHistory keyHistory(UndoneMigration undone, TableDef table, EvaluationContext context) {
        TableDef root = undone.point().after().rootOf(table);
        Supplier<KeyHistory> history = () -> new KeyHistory(undone, root, context.cancellation());
        SessionMigration migration = transaction.migration();
        return migration == null
                ? history.get()
                : migration.keep(List.of(undone.entry().id(), root.id()), KeyHistory.class, history);
    }

    private void checkUntilCommit(
            Object key, BiConsumer<DatabaseVersion, Cancellation> check, EvaluationContext context) {
        check.accept(engine.database().confirmedVersion(), context.cancellation());
        SessionMigration migration = transaction.migration();
        if (migration != null) {
            migration.addCheck(key, check);
        }
    }

    @Override
    public void verifyUndo(long migrationId, EvaluationContext context) {
        findAuthorized(migrationId, context).verify(transaction.views().sharedCatalog(), this);
    }

    /** Returns a migration that the user may undo, whatever the transaction has already changed. */
    private UndoneMigration findAuthorized(long migrationId, EvaluationContext context) {
        UndoneMigration undone = UndoneMigration.find(engine.database(), migrationId);
        UndoScript.authorize(
                undone,
                new Authorizer(
                        transaction.views().sharedCatalog(), user(context).userId()),
                this);
        return undone;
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
                new PgNames(objects, settings.searchPath(), settings.style().quotesAll()));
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
}
