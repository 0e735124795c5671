package org.tarndb.planner.upgrade;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.AggregateBinder;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RoutineBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.query.PlanContext;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.StoredForms;
import org.tarndb.planner.constraint.TriggerConditions;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SqlReference;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;

/**
 * The conversion of plain SQL text to SQL that refers to objects by ID. It depends only on the catalog and assigns no
 * IDs, so every node and every restore gets the same definitions. SQL that has references is kept. Not thread-safe.
 */
final class Rebinder {

    private final DatabaseVersion version;
    private final Catalog catalog;

    /** The results by plain SQL. Equal text with equal dependencies has the same result within one object. */
    private final Map<StoredSql, StoredSql> bound = new HashMap<>();

    private final Supplier<InformationSchema> systemViews = Suppliers.memoize(() -> new InformationSchema(null));
    private boolean readsSnapshot;

    Rebinder(DatabaseVersion version) {
        this.version = version;
        this.catalog = version.catalog();
    }

    /** Returns an object with its SQL bound. Throws FILE_FORMAT_UNKNOWN if this version rejects some of it. */
    SchemaObject bind(SchemaObject object) {
        bound.clear();
        if (object.name().isTemporary()) {
            return object; // It is dropped before any session can use it.
        }
        try {
            if (object instanceof DomainDef domain) {
                bindColumn(domain.value(), domain);
                for (CheckDef check : domain.checks()) {
                    bindCheck(check, domain, null, context -> DomainBinder.binder(domain, context));
                }
            } else if (object instanceof RoutineDef routine) {
                bindRoutine(routine);
            } else if (object instanceof TableDef table) {
                bindRelation(table, table.triggers());
                for (CheckDef check : table.checks()) {
                    bindCheck(check, table, table, context -> binderOf(context, table));
                }
                return withBoundSql(
                        SchemaObject.class,
                        table.toBuilder()
                                .indexes(Lists.map(table.indexes(), index -> bindIndex(index, table)))
                                .build());
            } else if (object instanceof ViewDef view) {
                bindRelation(view, view.triggers());
            }
            return withBoundSql(SchemaObject.class, object);
        } catch (TarnException e) {
            throw cannotUpgrade(object.describe(), e);
        } catch (ParseException e) {
            throw cannotUpgrade(
                    object.describe(), new TarnException(ErrorCode.SYNTAX_ERROR, String.valueOf(e.getMessage()), e));
        }
    }

    /** Returns the error for a definition that this version rejects, or the cause if it is a lack of resources. */
    static TarnException cannotUpgrade(String subject, TarnException cause) {
        return ErrorCategory.of(cause) == ErrorCategory.ENVIRONMENT && cause.code() != ErrorCode.INTERNAL_ERROR
                ? cause
                : cause.wrap(
                                ErrorCode.FILE_FORMAT_UNKNOWN,
                                "could not upgrade " + subject + ": " + cause.primaryMessage())
                        .withHint("Add the database's extensions and SQL functions to the class path, or change that"
                                + " object with the version of Tarn that created the database, and run CHECKPOINT.");
    }

    /** Returns a copy of a stored value in which the SQL of the last {@link #bind} is replaced, at any depth. */
    <T> T withBoundSql(Class<T> type, T value) {
        return bound.isEmpty()
                ? value
                : RecordCodec.read(
                        FormerRecords.encode(type, value).substituting((in, declared, standard) -> {
                            Object read = standard.get();
                            return read instanceof StoredSql sql ? bound.getOrDefault(sql, sql) : read;
                        }),
                        type);
    }

    /** Returns a context that resolves names as catalog version 7 did in stored SQL. */
    static BindContext newContext(Catalog catalog) {
        // The path applies only to quoted bodies, which could name the functions of any extension.
        List<String> schemas =
                Lists.map(catalog.extensions(), extension -> extension.name().schema());
        return BindContext.of(catalog, new SearchPath(schemas, null));
    }

    static ExpressionBinder binderOf(BindContext context, @Nullable TableDef row) {
        return new ExpressionBinder(context, row == null ? new RowScope() : RowScope.of(row), "stored expressions");
    }

