package org.tarndb.planner.prepare;

import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.NormalizedStatement;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.ParsedSql;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.txn.view.ReadView;

/**
 * A plan cache entry: a statement's syntax tree and its most recent plan.
 *
 * <p>Thread-safe and shared by all sessions. Two threads that find a stale plan may both replan; either result is
 * valid.
 */
public final class ParsedStatement {
    private final String sql;
    private final SearchPath path;
    private final ParsedSql syntax;
    private final List<@Nullable ColumnDef> parameterTypes;
    private final @Nullable Variables variables;
    private final boolean isCursor;
    private final SessionLiterals literals;
    private volatile @Nullable ParsedStatement forCursor;

    /** The cached plan. The reference is soft because the cache weighs only the text, but a plan retains a catalog. */
    private volatile @Nullable SoftReference<PlannedStatement> cachedPlan;

    /** The entry that holds this statement's portable plan for all forks of a template, or null. */
    private volatile @Nullable ParsedStatement shared;

    private volatile @Nullable Boolean readsReplicatedData;

    /** The result of {@link #normalized}, once computed. */
    private volatile @Nullable NormalizedStatement normalized;

    /** The statement from which {@link #withSql} has made this one, or null. */
    private @Nullable ParsedStatement shape;

    /** Creates an entry whose unqualified names resolve in {@code path}. */
    public ParsedStatement(String sql, SearchPath path, ParsedSql syntax) {
        this(sql, path, syntax, List.of(), null, false, new SessionLiterals(false));
    }

    private ParsedStatement(
            String sql,
            SearchPath path,
            ParsedSql syntax,
            List<@Nullable ColumnDef> parameterTypes,
            @Nullable Variables variables,
            boolean isCursor,
            SessionLiterals literals) {
        this.literals = literals;
        this.isCursor = isCursor;
        this.variables = variables;
        this.sql = sql;
        this.path = path;
        this.syntax = syntax;
        this.parameterTypes = Collections.unmodifiableList(parameterTypes);
    }

    /** Returns a copy, without a plan, that has explicit parameter types. */
    public ParsedStatement withParameterTypes(List<@Nullable ColumnDef> types) {
        return new ParsedStatement(sql, path, syntax, types, variables, false, new SessionLiterals(false));
    }

    /** Returns a copy, without a plan, for a routine that has some variables. */
    public ParsedStatement withVariables(Variables visible) {
        return new ParsedStatement(sql, path, syntax, List.of(), visible, false, new SessionLiterals(false));
    }

    /** Returns the variant of a query whose plan also returns the keys of its rows, for WHERE CURRENT OF. */
    public ParsedStatement forCursor() {
        ParsedStatement variant = forCursor;
        if (variant == null) {
            variant = new ParsedStatement(sql, path, syntax, parameterTypes, variables, true, literals);
            forCursor = variant;
        }
        return variant;
    }

    /** Returns a copy for one session, whose plans keep the values of {@link #literals}. It must not be cached. */
    public ParsedStatement withFixedLiterals(SessionLiterals kept) {
        return new ParsedStatement(sql, path, syntax, parameterTypes, variables, isCursor, kept);
    }

    public SessionLiterals literals() {
        return literals;
    }

    public boolean isCursor() {
        return isCursor;
    }

    public @Nullable Variables variables() {
        return variables;
    }

    /** Returns the explicit parameter types. The planner infers the elements that are null or missing. */
    public List<@Nullable ColumnDef> parameterTypes() {
        return parameterTypes;
    }

    /** Returns a copy that reports another text to monitoring views. The copy must not be cached. */
    public ParsedStatement withSql(String text) {
        ParsedStatement copy = new ParsedStatement(text, path, syntax, parameterTypes, variables, false, literals);
        copy.shape = this;
        return copy;
    }

