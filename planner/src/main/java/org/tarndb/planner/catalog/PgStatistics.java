package org.tarndb.planner.catalog;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.StatisticsDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.TypeOids;

/** A statistics object as {@code pg_statistic_ext} describes it. */
public record PgStatistics(StatisticsDef statistics, Catalog catalog) {
    /** Returns the statistics object with an OID. */
    public static Optional<PgStatistics> withOid(Catalog catalog, long oid) {
        return catalog.object(TypeOids.objectIdOf(oid)) instanceof StatisticsDef found
                        && TypeOids.ofObject(found.id()) == oid
                ? Optional.of(new PgStatistics(found, catalog))
                : Optional.empty();
    }

    public TableDef table() {
        return statistics.table(catalog);
    }

    /** Returns {@code stxkind}. */
    public List<String> kindCodes() {
        List<String> codes = statistics.kinds().stream()
                .map(kind -> List.of("d", "f", "m").get(StatisticsDef.KINDS.indexOf(kind)))
                .toList();
        return statistics.expressions().isEmpty()
                ? codes
                : Stream.concat(codes.stream(), Stream.of("e")).toList();
    }

    public List<String> expressions(Definitions definitions, boolean pretty) {
        return statistics.expressionTexts(catalog).stream()
                .map(sql -> definitions.expression(sql, table(), null, pretty))
                .toList();
    }

    /** Returns the list that follows ON. */
    public String keys(Definitions definitions) {
        TableDef table = table();
        return Stream.concat(
                        statistics.columnNumbers().stream()
                                .map(number -> definitions.quote(table.columns()
                                        .get(table.ordinalOfNumber(number))
                                        .name())),
                        expressions(definitions, true).stream()
                                .map(sql -> new SqlParser().parseExpression(sql) instanceof FunctionCall
                                                && sql.endsWith(")")
                                                && !sql.startsWith("(")
                                        ? sql
                                        : "(" + sql + ")"))
                .collect(Collectors.joining(", "));
    }

    /** Returns the CREATE statement, given the text of the names. */
    public String definition(String name, String tableName, Definitions definitions) {
        List<String> kinds = statistics.kinds();
        return "CREATE STATISTICS " + name
                + (kinds.isEmpty() || kinds.equals(StatisticsDef.KINDS) ? "" : " (" + String.join(", ", kinds) + ")")
                + " ON " + keys(definitions) + " FROM " + tableName;
    }
}
