package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.deparse.Deparser;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.ddl.TableAlteration;

/**
 * The treatment of checks and indexes when the types of their columns change. As in PostgreSQL, an expression keeps the
 * casts that the old types implied. Thus {@code a / 2} remains a {@code numeric} division if {@code a} changes from
 * {@code numeric} to {@code integer}.
 */
final class ColumnTypeDependents {
    private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%");
    private static final Set<String> NUMBERS = Set.of("integer", "bigint", "numeric", "real", "double precision");

    private ColumnTypeDependents() {}

    /** Runs {@link #prepare} on a table and its partitions. Inherited parts are suspended with the parent's. */
    static Runnable prepareAll(DdlContext ddl, TableDef table, List<AlterTableAction> actions) {
        List<Runnable> steps = new ArrayList<>();
        for (TableDef level : ddl.catalog().withPartitions(table)) {
            Runnable restore = prepare(ddl, ddl.current(level), actions);
            steps.add(() -> {
                Set<Long> oldIndexIds = PartitionParts.indexIds(ddl.current(level));
                restore.run();
                PartitionParts.propagate(ddl, level, oldIndexIds);
            });
        }
        return () -> steps.forEach(Runnable::run);
    }

    /**
     * Prepares the checks and indexes of a locked table for a statement's type changes.
     *
     * @return the step that must follow the last change
     */
    private static Runnable prepare(DdlContext ddl, TableDef table, List<AlterTableAction> actions) {
        Set<String> changed = new HashSet<>();
        Set<String> retyped = new HashSet<>();
        Set<String> resized = new HashSet<>();
        boolean sameOperators = true;
        for (AlterTableAction action : actions) {
            if (action instanceof AlterTableAction.SetDataType set) {
                ColumnDef before = table.columns().get(NameResolver.requireColumn(table, set.column()));
                ColumnDef after = TypeNames.declare(set.type(), ddl.names());
                after = after.withType(ddl.catalog().collation().passTo(after.type()));
                changed.add(before.name());
                sameOperators &= set.using() == null && haveSameOperators(before.type(), after.type());
                if (!before.type().equals(after.type())) {
                    resized.add(before.name());
                }
                if (!before.type().unconstrained().equals(after.type().unconstrained())
                        || !Objects.equals(before.domain(), after.domain())) {
                    retyped.add(before.name());
                }
            }
        }
        addCasts(ddl, table, changed);
        Set<String> converted = sameOperators ? Set.of() : changed;
        // An expression may be invalid while only one of its columns is converted, or may call another overload.
        return suspend(
                ddl,
                ddl.current(table),
                resized,
                (sql, uses) -> countColumns(sql, converted) > 1
                        || (countColumns(sql, retyped) > 0
                                && uses.stream().anyMatch(used -> used.kind() == ObjectKind.FUNCTION)));
    }

    /** Writes out the implicit casts in the checks and indexes that depend on some columns. */
    private static void addCasts(DdlContext ddl, TableDef table, Set<String> columns) {
        UnaryOperator<StoredSql> print = sql -> {
            PgObjects objects = ddl.session().services().catalog().describe(ddl.catalog());
            Expression node = Deparser.withImplicitCasts(sql.text(), table, objects);
            BindContext context = ddl.forStoredSql().newBindContext().withoutInlining();
            return context.inStoredSql(sql, () -> {
                new ExpressionBinder(context.withCompleteTree(), RowScope.of(table), "stored expressions")
                        .bindOperand(node);
                return ObjectReferences.inRowExpression(node, table.name(), table, context);
            });
        };
        List<CheckDef> checks = table.checks().stream()
                .filter(check -> !check.notNull()
                        && check.condition().columns(table).stream()
                                .map(ColumnDef::name)
                                .anyMatch(columns::contains))
                .map(check -> check.withCondition(print.apply(check.condition())))
                .toList();
        SortedMap<Long, IndexShape> shapes = new TreeMap<>();
        for (IndexDef index : table.indexes()) {
            boolean depends =
                    columns.stream().anyMatch(column -> table.entries(index).usesColumn(table.ordinalOf(column)));
            IndexShape shape = depends ? index.shape().withExpressions(print) : index.shape();
            for (int part = 0; depends && part < shape.columns().size(); part++) {
                shape = shape.withTuning(
                        part, List.of()); // PostgreSQL recreates the index without its statistics targets.
            }
            shapes.put(index.id(), shape);
        }
        if (!checks.isEmpty()
                || table.indexes().stream().anyMatch(index -> !index.shape().equals(shapes.get(index.id())))) {
            ddl.schema()
                    .alterTable(
                            table,
                            new TableAlteration.ChangeColumn(0, table.columns().get(0), checks, shapes));
        }
    }