    private StoredSql convert(StoredSql sql, Function<BindContext, StoredSql> conversion) {
        if (sql.hasReferences()) {
            return sql;
        }
        BindContext context = newContext(catalog).withoutInlining();
        readsSnapshot = false;
        StoredSql result;
        try {
            result = context.inStoredSql(sql, () -> conversion.apply(context.withCompleteTree()));
        } catch (TarnException e) {
            if (!readsSnapshot) {
                throw e;
            }
            result = withRoutineIds(sql);
        }
        bound.put(sql, result);
        return result;
    }

    private StoredSql convertExpression(
            StoredSql sql, SchemaObject owner, @Nullable TableDef row, BiConsumer<BindContext, Expression> binder) {
        return convert(sql, context -> {
            Expression node = new SqlParser().parseExpression(sql.text());
            binder.accept(context, node);
            return StoredForms.ofExpression(node, owner.name(), row, context);
        });
    }

    private void bindColumn(ColumnDef column, SchemaObject owner) {
        TableDef row = column.isGenerated() ? (TableDef) owner : null;
        if (column.expression() != null) {
            convertExpression(
                    column.expression(),
                    owner,
                    row,
                    (context, node) -> binderOf(context, row).bindAssigned(node, column));
        }
    }

    private void bindCheck(
            CheckDef check,
            SchemaObject owner,
            @Nullable TableDef row,
            Function<BindContext, ExpressionBinder> binders) {
        if (!check.notNull() && !check.condition().equals(DomainDef.NOT_NULL)) {
            convertExpression(
                    check.condition(),
                    owner,
                    row,
                    (context, node) -> binders.apply(context).bindCondition(node));
        }
    }

    private void bindRelation(SchemaObject relation, List<TriggerDef> triggers) {
        relation.columns().forEach(column -> bindColumn(column, relation));
        for (TriggerDef trigger : triggers) {
            StoredSql sql = trigger.condition();
            if (sql != null) {
                convert(sql, context -> {
                    Expression node = new SqlParser().parseExpression(sql.text());
                    TriggerConditions.bind(node, relation, context);
                    return StoredForms.ofTriggerCondition(node, relation, context);
                });
            }
        }
        StoredSql query = relation.query();
        if (query != null) {
            convert(
                    query,
                    context -> StoredForms.ofQuery((Query) new SqlParser().parse(query.text()), planner(context)));
        }
    }

    private void bindRoutine(RoutineDef routine) {
        for (RoutineDef.Parameter parameter : routine.parameters()) {
            StoredSql sql = parameter.value().expression();
            if (sql != null) {
                convertExpression(
                        sql, routine, null, (context, node) -> RoutineBinder.bindDefault(parameter, node, context));
            }
        }
        StoredSql body = routine.body();
        if (routine.form() == RoutineDef.Form.STRING || body.hasReferences()) {
            return;
        }
        List<StoredSql> statements = new ArrayList<>();
        for (ScriptStatement statement : ScriptSplitter.split(body.text())) {
            statements.add(convert(new StoredSql(statement.text(), body.uses(), List.of()), context -> {
                context.setVariables(Variables.ofArguments(
                        routine.name().name(), Routine.of(routine).inputs()));
                return context.withPolymorphicTypes(
                        pseudo -> AggregateBinder.typeFor(pseudo, SqlType.INTEGER),
                        () -> StoredForms.ofStatement(
                                new SqlParser().parse(statement.text()), routine.form(), planner(context)));
            }));
        }
        bound.put(body, StoredSql.join(statements));
    }

