package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.CurrentOf;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowAddress;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.FunctionRegistry;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.type.TypeKind;

/** The state that all binders of one statement or stored expression share. Not thread-safe. */
public final class BindContext {
    /** The functions from whose arguments of type {@code "any"} PostgreSQL infers no parameter types. */
    private static final Set<String> UNTYPED_ARGUMENTS = Set.of(
            "concat",
            "concat_ws",
            "format",
            "count",
            "num_nulls",
            "num_nonnulls",
            "json_build_array",
            "json_build_object",
            "jsonb_build_array",
            "jsonb_build_object",
            "json_object_agg",
            "jsonb_object_agg",
            "pg_column_size",
            "pg_typeof");

    /** The maximum nesting of expressions, queries and joins. Every later phase recurses this deep. */
    public static final int MAX_DEPTH = 400;
    /** The maximum size of anything that the analyzer builds by copying, such as nested views. */
    public static final int MAX_EXPANSION = 50_000;

    /** The maximum width of a select list or a join. */
    public static final int MAX_COLUMNS = 10_000;

    private static final int MAX_INLINED_BODIES = 500;

    /** The prefix of the built-in functions that PostgreSQL keeps in {@code information_schema}. */
    private static final String HELPER_PREFIX = "_pg_";

    private final ParameterTypes parameters;
    private final boolean allowsParameters;
    private final Cancellation cancellation;
    private final Coercer coercer;
    private final PrivilegeCollector privileges;

    private final Map<NamedTable, WriteTarget> targets = new IdentityHashMap<>(1);
    private NameResolver names;
    private ResolvedTree tree = new ResolvedTree(null);
    private @Nullable EvaluationContext statement;
    private @Nullable PlanGuards guards;
    private @Nullable SessionLiterals literals;
    private @Nullable VariableBinder variables;

    private int depth;
    private ZoneConversions zoneConversions = new ZoneConversions(new HashSet<>());

    /** The search path and user of the statement, which apply to the bodies of functions even in stored SQL. */
    private SearchPath sessionPath;

    /** The test for the extensions that the current stored SQL may use, or null outside stored SQL. */
    private @Nullable Predicate<SchemaObject> storedUses;

    /** The context of the statement into which this one's function body is inlined, or this context. */
    private BindContext root = this;

    private final Set<Volatility> called = EnumSet.noneOf(Volatility.class);

    /** Whether the catalog has only the types of one expression, and lacks the extensions. */
    private boolean isPartial;

    private @Nullable Function<PseudoType, SqlType> polymorphicTypes;

    private int inlinedBodies;
    private List<Long> inlining = List.of();
    private int sideEffects;
    private boolean locksRows;
    private boolean stateful;
    private boolean isDefinition;
    private boolean hasOnlyStoredColumns;
    private Map<NamedTable, Expr> cursors = Map.of();
    private @Nullable Select cursorQuery;

    /** Creates a context. {@code parameters} is null if parameters are not allowed. */
    public BindContext(NameResolver names, @Nullable ParameterTypes parameters, Cancellation cancellation) {
        this(names, parameters, cancellation, new PrivilegeCollector());
    }

    /** Creates a context that reports the privileges that the statement requires. */
    public BindContext(
            NameResolver names,
            @Nullable ParameterTypes parameters,
            Cancellation cancellation,
            PrivilegeCollector privileges) {
        this.privileges = privileges;
        this.names = names;
        this.sessionPath = names.path();
        this.allowsParameters = parameters != null;
        this.parameters = parameters == null ? new ParameterTypes(List.of()) : parameters;
        this.cancellation = cancellation;
        this.coercer = new Coercer(this);
    }

    /** Creates the context for an expression that has no parameters. */
    public static BindContext of(Catalog catalog, SearchPath path) {
        return new BindContext(new NameResolver(catalog, path), null, Cancellation.never());
    }

