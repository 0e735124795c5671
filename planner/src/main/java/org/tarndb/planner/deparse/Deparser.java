package org.tarndb.planner.deparse;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.query.PlanContext;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.deparse.Output.Layout;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.TextStyle;

/**
 * The printer of stored SQL in PostgreSQL's form. It binds the text, and prints the resulting tree.
 *
 * @param names the names under the reader's search path
 * @param zone the time zone in which constants are printed
 * @param style the style in which constants are printed
 * @param sources supplies the system views that a query may read
 */
public record Deparser(PgNames names, ZoneId zone, TextStyle style, Supplier<PlanContext> sources, Purpose purpose)
        implements Definitions {
    private static final Pattern SMALL_NUMBER = Pattern.compile("\\d{1,9}");

    /** The use of the text, which decides how a call is named. */
    public enum Purpose {
        DISPLAY,
        /** The text is read under any search path, so a built-in function that shares its name is qualified. */
        DUMP,
        /** The text is stored again, so a routine keeps its ID. */
        STORAGE
    }

    /** Returns a printer whose text does not depend on the settings of a session. */
    public Deparser forDump() {
        return new Deparser(names, ZoneOffset.UTC, TextStyle.DEFAULT, sources, Purpose.DUMP);
    }

    /** Writes out the implicit casts in a stored expression of a table. The result can be stored again. */
    public static Expression withImplicitCasts(String sql, TableDef table, PgObjects objects) {
        Deparser deparser = new Deparser(
                new PgNames(objects, SearchPath.of()),
                ZoneOffset.UTC,
                TextStyle.DEFAULT,
                () -> {
                    throw TarnException.internal("an expression of a table contains a query");
                },
                Purpose.STORAGE);
        return new SqlParser().parseExpression(deparser.expression(sql, table, null, false));
    }

    @Override
    public String expression(String sql, @Nullable SchemaObject owner, @Nullable ColumnDef target, boolean pretty) {
        if (SMALL_NUMBER.matcher(sql).matches()) {
            return sql;
        }

        Expression node = new SqlParser().parseExpression(sql);
        BindContext context = context(owner);
        ExpressionBinder binder = new ExpressionBinder(context, scopeOf(owner), "a stored expression");
        return context.inStoredSql(() -> {
            context.withCompleteTree();
            if (target == null) {
                binder.bindOperand(node);
            } else {
                binder.bindAssigned(node, target);
            }
            QueryDeparser out = new QueryDeparser(this, context, new Layout(pretty, true, 0), owner);
            return out.add(out.expressions.assigned(node, target)).toString();
        });
    }

    @Override
    public String policy(String sql, SchemaObject table, boolean pretty) {
        Select select = (Select) new SqlParser().parse(sql);
        List<ObjectAddress> uses = RowSecurity.of(table).policies().stream()
                .flatMap(PolicyDef::uses)
                .toList();
        String printed = print(
                table,
                new StoredSql("", uses, List.of()),
                select,
                null,
                new Layout(pretty, true, 0),
                out -> out.policy(select));
        return printed != null
                ? printed
                : StoredSql.withoutIds(SqlPrinter.print(Objects.requireNonNull(select.where())));
    }

    @Override
    public String query(SchemaObject view, boolean pretty, int wrap) {
        StoredSql stored =
                Objects.requireNonNull(view.query()).resolve(names.objects().catalog());
        Query query = (Query) new SqlParser().parse(stored.text());
        List<String> labels = view.columns().stream().map(ColumnDef::name).toList();
        String printed = print(
                view,
                stored,
                query,
                null,
                new Layout(pretty, true, wrap),
                out -> out.query(query, labels, List.of(), true));
        return (printed != null ? printed : " " + StoredSql.withoutIds(stored.text())) + ";";
    }

    @Override
    public String body(RoutineDef routine) {
        List<ColumnDef> inputs =
                routine.inputs().stream().map(RoutineDef.Parameter::value).toList();
        Variables arguments = Variables.ofArguments(routine.name().name(), inputs);
        boolean atomic = routine.form() == RoutineDef.Form.ATOMIC;
        StringBuilder body = new StringBuilder(atomic ? "BEGIN ATOMIC\n" : "");
        for (ScriptStatement statement : ScriptSplitter.split(routine.body().text())) {
            Statement node = new SqlParser().parse(statement.text());
            String printed = print(
                    routine,
                    routine.body(),
                    node,
                    arguments,
                    new Layout(false, atomic, 0),
                    out -> out.statement(node, atomic));
            if (printed == null) {
                return StoredSql.withoutIds(Definitions.STORED.body(routine));
            }
            body.append(printed).append(atomic ? ";\n" : "");
        }
        return body + (atomic ? "END" : "");
    }

    /**
     * Binds and prints a statement. Returns null if it reads a table snapshot, whose columns are not in the catalog. It
     * is then shown as it is stored.
     */
    private @Nullable String print(
            SchemaObject owner,
            StoredSql sql,
            Statement node,
            @Nullable Variables arguments,
            Layout layout,
            Consumer<QueryDeparser> printer) {
        BindContext context = context(owner);
        try {
            return context.inStoredSql(
                    sql,
                    () -> context.withVariables(arguments, () -> {
                        QueryCompilation compilation = new QueryCompilation(context.withCompleteTree(), sources.get());
                        if (node instanceof Query query) {
                            compilation.analyze(query);
                        } else {
                            DmlPlanner.plan(node, compilation);
                        }
                        QueryDeparser out = new QueryDeparser(this, context, layout, owner);
                        printer.accept(out);
                        return out.toString();
                    }));
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FEATURE_NOT_SUPPORTED) {
                throw e;
            }
            return null;
        }
    }

    @Override
    public String quote(String name) {
        return names.quote(name);
    }

    @Override
    public String collation(Collation collation) {
        return names.print(collation);
    }

    @Override
    public String operatorClass(String name) {
        return names.objects().catalog().extensions().stream()
                        .filter(extension -> AvailableExtension.of(extension).operatorClasses().stream()
                                .anyMatch(found -> found.name().equals(name)))
                        .map(extension -> names.prefix(extension.name().schema()))
                        .findFirst()
                        .orElse("")
                + names.quote(name);
    }

    private BindContext context(@Nullable SchemaObject owner) {
        SearchPath path = SearchPath.of(Catalog.DEFAULT_SCHEMA);
        if (owner != null && owner.name().isTemporary()) {
            path = path.withTemporarySchema(owner.name().schema());
        }
        return BindContext.of(names.objects().catalog(), path).withoutInlining();
    }

    /** Returns the columns of a relation, which a trigger's condition qualifies with OLD or NEW. */
    private static RowScope scopeOf(@Nullable SchemaObject owner) {
        if (owner instanceof DomainDef domain) {
            return RowScope.of(domain.asTable());
        }
        return owner == null || !owner.hasRowType()
                ? new RowScope()
                : new RowScope()
                        .addRow("\0row", owner, false)
                        .addRow("old", owner, true)
                        .addRow("new", owner, true);
    }
}
