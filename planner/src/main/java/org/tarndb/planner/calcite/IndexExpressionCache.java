package org.tarndb.planner.calcite;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.predicate.TableTerms.IndexConditions;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.view.VersionReadView;

/**
 * A cache of index expressions and partial index predicates in Calcite's representation. They go through the same
 * conversion as queries, so the optimizer can match the two. Thread-safe.
 */
final class IndexExpressionCache {
    private final InformationSchema informationSchema;
    /** Entries are dropped when their table definition is collected, so values must not refer to it. */
    private final Cache<TableDef, TableTerms> cache =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    IndexExpressionCache(InformationSchema informationSchema) {
        this.informationSchema = informationSchema;
    }

    /** Returns the columns and indexed expressions of a table. */
    TableTerms of(TableDef table) {
        List<IndexDef> computed = table.indexes().stream()
                .filter(index -> index.isPublic() && index.shape().isComputed())
                .toList();
        return computed.isEmpty() ? TableTerms.ofColumns(table) : cache.get(table, key -> convert(key, computed));
    }

    private TableTerms convert(TableDef table, List<IndexDef> indexes) {
        TableDef withoutIndexes = TableDef.builder(table.id(), table.name())
                .columns(table.columns())
                .build();
        Catalog catalog = Catalog.empty().withSchema(table.name().schema()).withTable(withoutIndexes);
        PlanContext context = PlanContext.of(
                VersionReadView.of(DatabaseVersion.empty()), table.name().schema());
        CatalogSchema schema = new CatalogSchema(catalog, informationSchema);
        Map<Long, IndexConditions> conditions = new HashMap<>();
        for (IndexDef index : indexes) {
            QueryCompilation compilation = new QueryCompilation(schema, context, TableTerms::ofColumns);
            RelNode rel = compilation.toRel(unused -> new QueryToSql(compilation).query(query(table, index)));
            conditions.put(index.id(), conditions(index, rel));
        }
        return TableTerms.of(table, conditions);
    }

    /** Builds {@code SELECT part, ... FROM table WHERE predicate}, with TRUE as a placeholder for plain columns. */
    private static Select query(TableDef table, IndexDef index) {
        SqlParser parser = new SqlParser();
        List<SelectItem> parts = new ArrayList<>();
        for (IndexColumn column : index.columns()) {
            Expression part = column.expression() == null
                    ? new Literal.BooleanLiteral(true, Position.NONE)
                    : parser.parseExpression(column.expression());
            parts.add(new SelectItem.SelectExpression(part, null, Position.NONE));
        }
        String predicate = index.shape().predicate();
        QualifiedName name = new QualifiedName(
                List.of(
                        new Identifier(table.name().schema(), true, Position.NONE),
                        new Identifier(table.name().name(), true, Position.NONE)),
                Position.NONE);
        return new Select(
                false,
                List.of(),
                parts,
                List.of(new NamedTable(name, null, null, Position.NONE)),
                predicate == null ? null : parser.parseExpression(predicate),
                null,
                null,
                List.of(),
                null,
                Position.NONE);
    }

    private static IndexConditions conditions(IndexDef index, RelNode rel) {
        if (rel instanceof Project project) {
            RelNode input = project.getInput();
            List<RexNode> predicate = new ArrayList<>();
            if (input instanceof Filter filter) {
                predicate.addAll(RelOptUtil.conjunctions(filter.getCondition()));
                input = filter.getInput();
            }
            if (input instanceof TableScan) {
                List<@Nullable RexNode> parts = new ArrayList<>();
                for (int i = 0; i < index.columns().size(); i++) {
                    parts.add(
                            index.columns().get(i).isExpression()
                                    ? project.getProjects().get(i)
                                    : null);
                }
                return new IndexConditions(parts, predicate);
            }
        }
        throw TarnException.internal(
                "index \"" + index.name() + "\" has an expression that is not a function of one row");
    }
}