    /** Creates the context for expressions that the catalog stores. See {@link #inStoredSql}. */
    public static BindContext ofStoredSql(Catalog catalog) {
        BindContext context = of(catalog, SearchPath.of(Catalog.DEFAULT_SCHEMA));
        context.sessionPath = SearchPath.of();
        context.storedUses = ExtensionDef.class::isInstance;
        return context;
    }

    /** Creates the context for a stored expression that can name only the types of some columns, and extensions. */
    public static BindContext ofTypes(List<ColumnDef> columns, TableDef table, String sql) {
        BindContext context = new BindContext(NameResolver.ofTypes(columns, table, sql), null, Cancellation.never());
        context.isPartial = true;
        return context;
    }

    /** Returns whether the catalog has only the objects that a table's constraint or index can name. */
    boolean isPartial() {
        return isPartial;
    }

    /** Returns whether a column reference may stand for an aggregate or a set, so that inlining must not drop it. */
    boolean hasVirtualColumns() {
        return root == this && !hasOnlyStoredColumns;
    }

    /** Makes the {@link #tree} complete, so that the SQL that is bound next can be stored or printed. */
    public BindContext withCompleteTree() {
        tree = new ResolvedTree(names.catalog());
        isDefinition = true;
        privileges.setSession(null);
        return this;
    }

    /** Returns whether the SQL, or that which uses it, has a complete tree. Its queries then never run. */
    public boolean isDefinition() {
        return isDefinition;
    }

    /** Treats the whole statement as stored SQL. Unlike {@link #inStoredSql}, it keeps the tree. */
    public BindContext forStoredSql() {
        names = names.forStoredSql();
        storedUses = ExtensionDef.class::isInstance;
        return this;
    }

    /** Declares that every column reference is a value of a table's row, so that inlining may drop it. */
    public BindContext withOnlyStoredColumns() {
        hasOnlyStoredColumns = true;
        return this;
    }

    /** Returns the overloads that a call can denote in stored SQL that an upgrade has not yet given references. */
    List<RoutineDef> routinesCalledByName(QualifiedName name) {
        List<String> parts = name.texts();
        return storedUses == null || parts.size() != 2
                ? List.of()
                : names.catalog().routines(new ObjectName(parts.get(0), parts.get(1))).stream()
                        .filter(storedUses)
                        .toList();
    }

    public BindContext withoutInlining() {
        inlinedBodies = MAX_INLINED_BODIES;
        return this;
    }

    private SearchPath pathOf(RoutineDef routine) {
        String path = routine.attributes().settings().get("search_path");
        List<String> schemas = path == null ? null : Identifiers.split(path, ',');
        return schemas == null ? sessionPath : sessionPath.withSchemas(schemas);
    }

    /**
     * Resolves names as the body of a new routine will: with its own search path, and with the routine in the catalog.
     */
    public void enterRoutine(RoutineDef routine) {
        sessionPath = pathOf(routine);
        if (routine.name().isTemporary()) {
            sessionPath = sessionPath.withTemporarySchema(routine.name().schema());
        }
        names = new NameResolver(
                names.catalog().withSchema(routine.name().schema()).withObject(routine), sessionPath);
    }

    public NameResolver names() {
        return names;
    }

    public ParameterTypes parameters() {
        return parameters;
    }

    /** Returns the tree of the SQL that is being bound. */
    public ResolvedTree tree() {
        return tree;
    }

    public PrivilegeCollector privileges() {
        return privileges;
    }

    /** Returns the policies that a reference to a table must apply, or null if there are none. */
    public @Nullable RowPolicies policiesOf(TableDef table, QueryPlanner planner) {
        List<PolicyDef> policies = privileges.policiesOf(table);
        if (policies == null) {
            return null;
        }
        Objects.requireNonNull(guards).hideRows();
        return new RowPolicies(table, policies, planner);
    }

    /** Records the use of a {@code security_barrier} view, which hides rows from everyone but its owner. */
    public void useBarrier(ViewDef view) {
        if (guards != null
                && statement != null
                && !statement.session().services().authorizer().owns(ObjectAddress.of(view))) {
            guards.hideRows();
        }
    }