    /** Returns the text without its constants, which is the same for all statements that share a generic plan. */
    public NormalizedStatement normalized() {
        ParsedStatement owner = shape == null ? this : shape;
        NormalizedStatement result = owner.normalized;
        if (result == null) {
            result = NormalizedStatement.of(sql);
            owner.normalized = result;
        }
        return result;
    }

    /** Returns false for a query whose result does not depend on the other nodes of a cluster. */
    public boolean readsReplicatedData() {
        Boolean result = readsReplicatedData;
        if (result == null) {
            result = !(statement() instanceof Query)
                    || mentionsData(false)
                    || parameterTypes.stream()
                            .anyMatch(type ->
                                    type != null && !type.typeAddresses().isEmpty());
            readsReplicatedData = result;
        }
        return result;
    }

    /** Returns whether a query reveals and changes nothing but the state of the session and of the cluster. */
    public boolean isClusterStatus() {
        return !readsReplicatedData() && !mentionsData(true);
    }

    public String sql() {
        return sql;
    }

    public SearchPath path() {
        return path;
    }

    public Statement statement() {
        return syntax.statement();
    }

    public int parameterCount() {
        return syntax.parameterCount();
    }

    /** Returns a copy without a plan. */
    ParsedStatement copy() {
        return new ParsedStatement(sql, path, syntax, parameterTypes, variables, isCursor, new SessionLiterals(false));
    }

    void shareWith(ParsedStatement entry) {
        shared = entry;
    }

    /** Returns a cached plan that is valid for this execution, or else null. */
    @SuppressWarnings("ReferenceEquality") // The identity check only avoids an allocation.
    public @Nullable PlannedStatement planFor(ReadView view, StatementContext context) {
        PlannedStatement cached = cachedPlan();
        PlannedStatement planned = cached == null ? null : cached.reuseFor(view, context);
        ParsedStatement entry = shared;
        if (planned == null && entry != null) {
            planned = entry.planFor(view, context);
        }
        if (planned != null && planned != cached) {
            cachedPlan = new SoftReference<>(planned);
        }
        return planned;
    }

    /** Makes a variant of the cached plan the first one that later executions try. */
    @SuppressWarnings("ReferenceEquality") // The identity check only avoids an allocation.
    public void preferVariant(PlannedStatement variant) {
        PlannedStatement cached = cachedPlan();
        if (cached != null && cached != variant && cached.variants() == variant.variants()) {
            cachedPlan = new SoftReference<>(variant);
        }
    }

    public void setPlan(PlannedStatement planned) {
        cachedPlan = new SoftReference<>(planned);
        ParsedStatement entry = shared;
        if (entry != null && planned.isPortable()) {
            entry.setPlan(planned);
        }
    }

    private @Nullable PlannedStatement cachedPlan() {
        SoftReference<PlannedStatement> reference = cachedPlan;
        return reference == null ? null : reference.get();
    }

    /**
     * Returns whether a query's syntax tree reads more than this node's monitoring views, which need no quorum.
     *
     * @param ofNode whether the node's own views, and the functions that administer it, count too
     */
    private boolean mentionsData(boolean ofNode) {
        return SqlPrinter.find(Node.class, statement()).stream().anyMatch(part -> isData(part, ofNode));
    }

    private static boolean isData(Node part, boolean ofNode) {
        if (part instanceof NamedTable table) {
            String name = table.name().toString();
            return !name.startsWith("information_schema.tarn_" + (ofNode ? "cluster" : ""))
                    || name.endsWith(".tarn_migrations");
        }
        if (part instanceof FunctionCall call) {
            String name = call.name().toString();
            return BuiltinFunctions.mayReadDatabase(name.replaceFirst("^pg_catalog\\.", ""))
                    || (ofNode
                            && Stream.of("pg_stat", "pg_cancel", "pg_terminate", "pg_notify", "tarn_cluster")
                                    .anyMatch(prefix -> name.startsWith(prefix) || name.contains("." + prefix)));
        }
        return part instanceof ModifyingQuery
                || (part instanceof TypeName type && !BuiltinTypes.hasName(type.builtinName()));
    }
}
