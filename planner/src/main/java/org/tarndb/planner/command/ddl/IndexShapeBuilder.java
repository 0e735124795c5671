package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.InvertedKeys;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;

/**
 * Converter from CREATE INDEX to the index's key, included columns and predicate.
 *
 * <p>Expressions are compiled here so that compilation does not happen under the commit latch. The catalog stores them
 * as normalized SQL text, without column qualifiers or unnecessary quotes.
 */
final class IndexShapeBuilder {

    private final TableDef table;
    private final Catalog catalog;
    private final EvaluationContext statement;
    private final List<ObjectAddress> uses = new ArrayList<>();
    private final List<ColumnDef> values = new ArrayList<>();
    private final Set<RoutineDef> routines = new LinkedHashSet<>();
    private final List<SqlType> types = new ArrayList<>();
    private final Set<Collation> collations = new LinkedHashSet<>();
    private boolean inverted;

    /** Whether the keys decide which rows a table accepts. */
    private boolean restrictsRows;

    IndexShapeBuilder(TableDef table, Catalog catalog, EvaluationContext statement) {
        this.catalog = catalog;
        this.table = table;
        this.statement = statement;
    }

    /**
     * Validates an index definition and returns its shape.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED or UNDEFINED_COLUMN for an invalid column list; INVALID_OBJECT_DEFINITION
     *     or DATATYPE_MISMATCH for an expression that is not allowed in an index
     */
    IndexShape shape(CreateIndex node) {
        if (!node.nullsDistinct() && !node.unique()) {
            throw errorAt(node, ErrorCode.FEATURE_NOT_SUPPORTED, "NULLS NOT DISTINCT requires a unique index")
                    .withHint("Use CREATE UNIQUE INDEX or remove the clause.");
        }
        restrictsRows |= node.unique();
        IndexMethod method = method(node);
        List<Option> parameters = new ArrayList<>(node.options());
        parameters.removeAll(IndexOptions.buildOptions(parameters));
        return new IndexShape(columns(node, method), node.unique())
                .withMethod(method, inverted, IndexOptions.parameters(method.sqlName(), parameters))
                .withNullsDistinct(node.nullsDistinct())
                .withIncluded(included(node))
                .withPredicate(node.where() == null ? null : predicate(node.where()))
                .withUses(uses)
                .withParts(part -> part.withCollations(part.collation(), List.copyOf(collations)))
                .withFill(routines.isEmpty() ? null : new IndexFill(0, values, buildSettings(), false, ""));
    }

    /** Validates a partition key and returns it as a B-tree's key. The method selects the operator classes. */
    IndexShape shape(List<CreateIndex.Key> keys, IndexMethod method) {
        restrictsRows = true;
        return new IndexShape(Lists.map(keys, key -> column(key, method)), false)
                .withUses(uses)
                .withParts(part -> part.withCollations(part.collation(), List.copyOf(collations)))
                .withFill(routines.isEmpty() ? null : new IndexFill(0, values, buildSettings(), false, ""));
    }

    /** Validates an exclusion constraint and returns the shape of its index. */
    IndexShape shape(TableConstraint.Exclusion node) {
        restrictsRows = true;
        List<CreateIndex.Key> keys = new ArrayList<>(node.keys());
        for (int i = 0; i < keys.size(); i++) {
            keys.set(IndexShape.partAt(node.operators(), i), node.keys().get(i));
        }
        CreateIndex index = node.indexOn(Identifiers.of(table.name().name()), keys);
        if (node.method() != null) {
            reject(
                    node.method(),
                    "exclusion constraints",
                    !Set.of("btree", "hash", "gist", "spgist")
                            .contains(method(index).sqlName()));
        }
        if (!IndexOptions.buildOptions(node.options()).isEmpty()) {
            throw errorAt(node, ErrorCode.INVALID_PARAMETER_VALUE, "build options must follow ONLINE");
        }
        IndexShape shape = shape(index).asExclusion(node.operators());
        for (int i = 0; i < types.size(); i++) {
            requireOperator(shape, node.operators().get(i), types.get(shape.partAt(i)));
        }
        for (String operator : List.of(IndexShape.OVERLAPS, IndexShape.DIFFERS)) {
            if (Collections.frequency(node.operators(), operator) > 1) {
                throw StatementErrors.unsupported(
                        "an exclusion constraint with several " + operator + " operators", node);
            }
        }
        return shape.withDeferral(ConstraintSpecs.deferral(node.deferrability()), false);
    }

