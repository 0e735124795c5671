package org.tarndb.planner.analyzer.dml;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SelectItem.SelectExpression;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.TokenClass;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;

/**
 * The columns that JDBC's {@code RETURN_GENERATED_KEYS} selects: the primary key and the columns with computed defaults,
 * as in H2. Callers such as Spring's {@code KeyHolder} reject further columns.
 */
public final class GeneratedKeyColumns {
    /** The name that stands for these columns in a RETURNING clause. Like {@code *}, it follows schema changes. */
    public static final String WILDCARD = "*generated keys*";

    private GeneratedKeyColumns() {}

    /** Returns the names of the columns. A view's column qualifies if the column that it shows does. */
    public static List<String> of(SchemaObject relation, Catalog catalog) {
        return relation instanceof TableDef table
                ? table.derive(GeneratedKeyColumns.class, same -> find(same, catalog))
                : find(relation, catalog);
    }

    private static List<String> find(SchemaObject relation, Catalog catalog) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < relation.columns().size(); i++) {
            ObjectAddress stored = ViewDef.tableColumn(relation, i, catalog);
            // The result for a table is cached in its definition, so it must not depend on the catalog.
            SchemaObject owner =
                    stored == null || relation instanceof TableDef ? relation : catalog.containerOf(stored);
            if (stored != null && owner instanceof TableDef table) {
                int ordinal = table.ordinalOfNumber(stored.part());
                String defaultSql = table.columns().get(ordinal).defaultSql();
                if (table.primaryKey().contains(ordinal) || (defaultSql != null && !isLiteral(defaultSql))) {
                    names.add(relation.columns().get(i).name());
                }
            }
        }
        return List.copyOf(names);
    }

    /** Returns whether SQL is one constant, with an optional sign or type name. */
    private static boolean isLiteral(String sql) {
        List<String> tokens = Highlighter.tokens(sql).limit(3).toList();
        String last = tokens.get(tokens.size() - 1);
        if (last.startsWith("'")) {
            return tokens.size() == 1
                    || (tokens.size() == 2 && Highlighter.highlight(sql).get(0).kind() != TokenClass.SYMBOL);
        }
        return tokens.size() == (tokens.get(0).equals("-") ? 2 : 1)
                && (Highlighter.highlight(last).get(0).kind() == TokenClass.NUMBER
                        || Set.of("TRUE", "FALSE", "NULL").contains(last.toUpperCase(Locale.ROOT)));
    }

    /** Expands a RETURNING list that consists of the qualified wildcard, and returns any other list unchanged. */
    static List<SelectItem> expand(List<SelectItem> items, SchemaObject relation, Catalog catalog) {
        if (items.size() != 1
                || !(items.get(0) instanceof SelectExpression item)
                || !(item.expression() instanceof ColumnReference column)
                || !column.name().last().text().equals(WILDCARD)) {
            return items;
        }
        String qualifier = column.name().texts().get(0);
        return Lists.map(
                of(relation, catalog),
                name -> new SelectExpression(
                        new ColumnReference(Identifiers.qualified(List.of(qualifier, name)), item.position()),
                        null,
                        item.position()));
    }
}
