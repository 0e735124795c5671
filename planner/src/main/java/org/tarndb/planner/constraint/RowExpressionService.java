package org.tarndb.planner.constraint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.StoredText;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.collect.LruCache;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.RowExpressionCompiler;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * The compiler for index expressions and predicates, which the storage module loads as a service. Thread-safe.
 *
 * <p>Results are cached by SQL text and column types, because each catalog change creates new table definitions that
 * request their expressions again under the commit latch. All columns are treated as nullable, so changing nullability
 * does not cause a recompilation of an index expression. Check constraints share the cache.
 */
public final class RowExpressionService implements RowExpressionCompiler {
    /** The maximum number of cached expressions, far above the number of indexes in a typical database. */
    private static final int CAPACITY = 4096;

    /** A cache key: the SQL text, and the names and types of the table columns that it references. */
    private record Key(
            String sql,
            List<ColumnDef> columns,
            List<TypeDef> definitions,
            @Nullable String locale,
            boolean isCheck) {}

    private static final LruCache<Key, CompiledRowExpression> COMPILED = new LruCache<>(CAPACITY, key -> 1);

    /** Creates the compiler. Called by {@link java.util.ServiceLoader}. */
    public RowExpressionService() {}

    @Override
    public String quote(String name) {
        return Identifiers.quote(name);
    }

    @Override
    public String withoutMarks(String sql) {
        return StoredText.withoutMarks(sql);
    }

    @Override
    public List<String> strings(String sql) {
        return StoredText.strings(sql);
    }

    @Override
    public RowExpression compile(TableDef table, String sql) {
        List<ColumnDef> columns = new ArrayList<>();
        List<Integer> ordinals = new ArrayList<>();
        for (String name : SyntaxCache.columnNames(sql)) {
            int ordinal = table.ordinalOf(name);
            if (ordinal >= 0) {
                ColumnDef column = table.columns().get(ordinal);
                columns.add(new ColumnDef(name, column.type(), true, null).withDomain(column.domain()));
                ordinals.add(ordinal);
            }
        }
        List<SqlType> used = columns.stream().map(ColumnDef::type).toList();
        CompiledRowExpression compiled =
                compileCached(table, new Key(sql, columns, TypeDef.usedBy(used), table.icuLocale(), false));
        return compiled.withColumns(Lists.map(compiled.columns(), ordinals::get));
    }

    /** Compiles a check constraint that calls no routine. It is cached if it reads only columns of built-in types. */
    static CompiledRowExpression compileCheck(TableDef table, String sql) {
        List<ColumnDef> columns = new ArrayList<>();
        List<Integer> ordinals = new ArrayList<>();
        for (String name : SyntaxCache.columnNames(sql)) {
            int ordinal = table.ordinalOf(name);
            ColumnDef column = ordinal < 0 ? null : table.columns().get(ordinal);
            if (column == null
                    || column.domain() != null
                    || !column.embeddedTypeIds().isEmpty()) {
                return bind(table, sql, true);
            }
            columns.add(column);
            ordinals.add(ordinal);
        }
        CompiledRowExpression compiled =
                compileCached(table, new Key(sql, columns, List.of(), table.icuLocale(), true));
        return compiled.withColumns(Lists.map(compiled.columns(), ordinals::get));
    }

    @Override
    public RowExpression compile(
            TableDef table, String sql, @Nullable ColumnDef assignedTo, JobDef.Environment environment) {
        EvaluationContext context = contextOf(environment, SessionServices.NONE);
        Expression node = SyntaxCache.expression(sql);
        if (assignedTo == null) {
            Expr condition = new RowExpressionBinder(table, "check constraint", sql).bindCheck();
            // Writers would compare their rows with the time at which the job started.
            requireReproducible(Exprs.input(condition) == Input.TIME_ZONE, sql);
            ColumnDef result = new ColumnDef("condition", SqlType.BOOLEAN, true, null);
            return new ColumnConversion(
                    table, condition, null, result, BindContext.of(Catalog.empty(), SearchPath.DEFAULT), context);
        }
        ColumnConversion conversion =
                ColumnConversion.bind(table, node, assignedTo, namesOf(table, environment), context);
        requireReproducible(conversion.isReproducible(), sql);
        return conversion;
    }