    /** Checks that the order of an index puts the keys that an operator relates next to each other. */
    static void requireOperator(IndexShape shape, String operator, SqlType type) {
        boolean overlaps =
                operator.equals(IndexShape.OVERLAPS) && type instanceof RangeType range && !range.isMultirange();
        boolean differs = operator.equals(IndexShape.DIFFERS);
        if (shape.isInverted() || !(overlaps || differs || operator.equals("="))) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "operator " + operator + " for type " + type.unconstrained()
                                    + " is not supported in an exclusion constraint")
                    .withHint("Use = or <> on types with an order, and && on a range.");
        }
        if (differs && (shape.method() != IndexMethod.GIST || type instanceof RangeType)) {
            throw new TarnException(
                            ErrorCode.WRONG_OBJECT_TYPE,
                            "operator <> is not a member of the operator family of type " + type.unconstrained())
                    .withHint("Specify USING gist, and a type that the extension btree_gist supports.");
        }
        if (overlaps && shape.method() != IndexMethod.GIST && shape.method() != IndexMethod.SPGIST) {
            throw new TarnException(
                            ErrorCode.WRONG_OBJECT_TYPE,
                            "operator &&(anyrange,anyrange) is not a member of operator family \"range_ops\"")
                    .withHint("Specify USING gist.");
        }
    }

    /** Returns the settings that commonly affect a function that is declared immutable. */
    private SortedMap<String, String> buildSettings() {
        SortedMap<String, String> settings = new TreeMap<>();
        for (String name : List.of("search_path", "timezone", "datestyle", "intervalstyle")) {
            settings.put(
                    name, Objects.requireNonNull(statement.session().services().setting(name)));
        }
        // A dump is restored with an empty path, in which a quoted body would not find its neighbors.
        Stream.concat(routines.stream().map(RoutineDef::name), Stream.of(table.name()))
                .filter(name -> !name.isTemporary())
                .map(ObjectName::schema)
                .distinct()
                .filter(schema -> !statement.session().searchPath().schemas().contains(schema))
                .forEach(schema -> settings.merge(
                        "search_path",
                        Identifiers.quote(schema),
                        (path, last) -> path.isEmpty() ? last : path + ", " + last));
        return settings;
    }

    /** Returns the method, which must support the clauses that it does in PostgreSQL. */
    private IndexMethod method(CreateIndex node) {
        Identifier name = node.method();
        if (name == null || name.text().equals("btree")) {
            return IndexMethod.BTREE;
        }
        IndexMethod method = OperatorClasses.methods(catalog)
                .filter(known -> known.sqlName().equals(name.text()))
                .findFirst()
                .orElseThrow(() ->
                        errorAt(name, ErrorCode.UNDEFINED_OBJECT, "access method \"" + name + "\" does not exist"));
        if (node.keys().size() > InvertedKeys.MAX_COLUMNS) {
            throw errorAt(
                    node,
                    ErrorCode.LIMIT_EXCEEDED,
                    "cannot use more than " + InvertedKeys.MAX_COLUMNS + " columns in an index");
        }
        reject(name, "unique indexes", node.unique());
        reject(
                name,
                "included columns",
                !node.include().isEmpty() && method != IndexMethod.GIST && method != IndexMethod.SPGIST);
        reject(
                name,
                "multicolumn indexes",
                node.keys().size() > 1 && !Set.of("gist", "gin", "brin").contains(method.sqlName()));
        for (CreateIndex.Key key : node.keys()) {
            reject(name, "ASC/DESC options", key.hasDirection());
            reject(name, "NULLS FIRST/LAST options", key.item().nullOrder() != NullOrder.UNSPECIFIED);
        }
        return method;
    }

    private static void reject(Identifier method, String feature, boolean isUsed) {
        if (isUsed) {
            throw errorAt(
                    method,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "access method \"" + method + "\" does not support " + feature);
        }
    }

    private List<IndexColumn> columns(CreateIndex node, IndexMethod method) {
        List<IndexColumn> columns = new ArrayList<>();
        Set<Object> seen = new HashSet<>();
        for (CreateIndex.Key key : node.keys()) {
            IndexColumn column = column(key, method);
            String expression = column.expression();
            if (!seen.add(Arrays.asList(column.ordinal(), expression, column.operatorClass(), column.collation()))) {
                String part = expression == null
                        ? "column \"" + table.columns().get(column.ordinal()).name() + "\""
                        : "expression " + expression;
                throw errorAt(key.item(), ErrorCode.FEATURE_NOT_SUPPORTED, part + " cannot appear twice in an index");
            }
            columns.add(column);
        }
        return columns;
    }

    private static boolean isCollateUnderCasts(Expression node) {
        return node instanceof Cast cast ? isCollateUnderCasts(cast.operand()) : node instanceof Collate;
    }

    /** Converts one key part. As in ORDER BY, nulls sort above all other values by default. */
    private IndexColumn column(CreateIndex.Key key, IndexMethod method) {
        SortItem item = key.item();
        boolean nullsFirst =
                item.nullOrder() == NullOrder.UNSPECIFIED ? item.descending() : item.nullOrder() == NullOrder.FIRST;
        IndexColumn column;
        List<SqlType> type = new ArrayList<>();
        if (item.expression() instanceof ColumnReference reference) {
            column = new IndexColumn(ordinal(reference), item.descending(), nullsFirst);
            type.add(table.columns().get(column.ordinal()).type());
        } else {
            StoredSql sql = store(
                    "index expression",
                    item.expression(),
                    binder -> type.add(binder.bind().type()));
            // PostgreSQL would move the collation to the key part, and drop a cast that changes nothing.
            if (type.get(0).baseType().kind().isCharacter() && isCollateUnderCasts(item.expression())) {
                throw StatementErrors.unsupported("a cast of a COLLATE expression as an index key", item)
                        .withHint("Write COLLATE after the cast.");
            }
            values.add(new ColumnDef("value", Collation.implicit(type.get(0)), true, null));
            addCollation(catalog.collation().passTo(type.get(0)));
            column = new IndexColumn(sql, item.descending(), nullsFirst);
        }
        types.add(type.get(0));
        if (key.collation() != null) {
            Collation collation = newContext().names().requireCollation(key.collation());
            uses.addAll(CollationDef.addressesOf(collation));
            TypeNames.collate(type.get(0), collation); // Rejects a type that has no collation.
            if (collation.oid() != Collation.of(type.get(0)).oid()) {
                column = column.withCollations(collation, List.of());
            }
        }
        QualifiedName name = key.operatorClass();
        if (type.get(0).isPseudoType() || (method == IndexMethod.BTREE && name == null)) {
            KeyPart.requireIndexable(type.get(0));
            return column;
        }
        OperatorClass found = operatorClass(method, name, type.get(0));
        found.check(type.get(0));
        if (restrictsRows) {
            OperatorClasses.requireOwn(found, type.get(0));
        }
        if (found.name().endsWith("_pattern_ops")
                && Collation.of(column.keyType(type.get(0))).nondeterministic()) {
            throw errorAt(
                    item,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "nondeterministic collations are not supported for operator class \"" + found.name() + "\"");
        }
        inverted |= !OperatorClasses.isOrdered(found);
        List<String> parameters = IndexOptions.parameters(method.sqlName() + " " + found.name(), key.parameters());
        return found.isDefault() && parameters.isEmpty() ? column : column.withOperatorClass(found.name(), parameters);
    }

    /** Finds a class, or the default if {@code name} is null, and records the dependency on its extension. */
    private OperatorClass operatorClass(IndexMethod method, @Nullable QualifiedName name, SqlType type) {
        QualifiedName schema = name == null ? null : name.qualifier();
        List<ExtensionDef> extensions = catalog.extensions().stream()
                .filter(extension -> schema == null
                        || schema.last().text().equals(extension.name().schema()))
                .toList();
        OperatorClass found = OperatorClasses.find(
                OperatorClasses.of(extensions.stream().map(ObjectAddress::of).toList()),
                method,
                name == null ? null : name.last().text(),
                type);
        extensions.stream()
                .filter(extension ->
                        AvailableExtension.of(extension).operatorClasses().contains(found))
                .map(ObjectAddress::of)
                .filter(address -> !uses.contains(address))
                .forEach(uses::add);
        return found;
    }

    /** Checks an expression, compiles it into the shared cache, and returns its stored form. */
    private StoredSql store(String description, Expression node, Consumer<RowExpressionBinder> check) {
        // Binding with the whole catalog first distinguishes a missing type from one that an index cannot name.
        BindContext whole = newContext().withoutInlining().withCompleteTree();
        whole.coercer().fixLiterals(statement);
        Expr bound = new ExpressionBinder(whole, RowScope.of(table), description).bindOperand(node);
        DomainBinder.checkConstants(bound, statement);
        Exprs.forEach(bound, part -> addCollation(part.type()));
        StoredSql sql = ObjectReferences.inRowExpression(node, table.name(), table, whole);
        if (ObjectReferences.hasWholeRow(sql, table, whole.tree())) {
            throw StatementErrors.unsupported("a whole-row reference in an " + description, node);
        }
        try {
            Expression stored = SyntaxCache.expression(sql.text());
            if (sql.callsRoutines()) {
                checkCalls(description, sql, stored, check);
            } else {
                check.accept(new RowExpressionBinder(table, description, sql.text()));
            }
        } catch (TarnException e) {
            throw e.withPosition(node.position().line(), node.position().column()); // Instead of one in the stored text
        }
        StoredExpressions.rejectStyledCasts(newContext(), table, description, node);
        if (!sql.callsRoutines()) {
            new RowExpressionService().compile(table, sql.text());
        }
        for (RoutineDef routine : whole.coercer().routines()) {
            if (routine.name().isTemporary() && !table.name().isTemporary()) {
                throw StatementErrors.unsupported("a temporary function in the index of a permanent table", node);
            }
            routines.add(routine);
        }
        uses.addAll(sql.uses());
        return sql;
    }

    /** Like PostgreSQL, trusts a declaration, and also accepts a function that is inlined into an immutable body. */
    private void checkCalls(String description, StoredSql sql, Expression node, Consumer<RowExpressionBinder> check) {
        Consumer<BindContext> attempt = context -> context.inStoredSql(sql, () -> {
            check.accept(new RowExpressionBinder(table, description, node, context));
            return true;
        });
        try {
            attempt.accept(newContext().withoutInlining());
        } catch (TarnException e) {
            if (e.code() != ErrorCode.INVALID_OBJECT_DEFINITION) {
                throw e;
            }
            attempt.accept(newContext());
        }
    }

    private void addCollation(SqlType type) {
        if (Collation.of(type).isIcu()) {
            collations.add(Collation.of(type).withExplicit(false));
        }
    }

    private BindContext newContext() {
        return BindContext.of(catalog, statement.session().searchPath());
    }

    private int ordinal(ColumnReference reference) {
        int ordinal = !reference.name().isSimple() && RowScope.of(table).column(reference.name()) == null
                ? -1
                : table.ordinalOf(reference.name().last().text());
        return ordinal >= 0 ? ordinal : NameResolver.requireColumn(table, flatten(reference));
    }

    /** Joins the parts of an unresolved name, so that the error message also shows the qualifier. */
    private static Identifier flatten(ColumnReference reference) {
        return new Identifier(reference.name().toString(), true, reference.position());
    }

    /**
     * Resolves the INCLUDE list. Key columns are allowed, because not every value can be recovered from its key
     * encoding.
     */
    private List<Integer> included(CreateIndex node) {
        return Lists.map(node.include(), name -> NameResolver.requireColumn(table, name));
    }

    private StoredSql predicate(Expression node) {
        return store("index predicate", node, RowExpressionBinder::bindCondition);
    }
}
