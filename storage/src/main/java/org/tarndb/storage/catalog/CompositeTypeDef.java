package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.CompositeDef;

/** A composite type. Its attributes are columns without constraints or defaults. */
@Stored(60)
public record CompositeTypeDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) List<ColumnDef> columns,
        @Stored(4) List<Integer> droppedColumnNumbers)
        implements SchemaObject {
    public CompositeTypeDef {
        columns = List.copyOf(columns);
        droppedColumnNumbers = droppedColumnNumbers.stream().sorted().toList();
    }

    /** Returns an object that defines any named row type, for binding expressions without the database's catalog. */
    public static CompositeTypeDef of(CompositeDef type) {
        return new CompositeTypeDef(
                type.id(),
                new ObjectName(type.schema(), type.name()),
                type.fields().stream().map(ColumnDef::of).toList(),
                type.droppedNumbers());
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.TYPE;
    }

    @Override
    public boolean hasRowType() {
        return true;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {}

    @Override
    public CompositeTypeDef withName(ObjectName newName) {
        return new CompositeTypeDef(id, newName, columns, droppedColumnNumbers);
    }

    /** Returns a copy with the attribute at a zero-based position replaced or appended. */
    public CompositeTypeDef withColumn(int ordinal, ColumnDef column) {
        List<ColumnDef> changed = new ArrayList<>(columns);
        if (ordinal < columns.size()) {
            changed.remove(ordinal);
        }
        changed.add(ordinal, column);
        return new CompositeTypeDef(id, name, changed, droppedColumnNumbers);
    }

    @Override
    public CompositeTypeDef withoutPart(long number) {
        List<ColumnDef> changed = new ArrayList<>(columns);
        changed.remove(ordinalOfNumber(number));
        return new CompositeTypeDef(
                id,
                name,
                changed,
                Stream.concat(droppedColumnNumbers.stream(), Stream.of((int) number))
                        .toList());
    }

    @Override
    public CompositeTypeDef withTypes(UnaryOperator<ColumnDef> replacement) {
        List<ColumnDef> changed = ColumnDef.withTypes(columns, replacement);
        return changed == null ? this : new CompositeTypeDef(id, name, changed, droppedColumnNumbers);
    }
}
