package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SortItem;

/**
 * A CREATE INDEX statement.
 *
 * @param name the index name, optionally qualified with the table's schema, or null to generate one
 * @param method the name after USING, or null
 * @param keys the key columns and expressions, in order
 * @param nullsDistinct false if NULLS NOT DISTINCT is specified
 * @param where the predicate of a partial index, or null
 * @param online whether to build the index without blocking writes
 * @param nowait whether to return as soon as the build has started
 */
public record CreateIndex(
        @Nullable QualifiedName name,
        boolean unique,
        boolean ifNotExists,
        QualifiedName table,
        boolean only,
        @Nullable Identifier method,
        List<Key> keys,
        List<Identifier> include,
        boolean nullsDistinct,
        @Nullable Expression where,
        boolean online,
        boolean nowait,
        List<Option> options,
        Position position)
        implements Statement {

    /**
     * A key column or expression.
     *
     * @param hasDirection whether ASC or DESC is specified
     * @param parameters the parameters of the operator class
     */
    public record Key(
            SortItem item,
            boolean hasDirection,
            @Nullable QualifiedName operatorClass,
            List<Option> parameters,
            @Nullable QualifiedName collation) {}

    public CreateIndex {
        keys = List.copyOf(keys);
        include = List.copyOf(include);
        options = List.copyOf(options);
    }
}