    /** Returns the relation of each FROM item through which a statement finds the rows to modify. Modifiable. */
    public Map<NamedTable, WriteTarget> targets() {
        return targets;
    }

    /** Restricts the target of a statement to the current row of a cursor, whose name may be in a variable. */
    public void setCursor(NamedTable target, CurrentOf node) {
        OutputColumn variable =
                variables == null ? null : variables.find(List.of(node.cursor().text()));
        cursors = new IdentityHashMap<>(cursors);
        cursors.put(
                target,
                variable != null && variable.expr().type().kind() == TypeKind.REFCURSOR
                        ? variable.expr()
                        : new Literal(SqlType.TEXT, node.cursor().text()));
    }

    /** Returns the name of the cursor that selects the row of a FROM item, or null. */
    public @Nullable Expr cursorOf(NamedTable item) {
        return cursors.get(item);
    }

    /** Makes a SELECT return {@link CursorKeys}. */
    public void setCursorQuery(@Nullable Select select) {
        cursorQuery = select;
    }

    public boolean isCursor() {
        return cursorQuery != null;
    }

    @SuppressWarnings("ReferenceEquality") // A subquery can be equal.
    boolean isCursorQuery(Select select) {
        return select == cursorQuery;
    }

    public Coercer coercer() {
        return coercer;
    }

    public Cancellation cancellation() {
        return cancellation;
    }

    /** Returns the number of volatile calls and locking clauses that have been bound. */
    public int sideEffects() {
        return sideEffects;
    }

    /** Returns whether the statement has a locking clause at any level, or modifies rows in WITH. */
    public boolean locksRows() {
        return locksRows;
    }

    /** Returns whether the statement calls a function that may change state, and therefore must not run lazily. */
    public boolean isStateful() {
        return stateful;
    }

    /** Records a locking clause or a data-modifying statement in WITH. */
    public void recordLocking() {
        sideEffects++;
        locksRows = true;
    }

    /**
     * Analyzes SQL that is stored in the catalog, such as a view definition. Its names are resolved in the default
     * schema, and it has a {@link #tree} of its own.
     */
    public <T> T inStoredSql(Supplier<T> analysis) {
        return inStoredSql(ExtensionDef.class::isInstance, analysis);
    }

    /** Analyzes stored SQL whose operators ignore the extensions that it did not use when it was bound. */
    public <T> T inStoredSql(StoredSql sql, Supplier<T> analysis) {
        return inStoredSql(namedIn(sql), analysis);
    }

    /** Returns a test for the extensions and routines that stored SQL finds by name instead of by ID. */
    private static Predicate<SchemaObject> namedIn(StoredSql sql) {
        return object -> !(object instanceof RoutineDef && sql.hasReferences())
                && sql.uses().contains(ObjectAddress.of(object));
    }

    private <T> T inStoredSql(Predicate<SchemaObject> uses, Supplier<T> analysis) {
        Predicate<SchemaObject> outerUses = storedUses;
        storedUses = uses;
        NameResolver outerNames = names;
        ResolvedTree outerTree = tree;
        names = names.forStoredSql();
        tree = new ResolvedTree(null);
        try {
            return withVariables(null, analysis);
        } finally {
            names = outerNames;
            tree = outerTree;
            storedUses = outerUses;
        }
    }

    /** Sets the variables of the routine that contains the statement, or null if there is none. */
    public void setVariables(@Nullable Variables visible) {
        variables = visible == null ? null : new VariableBinder(visible, this);
        StoredSql body = visible == null ? null : visible.body();
        if (body != null) {
            storedUses = namedIn(body);
        }
    }

    /** Analyzes SQL that sees other variables than the statement, or none. */
    public <T> T withVariables(@Nullable Variables visible, Supplier<T> analysis) {
        VariableBinder outer = variables;
        setVariables(visible);
        try {
            return analysis.get();
        } finally {
            variables = outer;
        }
    }

    @Nullable
    VariableBinder variables() {
        return variables;
    }

    public boolean isInRoutine() {
        return variables != null;
    }

