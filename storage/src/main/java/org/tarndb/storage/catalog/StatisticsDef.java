package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.storage.format.Stored;

/**
 * The declaration of extended statistics. It is stored and dumped, but the optimizer does not use it.
 *
 * @param columnNumbers the keys that are columns, in ascending order
 * @param expressions the other keys. Their text is outdated until it is {@linkplain StoredSql#resolve resolved}.
 * @param kinds the requested subset of {@link #KINDS}, in that order
 */
@Stored(130)
public record StatisticsDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) long tableId,
        @Stored(4) List<Integer> columnNumbers,
        @Stored(5) List<StoredSql> expressions,
        @Stored(6) List<String> kinds)
        implements SchemaObject {
    public static final List<String> KINDS = List.of("ndistinct", "dependencies", "mcv");

    public StatisticsDef {
        columnNumbers = List.copyOf(columnNumbers);
        expressions = List.copyOf(expressions);
        kinds = List.copyOf(kinds);
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.STATISTICS;
    }

    @Override
    public Namespace namespace() {
        return Namespace.STATISTICS;
    }

    public TableDef table(Catalog catalog) {
        return Objects.requireNonNull(catalog.table(tableId));
    }

    /** Returns the expressions with the current names. */
    public List<String> expressionTexts(Catalog catalog) {
        return expressions.stream().map(sql -> sql.resolve(catalog).text()).toList();
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        ObjectAddress address = ObjectAddress.of(this);
        List<ObjectAddress> columns = new ArrayList<>();
        columnNumbers.forEach(number -> columns.add(ObjectAddress.of(ObjectKind.COLUMN, tableId, number)));
        for (StoredSql sql : expressions) {
            for (ObjectAddress used : sql.uses()) {
                if (used.kind() == ObjectKind.COLUMN && used.id() == tableId) {
                    columns.add(used);
                } else {
                    outline.depend(address, Dependency.Type.NORMAL, List.of(used));
                }
            }
        }
        outline.depend(address, Dependency.Type.AUTOMATIC, ObjectAddress.distinct(columns));
    }

    @Override
    public StatisticsDef withName(ObjectName newName) {
        return new StatisticsDef(id, newName, tableId, columnNumbers, expressions, kinds);
    }
}