    @Override
    public OperatorClass operatorClass(IndexShape shape, int part, SqlType type) {
        return OperatorClasses.find(
                OperatorClasses.of(shape.uses()),
                shape.method(),
                shape.columns().get(part).operatorClass(),
                type);
    }

    @Override
    public VolatileDefault compileDefault(TableDef table, int ordinal, String sql, JobDef.Environment environment) {
        BindContext names = namesOf(table, environment);
        ColumnConversion conversion = ColumnConversion.bind(
                table, SyntaxCache.expression(sql), table.columns().get(ordinal), names, RowEvaluationContext.INSTANCE);
        byte[] anyRow =
                table.layout().encode(new @Nullable Object[table.columns().size()]);
        Map<String, SequenceDef> sequences = new HashMap<>();
        for (SequenceDef sequence : names.names().catalog().objects(SequenceDef.class)) {
            sequences.put(NameResolver.print(sequence.name()), sequence);
        }
        return (env, nextValue) -> conversion.evaluate(
                table.layout(), anyRow, contextOf(environment, new FillServices(env, sequences, nextValue)));
    }

    /** The services that replace a session for the functions of {@link Input#LEADER}. */
    private record FillServices(Env env, Map<String, SequenceDef> sequencesByName, ToLongFunction<SequenceDef> counters)
            implements SessionServices {
        @Override
        public long nextValue(String name, Cancellation cancellation) {
            return counters.applyAsLong(Objects.requireNonNull(sequencesByName.get(name)));
        }

        @Override
        public Random random() {
            return new Random(env.entropy().nextLong());
        }

        @Override
        public long ascendingMicros() {
            return DateTimes.toMicros(env.clock().now());
        }
    }

    private static EvaluationContext contextOf(JobDef.Environment environment, SessionServices services) {
        return new RowEvaluationContext(
                new SessionInfo(
                        "",
                        SearchPath.DEFAULT,
                        Catalog.SQL_NAME,
                        environment.zone(),
                        Objects.requireNonNullElse(environment.style(), TextStyle.DEFAULT),
                        services),
                DateTimes.toInstant(environment.nowMicros()));
    }

    private static BindContext namesOf(TableDef table, JobDef.Environment environment) {
        return BindContext.ofStoredSql(NameResolver.catalogOf(table, environment.objects()));
    }

    private static void requireReproducible(boolean reproducible, String sql) {
        if (!reproducible) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "the result of " + sql + " varies");
        }
    }

    /**
     * Compiles an expression over the key's columns. Compilation happens outside the cache's locks, so that it never
     * blocks a thread that holds the commit latch.
     */
    private static CompiledRowExpression compileCached(TableDef table, Key key) {
        CompiledRowExpression cached = COMPILED.get(key);
        if (cached == null) {
            cached = bind(tableOf(table, key), key.sql, key.isCheck);
            COMPILED.put(key, cached);
        }
        return cached;
    }

    private static CompiledRowExpression bind(TableDef table, String sql, boolean isCheck) {
        RowExpressionBinder binder =
                new RowExpressionBinder(table, isCheck ? "check constraint" : "index expression", sql);
        return CompiledRowExpression.of(isCheck ? binder.bindCheck() : binder.bind());
    }

    /** Creates a table definition that contains only the key's columns. */
    private static TableDef tableOf(TableDef table, Key key) {
        List<ColumnDef> columns = new ArrayList<>(key.columns);
        if (columns.isEmpty()) {
            columns.add(new ColumnDef("placeholder", SqlType.BOOLEAN, true, null));
        }
        return TableDef.builder(table.id(), table.name())
                .columns(columns)
                .icuLocale(key.locale)
                .build();
    }
}