    /** Returns the transition table that a name denotes, or null. */
    public Variables.@Nullable Table transitionTable(QualifiedName name) {
        return variables == null || !name.isSimple()
                ? null
                : variables.variables().tables().get(name.last().text());
    }

    /** Returns whether stored SQL is being analyzed, in which an unqualified function is always built in. */
    public boolean isStoredSql() {
        return storedUses != null;
    }

    /** Returns whether the SQL has already been checked for USAGE on the schemas that its literals name. */
    boolean hasCheckedNames() {
        return isStoredSql() || isPartial;
    }

    /** Records a name in a literal, and requires USAGE on its schema, both now and in each execution. */
    void requireSchemaUsage(String name) {
        List<String> parts = Identifiers.split(name, '.');
        recordName(parts == null ? List.of() : parts);
        if (parts != null && parts.size() > 1) {
            names.path().requireUsage(parts, names.catalog());
            root.privileges.addSchema(names.path().expand(parts.get(parts.size() - 2)));
        }
    }

    /** Records a lookup, so that a migration can tell whether another transaction has changed the name's meaning. */
    void recordName(List<String> parts) {
        root.privileges.addName(parts);
    }

    /** Records a call that runs nested statements. They may write even below a stable function, so it is not lazy. */
    public void recordCall(Routine routine) {
        sideEffects += routine.isReadOnly() ? 0 : 1;
        root.called.add(routine.definition().volatility());
        stateful = true;
    }

    /** Returns whether the statement calls a stored function of some volatility that has not been inlined. */
    public boolean calls(Volatility volatility) {
        return called.contains(volatility);
    }

    /** Binds the body of a function in a context of its own. Returns null if the function must be called instead. */
    @Nullable
    Expr inline(RoutineDef routine, Function<BindContext, @Nullable Expr> binder) {
        if (inlining.contains(routine.id())
                || ++root.inlinedBodies > MAX_INLINED_BODIES
                || !new Authorizer(names.catalog(), sessionPath.userId()).has(routine, Privilege.EXECUTE)) {
            return null;
        }
        BindContext inner = new BindContext(new NameResolver(names.catalog(), pathOf(routine)), null, cancellation);
        inner.root = root;
        inner.depth = depth;
        inner.inlining =
                Stream.concat(inlining.stream(), Stream.of(routine.id())).toList();
        Expr body = binder.apply(inner);
        if (body != null) {
            sideEffects += inner.sideEffects;
            stateful |= inner.stateful;
        }
        return body;
    }

    /** Sets the execution that causes the statement to be planned. */
    public void setStatement(EvaluationContext statement) {
        this.statement = statement;
        privileges.setSession(statement.session().services());
    }

    public void setZoneConversions(ZoneConversions recorder) {
        zoneConversions = recorder;
    }

    ZoneConversions zoneConversions() {
        return zoneConversions;
    }

    /** Checks the privileges that the SQL needs so far, if a statement is being planned. */
    public void checkPrivileges() {
        if (statement != null) {
            privileges.result().check(statement.session().services().authorizer());
        }
    }

    /** Sets the guards of a plan that other sessions may share. */
    public void setGuards(PlanGuards guards) {
        this.guards = guards;
    }

    public void setLiterals(@Nullable SessionLiterals literals) {
        this.literals = literals;
    }

    /** Records that a literal has used the usual meaning of a time zone abbreviation. Stored SQL always does. */
    void useAbbreviation(String abbreviation) {
        if (isStoredSql()) {
            return;
        }
        EvaluationContext reader = root.statement;
        if (reader != null) {
            TimeZones.requireUsualMeaning(abbreviation, reader.session().zone());
        }
        if (root.guards != null && (root.literals == null || !root.literals.keepsValues())) {
            // A session that redefines the abbreviation plans the statement again, and then fails above.
            root.guards.decideBySession(
                    abbreviation,
                    session -> TimeZones.redefinedBy(session.zone()).contains(abbreviation.toLowerCase(Locale.ROOT)));
        }
    }