    /**
     * Binds an index. If it calls routines, it gets a fill, which is pending during an online build. The fill always has
     * the index's ID, because nodes and restores that start from different checkpoints must accept the same later rows.
     */
    private IndexDef bindIndex(IndexDef index, TableDef table) {
        IndexShape shape = index.shape()
                .withExpressions(sql -> convertExpression(
                        sql,
                        table,
                        table,
                        (context, node) -> binderOf(context, table).bindOperand(node)));
        if (!shape.isComputed()) {
            return index;
        }
        List<StoredSql> keys = shape.columns().stream()
                .flatMap(part -> Stream.ofNullable(part.sql()))
                .toList();
        if (!shape.equals(index.shape())) {
            shape = shape.withUses(Stream.concat(
                            Stream.concat(keys.stream(), Stream.ofNullable(shape.condition()))
                                    .flatMap(sql -> sql.uses().stream()),
                            shape.uses().stream().filter(used -> used.kind() == ObjectKind.EXTENSION))
                    .toList());
        }
        if (shape.fill() != null) {
            List<ColumnDef> values = Lists.map(
                    keys,
                    sql -> new ColumnDef(
                            "value",
                            Collation.implicit(
                                    RowFills.bind(sql, table, catalog).type()),
                            true,
                            null));
            shape = shape.withFill(new IndexFill(
                    index.id(), values, settings(shape, table), !index.isActive(), TimeZones.rulesVersion()));
        }
        return index.withShape(shape);
    }

    /** Returns the settings for later builds. The indexed functions could depend on no other ones than these defaults. */
    private SortedMap<String, String> settings(IndexShape shape, TableDef table) {
        String path = Stream.concat(
                        Stream.concat(catalog.extensions().stream(), Stream.of(table)),
                        shape.uses().stream().flatMap(used -> Stream.ofNullable(catalog.object(used.id()))))
                .map(object -> Identifiers.quote(object.name().schema()))
                .distinct()
                .collect(Collectors.joining(", "));
        return new TreeMap<>(
                Map.of("search_path", path, "timezone", "UTC", "datestyle", "ISO, MDY", "intervalstyle", "postgres"));
    }

    private QueryPlanner planner(BindContext context) {
        ReadView view = VersionReadView.of(version);
        VersionResolver versions = new VersionResolver() {
            @Override
            public ReadView at(PointInTime point, ReadView current) {
                return current;
            }

            @Override
            public SnapshotTable tableSnapshot(SnapshotSource source) {
                readsSnapshot = true;
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "an upgrade cannot read table snapshots");
            }
        };
        return new QueryCompilation(
                context, new PlanContext(view, versions, systemViews, AccessPaths.ALL, PlanGuards.withoutValues(view)));
    }

    /** Converts only the calls in a query that cannot be bound, because the columns of a table snapshot are unknown. */
    private StoredSql withRoutineIds(StoredSql sql) {
        List<SqlReference> references = new ArrayList<>();
        String text = sql.text();
        List<String> tokens = Lists.map(Highlighter.highlight(text), span -> text.substring(span.start(), span.end()));
        StringBuilder template = new StringBuilder();
        for (int i = 0; i < tokens.size(); i++) {
            boolean isCall = i + 3 < tokens.size()
                    && tokens.get(i + 1).equals(".")
                    && tokens.get(i + 3).equals("(")
                    && (i == 0 || !tokens.get(i - 1).equals("."));
            RoutineDef routine = isCall ? calledBy(sql, String.join("", tokens.subList(i, i + 3))) : null;
            if (routine == null) {
                template.append(tokens.get(i));
            } else {
                references.add(new SqlReference.Name(
                        ObjectAddress.of(routine), true, false, routine.name().schema()));
                references.add(new SqlReference.Name(
                        ObjectAddress.of(routine), false, false, routine.name().name()));
                template.append(StoredSql.PLACEHOLDER + "." + StoredSql.PLACEHOLDER);
                i += 2;
            }
        }
        return new StoredSql(template.toString(), sql.uses(), references);
    }

    /** Returns the routine with a qualified name among those that some SQL uses, or null. */
    private @Nullable RoutineDef calledBy(StoredSql sql, String name) {
        List<String> parts = Identifiers.split(name, '.');
        List<RoutineDef> called = parts == null || parts.size() != 2
                ? List.of()
                : Lists.filter(
                        catalog.routines(new ObjectName(parts.get(0), parts.get(1))),
                        routine -> sql.uses().contains(ObjectAddress.of(routine)));
        if (called.size() > 1) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "a query of a table snapshot calls several overloads of " + name);
        }
        return called.isEmpty() ? null : called.get(0);
    }
}
