package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Union;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.RowScope.Relation;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.type.SqlType;

/**
 * An analyzed item of a FROM clause, or a join of such items.
 *
 * @param row the names of the columns of {@code rel}
 * @param readsWorkTable whether the item is, or joins, the self-reference of a recursive query
 */
record FromItem(RelNode rel, RowScope row, boolean readsWorkTable) {
    /** Creates an item other than a base table. {@code schema} may qualify its name. */
    static FromItem of(
            AnalyzedQuery query,
            @Nullable TableAlias alias,
            @Nullable String schema,
            @Nullable TableReference source,
            Environment environment) {
        return of(query, alias, schema, source, () -> null, null, environment);
    }

    /** Creates an item whose whole-row value has a named type and a domain, unless those are null. */
    static FromItem of(
            AnalyzedQuery query,
            @Nullable TableAlias alias,
            @Nullable String schema,
            @Nullable TableReference source,
            Supplier<@Nullable SqlType> rowType,
            DomainDef.@Nullable Use domain,
            Environment environment) {
        List<OutputColumn> outputs = new ArrayList<>();
        for (OutputColumn output : query.columns()) {
            ResultColumn column = output.column();
            outputs.add(output.withExpr(new ColumnRef(outputs.size(), column.type(), column.nullable())));
        }
        List<OutputColumn> columns = RowScope.rename(outputs, alias == null ? List.of() : alias.columns());
        List<Expr> values = new ArrayList<>(OutputColumn.exprs(query.columns()));
        values.add(Literal.TRUE);
        List<Expr> hidden = List.of(new ColumnRef(columns.size(), SqlType.BOOLEAN, false));
        Relation relation = new Relation(
                alias == null ? null : alias.name().text(), schema, null, source, columns, hidden, rowType, domain);
        RowScope row = new RowScope().add(relation, false);
        if (environment.context().sideEffects() > 0
                && Rels.hasNode(query.input(), Union.class)
                && query.merged() == null
                && Subqueries.isGuarded(query.input())) {
            row.joinTree().addHiddenGuard();
        }
        if (query.merged() != null) {
            values.addAll(Rels.columns(query.input()));
            row.addUnnamed(Rels.width(query.input()));
            row.joinTree().merge(query.merged(), OutputColumn.exprs(query.columns()), hidden.get(0));
        }
        RelNode rel = environment.compilation().projectWithOrder(query.input(), values);
        row.addUnnamed(Rels.width(rel) - values.size());
        return new FromItem(rel, row, false);
    }

    /** Returns an item's alias, which defaults to the last part of its name. */
    static TableAlias alias(@Nullable TableAlias alias, QualifiedName name) {
        return alias != null ? alias : new TableAlias(name.last(), List.of(), name.position());
    }
}