    /** See {@link SessionLiterals#resolve}. */
    Expr sessionLiteral(Object text, Expr reader) {
        return literals == null || statement == null ? reader : literals.resolve(text, reader, statement);
    }

    /** Analyzes SQL with the values that its literals have during planning. See {@link Coercer#fixLiterals}. */
    public <T extends @Nullable Object> T withFixedLiterals(Supplier<T> analysis) {
        coercer.fixLiterals(statement);
        try {
            return analysis.get();
        } finally {
            coercer.fixLiterals(null);
        }
    }

    /** Starts a nested construct, which {@link #exit} ends. Checks the nesting depth and polls for cancellation. */
    public void enter() {
        zoneConversions.nextNode();
        cancellation.throwIfCancelled();
        checkLimit(++depth, MAX_DEPTH, "nested operations");
    }

    public void exit() {
        depth--;
    }

    /** Throws STATEMENT_TOO_COMPLEX if a count exceeds its limit. */
    public static void checkLimit(long count, int limit, String items) {
        if (count > limit) {
            throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "statement is too complex")
                    .withDetail("The limit is " + limit + " " + items + ".");
        }
    }

    Expr parameter(Parameter node) {
        if (variables != null) {
            return variables.parameter(node);
        }
        if (!allowsParameters) {
            throw errorAt(node, ErrorCode.UNDEFINED_PARAMETER, "parameters are not allowed in this expression");
        }
        ParameterRef parameter = parameters.use(node.index());
        ColumnDef declared = parameters.declarationOf(parameter);
        if (declared.domain() != null) {
            privileges.dependOnCatalog(); // The plan embeds the constraints.
        }
        // The check runs only if the constraints change after the session has checked the argument, during a lock wait.
        Expr value = declared.domain() == null ? parameter : coercer.coerce(parameter, declared.type());
        return tree.setDomain(node, declared.domain(), DomainBinder.check(value, declared, this));
    }

    /** Analyzes the body of an aggregate, in which the names of polymorphic types stand for actual types. */
    public <T extends @Nullable Object> T withPolymorphicTypes(
            Function<PseudoType, SqlType> types, Supplier<T> analysis) {
        Function<PseudoType, SqlType> outer = polymorphicTypes;
        polymorphicTypes = types;
        try {
            return analysis.get();
        } finally {
            polymorphicTypes = outer;
        }
    }

    /** Resolves the name of a type or a domain. */
    public ColumnDef declare(TypeName name) {
        PseudoType pseudo = polymorphicTypes == null || name.array() ? null : PseudoType.find(name.builtinName());
        if (pseudo != null && pseudo.isPolymorphic()) {
            return new ColumnDef(
                    "value", Objects.requireNonNull(polymorphicTypes).apply(pseudo), true, null);
        }
        if ((isStoredSql() || root.isPartial)
                && !BuiltinTypes.hasName(name.builtinName())
                && names.find(name.name()) == null) {
            SqlType added = ExtensionType.all()
                    .filter(type -> type.shortName().equals(name.name().last().text()))
                    .findFirst()
                    .map(type -> type.withModifiers(name.modifiers()))
                    .orElse(null);
            if (added != null) {
                return new ColumnDef("value", name.array() ? SqlType.array(added) : added, true, null);
            }
        }
        return TypeNames.declare(name, namesFor(name));
    }

    Collation collation(QualifiedName name) {
        recordName(name.texts());
        Collation found = names.requireCollation(name);
        if (found.isUserDefined()) {
            privileges.dependOnCatalog();
        }
        return found;
    }

    /** Returns a collation that the statement does not name itself, or null if the database lacks it. */
    public @Nullable Collation findCollation(QualifiedName name) {
        privileges.dependOnCatalog();
        return names.forStoredSql().findCollation(name);
    }

    private NameResolver namesFor(TypeName type) {
        if (!BuiltinTypes.hasName(type.builtinName())) {
            recordName(TypeNames.expandArrayName(type, names).name().texts());
            SearchPath path = names.path();
            boolean builtIn = TypeNames.find(TypeNames.expandArrayName(type, names), names) == null;
            privileges.addBuiltIn(catalog -> builtIn && new NameResolver(catalog, path).find(type.name()) == null);
        }
        return names;
    }

    /** Returns the name under which the registry would list a function. */
    public String functionName(FunctionCall call) {
        QualifiedName schema = call.name().qualifier();
        String last = call.name().last().text();
        if (schema == null || schema.last().text().equals(Catalog.PG_CATALOG) || isHelper(call.name())) {
            return last;
        }
        if (!isStoredSql()
                && !root.isPartial
                && !SearchPath.isTemporary(names.path().expand(schema.last().text()))) {
            names.requireSchema(schema.last().text());
        }
        return call.name().toString();
    }

    private ExtensionScope extensions() {
        return new ExtensionScope(names, storedUses == null && root.isPartial ? object -> true : storedUses);
    }

    private static boolean isHelper(QualifiedName function) {
        return function.last().text().startsWith(HELPER_PREFIX)
                && function.texts().contains(Catalog.INFORMATION_SCHEMA);
    }

    private static @Nullable String schemaOf(QualifiedName function) {
        QualifiedName schema = function.qualifier();
        return schema == null || isHelper(function) ? null : schema.last().text();
    }

    /** Returns the built-in functions and those of extensions that a name can denote. */
    FunctionRegistry functions(QualifiedName name) {
        return extensions().functions(schemaOf(name), name.last().text());
    }

    /** Chooses the overload of a function that the SQL names. {@code argumentNames} names the trailing arguments. */
    public ResolvedCall resolve(QualifiedName name, List<Expr> arguments, List<String> argumentNames) {
        List<SqlType> types = variables == null ? Exprs.types(arguments) : VariableBinder.typesOf(arguments);
        ResolvedCall call = extensions().function(schemaOf(name), name.last().text(), types, argumentNames);
        use(call);
        tree.record(name).call = call;
        return checked(call, arguments, argumentNames);
    }

    /** Chooses the overload of an operator or a subscript, or of a built-in function. */
    public ResolvedCall resolve(String name, List<Expr> arguments) {
        return checked(overload(name, Exprs.types(arguments)), arguments, List.of());
    }

    ResolvedCall overload(String name, List<SqlType> types) {
        if (Character.isLetter(name.charAt(name.length() - 1))) {
            return BuiltinFunctions.REGISTRY.resolve(name, types);
        }
        ResolvedCall call = extensions().operator(name, types);
        if (call.function() instanceof Intrinsic operator && operator.isComparison()) {
            zoneConversions.add(null, types.get(0), types.get(1)); // Its operands keep their types.
        }
        use(call);
        return call;
    }

    /** Checks a literal that names the dictionary {@code unaccent}, and records the dependency on its extension. */
    void useUnaccent(String text) {
        extensions().requireUnaccent(text);
        useExtension(RegconfigType.UNACCENT.name());
    }

    /** Records the dependency on the extension of a function. */
    private void use(ResolvedCall call) {
        String name = call.definition().extension();
        if (name != null) {
            useExtension(name);
        }
    }

    private void useExtension(String name) {
        tree.use(ExtensionDef.address(name));
        privileges.dependOnCatalog();
    }

    /** Returns whether a built-in function accepts any type without giving one to a parameter. */
    public static boolean leavesArgumentsUntyped(String function) {
        return UNTYPED_ARGUMENTS.contains(function);
    }

    private ResolvedCall checked(ResolvedCall call, List<Expr> arguments, List<String> argumentNames) {
        return call.function() instanceof Intrinsic operator && operator.isComparison()
                ? call
                : checkedFunction(call, arguments, argumentNames);
    }

    private ResolvedCall checkedFunction(ResolvedCall call, List<Expr> arguments, List<String> argumentNames) {
        String name = call.definition().sqlName();
        if (call.resultType().baseType().kind() == TypeKind.ROW && !name.equals("nullif")) {
            for (int i = 0; i < arguments.size() && argumentNames.isEmpty(); i++) {
                Coercer.requireSameFields(
                        arguments.get(i).type(), call.argumentTypes().get(i));
            }
        }
        for (int i = 0; i < arguments.size() && leavesArgumentsUntyped(name); i++) {
            if (call.definition().parameterType(i).equals("ANY")) {
                parameters().requireType(arguments.get(i));
            }
        }
        if (call.definition().extension() != null || call.definition().ordersArguments()) {
            Coercer.rejectCollatedLiterals(arguments);
        }
        if (name.equals("record_send") && arguments.stream().anyMatch(coercer::hasUntypedField)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "record_send of an untyped field is not supported")
                    .withHint("Cast the field to a type.");
        }
        if (call.function().volatility() == Volatility.VOLATILE) {
            sideEffects++;
            stateful |= call.function().hasSideEffects();
        }
        stateful |= call.function().needsTransaction();
        Collation fallback = names.catalog().collation();
        if (!fallback.hasLocale() || call.function() instanceof Intrinsic) {
            return call;
        }
        if (call.definition().ordersArguments()) {
            call.argumentTypes().forEach(coercer::requireCollatable);
        }
        return call.withCollation(fallback);
    }

    /** Calls a scalar function or operator, converting the arguments. */
    public Call call(String name, List<Expr> arguments) {
        return call(resolve(name, arguments), arguments);
    }

    Call call(ResolvedCall call, List<Expr> arguments) {
        List<SqlType> types = call.argumentTypes();
        if (call.function() instanceof Intrinsic operator && operator.isComparison()) {
            List<Expr> operands = coercer.matchOids(arguments);
            Expr left = comparand(operands.get(0), types.get(0));
            Expr right = comparand(operands.get(1), types.get(1));
            if (left.type().representation() == Representation.OBJECT) {
                Collation collation = Collation.of(List.of(left.type(), right.type()));
                boolean orders = operator != Intrinsic.EQUAL && operator != Intrinsic.NOT_EQUAL;
                left = coercer.collate(left, collation, orders);
                right = coercer.collate(right, collation, orders);
            }
            if (left.type().equals(SystemType.TID)
                    && !(left instanceof Literal && right instanceof Literal)
                    && List.of("<", "<=", ">", ">=").contains(operator.sqlName())) {
                left = new RowAddress.Bound(left);
                right = new RowAddress.Bound(right);
            }
            return Call.of(operator, SqlType.BOOLEAN, left, right);
        }
        List<Expr> converted = new ArrayList<>();
        for (Expr argument : arguments) {
            converted.add(argument(argument, call, converted.size()));
        }
        return Call.of(call, converted);
    }

    /** Converts an argument. One that names an object first gets the type that PostgreSQL's function takes. */
    private Expr argument(Expr value, ResolvedCall call, int position) {
        SqlType type = call.argumentTypes().get(position);
        SqlType nameType = call.nameType(position);
        if (nameType != null && parameters.awaitsType(value)) {
            value = parameters.inferFrom(value, nameType);
        } else if (SqlType.TEXT.equals(nameType) && type.kind() == TypeKind.OID_ALIAS) {
            // Unlike a regclass literal, text is looked up in each call.
            value = value instanceof Literal ? coercer.resolve(value) : value;
        } else if (OidAlias.REGCLASS.type().equals(nameType) && type.kind().isCharacter()) {
            value = coercer.sequenceName(value);
        } else if (value instanceof ParameterRef parameter
                && Coercer.isUnknown(value)
                && type.kind() != TypeKind.UNKNOWN) {
            value = coercer.coerce(value, type);
            parameters.setTarget(
                    parameter.index(), parameters.refresh(parameter).type());
        }
        return coercer.coerce(value, type);
    }

    private Expr comparand(Expr operand, SqlType type) {
        if (operand.type().equals(SqlType.OID) && type.kind().isInteger()) {
            return operand;
        }
        return Coercer.isUnknown(operand) ? coercer.resolveComparand(operand, type) : coercer.coerce(operand, type);
    }
}
