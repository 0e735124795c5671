package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.NamedTable.AsOf;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.calcite.schema.AsOfVersion;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.optimizer.predicate.TableTerms;

/** The database versions that the AS OF clauses of one statement refer to. */
final class AsOfResolver {
    private final CatalogSchema schema;
    private final PlanContext context;
    private final ParameterInference parameters;
    private final Map<AsOf, Integer> indexes = new IdentityHashMap<>();
    private final List<AsOfVersion> versions = new ArrayList<>();

    AsOfResolver(CatalogSchema schema, PlanContext context, ParameterInference parameters) {
        this.schema = schema;
        this.context = context;
        this.parameters = parameters;
    }

    /** Returns the versions in order of first reference. */
    List<AsOfVersion> versions() {
        return versions;
    }

    AsOfVersion version(AsOf node) {
        return versions.get(indexOf(node));
    }

    /** Returns the index of a clause in {@link #versions}, planning and resolving the clause on first use. */
    int indexOf(AsOf node) {
        Integer index = indexes.get(node);
        if (index != null) {
            return index;
        }
        PointInTime point = point(node);
        versions.add(new AsOfVersion(point, context.versions().at(point, context.view())));
        indexes.put(node, versions.size() - 1);
        return versions.size() - 1;
    }

    private PointInTime point(AsOf node) {
        return node instanceof AsOf.AtCsn atCsn
                ? point(atCsn.csn(), PointInTime.Kind.CSN, "AS OF CSN ")
                : point(((AsOf.SystemTime) node).time(), PointInTime.Kind.TIME, "FOR SYSTEM_TIME AS OF ");
    }

    private PointInTime point(Expression value, PointInTime.Kind kind, String prefix) {
        if (value instanceof Parameter parameter) {
            parameters.declareIfAbsent(parameter.index(), PointInTime.type(kind));
        }
        List<Integer> parameterIndexes = new ArrayList<>();
        Values row = new Values(List.of(new RowConstructor(List.of(value), value.position())), value.position());
        PlannedQuery planned = new QueryCompilation(schema, context, parameters, TableTerms::ofColumns)
                .plan(compilation -> {
                    SqlNode query = new QueryToSql(compilation).query(row);
                    query.accept(new SqlBasicVisitor<Void>() {
                        @Override
                        public @Nullable Void visit(SqlDynamicParam parameter) {
                            parameterIndexes.add(parameter.getIndex());
                            return null;
                        }
                    });
                    return query;
                });
        return new PointInTime(planned.plan(), kind, parameterIndexes, prefix + SqlPrinter.print(value));
    }
}
