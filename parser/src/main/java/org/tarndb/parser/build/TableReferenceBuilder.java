package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.NamedTable.AsOf;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser.ColumnDefinitionsContext;
import org.tarndb.parser.grammar.TarnParser.JoinSuffixContext;
import org.tarndb.parser.grammar.TarnParser.JoinTypeContext;
import org.tarndb.parser.grammar.TarnParser.RowsCallContext;
import org.tarndb.parser.grammar.TarnParser.RowsItemContext;
import org.tarndb.parser.grammar.TarnParser.TableAliasContext;
import org.tarndb.parser.grammar.TarnParser.TableCallContext;
import org.tarndb.parser.grammar.TarnParser.TableFactorContext;
import org.tarndb.parser.grammar.TarnParser.TableReferenceContext;
import org.tarndb.parser.grammar.TarnParser.TimePointContext;

/** Builder for FROM items and joins. */
final class TableReferenceBuilder {

    private final AstBuilder builders;

    TableReferenceBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    List<TableReference> tables(List<TableReferenceContext> contexts) {
        return AstBuilder.each(contexts, this::table);
    }

    TableReference table(TableReferenceContext context) {
        TableReference left = factor(context.tableFactor());
        List<JoinSuffixContext> suffixes = context.joinSuffix();
        builders.expressions.checkChain(context, suffixes.size());
        for (int i = 0; i < suffixes.size(); i++) {
            left = join(left, suffixes.get(i));
        }
        return left;
    }

    private TableReference join(TableReference left, JoinSuffixContext context) {
        TableReference right =
                context.tableFactor() != null ? factor(context.tableFactor()) : table(context.tableReference());
        Join.Type type = context.CROSS() != null ? Join.Type.CROSS : type(context.joinType());
        List<Identifier> using = builders.names.list(context.identifierList());
        Expression on = builders.expressions.optional(context.expression());
        return new Join(type, context.NATURAL() != null, left, right, on, using, left.position());
    }

    private static Join.Type type(@Nullable JoinTypeContext context) {
        if (context == null || context.INNER() != null) {
            return Join.Type.INNER;
        }
        if (context.LEFT() != null) {
            return Join.Type.LEFT;
        }
        return context.RIGHT() != null ? Join.Type.RIGHT : Join.Type.FULL;
    }

    private TableReference factor(TableFactorContext context) {
        Position position = builders.source.position(context);
        boolean lateral = context.LATERAL() != null;
        TableAlias alias = alias(context.tableAlias());
        if (context.tableCall() != null) {
            return call(context);
        }
        if (context.jsonTable() != null) {
            return builders.json().table(context.jsonTable(), alias);
        }
        if (context.subquery() != null) {
            Query query = builders.queries.subquery(context.subquery());
            return !lateral
                            && alias != null
                            && builders.source.follows(position, DerivedTable.MARK)
                            && joinOf(query) != null
                    ? storedJoin((Select) query, alias, position)
                    : new DerivedTable(lateral, query, null, alias, position);
        }
        if (context.tableReference() != null) {
            TableReference joined = table(context.tableReference());
            Select all = Select.allFrom(joined);
            return alias == null ? joined : new DerivedTable(false, all, joinOf(all), alias, position);
        }
        return new NamedTable(
                builders.names.qualified(context.qualifiedName()),
                context.ONLY() != null,
                timePoint(context.timePoint()),
                alias,
                position);
    }

    /** Builds the stored form of an aliased join, in whose select list NULL stands for a dropped column. */
    private static DerivedTable storedJoin(Select select, TableAlias alias, Position position) {
        List<SelectItem> items = new ArrayList<>();
        List<Identifier> columns = new ArrayList<>(alias.columns());
        for (SelectItem item : select.items()) {
            if (!(item instanceof SelectItem.SelectExpression selected
                    && selected.expression() instanceof NullLiteral)) {
                items.add(item);
            } else if (items.size() < columns.size()) {
                columns.remove(items.size());
            }
        }
        Select kept = Select.ofItems(items, select.from(), null, select.position());
        return new DerivedTable(
                false, kept, joinOf(kept), new TableAlias(alias.name(), columns, alias.position()), position);
    }

    /** Returns the join of a query that has only a select list and a FROM item, or null. */
    private static @Nullable Join joinOf(Query query) {
        return query instanceof Select select
                        && select.from().size() == 1
                        && select.from().get(0) instanceof Join join
                        && select.equals(Select.ofItems(select.items(), select.from(), null, select.position()))
                ? join
                : null;
    }

    private TableReference call(TableFactorContext factor) {
        TableCallContext context = factor.tableCall();
        List<RowsItemContext> items = context.rowsItem();
        RowsCallContext call = items.size() == 1 && items.get(0).columnDefinitions() == null
                ? items.get(0).rowsCall()
                : context.rowsCall();
        boolean lateral = factor.LATERAL() != null;
        boolean ordinality = context.ORDINALITY() != null;
        TableAlias alias = alias(factor.tableAlias());
        Position position = builders.source.position(factor);
        if (call != null) {
            return call(call, factor.columnDefinitions(), lateral, ordinality, alias, position);
        }
        if (factor.columnDefinitions() != null) {
            throw ParseException.of(
                    "42601",
                    builders.source.position(factor.columnDefinitions()),
                    "a column definition list is only allowed for a single function returning \"record\"");
        }
        List<TableFunction> calls = items.stream()
                .map(item -> call(
                        item.rowsCall(), item.columnDefinitions(), false, false, null, builders.source.position(item)))
                .toList();
        return new TableFunction(
                lateral,
                calls.isEmpty()
                        ? QualifiedName.of(new Identifier("", true, builders.source.position(context)))
                        : calls.get(0).name(),
                calls.isEmpty() ? List.of(context.tableValue().getChild(0).accept(builders.primaries)) : List.of(),
                calls,
                ordinality,
                alias,
                List.of(),
                position);
    }

    private TableFunction call(
            RowsCallContext context,
            @Nullable ColumnDefinitionsContext columns,
            boolean lateral,
            boolean ordinality,
            @Nullable TableAlias alias,
            Position position) {
        QualifiedName name = builders.names.called(context.functionName());
        return new TableFunction(
                lateral,
                name,
                context.subquery() == null
                        ? builders.calls.arguments(context.argument())
                        : List.of(builders.primaries.visitSubquery(context.subquery())),
                List.of(),
                ordinality,
                columns == null
                        ? alias
                        : new TableAlias(
                                columns.alias == null ? name.last() : builders.names.identifier(columns.alias),
                                builders.names.identifiers(columns.names),
                                builders.source.position(columns)),
                columns == null
                        ? List.of()
                        : columns.typeName().stream().map(builders.types::type).toList(),
                position);
    }

    private @Nullable AsOf timePoint(@Nullable TimePointContext context) {
        if (context == null) {
            return null;
        }
        Expression value = builders.expressions.value(context.value());
        Position position = builders.source.position(context);
        return context.CSN() != null ? new AsOf.AtCsn(value, position) : new AsOf.SystemTime(value, position);
    }

    private @Nullable TableAlias alias(@Nullable TableAliasContext context) {
        return context == null
                ? null
                : alias(
                        builders.names.identifier(context.identifier()),
                        builders.names.list(context.identifierList()),
                        builders.source.position(context));
    }

    TableAlias alias(Identifier name, List<Identifier> columns, Position position) {
        int written = 0;
        while (written <= columns.size()
                && !builders.source.follows(
                        (written == 0 ? name : columns.get(written - 1)).position(), TableAlias.MARK)) {
            written++;
        }
        return new TableAlias(name, columns, written, position);
    }
}
