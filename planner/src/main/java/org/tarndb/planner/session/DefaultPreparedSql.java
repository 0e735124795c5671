package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.analyzer.dml.GeneratedKeyColumns;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.function.StatementStatistics;
import org.tarndb.planner.migration.HostStatement;
import org.tarndb.planner.migration.StatementTraits;
import org.tarndb.planner.prepare.ParameterTyping;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.UntypedPlan;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.Database;
import org.tarndb.txn.statement.RowTracker;

/**
 * A prepared statement that remembers its most recent plan, so that executing it again needs no cache lookup. Not
 * thread-safe.
 */
final class DefaultPreparedSql implements PreparedSql, HostStatement {
    private final StatementPreparer preparer;
    private ParsedStatement parsed;
    private final StatementKind kind;
    private PlannedStatement planned;
    /** The variant last used for parameter values that did not fit the inferred types, or null. */
    private @Nullable DefaultPreparedSql retyped;

    /** The types of those values. A second copy follows that has null for untyped values. */
    private List<@Nullable SqlType> retypedFor = List.of();

    /** The types that a {@link #retyped} variant declares, with null for those that it infers. */
    private List<@Nullable SqlType> declared = List.of();

    /** The statement with the inferred types. It differs from this one in a {@link #retyped} variant. */
    private DefaultPreparedSql origin = this;
    /** The parameters if a client relies on the parameter and result types of the first plan, and otherwise null. */
    private @Nullable FixedParameters fixed;

    /** Whether the result columns may change although the parameter types are fixed. */
    boolean resultTypeMayChange;
    /** The statement before its inferred parameter types were fixed, or null if it has none. */
    private @Nullable ParsedStatement inferredFrom;
    /** The latest plan for which that inference must still hold, or null if the types outlast DDL. */
    private @Nullable PlannedStatement inference;
    /** Whether the next execution must start from the SQL text, as after DISCARD PLANS. */
    private boolean needsReparse;
    /** The arguments of a generic plan, or null if the plan was created for this statement's own text. */
    private @Nullable Parameters literals;

    /** The statement that {@link #forCursor} has last planned, or null. */
    private @Nullable DefaultPreparedSql cursorTemplate;

    private @Nullable RowTracker tracker;
    private @Nullable StatementTraits traits;

    /** The counters of the latest execution, if {@link StatisticsRecorder} has found any. */
    StatementStatistics.@Nullable Counters statistics;

    /** Whether this is a part of another statement, and has no statistics of its own. */
    boolean isInternal;

    DefaultPreparedSql(StatementPreparer preparer, ParsedStatement parsed, PlannedStatement planned) {
        this.preparer = preparer;
        this.parsed = parsed;
        this.planned = planned;
        this.kind = kindOf(parsed.statement(), planned);
    }

    /** Creates a statement without parameters that passes its literals to a generic plan while that plan is valid. */
    static DefaultPreparedSql withGenericPlan(
            StatementPreparer preparer, ParsedStatement shape, PlannedStatement planned, Parameters literals) {
        DefaultPreparedSql prepared = new DefaultPreparedSql(preparer, shape, planned);
        prepared.literals = literals;
        return prepared;
    }

    /**
     * Prepares a statement whose parameter types do not depend on the values, and whose result type must not change.
     */
    static DefaultPreparedSql withFixedTypes(
            StatementPreparer preparer,
            ParsedStatement parsed,
            List<@Nullable ColumnDef> declared,
            Cancellation cancellation) {
        List<@Nullable ColumnDef> types = new ArrayList<>(declared);
        types.addAll(Collections.nCopies(Math.max(0, parsed.parameterCount() - types.size()), ParameterTypes.UNKNOWN));
        types.replaceAll(type -> Objects.requireNonNullElse(type, ParameterTypes.UNKNOWN));
        if (parsed.statement() instanceof CallProcedure) {
            // Unlike a function, a procedure takes arguments for its OUT parameters.
            Collections.replaceAll(types, ParameterTypes.VOID, ParameterTypes.UNKNOWN);
        }
        DefaultPreparedSql prepared = preparer.prepare(
                types.isEmpty() ? parsed : preparer.engine().withParameterTypes(parsed, types), cancellation);
        if (prepared.isStaleOnFollower(cancellation)) {
            prepared = preparer.prepare(prepared.parsed, cancellation);
        }
        FixedParameters fixed = FixedParameters.of(prepared, types.subList(0, declared.size()));
        ParsedStatement source = prepared.parsed;
        prepared.fixed = fixed;
        if (fixed.declarations().stream().anyMatch(type -> type.domain() != null)) {
            // Plan again with the inferred domains, so that assignments do not repeat the argument checks.
            prepared = preparer.prepare(prepared.withFixedParameters(prepared.parsed), cancellation);
            prepared.fixed = fixed;
        }
        prepared.inferredFrom = types.contains(ParameterTypes.UNKNOWN) ? source : null;
        return prepared;
    }