    /**
     * Drops the checks and indexes that have a matching expression, and returns the step that creates them again.
     *
     * @param resized the columns whose types change in any way, which can change the types in an index's fill
     */
    private static Runnable suspend(
            DdlContext ddl, TableDef table, Set<String> resized, BiPredicate<String, List<ObjectAddress>> matches) {
        List<Runnable> restore = new ArrayList<>();

        for (IndexDef index : table.indexes()) {
            IndexShape shape = index.shape();
            if (shape.expressions().stream()
                    .anyMatch(sql -> matches.test(sql, shape.uses())
                            || (shape.fill() != null && countColumns(sql, resized) > 0))) {
                restore.add(CreateIndexPlan.suspend(ddl, table, index));
            }
        }
        for (CheckDef check : table.checks()) {
            if (!check.notNull() && matches.test(check.sql(), check.condition().uses())) {
                ObjectAddress address = ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), check.id());
                String comment = ddl.catalog().comment(address);
                ddl.drop(List.of(address), false);
                restore.add(() -> {
                    TableDef current = ddl.current(table);
                    TableConstraint.Check node = new TableConstraint.Check(
                            Identifiers.of(check.name()), new SqlParser().parseExpression(check.sql()), Position.NONE);
                    CheckDef added = new ConstraintSpecs(current, ddl.catalog())
                            .check(node, ddl)
                            .withValidated(check.validated());
                    ddl.schema()
                            .runAsOwner(table, () -> ddl.schema().constraints().addCheck(current, added));
                    ddl.schema()
                            .setComment(
                                    Objects.requireNonNull(
                                            ddl.catalog().findPart(table.id(), Namespace.CONSTRAINT, check.name())),
                                    comment);
                });
            }
        }
        return () -> restore.forEach(Runnable::run);
    }

    private static long countColumns(String sql, Set<String> columns) {
        return SyntaxCache.columnNames(sql).stream().filter(columns::contains).count();
    }

    /**
     * Returns whether a stored expression certainly keeps its results if a column is widened. Comparisons and
     * arithmetic do not depend on the size of an integer unless they overflow, which stored rows do not. Shifts,
     * functions and casts to other types than numbers may.
     */
    static boolean keepsResult(String sql, ColumnDef column, SqlType newType) {
        Expression root = new SqlParser().parseExpression(sql);
        if (!SyntaxCache.columnNames(root).contains(column.name())) {
            return true;
        }
        boolean integer = column.type().kind().isInteger();
        boolean sameOperands = operandType(column.type()).equals(operandType(newType))
                && Collation.of(column.type()).equals(Collation.of(newType));
        return (integer || sameOperands)
                && SqlPrinter.find(Expression.class, root).stream()
                        .filter(node -> integer
                                ? !ignoresIntegerSize(node)
                                : node instanceof FunctionCall call
                                        && call.name().last().text().startsWith("pg_"))
                        .noneMatch(node -> SyntaxCache.columnNames(node).contains(column.name()));
    }

    /** Returns whether the operators that accept the values of one type accept those of another in the same way. */
    private static boolean haveSameOperators(SqlType a, SqlType b) {
        return (a.kind().isInteger() && b.kind().isInteger()) || operandType(a).equals(operandType(b));
    }

    private static boolean ignoresIntegerSize(Expression node) {
        return node instanceof ColumnReference
                || node instanceof Comparison
                || node instanceof ArrayComparison
                || node instanceof Between
                || node instanceof InList
                || node instanceof IsNull
                || node instanceof IsDistinctFrom
                || node instanceof LogicalExpression
                || node instanceof Not
                || node instanceof UnaryExpression
                || (node instanceof Cast cast && NUMBERS.contains(cast.type().builtinName()))
                || (node instanceof BinaryExpression binary && ARITHMETIC.contains(binary.operator()));
    }

    /** Returns the type as which operators see a value. */
    private static SqlType operandType(SqlType type) {
        return type.kind() == TypeKind.VARCHAR ? SqlType.TEXT : type.unconstrained();
    }
}