    /** Enables {@link #requireSameInference}. As in PostgreSQL, a named statement keeps its types instead. */
    void watchInference() {
        inference = planned;
    }

    /**
     * Throws SCHEMA_CHANGED if the arguments would now be read as other types, and could so have other values.
     * PostgreSQL prevents that by locking the tables at Parse.
     */
    void requireSameInference(Catalog catalog, Function<ParsedStatement, PlannedStatement> planner) {
        if (inferredFrom == null || inference == null || inference.isBoundTo(catalog)) {
            return;
        }
        List<SqlType> before = parameterTypes();
        PlannedStatement current = planner.apply(inferredFrom);
        List<SqlType> after = current.plan().parameterTypes();
        for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
            TypeKind from = before.get(i).baseType().kind();
            TypeKind to = after.get(i).baseType().kind();
            if (from != to
                    && !(from.isUnpaddedCharacter() && to.isUnpaddedCharacter())
                    && !(from.isInteger() && (to.isInteger() || to == TypeKind.DECIMAL))) {
                throw new TarnException(
                                ErrorCode.SCHEMA_CHANGED,
                                "type of parameter $" + (i + 1) + " changed after the statement was parsed")
                        .withHint("Retry the transaction.");
            }
        }
        inference = current;
    }

    /** Returns the statement with fixed types, as described for {@link #withFixedTypes}. */
    DefaultPreparedSql fixTypes(Cancellation cancellation) {
        if (!parameterTypes().isEmpty()) {
            return withFixedTypes(preparer, parsed, List.of(), cancellation);
        }
        if (isStaleOnFollower(cancellation)) {
            replan(cancellation);
        }
        fixed = FixedParameters.of(this, List.of());
        return this;
    }

    /** Lets a follower catch up before the types of a query are fixed, and returns whether they may have changed. */
    private boolean isStaleOnFollower(Cancellation cancellation) {
        Database database = preparer.engine().database();
        if (!database.isReplicated()
                || database.isLeader()
                || !(planned.plan() instanceof QueryPlan)
                || !(parsed.readsReplicatedData() || privileges().callsRoutines())) {
            return false;
        }
        views().awaitCurrent(cancellation);
        return isStale();
    }

    @Nullable
    FixedParameters fixedParameters() {
        return fixed;
    }

    /** Returns the variant of a statement that declares the fixed parameters, so that a new plan infers no others. */
    private ParsedStatement withFixedParameters(ParsedStatement source) {
        if (fixed == null
                || fixed.declarations().isEmpty()
                || fixed.declarations().equals(source.parameterTypes())) {
            return source;
        }
        ParsedStatement typed = preparer.engine().withParameterTypes(source, new ArrayList<>(fixed.declarations()));
        typed = source.isCursor() ? typed.forCursor() : typed;
        return source.literals().keepsValues() ? typed.withFixedLiterals(source.literals()) : typed;
    }

    /**
     * Gives the literals that depend on the clock or the session's settings their current values. See
     * {@link SessionLiterals#forgetIfChanged} for when they are read again.
     */
    void fixLiterals(Cancellation cancellation) {
        fixLiterals(new SessionLiterals(true), cancellation);
    }

    /** Fixes the literals, with the values that an earlier plan of the statement may have kept. */
    void fixLiterals(SessionLiterals kept, Cancellation cancellation) {
        if (parsed.literals().found()
                || planned.plan().parameterTypes().stream().anyMatch(SqlType::dependsOnZone)) {
            useCustomPlan(cancellation); // A generic plan reads such literals in each execution.
        }
        if (parsed.literals().found()) {
            parsed = withFixedParameters(parsed).withFixedLiterals(kept);
            planned = preparer.prepare(parsed, cancellation).planned;
        }
    }

    /** Uses the values that another statement keeps for its literals, unless they are out of date. */
    void shareLiterals(DefaultPreparedSql source, Cancellation cancellation) {
        source.forgetLiteralsIfChanged(views().view().catalog());
        if (source.parsed.literals().keepsValues()
                && !source.needsReparse
                && source.parsed.path().equals(parsed.path())) {
            fixLiterals(source.parsed.literals(), cancellation);
        }
    }

    private void forgetLiteralsIfChanged(Catalog catalog) {
        if (parsed.literals().forgetIfChanged(catalog, parsed.path())) {
            parsed = parsed.withFixedLiterals(parsed.literals()); // A rollback would make the old plan valid again.
        }
    }

    /** Makes the next execution read the fixed literals again. */
    void discardLiterals() {
        needsReparse |= parsed.literals().keepsValues();
    }

    /** Returns the statement for one cursor, which returns {@link CursorKeys} if its query can have any. */
    DefaultPreparedSql forCursor(Cancellation cancellation) {
        followSearchPath(cancellation);
        if (CursorKeys.selectOf(parsed.statement()) == null
                || !isTyped()
                || preparer.transaction().commitsEachStatement()) {
            return this;
        }
        ParsedStatement variant = withFixedParameters(parsed).forCursor();
        DefaultPreparedSql template = cursorTemplate;
        if (template == null || template.parsed != variant || !preparer.canUse(template.planned)) {
            template = preparer.prepare(variant, cancellation);
            cursorTemplate = template;
        }
        DefaultPreparedSql cursor = new DefaultPreparedSql(preparer, variant, template.planned);
        cursor.fixed = fixed;
        cursor.tracker = preparer.transaction().current().trackRows();
        return cursor;
    }

    /** Returns the tracker of the rows, if {@link #forCursor} has created this statement. */
    @Nullable
    RowTracker tracker() {
        return tracker;
    }

    /** Returns the privileges that the statement needs. Those of an untyped statement are known once it has run. */
    RequiredPrivileges privileges() {
        return typed().privileges();
    }

    @Override
    public boolean hasEffects() {
        return typed().plan().hasEffects();
    }

    @Override
    public boolean isSelect() {
        return parsed.statement() instanceof Query && !(typed().plan() instanceof LockingPlan plan && plan.writes());
    }

    /** Resolves the untyped values, and returns whether the current plan can be used for all values. */
    private boolean bind(Parameters values) {
        List<SqlType> types = parameterTypes();
        values.resolve(types);
        return fixed != null || parsed.variables() != null || (isTyped() && ParameterTyping.fits(types, values));
    }

    private PlannedStatement typed() {
        return retyped == null || isTyped() ? planned : retyped.planned;
    }

    private static StatementKind kindOf(Statement statement, PlannedStatement planned) {
        if (planned.plan() instanceof UntypedPlan untyped) {
            return untyped.kind();
        }
        if (statement instanceof Query || !planned.plan().columns().isEmpty()) {
            return StatementKind.QUERY;
        }
        boolean dml = planned.plan() instanceof DmlPlan || planned.plan() instanceof ExportPlan;
        return dml ? StatementKind.DML : StatementKind.COMMAND;
    }

    /**
     * Returns this statement, or its variant for the types of some values. If those types are invalid, this statement
     * converts the values instead.
     */
    DefaultPreparedSql forValues(Parameters values, Cancellation cancellation) {
        if (bind(values)) {
            return this;
        }
        if (hasStaleTypes(views().planningView(parsed).catalog())) {
            replan(cancellation);
        }
        return bind(values) ? this : variantFor(values, typed -> preparer.prepare(typed, cancellation).planned);
    }

    /** Returns whether the parameter types depend on the values, and were inferred from another catalog. */
    boolean hasStaleTypes(Catalog catalog) {
        return (origin != this || planned.catalog() != catalog)
                && !(origin.planned.isBoundTo(catalog) && planned.isBoundTo(catalog))
                && !parameterTypes().isEmpty()
                && fixed == null
                && parsed.variables() == null
                && !parsed.isCursor()
                && (origin.needsReparse || origin.parsed.parameterTypes().isEmpty());
    }

    /** Switches a running statement to the plan that a newly prepared one would use for the values. */
    void retype(Parameters values, Function<ParsedStatement, PlannedStatement> planner, Cancellation cancellation) {
        ParsedStatement source = preparer.engine().parse(sql(), parsed.path(), cancellation);
        DefaultPreparedSql inferred = new DefaultPreparedSql(preparer, source, planner.apply(source));
        if (values.isBatch() && !inferred.parameterTypes().equals(parameterTypes())) {
            throw new TarnException(ErrorCode.DATATYPE_MISMATCH, "parameter types have changed during the batch");
        }
        DefaultPreparedSql chosen = inferred.bind(values) ? inferred : inferred.variantFor(values, planner);
        origin.setPlanned(source, inferred.planned);
        origin.retypedFor = List.of();
        setPlanned(chosen.parsed, chosen.planned);
        needsReparse = chosen != inferred;
    }

    private DefaultPreparedSql variantFor(Parameters values, Function<ParsedStatement, PlannedStatement> planner) {
        List<@Nullable SqlType> types = ParameterTyping.typesOf(parameterTypes(), values);
        List<@Nullable SqlType> key = new ArrayList<>(types);
        key.addAll(ParameterTyping.withoutUntyped(types, values));
        if (!isTyped()) {
            if (retyped == null || !retypedFor.equals(key)) {
                retyped = declareFewest(types, values, planner);
                retypedFor = key;
            }
            return retyped.bind(values) ? retyped : retyped.variantFor(values, planner);
        }
        if (retyped == null || !retypedFor.equals(key)) {
            DefaultPreparedSql variant = tryTypes(types, values, planner);
            List<@Nullable SqlType> others = ParameterTyping.withoutStrings(types);
            if (variant == null && !others.equals(types)) {
                variant = tryTypes(others, values, planner);
            }
            retyped = Objects.requireNonNullElse(variant, this);
            retypedFor = key;
        }
        values.resolve(retyped.parameterTypes()); // One parameter's type can determine another's.
        return retyped;
    }

    /**
     * Plans a statement that needs declared parameter types. It declares as few as possible, so that the meaning of a
     * value does not depend on the rest of the statement.
     */
    private DefaultPreparedSql declareFewest(
            List<@Nullable SqlType> types, Parameters values, Function<ParsedStatement, PlannedStatement> planner) {
        List<@Nullable SqlType> all = ParameterTyping.declaredTypes(values);
        for (List<@Nullable SqlType> attempt : new LinkedHashSet<>(List.of(
                ParameterTyping.withoutUntyped(types, values),
                ParameterTyping.withoutUntyped(all, values),
                types,
                all))) {
            DefaultPreparedSql variant = tryTypes(attempt, values, planner);
            if (variant != null) {
                return variant;
            }
        }
        return withTypes(all, planner); // Throws the error.
    }

    /**
     * Plans for some types, or returns null if they are invalid. An untyped timestamp is both an instant and a local time
     * in its own zone. It gets the type that the statement does not convert to the other, which would shift it.
     */
    private @Nullable DefaultPreparedSql tryTypes(
            List<@Nullable SqlType> types, Parameters values, Function<ParsedStatement, PlannedStatement> planner) {
        DefaultPreparedSql asInstants = tryTypes(types, planner);
        List<@Nullable SqlType> localTypes = ParameterTyping.withLocalTimestamps(types, values);
        if (localTypes.equals(types)
                || (asInstants != null && asInstants.planned.zoneConversions().isEmpty())) {
            return asInstants;
        }
        DefaultPreparedSql asLocal = tryTypes(localTypes, planner);
        if (asLocal == null || (asInstants != null && asInstants.convertsNoMoreThan(asLocal))) {
            return asInstants;
        }
        if (asInstants == null || asLocal.convertsNoMoreThan(asInstants)) {
            return asLocal;
        }
        throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "could not determine whether timestamp parameters are with or without time zone")
                .withHint("Write ?::timestamptz or ?::timestamp, or pass java.time values.");
    }

    private boolean convertsNoMoreThan(DefaultPreparedSql other) {
        return Set.copyOf(other.planned.zoneConversions()).containsAll(planned.zoneConversions());
    }

    private @Nullable DefaultPreparedSql tryTypes(
            List<@Nullable SqlType> types, Function<ParsedStatement, PlannedStatement> planner) {
        try {
            return withTypes(types, planner);
        } catch (TarnException e) {
            if (!ParameterTyping.isTypeError(e)) {
                throw e;
            }
            return null;
        }
    }

    private DefaultPreparedSql withTypes(
            List<@Nullable SqlType> types, Function<ParsedStatement, PlannedStatement> planner) {
        List<@Nullable SqlType> merged = new ArrayList<>(types);
        for (int i = 0; i < declared.size(); i++) {
            merged.set(i, types.get(i) != null ? types.get(i) : declared.get(i));
        }
        ParsedStatement typed = preparer.engine().withParameterTypes(parsed, ParameterTypes.declarations(merged));
        DefaultPreparedSql variant = new DefaultPreparedSql(preparer, typed, planner.apply(typed));
        variant.origin = origin;
        variant.declared = merged;
        return variant;
    }

    @Override
    public void followSearchPath(Cancellation cancellation) {
        if (needsReparse || !Objects.equals(searchPath(), parsed.path())) {
            replan(cancellation);
        }
    }

    /** Returns whether the statement's names may now denote other objects. */
    boolean isStale() {
        return !planned.isBoundTo(views().planningView(parsed).catalog())
                || !searchPath().equals(parsed.path());
    }

    void replan(Cancellation cancellation) {
        requireSameInference(
                views().planningView(parsed).catalog(), source -> preparer.prepare(source, cancellation).planned);
        boolean keepsLiterals = parsed.literals().keepsValues();
        if (keepsLiterals && !needsReparse && searchPath().equals(parsed.path())) {
            forgetLiteralsIfChanged(views().planningView(parsed).catalog());
            setPlanned(parsed, preparer.prepare(parsed, cancellation).planned);
            return;
        }
        ParsedStatement reparsed = preparer.engine().parse(sql(), searchPath(), parsed.variables(), cancellation);
        if (fixed != null) {
            fixed.requireTypes(views().planningView(parsed).catalog());
        }
        DefaultPreparedSql fresh = preparer.prepare(withFixedParameters(reparsed), cancellation);
        if (keepsLiterals) {
            fresh.fixLiterals(cancellation);
        }
        setPlanned(fresh.parsed, fresh.planned);
        retyped = null;
        needsReparse = false;
    }

    /** Returns false if the statement cannot be planned without the types of its parameter values. */
    boolean isTyped() {
        return !(planned.plan() instanceof UntypedPlan);
    }

    private SessionReadViews views() {
        return preparer.transaction().views();
    }

    private SearchPath searchPath() {
        return preparer.settings().searchPath();
    }

    StatementPreparer preparer() {
        return preparer;
    }

    @Override
    public StatementTraits traits() {
        if (traits == null || !traits.describes(planned)) {
            traits = new StatementTraits(parsed, planned);
        }
        return traits;
    }

    @Override
    public ParsedStatement parsed() {
        return parsed;
    }

    @Override
    public PlannedStatement planned() {
        return planned;
    }

    /** Returns the values of the plan's parameters, given those of the statement's parameters. */
    Parameters planArguments(Parameters values) {
        return literals == null ? values : literals;
    }

    /** Replaces a generic plan with a plan for the statement's own text. */
    void useCustomPlan(Cancellation cancellation) {
        if (literals != null) {
            replan(cancellation);
        }
    }

    /** Returns the statement to replan. Parses the original text if the literals were converted for a generic plan. */
    ParsedStatement parsedForReplanning(Catalog catalog, Cancellation cancellation) {
        forgetLiteralsIfChanged(catalog);
        return literals == null
                ? withFixedParameters(parsed)
                : preparer.engine().parse(sql(), parsed.path(), cancellation);
    }

    void setPlanned(ParsedStatement source, PlannedStatement newer) {
        if (fixed != null && !resultTypeMayChange && !resultType(newer).equals(resultType(planned))) {
            throw new TarnException(ErrorCode.RESULT_TYPE_CHANGED, "cached plan must not change result type");
        }
        statistics = source.path().equals(parsed.path()) ? statistics : null;
        parsed = source;
        planned = newer;
        literals = null;
    }

    /** Compares the fields of two plans of a binary COPY. The COPY itself detects a wrong number of fields. */
    static void requireSameEncoding(PlannedStatement earlier, PlannedStatement current) {
        List<SqlType> before = earlier.plan().binaryInput();
        List<SqlType> after = current.plan().binaryInput();
        for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
            requireSameEncoding(before.get(i), after.get(i));
        }
    }

    /** Throws SCHEMA_CHANGED if binary COPY data for a column's earlier type would be misread as its current type. */
    static void requireSameEncoding(SqlType earlier, SqlType current) {
        if (TypeOids.of(earlier) != TypeOids.of(current)
                && !(earlier.kind().isUnpaddedCharacter() && current.kind().isUnpaddedCharacter())) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "column types changed before binary COPY could start")
                    .withHint("Retry the transaction, and look up the column types again.");
        }
    }

    /** Switches to another variant of the same plan. */
    void setVariant(PlannedStatement variant) {
        if (variant.plan() != planned.plan()) {
            planned = variant;
            parsed.preferVariant(variant);
        }
    }

    /** Returns what a client may have cached. It identifies a row type by its OID, whatever its fields. */
    private static List<List<Object>> resultType(PlannedStatement statement) {
        return statement.plan().columns().stream()
                .map(column -> List.<Object>of(
                        column.label(),
                        column.type().baseType().kind() != TypeKind.ROW ? column.type() : TypeOids.of(column.type())))
                .toList();
    }

    @Override
    public String sql() {
        return parsed.sql();
    }

    @Override
    public StatementKind kind() {
        return kind;
    }

    @Override
    public List<ResultColumn> columns() {
        List<ResultColumn> columns = planned.plan().columns();
        return parsed.isCursor()
                ? columns.stream().filter(column -> !CursorKeys.isKey(column)).toList()
                : columns;
    }

    @Override
    public List<SqlType> parameterTypes() {
        return literals == null ? planned.plan().parameterTypes() : List.of();
    }

    @Override
    public List<SqlType> parameterTargets() {
        List<SqlType> types = parameterTypes();
        return IntStream.range(0, types.size())
                .mapToObj(i -> {
                    ColumnDef target = planned.parameterTargets().getOrDefault(i, ParameterTypes.UNKNOWN);
                    return target.equals(ParameterTypes.UNKNOWN) ? types.get(i) : target.type();
                })
                .toList();
    }

    @Override
    public @Nullable String withReturning(@Nullable UnaryOperator<List<String>> chooser) {
        Statement body = parsed.statement() instanceof WithStatement with ? with.body() : parsed.statement();
        if (!(body instanceof DmlStatement dml)) {
            return null;
        }
        if (!dml.returning().isEmpty()) {
            return sql();
        }
        SchemaObject relation = new NameResolver(planned.catalog(), parsed.path()).requireRelation(dml.table());
        String qualifier = Identifiers.alwaysQuote(
                (dml.alias() == null ? dml.table().last() : dml.alias().name()).text());
        String text = sql().indexOf(';') < 0
                ? sql()
                : ScriptSplitter.split(sql()).get(0).text();
        if (chooser == null
                && GeneratedKeyColumns.of(relation, planned.catalog()).isEmpty()) {
            return null;
        }
        List<String> names = chooser == null
                ? List.of(GeneratedKeyColumns.WILDCARD)
                : chooser.apply(Lists.map(relation.columns(), ColumnDef::name));
        return text + "\nRETURNING "
                + String.join(", ", Lists.map(names, name -> qualifier + "." + Identifiers.alwaysQuote(name)));
    }

    @Override
    public @Nullable Parameters combine(List<Parameters> batch) {
        if (literals != null) {
            return null; // The arguments of the generic plan would replace the whole batch.
        }
        return !needsReparse
                        && planned.plan() instanceof TableModify modify
                        && modify.insertsIndependentRow()
                        && acceptsAll(batch)
                ? Parameters.ofBatch(batch)
                : null;
    }

    private boolean acceptsAll(List<Parameters> batch) {
        Parameters previous = null;
        for (Parameters entry : batch) {
            entry.resolve(parameterTypes());
            if ((previous == null || !entry.hasSameTypes(previous)) && !bind(entry)) {
                return false;
            }
            previous = entry;
        }
        return true;
    }
}
